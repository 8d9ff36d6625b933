import { getCitedRule } from '#engine/cluster/cited-rule.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress, formatMessageRef } from '#engine/cluster/names.ts';
import {
  type ClusterHost,
  type ClusterRun,
  type ClusterSpec,
  type Fact,
  TIMER_NAMES,
  type TraceEvent,
} from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Entry, Log } from '#raft/log.ts';
import { getValuesByName } from '#raft/rules.ts';
import {
  BOOKKEEPING_FIELDS,
  type ChangeExplanation,
  EXPLANATIONS_BY_FIELD,
  type FieldChange,
  HOST_RESET_EVENTS,
  TIMER_AFFECTING_EVENTS,
} from './fields.ts';
import { evaluateReferenceRule } from './reference-rules.ts';

/** The state outside the hosts that a step may change: in-flight messages, cut links and timers. */
interface NetworkAndTimers {
  readonly messages: ReadonlySet<string>;
  readonly cut: string;
  readonly timerDueUs: readonly number[];
  readonly hosts: number;
}

/** One step with its events and the state before and after it. */
export interface RecordedStep {
  readonly step: number;
  readonly before: ClusterHost | null;
  readonly after: ClusterHost | null;
  readonly around: { readonly before: NetworkAndTimers; readonly after: NetworkAndTimers };
  readonly addresses: readonly number[];
  readonly events: readonly TraceEvent[];
  readonly broken: readonly string[];
}

/** Simulates a spec up to a time or step limit, and passes every step with its events to `visit`. */
export function visitRecordedSteps(
  spec: ClusterSpec,
  limit: { untilUs?: number; steps?: number },
  visit: (recorded: RecordedStep) => void,
): void {
  const { untilUs = Infinity, steps = Infinity } = limit;
  const run = openClusterRun(spec, null, true);
  let before = captureNetworkAndTimers(run);
  while (run.step < steps && run.nextAtUs() <= untilUs && run.advance()) {
    const after = captureNetworkAndTimers(run);
    const { record } = run;
    visit({
      step: run.step,
      before: record.before,
      after: record.after,
      around: { before, after },
      addresses: run.hosts.map(({ address }) => address),
      events: [...run.events],
      broken: spec.rules === undefined ? spec.broken : [...spec.broken, 'custom'],
    });
    before = after;
  }
}

function captureNetworkAndTimers(run: ClusterRun): NetworkAndTimers {
  const world = run.world();
  const { timerDueUs, links } = world;
  return {
    messages: new Set(messagesInFlight(world).map(formatMessageRef)),
    cut: links.map(({ cut }) => (cut ? '1' : '0')).join(''),
    timerDueUs,
    hosts: world.hosts.length,
  };
}

/** Lists every change in a step that no event explains, and every decision that its recorded values do not yield. */
export function findUnexplainedChanges(recorded: RecordedStep): string[] {
  const problems = [...unexplainedFields(recorded), ...checkLog(recorded), ...checkNetworkAndTimers(recorded)];
  for (const { fact } of recorded.events) problems.push(...checkDecision(fact, recorded.broken));
  return problems.map((text) => `step ${recorded.step}: ${text}`);
}

function unexplainedFields({ before, after, events }: RecordedStep): string[] {
  if (before === null || after === null || before === after) return [];
  const own = events.filter(({ server }) => server === after.address);
  // A manual edit needs no rule, because its own event explains it.
  if (own.some(({ fact }) => fact.type === 'EditedByHand')) return [];
  if (own.some(({ fact }) => HOST_RESET_EVENTS.has(fact.type) && getCitedRule(fact) !== null)) return [];
  return diffHost(before, after)
    .filter((change) => !isExplained(change, own))
    .map(
      ({ field, place }) =>
        `${formatAddress(after.address)} ${field}${place === null ? '' : `[${place}]`} changed by ${listEventTypes(own)}`,
    );
}

function isExplained(change: FieldChange, events: readonly TraceEvent[]): boolean {
  const explanations = EXPLANATIONS_BY_FIELD.get(change.field);
  if (explanations === undefined) throw new Error(`nobody says what may change ${change.field}`);
  const isBy = ({ fact }: TraceEvent, { type, rule, fits }: ChangeExplanation): boolean =>
    fact.type === type && fits(fact, change) && (rule ?? getCitedRule(fact) ?? userActionName(fact)) !== null;
  return events.some((event) => explanations.some((explanation) => isBy(event, explanation)));
}

const USER_ACTION_EVENTS: readonly string[] = [
  'TimerFrozen',
  'TimerUnfrozen',
  'OrderGiven',
  'DiskChanged',
  'SwitchesSet',
];

