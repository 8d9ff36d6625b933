import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { tallyCommit } from '#analysis/tallies/commit-tally.ts';
import { listCounted } from '#analysis/tallies/tally.ts';
import type { FactType, TraceEvent } from '#engine/cluster/types.ts';
import type { EntryMilestone, HistoryField } from '#timeline/history/value-history.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { pickPrincipalEvent } from '../principal.ts';
import type { TextContext } from '../types.ts';
import { formatHostList } from './events/event-context.ts';
import { describeEvent } from './events/events.ts';

/** Puts the steps of a history into words, with the titles of their events. */

interface Context extends TextContext {
  readonly timeline: Timeline;
}

/** The events that tell of each change, best first. A step without any of them, such as a crash, has its principal event. */
const TELLING_EVENTS: Readonly<Record<HistoryField | EntryMilestone['kind'], readonly FactType[]>> = {
  role: ['RoleChanged'],
  currentTerm: ['RoleChanged', 'TermChanged'],
  votedFor: ['VoteDecided', 'RoleChanged', 'TermChanged'],
  commitIndex: ['SnapshotInstalled', 'CommitDecided'],
  lastApplied: ['SnapshotInstalled', 'Applied'],
  nextIndex: ['NextIndexLowered', 'MatchAdvanced', 'RoleChanged', 'EntriesAppended'],
  matchIndex: ['MatchAdvanced', 'RoleChanged'],
  created: ['EntriesAppended'],
  stored: ['EntriesAppended'],
  removed: ['LogTruncated'],
  locked: ['WriteCompleted', 'EntriesAppended'],
  known: ['CommitDecided'],
  learnt: ['CommitDecided'],
  forgotten: [],
};

const TRIGGERS: readonly FactType[] = ['MessageReceived', 'TimerFired', 'WriteCompleted'];

function changesNothing({ fact }: TraceEvent): boolean {
  return (fact.type === 'CommitDecided' && fact.from === fact.to) || (fact.type === 'VoteDecided' && !fact.granted);
}

/** Returns the event that made a change, after the one that prompted it. */
function findTellingEvents(timeline: Timeline, step: number, what: keyof typeof TELLING_EVENTS): TraceEvent[] {
  const events = timeline.eventsOf(step);
  const candidates = TELLING_EVENTS[what].flatMap(
    (type) => events.findLast((event) => event.fact.type === type && !changesNothing(event)) ?? [],
  );
  const telling = candidates[0] ?? pickPrincipalEvent(events);
  if (telling === null) return [];

  const trigger = events.findLast(({ i, fact }) => i < telling.i && TRIGGERS.includes(fact.type));
  return trigger === undefined ? [telling] : [trigger, telling];
}

function toSentences(events: readonly TraceEvent[], { timeline, name, texts }: Context): string[] {
  return events.map(
    (event) => describeEvent(event, name, texts, getGuaranteeCaveatsAt(timeline, event)).title + texts.fullStop,
  );
}

export function describeValueChange(step: number, field: HistoryField, context: Context): string {
  return toSentences(findTellingEvents(context.timeline, step, field), context).join(context.texts.betweenSentences);
}

export function describeMilestone({ kind, step }: EntryMilestone, context: Context): string {
  const { timeline, name, texts } = context;
  const { markCard } = texts;
  if (step === 0) return markCard.initialEntry;

  const events = findTellingEvents(timeline, step, kind);
  // What prompts a follower is always its leader's request, so only the leader's steps name their trigger.
  const sentences = toSentences(
    kind === 'created' || kind === 'known' || kind === 'removed' ? events : events.slice(-1),
    context,
  );
  if (kind === 'locked') sentences.push(markCard.locked);
  if (kind === 'forgotten') sentences.push(markCard.forgotten);

  // A recorded run does not say whom its leader has counted.
  const point = kind === 'known' && timeline.spec.recorded === undefined ? timeline.commitments.at(step) : null;
  const tally = point === null ? undefined : tallyCommit(timeline, point)?.tally;
  if (tally !== undefined) sentences.push(markCard.counted(formatHostList(listCounted(tally), { name, texts })));
  return sentences.join(texts.betweenSentences);
}
