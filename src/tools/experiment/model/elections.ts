import { bitsToRange, RandomPurpose, randomBits } from '../../../base/random.ts';
import { createEngine } from '../../../engine/cluster/cluster.ts';
import { findCurrentLeader, highestTerm } from '../../../engine/cluster/leader.ts';
import type { ClusterRun, ClusterSpec } from '../../../engine/cluster/types.ts';
import { runActionStep } from '../../../engine/simulation/actions.ts';
import type { ServerId } from '../../../raft/configuration.ts';

/** After so many of the longest election timeouts without a leader, nobody waits any longer. */
const PATIENCE = 100;

function patienceUs({ electionTimeout }: ClusterSpec): number {
  return PATIENCE * electionTimeout.highUs;
}

/** A run of an experiment. All that is random in it follows from the seed of the scenario and the number of the run. */
export function openNth(spec: ClusterSpec, nth: number): ClusterRun {
  return createEngine({ ...spec, seed: seedOf(spec, nth) }).open(null, false);
}

export function seedOf({ seed }: ClusterSpec, nth: number): number {
  return randomBits(seed, RandomPurpose.experiment, 0, 0, nth);
}

interface Lead {
  readonly server: ServerId;
  readonly term: number;
}

/** Plays on until a server leads in a later term than this. Null if that takes too long. */
export function untilLeader(run: ClusterRun, term: number, spec: ClusterSpec): Lead | null {
  const limitUs = run.nowUs + patienceUs(spec);
  const leader = findCurrentLeader(run);
  if (leader !== null && leader.raft.currentTerm > term) return leadOf(leader.raft);
  while (run.advance(limitUs)) {
    const state = run.record.after?.state;
    if (state?.kind === 'server' && state.raft.role === 'leader' && state.raft.currentTerm > term) {
      return leadOf(state.raft);
    }
  }
  return null;
}

function leadOf({ id, currentTerm }: { readonly id: ServerId; readonly currentTerm: number }): Lead {
  return { server: id, term: currentTerm };
}

/** A crash of the leader, and the term in which it led. */
export interface Crash extends Lead {
  readonly atUs: number;
}

/**
 * The leader crashes at a random time between two of its heartbeats, after the first of them has reset all election timers.
 * If another server leads by then, that one crashes. Null if the cluster finds no leader at all.
 */
export function crashLeader(run: ClusterRun, spec: ClusterSpec): Crash | null {
  if (untilLeader(run, 0, spec) === null) return null;
  const atUs = run.nowUs + spec.heartbeatUs + partOf(run, spec.heartbeatUs);
  while (run.advance(atUs));
  const leader = findCurrentLeader(run);
  const lead = leader === null ? untilLeader(run, 0, spec) : leadOf(leader.raft);
  if (lead === null) return null;
  const crashedAtUs = Math.max(atUs, run.nowUs);
  runActionStep(run, { do: 'crash', server: lead.server }, crashedAtUs);
  return { atUs: crashedAtUs, ...lead };
}

/** A random part of this time, which depends on the run alone. */
export function partOf({ settings }: ClusterRun, wholeUs: number): number {
  return bitsToRange(randomBits(settings.seed, RandomPurpose.experiment, 0, 0, 0), 0, wholeUs - 1);
}

/** A cluster that needs a leader, and since when. */
export interface Vacancy {
  readonly run: ClusterRun;
  readonly atUs: number;
  /** A new leader leads in a later term. */
  readonly term: number;
  /** The crash that made an election necessary; null if the cluster has just started. */
  readonly crash: Crash | null;
}

/** The leader crashes. Null if the cluster does not even find its first one. */
export function afterCrash(spec: ClusterSpec, nth: number): Vacancy | null {
  const run = openNth(spec, nth);
  const crash = crashLeader(run, spec);
  return crash === null ? null : { run, atUs: crash.atUs, term: crash.term, crash };
}

/** All servers start at the same time. */
export function afterStart(spec: ClusterSpec, nth: number): Vacancy {
  const run = openNth(spec, nth);
  return { run, atUs: 0, term: highestTerm(run), crash: null };
}

/** How long it takes until a server leads. Infinity if that does not happen for very long. */
export function timeToLeader(vacancy: Vacancy | null, spec: ClusterSpec): number {
  if (vacancy === null || untilLeader(vacancy.run, vacancy.term, spec) === null) return Infinity;
  return vacancy.run.nowUs - vacancy.atUs;
}

/** How long it takes until a server leads and all others that run have heard from it. */
export function timeToFollowers(vacancy: Vacancy | null, spec: ClusterSpec): number {
  if (vacancy === null || untilLeader(vacancy.run, vacancy.term, spec) === null) return Infinity;
  const { run, atUs } = vacancy;
  const limitUs = run.nowUs + patienceUs(spec);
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
export function isVoteSplit(vacancy: Vacancy | null): boolean {
  if (vacancy === null) return true;
  const { run, term } = vacancy;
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
const RECOVERY = 10;
/** For so many heartbeats each run watches whether the cluster keeps its leader though nothing crashes. */
const WATCHED_HEARTBEATS = 200;

/**
 * For how many seconds of a year nobody leads. One run stands for a crash and what follows from it, and for a stretch of quiet
 * time, in which elections start only if heartbeats are late or lost.
 */
export function secondsWithoutLeader(spec: ClusterSpec, nth: number): number {
  const run = openNth(spec, nth);
  const crash = crashLeader(run, spec);
  if (crash === null) return SECONDS_PER_YEAR;
  const recoveryUs = RECOVERY * spec.electionTimeout.highUs;
  const afterCrash = leaderlessUs(run, crash.atUs, crash.atUs + recoveryUs) / 1_000_000;
  const restartUs = crash.atUs + recoveryUs;
  runActionStep(run, { do: 'restart', server: crash.server }, restartUs);
  const quietUs = restartUs + recoveryUs;
  while (run.advance(quietUs));
  const watchedUs = WATCHED_HEARTBEATS * spec.heartbeatUs;
  const quietShare = leaderlessUs(run, quietUs, quietUs + watchedUs) / watchedUs;
  return Math.min(SECONDS_PER_YEAR, CRASHES_PER_YEAR * afterCrash + SECONDS_PER_YEAR * quietShare);
}

/** Plays on until `endUs`. Returns for how long no server led since `beginUs`, the moment by now. */
function leaderlessUs(run: ClusterRun, beginUs: number, endUs: number): number {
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
