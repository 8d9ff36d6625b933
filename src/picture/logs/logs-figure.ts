import type { FigureInput } from '../figure-input.ts';
import type { Figure } from '../marks/mark.ts';
import { formatFigureTitle } from '../svg/title.ts';
import { NO_TALLIES } from './grid-requirements.ts';
import { listLogRows } from './log-facts.ts';
import { drawLogs, flattenLogsDrawing, requestColumns } from './logs.ts';
import type { TableLayers } from './table-types.ts';
import { measureExtraTallyWidth } from './tally-area.ts';

const EXPORTED_COLUMN_WIDTH = 66;
const MARGIN = 14;
/** Approximate width of the columns beside the logs. */
const SIDE_COLUMNS_WIDTH = 325;

/** Builds a standalone figure of the server table. Keeps role and term, since no cluster is shown beside it. */
export function buildLogsFigure(subject: FigureInput & TableLayers): Figure {
  const { timeline, step, texts, room = 660, table = {}, tallies = NO_TALLIES } = subject;
  const twins = Object.values(subject.recording ?? {}).map((moment) => timeline.worldAt(moment.step));
  const world = timeline.worldAt(step);
  const longest = Math.max(4, ...[world, ...twins].flatMap(listLogRows).map(({ member }) => member.raft.log.lastIndex));
  const talliesWidth = measureExtraTallyWidth(tallies);
  const size = {
    width:
      SIDE_COLUMNS_WIDTH +
      talliesWidth +
      (subject.history?.measureSessions(Infinity) ?? 0) +
      Math.min(room, longest * EXPORTED_COLUMN_WIDTH),
    height: Infinity,
  };
  const columns = { role: true, term: true, votedFor: false, ...requestColumns(table.columns) };
  const isNeutral = table.cells === 'neutral';
  // A still figure is laid out like a scene of one moment, without columns for later entries.
  const isStill = twins.length === 0 && listLogRows(world).some(({ member }) => member.raft.log.lastIndex > 0);
  const still = { fullestWorld: world, tallies: subject.tallies && { ...subject.tallies, reserved: tallies.shown } };
  const options = { ...subject, ...(isStill && still), world, twins, isWhole: true, columns, isNeutral };
  const picture = drawLogs(options, size);
  return {
    title: formatFigureTitle(texts.logs.grid, subject),
    width: size.width + 2 * MARGIN,
    height: picture.grid.height + MARGIN,
    marks: [{ kind: 'group', x: MARGIN, y: MARGIN / 2, marks: flattenLogsDrawing(picture) }],
  };
}
