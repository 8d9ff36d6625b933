import { getRaftState } from '#engine/cluster/hosts.ts';
import { isClientOrder, type World } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '#languages/driver/model/run-driver.ts';
import { findCustomDeviation, type RuleSources } from '#story/custom-rules.ts';
import { listStoryRows, type StoryRow } from '#story/rows.ts';
import { winsElection } from '#story/story-step.ts';
import { Timeline } from '#timeline/timeline.ts';
import {
  type FoundRun,
  replayMovesUntilGoal,
  type SearchGoalPredicate,
  type SearchMove,
  SearchStartCheckpoint,
} from './moves.ts';

/** Helps the search for custom rules to choose a run that makes a plain script. */

type Run = Pick<FoundRun, 'spec' | 'step'>;

function tell({ spec, step }: Run): { readonly timeline: Timeline; readonly rows: readonly StoryRow[] } {
  const timeline = Timeline.of(spec);
  timeline.extendTo({ steps: step });
  return { timeline, rows: listStoryRows(timeline, 1, step) };
}

/** What obscures a run costs the reader as much as this many rows. */
const ROWS_PER_OBSCURITY = 5;

/**
 * Estimates the effort of reading a counterexample to custom rules, in rows. An entry of its longest log, a late
 * message and two lanes count as one row each.
 */
export function measureReadingCost(run: Run, rules: RuleSources): number {
  const { timeline, rows } = tell(run);
  const step = rows.flatMap(({ steps }) => steps).find(({ differsFromEngine }) => differsFromEngine)?.step ?? 0;
  const { hosts } = timeline.worldAt(run.step);
  const obscurities = [
    findCustomDeviation(timeline, step, rules)?.tests.some(({ isTie }) => isTie) === true,
    run.spec.raft.noOpOnElection,
    timeline.violations.some((violation) => blamesNoRival(violation, hosts)),
  ];
  const entries = Math.max(...hosts.map((host) => getRaftState(host)?.log.lastIndex ?? 0));
  const late = rows.flatMap(({ steps }) => steps).filter(({ transit }) => transit?.isLate === true).length;
  return rows.length + entries + late + run.spec.servers / 2 + ROWS_PER_OBSCURITY * obscurities.filter(Boolean).length;
}

/** It is hard to see the harm if one server wins a term twice, or the leader that lacks an entry has stepped down. */
function blamesNoRival({ invariant, servers }: Violation, hosts: World['hosts']): boolean {
  if (invariant === 'electionSafety') return new Set(servers).size === 1;
  return invariant === 'leaderCompleteness' && getRaftState(hosts[(servers.at(-1) ?? 0) - 1])?.role !== 'leader';
}

/** Puts a client's write in the place of each no-op, if the run still reaches the goal. A script can name a write. */
export function replaceNoOps(found: FoundRun, wanted: SearchGoalPredicate): FoundRun {
  if (!found.spec.raft.noOpOnElection) return found;
  const spec = { ...found.spec, raft: { ...found.spec.raft, noOpOnElection: false }, actions: [] };
  const moves = withNumberedWrites(withWriteAfterEachWin(found));
  return replayMovesUntilGoal(new SearchStartCheckpoint({ spec, step: 0 }), moves, wanted) ?? found;
}

/** The client sends a write, and it arrives. */
function writeTo(server: number): SearchMove[] {
  const operation = { kind: 'set', key: 'x', value: 0 } as const;
  const from = SCRIPTED_CLIENT_ADDRESS;
  return [
    { do: 'act', action: { do: 'tell', address: from, order: { operation, server } } },
    { do: 'deliver', from, to: server, message: { type: 'ClientRequest', request: 0, operation } },
  ];
}

function withWriteAfterEachWin(found: FoundRun): SearchMove[] {
  const wins = tell(found).rows.flatMap(({ steps }) => steps.filter(winsElection));
  return found.moves.flatMap((move, position) => {
    const winner = wins.find(({ step }) => step === position + 1)?.host ?? null;
    return winner === null ? [move] : [move, ...writeTo(winner)];
  });
}

/** Turns the client's commands into `set x 1`, `set x 2` and so on. */
function withNumberedWrites(moves: readonly SearchMove[]): SearchMove[] {
  let value = 0;
  return moves.map((move) => {
    if (move.do !== 'act' || move.action.do !== 'tell' || !isClientOrder(move.action.order)) return move;
    const order = { operation: { kind: 'set', key: 'x', value: ++value }, server: move.action.order.server } as const;
    return { do: 'act', action: { ...move.action, order } };
  });
}
