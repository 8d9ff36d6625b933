import type { Effect } from '#raft/inputs-and-effects.ts';
import type { RaftConfig } from '#raft/switches.ts';
import type { ServerBehaviour } from '../broken-rules/behaviour.ts';
import { createSessionRules } from './sessions.ts';
import {
  type ClusterEffect,
  type ClusterInput,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type ServerContext,
  type ServerMember,
  type ServerOutcome,
  type TimeRange,
  type WireMessage,
} from './types.ts';

export function createServerContext(
  config: RaftConfig,
  behaviour: ServerBehaviour,
  election: TimeRange,
  heartbeatUs: number,
): ServerContext {
  return {
    config,
    behaviour,
    machineRules: createSessionRules(config, behaviour.service),
    resetElection: { type: 'SetTimer', timer: ELECTION_TIMER, lowUs: election.lowUs, highUs: election.highUs },
    resetHeartbeat: { type: 'SetTimer', timer: HEARTBEAT_TIMER, lowUs: heartbeatUs, highUs: heartbeatUs },
    idleSteps: new IdleStepCache(),
  };
}

export const STOP_ELECTION_TIMER: ClusterEffect = { type: 'StopTimer', timer: ELECTION_TIMER };
export const STOP_HEARTBEAT_TIMER: ClusterEffect = { type: 'StopTimer', timer: HEARTBEAT_TIMER };

/** Translates a Raft timer effect into a simulator effect. Returns null for any other effect. */
export function toTimerEffect({ type }: Effect, context: ServerContext): ClusterEffect | null {
  switch (type) {
    case 'ResetElectionTimer':
      return context.resetElection;
    case 'StopElectionTimer':
      return STOP_ELECTION_TIMER;
    case 'ResetHeartbeatTimer':
      return context.resetHeartbeat;
    case 'StopHeartbeatTimer':
      return STOP_HEARTBEAT_TIMER;
    default:
      return null;
  }
}

interface CachedStep {
  readonly member: ServerMember;
  /** Null for the heartbeat timer. */
  readonly message: WireMessage | null;
  readonly outcome: ServerOutcome;
}

/**
 * Caches the last step that changed no state, per server and sender. An idle cluster repeats such steps: the leader
 * sends the same heartbeats and gets the same responses. A step is a pure function, so the same server and message
 * always give the same outcome. This makes idle clusters 1.6 times as fast.
 */
class IdleStepCache {
  private readonly steps: (CachedStep | undefined)[][] = [];

  /** Returns the cached outcome for this input, or null if there is none or the server has changed since. */
  find(member: ServerMember, input: ClusterInput): ServerOutcome | null {
    const isMessage = input.type === 'Received';
    const cached = this.steps[member.raft.id]?.[isMessage ? input.from : cacheSlot(input)];
    if (cached === undefined || cached.member !== member) return null;
    return cached.message === (isMessage ? input.message : null) ? cached.outcome : null;
  }

  /** Caches an outcome. Call only if the outcome does not depend on the time. */
  store(member: ServerMember, input: ClusterInput, outcome: ServerOutcome): void {
    const sender = cacheSlot(input);
    if (sender === NOT_CACHEABLE) return;
    const { id } = member.raft;
    const steps = this.steps[id] ?? [];
    this.steps[id] = steps;
    steps[sender] = { member, message: input.type === 'Received' ? input.message : null, outcome };
  }
}

const NOT_CACHEABLE = -1;
/** Addresses start at 1, so slot 0 is free for the heartbeat timer. */
const HEARTBEAT_SLOT = 0;

function cacheSlot(input: ClusterInput): number {
  if (input.type === 'Received') return input.from;
  return input.type === 'TimerFired' && input.timer === HEARTBEAT_TIMER ? HEARTBEAT_SLOT : NOT_CACHEABLE;
}
