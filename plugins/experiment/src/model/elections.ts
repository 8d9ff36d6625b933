import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import { createEngine } from '#engine/cluster/cluster.ts';
import { advanceUntilLeader, findCurrentLeader, highestTerm } from '#engine/cluster/leader.ts';
import type { ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { runActionStep } from '#engine/simulation/actions.ts';
import type { ServerId } from '#raft/configuration.ts';

/** A run gives up after this many maximum election timeouts without a leader. */
const MAX_WAIT_TIMEOUTS = 100;

function getMaxWaitUs({ electionTimeout }: ClusterSpec): number {
  return MAX_WAIT_TIMEOUTS * electionTimeout.highUs;
}

/** Opens the runIndex run of an experiment. Its randomness depends only on the scenario's seed and on `runIndex`. */
export function openExperimentRun(spec: ClusterSpec, runIndex: number): ClusterRun {
  return createEngine({ ...spec, seed: deriveExperimentRunSeed(spec, runIndex) }).open(null, false);
}

export function deriveExperimentRunSeed({ seed }: ClusterSpec, runIndex: number): number {
  return randomBits(seed, RandomPurpose.experiment, 0, 0, runIndex);
}

interface Leadership {
  readonly server: ServerId;
  readonly term: number;
}

/** Advances the run until a server is leader in a term after `term`. Null if that takes too long. */
export function advanceUntilNewLeader(run: ClusterRun, term: number, spec: ClusterSpec): Leadership | null {
  const leader = advanceUntilLeader(run, term, run.nowUs + getMaxWaitUs(spec));
  return leader === null ? null : toLeadership(leader);
}

function toLeadership({ id, currentTerm }: { readonly id: ServerId; readonly currentTerm: number }): Leadership {
  return { server: id, term: currentTerm };
}

/** When a leader crashed, and in which term it was leader. */
export interface LeaderCrash extends Leadership {
  readonly atUs: number;
}

/**
 * Crashes the leader at a random time between two heartbeats, after the first has reset all election timers. If another
 * server is leader by then, that one crashes. Null if the cluster never elects a leader.
 */
export function crashLeaderAtRandomTime(run: ClusterRun, spec: ClusterSpec): LeaderCrash | null {
  if (advanceUntilNewLeader(run, 0, spec) === null) return null;
  const atUs = run.nowUs + spec.heartbeatUs + sampleTimeBelow(run, spec.heartbeatUs);
  while (run.advance(atUs));
  const leader = findCurrentLeader(run);
  const lead = leader === null ? advanceUntilNewLeader(run, 0, spec) : toLeadership(leader.raft);
  if (lead === null) return null;
  const crashedAtUs = Math.max(atUs, run.nowUs);
  runActionStep(run, { do: 'crash', server: lead.server }, crashedAtUs);
  return { atUs: crashedAtUs, ...lead };
}

/** Returns a random time below `limitUs` that depends only on the run's seed. */
export function sampleTimeBelow({ settings }: ClusterRun, limitUs: number): number {
  return bitsToRange(randomBits(settings.seed, RandomPurpose.experiment, 0, 0, 0), 0, limitUs - 1);
}

/** A run whose cluster has had no leader since `atUs`. */
export interface LeaderlessRun {
  readonly run: ClusterRun;
  readonly atUs: number;
  /** A new leader must have a term higher than this one. */
  readonly term: number;
  /** The crash that made an election necessary, or null if the cluster has just started. */
  readonly crash: LeaderCrash | null;
}

/** Opens a run and crashes its leader. Null if the cluster never elects a first leader. */
export function openRunAfterLeaderCrash(spec: ClusterSpec, runIndex: number): LeaderlessRun | null {
  const run = openExperimentRun(spec, runIndex);
  const crash = crashLeaderAtRandomTime(run, spec);
  return crash === null ? null : { run, atUs: crash.atUs, term: crash.term, crash };
}

/** Opens a run in which all servers have just started together. */
export function openRunAtClusterStart(spec: ClusterSpec, runIndex: number): LeaderlessRun {
  const run = openExperimentRun(spec, runIndex);
  return { run, atUs: 0, term: highestTerm(run), crash: null };
}

/** Returns the time until a leader is elected, or Infinity if the run gives up first. */
export function measureTimeToLeader(leaderless: LeaderlessRun | null, spec: ClusterSpec): number {
  if (leaderless === null || advanceUntilNewLeader(leaderless.run, leaderless.term, spec) === null) return Infinity;
  return leaderless.run.nowUs - leaderless.atUs;
}

/** Returns the time until a leader is elected and all running servers have heard from it. */
export function measureTimeUntilAllFollow(leaderless: LeaderlessRun | null, spec: ClusterSpec): number {
  if (leaderless === null || advanceUntilNewLeader(leaderless.run, leaderless.term, spec) === null) return Infinity;
  const { run, atUs } = leaderless;
  const limitUs = run.nowUs + getMaxWaitUs(spec);
  while (!allFollow(run)) if (!run.advance(limitUs)) return Infinity;
  return run.nowUs - atUs;
}

/** Whether all running servers know the leader of the latest term. */
function allFollow(run: ClusterRun): boolean {
  const leader = findCurrentLeader(run)?.raft;
  return run.hosts.every(({ up, state }) => {
    if (!up || state.kind !== 'server') return true;
    const { currentTerm, leaderId } = state.raft;
    return leader !== undefined && currentTerm === leader.currentTerm && leaderId === leader.id;
  });
}

/** Whether the first election term ends without a leader. The run is not advanced beyond that. */
export function endsInSplitVote(leaderless: LeaderlessRun | null): boolean {
  if (leaderless === null) return true;
  const { run, term } = leaderless;
  while (run.advance()) {
    const state = run.record.after?.state;
    if (state?.kind !== 'server' || state.raft.currentTerm <= term) continue;
    if (state.raft.currentTerm > term + 1) return true;
    if (state.raft.role === 'leader') return false;
  }
  return true;
}

const SECONDS_PER_YEAR = 365 * 24 * 3600;
/** The leader is assumed to crash once a month. */
const CRASHES_PER_YEAR = 12;
/** The cluster has recovered from a crash after this many maximum election timeouts. */
const RECOVERY_TIMEOUTS = 10;
/** Each run observes the fault-free cluster for this many heartbeats, to see whether it keeps its leader. */
const WATCHED_HEARTBEATS = 200;

/**
 * Estimates the seconds per year without a leader. It extrapolates from one crash with its recovery, and from a
 * fault-free period in which only late or lost heartbeats cause elections.
 */
export function estimateLeaderlessSecondsPerYear(spec: ClusterSpec, runIndex: number): number {
  const run = openExperimentRun(spec, runIndex);
  const crash = crashLeaderAtRandomTime(run, spec);
  if (crash === null) return SECONDS_PER_YEAR;
  const recoveryUs = RECOVERY_TIMEOUTS * spec.electionTimeout.highUs;
  const secondsPerCrash = measureLeaderlessUs(run, crash.atUs, crash.atUs + recoveryUs) / 1_000_000;
  const restartUs = crash.atUs + recoveryUs;
  runActionStep(run, { do: 'restart', server: crash.server }, restartUs);
  const quietUs = restartUs + recoveryUs;
  while (run.advance(quietUs));
  const watchedUs = WATCHED_HEARTBEATS * spec.heartbeatUs;
  const quietShare = measureLeaderlessUs(run, quietUs, quietUs + watchedUs) / watchedUs;
  return Math.min(SECONDS_PER_YEAR, CRASHES_PER_YEAR * secondsPerCrash + SECONDS_PER_YEAR * quietShare);
}

/** Advances the run from its current time `beginUs` to `endUs`, and returns for how long there was no leader. */
function measureLeaderlessUs(run: ClusterRun, beginUs: number, endUs: number): number {
  let missingUs = 0;
  let sinceUs = beginUs;
  let isLed = findCurrentLeader(run) !== null;
  while (run.advance(endUs)) {
    if (run.record.before?.state === run.record.after?.state) continue;
    const leads = findCurrentLeader(run) !== null;
    if (leads === isLed) continue;
    if (leads) missingUs += run.nowUs - sinceUs;
    else sinceUs = run.nowUs;
    isLed = leads;
  }
  return isLed ? missingUs : missingUs + endUs - sinceUs;
}
