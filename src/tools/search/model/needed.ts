import { canonicalJson } from '../../../base/canonical.ts';
import { openClusterRun } from '../../../engine/cluster/cluster.ts';
import { encodeEntry } from '../../../engine/cluster/encode-parts.ts';
import type { ClusterHost, ClusterRun } from '../../../engine/cluster/types.ts';
import type { Violation } from '../../../engine/safety/invariants.ts';
import { createInvariantMonitor } from '../../../engine/safety/monitor.ts';
import { StepKind } from '../../../engine/simulation/simulation-core.ts';
import { calmed, movesOf, Opening, playMoves, type Start, type Wanted } from './moves.ts';
import type { Search } from './search.ts';
import { Shortening } from './shorten.ts';

/** What has to stay as it is when events are left out: the last event, or the state of all servers after it. */
export type WhatStays = 'event' | 'state';

/** Leaves out what this moment of a run does not need. */
export function onlyNeeded(moment: Start, kept: WhatStays): Search {
  const run = openClusterRun(moment.spec);
  const monitor = createInvariantMonitor(moment.spec, run.world());
  let broken: readonly Violation[] = [];
  while (run.step < moment.step && run.advance()) broken = monitor.observe(run);
  return onlyNeededFor(moment, kept === 'state' ? sameState(run) : sameEvent(run, broken));
}

/**
 * Leaves out everything before this moment of a run that is not needed for what is wanted. The settings stay. Finds nothing if
 * the run depends on more than the order of its events.
 */
export function onlyNeededFor(moment: Start, wanted: Wanted): Search {
  const start: Start = { ...moment, spec: calmed(moment.spec), step: 0 };
  const foundRun = playMoves(new Opening(start), movesOf(moment), wanted);
  return foundRun === null ? NOTHING : new Shortening({ start, foundRun }, wanted, null);
}

const NOTHING: Search = {
  advance: () => undefined,
  progress: { events: 0, states: 0, depth: 0, foundRun: null, isComplete: true },
};

function sameState({ hosts }: ClusterRun): Wanted {
  const wanted = hosts.filter(({ state }) => state.kind === 'server');
  return (run) => wanted.every((host) => isAlike(host, run.hosts[host.address - 1]));
}

function sameEvent({ record }: ClusterRun, violations: readonly Violation[]): Wanted {
  const { kind, address, envelope, after } = record;
  const names = violations.map(({ invariant }) => invariant);
  return ({ record: now }, broken) =>
    now.address === address &&
    // What a user brought about by hand comes in its own time here.
    (kind === StepKind.action || now.kind === kind) &&
    now.envelope?.message.type === envelope?.message.type &&
    now.envelope?.from === envelope?.from &&
    names.every((name) => broken.some(({ invariant }) => invariant === name)) &&
    (after === null || isAlike(after, now.after));
}

/** Whether two servers have the same role, term, vote and log, and have committed the same. */
function isAlike(a: ClusterHost, b: ClusterHost | null | undefined): boolean {
  if (a.state.kind !== 'server') return a.state.kind === b?.state.kind;
  if (b?.state.kind !== 'server' || a.up !== b.up) return false;
  const [one, other] = [a.state.raft, b.state.raft];
  if (one.role !== other.role || one.currentTerm !== other.currentTerm || one.votedFor !== other.votedFor) return false;
  if (one.commitIndex !== other.commitIndex || one.log.lastIndex !== other.log.lastIndex) return false;
  const textOf = ({ log }: typeof one): string => canonicalJson(log.toArray().map(encodeEntry));
  return one.log === other.log || textOf(one) === textOf(other);
}
