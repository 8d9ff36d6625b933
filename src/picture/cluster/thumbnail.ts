import { findMajorities } from '#analysis/majorities/majorities.ts';
import type { Majorities } from '#analysis/majorities/types.ts';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import type { Job } from '#base/job.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { triggerFromJson } from '#scenario/json/action-json.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, isSmallProtocol, type Scenario, type StopJson } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';
import { listScriptLines } from '#timeline/source-map.ts';
import { StopFinder } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { createFigureInput, type FigureInput } from '../figure-input.ts';
import { drawLogs, flattenLogsDrawing, omitColumns } from '../logs/logs.ts';
import { createTallyLayer } from '../logs/tallies.ts';
import { type FigureMark, omitMarks } from '../marks/mark.ts';
import { buildSpaceTimeFigure } from '../space-time/diagram.ts';
import { buildClusterFigure } from './cluster-figure.ts';

/** Draws a scene's key moment as a thumbnail. It omits counts, sentences and locks, which could reveal an answer. */

const TABLE_SIZE = { width: 460, height: 260 };
const CLUSTER_SIZE = { width: 520, height: 290 };
const DIAGRAM_WIDTH = 380;
const DIAGRAM_SPAN_US = 300_000;
const MAX_DIAGRAM_HOSTS = 5;
/** The ratings of a table whose tallies show something notable. Any other is rated by its number of different logs. */
const RATINGS = { brokenProof: 300, proof: 200, rivalsOrJoint: 100 };

interface Moment {
  readonly input: FigureInput;
  readonly stop: StopJson | undefined;
  readonly majorities: Majorities;
}

/** Lists the stops of a scene, or the ends of its script's lines. */
/** The limits of one batch of simulation. Batches keep a long run from blocking the page. */
const SIMULATION_BATCH = { atUs: 60 * US_PER_SECOND, maxSteps: 50 };

function* listMoments(scenario: Scenario, texts: Texts): Job<Moment[]> {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const stops = getStops(scenario).filter(({ figure }) => figure === undefined);
  const toMoment = (step: number, atUs: number, stop?: StopJson): Moment => ({
    input: createFigureInput(scenario, timeline, { step, atUs }, 0, texts),
    majorities: findMajorities(timeline, step, { sinceStep: Math.max(0, step - 1), requested: stop?.focus?.tally }),
    stop,
  });

  const moments: Moment[] = [];
  if (stops.length > 0) {
    const finder = new StopFinder(timeline, stops.map(triggerFromJson));
    while (finder.all().length < stops.length && timeline.extendTo(SIMULATION_BATCH) > 0) yield;

    for (const [position, { asked }] of simulateToLastStop(timeline, stops).entries()) {
      if (asked !== undefined) moments.push(toMoment(asked.step, asked.atUs, stops[position]));
      yield;
    }
    return moments;
  }

  for (const step of [0, ...listScriptLines(timeline.spec).map(({ lastStep }) => lastStep)]) {
    while (timeline.extendTo({ steps: step, maxSteps: SIMULATION_BATCH.maxSteps }) > 0) yield;
    moments.push(toMoment(step, timeline.index.atUs(step)));
    yield;
  }
  return moments;
}

/** Says how much a moment's table has to show: pairs and joint tallies most, then logs that differ. */
function rateTable({ input: { timeline, step }, majorities: { tallies, pair } }: Moment): number {
  if (pair?.isBroken === true) return RATINGS.brokenProof;
  if (pair !== null && pair.decisive.length > 0)
    return tallies[0]?.of === 'votes' ? RATINGS.rivalsOrJoint : RATINGS.proof;
  if (tallies.some(({ halves }) => halves.length > 1)) return RATINGS.rivalsOrJoint;

  const logs = listRaftStates(timeline.worldAt(step)).map(({ log }) => log);
  if (logs.every(({ lastIndex }) => lastIndex < 2)) return 0;
  return new Set(logs.map(({ baseIndex, lastIndex, lastTerm }) => `${baseIndex} ${lastIndex} ${lastTerm}`)).size;
}

function hasTwoLeadersApart({ input: { timeline, step } }: Moment): boolean {
  const world = timeline.worldAt(step);
  const leaders = listRaftStates(world).filter(({ role }) => role === 'leader');
  return leaders.length > 1 && world.links.some(({ cut }) => cut);
}

export function* drawThumbnail(scenario: Scenario, texts: Texts): Job<FigureMark[]> {
  const moments = yield* listMoments(scenario, texts);
  const opening = moments.find(({ stop }) => stop?.question !== undefined) ?? moments[0];
  if (opening === undefined) return [];

  if (isSmallProtocol(scenario)) {
    // Small protocols all look alike as a cluster.
    const { timeline, step } = opening.input;
    const fitsDiagram = timeline.worldAt(step).hosts.length <= MAX_DIAGRAM_HOSTS && step > 2;
    return fitsDiagram ? drawDiagram(opening.input) : drawCluster(opening.input);
  }

  const timed = moments.findLast(({ stop }) => stop?.focus?.view === 'spacetime')?.input;
  if (timed !== undefined)
    return drawDiagram({ ...timed, fromUs: Math.max(0, timed.atUs - DIAGRAM_SPAN_US), keptMessages: [] });

  const ratings = moments.map(rateTable);
  const divided = Math.max(...ratings) < RATINGS.rivalsOrJoint ? moments.find(hasTwoLeadersApart) : undefined;
  if (divided !== undefined) return drawCluster(divided.input);

  const best = moments[ratings.indexOf(Math.max(1, ...ratings))];
  return best === undefined ? drawCluster(opening.input) : drawTable(best);
}

function drawDiagram(input: FigureInput): FigureMark[] {
  return omitFinePrint(buildSpaceTimeFigure({ ...input, room: DIAGRAM_WIDTH }).marks);
}

function drawCluster(input: FigureInput): FigureMark[] {
  return omitFinePrint(buildClusterFigure(input, CLUSTER_SIZE).marks);
}

function drawTable({ input, majorities }: Moment): FigureMark[] {
  const world = input.timeline.worldAt(input.step);
  const tallies = createTallyLayer(majorities, { ...input, reserved: 0, isLimited: false });
  const columns = omitColumns(['role', 'term', 'votedFor', 'commitIndex', 'state']);
  const options = {
    ...input,
    world,
    fullestWorld: world,
    tallies,
    columns,
    isWhole: true,
    hidden: { ...NOTHING_HIDDEN, commitment: true },
  };
  return omitFinePrint(flattenLogsDrawing(drawLogs(options, TABLE_SIZE)));
}

/** Removes the notes, and all text but that in the cells, which alone is large enough to read. */
function omitFinePrint(marks: readonly FigureMark[]): FigureMark[] {
  return omitMarks(marks, ({ kind, className = '' }) =>
    kind === 'text' ? !className.startsWith('entry-') : /ring-note|callout|focused-index|name-badge/.test(className),
  );
}
