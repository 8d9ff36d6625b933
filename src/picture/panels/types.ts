import type { World } from '#engine/cluster/types.ts';
import type { PanelJson } from '#scenario/types.ts';
import type { MomentView } from '#story/moment/moment-view.ts';
import type { FigureInput } from '../figure-input.ts';
import type { Size } from '../layout/point.ts';
import type { Figure } from '../marks/mark.ts';

export interface ReachedPanel {
  readonly json: PanelJson;
  readonly input: FigureInput;
  readonly view: MomentView;
  readonly world: World;
}

/** Draws the panels of one figure. Given the same size, they all get the same layout. */
export interface PanelRenderer {
  /** Below this size, a panel is not legible. */
  readonly minSize: Size;
  /** A low and a tall form. With more space than either needs, a panel is scaled up. */
  readonly preferredSizes: readonly [low: Size, tall: Size];
  /** The result can be smaller than `size`. */
  readonly draw: (panel: ReachedPanel, size: Size, isStacked?: boolean) => Figure;
}
