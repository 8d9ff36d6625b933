import type { ClusterAction, World } from '#engine/cluster/types.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { ClusterLayout } from '#picture/cluster/cluster-layout.ts';
import { CUT_LINE_STYLE } from '#picture/cluster/connections.ts';
import { drawGroupPreview } from '#picture/cluster/group-preview.ts';
import { findGroupsAfterStroke } from '#picture/cluster/stroke-sides.ts';
import type { Point } from '#picture/layout/point.ts';
import { SvgMarks } from '#picture/svg/drawing.tsx';
import { performActions } from '../commands/action-command.ts';
import type { DragGesture } from '../input/drag.ts';
import { findSelectionForElement } from '../input/pointing.ts';
import { getWorldAtCursor } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';

/** A stroke with the mouse across the ring's empty space cuts the network along it. A finger scrolls or opens a menu. */

export function mayStartStroke({ pointerType, target }: PointerEvent): boolean {
  // A connection is invisible, and a message may happen to pass under the pointer.
  const kind = findSelectionForElement(target)?.kind;
  const isOnEmptySpace = kind === undefined || kind === 'link' || kind === 'message';
  return pointerType === 'mouse' && isOnEmptySpace && appStore.getState().overlay.hand === 'none';
}

export function createStrokeGesture(
  layout: ClusterLayout,
  start: Point,
  toPoint: (event: PointerEvent) => Point,
  onChange: (stroke: readonly Point[] | null) => void,
): DragGesture {
  let stroke = [start];
  return {
    move(event) {
      stroke = [...stroke, toPoint(event)];
      onChange(stroke);
    },
    end: () => onChange(null),
    drop() {
      const groups = findGroupsAfterStroke(layout, stroke);
      if (groups !== null) performActions(...buildCutActions(getWorldAtCursor(appStore.getState()), groups));
    },
  };
}

/** A partition would restore the connections that are cut within a group, so then each connection is cut by itself. */
function buildCutActions(world: World, groups: readonly (readonly Address[])[]): ClusterAction[] {
  const addresses = world.hosts.map(({ address }) => address);
  const links = addresses.flatMap((from) => addresses.map((to) => ({ from, to, isCut: isLinkCut(world, from, to) })));
  const isBetweenGroups = ({ from, to }: { readonly from: Address; readonly to: Address }): boolean =>
    !isClient(from) && !isClient(to) && !groups.some((group) => group.includes(from) && group.includes(to));

  if (links.every((link) => !link.isCut || isBetweenGroups(link))) return [{ do: 'partition', groups }];
  return links.filter((link) => !link.isCut && isBetweenGroups(link)).map(({ from, to }) => ({ do: 'cut', from, to }));
}

/** Shows the stroke and, as soon as it separates any servers, the sides that it would leave. */
export function StrokePreview({
  layout,
  stroke,
}: {
  readonly layout: ClusterLayout;
  readonly stroke: readonly Point[];
}) {
  const groups = findGroupsAfterStroke(layout, stroke);
  const regions = groups?.map((group) => drawGroupPreview(layout, group, 'lit')) ?? [];
  const ink = groups === null ? CUT_LINE_STYLE.stroke : 'accent';

  return (
    <g className={groups === null ? 'stroke-preview' : 'stroke-preview separates'} pointerEvents="none">
      <SvgMarks
        marks={[
          ...regions,
          { kind: 'line', points: stroke, ...CUT_LINE_STYLE, stroke: ink, thickness: 2, meaning: 'decoration' },
        ]}
      />
    </g>
  );
}
