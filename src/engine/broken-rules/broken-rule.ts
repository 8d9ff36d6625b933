import type { Configuration, ServerId } from '#raft/configuration.ts';
import type { Effect, Input } from '#raft/inputs-and-effects.ts';
import type { Message } from '#raft/messages.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import type { Decision, RuleId, RuleValues } from '#raft/rules.ts';
import type { restoreFromDisk, Server } from '#raft/server.ts';
import { needsPersist, type RaftStepOutcome } from '#raft/step.ts';
import type { RaftConfig } from '#raft/switches.ts';
import { type Protocol, Turn } from '#raft/turn.ts';

/**
 * A deliberately broken rule of Raft. The comment on each entry says what servers do instead, and what it costs if no
 * invariant is violated. An entry uses one or more of the hooks below. The code in src/raft knows nothing about broken
 * rules.
 */
export interface BrokenRule {
  /** The name of the Raft rule that is broken, as in raft/rules/catalog.ts. */
  readonly breaks: RuleName;
  /** The invariants that get violated, in this order, by their names in safety/invariants.ts. Absent if none is. */
  readonly falls?: readonly string[];
  /**
   * Set if liveness survives: even with this rule broken, a cluster whose servers are all up and connected always
   * commits again. The find-run feature's texts explain why (`whyRecovers`). Absent if an invariant is violated or
   * the cluster can stall.
   */
  readonly recovers?: true;

  /**
   * Overrides decision rules of raft/rules.ts. `outcome` is the result so far; if the override changes it, the trace
   * names the broken rule. To report different values, or to always be named, return a complete decision.
   */
  readonly decides?: { readonly [R in RuleId]?: DecisionOverride<R> };
  /** Replaces functions of the protocol. `raft` holds the original implementations. */
  readonly replaces?: (raft: Protocol) => Partial<Protocol>;
  /** Redefines which servers count toward a majority. `self` is the server that is counting. */
  readonly counts?: (configuration: Configuration, self: ServerId) => Electorate;
  /** Wraps the step function, to change what a server receives, does or sends. */
  readonly around?: (step: StepFunction, protocol: Protocol) => StepFunction;
  /** Wraps the restart function, to change the state that a server recovers from its disk. */
  readonly restarts?: (restart: RestartFunction) => RestartFunction;
  /** Overrides behaviour outside the Raft core: client handling, disk writes and timers. */
  readonly serves?: Partial<ServiceBehaviour>;
}

type DecisionOverride<R extends RuleId> = (
  values: RuleValues<R>,
  turn: Turn,
  outcome: boolean,
  index?: number,
) => boolean | Decision;

export type StepFunction = (server: Server, input: Input, config: RaftConfig) => RaftStepOutcome;
export type RestartFunction = typeof restoreFromDisk;

/**
 * The servers whose votes and acknowledgements count. `others` are counted even though the configuration does not make
 * them voters.
 */
export interface Electorate {
  readonly configuration: Configuration;
  readonly others: readonly ServerId[];
}

/** How a server behaves outside the Raft core: client handling, disk writes and timers. */
export interface ServiceBehaviour {
  /** A client gets its response when its command is applied, or already when the leader appends it. */
  readonly answersWhen: 'applied' | 'appended';
  /**
   * Whether a client is answered only when its own command is applied, or when any command is applied at that index.
   */
  readonly answersFor: 'ownCommand' | 'anyCommand';
  /** What a deposed leader tells clients whose commands it has appended but not yet applied. */
  readonly openCommandsAre: 'unknown' | 'refused';
  /** When duplicate commands are detected. */
  readonly filtersCopies: 'whenApplied' | 'whenProposed';
  /** Which responses a session keeps. */
  readonly keepsResponses: 'all' | 'last';
  /** The clock by which sessions expire. */
  readonly sessionClock: 'inLog' | 'ownClock';
  /** Whether outgoing messages wait until the state they depend on is on disk. */
  readonly sendsWaitForDisk: boolean;
  /** Whether a server samples a new random timeout every time, or reuses its first one. */
  readonly drawsTimeouts: 'always' | 'once';
}

