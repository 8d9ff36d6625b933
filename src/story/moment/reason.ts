import { findRaftState, listServerHosts } from '#engine/cluster/hosts.ts';
import { ELECTION_TIMER, type Fact, isClientOrder, isEditOrder, type World } from '#engine/cluster/types.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { Order } from '#raft/command.ts';
import type { Role, Server } from '#raft/server.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { isScaffoldingStep } from '#timeline/scaffolding.ts';
import { StepMark } from '#timeline/step-index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { StoryFact } from '../facts/types.ts';
import { getEmphasis, type Subject, type Topic } from './subject.ts';

/** What has brought a moment's subject about, where no message shows it. */
export type Reason =
  /** The election timers that have run out at one instant. */
  | { readonly kind: 'timeout'; readonly timeouts: readonly Timeout[] }
  | { readonly kind: 'change'; readonly server: Address; readonly changes: readonly ValueChange[] }
  | { readonly kind: 'fault'; readonly server: Address; readonly type: 'Paused' | 'Resumed' | 'Restarted' }
  | { readonly kind: 'order'; readonly server: Address; readonly order: Order }
  /** The servers that have crashed at one instant, and are still down. */
  | { readonly kind: 'crash'; readonly servers: readonly Address[] }
  | { readonly kind: 'cut' | 'restored'; readonly links: readonly (readonly [Address, Address])[] }
  /** The server has opened, expired or consulted a session. */
  | { readonly kind: 'sessions'; readonly server: Address };

export interface Timeout {
  readonly server: Address;
  /** When the election timer was last set. Null if an action has fired it early. */
  readonly setAtUs: number | null;
  readonly atUs: number;
}

export type ValueChange =
  | { readonly value: 'term'; readonly from: number; readonly to: number }
  | { readonly value: 'vote'; readonly from: Address | null; readonly to: Address | null }
  | { readonly value: 'role'; readonly from: Role; readonly to: Role };

interface ReasonInput {
  readonly timeline: Timeline;
  readonly step: number;
  readonly sinceStep: number;
  readonly topic: Topic;
  readonly subject: Subject | null;
}

/** The value whose change a scene's event or a fact of the story is about. */
const CHANGED_VALUES: Partial<Record<Fact['type'] | StoryFact['kind'], ValueChange['value']>> = {
  TermChanged: 'term',
  VoteDecided: 'vote',
  RoleChanged: 'role',
  follows: 'term',
  votes: 'vote',
  stepsDown: 'role',
};

const SERVER_CHANGES =
  StepMark.roleChanged | StepMark.termChanged | StepMark.logChanged | StepMark.committed | StepMark.clientAnswered;

export function findReason(input: ReasonInput): Reason | null {
  const { timeline, step, topic, subject } = input;
  if (isSmallProtocol(timeline.spec)) return findActionInProtocol(input);

  // A text that singles out entries is about those, whichever event it waits for.
  const { entries, ranges, compare, event } = getEmphasis(topic);
  const isAboutEntries = event === undefined && (entries ?? ranges ?? compare) !== undefined;
  if (subject === null) return isAboutEntries ? null : findReasonAtTime(input);
  if (isScaffoldingStep(timeline, subject.step)) return null;

  const sessions = readSessionUse(timeline, subject);
  if (sessions !== null || isAboutEntries) return sessions;

  // An answer explains what follows from an action, and its question has told of the action itself.
  const action = topic.kind === 'answer' ? null : readAction(timeline, subject.step, step);
  // Outside a scene, the story's fact highlights its own server or partition.
  const fault = 'stop' in topic ? readFault(timeline, subject.step, step) : null;
  const value = findChangedValue(topic, subject);
  // A timeout changes the role too, and is the reason for that.
  const timeout = value === 'term' ? null : readTimeout(timeline, subject);
  if (timeout === null) return action ?? fault ?? readChange(input, subject, value);

  // A stop after the last of several timeouts tells of them all.
  const simultaneous = topic.kind === 'stop' ? listTimeoutsAt(input, timeout.atUs) : [];
  return action ?? { kind: 'timeout', timeouts: simultaneous.length > 1 ? simultaneous : [timeout] };
}

/** A small protocol draws its other reasons itself. */
function findActionInProtocol(input: ReasonInput): Reason | null {
  const { timeline, step, topic, subject } = input;
  if (topic.kind !== 'stop') return null;

  const actionStep = subject?.step ?? findLastActionStep(input);
  if (actionStep === undefined) return null;
  return readAction(timeline, actionStep, step) ?? readFault(timeline, actionStep, step);
}

