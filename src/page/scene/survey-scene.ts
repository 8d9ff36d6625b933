import type { RunStop } from '#analysis/questions/answer.ts';
import { locateStops, type StopPositions } from '#analysis/questions/locate-stops.ts';
import { at } from '#base/assert.ts';
import { listIdleClients, listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { countRequestRows } from '#picture/requests/row-count.ts';
import type { SimulationLimit, Timeline } from '#timeline/timeline.ts';

/** Looks through a whole scene ahead of the reader, so that its layout can be chosen once. */

/** The part of the picture that a scene is about. */
export type SceneSubject = 'cluster' | 'logs' | 'both';

export interface SceneSurvey {
  /** A copy of the run. Extending the original would let the panes show events that the reader has not reached. */
  readonly run: Timeline;
  readonly stops: readonly RunStop[];
  readonly positions: readonly StopPositions[];
  readonly subject: SceneSubject;
  /** The length of the longest log at any stop. */
  readonly entries: number;
  /** The moment for which the table reserves its columns. */
  readonly fullestWorld: World;
  /** The last of `worlds` in which a log has `entries` entries. Unlike `fullestWorld`, its length is not capped. */
  readonly longestWorld: World;
  /** The moments of all stops and answers. */
  readonly worlds: readonly World[];
  readonly idleClients: readonly Address[];
  /** The number of rows that the clients' requests can use. */
  readonly requestRows: number;
}

/** The most entries for which a scene's table reserves columns. More would cost the first ones their commands. */
const MAX_RESERVED_ENTRIES = 8;
/** A ring of this many servers is easy to read even if it is small. */
const SMALL_CLUSTER_SIZE = 3;
const STEPS_PER_CHECK = 100;

function countEntries(world: World): number {
  return Math.max(0, ...listRaftStates(world).map(({ log }) => log.lastIndex));
}

/**
 * Decides whether a scene is about the cluster, the logs or both. `lengths` has the length of the longest log at each
 * moment of the scene.
 */
function chooseSubject(stops: readonly RunStop[], servers: number, lengths: readonly number[]): SceneSubject {
  const entries = Math.max(...lengths);
  if (entries === 0) return 'cluster';
  if (lengths.filter((length) => length > 0).length < lengths.length / 2) return 'both';
  if (servers <= SMALL_CLUSTER_SIZE || entries > MAX_RESERVED_ENTRIES) return 'logs';

  // The first question sets the topic. Those that are answered by tapping ask who can win or what is safe.
  const first = stops.find(({ question }) => question !== undefined);
  const asksAboutEntries = first?.focus?.entries !== undefined || stops.some(({ tap }) => tap !== undefined);
  return asksAboutEntries ? 'logs' : 'both';
}

/** Simulates a scene to find out what its picture needs. One that goes on beyond `until` is judged by its beginning. */
export function surveyScene(timeline: Timeline, stops: readonly RunStop[], until: SimulationLimit): SceneSurvey {
  const run = timeline.branchWithActionList(timeline.steps, timeline.spec.actions);
  const limit = { ...until, maxSteps: STEPS_PER_CHECK };
  let positions = locateStops(run, stops);
  while (!positions.every(({ asked, decided }) => asked && decided) && run.extendTo(limit) > 0)
    positions = locateStops(run, stops);

  const steps = positions.flatMap(({ asked, decided }) => [asked?.step ?? run.steps, decided?.step ?? run.steps]);
  const worlds = [...new Set([0, ...steps])].sort((a, b) => a - b).map((step) => run.worldAt(step));
  const lastWorld = at(worlds, worlds.length - 1);
  const lengths = worlds.map(countEntries);
  const entries = Math.max(...lengths);
  const reserved = Math.max(...lengths.filter((length) => length <= MAX_RESERVED_ENTRIES));
  const fullestWorld = worlds[lengths.lastIndexOf(reserved)] ?? at(worlds, 0);
  const longestWorld = at(worlds, lengths.lastIndexOf(entries));

  const subject = chooseSubject(stops, listRaftStates(lastWorld).length, lengths);
  const idleClients = listIdleClients(lastWorld);
  const requestRows = countRequestRows(lastWorld);
  return { run, stops, positions, subject, entries, fullestWorld, longestWorld, worlds, idleClients, requestRows };
}
