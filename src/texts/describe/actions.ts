import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import {
  type ClusterAction,
  type ClusterPlacedAction,
  isClientOrder,
  isEditOrder,
  isRetryOrder,
  isTimeOutOrder,
  type WireMessage,
} from '#engine/cluster/types.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { type Address, LEADER_PLACEHOLDER, type MessageRef } from '#engine/simulation/types.ts';
import type { Order } from '#raft/command.ts';
import type { LapsedAction } from '#timeline/editing/lapsed-actions.ts';
import { parseSteeringGoal } from '#timeline/steering-goal.ts';
import { fillTemplate, fillTemplateUnchecked } from '../template.ts';
import type { Texts } from '../texts.ts';
import type { HostNamer } from '../types.ts';
import { describeManualEdit } from './edits.ts';
import { formatPartitionGroups } from './events/event-context.ts';
import {
  describeClockRate,
  describeServerOrder,
  formatSwitches,
  getMessageNoun,
  getTimerLabel,
  nameOperation,
  translateIgnoredReason,
} from './phrases.ts';
import { formatDurationMs, formatDurationRange, toTemplateValues } from './template-values.ts';

/**
 * Describes an action in the imperative, such as `crash S1`. Names a message by its number unless `wire` gives its
 * type.
 */
export function describeUserAction(action: ClusterAction, nameOf: HostNamer, texts: Texts, wire?: WireMessage): string {
  const name = (address: Address): string =>
    address === LEADER_PLACEHOLDER ? texts.actionTargets.leader : nameOf(address);

  if (action.do === 'tell') return describeOrder(action, name, texts);
  const changed = describeServerChange(action, name, texts);
  if (changed !== null) return changed;
  if (action.do === 'decide') {
    const params = { server: name(action.message.to), message: describeMessageRef(action.message, name, texts) };
    return fillTemplate(action.answer ? texts.actions.decide.sayYes : texts.actions.decide.sayNo, params);
  }

  const phrases: Record<string, string> = {};
  if ('message' in action) phrases['message'] = describeMessageRef(action.message, name, texts, wire);
  if ('timer' in action) phrases['timer'] = getTimerLabel(action.timer, { self: action.server, name, texts });
  if ('groups' in action) phrases['sides'] = describeSides(action.groups, name, texts);
  if (action.do === 'setClock') phrases['rate'] = describeClockRate(action.ratePpm ?? NOMINAL_CLOCK_RATE_PPM, texts);

  const values = { ...toTemplateValues(action, name), ...phrases };
  return fillTemplateUnchecked(texts.actions[action.do].sentence, values);
}

/** Names a steering command in the imperative, or with a pin's label of a word or two. */
export function describeSteering(
  command: string,
  name: HostNamer,
  { pins }: Texts,
  form: 'sentence' | 'label',
): string {
  const { kind, server, to } = parseSteeringGoal(command);
  if (kind === 'elect') return pins.steering.elect[form](name(server));
  return pins.steering.replicate[form](name(server), to === undefined ? null : name(to));
}

/** Like `describeUserAction`, but an action of a steering command stands for that command. */
export function describePlacedAction({ action, partOf }: ClusterPlacedAction, name: HostNamer, texts: Texts): string {
  if (partOf !== undefined) return describeSteering(partOf, name, texts, 'sentence');
  return describeUserAction(action, name, texts);
}

/** The leader joins the side that has the placeholder, even if another side lists it by name. */
function describeSides(groups: readonly (readonly Address[])[], name: HostNamer, texts: Texts): string {
  const hasPlaceholder = (group: readonly Address[]): boolean => group.includes(LEADER_PLACEHOLDER);
  const movesLeader = groups.some(hasPlaceholder);

  const sides = groups.map((group) => {
    const servers = formatPartitionGroups([group], { name, texts });
    return movesLeader && !hasPlaceholder(group)
      ? fillTemplate(texts.actionTargets.exceptLeader, { servers })
      : servers;
  });
  return sides.join(' | ');
}

