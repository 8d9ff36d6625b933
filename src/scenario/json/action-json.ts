import { assertNever } from '#base/assert.ts';
import type { Mutable } from '#base/mutable.ts';
import { usToMs } from '#base/time.ts';
import { formatCommand, formatOperation } from '#engine/cluster/command-text.ts';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import { formatAddress, formatMessageRef, parseAddressOrThrow, parseMessageRef } from '#engine/cluster/names.ts';
import { parseCommand, parseOperation } from '#engine/cluster/parse-command.ts';
import {
  type ClusterAction,
  type ClusterOrder,
  type ClusterPlacedAction,
  isClientOrder,
  TIMER_NAMES,
} from '#engine/cluster/types.ts';
import { type ActionTrigger, isClient, type MessageRef, type NetworkLink } from '#engine/simulation/types.ts';
import { type Command, NO_OP } from '#raft/command.ts';
import type { ConfigurationChange } from '#raft/configuration.ts';
import type { Entry } from '#raft/log.ts';
import { pickFlags } from '#raft/switches.ts';
import type { ActionJsonOfKind, EntryJson, ScheduledActionJson, TriggerJson } from '../types.ts';
import { predicateFromJson, predicateToJson } from './predicate-json.ts';
import {
  msToUsOrThrow,
  percentToPpm,
  ppmToPercent,
  rangeFromJson,
  rangeToJson,
  writeLatencyFromJson,
  writeLatencyToJson,
} from './units.ts';

/** Converts between the actions of a scenario and those of the engine. The JSON must already be validated. */

export function triggerFromJson(place: TriggerJson): ActionTrigger {
  if (place.at !== undefined) return { atUs: msToUsOrThrow(place.at) };
  if (place.afterStep !== undefined) return { afterStep: place.afterStep };
  if (place.when !== undefined) return { when: predicateFromJson(place.when) };
  throw new Error('a place has "at", "afterStep" or "when"');
}

/** A field of an action: its name in the engine, and the conversions from and to JSON. */
interface FieldCodec {
  readonly name: string;
  readonly read: (json: never) => unknown;
  readonly write: (value: never) => unknown;
}

function fieldCodec<J, E>(name: string, read: (json: J) => E, write: (value: E) => J): FieldCodec {
  return { name, read, write };
}

const identity = <T>(value: T): T => value;

/** The fields of actions on servers, messages and links, keyed by their names in a scenario. */
const FIELD_CODECS: { readonly [name: string]: FieldCodec } = {
  server: fieldCodec('server', parseAddressOrThrow, formatAddress),
  from: fieldCodec('from', parseAddressOrThrow, formatAddress),
  to: fieldCodec('to', parseAddressOrThrow, formatAddress),
  groups: fieldCodec(
    'groups',
    (groups: readonly (readonly string[])[]) => groups.map((group) => group.map(parseAddressOrThrow)),
    (groups) => groups.map((group) => group.map(formatAddress)),
  ),
  message: fieldCodec('message', parseMessageRefOrThrow, formatMessageRef),
  timer: fieldCodec('timer', (name: (typeof TIMER_NAMES)[number]) => TIMER_NAMES.indexOf(name), getTimerName),
  byMs: fieldCodec('byUs', msToUsOrThrow, usToMs),
  jumpMs: fieldCodec('jumpUs', msToUsOrThrow, usToMs),
  ratePpm: fieldCodec('ratePpm', identity, identity),
  write: fieldCodec('write', identity, identity),
  keep: fieldCodec('keep', identity, identity),
  answer: fieldCodec('answer', identity, identity),
};

function parseMessageRefOrThrow(name: string): MessageRef {
  const ref = parseMessageRef(name);
  if (ref === null) throw new Error(`"${name}" is not the name of a message`);
  return ref;
}

function getTimerName(timer: number): (typeof TIMER_NAMES)[number] {
  const name = TIMER_NAMES[timer];
  if (name === undefined) throw new Error(`there is no timer ${timer}`);
  return name;
}

/** Reads the fields of an action that changes a link, a disk or a server's switches. */
function changeFieldsFromJson(json: ScheduledActionJson): object {
  switch (json.do) {
    case 'setLink':
      return { change: linkChangeFromJson(json) };
    case 'setDisk':
      return {
        speed: json.hangs === true ? 'hangs' : json.writeMs === undefined ? null : writeLatencyFromJson(json.writeMs),
      };
    case 'setSwitches':
      return { switches: pickFlags(json) };
    default:
      return {};
  }
}

