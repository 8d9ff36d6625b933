import { findMajorities, NO_MAJORITIES } from '#analysis/majorities/majorities.ts';
import type { Majorities } from '#analysis/majorities/types.ts';
import type { HiddenValues } from '#analysis/questions/hidden-values.ts';
import { parseAddressOrThrow, parseMessageRef } from '#engine/cluster/names.ts';
import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { EmphasisJson, FocusJson, StopJson } from '#scenario/types.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findNarratedSteps, type NarratedSteps } from '../narrated-steps.ts';
import { findTrail, type MatchSearch, NO_TRAIL, type Trail } from '../trail.ts';
import { listDecidingMessages, listDelivered } from './deciding-messages.ts';
import { findLastActionStep, findReason, type Reason } from './reason.ts';
import {
  findSubject,
  findSubjectCandidate,
  getAnswerFocus,
  getEmphasis,
  isAboutNoMessage,
  type Subject,
  type Topic,
} from './subject.ts';

/** A moment of a run, and the way in which it is being read. */
export interface MomentViewInput {
  readonly timeline: Timeline;
  readonly step: number;
  /** The virtual time, which selects among several stops at the same step. If omitted, the last one is used. */
  readonly atUs?: number | undefined;
  readonly stops: readonly StopJson[];
  readonly hidden: HiddenValues;
  /** By default, the stop or answer at this step, or else the story. */
  readonly topic?: Topic | undefined;
  /** The look of cells that the scene asks for. Neutral cells have no tallies of copies. */
  readonly table?: Pick<FocusJson, 'cells'> | undefined;
  /** A moving picture has no marks of past events, which would flicker. */
  readonly isMoving?: boolean;
  /** Leaves out elections that are only possible, which a scene may be about to ask for. */
  readonly omitsPossible?: boolean;
}

/** What a moment shows besides the state. The page, the article and the exports all draw this. */
export interface MomentView extends Pick<MomentViewInput, 'timeline' | 'step' | 'hidden'> {
  readonly topic: Topic;
  /** The text tells of the steps after this one. */
  readonly sinceStep: number;
  readonly isMoving: boolean;
  /** Whether no time has passed since the step. */
  readonly isAtStep: boolean;
  /** What the scene asks for. An open question has none of it, since it could give the answer away. */
  readonly emphasis: EmphasisJson;
  /** Without a subject, nothing has the accent. */
  readonly subject: Subject | null;
  /** The delivered messages that have decided the subject, its event's own first. */
  readonly messages: readonly ClusterEnvelope[];
  /** The messages in flight that a stop or an answer is about, where no delivered one has decided it. */
  readonly inFlight: readonly ClusterEnvelope[];
  /** The servers that a stop singles out, if it is about no message and no entry. */
  readonly servers: readonly Address[];
  /** Null while the picture moves, and while a question is open. */
  readonly reason: Reason | null;
  readonly majorities: Majorities;
  readonly trail: Trail;
}

export function deriveMomentView(input: MomentViewInput): MomentView {
  const { timeline, step, hidden, isMoving = false } = input;
  const recent = findToldSteps(input);
  const topic = input.topic ?? getDefaultTopic(timeline, recent);
  const subject = hidden.outcomes ? null : findSubject(timeline, step, topic, recent.sinceStep);

  const view = {
    timeline,
    step,
    hidden,
    topic,
    sinceStep: recent.sinceStep,
    isMoving,
    isAtStep: (input.atUs ?? timeline.index.atUs(step)) === timeline.index.atUs(step),
    subject,
    emphasis: hidden.outcomes ? {} : getEmphasis(topic),
    majorities: chooseMajorities(input, recent, topic, subject),
  };
  if (isMoving || hidden.outcomes)
    return { ...view, messages: [], inFlight: [], servers: [], reason: null, trail: NO_TRAIL };

  let messages: ClusterEnvelope[] = [];
  if (topic.kind === 'event') messages = listDelivered(timeline, step);
  else if (subject !== null && !isAboutNoMessage(view.emphasis))
    messages = listDecidingMessages(timeline, subject, step);

  // A named event may lie before the previous stop.
  const sinceStep = subject?.namedFact === undefined ? recent.sinceStep : Math.min(recent.sinceStep, subject.step - 1);
  const trail = findTrail(timeline, topic.kind === 'event' ? step - 1 : sinceStep, step);
  const keptTrail = topic.kind === 'run' ? trail : keepTrailOfSubject(trail, { ...view, messages });
  const inFlight = messages.length === 0 ? listToldInFlight(view) : [];
  const servers = listToldServers(view.emphasis);
  // A stop that singles out servers and names no event is not about whatever came last.
  const reason = servers.length > 0 && view.emphasis.event === undefined ? null : findReason(view);
  return { ...view, messages, inFlight, servers, reason, trail: keptTrail };
}

function listToldServers(emphasis: EmphasisJson): Address[] {
  const { servers = [], entries, ranges, compare, majorities } = emphasis;
  if (!isAboutNoMessage(emphasis) || (entries ?? ranges ?? compare ?? majorities) !== undefined) return [];
  return servers.map(parseAddressOrThrow);
}