export const DEFAULT_SERVICE_BEHAVIOUR: ServiceBehaviour = {
  answersWhen: 'applied',
  answersFor: 'ownCommand',
  openCommandsAre: 'unknown',
  filtersCopies: 'whenApplied',
  keepsResponses: 'all',
  sessionClock: 'inLog',
  sendsWaitForDisk: true,
  drawsTimeouts: 'always',
};

/** Wraps a step function. The helpers below build such wrappers for broken rules. */

type StepWrapper = NonNullable<BrokenRule['around']>;
type MessageOfType<T extends Message['type']> = Extract<Message, { readonly type: T }>;

/** Returns the received message if the input is a message of this type, otherwise null. */
export function receivedMessage<T extends Message['type']>(input: Input, type: T): MessageOfType<T> | null {
  return input.type === 'MessageReceived' && input.message.type === type ? (input.message as MessageOfType<T>) : null;
}

/** Returns a step wrapper that rewrites incoming messages of this type before the server handles them. */
export function rewriteIncoming<T extends Message['type']>(
  type: T,
  change: (message: MessageOfType<T>, server: Server) => MessageOfType<T>,
): StepWrapper {
  return (step) => (server, input, config) => {
    const message = receivedMessage(input, type);
    const rewritten = message === null ? input : ({ ...input, message: change(message, server) } as Input);
    return step(server, rewritten, config);
  };
}

/**
 * Returns a step wrapper that rewrites outgoing messages of this type, or drops them if `change` returns null. `before`
 * is the server before the step.
 */
export function rewriteOutgoing<T extends Message['type']>(
  type: T,
  change: (message: MessageOfType<T>, server: Server, before: Server, input: Input) => MessageOfType<T> | null,
): StepWrapper {
  return (step) => (before, input, config) => {
    const { server, effects } = step(before, input, config);
    const rewritten = effects.flatMap((effect): readonly Effect[] => {
      if (effect.type !== 'Send' || effect.message.type !== type) return [effect];
      const message = change(effect.message as MessageOfType<T>, server, before, input);
      return message === null ? [] : [{ ...effect, message }];
    });
    return { server, effects: rewritten };
  };
}

/**
 * Returns a step wrapper that also resets the election timer on a request of this type. The reset is inserted before
 * the first effect that matches `isNext`.
 */
export function resetsElectionTimer(
  request: Message['type'],
  isNext: (effect: Effect, server: Server) => boolean,
): StepWrapper {
  return (step) => (before, input, config) => {
    const { server, effects } = step(before, input, config);
    const index = receivedMessage(input, request) === null ? -1 : effects.findIndex((effect) => isNext(effect, server));
    return index < 0
      ? { server, effects }
      : { server, effects: [...effects.slice(0, index), { type: 'ResetElectionTimer' }, ...effects.slice(index)] };
  };
}

/** Returns a step wrapper that runs `hook` at the end of every step. */
export function afterEachStep(hook: (turn: Turn) => void): StepWrapper {
  return (step, protocol) => (before, input, config) => {
    const { server, effects } = step(before, input, config);
    const turn = new Turn(before, input, config, protocol, server);
    turn.effects.push(...effects);
    hook(turn);
    return buildOutcome(turn, turn.server, turn.effects);
  };
}

/** Returns a step wrapper that runs `hook` at the start of every step. */
export function beforeEachStep(hook: (turn: Turn) => void): StepWrapper {
  return (step, protocol) => (before, input, config) => {
    const turn = new Turn(before, input, config, protocol);
    hook(turn);
    const { server, effects } = step(turn.server, input, config);
    return buildOutcome(turn, server, [...turn.effects, ...effects]);
  };
}

/** Puts the Persist effect first, regardless of which part of the step made the write necessary. */
function buildOutcome({ before }: Turn, server: Server, effects: readonly Effect[]): RaftStepOutcome {
  const others = effects.filter(({ type }) => type !== 'Persist');
  return { server, effects: needsPersist(before, server) ? [{ type: 'Persist' }, ...others] : others };
}
