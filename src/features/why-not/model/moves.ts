import { hasEntry } from '#analysis/logs/entry-copies.ts';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { type ClusterAction, ELECTION_TIMER, HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { isVoter, type ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { type Intervention, listLeaderNudges } from './factors.ts';
import type { TrialStartState } from './trial-start.ts';

/**
 * What a user can do with one click on the way to a goal. The moves depend on nothing but the state and the question, so
 * the rest of a plan is found again after its first move.
 */
export type Move =
  | { readonly kind: 'wait'; readonly forUs: number }
  | { readonly kind: 'repair'; readonly repairs: readonly Intervention[]; readonly actions: readonly ClusterAction[] }
  | { readonly kind: 'timeOut' | 'heartbeat'; readonly server: ServerId; readonly actions: readonly ClusterAction[] }
  | { readonly kind: 'deliver' | 'other'; readonly actions: readonly ClusterAction[] };

/** The long wait lets an election and a catch-up finish. */
export const LONG_WAIT_TIMEOUTS = 4;
/** Only this many servers with the entry in question are tried as its leader. */
const MAX_HOLDERS = 2;

/** Returns the server that a question wants to see elected, or null if it is not about an election. */
export function getWantedCandidate(question: WhyNotQuestion): ServerId | null {
  if (question.kind === 'vote') return question.candidate;
  return question.kind === 'lead' || question.kind === 'stand' ? question.server : null;
}

export function toRepairMove(repairs: readonly Intervention[]): Move {
  return { kind: 'repair', repairs, actions: repairs.flatMap(({ actions }) => actions ?? []) };
}

/** Lists the waits, the shortest first. */
export function listWaits({ spec }: TrialStartState): Move[] {
  const { lowUs, highUs } = spec.electionTimeout;
  // A voter with stickiness ignores candidates for the shortest election timeout.
  const brief = [Math.ceil(lowUs / 2), ...(spec.raft.stickiness ? [lowUs] : [])];
  return [...brief, LONG_WAIT_TIMEOUTS * highUs].map((forUs) => ({ kind: 'wait', forUs }));
}

/** Lists the actions that may bring the goal closer, the gentlest first. */
export function listActions({ spec, world }: TrialStartState, question: WhyNotQuestion): Move[] {
  const view = new ClusterView(spec, world);
  const leader = findCurrentLeader(world)?.raft ?? null;
  const wanted = getWantedCandidate(question);
  const moves = listDeliveries(view);

  if (leader !== null && view.isRunning(leader.id)) {
    const fire = { do: 'fireTimer', server: leader.id, timer: HEARTBEAT_TIMER } as const;
    if (spec.freezeTimers) moves.push({ kind: 'heartbeat', server: leader.id, actions: [fire] });

    // A leader commits, and lets a wiped server vote again, only with an entry of its own term.
    const [command] = listLeaderNudges(spec, world);
    const needsEntry = wanted === null || spec.raft.catchUpBeforeVote;
    if (command !== undefined && needsEntry && leader.log.lastTerm < leader.currentTerm)
      moves.push({ kind: 'other', actions: [command] });
  }

  moves.push(...listTimeouts(view, question, leader));

  // Followers with stickiness elect nobody for as long as they hear from their leader.
  if (wanted !== null && leader !== null && leader.id !== wanted && view.config(leader.id).stickiness) {
    const order = { type: 'TransferLeadership', to: wanted } as const;
    const action: ClusterAction = view.config(leader.id).leadershipTransfer
      ? { do: 'tell', address: leader.id, order }
      : { do: 'crash', server: leader.id };
    moves.push({ kind: 'other', actions: [action] });
  }
  return moves;
}

function listDeliveries({ world }: ClusterView): Move[] {
  const actions = messagesInFlight(world)
    .filter(({ held }) => held)
    .map(({ from, to, ordinal, copy }) => ({ do: 'deliver', message: { from, to, ordinal, copy } }) as const);
  return actions.length === 0 ? [] : [{ kind: 'deliver', actions }];
}

function listTimeouts(view: ClusterView, question: WhyNotQuestion, leader: Server | null): Move[] {
  const servers = view.serverIds.flatMap((id) => (view.isRunning(id) ? (view.server(id) ?? []) : []));
  const contenders = servers
    .filter(({ id, role, configuration }) => role !== 'leader' && isVoter(configuration, id))
    .sort((a, b) => b.log.lastTerm - a.log.lastTerm || b.log.lastIndex - a.log.lastIndex);
  const timeOut = ({ id: server }: Server, times = 1): Move => {
    const action = { do: 'fireTimer', server, timer: ELECTION_TIMER } as const;
    return { kind: 'timeOut', server, actions: new Array<ClusterAction>(times).fill(action) };
  };

  if ('index' in question) {
    // A rival's next heartbeat can overwrite the entry, so its holder has to get ahead of every term at once.
    const newestTerm = Math.max(...servers.map(({ currentTerm }) => currentTerm));
    return contenders
      .filter(({ log }) => hasEntry(log, question))
      .slice(0, MAX_HOLDERS)
      .map((holder) => timeOut(holder, view.config(holder.id).preVote ? 1 : newestTerm - holder.currentTerm + 1));
  }

  // A server that is behind needs another leader to catch up with.
  const wanted = servers.filter(({ id, role }) => id === getWantedCandidate(question) && role !== 'leader');
  const helpers = leader === null ? contenders.slice(0, 1) : [];
  return [...new Set([...wanted, ...helpers])].map((server) => timeOut(server));
}