/** Returns a label of a word or two, such as `crash S1` or `x=7`. */
export function getShortActionLabel(action: ClusterAction, name: HostNamer, { actions, pins }: Texts): string {
  if (action.do === 'tell' && isClientOrder(action.order))
    return formatCommandLabel({ kind: 'client', operation: action.order.operation });
  if (action.do === 'tell' && isRetryOrder(action.order)) return pins.orders.Retry;
  if (action.do === 'tell' && isTimeOutOrder(action.order)) return pins.orders.TimeOut;
  if (action.do === 'tell' && isAdminOrder(action.order)) return getOrderLabel(action.order, name, pins);

  const { label } = actions[action.do];
  if (action.do === 'cut' || action.do === 'heal') return `${label} ${name(action.from)}–${name(action.to)}`;

  let host: Address = LEADER_PLACEHOLDER;
  if ('server' in action) host = action.server;
  else if ('address' in action) host = action.address;
  return host === LEADER_PLACEHOLDER ? label : `${label} ${name(host)}`;
}

function isAdminOrder(order: Extract<ClusterAction, { do: 'tell' }>['order']): order is Order {
  return 'type' in order && ['TakeSnapshot', 'TransferLeadership', 'ChangeConfiguration'].includes(order.type);
}

function getOrderLabel(order: Order, name: HostNamer, { orders }: Texts['pins']): string {
  if (order.type !== 'ChangeConfiguration') return orders[order.type];
  const { change } = order;
  return change.kind === 'addServer' || change.kind === 'removeServer'
    ? `${orders[change.kind]} ${name(change.server)}`
    : orders.change;
}

/** Says what an action does in an edited run instead of what it did before. */
export function describeLapsedAction(
  { action, message, instead }: LapsedAction,
  name: HostNamer,
  texts: Texts,
): string {
  if ('failed' in instead) return texts.pins.steering.fails(describeSteering(instead.failed, name, texts, 'sentence'));

  const original = describeUserAction(action, name, texts, message ?? undefined);
  if ('lacks' in instead) return texts.branches.variant.lacks[instead.lacks](original);
  return 'ignored' in instead
    ? texts.pins.ignored(original, translateIgnoredReason(instead.ignored, texts))
    : texts.pins.otherMessage(original, describeUserAction(action, name, texts, instead.message));
}

/** Describes an action that changes a server's disk speed, switches or clock time. Null for all other actions. */
function describeServerChange(action: ClusterAction, name: HostNamer, texts: Texts): string | null {
  const { actions } = texts;
  if (action.do === 'setDisk') {
    const server = name(action.server);
    if (action.speed === 'hangs') return fillTemplate(actions.setDisk.diskHangs, { server });
    if (action.speed === null) return fillTemplate(actions.setDisk.diskWorks, { server });
    return fillTemplate(actions.setDisk.sentence, { server, duration: formatDurationRange(action.speed) });
  }
  if (action.do === 'setSwitches') {
    const switches = formatSwitches(action.switches, texts);
    return fillTemplate(actions.setSwitches.sentence, { server: name(action.server), switches });
  }
  if (action.do !== 'setClock' || action.jumpUs === undefined) return null;
  const values = { server: name(action.server), duration: formatDurationMs(Math.abs(action.jumpUs)) };
  return fillTemplate(action.jumpUs > 0 ? actions.setClock.clockForward : actions.setClock.clockBack, values);
}

function describeMessageRef(
  { from, to, ordinal, copy }: MessageRef,
  name: HostNamer,
  texts: Texts,
  wire?: WireMessage,
): string {
  const { actionTargets, menus } = texts;
  if (wire !== undefined) return menus.message(getMessageNoun(wire, texts), name(from), name(to));
  const values = { ordinal, copy, from: name(from), to: name(to) };
  return fillTemplate(copy === 0 ? actionTargets.message : actionTargets.duplicateMessage, values);
}

function describeOrder(
  { address, order }: Extract<ClusterAction, { do: 'tell' }>,
  name: HostNamer,
  texts: Texts,
): string {
  const { actions } = texts;
  const server = name(address);
  if (isEditOrder(order))
    return fillTemplate(actions.tell.edit, { server, edit: describeManualEdit(order.edit, { name, texts }) });
  if (!isClientOrder(order))
    return fillTemplate(actions.tell.order, { server, order: describeServerOrder(order, { name, texts }) });
  const operation = nameOperation(order.operation);
  return order.server === null
    ? fillTemplate(actions.tell.command, { server, operation })
    : fillTemplate(actions.tell.commandTo, { server, operation, to: name(order.server) });
}
