import { type ClusterEnvelope, type ClusterHost, ELECTION_TIMER, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { RaftTwin } from '#story/raft-twin.ts';
import { findStoryStep } from '#story/rows.ts';
import { compareLogs } from '#story/story-step.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { compareServers, type ServerChanges } from './server-changes.ts';

/** What a server does in a step besides changing its variables and sending. */
type SideEffect = 'electionTimer' | 'heartbeatTimer' | 'resendTimer' | 'written' | 'writing' | 'holdsMessages';

export interface EventEffects {
  /** Null unless a server has taken the step. */
  readonly changes: ServerChanges | null;
  readonly sideEffects: readonly SideEffect[];
  readonly sent: readonly ClusterEnvelope[];
}

/** Lists all that a step does. With `comparesWithRaft`, a value that departs from Raft comes with Raft's own. */
export function listEventEffects(timeline: Timeline, step: number, comparesWithRaft: boolean): EventEffects {
  const facts = timeline.eventsOf(step).map(({ fact }) => fact);
  const sent = facts.flatMap((fact) => (fact.type === 'MessageSent' ? [fact.envelope] : []));

  const address = timeline.index.server(step);
  const findHost = (at: number): ClusterHost | undefined =>
    timeline.worldAt(at).hosts.find((host) => host.address === address);
  const before = findHost(step - 1);
  const after = findHost(step);
  if (before?.state.kind !== 'server' || after?.state.kind !== 'server')
    return { changes: null, sideEffects: [], sent };

  const departs = comparesWithRaft && findStoryStep(timeline, step)?.differsFromEngine === true;
  const underRaft = departs ? RaftTwin.findServerAfter(timeline, step, after.address) : null;

  const has = (type: (typeof facts)[number]['type']): boolean => facts.some((fact) => fact.type === type);
  const setsTimer = (timer: number): boolean => facts.some((fact) => fact.type === 'TimerSet' && fact.timer === timer);
  const sideEffects: SideEffect[] = [];
  if (setsTimer(ELECTION_TIMER)) sideEffects.push('electionTimer');
  // A candidate uses the same timer to resend its requests.
  if (setsTimer(HEARTBEAT_TIMER))
    sideEffects.push(after.state.raft.role === 'leader' ? 'heartbeatTimer' : 'resendTimer');
  if (before.up && after.up && !haveSameDisk(before, after)) sideEffects.push('written');
  if (after.writes.length > 0 && (has('WriteStarted') || has('WriteJoined'))) sideEffects.push('writing');
  if (has('MessagesHeldBack')) sideEffects.push('holdsMessages');
  return { changes: compareServers(before.state, after.state, underRaft), sideEffects, sent };
}

/** Compares by value, because two moments of a run may come from different replays. */
function haveSameDisk({ disk: was }: ClusterHost, { disk: is }: ClusterHost): boolean {
  if (was === null || is === null) return was === is;

  const { removed, added } = compareLogs(was.log, is.log);
  const hasSameVote = was.currentTerm === is.currentTerm && was.votedFor === is.votedFor;
  return hasSameVote && removed === null && added === null && was.snapshot?.lastIndex === is.snapshot?.lastIndex;
}
