import { canonicalJson } from '#base/canonical.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { encodeEntry } from '#engine/cluster/encode.ts';
import { isServerHost } from '#engine/cluster/hosts.ts';
import type { ClusterHost, ClusterRun } from '#engine/cluster/types.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import {
  extractMovesFromRun,
  replayMovesUntilGoal,
  type SearchGoalPredicate,
  SearchStartCheckpoint,
  type SearchStartPoint,
  withoutFaultsAndActions,
} from './moves.ts';
import type { IncrementalSearch } from './search.ts';
import { RunMinimizer } from './shorten.ts';

/** What must be preserved when events are removed: the last event, or the state of all servers after it. */
export type MinimizationTarget = 'event' | 'state';

/** Starts a search that removes the events that this point of a run does not depend on. */
export function minimizeRunPreserving(moment: SearchStartPoint, target: MinimizationTarget): IncrementalSearch {
  const run = openClusterRun(moment.spec);
  const monitor = createInvariantMonitor(moment.spec, run.world());
  let broken: readonly Violation[] = [];
  while (run.step < moment.step && run.advance()) broken = monitor.observe(run);
  return minimizeRunForGoal(moment, target === 'state' ? createSameStateGoal(run) : createSameEventGoal(run, broken));
}

/**
 * Starts a search that removes all earlier events not needed for the goal, keeping the settings. It finds nothing if
 * the run depends on more than the order of its events.
 */
export function minimizeRunForGoal(moment: SearchStartPoint, wanted: SearchGoalPredicate): IncrementalSearch {
  const start: SearchStartPoint = { ...moment, spec: withoutFaultsAndActions(moment.spec), step: 0 };
  const foundRun = replayMovesUntilGoal(new SearchStartCheckpoint(start), extractMovesFromRun(moment), wanted);
  return foundRun === null ? EMPTY_SEARCH : new RunMinimizer({ start, foundRun }, wanted, null);
}

const EMPTY_SEARCH: IncrementalSearch = {
  advance: () => undefined,
  progress: { events: 0, states: 0, depth: 0, foundRun: null, isComplete: true },
};

function createSameStateGoal({ hosts }: ClusterRun): SearchGoalPredicate {
  const wanted = hosts.filter(isServerHost);
  return (run) => wanted.every((host) => areHostsEquivalent(host, run.hosts[host.address - 1]));
}

function createSameEventGoal({ record }: ClusterRun, violations: readonly Violation[]): SearchGoalPredicate {
  const { kind, address, envelope, after } = record;
  const names = violations.map(({ invariant }) => invariant);
  return ({ record: current }, broken) =>
    current.address === address &&
    // If the user triggered the original event by hand, accept any step kind: the minimised run has it as an ordinary
    // event, such as a timer or a delivery.
    (kind === StepKind.action || current.kind === kind) &&
    current.envelope?.message.type === envelope?.message.type &&
    current.envelope?.from === envelope?.from &&
    names.every((name) => broken.some(({ invariant }) => invariant === name)) &&
    (after === null || areHostsEquivalent(after, current.after));
}

/** Whether two servers have the same role, term, vote, log and commit index. */
function areHostsEquivalent(a: ClusterHost, b: ClusterHost | null | undefined): boolean {
  if (a.state.kind !== 'server') return a.state.kind === b?.state.kind;
  if (b?.state.kind !== 'server' || a.up !== b.up) return false;
  const left = a.state.raft;
  const right = b.state.raft;
  if (left.role !== right.role || left.currentTerm !== right.currentTerm || left.votedFor !== right.votedFor)
    return false;
  if (left.commitIndex !== right.commitIndex || left.log.lastIndex !== right.log.lastIndex) return false;
  const encodeLog = ({ log }: typeof left): string => canonicalJson(log.toArray().map(encodeEntry));
  return left.log === right.log || encodeLog(left) === encodeLog(right);
}
