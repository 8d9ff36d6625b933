import { buildClusterFigure } from '../../picture/figure/cluster.ts';
import { drawLogs, flattenLogsDrawing, type LogViewOptions } from '../../picture/figure/logs.ts';
import { type Figure, groupAt, omitMarks } from '../../picture/figure/mark.ts';
import { createFigureInput, type FigureInput, type RunPosition } from '../../picture/figure/subject.ts';
import { en } from '../../texts/en/index.ts';
import type { FigureFile, FigureRun } from './model/figure.ts';

/**
 * A figure consists of panels as wide as a phone, which stand side by side on larger screens. Their size is the same
 * at every moment, so the page never shifts.
 */
const PANEL_WIDTH = 366;

export function drawClusterPanel(input: FigureInput): Figure {
  const { servers } = input.timeline.spec;
  const figure = buildClusterFigure(input, { width: PANEL_WIDTH, height: servers === 1 || servers > 3 ? 330 : 270 });
  // A lone server keeps its size, but not the space around it.
  return servers === 1 ? { ...figure, height: 130, marks: [groupAt({ x: 0, y: -100 }, figure.marks)] } : figure;
}

export function drawTablePanel(input: FigureInput, options: Partial<LogViewOptions> = {}): Figure {
  const { timeline, step, text } = input;
  const world = timeline.worldAt(step);
  const size = { width: PANEL_WIDTH, height: 100 + 30 * timeline.spec.servers };
  const columns = { role: false, term: false, votedFor: false, state: false, ...options.columns };
  const drawing = drawLogs({ ...input, world, isWhole: true, omitsKey: true, ...options, columns }, size);
  return { title: text.logs.grid, ...size, marks: flattenLogsDrawing(drawing) };
}

/** The classes of marks that the article never explains, and of those that show what is committed. */
const UNEXPLAINED_MARKS = /\boctagon\b/;
const COMMIT_MARKS = /commitIndex|commit-bar/;

/** Draws a moment of an article's figure, with only the marks that the text has introduced. */
export function drawPanels({ figure }: FigureFile, { scenario, timeline }: FigureRun, moment: RunPosition): Figure[] {
  const { shows = [] } = figure;
  const input = createFigureInput(scenario, timeline, moment, 0, en);
  const omits = (['votes', 'terms'] as const).filter((mark) => !shows.includes(mark));
  const cluster = omitClasses(drawClusterPanel({ ...input, omits }), UNEXPLAINED_MARKS);
  if (!shows.includes('logs')) return [cluster];
  const last = { step: timeline.steps, atUs: timeline.endUs };
  const table = drawTablePanel(input, {
    // As in a recording, the columns have their final width from the start.
    recording: { last, longest: last },
    twins: [timeline.worldAt(0), timeline.worldAt(last.step)],
    isNeutral: !shows.includes('commits'),
    columns: { progress: shows.includes('progress') },
  });
  return [cluster, shows.includes('commits') ? table : omitClasses(table, COMMIT_MARKS)];
}

function omitClasses(figure: Figure, classes: RegExp): Figure {
  return { ...figure, marks: omitMarks(figure.marks, ({ className = '' }) => classes.test(className)) };
}