/** A stop at a given time has no event of its own. It is about the timeouts at that time, or else about the last action. */
function findReasonAtTime(input: ReasonInput): Reason | null {
  const { timeline, step, topic } = input;
  if (topic.kind !== 'stop' || topic.stop.at === undefined) return null;

  const trigger = triggerFromJson(topic.stop);
  const timeouts = 'atUs' in trigger ? listTimeoutsAt(input, trigger.atUs) : [];
  if (timeouts.length > 0) return { kind: 'timeout', timeouts };

  const actionStep = findLastActionStep(input);
  if (actionStep === undefined) return null;
  return readAction(timeline, actionStep, step) ?? readFault(timeline, actionStep, step);
}

/** Returns the step of the last action before a stop at a given time, unless a server has changed since. */
export function findLastActionStep({ timeline, step, sinceStep, topic }: ReasonInput): number | undefined {
  if (topic.kind !== 'stop' || topic.stop.at === undefined) return undefined;

  const lastChange = timeline.index.nearest(step + 1, SERVER_CHANGES, -1) ?? 0;
  return timeline.appliedActions.findLast(
    (action) => action.step > sinceStep && action.step >= lastChange && action.step <= step,
  )?.step;
}

/** Returns the crashes or cuts of a step's instant, as far as they last. */
function readFault(timeline: Timeline, actionStep: number, shownStep: number): Reason | null {
  const types = timeline.eventsOf(actionStep).map(({ fact }) => fact.type);
  if (types.includes('LinkCut') || types.includes('Partitioned'))
    return readChangedLinks('cut', timeline, actionStep, shownStep);
  if (!types.includes('Crashed')) return null;

  const [before, after, now] = listWorldsAround(timeline, actionStep, shownStep);
  const isUp = ({ hosts }: World, server: Address): boolean =>
    hosts.some(({ address, up }) => address === server && up);
  const servers = before.hosts
    .map(({ address }) => address)
    .filter((server) => isUp(before, server) && !isUp(after, server) && !isUp(now, server));
  return servers.length === 0 ? null : { kind: 'crash', servers };
}

/** Returns the action of a step that the state does not show, for as long as its effect lasts. */
function readAction(timeline: Timeline, actionStep: number, shownStep: number): Reason | null {
  const action = timeline.appliedActions.findLast(({ step }) => step === actionStep)?.action;
  const facts = timeline.eventsOf(actionStep).map(({ fact }) => fact);
  if (action === undefined || facts.some(({ type }) => type === 'ActionIgnored')) return null;
  if (action.do === 'heal' || action.do === 'healAll')
    return readChangedLinks('restored', timeline, actionStep, shownStep);

  const server = timeline.index.server(actionStep);
  const host = timeline.worldAt(shownStep).hosts.find(({ address }) => address === server && !isClient(address));
  if (server === null || host?.up !== true) return null;

  for (const { type } of facts) {
    const isFault = type === 'Paused' || type === 'Resumed' || type === 'Restarted';
    if (isFault && host.paused === (type === 'Paused')) return { kind: 'fault', server, type };
  }

  if (action.do !== 'tell' || isClientOrder(action.order) || isEditOrder(action.order)) return null;
  const { order } = action;
  return order.type === 'Act' || order.type === 'Decide' || order.type === 'Retry' || order.type === 'TimeOut'
    ? null
    : { kind: 'order', server, order };
}

/**
 * Returns the worlds before and after an action, and the one that is shown. Each server and each direction of a link has
 * an action of its own, so those of one instant count as one.
 */
function listWorldsAround(timeline: Timeline, actionStep: number, shownStep: number): [World, World, World] {
  const { index } = timeline;
  const isInBatch = (step: number): boolean =>
    index.atUs(step) === index.atUs(actionStep) && (index.marks(step) & StepMark.action) !== 0;

  let firstStep = actionStep;
  while (firstStep > 1 && isInBatch(firstStep - 1)) firstStep--;
  let lastStep = actionStep;
  while (lastStep < shownStep && isInBatch(lastStep + 1)) lastStep++;
  return [timeline.worldAt(firstStep - 1), timeline.worldAt(lastStep), timeline.worldAt(shownStep)];
}

