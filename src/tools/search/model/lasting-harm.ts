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
import type { Harm } from './moves.ts';
import { CLIENT } from './reigns.ts';

type LastingHarm = Extract<Harm, { readonly kind: 'standstill' | 'leftOut' }>;

/** How often a moment is played on, each time with other timeouts and commands, and for how many election timeouts. */
interface Effort {
  readonly tries: number;
  readonly timeouts: number;
}

/** Enough to make a run short, and what has to hold before a run is shown. */
export const QUICK: Effort = { tries: 3, timeouts: RECOVERY_LIMIT_IN_TIMEOUTS };
export const THOROUGH: Effort = { tries: 16, timeouts: 100 };

/**
 * What a broken rule has cost for good after this step of the run of `spec`, although all servers run and reach each other and
 * a client sends commands. Null unless every try ends in the same way, and none does so with the rules kept: neither from
 * this moment on, nor with the same faults from the start. Else it would be bad luck that costs this, and not the rule.
 */
export function lastingHarm(spec: ClusterSpec, world: World, { tries, timeouts }: Effort): LastingHarm | null {
  if (world.hosts.some(({ up }) => !up) || world.links.some(({ cut }) => cut)) return null;
  const harm = harmIn(sendCommands(spec, world, 0, timeouts));
  if (harm === null) return null;
  const all = Array.from({ length: tries }, (_, nth) => nth);
  const endsAlike = (nth: number): boolean =>
    JSON.stringify(harmIn(sendCommands(spec, world, nth, timeouts))) === JSON.stringify(harm);
  if (!all.slice(1).every(endsAlike)) return null;
  const kept = { ...spec, broken: [] };
  const withRules = openClusterRun(kept);
  while (withRules.step < world.step && withRules.advance());
  const recovers = (start: World): boolean =>
    all.every((nth) => sendCommands(kept, start, nth, 2 * RECOVERY_LIMIT_IN_TIMEOUTS).behind?.length === 0);
  return recovers(world) && recovers(withRules.world()) ? harm : null;
}

/** Commands after this moment, with which the harm shows when somebody plays the run on. */
export function commandsAfter(spec: ClusterSpec, world: World): readonly ClusterPlacedAction[] {
  return sendCommands(spec, world, 0, RECOVERY_LIMIT_IN_TIMEOUTS).commands;
}

function harmIn({ hasCommitted, behind }: Try): LastingHarm | null {
  if (!hasCommitted) return { kind: 'standstill' };
  return behind === null || behind.length === 0 ? null : { kind: 'leftOut', servers: behind };
}

/** What became of a cluster whose client sent commands. */
interface Try {
  /** Whether any server has committed more than any had before. */
  readonly hasCommitted: boolean;
  /** The members that lack the first command that was confirmed to the client. Null if none was confirmed. */
  readonly behind: readonly ServerId[] | null;
  readonly commands: readonly ClusterPlacedAction[];
}

/** Up to how many election timeouts lie between two commands. Some clusters get on only with many, others only with few. */
const GAPS = [4, 1, 12, 0.25];

/** The client sends each command to the server that leads in the newest term, whatever the terms of the others are. */
function sendCommands(spec: ClusterSpec, world: World, nth: number, timeouts: number): Try {
  const run = openClusterRun({ ...spec, actions: [] }, nth === 0 ? world : withOtherTimers(world, spec, nth));
  const { highUs } = spec.electionTimeout;
  const dice = new RandomStream(nth, 1);
  const gapUs = Math.floor(at(GAPS, nth % GAPS.length) * highUs);
  const endUs = run.nowUs + timeouts * highUs;
  const committed = furthestIn(run).commitIndex;
  const { state } = run.host(CLIENT);
  const asked = state.kind === 'client' ? state.requestCount : 0;
  const commands: ClusterPlacedAction[] = [];
  let confirmed: FinishedOperation | null = null;
  // Whole milliseconds read well in a scenario.
  const after = (us: number): number => Math.ceil((us + dice.between(1, gapUs)) / 1000) * 1000;
  for (let atUs = after(run.nowUs); atUs < endUs; atUs = after(atUs)) {
    while (run.advance(atUs - 1));
    confirmed ??= firstConfirmed(run, asked);
    if (confirmed !== null && lacking(run, confirmed).length === 0) break;
    const server = findCurrentLeader(run)?.raft.id ?? dice.between(1, spec.servers);
    const operation = { kind: 'set', key: 'x', value: commands.length + 1 } as const;
    const action = { do: 'tell', address: CLIENT, order: { operation, server } } as const;
    commands.push({ place: { atUs }, action });
    runActionStep(run, action, atUs);
  }
  const hasCommitted = furthestIn(run).commitIndex > committed;
  return { hasCommitted, behind: confirmed && lacking(run, confirmed), commands };
}

function serversIn({ hosts }: ClusterRun): readonly Server[] {
  return hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft] : []));
}

/** The server that has committed most. */
function furthestIn(run: ClusterRun): Server {
  return serversIn(run).reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
}

function firstConfirmed(run: ClusterRun, asked: number): FinishedOperation | null {
  const { state } = run.host(CLIENT);
  if (state.kind !== 'client') return null;
  return state.finished.toArray().find(({ request, outcome }) => request > asked && outcome === 'ok') ?? null;
}

function lacking(run: ClusterRun, { index, term }: FinishedOperation): readonly ServerId[] {
  const members = membersOf(furthestIn(run).configuration);
  return serversIn(run)
    .filter(({ id, log }) => members.includes(id) && log.baseIndex < index && log.termAt(index) !== term)
    .map(({ id }) => id);
}

/** The same moment, after which other timeouts are drawn. Where all are equal, the running timers stand elsewhere instead. */
function withOtherTimers(world: World, { electionTimeout }: ClusterSpec, luck: number): World {
  const dice = new RandomStream(luck);
  const { lowUs, highUs } = electionTimeout;
  const mostUs = lowUs === highUs ? highUs : 0;
  return {
    ...world,
    timerDueUs: world.timerDueUs.map((dueUs) => dueUs + dice.between(0, mostUs)),
    timerDraws: world.timerDraws.map((draws) => draws + luck * 1000),
  };
}