/** A user's action is explained by its own event and needs no rule. */
function userActionName({ type }: Fact): string | null {
  return USER_ACTION_EVENTS.includes(type) ? type : null;
}

function listEventTypes(events: readonly TraceEvent[]): string {
  return events.map(({ fact }) => fact.type).join(' ') || 'nothing';
}

/** In a small protocol, any incoming message can also stop a timer, because it may be the awaited acknowledgement. */
function stopsTimer(fact: Fact): boolean {
  return (
    TIMER_AFFECTING_EVENTS.has(fact.type) ||
    (fact.type === 'MessageReceived' && fact.envelope.message.type === 'Telling')
  );
}

type Fields = { readonly [name: string]: unknown };

function diffHost(before: ClusterHost, after: ClusterHost): FieldChange[] {
  const was = flattenFields(before);
  const is = flattenFields(after);
  const changes: FieldChange[] = [];
  for (const field of new Set([...was.keys(), ...is.keys()])) {
    const oldValue = was.get(field);
    const newValue = is.get(field);
    if (BOOKKEEPING_FIELDS.has(field) || same(oldValue, newValue)) continue;
    const places =
      Array.isArray(oldValue) && Array.isArray(newValue) && BY_SERVER.has(field)
        ? differingIndexes(oldValue, newValue)
        : [null];
    for (const place of places) changes.push({ field, place, before, after });
  }
  return changes;
}

/** The arrays indexed by server id. Each element is treated as a separate field. */
const BY_SERVER: ReadonlySet<string> = new Set(
  ['nextIndex', 'matchIndex', 'awaiting', 'inFlight', 'heardUs', 'installing', 'obeysBelow'].map(
    (name) => `raft.${name}`,
  ),
);

function differingIndexes(a: readonly unknown[], b: readonly unknown[]): number[] {
  const length = Math.max(a.length, b.length);
  return Array.from({ length }, (_, place) => place).filter((place) => !same(a[place] ?? null, b[place] ?? null));
}

/** Returns every field of a host by name: its own, and those of the server, client or process that runs on it. */
function flattenFields(host: ClusterHost): Map<string, unknown> {
  const { state, ...rest } = host;
  const { kind, ...own } = state;
  const parts: [string, Fields][] = [['host', rest]];
  if (state.kind === 'server') {
    const { raft, machine, ...beside } = own as unknown as { raft: Fields; machine: Fields };
    parts.push(['raft', raft], ['server', { ...beside, ...machine }]);
  } else parts.push([kind, own]);
  const fields = new Map<string, unknown>();
  for (const [part, values] of parts) {
    for (const [name, value] of Object.entries(values)) {
      if (!CONSTANT.has(name)) fields.set(`${part}.${name}`, value);
    }
  }
  return fields;
}

const CONSTANT: ReadonlySet<string> = new Set(['address', 'id']);

function same(a: unknown, b: unknown): boolean {
  return a === b || (typeof a === typeof b && plain(a) === plain(b));
}

function plain(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) => (inner instanceof Map ? [...inner] : inner));
}

/**
 * Checks that applying the step's events to the old log gives the new one, so that nothing was appended, removed or
 * discarded silently.
 */
function checkLog({ before, after, events }: RecordedStep): string[] {
  if (before?.state.kind !== 'server' || after?.state.kind !== 'server') return [];
  const own = events.filter(({ server }) => server === after.address);
  if (own.some(({ fact }) => HOST_RESET_EVENTS.has(fact.type))) return [];
  const was = before.state.raft.log;
  const is = after.state.raft.log;
  const made = { base: was.baseIndex, last: was.lastIndex };
  for (const { fact } of own) applyLogEvent(made, fact);
  const fits =
    made.base === is.baseIndex && made.last === is.lastIndex && (was === is || retainedEntriesUnchanged(was, is, own));
  return fits
    ? []
    : [
        `${formatAddress(after.address)} has a log from ${is.baseIndex} to ${is.lastIndex}, told from ${made.base} to ${made.last}`,
      ];
}

function applyLogEvent(made: { base: number; last: number }, fact: Fact): void {
  if (fact.type === 'EntriesAppended' && fact.firstIndex === made.last + 1) made.last += fact.count;
  else if (fact.type === 'LogTruncated') made.last = fact.fromIndex - 1;
  else if (fact.type === 'LogDiscarded') made.base = fact.toIndex;
  else if (fact.type === 'EditedByHand' && fact.edit.field === 'log') {
    const { index, value } = fact.edit;
    made.last = value === null ? index - 1 : Math.max(made.last, index);
  } else if (fact.type === 'SnapshotInstalled') {
    made.base = fact.lastIndex;
    made.last = fact.lastIndex + fact.retained;
  }
}

