import type { Message } from '../messages.ts';
import { cloneServer, type Server } from '../server.ts';
import type { RaftConfig } from '../switches.ts';
import { note, type Turn } from '../turn.ts';
import type { Rounds } from './state.ts';

/** Leases (§6.4.1): how long a leader can rely on a round of heartbeats, and what the followers owe it for that time. */

/** Whether leaders keep a lease. Then every heartbeat is a round. */
export function keepsLease(config: RaftConfig): boolean {
  return config.reads === 'lease';
}

/**
 * How long after the beginning of a round no other server can have been elected: the servers that answered vote for
 * nobody within an election timeout. The leader allows for clocks that run faster than its own.
 */
function leaseUs({ electionTimeoutUs, clockDriftPercent }: RaftConfig): number {
  return Math.floor((electionTimeoutUs * 100) / (100 + clockDriftPercent));
}

/** A majority has answered the last round. The lease runs from the beginning of that round. */
export function extendLease(turn: Turn, rounds: Rounds): Rounds {
  if (!keepsLease(turn.config)) return rounds;
  const leaseUntilUs = rounds.startedUs + leaseUs(turn.config);
  if (rounds.leaseUntilUs <= turn.localUs && leaseUntilUs > turn.localUs) {
    note(turn, () => ({ type: 'LeaseGained', round: rounds.started, untilUs: leaseUntilUs }));
  }
  return { ...rounds, leaseUntilUs };
}

/**
 * Whether the old leader's lease may still rely on a server that learns of a newer term, for example from a late reply.
 * A vote request with a newer term only gets past stickiness if the leader has given up its lease, or if it has expired.
 */
export function staysBoundByLease(turn: Turn, message: Message): boolean {
  const { server, config } = turn;
  if (!keepsLease(config) || server.heardLeaderUs === null || message.type === 'RequestVoteRequest') return false;
  return turn.localUs - server.heardLeaderUs < config.electionTimeoutUs;
}

/**
 * A server that restarts has forgotten when it last heard from a leader, but the leader's lease may still rely on it. Where
 * leaders keep leases, the server waits as if it had heard from the leader of its term just now.
 */
export function rememberStart(server: Server, localUs: number, config: RaftConfig): Server {
  if (!keepsLease(config) || server.role !== 'follower' || server.currentTerm === 0) return server;
  const next = cloneServer(server);
  next.heardLeaderUs = localUs;
  return next;
}
