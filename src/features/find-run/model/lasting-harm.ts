import { at } from '#base/assert.ts';
import { omit } from '#base/omit.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClusterPlacedAction, ClusterRun, ClusterSpec, FinishedOperation, World } from '#engine/cluster/types.ts';
import { RECOVERY_LIMIT_IN_TIMEOUTS } from '#engine/safety/healing.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionStep } from '#engine/simulation/actions.ts';
import { SCRIPTED_CLIENT_ADDRESS } from '#languages/driver/model/run-driver.ts';
import { membersOf, type ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import type { ClientVisibleHarm } from './moves.ts';

type LastingHarm = Extract<ClientVisibleHarm, { readonly kind: 'standstill' | 'leftOut' }>;

/**
 * How many trials to run from a state, each with different timeouts and commands, and for how many election timeouts.
 */
interface Effort {
  readonly tries: number;
  readonly timeouts: number;
}

/** The quick check is enough while minimising a run; the thorough one must pass before a run is shown. */
export const QUICK_STALL_CHECK: Effort = { tries: 3, timeouts: RECOVERY_LIMIT_IN_TIMEOUTS };
export const THOROUGH_STALL_CHECK: Effort = { tries: 16, timeouts: 100 };

/**
 * Detects that a broken rule has permanently stalled the cluster or excluded servers, although all servers are up and
 * connected and a client sends commands. Null unless every trial ends the same way while correct Raft always recovers,
 * both from this state and after the same faults. Otherwise the cause would be bad luck, not the rule. A custom rule
 * must also cope with servers that stay down, as far as Raft does.
 */
export function detectPermanentStall(spec: ClusterSpec, world: World, { tries, timeouts }: Effort): LastingHarm | null {
  const isDown = world.hosts.some(({ up }) => !up);
  if ((isDown && spec.rules === undefined) || world.links.some(({ cut }) => cut)) return null;
  const harm = classifyTrial(runTrial(spec, world, 0, timeouts));
  if (harm === null) return null;
  const all = Array.from({ length: tries }, (_, index) => index);
  const endsAlike = (trialIndex: number): boolean =>
    JSON.stringify(classifyTrial(runTrial(spec, world, trialIndex, timeouts))) === JSON.stringify(harm);
  if (!all.slice(1).every(endsAlike)) return null;
  const correctSpec = { ...omit(spec, 'rules'), broken: [] };
  const correctRun = openClusterRun(correctSpec);
  while (correctRun.step < world.step && correctRun.advance());
  const recovers = (start: World): boolean =>
    all.every(
      (trialIndex) => runTrial(correctSpec, start, trialIndex, 2 * RECOVERY_LIMIT_IN_TIMEOUTS).behind?.length === 0,
    );

  return recovers(world) && recovers(correctRun.world()) ? harm : null;
}

/** A cheap first test: whether one trial from this state leaves the cluster or a server behind. */
export function seemsStalled(spec: ClusterSpec, world: World): boolean {
  return classifyTrial(runTrial(spec, world, 0, QUICK_STALL_CHECK.timeouts)) !== null;
}

/** Returns client commands that make the stall visible when the run is continued from this state. */
export function createCommandsThatShowStall(spec: ClusterSpec, world: World): readonly ClusterPlacedAction[] {
  return runTrial(spec, world, 0, RECOVERY_LIMIT_IN_TIMEOUTS).commands;
}

function classifyTrial({ hasCommitted, behind }: TrialResult): LastingHarm | null {
  if (!hasCommitted) return { kind: 'standstill' };
  return behind === null || behind.length === 0 ? null : { kind: 'leftOut', servers: behind };
}

/** The outcome of one trial in which a client sends commands. */
interface TrialResult {
  /** Whether the highest commit index has increased. */
  readonly hasCommitted: boolean;
  /** The members that lack the first acknowledged command. Null if no command was acknowledged. */
  readonly behind: readonly ServerId[] | null;
  readonly commands: readonly ClusterPlacedAction[];
}

/**
 * The maximum gaps between commands, in election timeouts. Some clusters progress only with frequent commands, others
 * only with rare ones.
 */
const COMMAND_GAPS = [4, 1, 12, 0.25];

/**
 * Runs one trial. The client sends each command to the leader of the latest term, regardless of the other servers'
 * terms.
 */
function runTrial(spec: ClusterSpec, world: World, index: number, timeouts: number): TrialResult {
  const run = openClusterRun({ ...spec, actions: [] }, index === 0 ? world : perturbTimers(world, spec, index));
  const { highUs } = spec.electionTimeout;
  const dice = new RandomStream(index, 1);
  const gapUs = Math.floor(at(COMMAND_GAPS, index % COMMAND_GAPS.length) * highUs);
  const endUs = run.nowUs + timeouts * highUs;

  const committed = findMostCommittedServer(run).commitIndex;
  const { state } = run.host(SCRIPTED_CLIENT_ADDRESS);
  const requestsBefore = state.kind === 'client' ? state.requestCount : 0;

  const commands: ClusterPlacedAction[] = [];
  let confirmed: FinishedOperation | null = null;
  // Round to whole milliseconds, which are readable in a scenario file.
  const after = (us: number): number => Math.ceil((us + dice.between(1, gapUs)) / 1000) * 1000;
  for (let atUs = after(run.nowUs); atUs < endUs; atUs = after(atUs)) {
    while (run.advance(atUs - 1));
    confirmed ??= findFirstAcknowledged(run, requestsBefore);
    if (confirmed !== null && listServersMissingEntry(run, confirmed, spec).length === 0) break;

    const server = findCurrentLeader(run)?.raft.id ?? dice.between(1, spec.servers);
    const operation = { kind: 'set', key: 'x', value: commands.length + 1 } as const;
    const action = { do: 'tell', address: SCRIPTED_CLIENT_ADDRESS, order: { operation, server } } as const;
    commands.push({ place: { atUs }, action });
    runActionStep(run, action, atUs);
  }

  const hasCommitted = findMostCommittedServer(run).commitIndex > committed;
  return { hasCommitted, behind: confirmed && listServersMissingEntry(run, confirmed, spec), commands };
}

function findMostCommittedServer(run: ClusterRun): Server {
  return listRaftStates(run).reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
}

function findFirstAcknowledged(run: ClusterRun, requestsBefore: number): FinishedOperation | null {
  const { state } = run.host(SCRIPTED_CLIENT_ADDRESS);
  if (state.kind !== 'client') return null;
  return state.finished.toArray().find(({ request, outcome }) => request > requestsBefore && outcome === 'ok') ?? null;
}

/** Where the user decides how far followers commit, storing the entry is not enough: they must also commit it. */
function listServersMissingEntry(
  run: ClusterRun,
  { index, term }: FinishedOperation,
  { rules }: ClusterSpec,
): readonly ServerId[] {
  const members = membersOf(findMostCommittedServer(run).configuration);
  const mustCommit = rules?.followerCommit !== undefined;
  return listRaftStates(run)
    .filter(({ id }) => members.includes(id) && run.host(id).up)
    .filter(
      ({ log, commitIndex }) =>
        (log.baseIndex < index && log.termAt(index) !== term) || (mustCommit && commitIndex < index),
    )
    .map(({ id }) => id);
}

/**
 * Returns the state with different future random timeouts. If timeouts are not randomised, shifts the running timers
 * instead.
 */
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
