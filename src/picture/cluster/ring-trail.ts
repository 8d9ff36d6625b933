import { formatMs } from '#base/time.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Deposal, TimerReset, Trail } from '#story/trail.ts';
import { describeMarks } from '../logs/table-note.ts';
import { type AnnotationLayout, buildTextAnnotationVariants, buildTextLines } from '../marks/annotations.ts';
import { type FigureMark, withMeaning } from '../marks/mark.ts';
import type { Meaning } from '../marks/meaning.ts';
import { addMessageTrail } from '../messages/message-trail.ts';
import type { ClusterOverlay } from './cluster.ts';
import { getHostPosition } from './cluster-layout.ts';
import { type ClusterDrawContext, TIMER_ARC_RADIUS } from './hosts.ts';
import { PAST_REASON_ARROW } from './ring-subject.ts';
import { drawTimerArrow, drawTimerTick } from './timer-marks.ts';

/** Draws the trail in the cluster: the way of a term that deposed a leader, a snapshot's way, and restarted timers. */

const TRAIL_THICKNESS = 3;
/** A reset is spelled out if less than this share of the shortest election timeout was left. */
const CLOSE_CALL_SHARE = 0.2;

export function createRingTrail({ deposal, snapshots, timerResets, wiped }: Trail): ClusterOverlay {
  return (annotations, { world }, context) => {
    // A small ring has no space for past messages beside many present ones.
    const isCrowded =
      !context.layout.ring.detail.hasCaptions && messagesInFlight(world).length > context.layout.servers.length;
    if (isCrowded) return [];

    for (const id of wiped)
      annotations.add(
        id,
        'trail-name',
        buildTextAnnotationVariants(context.texts.memory.newDisk, annotations.noteStyle),
        {
          kind: 'remark',
        },
      );

    const envelopes = snapshots.map(({ envelope }) => envelope);
    // A scripted timer can be longer than the full circle, and then has no place on it.
    const resets = timerResets.filter(({ beforeUs }) => beforeUs < context.spec.electionTimeout.highUs);
    const [closest] = [...resets].sort((a, b) => a.beforeUs - b.beforeUs);
    return [
      ...addDeposal(annotations, deposal, context),
      ...addMessageTrail(
        annotations,
        { name: context.texts.trail.snapshot, envelopes, thickness: TRAIL_THICKNESS },
        context,
      ),
      ...resets.map((reset) => addTimerReset(annotations, reset, reset === closest, context)),
    ];
  };
}

function addDeposal(annotations: AnnotationLayout, deposal: Deposal | null, context: ClusterDrawContext): FigureMark[] {
  const { name, texts, omits } = context;
  if (deposal === null || omits?.includes('terms')) return [];
  const { address, term, path, outsider, isAboutLastHop = false } = deposal;

  const label = texts.cluster.term(term);
  const arrows = path.flatMap((hop) => {
    const isEarlier = isAboutLastHop && hop !== path.at(-1);
    const style = isEarlier
      ? { ...PAST_REASON_ARROW, name: texts.trail.earlier(label) }
      : { thickness: TRAIL_THICKNESS, name: label };
    return addMessageTrail(annotations, { ...style, envelopes: [hop] }, context);
  });
  annotations.add(
    address,
    'trail-name',
    buildTextAnnotationVariants(texts.trail.steppedDown(name(address)), annotations.noteStyle),
    {
      kind: 'remark',
    },
  );
  if (outsider !== null)
    annotations.add(
      outsider,
      'trail-name',
      buildTextAnnotationVariants(texts.trail.outsider(name(address)), annotations.noteStyle),
      {
        kind: 'remark',
      },
    );

  const senders = path.map(({ from }) => name(from)).join(texts.common.signs.name);
  return [describeMarks(arrows, 'trail-term', texts.trail.deposed(name(address), term, senders))];
}

function addTimerReset(
  annotations: AnnotationLayout,
  reset: TimerReset,
  isClosest: boolean,
  context: ClusterDrawContext,
): FigureMark {
  const { layout, spec, name, texts } = context;
  const { address, isByVote, beforeUs, afterUs } = reset;
  const { lowUs, highUs } = spec.electionTimeout;
  const centre = getHostPosition(layout, address);
  const radius = TIMER_ARC_RADIUS * layout.ring.scale;
  const from = beforeUs / highUs;
  const to = Math.min(1, afterUs / highUs);

  const cause = isByVote ? texts.trail.resetByVote : texts.trail.reset;
  const lines = [cause, texts.trail.timeLeft(formatMs(Math.round(beforeUs / 100) * 100))];
  const meaning: Meaning = { kind: 'timerReset', server: address };
  const marks = [drawTimerTick(centre, radius, from)];
  if (isClosest && beforeUs < CLOSE_CALL_SHARE * lowUs && to > from) {
    marks.push(drawTimerArrow(centre, radius, from, to));
    annotations.add(
      address,
      'trail-name',
      [buildTextLines(lines, annotations.noteStyle), ...buildTextAnnotationVariants(cause, annotations.noteStyle)],
      meaning,
    );
  }
  return describeMarks(
    withMeaning(meaning, marks),
    'trail-timer',
    [name(address), ...lines].join(texts.common.signs.part),
  );
}
