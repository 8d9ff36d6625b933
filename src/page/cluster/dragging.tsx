import { type RefObject, useEffect, useState } from 'react';
import type { Address } from '#engine/simulation/types.ts';
import { type ClusterLayout, getHostPosition } from '#picture/cluster/cluster-layout.ts';
import { drawGroupPreview, findGroupAtPoint } from '#picture/cluster/group-preview.ts';
import { OUTER_RADIUS } from '#picture/cluster/ring.ts';
import { clampInsideBounds, type Point } from '#picture/layout/point.ts';
import { estimateTextWidth } from '#picture/layout/text-metrics.ts';
import { labelAt } from '#picture/marks/mark.ts';
import { SvgMarks } from '#picture/svg/drawing.tsx';
import { performActions } from '../commands/action-command.ts';
import { type DragGesture, watchDrags } from '../input/drag.ts';
import { useHostNamer, useTexts } from '../store/texts.ts';
import { createStrokeGesture, mayStartStroke, StrokePreview } from './partition-stroke.tsx';

type Groups = readonly (readonly Address[])[];

export interface ServerDrag {
  readonly server: Address;
  /** The pointer position in drawing coordinates. */
  readonly point: Point;
}

/** Returns the partition groups that would result from dropping the dragged server here. */
function getGroupsAfterDrop(layout: ClusterLayout, drag: ServerDrag): Groups {
  const others = layout.groups
    .map((group) => group.filter((server) => server !== drag.server))
    .filter((group) => group.length > 0);
  const positions = others.map((group) => group.map((server) => getHostPosition(layout, server)));
  const joined = findGroupAtPoint(drag.point, positions, layout.ring.scale);
  const groups = others.map((group, index) =>
    index === joined ? [...group, drag.server].sort((a, b) => a - b) : group,
  );
  return joined === -1 ? [...groups, [drag.server]] : groups;
}

function sameGroups(a: Groups, b: Groups): boolean {
  const named = (groups: Groups): string =>
    groups
      .map((group) => group.join(' '))
      .sort()
      .join('|');
  return named(a) === named(b);
}

/** Lets the user partition the cluster by dragging a server, or by a stroke. `layout` is the undragged one. */
export default function DragLayer(props: {
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly drawing: RefObject<SVGGElement | null>;
  readonly layout: ClusterLayout;
  /** The layout with the dragged server at the pointer. */
  readonly moved: ClusterLayout;
  readonly drag: ServerDrag | null;
  readonly onDrag: (drag: ServerDrag | null) => void;
  /** While the picture is zoomed in, dragging its background pans it. */
  readonly isZoomed: boolean;
}) {
  const { svg, drawing, layout, moved, drag, onDrag, isZoomed } = props;
  const [stroke, setStroke] = useState<readonly Point[] | null>(null);

  useEffect(() => {
    if (svg.current === null || layout.servers.length < 2) return;
    const toPoint = ({ clientX, clientY }: PointerEvent): Point => toDrawing(drawing.current, clientX, clientY);

    return watchDrags(svg.current, (press) => {
      const server = (press.target as Element).closest<SVGElement>('svg [data-server]')?.dataset['server'];
      if (server !== undefined) return createServerGesture(layout, Number(server), toPoint, onDrag);
      return !isZoomed && mayStartStroke(press)
        ? createStrokeGesture(layout, toPoint(press), toPoint, setStroke)
        : null;
    });
  }, [svg, drawing, layout, onDrag, isZoomed]);

  if (stroke !== null) return <StrokePreview layout={layout} stroke={stroke} />;
  return drag && <DragPreview drag={drag} layout={moved} />;
}

/** Dropping a server partitions the cluster, or lets the server rejoin a group. */
function createServerGesture(
  layout: ClusterLayout,
  server: Address,
  toPoint: (event: PointerEvent) => Point,
  onDrag: (drag: ServerDrag | null) => void,
): DragGesture {
  const reach = OUTER_RADIUS * layout.ring.scale;
  const dragTo = (event: PointerEvent): ServerDrag => ({
    server,
    point: clampInsideBounds(toPoint(event), { width: reach, height: reach }, layout.ring),
  });

  return {
    move: (event) => onDrag(dragTo(event)),
    end: () => onDrag(null),
    drop(event) {
      const groups = getGroupsAfterDrop(layout, dragTo(event));
      if (sameGroups(groups, layout.groups)) return;
      // A single group is not a partition, so heal the network instead.
      performActions(groups.length === 1 ? { do: 'healAll' } : { do: 'partition', groups });
    },
  };
}

function toDrawing(drawing: SVGGElement | null, clientX: number, clientY: number): Point {
  const matrix = drawing?.getScreenCTM()?.inverse();
  if (matrix === undefined) return { x: clientX, y: clientY };
  const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(matrix);
  return { x, y };
}

/** Previews the partition that the drop would create, with a label that describes it. */
function DragPreview({ drag, layout }: { readonly drag: ServerDrag; readonly layout: ClusterLayout }) {
  const { cluster: text, common } = useTexts();
  const name = useHostNamer();

  const groups = getGroupsAfterDrop(layout, drag);
  const own = groups.find((group) => group.includes(drag.server)) ?? [];
  const others = own.filter((server) => server !== drag.server).map(name);
  const changes = !sameGroups(groups, layout.groups);
  const label =
    others.length === 0
      ? text.dropToCutOff(name(drag.server))
      : text.dropToJoin(name(drag.server), others.join(common.signs.name));

  const { ring } = layout;
  const { x, y } = drag.point;
  // Put the label below the dragged server, or above it near the bottom edge.
  const offset = (y + 80 * ring.scale < ring.height ? 68 : -68) * ring.scale;
  const position = clampInsideBounds(
    { x, y: y + offset },
    { width: estimateTextWidth(label, 13) / 2, height: 8 },
    ring,
  );

  const marks = groups.map((group) => drawGroupPreview(layout, group, group === own && changes ? 'lit' : 'wash-0'));
  if (changes) marks.push(labelAt(position, label, 13, { ink: 'accent-text', hasHalo: true }));
  return <SvgMarks marks={marks} />;
}
