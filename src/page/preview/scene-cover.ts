// An entry of the build. It shows the opening moment of a scene, which the build has drawn (draw-covers.ts).
import type { Size } from '#picture/layout/point.ts';
import { type PreviewContent, showPreview } from './show-preview.ts';

/** SVG text, drawn for a region of this size. It is scaled to the one that it gets. */
export interface CoverDrawing extends Size {
  readonly svg: string;
}

export interface SceneCover extends Pick<PreviewContent, 'title' | 'summary' | 'rows' | 'stage' | 'preferredSizes'> {
  /** One for each common shape of the ring's region. */
  readonly rings: readonly CoverDrawing[];
  /** Null if the scene opens without the table. Empty if only the table's space is kept. */
  readonly tables: readonly CoverDrawing[] | null;
}

function findBestFit(drawings: readonly CoverDrawing[], region: Size): string {
  const getMisfit = ({ width, height }: Size): number =>
    Math.abs(Math.log(width / region.width)) + Math.abs(Math.log(height / region.height));
  return drawings.toSorted((a, b) => getMisfit(a) - getMisfit(b))[0]?.svg ?? '';
}

async function showCover(): Promise<void> {
  const { hash } = location;
  const id = /^#\/scene\/([\w-]+)/.exec(hash)?.[1];
  const { lang: language } = document.documentElement;
  const response = await fetch(`covers/${id}.${language}.json`);
  const cover = (await response.json()) as SceneCover | null;
  if (cover === null || location.hash !== hash) return;

  const { rings, tables } = cover;
  showPreview({
    ...cover,
    language,
    notes: null,
    isReader: false,
    drawRing: (region) => findBestFit(rings, region),
    drawTable: tables === null ? null : (region) => findBestFit(tables, region),
  });
}

// If the preview fails, the notice stays.
showCover().catch(() => undefined);
