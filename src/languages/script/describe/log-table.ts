import type { EntryVerdict } from '#analysis/logs/entry-verdict.ts';
import { listVoters } from '#analysis/tallies/tally.ts';
import type { LogTable, LogTableRow } from '#languages/driver/model/fate-types.ts';
import { formatHostList, formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { formatTally } from '#texts/describe/tally.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { ScriptTextContext, ScriptTexts } from '../texts/types.ts';

/** Consecutive entries. The term is null where no other entry has their indexes. */
interface EntryRun {
  readonly first: number;
  last: number;
  readonly term: number | null;
}

/** More ranges than this are easier to read in the table. */
const MAX_LISTED_RUNS = 3;

function describeRuns(template: string, runs: readonly EntryRun[], { texts }: ScriptTextContext): string {
  return fillTemplateUnchecked(template, { entries: nameRuns(runs, texts), count: countIndexes(runs) });
}

function countIndexes(runs: readonly EntryRun[]): number {
  return runs.reduce((sum, { first, last }) => sum + last - first + 1, 0);
}

function nameRuns(runs: readonly EntryRun[], texts: ScriptTexts): string {
  const { logs } = texts.scriptTexts;
  if (runs.length > MAX_LISTED_RUNS) {
    const first = Math.min(...runs.map((run) => run.first));
    const last = Math.max(...runs.map((run) => run.last));
    const range = formatRanges([{ first, last, term: null }], texts);
    return fillTemplateUnchecked(logs.severalEntries, { count: last - first + 1, range });
  }

  if (runs.every(({ term }) => term === null))
    return fillTemplateUnchecked(logs.entries, { count: countIndexes(runs), range: formatRanges(runs, texts) });

  // Each term repeats the noun, or the next index would read as another term.
  const names = runs.map((run, position) => {
    const range = fillTemplate(logs.ofTerm, { range: formatRanges([run], texts), term: run.term ?? 0 });
    const template = position === 0 ? logs.entries : logs.entriesInside;
    return fillTemplateUnchecked(template, { count: countIndexes([run]), range });
  });
  return formatListWithAnd(names, texts);
}

/** Returns "1, 2 and 5 to 7". */
function formatRanges(runs: readonly EntryRun[], texts: ScriptTexts): string {
  const parts: string[] = [];
  for (const { first, last } of runs) {
    if (last === first) parts.push(String(first));
    else if (last === first + 1) parts.push(String(first), String(last));
    else parts.push(fillTemplate(texts.scriptTexts.logs.range, { first, last }));
  }
  return formatListWithAnd(parts, texts);
}

function listRuns({ rows }: LogTable, verdict: EntryVerdict): EntryRun[] {
  const cells = rows.flatMap((row) => row.cells);
  const matching = cells
    .filter((cell) => cell.verdict === verdict)
    .sort((a, b) => a.term - b.term || a.index - b.index);
  const otherIndexes = new Set(cells.filter((cell) => cell.verdict !== verdict).map(({ index }) => index));
  const needsTerms = verdict === 'doomed' || matching.some(({ index }) => otherIndexes.has(index));
  if (!needsTerms) matching.sort((a, b) => a.index - b.index);

  const runs: EntryRun[] = [];
  for (const cell of matching) {
    const term = needsTerms ? cell.term : null;
    const run = runs.at(-1);
    if (run?.term === term && cell.index <= run.last + 1) run.last = cell.index;
    else runs.push({ first: cell.index, last: cell.index, term });
  }
  return runs;
}

export function describeTableWinners(
  { rows, assumesRepairs, countsFaults }: LogTable,
  context: ScriptTextContext,
): string {
  const { logs, remarks } = context.texts.scriptTexts;
  const winners = rows.filter(({ canWin }) => canWin).map(({ server }) => server);
  if (winners.length === 0) return countsFaults === true ? remarks.nobodyCanWin : logs.noWinner;

  const names = formatHostList(winners, context);
  if (countsFaults === true) return fillTemplate(remarks.canWin, { others: names });
  return assumesRepairs ? fillTemplate(remarks.canWinLater, { others: names }) : fillTemplate(logs.winners, { names });
}

/** Returns the heading of the column that says who can win. */
export function getOutlookHeading(
  { assumesRepairs, countsFaults }: LogTable,
  { texts }: Pick<ScriptTextContext, 'texts'>,
): string {
  const { logs } = texts.scriptTexts;
  if (countsFaults === true) return logs.canWinNow;
  return assumesRepairs ? logs.canWinLater : logs.canWin;
}

/** Returns a sentence for each verdict that the table has. The first is about the safe entries, unless that is unknown. */
export function describeTableVerdicts(table: LogTable, context: ScriptTextContext): string[] {
  const { logs } = context.texts.scriptTexts;
  const sentences: string[] = [];

  if (table.safeIndex > 0)
    sentences.push(describeRuns(logs.verdicts.safe, [{ first: 1, last: table.safeIndex, term: null }], context));
  else if (listRuns(table, 'unknown').length === 0) sentences.push(logs.noneSafe);

  for (const verdict of ['open', 'doomed', 'unknown'] as const) {
    const runs = listRuns(table, verdict);
    if (runs.length > 0) sentences.push(describeRuns(logs.verdicts[verdict], runs, context));
  }
  if (table.assumesFixedMembers) sentences.push(context.texts.scriptTexts.remarks.assumesFixedMembers);
  return sentences;
}

export function describeCommittedEntries(
  committedIndex: number,
  possibleIndex: number,
  context: ScriptTextContext,
): string[] {
  const { logs } = context.texts.scriptTexts;
  if (possibleIndex === 0) return [logs.noneCommitted];

  const sentences: string[] = [];
  if (committedIndex > 0)
    sentences.push(describeRuns(logs.committed, [{ first: 1, last: committedIndex, term: null }], context));
  if (possibleIndex > committedIndex)
    sentences.push(
      describeRuns(logs.mayBeCommitted, [{ first: committedIndex + 1, last: possibleIndex, term: null }], context),
    );
  return [...sentences, logs.restUncommitted];
}

/** Returns "Yes, 5 of 7". */
export function describeOutlook({ canWin, tally }: LogTableRow, { texts }: Pick<ScriptTextContext, 'texts'>): string {
  const { logs } = texts.scriptTexts;
  if (listVoters(tally).length === 0) return logs.notMember;
  // A candidate can win with votes that were cast before a fault, which the tally of a new term lacks.
  if (canWin && !tally.isEnough) return logs.yesWithoutCount;
  return fillTemplate(canWin ? logs.yes : logs.no, { count: formatTally(tally, texts) });
}