function changeFieldsToJson(action: ClusterAction): object {
  switch (action.do) {
    case 'setLink':
      return linkChangeToJson(action.change);
    case 'setDisk':
      if (action.speed === 'hangs') return { hangs: true };
      return action.speed === null ? {} : { writeMs: writeLatencyToJson(action.speed) };
    case 'setSwitches':
      return action.switches;
    default:
      return {};
  }
}

/** Converts one entry of a scenario's actions. An action on `both` directions of a link becomes two engine actions. */
export function scheduledActionsFromJson(json: ScheduledActionJson): readonly ClusterPlacedAction[] {
  const place = withRepeat(triggerFromJson(json), json);
  return actionsFromJson(json).map((action) => ({ place, action, ...pickMarks(json) }));
}

type ActionMarks = Pick<ClusterPlacedAction, 'off' | 'partOf'>;

/** Returns the members that every action may have, and that are the same in a scenario and in the engine. */
function pickMarks({ off, partOf }: ActionMarks): ActionMarks {
  const marks: Mutable<ActionMarks> = {};
  if (off === true) marks.off = off;
  if (partOf !== undefined) marks.partOf = partOf;
  return marks;
}

function withRepeat(place: ActionTrigger, { every, until }: ScheduledActionJson): ActionTrigger {
  if (!('atUs' in place) || every === undefined || until === undefined) return place;
  return { ...place, repeat: { everyUs: msToUsOrThrow(every), untilUs: msToUsOrThrow(until) } };
}

function actionsFromJson(json: ScheduledActionJson): readonly ClusterAction[] {
  const orderAction = (name: string, order: ClusterOrder): ClusterAction[] => {
    return [{ do: 'tell', address: parseAddressOrThrow(name), order }];
  };

  switch (json.do) {
    case 'submit': {
      const operation = parseOperation(json.command);
      if (!operation.ok) throw new Error(operation.error);
      const server = json.server === undefined ? null : parseAddressOrThrow(json.server);
      const order = { operation: operation.value, server };
      return orderAction(json.client, json.read === undefined ? order : { ...order, read: json.read });
    }
    case 'retry': {
      const server = json.server === undefined ? null : parseAddressOrThrow(json.server);
      return orderAction(json.client, { type: 'Retry', server });
    }
    case 'timeOut':
      return orderAction(json.client, { type: 'TimeOut' });
    case 'takeTimer':
      return [{ do: 'takeTimer', server: parseAddressOrThrow(json.host), timer: TIMER_NAMES.indexOf(json.timer) }];
    case 'decide': {
      const { message, server = 'leader', rule = 'voteRule', answer, lasting } = json;
      if (message !== undefined) return [{ do: 'decide', message: parseMessageRefOrThrow(message), answer }];
      const order = { type: 'Decide', rule, answer } as const;
      return orderAction(server, lasting === true ? { ...order, isLasting: true } : order);
    }
    case 'edit':
      return editsFromJson(json).flatMap((edit) => orderAction(json.server, { type: 'Edit', edit }));
    case 'addServer':
    case 'removeServer':
    case 'addLearner':
    case 'promote':
    case 'demote':
    case 'changeConfiguration':
      return orderAction(json.server, { type: 'ChangeConfiguration', change: changeFromJson(json) });
    case 'snapshot':
      return orderAction(json.server, { type: 'TakeSnapshot' });
    case 'act': {
      const to = json.to === undefined ? null : parseAddressOrThrow(json.to);
      return orderAction(json.server, { type: 'Act', what: json.what, to });
    }
    case 'transfer':
      return orderAction(json.server, { type: 'TransferLeadership', to: parseAddressOrThrow(json.to) });
    default:
      return decodeActionFields(json);
  }
}

/** Converts an action field by field, using `FIELD_CODECS`. With `both`, returns one action for each direction. */
function decodeActionFields(json: ScheduledActionJson): readonly ClusterAction[] {
  const members: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(json)) {
    const codec = FIELD_CODECS[name];
    if (codec !== undefined) members[codec.name] = codec.read(value as never);
  }

  const action = { do: json.do, ...members, ...changeFieldsFromJson(json) } as ClusterAction;
  const isBoth = 'from' in action && 'both' in json && json.both;
  return isBoth ? [action, { ...action, from: action.to, to: action.from }] : [action];
}

