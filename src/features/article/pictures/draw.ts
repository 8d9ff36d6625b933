import type { Pace } from '#timeline/playback/speed-limits.ts';
import type { FigureRun } from '../model/figure.ts';
import { drawGroups } from './groups.ts';
import { drawMoments, drawToy } from './moments.ts';
import type { Panel } from './panel.ts';
import { drawRace } from './race.ts';
import { drawStoryPanels } from './story.ts';

interface DrawOptions {
  /** How far a figure that can play has come. By default its end. */
  readonly atMs?: number;
  /** Set while the figure plays. */
  readonly pace?: Pace | undefined;
  /** The height that the page has reserved for each panel, which a short story fills with its lanes. */
  readonly heights?: readonly number[];
}

export function drawPanels(run: FigureRun, options: DrawOptions = {}): Panel[] {
  const { picture, endMs } = run.file.figure;
  const { atMs = endMs, heights = [], pace } = options;
  switch (picture.kind) {
    case 'story':
      return drawStoryPanels(run, picture, heights);
    case 'race':
      return [drawRace(run, picture)];
    case 'moments':
      return drawMoments(run, picture, atMs, pace);
    case 'groups':
      return [drawGroups(run, picture)];
    case 'toy':
      return [drawToy(run, atMs, pace)];
  }
}
