import { findRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope, TraceEvent } from '#engine/cluster/types.ts';
import { isSameMessage } from '#engine/simulation/choice.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { MomentView } from '#story/moment/moment-view.ts';
import { describeDecision } from '#texts/describe/events/decision-labels.ts';
import { isWithinScript } from '#timeline/source-map.ts';
import { findSubjectRange } from '../logs/evidence.ts';
import { formatStateMachine } from '../logs/log-facts.ts';
import { listSentences } from '../logs/named-entries.ts';
import type { AnnotationLayout } from '../marks/annotations.ts';
import type { FigureMark } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { getMessageName } from '../messages/message-appearance.ts';
import { addMessageTrail } from '../messages/message-trail.ts';
import { drawLostMessage } from './connections.ts';
import { drawCutHighlights, drawHostHighlight, drawInFlightHighlight, drawPartitionHighlight } from './highlights.ts';
import type { ClusterDrawContext } from './hosts.ts';
import { addOutcomeLabel } from './outcome-label.ts';
import { addReasonMarks } from './ring-reason.ts';

/** A longer state is left to the table. */
const MAX_STATE_LENGTH = 12;
const REASON_ARROW = { thickness: 2.6 };
/** Once free play has moved on, the arrow must not outweigh the messages in flight. */
export const PAST_REASON_ARROW = { thickness: 1.4, isStrong: false };

/** Draws a moment's subject in the cluster: who has acted, and the messages that have decided it or were lost in it. */
export function addSubjectMarks(
  annotations: AnnotationLayout,
  view: MomentView,
  context: ClusterDrawContext,
): FigureMark[] {
  const { timeline, step, subject, reason, trail } = view;
  // The backdrop keeps the heads of the processes' pointers in sight.
  annotations.backdrop.push(...view.servers.map((server) => drawHostHighlight(server, context)));
  const highlights = view.inFlight.flatMap((envelope) => drawInFlightHighlight(envelope, context));
  if (reason?.kind !== 'cut') highlights.push(...highlightNamedCuts(view, context));
  if (subject === null)
    return reason === null ? highlights : [...highlights, ...addReasonMarks(annotations, reason, false, context)];

  const { message, outcome } = describeDecision(view, context);
  const pointer =
    outcome === undefined || subject.host === null || findSubjectRange(view) !== undefined
      ? []
      : addOutcomeLabel(
          annotations,
          subject.host,
          withState(outcome, view, context),
          { kind: 'subject' },
          context.layout,
        );

  const isDeposalLabelled = trail.deposal?.address === subject.host && subject.namedFact?.type !== 'TermChanged';
  const hasOwnLabel = outcome !== undefined || isDeposalLabelled;
  const reasonMarks = reason === null ? [] : addReasonMarks(annotations, reason, hasOwnLabel, context);

  const events = timeline.eventsOf(subject.step);
  const losses =
    subject.step === step ? events.flatMap((event) => drawLostMessage(event, annotations, context, timeline)) : [];
  return [
    ...highlightStoryFact(view, context),
    ...highlights,
    ...losses,
    ...pointer,
    ...reasonMarks,
    ...addArrows(annotations, view, events, message, context),
  ];
}

/** The words by which a scene tells of a cut, in English and Chinese. */
const CUT_WORDS = /\bcut\b|partition|cannot reach|切断|分区|联系不上/i;

/** A cut is strong at a stop whose text tells of it. */
function highlightNamedCuts(view: MomentView, context: ClusterDrawContext): FigureMark[] {
  if (view.topic.kind !== 'stop' || !CUT_WORDS.test(listSentences(view, context).join())) return [];

  const world = view.timeline.worldAt(view.step);
  const { servers } = context.layout;
  const links = servers.flatMap((from) => servers.filter((to) => from < to).map((to) => [from, to] as const));
  const cutLinks = links.filter(([from, to]) => isLinkCut(world, from, to) || isLinkCut(world, to, from));
  return drawCutHighlights(cutLinks, context);
}