/** Returns whether the entries that no event removed are unchanged. */
function retainedEntriesUnchanged(was: Log, is: Log, events: readonly TraceEvent[]): boolean {
  let kept = Math.min(was.lastIndex, is.lastIndex);
  const byHand = new Map<number, Entry>();
  for (const { fact } of events) {
    if (fact.type === 'LogTruncated') kept = Math.min(kept, fact.fromIndex - 1);
    if (fact.type === 'EditedByHand' && fact.edit.field === 'log' && fact.edit.value !== null) {
      byHand.set(fact.edit.index, fact.edit.value);
    }
  }
  for (const [index, entry] of byHand) if (!same(is.entryAt(index), entry)) return false;
  for (let index = Math.max(was.baseIndex, is.baseIndex) + 1; index <= kept; index++) {
    if (!byHand.has(index) && was.entryAt(index) !== is.entryAt(index)) return false;
  }
  return true;
}

/**
 * Checks that an event accounts for every message that appears or disappears, every link change, and every timer that
 * is set or stopped.
 */
function checkNetworkAndTimers({ around: { before, after }, events, addresses }: RecordedStep): string[] {
  const problems: string[] = [];
  const about = new Map<string, Set<string>>();
  for (const { fact } of events) {
    if (!('envelope' in fact)) continue;
    const name = formatMessageRef(fact.envelope);
    about.set(name, (about.get(name) ?? new Set()).add(fact.type));
  }
  const hasEvent = (name: string, ...types: string[]): boolean =>
    types.some((type) => about.get(name)?.has(type) === true);
  for (const name of after.messages) {
    if (!before.messages.has(name) && !hasEvent(name, 'MessageSent', 'MessageDuplicated'))
      problems.push(`${name} comes from nowhere`);
  }
  for (const name of before.messages) {
    if (!after.messages.has(name) && !hasEvent(name, 'MessageReceived', 'MessageLost', 'MessageWaits'))
      problems.push(`${name} is gone`);
  }
  if (before.hosts !== after.hosts) return problems;
  const hasLinkEvent = events.some(({ fact }) =>
    ['LinkCut', 'LinkHealed', 'Partitioned', 'NetworkHealed'].includes(fact.type),
  );
  if (before.cut !== after.cut && !hasLinkEvent) problems.push('links change');
  after.timerDueUs.forEach((due, index) => {
    if (due === before.timerDueUs[index]) return;
    const address = addresses[Math.floor(index / TIMER_NAMES.length)];
    const own = events.filter(({ server }) => server === address);
    const isSet = due !== Infinity;
    const fits = own.some(({ fact }) => setsOrStops(fact, index % TIMER_NAMES.length, isSet));
    if (!fits)
      problems.push(
        `a timer of ${formatAddress(address ?? 0)} is ${isSet ? 'set' : 'stopped'} by ${listEventTypes(own)}`,
      );
  });
  return problems;
}

function setsOrStops(fact: Fact, timer: number, isSet: boolean): boolean {
  if (fact.type === 'TimerSet' || fact.type === 'TimerFired')
    return fact.timer === timer && (fact.type === 'TimerSet') === isSet;
  // Manually making a server the leader stops its election timer.
  if (fact.type === 'EditedByHand') return fact.edit.field === 'role' && !isSet;
  return (
    HOST_RESET_EVENTS.has(fact.type) ||
    (stopsTimer(fact) && (!isSet || ['TimerUnfrozen', 'ClockSet', 'Resumed'].includes(fact.type)))
  );
}

/** Checks that the rule yields the recorded decision from the recorded values, unless the scenario breaks that rule. */
function checkDecision(fact: Fact, broken: readonly string[]): string[] {
  const decision = 'decision' in fact ? fact.decision : undefined;
  if (decision === undefined) return fact.type === 'RoundAnswered' ? checkRound(fact) : [];
  const { rule, values, outcome, brokenBy } = decision;
  if (brokenBy !== undefined) {
    return broken.includes(brokenBy) ? [] : [`${fact.type} blames ${brokenBy}, which is not broken`];
  }
  return evaluateReferenceRule(rule, getValuesByName(decision)) === outcome
    ? []
    : [`${fact.type}: ${rule} on ${JSON.stringify(values)} is not ${outcome}`];
}

function checkRound({ answers, needed, confirmed }: Extract<Fact, { type: 'RoundAnswered' }>): string[] {
  return confirmed && answers < needed ? ['RoundAnswered: confirmed without a majority'] : [];
}
