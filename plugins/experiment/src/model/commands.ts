import { findCurrentLeader } from '#engine/cluster/leader.ts';
import type { ClientMember, ClusterRun, ClusterSpec, FinishedOperation } from '#engine/cluster/types.ts';
import { runActionStep } from '#engine/simulation/actions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { advanceUntilNewLeader, crashLeaderAtRandomTime, openExperimentRun } from './elections.ts';
import type { ExperimentWorkload } from './settings.ts';

/** Submits a command, using the clients in round-robin order. */
function submitCommand(run: ClusterRun, spec: ClusterSpec, count: number, atUs: number, knowsLeader: boolean): void {
  const address = CLIENT_ADDRESS_BASE + 1 + (count % spec.clients);
  const operation = { kind: 'set', key: 'x', value: count } as const;
  const server = knowsLeader ? (findCurrentLeader(run)?.raft.id ?? null) : null;
  runActionStep(run, { do: 'tell', address, order: { operation, server } }, atUs);
}

/** Returns the client operations that finished in the last step. */
function getJustFinishedOperations({ record: { before, after } }: ClusterRun): readonly FinishedOperation[] {
  if (before?.state.kind !== 'client' || after?.state.kind !== 'client') return [];
  const was = before.state.finished.length;
  const is = after.state.finished;
  return Array.from({ length: is.length - was }, (_, index) => is.get(was + index) as FinishedOperation);
}

/** The latency of commands and the number answered per second. */
export interface LatencyAndThroughput {
  /** The latency of one sampled command. */
  readonly latencyUs: number;
  readonly perSecond: number;
}

const UNAVAILABLE: LatencyAndThroughput = { latencyUs: Infinity, perSecond: 0 };
/** The lengths of the warm-up and of the measurement, in multiples of the number of concurrent commands. */
const WARM_UP_ROUNDS = 3;
const MEASURED_ROUNDS = 10;

/** Runs a closed-loop benchmark: clients that know the leader keep `commandsAtOnce` commands in flight. */
export function measureLatencyAndThroughput(
  spec: ClusterSpec,
  { commandsAtOnce }: ExperimentWorkload,
  runIndex: number,
): LatencyAndThroughput {
  const run = openExperimentRun(spec, runIndex);
  if (advanceUntilNewLeader(run, 0, spec) === null) return UNAVAILABLE;

  const wanted = (WARM_UP_ROUNDS + MEASURED_ROUNDS) * commandsAtOnce;
  const limitUs = run.nowUs + wanted * spec.clientTimeoutUs;
  let submitted = 0;
  let answered = 0;
  let beganUs = run.nowUs;

  while (submitted < commandsAtOnce) submitCommand(run, spec, submitted++, run.nowUs, true);
  // Limit the attempts, because clients that are always rejected make no progress.
  while (submitted < 10 * wanted && run.advance(limitUs)) {
    for (const { outcome, startedAtUs, finishedAtUs } of getJustFinishedOperations(run)) {
      submitCommand(run, spec, submitted++, run.nowUs, true);
      if (outcome !== 'ok') continue;
      answered++;
      if (answered === WARM_UP_ROUNDS * commandsAtOnce) beganUs = run.nowUs;
      if (answered < wanted) continue;
      const perSecond = ((wanted - WARM_UP_ROUNDS * commandsAtOnce) * 1_000_000) / Math.max(1, run.nowUs - beganUs);
      return { latencyUs: finishedAtUs - startedAtUs, perSecond };
    }
  }
  return UNAVAILABLE;
}

/**
 * Crashes the leader and submits commands at a steady rate until another server leads. Returns how many were never
 * acknowledged.
 */
export function countCommandsLostInFailover(
  spec: ClusterSpec,
  { commandsPerSecond }: ExperimentWorkload,
  runIndex: number,
): number {
  const run = openExperimentRun(spec, runIndex);
  const crash = crashLeaderAtRandomTime(run, spec);
  if (crash === null) return Infinity;

  const gapUs = Math.max(1, Math.round(1_000_000 / commandsPerSecond));
  const limitUs = crash.atUs + 100 * spec.electionTimeout.highUs;
  let submitted = 0;
  for (let atUs = crash.atUs; atUs < limitUs; atUs += gapUs) {
    while (run.advance(atUs));
    const leader = findCurrentLeader(run);
    if (leader !== null && leader.raft.currentTerm > crash.term) break;
    submitCommand(run, spec, submitted++, atUs, false);
  }

  const clients = (): ClientMember[] => run.hosts.flatMap(({ state }) => (state.kind === 'client' ? [state] : []));
  while (clients().some(({ pending, queued }) => pending.first !== undefined || queued.length > 0) && run.advance());
  return clients().reduce(
    (sum, { finished }) => sum + finished.toArray().filter(({ outcome }) => outcome !== 'ok').length,
    0,
  );
}
