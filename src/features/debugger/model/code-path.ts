import type { Pass, Visit } from '#languages/code/model/language/interpreter.ts';
import { type Block, isChangedLine } from '#languages/code/model/language/lines.ts';
import type { Detail } from '#languages/code/model/language/values.ts';
import type { HandlerPath } from '#languages/code/model/paths/path.ts';

/** How much a line that ran adds to the interest of its round. Each weight outranks any number of the next. */
const WEIGHTS = { breakpoint: 1e9, deviation: 1e6, outcome: 1e3, plain: 1 };

/** Returns the position of the round of a loop that is shown first: the earliest in which the most happens. */
export function pickRound(rounds: readonly Pass[], breakpointIds: ReadonlySet<string>): number {
  const weigh = (visits: readonly Visit[]): number => {
    let total = 0;
    for (const { block, calls, passes } of visits) {
      if (breakpointIds.has(block.id)) total += WEIGHTS.breakpoint;
      if (isChangedLine(block)) total += WEIGHTS.deviation;
      total += block.isOutcome ? WEIGHTS.outcome : WEIGHTS.plain;
      total += weigh(calls) + weigh(passes.flatMap((pass) => pass.visits));
    }
    return total;
  };

  const weights = rounds.map(({ visits }) => weigh(visits));
  return weights.indexOf(weights.reduce((highest, weight) => Math.max(highest, weight), 0));
}

/** Counts the lines that ran in a visit. Of a loop, only the longest round counts, since one is shown at a time. */
export function countShownLines({ calls, passes }: Visit): number {
  const sum = (visits: readonly Visit[]): number => visits.reduce((total, visit) => total + countShownLines(visit), 0);
  return 1 + sum(calls) + passes.reduce((longest, { visits }) => Math.max(longest, sum(visits)), 0);
}

/** Whether a line settled the event: it is an outcome, or the condition that led straight to one. */
export function isDecisive({ block, passes }: Visit): boolean {
  if (block.statement.kind !== 'if') return block.isOutcome;
  return passes[0]?.visits.some((inner) => inner.block.isOutcome) === true;
}

/** Returns the visits from the handler down to the line that crashed the server. Empty if none did. */
export function findCrashStack({ handled, visit }: HandlerPath): Visit[] {
  for (const effect of handled.outcome.effects) {
    if (effect.type !== 'Note' || effect.note.type !== 'CodeFailed') continue;

    const row = effect.note.line;
    return findLastVisit(visit, ({ block }) => block.origin?.firstRow === row);
  }
  return [];
}

/** Returns the first name in a line. In an assignment, that is the variable which it changes. */
export function getAssignedName({ block }: Visit): string {
  return block.code.split(/\W/)[0] ?? '';
}

function listInnerVisits({ calls, passes }: Visit): Visit[] {
  return [...calls, ...passes.flatMap((pass) => pass.visits)];
}

/** Returns the visits from `visit` down to the last one that matches. Empty if none does. */
export function findLastVisit(visit: Visit, matches: (each: Visit) => boolean): Visit[] {
  for (const inner of listInnerVisits(visit).toReversed()) {
    const stack = findLastVisit(inner, matches);
    if (stack.length > 0) return [visit, ...stack];
  }
  return matches(visit) ? [visit] : [];
}

export type SentDetail = Extract<Detail, { kind: 'sent' }>;

/** Lists the messages that a visit and the lines within it have sent, in order. */
export function listSends(visit: Visit): SentDetail[] {
  const own = visit.details.filter((detail) => detail.kind === 'sent');
  return [...own, ...listInnerVisits(visit).flatMap(listSends)].sort((a, b) => a.position - b.position);
}

export interface ShownVisit {
  readonly visit: Visit;
  readonly round: Pass | undefined;
}

/** Lists a visit and those within it. Of each loop it takes one round: that of `keyStack`, or else the busiest. */
export function listShownVisits(
  visit: Visit,
  keyStack: readonly Visit[],
  breakpointIds: ReadonlySet<string>,
): ShownVisit[] {
  const { passes, calls } = visit;
  const keyRound = passes.find(({ visits }) => visits.some((inner) => keyStack.includes(inner)));
  const round = keyRound ?? passes[pickRound(passes, breakpointIds)];

  const inner = [...calls, ...(round?.visits ?? [])];
  return [{ visit, round }, ...inner.flatMap((each) => listShownVisits(each, keyStack, breakpointIds))];
}

/** Fewer lines than this take no more room than the button that would stand for them. */
const MIN_FOLDED_LINES = 3;

/** Lists a line and all lines within it. */
export function listLinesOf(block: Block): Block[] {
  return [block, ...block.body.flatMap(listLinesOf)];
}

/** Returns the stretches of a body that have not run in a round, and are long enough to be folded. */
export function listSkippedStretches(
  body: readonly Block[],
  round: Pass | undefined,
  mustStayInSight: (line: Block) => boolean,
): Block[][] {
  const stretches: Block[][] = [[]];
  for (const block of body) {
    const hasRun = round?.visits.some((visit) => visit.block === block) === true;
    if (hasRun || listLinesOf(block).some(mustStayInSight)) stretches.push([]);
    else stretches.at(-1)?.push(block);
  }
  return stretches.filter((stretch) => stretch.flatMap(listLinesOf).length >= MIN_FOLDED_LINES);
}
