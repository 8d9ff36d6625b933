import { type RefObject, useEffect } from 'react';
import type { Address } from '../../engine/simulation/types.ts';
import { appStore } from '../../page/state/hooks.ts';
import { useNames, useText } from '../../page/state/text.ts';
import { surfaceMark } from '../figure/connections.ts';
import { labelAt } from '../figure/mark.ts';
import { type ServerDrag, watchServerDrag } from '../gestures/drag-server.ts';
import { type ClusterScene, placeOf } from '../layout/cluster-scene.ts';
import { textWidth } from '../layout/letters.ts';
import { keptInside, type Point } from '../layout/point.ts';
import { OUTER_RADIUS } from '../layout/ring.ts';
import { groupUnder } from '../layout/surface.ts';
import { Marks } from '../marks/drawing.tsx';

type Groups = readonly (readonly Address[])[];

/** Who would be able to talk to whom, if the dragged server were dropped here. */
function groupsAfter(scene: ClusterScene, drag: ServerDrag): Groups {
  const others = scene.groups
    .map((group) => group.filter((server) => server !== drag.server))
    .filter((group) => group.length > 0);
  const places = others.map((group) => group.map((server) => placeOf(scene, server)));
  const joined = groupUnder(drag.point, places, scene.ring.scale);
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

/** Lets servers be dragged: dropping one partitions the cluster, or joins what was apart. `scene`: as it is at rest. */
export default function Dragging(props: {
  readonly svg: RefObject<SVGSVGElement | null>;
  readonly drawing: RefObject<SVGGElement | null>;
  readonly scene: ClusterScene;
  /** The scene with the dragged server under the pointer. */
  readonly moved: ClusterScene;
  readonly drag: ServerDrag | null;
  readonly onDrag: (drag: ServerDrag | null) => void;
}) {
  const { svg, drawing, scene, moved, drag, onDrag } = props;
  useEffect(() => {
    if (svg.current === null || scene.servers.length < 2) return;
    const reach = OUTER_RADIUS * scene.ring.scale;
    const placeAt = (clientX: number, clientY: number): Point =>
      keptInside(toDrawing(drawing.current, clientX, clientY), { width: reach, height: reach }, scene.ring);
    return watchServerDrag(svg.current, placeAt, onDrag, (dropped) => {
      const groups = groupsAfter(scene, dropped);
      if (sameGroups(groups, scene.groups)) return;
      // One group is no partition: the network is whole again.
      appStore.getState().act(groups.length === 1 ? { do: 'healAll' } : { do: 'partition', groups });
    });
  }, [svg, drawing, scene, onDrag]);
  return drag && <DragPreview drag={drag} scene={moved} />;
}

function toDrawing(drawing: SVGGElement | null, clientX: number, clientY: number): Point {
  const matrix = drawing?.getScreenCTM()?.inverse();
  if (matrix === undefined) return { x: clientX, y: clientY };
  const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(matrix);
  return { x, y };
}

/** The surfaces as they would be after the drop, and the words for it. */
function DragPreview({ drag, scene }: { readonly drag: ServerDrag; readonly scene: ClusterScene }) {
  const { cluster: text, common } = useText();
  const name = useNames();
  const groups = groupsAfter(scene, drag);
  const own = groups.find((group) => group.includes(drag.server)) ?? [];
  const others = own.filter((server) => server !== drag.server).map(name);
  const changes = !sameGroups(groups, scene.groups);
  const words =
    others.length === 0
      ? text.dropToCutOff(name(drag.server))
      : text.dropToJoin(name(drag.server), others.join(common.signs.name));
  const { ring } = scene;
  const { x, y } = drag.point;
  // The words stand below the dragged server, or above it at the lower edge.
  const away = (y + 80 * ring.scale < ring.height ? 68 : -68) * ring.scale;
  const place = keptInside({ x, y: y + away }, { width: textWidth(words, 13) / 2, height: 8 }, ring);
  const marks = groups.map((group) => surfaceMark(scene, group, group === own && changes ? 'lit' : 'region'));
  if (changes) marks.push(labelAt(place, words, 13, { ink: 'accent-text', hasHalo: true }));
  return <Marks marks={marks} />;
}
