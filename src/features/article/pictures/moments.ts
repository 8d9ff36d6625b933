import type { Address } from '#engine/simulation/types.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { type ClusterLayout, getHostPosition, layOutCluster } from '#picture/cluster/cluster-layout.ts';
import { getElectionTimerRemainingUs, TIMER_ARC_RADIUS } from '#picture/cluster/hosts.ts';
import { SERVER_RADIUS } from '#picture/cluster/ring.ts';
import { createFigureInput, type FigureInput, listLaneAddresses } from '#picture/figure-input.ts';
import { interpolatePoint, type Point, polarToPoint, type Size } from '#picture/layout/point.ts';
import { describeHistory } from '#picture/logs/describe-history.ts';
import { drawLogs, flattenLogsDrawing } from '#picture/logs/logs.ts';
import type { LogViewOptions } from '#picture/logs/table-types.ts';
import { type Figure, groupAt, labelAt, omitMarks } from '#picture/marks/mark.ts';
import { createTableLayers } from '#picture/moment-layers.ts';
import { flattenRequest } from '#picture/requests/row-marks.ts';
import { drawLaneLabel, drawSpaceTimeDiagram } from '#picture/space-time/diagram.ts';
import { createSpaceTimeGeometry } from '#picture/space-time/layout.ts';
import { drawRequestLanes } from '#picture/space-time/request-lanes.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { en } from '#texts/en/index.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import type { Pace } from '#timeline/playback/speed-limits.ts';
import { getMoment } from '../figure-run.ts';
import { evaluate, type FigureRun, findDrag, runFigure } from '../model/figure.ts';
import type { DragControl, MomentsPicture } from '../model/figure-file.ts';
import { drawChip } from './chip.ts';
import { PANEL_WIDTH, type Panel } from './panel.ts';

export function drawTablePanel(input: FigureInput, options: Partial<LogViewOptions> = {}): Figure {
  const { timeline, step, texts } = input;
  const world = timeline.worldAt(step);
  const size = { width: PANEL_WIDTH, height: 100 + 30 * timeline.spec.servers };
  const columns = { role: false, term: false, votedFor: false, state: false, ...options.columns };
  const drawing = drawLogs({ ...input, world, isWhole: true, ...options, columns }, size);
  return { title: texts.logs.grid, ...size, marks: flattenLogsDrawing(drawing) };
}

/** The classes of marks that the article never explains, and of those that show what is committed. */
const UNEXPLAINED_MARKS = /\boctagon\b/;
const COMMIT_MARKS = /commitIndex|commit-bar/;
const HEADING_HEIGHT = 28;
/** The space below a table in which copies are counted. */
const COUNTS_HEIGHT = 55;

/** Draws rings, tables and bars. While the figure plays, each panel runs up to its own moment and waits there. */
export function drawMoments(run: FigureRun, { panels }: MomentsPicture, playedMs: number, pace?: Pace): Panel[] {
  const drag = findDrag(run);
  const size = getRingSize(panels.length);
  return panels.map(({ draws, heading, atMs = Infinity, sets }, index) => {
    const shown = sets === undefined ? run : runFigure(run.file, run.setting, sets);
    const input = getInput(shown, Math.min(atMs, playedMs));
    const painters = {
      ring: () => drawRing({ ...input, pace: playedMs < atMs ? pace : undefined }, size),
      table: () => drawTable(shown, input),
      bars: () => drawBars(input),
    };
    const figure = painters[draws]();
    const handle = index === 0 && drag !== null ? locateHandle(input, size, drag) : undefined;
    if (heading === undefined) return { ...figure, handle };
    return {
      ...figure,
      title: heading,
      height: figure.height + HEADING_HEIGHT,
      marks: [labelAt({ x: PANEL_WIDTH / 2, y: 14 }, heading, 14), groupAt({ x: 0, y: HEADING_HEIGHT }, figure.marks)],
      handle: handle && { x: handle.x, y: handle.y + HEADING_HEIGHT },
    };
  });
}

function getInput(run: FigureRun, atMs: number): FigureInput {
  const { shows = [] } = run.file.figure;
  const omits = (['votes', 'terms'] as const).filter((mark) => !shows.includes(mark));
  // The figure with a partition lets the reader find out that it takes a majority.
  return {
    ...createFigureInput(run.scenario, run.timeline, getMoment(run, atMs), 0, en),
    omits: [...omits, 'majority'],
  };
}

/** Returns the size of each ring in a figure with this many panels, so that all fit on a phone together. */
function getRingSize(panels: number): Size {
  return { width: PANEL_WIDTH, height: [320, 240][panels - 1] ?? 190 };
}