type LinkChangeJson = Pick<ActionJsonOfKind<'setLink'>, 'latencyMs' | 'lossPercent' | 'duplicatePercent' | 'scriptMs'>;

/** Converts a scenario's link settings to engine units. */
export function linkChangeFromJson(json: LinkChangeJson): Partial<Omit<NetworkLink, 'cut'>> {
  const change: Mutable<Partial<NetworkLink>> = {};
  if (json.latencyMs !== undefined) Object.assign(change, rangeFromJson(json.latencyMs));
  if (json.lossPercent !== undefined) change.lossPpm = percentToPpm(json.lossPercent);
  if (json.duplicatePercent !== undefined) change.duplicatePpm = percentToPpm(json.duplicatePercent);
  if (json.scriptMs !== undefined) change.scriptedUs = json.scriptMs.map(msToUsOrThrow);
  return change;
}

function triggerToJson(place: ActionTrigger): TriggerJson {
  if ('atUs' in place) {
    const { atUs, repeat } = place;
    const again = repeat && { every: usToMs(repeat.everyUs), until: usToMs(repeat.untilUs) };
    return { at: usToMs(atUs), ...again };
  }
  if ('afterStep' in place) return { afterStep: place.afterStep };
  return { when: predicateToJson(place.when) };
}

export function scheduledActionToJson(placed: ClusterPlacedAction): ScheduledActionJson {
  return {
    ...triggerToJson(placed.place),
    ...actionToJson(placed.action),
    ...pickMarks(placed),
  } as ScheduledActionJson;
}

/** The inverse of `actionsFromJson`, one action at a time. */
function actionToJson(action: ClusterAction): object {
  switch (action.do) {
    case 'tell': {
      const { do: what, ...fields } = orderToJson(action.order);
      return { do: what, [isClient(action.address) ? 'client' : 'server']: formatAddress(action.address), ...fields };
    }
    case 'takeTimer':
      return { do: 'takeTimer', host: formatAddress(action.server), timer: getTimerName(action.timer) };
    default: {
      const members = Object.entries(FIELD_CODECS).flatMap(([name, member]) => {
        const value = (action as { readonly [member: string]: unknown })[member.name];
        return value === undefined ? [] : [[name, member.write(value as never)] as const];
      });
      return { do: action.do, ...Object.fromEntries(members), ...changeFieldsToJson(action) };
    }
  }
}

/** Converts an order to JSON, without its recipient. */
export function orderToJson(order: ClusterOrder): { readonly do: string; readonly [member: string]: unknown } {
  if (isClientOrder(order)) {
    const { operation, server, read } = order;
    const asked: { server?: string; read?: string } = {};
    if (server !== null) asked.server = formatAddress(server);
    if (read !== undefined) asked.read = read;
    return { do: 'submit', command: formatOperation(operation), ...asked };
  }

  switch (order.type) {
    case 'TransferLeadership':
      return { do: 'transfer', to: formatAddress(order.to) };
    case 'ChangeConfiguration':
      return configurationToJson(order.change);
    case 'Decide': {
      const json = { do: 'decide', rule: order.rule, answer: order.answer };
      return order.isLasting ? { ...json, lasting: true } : json;
    }
    case 'Edit':
      return { do: 'edit', ...editToJson(order.edit) };
    case 'Retry':
      return order.server === null ? { do: 'retry' } : { do: 'retry', server: formatAddress(order.server) };
    case 'TimeOut':
      return { do: 'timeOut' };
    case 'TakeSnapshot':
      return { do: 'snapshot' };
    case 'Act':
      if (order.to === null) return { do: 'act', what: order.what };
      return { do: 'act', what: order.what, to: formatAddress(order.to) };
    default:
      return assertNever(order);
  }
}

function linkChangeToJson(change: Partial<Omit<NetworkLink, 'cut'>>) {
  const { lowUs, highUs, lossPpm, duplicatePpm, scriptedUs } = change;
  const low = lowUs ?? highUs;
  const high = highUs ?? lowUs;

  const json: Mutable<LinkChangeJson> = {};
  if (low !== undefined && high !== undefined) json.latencyMs = rangeToJson({ lowUs: low, highUs: high });
  if (lossPpm !== undefined) json.lossPercent = ppmToPercent(lossPpm);
  if (duplicatePpm !== undefined) json.duplicatePercent = ppmToPercent(duplicatePpm);
  if (scriptedUs !== undefined) json.scriptMs = scriptedUs.map(usToMs);
  return json;
}

