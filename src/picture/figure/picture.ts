import { buildClusterFigure } from './cluster.ts';
import { buildSpaceTimeFigure } from './diagram.ts';
import { buildLogsFigure } from './logs.ts';
import { type Figure, type FigureTheme, groupAt } from './mark.ts';
import { formatNotRaftWarning } from './not-raft.ts';
import { buildProcessTableFigure } from './processes.ts';
import { toMarkdownEventTable, toMermaidSequenceDiagram } from './sequence.ts';
import { estimateMaxTextWidth, type FigureInput } from './subject.ts';
import { figureToSvg } from './svg.ts';
import { figureToTikz } from './tikz.ts';

/** What a picture can show. */
export const FIGURE_BUILDERS = {
  cluster: withNotRaftWarning((subject) => withMargins(buildClusterFigure(subject))),
  /** A small protocol has no logs, but its processes remember something, too. */
  logs: withNotRaftWarning((subject) =>
    subject.name.isLesson === true ? buildProcessTableFigure(subject) : buildLogsFigure(subject),
  ),
  diagram: withNotRaftWarning(buildSpaceTimeFigure),
};
export type FigureName = keyof typeof FIGURE_BUILDERS;

/** Words beside a server may end at the edge, and a reader's font may be wider than the page's. */
function withMargins(figure: Figure): Figure {
  const margin = 6;
  return { ...figure, width: figure.width + 2 * margin, marks: [groupAt({ x: margin, y: 0 }, figure.marks)] };
}

/** Nobody may take a run with a broken rule for Raft, also where its picture stands alone. */
function withNotRaftWarning(draw: (subject: FigureInput) => Figure): (subject: FigureInput) => Figure {
  return (subject) => {
    const figure = draw(subject);
    const note = formatNotRaftWarning(subject);
    if (note === '') return figure;
    const mark = { kind: 'text', x: 16, y: figure.height + 12, text: note, size: 13, isStrong: true } as const;
    const width = Math.max(figure.width, estimateMaxTextWidth(note, 13) + 32);
    return { ...figure, width, height: figure.height + 24, marks: [...figure.marks, mark] };
  };
}

/** An election and some heartbeats: what leads to a moment, if nothing else is said. */
export const DEFAULT_FIGURE_SPAN_US = 500_000;

/** Where a stretch begins that leads to a moment: at a whole millisecond, so that it can be told. */
export function getSpanStartUs(atUs: number, spanUs = DEFAULT_FIGURE_SPAN_US): number {
  return Math.max(0, Math.floor((atUs - spanUs) / 1000) * 1000);
}

interface ExportOptions {
  readonly view: FigureName;
  readonly theme: FigureTheme;
}

/** The formats that are text, by the ending of a file. The last two tell a stretch in words, whatever the view. */
export const FIGURE_EXPORTERS = {
  svg: (subject, { view, theme }) => figureToSvg(FIGURE_BUILDERS[view](subject), theme),
  tex: (subject, { view }) => figureToTikz(FIGURE_BUILDERS[view](subject)),
  mmd: toMermaidSequenceDiagram,
  md: toMarkdownEventTable,
} satisfies { readonly [ending: string]: (subject: FigureInput, options: ExportOptions) => string };
export type ExportFormatName = keyof typeof FIGURE_EXPORTERS;