function drawRing(input: FigureInput, size: Size): Figure {
  return omitClasses(buildClusterFigure(input, size), UNEXPLAINED_MARKS);
}

function layOutRing(input: FigureInput, size: Size): ClusterLayout {
  const { hosts, links } = input.timeline.worldAt(input.step);
  const addresses = hosts.map(({ address }) => address);
  return layOutCluster(addresses, links, size);
}

function drawTable({ file, timeline }: FigureRun, input: FigureInput): Figure {
  const showsCommits = file.figure.shows?.includes('commits') === true;
  const hasTallies = file.figure.shows?.includes('tallies') === true;
  const hasHistory = file.figure.shows?.includes('history') === true;
  const last = { step: timeline.steps, atUs: timeline.endUs };
  const view = deriveMomentView({ ...input, topic: { kind: 'run' } });
  const { history, tallies } = createTableLayers(view, { ...input, reservedColumns: 2 });

  const table = drawTablePanel(input, {
    // As in a recording, the columns have their final width from the start.
    recording: { last, longest: last },
    twins: [timeline.worldAt(0), timeline.worldAt(last.step)],
    ...((hasTallies || hasHistory) && { fullestWorld: timeline.worldAt(last.step) }),
    isNeutral: !showsCommits,
    columns: { progress: false, ...((hasTallies || hasHistory) && { commitIndex: false, sessions: hasHistory }) },
    history: hasHistory ? history : undefined,
    tallies: hasTallies ? tallies : undefined,
  });
  return showsCommits ? table : { ...omitClasses(table, COMMIT_MARKS), height: table.height - COUNTS_HEIGHT };
}

const BAR_LANE_HEIGHT = 60;

function drawBars(input: FigureInput): Figure {
  const { timeline, step, atUs, name, texts } = input;
  const addresses = listLaneAddresses(input);
  const size = { width: PANEL_WIDTH, height: (addresses.length + 1) * BAR_LANE_HEIGHT };
  const frame = createSpaceTimeGeometry({ ...size, width: PANEL_WIDTH - 2 }, addresses, {
    fromUs: 0,
    spanUs: Math.max(1, atUs),
  });
  const range = { fromStep: 0, toStep: step, passages: listMessageTransits(timeline, 0, step) };

  const { marks, labels, requests } = drawSpaceTimeDiagram({ ...input, keptMessages: [] }, frame, range);
  const rows = drawRequestLanes(input, frame, requests).map(flattenRequest);
  const names = addresses.map((address) => drawLaneLabel(frame, address, name(address)));
  return describeHistory({ title: texts.shell.spaceTime, ...size, marks: [...marks, ...labels, ...rows, ...names] });
}

function omitClasses(figure: Figure, classes: RegExp): Figure {
  return { ...figure, marks: omitMarks(figure.marks, ({ className = '' }) => classes.test(className)) };
}

/** Returns the position of a drag handle: at the end of a server's timer arc, or on the cut between two neighbours. */
function locateHandle(input: FigureInput, size: Size, { server, value }: DragControl): Point {
  const { timeline, step, atUs } = input;
  const layout = layOutRing(input, size);
  if (server === undefined)
    return interpolatePoint(getHostPosition(layout, value), getHostPosition(layout, value + 1), 0.5);
  const remainingUs = getElectionTimerRemainingUs(timeline.worldAt(step), layout.hostIndex.get(server) ?? 0, atUs);
  const angle = 2 * Math.PI * (remainingUs / timeline.spec.electionTimeout.highUs - 0.25);
  return polarToPoint(getHostPosition(layout, server), TIMER_ARC_RADIUS * layout.ring.scale, angle);
}

const TOY_SIZE = getRingSize(1);

/** Draws the opening cluster, in which each server shows the value that it has instead of its term. */
export function drawToy(run: FigureRun, atMs: number, pace?: Pace): Panel {
  const input = getInput(run, atMs);
  const layout = layOutRing(input, TOY_SIZE);
  const ring = drawRing({ ...input, pace, omits: ['terms', 'timers'] }, TOY_SIZE);
  const values = layout.servers.flatMap((server) => {
    const { x, y } = getHostPosition(layout, server);
    const value = evaluate(run, `S${server}.machine["x"]`, input.step);
    return value === null
      ? []
      : drawChip({ x, y: y + (SERVER_RADIUS - 4) * layout.ring.scale }, `x=${value}`, { size: 15 });
  });
  return { ...ring, marks: [...ring.marks, ...values] };
}

export function listToyServers(run: FigureRun): (Point & { readonly server: Address })[] {
  const layout = layOutRing(getInput(run, 0), TOY_SIZE);
  return layout.servers.map((server) => ({ server, ...getHostPosition(layout, server) }));
}
