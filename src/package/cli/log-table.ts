import type { EntryVerdict } from '#analysis/logs/entry-verdict.ts';
import { listCounted } from '#analysis/tallies/tally.ts';
import type { LogTable } from '#languages/driver/model/fate-types.ts';
import {
  describeOutlook,
  describeTableVerdicts,
  describeTableWinners,
  getOutlookHeading,
} from '#languages/script/describe/log-table.ts';
import { en as texts } from '#languages/script/texts/english.ts';
import type { HostNamer } from '#texts/types.ts';

const MARKS: Record<EntryVerdict, string> = { safe: '', open: '~', doomed: 'x', lost: 'x', unknown: '?' };
const LEGEND = 'Cells are terms: ~ could go either way, x doomed, ? unknown, others safe.';

/** Prints the logs with who can win and the verdict on each entry. Each line is a comment of a script. */
export function formatLogTable(table: LogTable, name: HostNamer): string[] {
  const context = { name, texts };
  const { logs } = texts.scriptTexts;
  const first = Math.min(...table.rows.map(({ baseIndex }) => baseIndex)) + 1;
  const last = Math.max(...table.rows.map(({ baseIndex, cells }) => baseIndex + cells.length));
  const indexes = Array.from({ length: last - first + 1 }, (_, offset) => first + offset);

  const grid = [['', ...indexes.map(String), ` ${getOutlookHeading(table, context)}`, ` ${logs.votesFrom}`]];
  for (const row of table.rows) {
    const cells = indexes.map((index) => {
      const cell = row.cells[index - row.baseIndex - 1];
      if (cell === undefined) return index <= row.baseIndex ? '=' : '';
      return `${cell.term}${MARKS[cell.verdict]}`;
    });
    grid.push([
      name(row.server),
      ...cells,
      ` ${describeOutlook(row, context)}`,
      ` ${listCounted(row.tally).map(name).join(' ')}`,
    ]);
  }

  const getWidth = (column: number): number => Math.max(...grid.map((cells) => cells[column]?.length ?? 0));
  const rows = grid.map((cells) => cells.map((cell, column) => cell.padEnd(getWidth(column))).join(' '));
  const summary = [describeTableWinners(table, context), ...describeTableVerdicts(table, context)];
  return [...rows, LEGEND, ...summary].map((line) => `// ${line}`.trimEnd());
}
