import type { ClusterEnvelope } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import { expandBox } from '../layout/point.ts';
import { type FigureMark, strokedPathMark } from '../marks/mark.ts';
import { getMessageLane } from '../messages/message-lane.ts';
import { drawArrowhead } from '../messages/message-marks.ts';
import { formatTravelledPath } from '../messages/message-path.ts';
import { getHostPosition, getPathBetweenHosts } from './cluster-layout.ts';
import { CUT_LINE_STYLE, drawOutline } from './connections.ts';
import type { ClusterDrawContext } from './hosts.ts';
import { listIslands } from './islands.ts';
import { clientBox, OUTER_RADIUS } from './ring.ts';

/** Puts the accent on something that the cluster shows anyway: a host, a cut, or a message in flight. */

const CLIENT_MARGIN = 5;
const CUT_ACCENT = { stroke: 'accent', thickness: 2.5, className: 'subject-cut' } as const;
const SUBJECT = { kind: 'subject' } as const;

export function drawHostHighlight(host: Address, { layout }: ClusterDrawContext): FigureMark {
  const centre = getHostPosition(layout, host);
  const style = { fill: 'lit', stroke: 'accent', thickness: 2, className: 'subject-host', meaning: SUBJECT } as const;
  if (!isClient(host)) return { kind: 'circle', ...centre, radius: OUTER_RADIUS * layout.ring.scale + 2, ...style };
  return { kind: 'rect', ...expandBox(clientBox(centre, layout.ring), CLIENT_MARGIN), radius: 10, ...style };
}

/** Outlines the islands that are cut off from the largest. */
export function drawPartitionHighlight({ layout }: ClusterDrawContext): FigureMark[] {
  const islands = listIslands(layout).slice(0, -1);
  return islands.map(({ shore }) => drawOutline(shore, { ...CUT_ACCENT, meaning: { kind: 'partition' } }));
}

/** A link between the sides of a partition has no line of its own. */
export function drawCutHighlights(
  links: readonly (readonly [Address, Address])[],
  context: ClusterDrawContext,
): FigureMark[] {
  const { layout } = context;
  const ownLines = links.filter((link) => layout.groups.some((group) => link.every((end) => group.includes(end))));
  // A backing hides the link's own dashes, which may run the other way.
  const styles = [{ stroke: 'paper' }, { ...CUT_LINE_STYLE, ...CUT_ACCENT }] as const;

  const marks = ownLines.flatMap(([from, to]): FigureMark[] => {
    const path = formatTravelledPath(getPathBetweenHosts(layout, from, to), 1);
    return styles.map((style) => strokedPathMark(path, { ...style, meaning: SUBJECT }));
  });
  if (ownLines.length < links.length) marks.push(...drawPartitionHighlight(context));
  return marks;
}

/** The arrow is dashed, since a solid one stands for a message that has arrived. */
export function drawInFlightHighlight({ from, to }: ClusterEnvelope, { layout }: ClusterDrawContext): FigureMark[] {
  const lane = getMessageLane(layout, from, to);
  const meaning = { kind: 'messagePath', from, to } as const;
  const style = { stroke: 'accent', thickness: 2.2, meaning } as const;
  return [
    strokedPathMark(formatTravelledPath(lane, 1), { ...style, dash: [7, 5], className: 'subject-in-flight' }),
    drawArrowhead(lane, style),
  ];
}
