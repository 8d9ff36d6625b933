import type { BrokenRuleName } from '../../../engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '../../../engine/cluster/cluster.ts';
import type { ClusterAction, ClusterRun, ClusterSpec } from '../../../engine/cluster/types.ts';
import { healAndCheckRecovery } from '../../../engine/safety/healing.ts';
import { createInvariantMonitor } from '../../../engine/safety/monitor.ts';
import { sampleConfigurationChange } from '../../../engine/safety/swarm/faults.ts';
import { RandomStream } from '../../../engine/safety/swarm/random-stream.ts';
import { runSwarm } from '../../../engine/safety/swarm/swarm.ts';
import { runActionNow } from '../../../engine/simulation/actions.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '../../../engine/simulation/clock.ts';
import { commandsAfter, lastingHarm, QUICK, THOROUGH } from './lasting-harm.ts';
import {
  betterRun,
  calmed,
  type FoundRun,
  type Move,
  movesOf,
  Opening,
  playMoves,
  type Start,
  type Wanted,
} from './moves.ts';
import type { Progress, Search } from './search.ts';
import { Shortening, type StartedRun } from './shorten.ts';
import { withServers } from './starts.ts';

/**
 * Looks for a run in which this broken rule brings the cluster to a standstill, or leaves a server out for good. It plays random
 * clusters with random faults for some tens of election timeouts each, then mends all faults. What does not recover is made short.
 */
export class StandstillSearch implements Search {
  private readonly broken: BrokenRuleName;
  private readonly ordinary: ClusterSpec;
  private readonly seed: number;
  private runs = 0;
  private events = 0;
  private depth = 0;
  private shortening: Shortening | null = null;
  private shortest: FoundRun | null = null;
  private found = 0;
  /** After the first run it looks for shorter ones until then. */
  private lastEvent = Infinity;

  constructor(broken: BrokenRuleName, ordinary: ClusterSpec, seed: number) {
    this.broken = broken;
    this.ordinary = ordinary;
    this.seed = seed;
  }

  get progress(): Progress {
    const { events, depth, shortening, shortest: foundRun } = this;
    const isOver = this.found >= MOST_FOUND || events >= this.lastEvent;
    return { events, states: 0, depth, foundRun, isComplete: shortening === null && isOver };
  }

  advance(events: number): void {
    const until = this.events + events;
    while (this.events < until && !this.progress.isComplete) {
      if (this.shortening === null) this.play();
      else this.shorten(this.shortening, until - this.events);
    }
  }

  private shorten(shortening: Shortening, events: number): void {
    const before = shortening.progress.events;
    shortening.advance(events);
    const { events: after, isComplete } = shortening.progress;
    this.events += Math.max(1, after - before);
    if (!isComplete) return;
    const short = confirmed(withOwnFirstEvent(shortening.started));
    this.shortening = null;
    if (short === null) return;
    if (this.found++ === 0) this.lastEvent = this.events + MORE_EVENTS;
    this.shortest = betterRun(this.shortest, short);
  }

  private play(): void {
    const { broken, ordinary, seed } = this;
    const nth = seed * RUNS_OF_A_SEED + this.runs++;
    const dice = new RandomStream(nth, SETTINGS);
    let spec = ordinary;
    const suspects: Suspect[] = [];
    let nextStep = 0;
    const played = runSwarm(
      nth,
      (drawn) => {
        spec = { ...drawCluster(drawn, ordinary, dice), broken: [broken] };
        return dice.chance(30) ? withSlowSender(spec, dice) : spec;
      },
      (run) => {
        if (run.step < nextStep || suspects.length > 0) return;
        nextStep = run.step + dice.between(5, 50);
        const suspect = this.tryAt(run, withTimes(spec, dice), dice);
        if (suspect !== null) suspects.push(suspect);
      },
    );
    this.events += played.steps;
    this.depth = Math.max(this.depth, played.faultySteps);
    for (const suspect of suspects) this.examine(played.spec, suspect);
  }

  /** Mends all faults at this moment of a run, and waits whether the cluster commits something. */
  private tryAt(run: ClusterRun, spec: ClusterSpec, dice: RandomStream): Suspect | null {
    const { step } = run;
    const mended = openClusterRun({ ...spec, actions: [] }, run.world());
    const mending = mend(mended, spec, dice);
    const world = mended.world();
    const healing = healAndCheckRecovery(spec, world, createInvariantMonitor(spec, world));
    this.events += healing.run.step - mended.step;
    return healing.ok ? null : { spec, step, mending };
  }

  /** Plays the same events again, one right after the other. If the cluster does not recover then either, the run is made short. */
  private examine(played: ClusterSpec, { spec, step, mending }: Suspect): void {
    const start: Start = { spec: calmed(spec), step: 0, looksAtEnd: true };
    const moves = [...movesOf({ spec: played, step }), ...mending.map((action): Move => ({ do: 'act', action }))];
    const foundRun = playMoves(new Opening(start), moves, hasLastingHarm);
    if (foundRun !== null) this.shortening = new Shortening({ start, foundRun }, hasLastingHarm, this.ordinary);
  }
}

