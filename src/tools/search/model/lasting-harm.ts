import { at } from '../../../base/assert.ts';
import { openClusterRun } from '../../../engine/cluster/cluster.ts';
import { findCurrentLeader } from '../../../engine/cluster/leader.ts';
import type {
  ClusterPlacedAction,
  ClusterRun,
  ClusterSpec,
  FinishedOperation,
  World,
} from '../../../engine/cluster/types.ts';
import { RECOVERY_LIMIT_IN_TIMEOUTS } from '../../../engine/safety/healing.ts';
import { RandomStream } from '../../../engine/safety/swarm/random-stream.ts';
import { runActionStep } from '../../../engine/simulation/actions.ts';
import { membersOf, type ServerId } from '../../../raft/configuration.ts';
import type { Server } from '../../../raft/server.ts';
import { SCRIPTED_CLIENT_ADDRESS } from './leader-succession.ts';
import type { ClientVisibleHarm } from './moves.ts';

type LastingHarm = Extract<ClientVisibleHarm, { readonly kind: 'standstill' | 'leftOut' }>;

/** How often a moment is played on, each time with other timeouts and commands, and for how many election timeouts. */
interface Effort {
  readonly tries: number;
  readonly timeouts: number;
}

/** Enough to make a run short, and what has to hold before a run is shown. */
export const QUICK_STALL_CHECK: Effort = { tries: 3, timeouts: RECOVERY_LIMIT_IN_TIMEOUTS };
export const THOROUGH_STALL_CHECK: Effort = { tries: 16, timeouts: 100 };

/**
 * What a broken rule has cost for good after this step of the run of `spec`, although all servers run and reach each other and
 * a client sends commands. Null unless every try ends in the same way, and none does so with the rules kept: neither from
 * this moment on, nor with the same faults from the start. Else it would be bad luck that costs this, and not the rule.
 */
export function detectPermanentStall(spec: ClusterSpec, world: World, { tries, timeouts }: Effort): LastingHarm | null {
  if (world.hosts.some(({ up }) => !up) || world.links.some(({ cut }) => cut)) return null;
  const harm = classifyTrial(runTrial(spec, world, 0, timeouts));
  if (harm === null) return null;
  const all = Array.from({ length: tries }, (_, nth) => nth);
  const endsAlike = (nth: number): boolean =>
    JSON.stringify(classifyTrial(runTrial(spec, world, nth, timeouts))) === JSON.stringify(harm);
  if (!all.slice(1).every(endsAlike)) return null;
  const correctSpec = { ...spec, broken: [] };
  const correctRun = openClusterRun(correctSpec);
  while (correctRun.step < world.step && correctRun.advance());
  const recovers = (start: World): boolean =>
    all.every((nth) => runTrial(correctSpec, start, nth, 2 * RECOVERY_LIMIT_IN_TIMEOUTS).behind?.length === 0);
  return recovers(world) && recovers(correctRun.world()) ? harm : null;
}

/** Commands after this moment, with which the harm shows when somebody plays the run on. */
export function createCommandsThatShowStall(spec: ClusterSpec, world: World): readonly ClusterPlacedAction[] {
  return runTrial(spec, world, 0, RECOVERY_LIMIT_IN_TIMEOUTS).commands;
}

function classifyTrial({ hasCommitted, behind }: TrialResult): LastingHarm | null {
  if (!hasCommitted) return { kind: 'standstill' };
  return behind === null || behind.length === 0 ? null : { kind: 'leftOut', servers: behind };
}

/** What became of a cluster whose client sent commands. */
interface TrialResult {
  /** Whether any server has committed more than any had before. */
  readonly hasCommitted: boolean;
  /** The members that lack the first command that was confirmed to the client. Null if none was confirmed. */
  readonly behind: readonly ServerId[] | null;
  readonly commands: readonly ClusterPlacedAction[];
}

/** Up to how many election timeouts lie between two commands. Some clusters get on only with many, others only with few. */
const COMMAND_GAPS = [4, 1, 12, 0.25];

/** The client sends each command to the server that leads in the newest term, whatever the terms of the others are. */
function runTrial(spec: ClusterSpec, world: World, nth: number, timeouts: number): TrialResult {
  const run = openClusterRun({ ...spec, actions: [] }, nth === 0 ? world : perturbTimers(world, spec, nth));
  const { highUs } = spec.electionTimeout;
  const dice = new RandomStream(nth, 1);
  const gapUs = Math.floor(at(COMMAND_GAPS, nth % COMMAND_GAPS.length) * highUs);
  const endUs = run.nowUs + timeouts * highUs;
  const committed = findMostCommittedServer(run).commitIndex;
  const { state } = run.host(SCRIPTED_CLIENT_ADDRESS);
  const requestsBefore = state.kind === 'client' ? state.requestCount : 0;
  const commands: ClusterPlacedAction[] = [];
  let confirmed: FinishedOperation | null = null;
  // Whole milliseconds read well in a scenario.
  const after = (us: number): number => Math.ceil((us + dice.between(1, gapUs)) / 1000) * 1000;
  for (let atUs = after(run.nowUs); atUs < endUs; atUs = after(atUs)) {
    while (run.advance(atUs - 1));
    confirmed ??= findFirstAcknowledged(run, requestsBefore);
    if (confirmed !== null && listServersMissingEntry(run, confirmed).length === 0) break;
    const server = findCurrentLeader(run)?.raft.id ?? dice.between(1, spec.servers);
    const operation = { kind: 'set', key: 'x', value: commands.length + 1 } as const;
    const action = { do: 'tell', address: SCRIPTED_CLIENT_ADDRESS, order: { operation, server } } as const;
    commands.push({ place: { atUs }, action });
    runActionStep(run, action, atUs);
  }
  const hasCommitted = findMostCommittedServer(run).commitIndex > committed;
  return { hasCommitted, behind: confirmed && listServersMissingEntry(run, confirmed), commands };
}

function listServers({ hosts }: ClusterRun): readonly Server[] {
  return hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
}

/** The server that has committed most. */
function findMostCommittedServer(run: ClusterRun): Server {
  return listServers(run).reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
}

function findFirstAcknowledged(run: ClusterRun, requestsBefore: number): FinishedOperation | null {
  const { state } = run.host(SCRIPTED_CLIENT_ADDRESS);
  if (state.kind !== 'client') return null;
  return state.finished.toArray().find(({ request, outcome }) => request > requestsBefore && outcome === 'ok') ?? null;
}

function listServersMissingEntry(run: ClusterRun, { index, term }: FinishedOperation): readonly ServerId[] {
  const members = membersOf(findMostCommittedServer(run).configuration);
  return listServers(run)
    .filter(({ id, log }) => members.includes(id) && log.baseIndex < index && log.termAt(index) !== term)
    .map(({ id }) => id);
}

/** The same moment, after which other timeouts are drawn. Where all are equal, the running timers stand elsewhere instead. */
function perturbTimers(world: World, { electionTimeout }: ClusterSpec, seed: number): World {
  const dice = new RandomStream(seed);
  const { lowUs, highUs } = electionTimeout;
  const maxOffsetUs = lowUs === highUs ? highUs : 0;
  return {
    ...world,
    timerDueUs: world.timerDueUs.map((dueUs) => dueUs + dice.between(0, maxOffsetUs)),
    timerDraws: world.timerDraws.map((draws) => draws + seed * 1000),
  };
}