function readChangedLinks(
  kind: 'cut' | 'restored',
  timeline: Timeline,
  actionStep: number,
  shownStep: number,
): Reason | null {
  const [before, after, now] = listWorldsAround(timeline, actionStep, shownStep);
  const hasChanged = (from: Address, to: Address): boolean => {
    const isCutNow = isLinkCut(now, from, to);
    return (
      isCutNow === (kind === 'cut') &&
      isCutNow === isLinkCut(after, from, to) &&
      isCutNow !== isLinkCut(before, from, to)
    );
  };

  const servers = before.hosts.map(({ address }) => address).filter((address) => !isClient(address));
  const links = servers.flatMap((one) =>
    servers
      .filter((other) => one < other && (hasChanged(one, other) || hasChanged(other, one)))
      .map((other) => [one, other] as const),
  );
  return links.length === 0 ? null : { kind, links };
}

function listTimeoutsAt({ timeline, step }: ReasonInput, atUs: number): Timeout[] {
  return timeline.laneChanges
    .filter((change) => change.step <= step && change.atUs === atUs)
    .flatMap((change) => readTimeout(timeline, { step: change.step, host: change.address }) ?? []);
}

function readTimeout(timeline: Timeline, { step, host }: Subject): Timeout | null {
  const fired = timeline.eventsOf(step).find(({ fact }) => fact.type === 'TimerFired' && fact.timer === ELECTION_TIMER);
  if (fired === undefined || host === null) return null;
  // A client's timers have the same numbers. A leader uses this one to check its quorum, and shows no arc for it.
  const before = findRaftState(timeline.worldAt(step - 1), host);
  if (before === null || before.role === 'leader') return null;

  const setStep = fired.causes[0]?.step;
  const setAtUs = setStep === undefined ? null : timeline.index.atUs(setStep);
  return { server: host, setAtUs, atUs: fired.atUs };
}

function findChangedValue(topic: Topic, { fact, namedFact }: Subject): ValueChange['value'] | undefined {
  const awaited = topic.kind === 'stop' ? topic.stop.when?.['type'] : undefined;
  const type = namedFact?.type ?? fact?.kind ?? awaited;
  return Object.entries(CHANGED_VALUES).find(([key]) => key === type)?.[1];
}

/** Returns a change for as long as the server has the new values. */
function readChange(
  { timeline, step }: ReasonInput,
  subject: Subject,
  value: ValueChange['value'] | undefined,
): Reason | null {
  const server = subject.host;
  if (value === undefined || server === null) return null;
  const [before, after, now] = [subject.step - 1, subject.step, step].map((each) =>
    findRaftState(timeline.worldAt(each), server),
  );
  if (!before || !after || !now) return null;
  if (now.currentTerm !== after.currentTerm || now.role !== after.role || now.votedFor !== after.votedFor) return null;
  // The reason for a win is its votes, which the arrows show.
  if (value === 'role' && after.role === 'leader') return null;
  // That of a refusal lies in the logs, and a term that comes with entries is news only if the scene names it.
  if (value === 'vote' && after.votedFor === null) return null;
  if (value === 'term' && after.log !== before.log && subject.namedFact === undefined) return null;

  const changes = listChanges(before, after, value).filter(({ from, to }) => from !== to);
  return changes.some((change) => change.value === value) ? { kind: 'change', server, changes } : null;
}

function listChanges(before: Server, after: Server, value: ValueChange['value']): ValueChange[] {
  const term = { value: 'term', from: before.currentTerm, to: after.currentTerm } as const;
  const vote = { value: 'vote', from: before.votedFor, to: after.votedFor } as const;
  if (value === 'role') return [{ value, from: before.role, to: after.role }];
  // A new term clears the old vote, so neither makes sense without the other.
  if (before.votedFor !== null) return [term, vote];
  return [value === 'term' ? term : vote];
}

function readSessionUse(timeline: Timeline, { step, host }: Subject): Reason | null {
  if (timeline.spec.raft.sessions !== 'sessions' || host === null) return null;

  const [before, after] = [step - 1, step].map(
    (each) => listServerHosts(timeline.worldAt(each)).find(({ address }) => address === host)?.state.machine.sessions,
  );
  const listIds = (sessions: typeof before): string => [...(sessions?.values() ?? [])].map(({ id }) => id).join();
  const isConsulted = timeline.eventsOf(step).some(({ fact }) => fact.type === 'CopyFiltered');
  const isRestart = timeline.eventsOf(step).some(({ fact }) => fact.type === 'Restarted' || fact.type === 'Crashed');
  return isConsulted || (!isRestart && listIds(before) !== listIds(after)) ? { kind: 'sessions', server: host } : null;
}
