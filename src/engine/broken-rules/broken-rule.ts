import type { Configuration, ServerId } from '../../raft/configuration.ts';
import type { Effect, Input } from '../../raft/inputs-and-effects.ts';
import type { Message } from '../../raft/messages.ts';
import type { RuleName } from '../../raft/rules/catalog.ts';
import type { Decision, RuleId, rules } from '../../raft/rules.ts';
import type { restoreFromDisk, Server } from '../../raft/server.ts';
import { needsPersist, type RaftStepOutcome } from '../../raft/step.ts';
import type { RaftConfig } from '../../raft/switches.ts';
import { type Protocol, Turn } from '../../raft/turn.ts';

/**
 * A rule of Raft that is broken on purpose. The comment of an entry says what servers do instead, and what that costs if no
 * safety rule falls. An entry breaks the rule in one or more of the ways below. Raft itself does not know about any of them.
 */
export interface BrokenRule {
  /** The rule of Raft, by its name in raft/rules/catalog.ts. */
  readonly breaks: RuleName;
  /** The safety rules that fall, in this order, by their names in safety/invariants.ts. Absent if none does. */
  readonly falls?: readonly string[];
  /**
   * Without this rule a cluster whose servers all run and reach each other always commits again, as with it. The texts of the
   * search say why (texts/en/find-run.ts). Absent where a safety rule falls, or where the cluster can stand still.
   */
  readonly recovers?: true;

  /**
   * Decides instead of a rule of raft/rules.ts. `outcome` is what was decided so far. If the entry changes it, the trace
   * names the broken rule. To show other values, or to be named in any case, an entry returns a whole decision.
   */
  readonly decides?: { readonly [R in RuleId]?: DecisionOverride<R> };
  /** Replaces parts of the protocol. `raft` has the parts that are replaced. */
  readonly replaces?: (raft: Protocol) => Partial<Protocol>;
  /** Counts another majority than that of `configuration`. `self` is the server that counts. */
  readonly counts?: (configuration: Configuration, self: ServerId) => Electorate;
  /** Changes what a server hears, does or says in a whole step. */
  readonly around?: (step: StepFunction, protocol: Protocol) => StepFunction;
  /** Changes what a server knows after a restart. */
  readonly restarts?: (restart: RestartFunction) => RestartFunction;
  /** Changes what a server does around Raft: for clients, with its disk and timers. */
  readonly serves?: Partial<ServiceBehaviour>;
}

type DecisionOverride<R extends RuleId> = (
  values: Parameters<(typeof rules)[R]>[0],
  turn: Turn,
  outcome: boolean,
) => boolean | Decision;

export type StepFunction = (server: Server, input: Input, config: RaftConfig) => RaftStepOutcome;
export type RestartFunction = typeof restoreFromDisk;

/** The servers whose votes and acknowledgements count. `others` count although the configuration does not ask them. */
export interface Electorate {
  readonly configuration: Configuration;
  readonly others: readonly ServerId[];
}

/** What a server does around Raft, for its clients and with its disk and timers. */
export interface ServiceBehaviour {
  /** A client gets its response when its command is applied, or already when the leader appends it. */
  readonly answersWhen: 'applied' | 'appended';
  /** Whether only the client's own command answers it, or any command that is applied at the same index. */
  readonly answersFor: 'ownCommand' | 'anyCommand';
  /** What a leader that loses its leadership tells clients whose commands it has appended. */
  readonly openCommandsAre: 'unknown' | 'refused';
  /** When a copy of a command is found. */
  readonly filtersCopies: 'whenApplied' | 'whenProposed';
  /** Which responses a session keeps. */
  readonly keepsResponses: 'all' | 'last';
  /** The clock by which sessions expire. */
  readonly sessionClock: 'inLog' | 'ownClock';
  /** Whether messages wait until the state that they speak of is on disk. */
  readonly sendsWaitForDisk: boolean;
  /** Whether every timeout of a server is drawn anew, or only its first one. */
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

/** Tools for broken rules that change a whole step. */

type StepWrapper = NonNullable<BrokenRule['around']>;
type MessageOfType<T extends Message['type']> = Extract<Message, { readonly type: T }>;

/** The message of this type that the server has received, if it is one. */
export function receivedMessage<T extends Message['type']>(input: Input, type: T): MessageOfType<T> | null {
  return input.type === 'MessageReceived' && input.message.type === type ? (input.message as MessageOfType<T>) : null;
}

/** The server gets messages of this type changed. */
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

/** The server sends messages of this type changed, or does not send them (null). `before` is the server before the step. */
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

/** The server also resets its election timer when it gets such a request, before the first effect that `isNext` finds. */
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

/** The server does something else at the end of each step. */
export function afterEachStep(hook: (turn: Turn) => void): StepWrapper {
  return (step, protocol) => (before, input, config) => {
    const { server, effects } = step(before, input, config);
    const turn = new Turn(before, input, config, protocol, server);
    turn.effects.push(...effects);
    hook(turn);
    return buildOutcome(turn, turn.server, turn.effects);
  };
}

/** The server does something else at the beginning of each step. */
export function beforeEachStep(hook: (turn: Turn) => void): StepWrapper {
  return (step, protocol) => (before, input, config) => {
    const turn = new Turn(before, input, config, protocol);
    hook(turn);
    const { server, effects } = step(turn.server, input, config);
    return buildOutcome(turn, server, [...turn.effects, ...effects]);
  };
}

/** A write comes first, whichever part of the step has made it necessary. */
function buildOutcome({ before }: Turn, server: Server, effects: readonly Effect[]): RaftStepOutcome {
  const others = effects.filter(({ type }) => type !== 'Persist');
  return { server, effects: needsPersist(before, server) ? [{ type: 'Persist' }, ...others] : others };
}
