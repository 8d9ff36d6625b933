import type { Pass, Visit } from '#languages/code/model/language/interpreter.ts';
import { type Block, isChangedLine } from '#languages/code/model/language/lines.ts';
import { findPathAt } from '#languages/code/model/paths/path.ts';
import { listRowFacts } from '#story/facts/row-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { isRefusal } from '#story/reasons.ts';
import { listStoryRows } from '#story/rows.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { isDecisive, pickRound } from './code-path.ts';

/** Chooses the event and the few lines that a presentation shows. */

const MAX_LOOKBACK_STEPS = 300;
const RESULTS: readonly StoryFact['kind'][] = ['wins', 'commits', 'withholdsCommit', 'erases'];

/** A stop often lies a few heartbeats after what it tells of. Returns the latest event of the story that has a path. */
export function findDecidingStep(timeline: Timeline, lastStep: number): number | null {
  const hasPath = (step: number): boolean => {
    const path = findPathAt(timeline, step);
    return 'handlers' in path && path.handlers.length > 0;
  };

  for (const row of listStoryRows(timeline, Math.max(1, lastStep - MAX_LOOKBACK_STEPS), lastStep).toReversed()) {
    const facts = listRowFacts(row, timeline);
    const results = facts.filter(({ kind }) => RESULTS.includes(kind));

    // The later in this list, the more a step has decided.
    const candidates = [
      ...facts.flatMap(({ steps }) => steps),
      ...row.steps.filter(isRefusal),
      ...results.flatMap(({ steps }) => steps),
    ];

    const found = candidates.findLast(({ step }) => step <= lastStep && hasPath(step));
    if (found !== undefined) return found.step;
  }
  return null;
}

export interface PathRow {
  readonly block: Block;
  /** Undefined for a removed line. */
  readonly visit: Visit | undefined;
  readonly round: Pass | undefined;
  /** The conditions, loops and calls that lead to the line, from the handler down. */
  readonly ancestors: readonly PathRow[];
  /** The row's level of indentation, which is 0 for the handler's own statements. */
  readonly indent: number;
  /** The decision that the line is a part or a direct result of. */
  readonly decision: Visit | undefined;
}

const MAX_ROWS = 8;
/** Routine checks only fill up an excerpt that would be very short. */
const MAX_ROWS_WITH_CHECKS = 6;

/** Lists the most telling lines of an event's handlers in their order, each with the lines that lead to it. */
export function listDecidingRows(handlers: readonly Visit[], keyStack: readonly Visit[]): PathRow[] {
  const rows = handlers.flatMap((visit) => flatten(visit.block, visit, [], undefined, keyStack));
  const ranked = rows.filter((row) => weigh(row, keyStack) > 0).sort((a, b) => weigh(b, keyStack) - weigh(a, keyStack));

  let chosen = new Set<PathRow>();
  for (const row of ranked) {
    const extended = new Set([...chosen, ...row.ancestors, row]);
    const limit = weigh(row, keyStack) > WEIGHTS.check ? MAX_ROWS : MAX_ROWS_WITH_CHECKS;
    if (chosen.size === 0 || extended.size <= limit) chosen = extended;
  }
  return rows.filter((row, position) => position === 0 || chosen.has(row));
}

const WEIGHTS = { key: 6, change: 5, outcome: 4, reason: 3, effect: 2, check: 1, detail: 0 };

function weigh({ block, visit, round, ancestors }: PathRow, keyStack: readonly Visit[]): number {
  if (visit === undefined || visit.isOverridden || isChangedLine(block)) return WEIGHTS.change;
  if (visit === keyStack.at(-1)) return WEIGHTS.key;
  if (isDecisive(visit)) return WEIGHTS.outcome;

  const isCondition = block.statement.kind === 'if';
  const compares = visit.details.some(({ kind }) => kind === 'comparison');
  const explainsCondition = ancestors.some((outer) => outer.block.statement.kind === 'if' && outer.visit?.calls.length);
  if (block.statement.kind === 'return' && compares && explainsCondition) return WEIGHTS.reason;

  if (ancestors.length === 1 && block.body.length === 0) return WEIGHTS.effect;
  const changesValue = visit.details.some((detail) => detail.kind === 'change' && detail.before !== detail.after);
  const isCheck = isCondition && round === undefined && ancestors.length === 1;
  return changesValue || isCheck ? WEIGHTS.check : WEIGHTS.detail;
}

function flatten(
  block: Block,
  visit: Visit | undefined,
  ancestors: readonly PathRow[],
  within: Visit | undefined,
  keyStack: readonly Visit[],
): PathRow[] {
  const rounds = visit?.passes ?? [];
  const keyRound = rounds.find(({ visits }) => visits.some((inner) => keyStack.includes(inner)));
  const round = keyRound ?? rounds[pickRound(rounds, new Set())];
  const decision = block.holdsFor === null ? within : visit;
  const row: PathRow = { block, visit, round, ancestors, indent: ancestors.length - 1, decision };

  // Below its call, a function's first line would only repeat the call.
  const rows = block.depth === 0 && ancestors.length > 0 ? [] : [row];
  const path = [...ancestors, ...rows];

  for (const call of visit?.calls ?? [])
    rows.push(...flatten(call.block, call, path, block.statement.kind === 'if' ? decision : undefined, keyStack));

  for (const inner of block.body) {
    const innerVisit = round?.visits.find((each) => each.block === inner);
    if (innerVisit !== undefined) {
      rows.push(...flatten(inner, innerVisit, path, decision, keyStack));
      if (hasReturned(innerVisit)) break;
    } else if (round !== undefined && inner.removedBy !== undefined) {
      // `nestLines` flattens a removed block, so restore each line's indentation from its depth in the source.
      const extraIndent = inner.depth - block.depth - 1;
      for (const removed of flatten(inner, undefined, path, decision, keyStack))
        rows.push({ ...removed, indent: removed.indent + extraIndent });
    }
  }
  return rows;
}

function hasReturned({ block, passes }: Visit): boolean {
  return block.statement.kind === 'return' || passes.some(({ visits }) => visits.some(hasReturned));
}
