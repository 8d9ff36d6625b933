import type { ClusterEnvelope, TraceEvent } from '../../engine/cluster/types.ts';
import { getMessageLane } from '../layout/message-lane.ts';
import { formatTravelledPath, getDirectionOnPath, getPointOnPath } from '../layout/message-path.ts';
import { polarToPoint } from '../layout/point.ts';
import { type AnnotationLayout, buildTextAnnotationVariants } from './annotations.ts';
import type { ClusterDrawContext } from './hosts.ts';
import type { FigureMark } from './mark.ts';
import { drawArrowhead } from './message-marks.ts';

/** Arrows for messages that have already arrived, so that a stop can talk about a whole exchange. */

/** Candidate positions of an arrow's name as fractions of its path, best first. */
const NAME_FRACTIONS = [0.5, 0.35, 0.65];

export function listReceived(events: readonly TraceEvent[], name: string): ClusterEnvelope[] {
  return events.flatMap(({ fact }) => {
    if (fact.type !== 'MessageReceived') return [];
    const { message } = fact.envelope;
    return message.type === 'Telling' && message.name === name ? fact.envelope : [];
  });
}

interface MessageTrail {
  readonly name: string;
  readonly envelopes: readonly ClusterEnvelope[];
  readonly isDashed?: boolean;
  readonly thickness?: number;
}

/** Returns the arrows of messages of one kind, and writes their name once, on the longest. */
export function addMessageTrail(
  notes: AnnotationLayout,
  { name, envelopes, isDashed = false, thickness = 1.4 }: MessageTrail,
  { scene }: ClusterDrawContext,
): FigureMark[] {
  const paths = envelopes.map(({ from, to }) => getMessageLane(scene, from, to));
  const [longest] = [...paths].sort((a, b) => b.length - a.length);
  const [label] = buildTextAnnotationVariants(name, { ink: 'accent-text', isStrong: true });
  if (longest === undefined || label === undefined) return [];

  // Messages keep to the right, so a name on that side cannot be taken for that of an arrow in the other direction.
  const points = NAME_FRACTIONS.map((fraction) => {
    const right = ((getDirectionOnPath(longest, fraction) + 90) * Math.PI) / 180;
    const reach = (Math.abs(Math.cos(right)) * label.width + Math.abs(Math.sin(right)) * label.height) / 2;
    return polarToPoint(getPointOnPath(longest, fraction), reach + 3, right);
  });
  if (!points.some((point) => notes.addAt(point, 'trail-name', label)))
    notes.add(getPointOnPath(longest, 0.5), 'trail-name', [label]);

  const style = { stroke: 'accent', thickness, className: 'trail', ...(isDashed && { dash: [4, 4] }) } as const;
  return paths.flatMap((path): FigureMark[] => [
    { kind: 'path', d: formatTravelledPath(path, 1), ...style },
    drawArrowhead(path, { stroke: 'accent', thickness }),
  ]);
}
