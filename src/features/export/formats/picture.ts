import { parseMessageRef } from '#engine/cluster/names.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { FontSize } from '#picture/layout/font-size.ts';
import { estimateMaxTextWidth } from '#picture/layout/text-metrics.ts';
import { describeHistory } from '#picture/logs/describe-history.ts';
import { buildLogsFigure } from '#picture/logs/logs-figure.ts';
import type { TableLayers } from '#picture/logs/table-types.ts';
import { type Figure, type FigureTheme, groupAt } from '#picture/marks/mark.ts';
import { createRingLayer, createTableLayers } from '#picture/moment-layers.ts';
import { formatNotRaftWarning } from '#picture/not-raft.ts';
import { buildClockChart, hasClocks } from '#picture/protocols/clock-chart.ts';
import { addProtocolMarks } from '#picture/protocols/cluster-marks.ts';
import { drawDiagramAccents } from '#picture/protocols/diagram-marks.ts';
import { isPaxos } from '#picture/protocols/paxos-attempts.ts';
import { buildPaxosTallies } from '#picture/protocols/paxos-tallies.ts';
import { buildProcessTableFigure } from '#picture/protocols/processes.ts';
import { withRequestRows } from '#picture/requests/requests-figure.ts';
import { buildSpaceTimeFigure } from '#picture/space-time/diagram.ts';
import { buildStoryFigure } from '#picture/story/export.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import { deriveMomentView, type MomentView } from '#story/moment/moment-view.ts';
import { findNarratedSteps } from '#story/narrated-steps.ts';
import { dependsOnDurations } from '#timeline/history/periods.ts';
import { buildLogAnswerFigure } from './log-answer.ts';
import { toMarkdownEventTable, toMermaidSequenceDiagram } from './sequence.ts';
import { figureToTikz } from './tikz.ts';

const NOTE_MARGIN = 16;

/** The builder for each figure of a moment. */
export const FIGURE_BUILDERS = {
  cluster: withNotRaftWarning((subject) => {
    const addMarks = subject.name.isSmallProtocol === true ? addProtocolMarks : undefined;
    const layer = createRingLayer(deriveFigureView(subject));
    return withMargins(buildClusterFigure(subject, undefined, { addMarks, layer }));
  }),
  /** Small protocols have no logs, so the state of their processes is shown instead. */
  logs: withNotRaftWarning((subject) =>
    subject.name.isSmallProtocol === true
      ? buildProcessesFigure(subject)
      : (buildLogAnswerFigure(subject) ??
        withRequestRows(buildLogsFigure({ ...subject, ...buildTableLayers(subject) }), subject)),
  ),
  diagram: withNotRaftWarning((subject) =>
    subject.name.isSmallProtocol === true
      ? buildSpaceTimeFigure(subject, (geometry, picture) => drawDiagramAccents({ ...subject, ...picture, geometry }))
      : buildSpaceTimeFigure({ keptMessages: listKeptMessages(subject), ...subject }),
  ),
};
export type FigureName = keyof typeof FIGURE_BUILDERS;

/** What can be saved as a picture. Recordings and handouts cannot use the story, whose height grows with the run. */
export const EXPORT_VIEWS = { ...FIGURE_BUILDERS, story: buildStoryFigure };
export type ExportViewName = keyof typeof EXPORT_VIEWS;

/**
 * Returns the messages that an export does not fade. At a stop that shows the diagram for its bars, they are the same
 * as on the page.
 */
function listKeptMessages({ timeline, stops, step, atUs }: FigureInput): FigureInput['keptMessages'] {
  if (!dependsOnDurations(timeline.spec)) return undefined;

  const focus = findNarratedSteps(timeline, stops, step, atUs).stop?.focus;
  if (focus?.view !== 'spacetime') return undefined;
  return (focus.messages ?? []).flatMap((name) => parseMessageRef(name) ?? []);
}

/**
 * The number of tally columns in a recording. Its frames must have one size, so each has space for a pair and shows no
 * more.
 */
const RECORDED_TALLY_COLUMNS = 2;

function buildTableLayers(input: FigureInput): TableLayers {
  const isLimited = input.recording !== undefined;
  const reservedColumns = isLimited ? RECORDED_TALLY_COLUMNS : 0;
  return createTableLayers(deriveFigureView(input), { ...input, reservedColumns, isLimited });
}

/** Derives the view of a figure's moment. Each frame of a recording has its own topic. */
function deriveFigureView(input: FigureInput): MomentView {
  return deriveMomentView(input.recording === undefined ? input : { ...input, topic: undefined, isMoving: true });
}

const PROTOCOL_FIGURE_SIZE = { width: 560, height: 300 };

function buildProcessesFigure(subject: FigureInput): Figure {
  const world = subject.timeline.worldAt(subject.step);
  if (isPaxos(world)) return withMargins(buildPaxosTallies(subject, PROTOCOL_FIGURE_SIZE));
  if (!hasClocks(world)) return buildProcessTableFigure(subject);
  return withMargins(buildClockChart({ ...subject, fromUs: 0 }, PROTOCOL_FIGURE_SIZE));
}

/** Adds side margins, because labels can reach the edge and a viewer's font may be wider than the page's. */
function withMargins(figure: Figure): Figure {
  const margin = 12;
  return { ...figure, width: figure.width + 2 * margin, marks: [groupAt({ x: margin, y: 0 }, figure.marks)] };
}

/**
 * Adds the "not Raft" warning to a figure, so that a run with a broken rule is not mistaken for Raft out of context.
 */
export function withNotRaftWarning(draw: (subject: FigureInput) => Figure): (subject: FigureInput) => Figure {
  return (subject) => {
    const figure = draw(subject);
    const note = formatNotRaftWarning(subject);
    if (note === '') return figure;
    const mark = {
      kind: 'text',
      x: NOTE_MARGIN,
      y: figure.height + 12,
      text: note,
      size: FontSize.label,
      isStrong: true,
    } as const;
    const width = Math.max(figure.width, estimateMaxTextWidth(note, FontSize.label) + 2 * NOTE_MARGIN);
    return { ...figure, width, height: figure.height + 24, marks: [...figure.marks, mark] };
  };
}

/** The default time range before a moment, long enough for an election and a few heartbeats. */
export const DEFAULT_FIGURE_SPAN_US = 500_000;

/** Returns the start of the time range that ends at `atUs`, rounded down to a whole millisecond for display. */
export function getSpanStartUs(atUs: number, spanUs = DEFAULT_FIGURE_SPAN_US): number {
  return Math.max(0, Math.floor((atUs - spanUs) / 1000) * 1000);
}

interface ExportOptions {
  readonly view: ExportViewName;
  readonly theme: FigureTheme;
}

/** The text-based export formats, by file extension. `mmd` and `md` describe a time range and ignore the view. */
export const FIGURE_EXPORTERS = {
  svg: (subject, { view, theme }) => figureToSvg(describeHistory(EXPORT_VIEWS[view](subject)), theme),
  tex: (subject, { view }) => figureToTikz(EXPORT_VIEWS[view](subject)),
  mmd: toMermaidSequenceDiagram,
  md: toMarkdownEventTable,
} satisfies { readonly [ending: string]: (subject: FigureInput, options: ExportOptions) => string };
export type ExportFormatName = keyof typeof FIGURE_EXPORTERS;
