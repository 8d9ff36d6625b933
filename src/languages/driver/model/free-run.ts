import type { Job } from '#base/job.ts';
import { createEngine } from '#engine/cluster/cluster.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { type ClusterRun, ELECTION_TIMER } from '#engine/cluster/types.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { isClient } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import type { ScriptDriver } from './driver.ts';

/**
 * Lets copies of a script's cluster run by themselves. A script's network has a fixed latency and loses nothing, so the
 * copies differ only in their election timeouts.
 */

export interface FreeRunObserver {
  /** Called after every step. Returns true to end the run. */
  observe(run: ClusterRun): boolean;
}

export interface FreeRun<Observer> {
  readonly observer: Observer;
  /** The run at its end. */
  readonly run: ClusterRun;
  /** The servers that have started an election or a pre-vote when their timer fired, in that order. */
  readonly timedOut: ReadonlySet<ServerId>;
  readonly hasLeaderChanged: boolean;
  /** The servers that have won an election. */
  readonly winners: ReadonlySet<ServerId>;
  /** `restless`: leaders or logs were still changing at the time limit. */
  readonly ending: 'observed' | 'quiet' | 'restless';
}

export interface FreeRunOptions {
  /** A run ends when no leader or log has changed for this many of the longest election timeout. Terms do not count. */
  readonly quietTimeouts: number;
  readonly releasesDelayed: boolean;
}

/** A run that is not quiet ends after this many times `quietTimeouts`. */
const RESTLESS_FACTOR = 4;
/** The long timeouts of nine servers lie in the upper half of the range. */
const LONG_TIMEOUT_STEPS = 20;
const EVENTS_PER_SLICE = 256;

/** How a copy draws its election timeouts. */
type Timing =
  | { readonly kind: 'random' }
  /** All first timeouts are equal, which splits the vote. */
  | { readonly kind: 'tie' }
  /** One server always has the shortest timeout and the others long ones, or it always has the longest. */
  | { readonly kind: 'fastest' | 'slowest'; readonly server: ServerId };

/**
 * Lets copies of the cluster run by themselves under several timings. The first has random timeouts. What happens in it
 * decides which others are worth trying.
 */
export function* runFreely<Observer extends FreeRunObserver>(
  driver: ScriptDriver,
  options: FreeRunOptions,
  createObserver: () => Observer,
): Job<FreeRun<Observer>[]> {
  const first = yield* runCopy(driver, openCopy(driver, 1, { kind: 'random' }, options), createObserver(), options);
  const runs = [first];

  for (const timing of listFurtherTimings(driver, first)) {
    const run = openCopy(driver, runs.length + 1, timing, options);
    runs.push(yield* runCopy(driver, run, createObserver(), options));
  }
  return runs;
}

function listFurtherTimings(driver: ScriptDriver, first: FreeRun<unknown>): Timing[] {
  const { run, timedOut, hasLeaderChanged, ending } = first;
  const running = driver.servers.filter((server) => driver.isRunning(server));
  const isOverBeforeAnyTimeout = run.nowUs - driver.run.nowUs < driver.engine.spec.electionTimeout.lowUs;
  if (ending === 'observed' && isOverBeforeAnyTimeout) return [];

  // The servers that have followed one leader throughout will do so with any timeout.
  if (ending === 'quiet' && !hasLeaderChanged) {
    const isLeaderless = (server: ServerId): boolean =>
      timedOut.has(server) || getRaftState(run.host(server))?.leaderId === null;
    return running.filter(isLeaderless).map((server) => ({ kind: 'fastest', server }));
  }

  const timings: Timing[] = [{ kind: 'tie' }];
  for (const server of running) timings.push({ kind: 'fastest', server }, { kind: 'slowest', server });
  return timings;
}

