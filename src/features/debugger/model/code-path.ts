import type { Pass, Visit } from '#code/language/interpreter.ts';
import { isDeviation } from '#code/language/lines.ts';
import type { HandlerPath } from '#listing/path/path.ts';

/** How much a line that ran adds to the interest of its round. Each weight outranks any number of the next. */
const WEIGHTS = { breakpoint: 1e9, deviation: 1e6, outcome: 1e3, plain: 1 };

/** Returns the position of the round of a loop that is shown first: the earliest in which the most happens. */
export function pickRound(rounds: readonly Pass[], breakpointIds: ReadonlySet<string>): number {
  const weigh = (visits: readonly Visit[]): number => {
    let total = 0;
    for (const { block, calls, passes } of visits) {
      if (breakpointIds.has(block.id)) total += WEIGHTS.breakpoint;
      if (isDeviation(block)) total += WEIGHTS.deviation;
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
    if (effect.type === 'Note' && effect.note.type === 'CodeFailed') return findLastVisit(visit, effect.note.line);
  }
  return [];
}

function findLastVisit(visit: Visit, row: number): Visit[] {
  for (const inner of [...visit.calls, ...visit.passes.flatMap((pass) => pass.visits)].toReversed()) {
    const stack = findLastVisit(inner, row);
    if (stack.length > 0) return [visit, ...stack];
  }
  return visit.block.origin?.firstRow === row ? [visit] : [];
}
