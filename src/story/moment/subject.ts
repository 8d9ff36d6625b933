import { createWeakCache } from '#base/memoize.ts';
import type { Fact } from '#engine/cluster/types.ts';
import { matchesPredicate } from '#engine/simulation/plan.ts';
import type { Address } from '#engine/simulation/types.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import type { EmphasisJson, StopJson, TriggerJson } from '#scenario/types.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { StoryFact } from '../facts/types.ts';
import { findNarratedFact } from '../narrated-fact.ts';

/** What the text beside a picture tells of. */
export type Topic =
  /** With `keepsMessages`, the messages that the stop is not about recede, but are still drawn. */
  | { readonly kind: 'stop' | 'answer'; readonly stop: StopJson; readonly keepsMessages?: true }
  /** The story's current fact, or the script's line. */
  | { readonly kind: 'story'; readonly isStepping?: boolean }
  /** The current event, whatever it is. */
  | { readonly kind: 'event' }
  /** All that has happened, as under a figure of the article. */
  | { readonly kind: 'run' }
  | { readonly kind: 'nothing' };

/** The one thing that a picture stresses. */
export interface Subject {
  /** The event that decided it, at the moment or before. */
  readonly step: number;
  /** Who took that step. Null for the network. */
  readonly host: Address | null;
  /** Set if the subject is a fact of the story. */
  readonly fact?: StoryFact;
  /** The fact of that step that the scene names as deciding, or that its answer has waited for. */
  readonly namedFact?: Fact | undefined;
  /** The fact that a stop has waited for, if it names no other. */
  readonly awaitedFact?: Fact | undefined;
}

export function getAnswerFocus(topic: Topic): EmphasisJson | undefined {
  return topic.kind === 'answer' ? topic.stop.answerFocus : undefined;
}

/** Returns what the scene asks the picture to emphasize. */
export function getEmphasis(topic: Topic): EmphasisJson {
  return getAnswerFocus(topic) ?? ('stop' in topic ? topic.stop.focus : undefined) ?? {};
}

/** Whether a scene says, with an empty list of messages, that its point lies elsewhere in the picture. */
export function isAboutNoMessage({ messages }: EmphasisJson): boolean {
  return messages?.length === 0;
}

/** Returns null if the text is about no event, as at a stop that only describes the state. */
export function findSubject(timeline: Timeline, step: number, topic: Topic, sinceStep: number): Subject | null {
  const atStep = (deciding: number | undefined): Subject | null =>
    deciding === undefined || deciding === 0 || deciding > step
      ? null
      : { step: deciding, host: timeline.index.server(deciding) };

  if (topic.kind === 'event') return atStep(step);
  if (topic.kind === 'run' || topic.kind === 'nothing') return null;

  const violation = timeline.violations.findLast((other) => other.step <= step);
  if (topic.kind === 'story')
    return violation === undefined ? findStorySubject(timeline, step, topic.isStepping) : atStep(violation.step);

  const { stop } = topic;
  const emphasis = getEmphasis(topic);
  const { event } = emphasis;
  if (event !== undefined) return withNamedFact(timeline, atStep(locateEvent(timeline, event)), event);
  if (violation !== undefined && violation.step > sinceStep) return atStep(violation.step);
  if (getAnswerFocus(topic) !== undefined) return null;
  // A script's question has no event of its own, and is not about that of the line before.
  if (isWithinScript(timeline.spec, step)) return stop.question === undefined ? findStorySubject(timeline, step) : null;

  // A stop that waits for an event is about it. At a given time, the last event is there by chance.
  const trigger = topic.kind === 'answer' ? (stop.reveal ?? stop) : stop;
  if (trigger.at !== undefined) return null;

  const subject = atStep(step);
  if (trigger !== stop) return withNamedFact(timeline, subject, trigger);
  if (subject === null || isAboutNoMessage(emphasis)) return subject;
  return { ...subject, awaitedFact: findMatchingFact(timeline, step, stop) };
}

function withNamedFact(timeline: Timeline, subject: Subject | null, json: TriggerJson): Subject | null {
  return subject && { ...subject, namedFact: findMatchingFact(timeline, subject.step, json) };
}

function findMatchingFact(timeline: Timeline, step: number, json: TriggerJson): Fact | undefined {
  const trigger = triggerFromJson(json);
  if (!('when' in trigger)) return undefined;
  return timeline.eventsOf(step).find(({ server, fact }) => matchesPredicate(trigger.when, server, fact))?.fact;
}

function findStorySubject(timeline: Timeline, step: number, isStepping = false): Subject | null {
  const fact = findNarratedFact(timeline, step, isStepping)?.fact;
  return fact === undefined ? null : { step: fact.steps[0].step, host: fact.steps[0].host, fact };
}

const cacheFinder = createWeakCache<Timeline, StopFinder>();

function locateEvent(timeline: Timeline, event: TriggerJson): number | undefined {
  const finder = cacheFinder(timeline, [event], () => new StopFinder(timeline, [triggerFromJson(event)]));
  return finder.all()[0]?.step;
}

/** Returns the index of the entry that a subject is about. */
export function getSubjectIndex({ fact, awaitedFact }: Subject): number | undefined {
  if (awaitedFact?.type === 'CommitDecided' && awaitedFact.to > awaitedFact.from) return awaitedFact.to;
  if (fact === undefined || !('entries' in fact)) return undefined;
  return fact.kind === 'erases' ? fact.entries.first : fact.entries?.last;
}

/** Returns the server whose election a subject is about. */
export function findSubjectCandidate(timeline: Timeline, { step, host }: Subject): Address | undefined {
  for (const { fact } of timeline.eventsOf(step)) {
    if (fact.type === 'VoteDecided' || fact.type === 'PreVoteDecided') return fact.candidate;

    const isCounting = fact.type === 'VoteCounted' || fact.type === 'PreVoteCounted';
    const isStanding = fact.type === 'RoleChanged' && fact.to !== 'follower';
    if (isCounting || isStanding) return host ?? undefined;
  }
  return undefined;
}

/** Whether a fact is the refusal of a pre-vote by a server that still hears from a leader. */
export function isRefusedForLeader(fact: Fact | undefined): boolean {
  if (fact?.type !== 'PreVoteDecided' || fact.granted) return false;
  const { sinceContactUs, electionTimeoutUs } = fact.decision.values;
  return sinceContactUs !== null && sinceContactUs < electionTimeoutUs;
}
