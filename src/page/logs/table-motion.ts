import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { HiddenValues } from '#analysis/questions/hidden-values.ts';
import type { Size } from '#picture/layout/point.ts';
import { DURATIONS, type Easer, shouldEase, useEaser } from '../hooks/motion.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import type { ScenarioOrigin } from '../store/types.ts';
import { easeCells } from './cell-motion.ts';
import { glideTable, type PlacedTable } from './table-glide.ts';

interface TableMoment extends PlacedTable {
  readonly step: number;
  readonly box: Size;
  readonly hidden: HiddenValues;
}

interface RenderedTable extends TableMoment {
  readonly source: ScenarioOrigin;
  readonly scriptDraft: string | null;
  readonly discLines: number | null;
  readonly markers: readonly Element[];
}

/** Whether the second table follows from the first: the same run, box and ring, with entries in common. */
function isContinuous(before: RenderedTable, after: RenderedTable): boolean {
  const old = before.picture.grid;
  const { grid } = after.picture;
  const isSameBox = before.box.width === after.box.width && before.box.height === after.box.height;
  const isNear = Math.abs(grid.first - old.first) <= Math.max(0, old.last - old.first);
  return before.source === after.source && before.discLines === after.discLines && isSameBox && isNear;
}

/**
 * Animates the tally markers that have changed. They are the new elements, since a marker gets one whenever its state
 * changes.
 */
function easeTallyMarkers(before: RenderedTable, after: RenderedTable, easer: Easer): void {
  for (const marker of after.markers) {
    if (before.markers.includes(marker)) continue;

    const isDecided = after.step > before.step && !marker.matches('.marker-open, .marker-uncounted');
    if (isDecided) easer.play([...marker.children], { transform: ['scale(0.2)', 'scale(1.3)', 'none'] }, 'change');
    else easer.fadeIn([marker], 'fade');
  }
}

/** Returns a ref for the table's container, and eases what has changed in it since the last render. */
export function useTableMotion(moment: TableMoment): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const rendered = useRef<RenderedTable>(null);
  const lastScrollMs = useRef(-Infinity);
  const discLines = useAppState((state) => state.discLines);
  const moves = useEaser();
  const changes = useEaser();

  useLayoutEffect(() => {
    const container = ref.current;
    if (container === null) return;

    const before = rendered.current;
    const { source, scriptDraft } = appStore.getState();
    const after = {
      ...moment,
      source,
      scriptDraft,
      discLines,
      markers: [...container.querySelectorAll('.tally-marker')],
    };
    rendered.current = after;
    if (before === null) return;

    // Entries that scroll faster than they glide would trail further and further behind their columns.
    const hasScrolled = before.picture.grid.first !== after.picture.grid.first;
    const isScrollingFast = hasScrolled && performance.now() - lastScrollMs.current < DURATIONS.fade * 1000;
    if (hasScrolled) lastScrollMs.current = performance.now();

    // Columns that glide while a command is being typed would delay the paint of the next letter.
    const isTyped = before.scriptDraft !== scriptDraft && before.step === after.step;

    const isCut = !shouldEase() || isTyped || !isContinuous(before, after) || isScrollingFast;
    if (isCut) moves.finish();
    else glideTable(container, before, after, moves);

    // That a cell or a marker is changing could give away the answer.
    if (isCut || after.hidden.outcomes) {
      changes.finish();
    } else if (after.step !== before.step) {
      easeCells(container, before.picture, after.picture, after.step > before.step, changes);
      easeTallyMarkers(before, after, changes);
    }
  });
  return ref;
}