/** For each kind of configuration change, the JSON field that names the affected server. */
const TARGET_FIELD_BY_CHANGE = {
  addServer: 'add',
  addLearner: 'add',
  removeServer: 'remove',
  promote: 'learner',
  demote: 'voter',
} as const;

/** The actions that order a server to change the configuration. */
type ChangeJson = ActionJsonOfKind<keyof typeof TARGET_FIELD_BY_CHANGE | 'changeConfiguration'>;

function changeFromJson(json: ChangeJson): ConfigurationChange {
  if (json.do === 'changeConfiguration') return { kind: 'setVoters', voters: json.voters.map(parseAddressOrThrow) };
  const members: { readonly [member: string]: unknown } = json;
  return { kind: json.do, server: parseAddressOrThrow(String(members[TARGET_FIELD_BY_CHANGE[json.do]])) };
}

/** The inverse of `changeFromJson`, without the server that receives the order. */
function configurationToJson(change: ConfigurationChange) {
  if (change.kind === 'setVoters')
    return { do: 'changeConfiguration' as const, voters: change.voters.map(formatAddress) };
  return { do: change.kind, [TARGET_FIELD_BY_CHANGE[change.kind]]: formatAddress(change.server) };
}

/** Returns the edits of an `edit` action, in the order in which they are applied. */
export function editsFromJson(json: ActionJsonOfKind<'edit'>): ServerEdit[] {
  const { currentTerm, votedFor, log, commitIndex, lastApplied, role, leaderId, votes, contents } = json;
  const edits: ServerEdit[] = [];

  if (currentTerm !== undefined) edits.push({ field: 'currentTerm', value: currentTerm });
  if (votedFor !== undefined) edits.push({ field: 'votedFor', value: parseNullableAddress(votedFor) });
  if (log !== undefined) {
    edits.push({ field: 'log', index: log.index, value: log.entry === null ? null : entryFromJson(log.entry) });
  }
  if (commitIndex !== undefined) edits.push({ field: 'commitIndex', value: commitIndex });
  if (lastApplied !== undefined) edits.push({ field: 'lastApplied', value: lastApplied });
  if (role !== undefined) edits.push({ field: 'role', value: role });
  if (leaderId !== undefined) edits.push({ field: 'leaderId', value: parseNullableAddress(leaderId) });
  if (votes !== undefined) edits.push({ field: 'votes', value: votes.map(parseAddressOrThrow) });

  for (const field of ['nextIndex', 'matchIndex'] as const) {
    for (const [of, value] of Object.entries(json[field] ?? {}))
      edits.push({ field, of: parseAddressOrThrow(of), value });
  }
  for (const [key, value] of Object.entries(contents ?? {})) edits.push({ field: 'contents', key, value });
  return edits;
}

function parseNullableAddress(name: string | null): number | null {
  return name === null ? null : parseAddressOrThrow(name);
}

/** The inverse of `editsFromJson`, one edit at a time. */
export function editToJson(edit: ServerEdit): Omit<ActionJsonOfKind<'edit'>, 'do' | 'server'> {
  switch (edit.field) {
    case 'currentTerm':
    case 'commitIndex':
    case 'lastApplied':
      return { [edit.field]: edit.value };
    case 'role':
      return { role: edit.value };
    case 'votedFor':
    case 'leaderId':
      return { [edit.field]: edit.value === null ? null : formatAddress(edit.value) };
    case 'votes':
      return { votes: edit.value.map(formatAddress) };
    case 'nextIndex':
    case 'matchIndex':
      return { [edit.field]: { [formatAddress(edit.of)]: edit.value } };
    case 'log':
      return { log: { index: edit.index, entry: edit.value === null ? null : entryToJson(edit.value) } };
    case 'contents':
      return { contents: { [edit.key]: edit.value } };
  }
}

function entryToJson({ term, command }: Entry): EntryJson {
  return command.kind === 'noop' ? term : { term, command: formatCommand(command) };
}

/** Converts a log entry from JSON. A bare term stands for a no-op. */
export function entryFromJson(json: EntryJson): Entry {
  if (typeof json === 'number') return { term: json, command: NO_OP };
  return { term: json.term, command: parseCommandOrThrow(json.command) };
}

function parseCommandOrThrow(text: string): Command {
  const command = parseCommand(text);
  if (!command.ok) throw new Error(command.error);
  return command.value;
}
