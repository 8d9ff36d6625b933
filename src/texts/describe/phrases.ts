import type { DecideOrder } from '#engine/broken-rules/forced-answer.ts';
import { formatCommand, formatCommandLabel, formatOperation } from '#engine/cluster/command-text.ts';
import type { RetryOrder, TimeOutOrder } from '#engine/cluster/types.ts';
import { ELECTION_TIMER, type WireMessage } from '#engine/cluster/types.ts';
import type { ProcessOrder } from '#engine/protocols/process.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { parseIgnoredReason } from '#engine/simulation/ignored-reasons.ts';
import { type HostSwitches, isClient } from '#engine/simulation/types.ts';
import type { Command, Operation, Order } from '#raft/command.ts';
import type { Configuration } from '#raft/configuration.ts';
import { ppmToPercent } from '#scenario/json/units.ts';
import { fillTemplate } from '../template.ts';
import type { Texts } from '../texts.ts';
import type { TextContext } from '../types.ts';
import { type EventTextContext, formatHostList } from './events/event-context.ts';

/** Returns a noun for a message, without an article: `heartbeat`, `RequestVote` or `vote`. */
export function getMessageNoun(message: WireMessage, { nouns }: Texts): string {
  switch (message.type) {
    case 'RequestVoteResponse':
      return message.voteGranted ? nouns.vote : nouns.refusedVote;
    case 'PreVoteResponse':
      return message.voteGranted ? nouns.preVote : nouns.refusedPreVote;
    case 'AppendEntriesRequest':
      return message.entries.count === 0 ? nouns.heartbeat : nouns.AppendEntriesRequest;
    case 'AppendEntriesResponse':
      return message.success ? nouns.acknowledgement : nouns.rejection;
    case 'ReadIndexResponse':
      return message.readIndex === null ? nouns.refusedReadIndex : nouns.readIndex;
    case 'Telling':
      return message.name;
    default:
      return nouns[message.type];
  }
}

/** Names an operation as its cell does, such as `x=3`. A read has no cell, and is quoted. */
export function nameOperation(operation: Operation): string {
  return operation.kind === 'get'
    ? `“${formatOperation(operation)}”`
    : formatCommandLabel({ kind: 'client', operation });
}

/** Describes a log command, such as `x=3` or `the no-op`. */
export function describeLogCommand(command: Command, context: EventTextContext): string {
  const { commands } = context.texts;
  if (command.kind === 'noop') return commands.noop;
  // A session's stamp or a client's tag tells equal commands apart, so those are spelled out.
  if (command.kind === 'client' && (command.stamp ?? command.tag) === undefined)
    return nameOperation(command.operation);
  if (command.kind !== 'configuration') return fillTemplate(commands.other, { command: formatCommand(command) });
  return fillTemplate(commands.configuration, { configuration: describeConfiguration(command.configuration, context) });
}

/** Describes a configuration's voters and learners. */
export function describeConfiguration({ voters, learners, old }: Configuration, context: EventTextContext): string {
  const { configurations } = context.texts;
  const names = formatHostList(voters, context);
  const configuration =
    old === null
      ? fillTemplate(configurations.voters, { voters: names, count: voters.length })
      : fillTemplate(configurations.joint, { old: formatHostList(old, context), voters: names });
  if (learners.length === 0) return configuration;
  const learning = { configuration, learners: formatHostList(learners, context), count: learners.length };
  return fillTemplate(configurations.learners, learning);
}

/** Describes what an order tells a server to do, such as `hand its leadership to S3`. */
export function describeServerOrder(
  order: Order | ProcessOrder | DecideOrder | RetryOrder | TimeOutOrder,
  context: TextContext,
): string {
  const { orders } = context.texts;
  switch (order.type) {
    case 'Retry':
      return order.server === null
        ? orders.Retry
        : fillTemplate(orders.retryAt, { server: context.name(order.server) });
    case 'TimeOut':
    case 'TakeSnapshot':
      return orders[order.type];
    case 'Decide': {
      const [yes, no] = order.isLasting ? [orders.alwaysYes, orders.alwaysNo] : [orders.decideYes, orders.decideNo];
      return fillTemplate(order.answer ? yes : no, { rule: context.texts.ruleTitle(order.rule) });
    }
    case 'Act':
      return fillTemplate(orders.Act, order);
    case 'TransferLeadership':
      return fillTemplate(orders.TransferLeadership, { server: context.name(order.to) });
    case 'ChangeConfiguration': {
      const { change } = order;
      return change.kind === 'setVoters'
        ? fillTemplate(orders.setVoters, { servers: formatHostList(change.voters, context) })
        : fillTemplate(orders[change.kind], { server: context.name(change.server) });
    }
  }
}

export function getTimerLabel(
  timer: number,
  { self, name, role, texts: { timers } }: Omit<EventTextContext, 'who'>,
): string {
  if (name.isSmallProtocol === true) return timers.any;
  if (self !== null && isClient(self)) return timers.client;
  if (timer === ELECTION_TIMER) return timers.election;
  return role === 'candidate' || role === 'pre-candidate' ? timers.resend : timers.heartbeat;
}

/** Describes a clock's rate: `runs true`, `runs 10% fast` or `runs 2.5% slow`. */
export function describeClockRate(ratePpm: number, { clocks }: Texts): string {
  const percent = ppmToPercent(ratePpm - NOMINAL_CLOCK_RATE_PPM);
  if (percent === 0) return clocks.true;
  return fillTemplate(percent > 0 ? clocks.fast : clocks.slow, { percent: Math.abs(percent) });
}

/** Formats switches by their scenario names, such as `checkQuorum on, preVote off`. */
export function formatSwitches(switches: HostSwitches, { betweenNames, onOrOff }: Texts): string {
  return Object.entries(switches)
    .map(([name, isOn]) => `${name} ${isOn ? onOrOff.on : onOrOff.off}`)
    .join(betweenNames);
}

/** Returns the localized label of an action, given its name in a scenario. Falls back to that name. */
export function getActionLabelByName(action: string, { actions }: Texts): string {
  return Object.hasOwn(actions, action) ? actions[action as keyof typeof actions].name : action;
}

/** Returns the page's wording of the `reason` of an `ActionIgnored` event. Falls back to that reason. */
export function translateIgnoredReason(sentence: string, { ignoredReasons }: Texts): string {
  const reason = parseIgnoredReason(sentence);
  return reason === undefined ? sentence : ignoredReasons[reason];
}

/** Names a line of the run's script. Under edited code it is a step, because "line" then means a line of the code. */
export function formatScriptLine(line: number | string, { name, texts }: TextContext): string {
  return name.script?.isBesideCode === true ? texts.transport.step(line) : texts.transport.line(line);
}