/** Lists a server's election timeouts by the number of their draw. Those that are missing are random. */
function listTimeouts(driver: ScriptDriver, server: ServerId, timing: Timing, options: FreeRunOptions): number[] {
  const { electionTimeout, heartbeatUs } = driver.engine.spec;
  const drawn = driver.run.world().timerDraws[driver.run.timerIndex(server, ELECTION_TIMER)] ?? 0;
  if (timing.kind === 'tie') return new Array<number>(drawn + 1).fill(electionTimeout.lowUs);
  if (timing.kind === 'random' || (timing.kind === 'slowest' && timing.server !== server)) return [];

  // Each heartbeat makes a follower draw again.
  const longestRunUs = RESTLESS_FACTOR * options.quietTimeouts * electionTimeout.highUs;
  const count = drawn + Math.ceil((2 * longestRunUs) / heartbeatUs);
  const { lowUs, highUs } = electionTimeout;
  if (timing.server === server) return new Array<number>(count).fill(timing.kind === 'fastest' ? lowUs : highUs);

  // These differ from each other, so that they do not split the vote forever.
  return new Array<number>(count).fill(highUs - Math.floor((server * (highUs - lowUs)) / LONG_TIMEOUT_STEPS));
}

function openCopy(driver: ScriptDriver, seed: number, timing: Timing, options: FreeRunOptions): ClusterRun {
  const { spec } = driver.engine;
  const scriptedTimeouts = driver.servers.map((server) => listTimeouts(driver, server, timing, options));
  const run = createEngine({ ...spec, seed, scriptedTimeouts }).open(driver.run.world(), true);

  // A frozen timer has a whole timeout left, which was drawn with the script's seed.
  const { lowUs, highUs } = spec.electionTimeout;
  for (const server of driver.servers) {
    if (!driver.isRunning(server) || !driver.isFrozen(server)) continue;

    const index = run.timerIndex(server, ELECTION_TIMER);
    const isArmed = (run.timers.parkedUs[index] ?? -1) >= 0;
    if (isArmed) run.timers.parkedUs[index] = run.timers.nextDelay(server, index, ELECTION_TIMER, lowUs, highUs);
    runActionNow(run, { do: 'unfreezeTimer', server, timer: ELECTION_TIMER });
  }

  if (options.releasesDelayed)
    for (const envelope of driver.delayed) runActionNow(run, { do: 'release', message: toMessageRef(envelope) });
  return run;
}

function* runCopy<Observer extends FreeRunObserver>(
  { engine, trials }: ScriptDriver,
  run: ClusterRun,
  observer: Observer,
  { quietTimeouts }: FreeRunOptions,
): Job<FreeRun<Observer>> {
  const quietUs = quietTimeouts * engine.spec.electionTimeout.highUs;
  const limitUs = run.nowUs + RESTLESS_FACTOR * quietUs;
  const timedOut = new Set<ServerId>();
  const winners = new Set<ServerId>();
  let hasLeaderChanged = false;
  let changedUs = run.nowUs;

  while (run.advance(Math.min(changedUs + quietUs, limitUs))) {
    const before = getRaftState(run.record.before);
    const after = getRaftState(run.record.after);
    if (before !== null && after !== null) {
      const changesLeader = (before.role === 'leader') !== (after.role === 'leader');
      hasLeaderChanged ||= changesLeader;
      if (changesLeader && after.role === 'leader') winners.add(after.id);
      if (changesLeader || hasReplicated(before, after)) changedUs = run.nowUs;
      if (after.role !== 'follower' && hasFiredElectionTimer(run)) timedOut.add(after.id);
    }
    if (observer.observe(run)) return { observer, run, timedOut, hasLeaderChanged, winners, ending: 'observed' };

    if (++trials.freeRunEvents % EVENTS_PER_SLICE === 0) {
      trials.check();
      yield;
    }
  }

  const ending = changedUs + quietUs <= limitUs ? 'quiet' : 'restless';
  return { observer, run, timedOut, hasLeaderChanged, winners, ending };
}

export function hasFiredElectionTimer({ events }: ClusterRun): boolean {
  const [first] = events;
  return first?.fact.type === 'TimerFired' && first.fact.timer === ELECTION_TIMER && !isClient(first.server ?? 0);
}

/** Whether a step has changed a log or a commit index, or a leader has gone back in its search for a match. */
function hasReplicated(before: Server, after: Server): boolean {
  if (before.log !== after.log || before.commitIndex !== after.commitIndex) return true;
  if (before.role !== 'leader' || after.role !== 'leader') return false;
  return after.nextIndex.some((index, follower) => index < (before.nextIndex[follower] ?? 0));
}
