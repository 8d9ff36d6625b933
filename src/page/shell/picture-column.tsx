import './two-columns.css';
import { type CSSProperties, type ReactNode, useLayoutEffect, useState } from 'react';
import type { World } from '#engine/cluster/types.ts';
import { takesPart } from '#engine/protocols/process-state.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import { useElementSize } from '../hooks/use-size.ts';
import type { Layout } from '../layout/layout.ts';
import { getPreferredSize, splitPicture } from '../layout/picture-split.ts';
import { getSceneSurvey } from '../scene/survey.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';

export function countTableRows(world: World): number {
  const processes = world.hosts.filter(({ state }) => state.kind === 'process' && takesPart(state.values));
  return processes.length > 0 ? processes.length : listLogRows(world).length;
}

/** The right side of the arrangement. `children` are the layout's one or two panes, which share it. */
export function PictureColumn({ layout, children }: { readonly layout: Layout; readonly children: ReactNode }) {
  const { main, beside } = layout;
  const [box, space] = useElementSize<HTMLDivElement>();
  // A scene counts its rows once, so that a server that joins does not rearrange the panes.
  const rows = useAppState((state) => countTableRows(getSceneSurvey(state)?.fullestWorld ?? getWorldAtCursor(state)));

  // The panes mount once the space is divided, still before the paint. They would otherwise be drawn at two sizes.
  const [isDivided, setDivided] = useState(false);
  // oxlint-disable-next-line react/set-state-in-effect -- follows the measurement in `useElementSize`
  useLayoutEffect(() => setDivided(true), []);

  const first = getPreferredSize(main.active, rows, layout);
  const second = getPreferredSize(beside[0]?.active ?? 'logs', rows, layout);
  const { direction, share } = splitPicture(space, first, second);

  return (
    <div
      ref={box}
      className="picture-column"
      data-direction={direction}
      style={{ '--share': `${100 * share}%` } as CSSProperties}
    >
      {isDivided && children}
    </div>
  );
}