/** A moment after which the cluster did not recover, although all faults were mended. */
interface Suspect {
  readonly spec: ClusterSpec;
  readonly step: number;
  readonly mending: readonly ClusterAction[];
}

/** Of so many runs it takes the shortest. */
const MOST_FOUND = 3;

/** After the first run it goes on for so many events. */
const MORE_EVENTS = 200_000;

const RUNS_OF_A_SEED = 1_000_000;

/** A stream of draws that the random runs do not use. */
const SETTINGS = 20;

const hasLastingHarm: Wanted = (run, _, spec) => lastingHarm(spec, run.world(), QUICK) !== null;

/** A cluster can fail from its start, and a run has at least one event. Then that is the cluster's own, and no stray fault. */
function withOwnFirstEvent({ start, foundRun }: StartedRun): FoundRun {
  if (foundRun.moves.length > 1) return foundRun;
  return playMoves(new Opening(start), movesOf({ ...start, step: 1 }), hasLastingHarm) ?? foundRun;
}

/** The run with its harm, and with the commands that show it. Null if a long look finds that the cluster gets over it. */
function confirmed(foundRun: FoundRun): FoundRun | null {
  const { spec, step } = foundRun;
  const run = openClusterRun(spec);
  while (run.step < step && run.advance());
  const world = run.world();
  const harm = lastingHarm(spec, world, THOROUGH);
  if (harm === null) return null;
  const commands = commandsAfter(spec, world);
  return { ...foundRun, spec: { ...spec, actions: [...spec.actions, ...commands] }, harm, later: commands.length };
}

/** By how much the clock of a server may run fast. */
const MOST_PPM = 500_000;

/**
 * Makes all servers run and reach each other. What was on its way is lost. An administrator may do something first: change the
 * configuration, take snapshots, restart all servers, switch PreVote on, and clocks may begin to run fast. Returns what was done.
 */
function mend(run: ClusterRun, spec: ClusterSpec, dice: RandomStream): readonly ClusterAction[] {
  const done: ClusterAction[] = [];
  const take = (action: ClusterAction): void => {
    runActionNow(run, action);
    done.push(action);
  };
  const servers = Array.from({ length: spec.servers }, (_, place) => place + 1);
  const some = (percent: number): readonly number[] => servers.filter(() => dice.chance(percent));
  const change = spec.raft.membership !== 'off' && dice.chance(30) ? sampleConfigurationChange(run, spec, dice) : null;
  if (change !== null) take(change);
  if (dice.chance(30)) for (const address of some(40)) take({ do: 'tell', address, order: { type: 'TakeSnapshot' } });
  if (dice.chance(50)) for (const server of servers) take({ do: 'crash', server });
  if (dice.chance(50)) {
    for (const server of servers)
      take({ do: 'setClock', server, ratePpm: NOMINAL_CLOCK_RATE_PPM + dice.between(0, MOST_PPM) });
  }
  if (dice.chance(20)) for (const server of servers) take({ do: 'setSwitches', server, switches: { preVote: true } });
  for (const server of servers) if (!run.host(server).up) take({ do: 'restart', server });
  take({ do: 'partition', groups: servers.map((server) => [server]) });
  take({ do: 'healAll' });
  return done;
}

/** A cluster of three to five servers with the switches and the first voters of `drawn`. */
function drawCluster({ raft, configuration }: ClusterSpec, ordinary: ClusterSpec, dice: RandomStream): ClusterSpec {
  const spec = withServers(ordinary, dice.between(3, 5));
  const membership = dice.pick(['off', 'single', 'joint'] as const);
  const voters = configuration.filter((id) => id <= spec.servers);
  return {
    ...spec,
    raft: { ...raft, membership, stickiness: dice.chance(50) },
    configuration: membership === 'off' || voters.length === 0 ? spec.configuration : voters,
  };
}

/** Often elections are hard, though possible: the network is slow, or all timeouts are nearly the same. */
function withTimes(spec: ClusterSpec, dice: RandomStream): ClusterSpec {
  const { lowUs, highUs } = spec.electionTimeout;
  const spreadUs = dice.pick([0, Math.floor(lowUs / 15), highUs - lowUs]);
  const latencyUs = Math.floor((lowUs * dice.between(15, 35)) / 100);
  const { link } = spec.newcomer;
  const own = dice.chance(40) ? { ...link, lowUs: latencyUs, highUs: latencyUs } : link;
  return {
    ...spec,
    electionTimeout: { lowUs, highUs: lowUs + spreadUs },
    links: spec.links.map(() => own),
    newcomer: { ...spec.newcomer, link: own },
  };
}

/** What one of the servers sends arrives late, until all faults are mended: the others hear that it answers much later. */
function withSlowSender(spec: ClusterSpec, dice: RandomStream): ClusterSpec {
  const { links, servers, clients, electionTimeout } = spec;
  const sender = dice.between(1, servers) - 1;
  const latencyUs = Math.floor((electionTimeout.lowUs * dice.between(60, 100)) / 100);
  const isSlow = (_: unknown, place: number): boolean => Math.floor(place / (servers + clients)) === sender;
  return {
    ...spec,
    links: links.map((link, place) => (isSlow(link, place) ? { ...link, lowUs: latencyUs, highUs: latencyUs } : link)),
  };
}
