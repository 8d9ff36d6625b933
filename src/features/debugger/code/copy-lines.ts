import type { ClipboardEvent } from 'react';

export function isPartlySelected(element: Element): boolean {
  const selection = getSelection();
  return selection !== null && !selection.isCollapsed && selection.getRangeAt(0).intersectsNode(element);
}

/** Copies several selected rows as code: indented, and without values, removed lines and the functions that are open in it. */
export function copySelectedLines(event: ClipboardEvent<HTMLElement>): void {
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('.code-line[data-row]')].filter(isPartlySelected);
  if (rows.length < 2) return;

  const countCallers = ({ dataset }: HTMLElement): number => (dataset['row'] ?? '').split('/').length;
  const outermost = Math.min(...rows.map(countCallers));
  const lines = rows.filter((row) => countCallers(row) === outermost && row.dataset['change'] !== 'removed');

  event.clipboardData.setData('text/plain', `${lines.map(formatRow).join('\n')}\n`);
  event.preventDefault();
}

function formatRow(row: HTMLElement): string {
  const parts = [...row.querySelectorAll('.code-source, .code-comment')].map((part) => part.textContent);
  return '  '.repeat(Number(row.dataset['depth'])) + parts.join('  ');
}