/** After a restart or a skipped command, the point is what the state machine holds. */
function withState(outcome: string, { timeline, subject }: MomentView, { texts }: ClusterDrawContext): string {
  if (subject?.namedFact?.type !== 'Restarted' && subject?.namedFact?.type !== 'CopyFiltered') return outcome;

  const member = timeline.worldAt(subject.step).hosts.find(({ address }) => address === subject.host)?.state;
  const state = member?.kind === 'server' ? formatStateMachine(member.machine) : '';
  return state === '' || state.length > MAX_STATE_LENGTH ? outcome : outcome + texts.common.signs.colon + state;
}

/** Only where no arrow points at it, as after a crash. A stop has its reason for that. */
function highlightStoryFact({ subject, messages, reason }: MomentView, context: ClusterDrawContext): FigureMark[] {
  if (subject?.fact?.kind === 'partition') return drawPartitionHighlight(context);
  if (subject?.fact === undefined || subject.host === null || messages.length > 0) return [];
  return reason?.kind === 'timeout' || reason?.kind === 'crash' ? [] : [drawHostHighlight(subject.host, context)];
}

/** The trail and the small protocols have arrows of their own. */
function hasOwnArrow(envelope: ClusterEnvelope, { trail }: MomentView): boolean {
  if (envelope.message.type === 'Telling') return true;

  const drawn = [...(trail.deposal?.path ?? []), ...trail.snapshots.map((snapshot) => snapshot.envelope)];
  return drawn.some((other) => isSameMessage(other, envelope));
}

function addArrows(
  annotations: AnnotationLayout,
  view: MomentView,
  events: readonly TraceEvent[],
  label: string | undefined,
  context: ClusterDrawContext,
): FigureMark[] {
  const { texts } = context;
  const envelopes = view.messages.filter((envelope) => !hasOwnArrow(envelope, view));
  const [deciding] = envelopes;
  if (deciding === undefined) return [];

  const style = hasFreePlayMovedOn(view) ? PAST_REASON_ARROW : REASON_ARROW;
  const { message, from, to } = deciding;
  const add = (name: string): FigureMark[] =>
    addMessageTrail(annotations, { ...style, name, envelopes, className: 'road-arrived' }, context);

  // A monotonic read waits because of two numbers that the picture has nowhere else.
  const applied = findRaftState(view.timeline.worldAt(view.step), to)?.lastApplied ?? 0;
  if (message.type === 'ClientRequest' && message.minIndex !== undefined && message.minIndex > applied) {
    const meaning: Meaning = { kind: 'lastApplied', server: to, value: applied };
    return [
      ...addOutcomeLabel(annotations, to, texts.trail.hasApplied(applied), meaning, context.layout),
      ...add(texts.trail.hasSeen(context.name(from), message.minIndex)),
    ];
  }

  const kind = getMessageName(message, texts);
  const name = label ?? (events.some(isRefusal) ? texts.trail.refused(kind, context.name(to)) : kind);
  return add(isSubjectPast(view) ? texts.trail.earlier(name) : name);
}

function isSubjectPast({ timeline: { index }, subject, step }: MomentView): boolean {
  return index.atUs(subject?.step ?? 0) < index.atUs(step);
}

function hasFreePlayMovedOn(view: MomentView): boolean {
  return view.topic.kind === 'story' && !isWithinScript(view.timeline.spec, view.step) && isSubjectPast(view);
}

/** In free play, the subject's arrows give way to later messages on their lanes, which their label would seem to name. */
export function withoutOvertakenArrows(view: MomentView): MomentView {
  if (!hasFreePlayMovedOn(view)) return view;

  const isOnArrow = (later: ClusterEnvelope): boolean =>
    view.messages.some(({ from, to }) => from === later.from && to === later.to);
  return messagesInFlight(view.timeline.worldAt(view.step)).some(isOnArrow) ? { ...view, messages: [] } : view;
}

function isRefusal({ fact }: TraceEvent): boolean {
  if (fact.type === 'VoteDecided' || fact.type === 'PreVoteDecided') return !fact.granted;
  return (
    fact.type === 'StaleRequestRefused' ||
    fact.type === 'VoteWithheld' ||
    (fact.type === 'ConsistencyChecked' && !fact.matched)
  );
}
