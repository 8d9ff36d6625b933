import { formatMs } from '#base/time.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Reason, Timeout, ValueChange } from '#story/moment/reason.ts';
import { getShortActionLabel } from '#texts/describe/actions.ts';
import { describeServerOrder } from '#texts/describe/phrases.ts';
import type { TextContext } from '#texts/types.ts';
import { boxAround, ORIGIN } from '../layout/point.ts';
import { type AnnotationLayout, buildTextAnnotationVariants, buildTextLines } from '../marks/annotations.ts';
import { type FigureMark, strokedPathMark, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { type Annotation, toTag } from '../marks/tags.ts';
import { formatTravelledPath, getPointOnPath } from '../messages/message-path.ts';
import { getHostPosition, getPathBetweenHosts } from './cluster-layout.ts';
import { drawCutHighlights, drawHostHighlight } from './highlights.ts';
import { type ClusterDrawContext, TIMER_ARC_RADIUS } from './hosts.ts';
import { addSubjectLabel } from './outcome-label.ts';
import { drawTimerArrow, drawTimerTick } from './timer-marks.ts';

/** Draws the reasons that no message shows: a timer that has run out, a changed value, and an action from outside. */

/** The arrow of a timer covers this share of the circle at least, and leaves the gap before its tick open. */
const TIMEOUT_SHARES = { min: 0.15, max: 0.9, end: 0.012 };
/** The most restored connections that get a line. More would hide the messages. */
const MAX_RESTORED_LINES = 6;
const MAX_LABEL_LINES = 2;
const ACTION_PADDING = { width: 6, height: 3 };

/**
 * Annotates the ring with the reason for an event, and returns the marks that go with that. `hasOwnLabel` says that the
 * server has a label for what it has decided, which then serves for the reason too.
 */
export function addReasonMarks(
  annotations: AnnotationLayout,
  reason: Reason,
  hasOwnLabel: boolean,
  context: ClusterDrawContext,
): FigureMark[] {
  const { texts } = context;
  switch (reason.kind) {
    case 'timeout':
      return reason.timeouts.flatMap((timeout) => addTimeout(annotations, timeout, hasOwnLabel, context));
    case 'crash':
      return reason.servers.map((server) => drawHostHighlight(server, context));
    case 'cut':
      return drawCutHighlights(reason.links, context);
    case 'change':
      return hasOwnLabel ? [] : addChange(annotations, reason.server, reason.changes, context);
    case 'fault':
      return hasOwnLabel
        ? []
        : addAction(annotations, reason.server, [texts.reasonLabels.faults[reason.type]], context);
    case 'order': {
      const { server, order } = reason;
      const label = texts.reasonLabels.order(describeServerOrder(order, context));
      const short = getShortActionLabel({ do: 'tell', address: server, order }, context.name, texts);
      return addAction(annotations, server, [label, short], context);
    }
    case 'restored':
      return addRestoredLinks(annotations, reason.links, context);
    case 'sessions':
      return [];
  }
}

export function describeTimeout({ setAtUs, atUs }: Timeout, { texts }: TextContext): string {
  if (setAtUs === null) return texts.reasonLabels.timedOut;
  return texts.reasonLabels.timedOutAfter(formatMs(Math.round((atUs - setAtUs) / 1000) * 1000));
}

/**
 * Marks a server's timeout with an arrow, which runs the way that the timer's arc has shrunk, from its full length to
 * the top.
 */
function addTimeout(
  annotations: AnnotationLayout,
  timeout: Timeout,
  hasOwnLabel: boolean,
  context: ClusterDrawContext,
): FigureMark[] {
  const { layout, spec } = context;
  const { server, atUs, setAtUs } = timeout;
  const centre = getHostPosition(layout, server);
  const radius = TIMER_ARC_RADIUS * layout.ring.scale;
  const { min, max, end } = TIMEOUT_SHARES;
  const share = Math.min(max, Math.max(min, (atUs - (setAtUs ?? atUs)) / spec.electionTimeout.highUs));

  const meaning: Meaning = { kind: 'timedOut', server };
  const marks = withMeaning(meaning, [drawTimerArrow(centre, radius, share, end), drawTimerTick(centre, radius, 0)]);
  if (hasOwnLabel) return marks;

  const { timedOut } = context.texts.reasonLabels;
  const forms = [describeTimeout(timeout, context), timedOut]
    .flatMap((label) => buildTextAnnotationVariants(label, annotations.noteStyle))
    .filter((form) => form.marks.length <= MAX_LABEL_LINES)
    .map((form) => toTag(form));
  return [...marks, ...addSubjectLabel(annotations, server, forms, meaning, layout)];
}

function describeChange(change: ValueChange, { name, texts }: TextContext): string {
  const { reasonLabels, common } = texts;
  if (change.value === 'term') return reasonLabels.term(change.from, change.to);
  if (change.value === 'role') return reasonLabels.role(common.roles[change.from], common.roles[change.to]);

  const nameVote = (vote: Address | null): string => (vote === null ? common.none : name(vote));
  return reasonLabels.vote(nameVote(change.from), nameVote(change.to));
}

function addChange(
  annotations: AnnotationLayout,
  server: Address,
  changes: readonly ValueChange[],
  context: ClusterDrawContext,
): FigureMark[] {
  const lines = changes.map((change) => describeChange(change, context));
  // A narrow form breaks before the new role, or after the name of the value.
  const narrow = lines.flatMap((line) => line.split(changes[0]?.value === 'role' ? / (?=→)/ : /(?<=: |：)/));
  const forms = [lines, narrow].map((form) => toTag(buildTextLines(form, annotations.noteStyle)));
  const meaning: Meaning = { kind: 'changed', server, value: lines.join(context.texts.common.signs.part) };
  return addSubjectLabel(annotations, server, forms, meaning, context.layout);
}

/** Returns the forms of an action's label, in the outline that it has in the story. */
function buildActionVariants(label: string, { noteStyle }: AnnotationLayout): Annotation[] {
  const variants = buildTextAnnotationVariants(label, { ...noteStyle, hasHalo: false });
  return variants
    .filter(({ marks }) => marks.length <= MAX_LABEL_LINES)
    .map(({ width, height, marks }) => {
      const half = { width: width / 2 + ACTION_PADDING.width, height: height / 2 + ACTION_PADDING.height };
      const box = boxAround(ORIGIN, half);
      const outline = { kind: 'rect', ...box, radius: 5, fill: 'paper', stroke: 'accent', thickness: 1.3 } as const;
      return { ...box, marks: [outline, ...marks] };
    });
}

function addAction(
  annotations: AnnotationLayout,
  server: Address,
  labels: readonly [whole: string, ...shorter: string[]],
  { layout }: ClusterDrawContext,
): FigureMark[] {
  const meaning: Meaning = { kind: 'action', server, value: labels[0] };
  const forms = labels.flatMap((label) => buildActionVariants(label, annotations));
  return addSubjectLabel(annotations, server, forms, meaning, layout);
}

function addRestoredLinks(
  annotations: AnnotationLayout,
  links: readonly (readonly [Address, Address])[],
  { layout, texts }: ClusterDrawContext,
): FigureMark[] {
  const label = texts.reasonLabels.restored(links.length);
  const meaning: Meaning = { kind: 'action', value: label };
  const paths =
    links.length > MAX_RESTORED_LINES ? [] : links.map(([from, to]) => getPathBetweenHosts(layout, from, to));

  const forms = buildActionVariants(label, annotations);
  const anchors = [...paths.map((path) => getPointOnPath(path, 0.5)), layout.ring.center];
  const isOnLine = forms.some((form) =>
    anchors.some((anchor) => annotations.addAt(anchor, 'action-tag', form, meaning)),
  );
  if (!isOnLine) anchors.some((anchor) => annotations.add(anchor, 'action-tag', forms, meaning) !== null);

  const style = { stroke: 'accent', thickness: 2, className: 'restored-link', meaning } as const;
  return paths.map((path) => strokedPathMark(formatTravelledPath(path, 1), style));
}
