import { bitsToRange, RandomPurpose, randomBits } from '../../../base/random.ts';
import { createEngine } from '../../../engine/cluster/cluster.ts';
import { findCurrentLeader, highestTerm } from '../../../engine/cluster/leader.ts';
import type { ClusterRun, ClusterSpec } from '../../../engine/cluster/types.ts';
import { runActionStep } from '../../../engine/simulation/actions.ts';
import type { ServerId } from '../../../raft/configuration.ts';

/** After so many of the longest election timeouts without a leader, nobody waits any longer. */
const MAX_WAIT_TIMEOUTS = 100;

function getMaxWaitUs({ electionTimeout }: ClusterSpec): number {
  return MAX_WAIT_TIMEOUTS * electionTimeout.highUs;
}

/** A run of an experiment. All that is random in it follows from the seed of the scenario and the number of the run. */
export function openExperimentRun(spec: ClusterSpec, nth: number): ClusterRun {
  return createEngine({ ...spec, seed: deriveExperimentRunSeed(spec, nth) }).open(null, false);
}

export function deriveExperimentRunSeed({ seed }: ClusterSpec, nth: number): number {
  return randomBits(seed, RandomPurpose.experiment, 0, 0, nth);
}

interface Leadership {
  readonly server: ServerId;
  readonly term: number;
}

/** Plays on until a server leads in a later term than this. Null if that takes too long. */
export function advanceUntilNewLeader(run: ClusterRun, term: number, spec: ClusterSpec): Leadership | null {
  const limitUs = run.nowUs + getMaxWaitUs(spec);
  const leader = findCurrentLeader(run);
  if (leader !== null && leader.raft.currentTerm > term) return toLeadership(leader.raft);
  while (run.advance(limitUs)) {
    const state = run.record.after?.state;
    if (state?.kind === 'server' && state.raft.role === 'leader' && state.raft.currentTerm > term) {
      return toLeadership(state.raft);
    }
  }
  return null;
}

function toLeadership({ id, currentTerm }: { readonly id: ServerId; readonly currentTerm: number }): Leadership {
  return { server: id, term: currentTerm };
}

/** A crash of the leader, and the term in which it led. */
export interface LeaderCrash extends Leadership {
  readonly atUs: number;
}

/**
 * The leader crashes at a random time between two of its heartbeats, after the first of them has reset all election timers.
 * If another server leads by then, that one crashes. Null if the cluster finds no leader at all.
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

/** A random part of this time, which depends on the run alone. */
export function sampleTimeBelow({ settings }: ClusterRun, limitUs: number): number {
  return bitsToRange(randomBits(settings.seed, RandomPurpose.experiment, 0, 0, 0), 0, limitUs - 1);
}

/** A cluster that needs a leader, and since when. */
export interface LeaderlessRun {
  readonly run: ClusterRun;
  readonly atUs: number;
  /** A new leader leads in a later term. */
  readonly term: number;
  /** The crash that made an election necessary; null if the cluster has just started. */
  readonly crash: LeaderCrash | null;
}

/** The leader crashes. Null if the cluster does not even find its first one. */
export function openRunAfterLeaderCrash(spec: ClusterSpec, nth: number): LeaderlessRun | null {
  const run = openExperimentRun(spec, nth);
  const crash = crashLeaderAtRandomTime(run, spec);
  return crash === null ? null : { run, atUs: crash.atUs, term: crash.term, crash };
}

/** All servers start at the same time. */
export function openRunAtClusterStart(spec: ClusterSpec, nth: number): LeaderlessRun {
  const run = openExperimentRun(spec, nth);
  return { run, atUs: 0, term: highestTerm(run), crash: null };
}

/** How long it takes until a server leads. Infinity if that does not happen for very long. */
export function measureTimeToLeader(leaderless: LeaderlessRun | null, spec: ClusterSpec): number {
  if (leaderless === null || advanceUntilNewLeader(leaderless.run, leaderless.term, spec) === null) return Infinity;
  return leaderless.run.nowUs - leaderless.atUs;
}

/** How long it takes until a server leads and all others that run have heard from it. */
export function measureTimeUntilAllFollow(leaderless: LeaderlessRun | null, spec: ClusterSpec): number {
  if (leaderless === null || advanceUntilNewLeader(leaderless.run, leaderless.term, spec) === null) return Infinity;
  const { run, atUs } = leaderless;
  const limitUs = run.nowUs + getMaxWaitUs(spec);
  while (!allFollow(run)) if (!run.advance(limitUs)) return Infinity;
  return run.nowUs - atUs;
}

/** Whether all servers that run know the leader of the newest term. */
function allFollow(run: ClusterRun): boolean {
  const leader = findCurrentLeader(run)?.raft;
  return run.hosts.every(({ up, state }) => {
    if (!up || state.kind !== 'server') return true;
    const { currentTerm, leaderId } = state.raft;
    return leader !== undefined && currentTerm === leader.currentTerm && leaderId === leader.id;
  });
}

/** Whether the first term ends without a leader. Nothing is played after that. */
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
/** How often the leader crashes in a year: once a month. */
const CRASHES_PER_YEAR = 12;
/** After so many of the longest election timeouts, what a crash has set going is over. */
const RECOVERY_TIMEOUTS = 10;
/** For so many heartbeats each run watches whether the cluster keeps its leader though nothing crashes. */
const WATCHED_HEARTBEATS = 200;

/**
 * For how many seconds of a year nobody leads. One run stands for a crash and what follows from it, and for a stretch of quiet
 * time, in which elections start only if heartbeats are late or lost.
 */
export function estimateLeaderlessSecondsPerYear(spec: ClusterSpec, nth: number): number {
  const run = openExperimentRun(spec, nth);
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

/** Plays on until `endUs`. Returns for how long no server led since `beginUs`, the moment by now. */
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
