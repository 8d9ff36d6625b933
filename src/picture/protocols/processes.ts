import { formatFixedMs } from '#base/time.ts';
import type { ClusterHost, World } from '#engine/cluster/types.ts';
import { takesPart } from '#engine/protocols/process-state.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import type { FigureInput } from '../figure-input.ts';
import { FontSize } from '../layout/font-size.ts';
import { estimateMaxTextWidth } from '../layout/text-metrics.ts';
import type { Figure, FigureMark } from '../marks/mark.ts';
import { formatFigureTitle } from '../svg/title.ts';
import { readProcessClock } from './clock-chart.ts';

const MARGIN = 16;
const HEADER_HEIGHT = 30;
const ROW_HEIGHT = 32;
const COLUMN_GAP = 26;
const FONT_SIZE = FontSize.body;

/** A table column: its header and its cell in each row. */
interface Column {
  readonly head: string;
  readonly cells: readonly string[];
}

/** Draws the state of each process of a small protocol as a table. */
export function buildProcessTableFigure(subject: FigureInput): Figure {
  const { texts } = subject;
  const { columns } = buildProcessTable(subject);
  const rows = columns[0]?.cells.length ?? 0;
  const height = HEADER_HEIGHT + rows * ROW_HEIGHT + 10;

  let x = MARGIN;
  const marks = columns.flatMap(({ head, cells }, column): FigureMark[] => {
    const left = x;
    x +=
      Math.max(
        estimateMaxTextWidth(head, FontSize.caption),
        ...cells.map((cell) => estimateMaxTextWidth(cell, FONT_SIZE + 1)),
      ) + COLUMN_GAP;
    return [
      { kind: 'text', x: left, y: HEADER_HEIGHT - 11, text: head, size: FontSize.caption, ink: 'text-2' },
      ...cells.map((cell, row): FigureMark => {
        const y = HEADER_HEIGHT + row * ROW_HEIGHT + 21;
        return { kind: 'text', x: left, y, text: cell, size: FONT_SIZE, isStrong: column === 0 };
      }),
    ];
  });

  const width = x - COLUMN_GAP + MARGIN;
  const lines = Array.from({ length: rows + 1 }, (_, row): FigureMark => {
    const points = [MARGIN, width - MARGIN].map((end) => ({ x: end, y: HEADER_HEIGHT + row * ROW_HEIGHT }));
    return { kind: 'line', points, stroke: row === 0 ? 'line-strong' : 'line', thickness: 1 };
  });

  const title = formatFigureTitle(texts.protocols.processes, subject);
  return { title, width, height, marks: [...lines, ...marks] };
}

/** Builds the process table for both the page and exported figures. The first column holds the names. */
export function buildProcessTable({
  timeline,
  step,
  atUs,
  name,
  texts,
}: Pick<FigureInput, 'timeline' | 'step' | 'atUs' | 'name' | 'texts'>) {
  const { protocols, common } = texts;
  const processes = listProcessRows(timeline.worldAt(step), texts, name);
  const clocks = processes.flatMap(({ host }) => readProcessClock(host, atUs) ?? []);

  const names = processes.map(({ host: { address, up }, leads }) => {
    const state = up ? leads && protocols.coordinates : protocols.down;
    return state === false ? name(address) : `${name(address)}${common.signs.part}${state}`;
  });
  const times = clocks.map((us) => protocols.time(formatFixedMs(us)));

  const columns: Column[] = [
    { head: protocols.process, cells: names },
    ...(clocks.length > 0 ? [{ head: protocols.clock, cells: times }] : []),
    ...listColumnHeaders(processes).map((head) => ({
      head,
      cells: processes.map(({ host, fields }) => (host.up && fields.get(head)) || protocols.nothing),
    })),
  ];
  return { hosts: processes.map(({ host }) => host), columns };
}

/** The displayed state of one small protocol process. */
interface ProcessRow {
  readonly host: ClusterHost;
  readonly leads: boolean;
  /** Formatted values, keyed by column header. */
  readonly fields: ReadonlyMap<string, string>;
}

/** Lists the processes, except for the unoccupied positions of an identifier ring. */
function listProcessRows({ hosts }: World, texts: Texts, name: HostNamer): ProcessRow[] {
  return hosts.flatMap((host) => {
    if (host.state.kind !== 'process') return [];
    const { values, leads } = host.state;
    if (!takesPart(values)) return [];

    const fields = getProtocolFormatters().formatProcessFields(values, { name, texts });
    return [{ host, leads, fields: new Map(fields) }];
  });
}

/** Returns the headers of the columns that have a value for at least one process. */
function listColumnHeaders(processes: readonly ProcessRow[]): string[] {
  const heads = [...(processes[0]?.fields.keys() ?? [])];
  return heads.filter((head) => processes.some(({ fields }) => fields.get(head)));
}
