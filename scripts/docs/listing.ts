import { structuredPatch } from 'diff';
import { formatLines, type Line } from '#languages/code/model/language/lines.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { EDITABLE_SWITCHES, type ListedSwitch } from '#languages/code/model/source/switches.ts';
import { listing } from '#languages/code/texts/en/listing.ts';

function formatWithComments(lines: readonly Line[]): string {
  const comments: Partial<Record<string, string>> = listing.comments;
  return formatLines(lines, ({ id }) => comments[id]);
}

/** Formats basic Raft's listing as a block of Markdown. */
export function formatListing(): string {
  return ['```python', formatWithComments(getListing({}).lines).trim(), '```'].join('\n');
}

/** Formats the lines of each switch as a diff against basic Raft. */
export function formatSwitchLines(): string {
  return EDITABLE_SWITCHES.map(formatSwitch).join('\n\n');
}

function formatSwitch(name: ListedSwitch): string {
  const basic = formatWithComments(getListing({}).lines);
  const patched = formatWithComments(getListing({ [name]: true }).lines);
  const rows = [`### \`${name}\``, '', '```diff'];

  for (const { oldStart, lines } of structuredPatch('', '', basic, patched, '', '', { context: 1 }).hunks) {
    const header = basic.split('\n').findLast((row, index) => index < oldStart && /^\w/.test(row)) ?? '';
    rows.push(`@@ ${header.replace(/[(:].*/, '')} @@`, ...lines.map((row) => row.trimEnd()));
  }
  return [...rows, '```'].join('\n');
}