/** Lists the messages that a scene names. In a small protocol, the default is what the stop's event or action has sent. */
function listToldInFlight(
  view: Omit<MomentView, 'messages' | 'inFlight' | 'servers' | 'reason' | 'trail'>,
): ClusterEnvelope[] {
  const { timeline, step, topic, subject, emphasis } = view;
  const world = timeline.worldAt(step);
  // A message that a cut will stop has no arrow beyond the cut.
  const underWay = messagesInFlight(world).filter(({ from, to }) => !isLinkCut(world, from, to));

  if (emphasis.messages !== undefined) {
    const named = emphasis.messages.flatMap((name) => parseMessageRef(name) ?? []);
    return underWay.filter((envelope) => named.some((other) => isSameMessage(other, envelope)));
  }

  if (topic.kind !== 'stop' || !isSmallProtocol(timeline.spec)) return [];
  const sentStep = subject?.step ?? findLastActionStep(view);
  if (sentStep === undefined) return [];
  return underWay.filter(({ sentAtUs }) => sentAtUs === timeline.index.atUs(sentStep));
}

function findToldSteps({ timeline, step, atUs, stops, topic }: MomentViewInput): NarratedSteps {
  if (topic?.kind === 'run') return { sinceStep: 0 };
  // This spares fast playback the story.
  if (topic?.kind === 'nothing' && stops.length === 0) return { sinceStep: step };
  return findNarratedSteps(timeline, stops, step, atUs);
}

function getDefaultTopic({ spec }: Timeline, { stop, isAnswer }: NarratedSteps): Topic {
  if (stop !== undefined) return { kind: isAnswer === true ? 'answer' : 'stop', stop };
  return { kind: !isSmallProtocol(spec) && spec.recorded === undefined ? 'story' : 'event' };
}

function chooseMajorities(
  input: MomentViewInput,
  { sinceStep, stop }: NarratedSteps,
  topic: Topic,
  subject: Subject | null,
): Majorities {
  const { timeline, step, hidden, table, omitsPossible = false } = input;
  // The heading of a tally names a candidate and its term.
  if (hidden.term.length > 0) return NO_MAJORITIES;

  const emphasis = getAnswerFocus(topic) ?? stop?.focus;
  return findMajorities(timeline, step, {
    sinceStep,
    hidden,
    omitsPossible,
    requested: emphasis?.tally,
    focused: emphasis?.servers?.map(parseAddressOrThrow),
    omitsCopies: (stop?.focus?.cells ?? table?.cells) === 'neutral',
    candidate: subject === null ? undefined : findSubjectCandidate(timeline, subject),
  });
}

/**
 * Keeps what has happened to the servers that the text is about: those of the stop's focus, or else those that the
 * subject's messages have reached. Erased entries have no accent, and stay.
 */
function keepTrailOfSubject(
  trail: Trail,
  view: Pick<MomentView, 'topic' | 'emphasis' | 'subject' | 'messages'>,
): Trail {
  const { topic, emphasis, subject, messages } = view;
  const focused = (emphasis.servers ?? []).map(parseAddressOrThrow);
  const isAbout = (server: Address): boolean =>
    focused.length > 0 ? focused.includes(server) : messages.some(({ to }) => to === server);
  const isDeciding = (envelope: ClusterEnvelope | undefined): boolean =>
    envelope !== undefined &&
    (focused.includes(envelope.to) || messages.some((other) => isSameMessage(other, envelope)));

  // One message can both depose a leader and overwrite its log. The story then tells of one thing at a time.
  const mayDepose = subject?.fact === undefined || subject.fact.kind === 'stepsDown';
  const mayResetTimer = subject?.fact === undefined || ['votes', 'follows'].includes(subject.fact.kind);
  const deposal = mayDepose && isDeciding(trail.deposal?.path.at(-1)) ? trail.deposal : null;
  // A stop that outlines entries is about those, and not about how they got there.
  const hasOutline = topic.kind === 'stop' && emphasis.ranges !== undefined;
  // Once a later event is the subject, the crosses of a finished search would seem to reject the entries that it brought.
  const isCurrent = ({ follower, matched, lastStep }: MatchSearch): boolean =>
    matched === null || focused.includes(follower) || lastStep >= (subject?.step ?? 0);
  return {
    ...trail,
    searches: trail.searches.filter((search) => !hasOutline && isAbout(search.follower) && isCurrent(search)),
    snapshots: trail.snapshots.filter(({ envelope }) => !hasOutline && isDeciding(envelope)),
    timerResets: trail.timerResets.filter(({ address }) => mayResetTimer && isAbout(address)),
    // The label of a withheld vote names the new disk itself.
    wiped: trail.wiped.filter((server) => subject?.namedFact?.type !== 'VoteWithheld' || server !== subject.host),
    deposal: deposal && { ...deposal, isAboutLastHop: !('stop' in topic) },
  };
}
