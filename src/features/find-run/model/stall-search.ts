import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterRun, ClusterSpec } from '#engine/cluster/types.ts';
import { healAndCheckRecovery } from '#engine/safety/healing.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { sampleConfigurationChange } from '#engine/safety/swarm/faults.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import {
  createCommandsThatShowStall,
  detectPermanentStall,
  QUICK_STALL_CHECK,
  seemsStalled,
  THOROUGH_STALL_CHECK,
} from './lasting-harm.ts';
import {
  extractMovesFromRun,
  type FoundRun,
  pickBetterFoundRun,
  replayMovesUntilGoal,
  type SearchGoalPredicate,
  type SearchMove,
  SearchStartCheckpoint,
  type SearchStartPoint,
  withoutFaultsAndActions,
} from './moves.ts';
import type { IncrementalSearch, SearchProgress } from './search.ts';
import { type FoundRunWithStart, RunMinimizer } from './shorten.ts';
import { withServerCount } from './starts.ts';

/**
 * Searches for a run in which a broken rule stalls the cluster or permanently excludes a server. It simulates random
 * clusters with random faults for tens of election timeouts, repairs all faults, and minimises the runs that do not
 * recover.
 */
export class ClusterStallSearch implements IncrementalSearch {
  private readonly broken: BrokenRuleName | null;
  private readonly ordinary: ClusterSpec;
  private readonly seed: number;
  private runs = 0;
  private events = 0;
  private depth = 0;
  private shortening: RunMinimizer | null = null;
  private shortest: FoundRun | null = null;
  private found = 0;
  /** After the first find, the search looks for shorter runs until this event count. */
  private eventLimit = Infinity;

  /** Without a broken rule, the search tests the custom rules of `ordinary`, under its settings. */
  constructor(broken: BrokenRuleName | null, ordinary: ClusterSpec, seed: number) {
    this.broken = broken;
    this.ordinary = ordinary;
    this.seed = seed;
  }

  get progress(): SearchProgress {
    const { events, depth, shortening, shortest: foundRun } = this;
    const isOver = this.found >= MAX_FOUND_RUNS || events >= this.eventLimit;
    return { events, states: 0, depth, foundRun, isComplete: shortening === null && isOver };
  }

  advance(events: number): void {
    const until = this.events + events;
    while (this.events < until && !this.progress.isComplete) {
      if (this.shortening === null) this.simulateRandomRun();
      else this.shorten(this.shortening, until - this.events);
    }
  }

  private shorten(shortening: RunMinimizer, events: number): void {
    const before = shortening.progress.events;
    shortening.advance(events);
    const { events: after, isComplete } = shortening.progress;
    this.events += Math.max(1, after - before);
    if (!isComplete) return;
    const short = confirmStall(preferNaturalFirstEvent(shortening.started));
    this.shortening = null;
    if (short === null) return;
    if (this.found++ === 0) this.eventLimit = this.events + EXTRA_EVENTS;
    this.shortest = pickBetterFoundRun(this.shortest, short);
  }

  private simulateRandomRun(): void {
    const { broken, ordinary, seed } = this;
    const runSeed = seed * RUNS_PER_SEED + this.runs++;
    const dice = new RandomStream(runSeed, SETTINGS_RANDOM_STREAM);

    let spec = ordinary;
    const suspects: Suspect[] = [];
    let nextStep = 0;
    const played = runSwarm(
      runSeed,
      (drawn) => {
        spec =
          broken === null
            ? withServerCount(ordinary, dice.between(3, 5))
            : { ...sampleCluster(drawn, ordinary, dice), broken: [broken] };
        return dice.chance(30) ? withSlowSender(spec, dice) : spec;
      },
      (run) => {
        if (run.step < nextStep || suspects.length > 0) return;
        nextStep = run.step + dice.between(5, 50);
        const suspect =
          broken === null
            ? this.probeCustomRules(run, spec, dice)
            : this.probeRecovery(run, sampleTimings(spec, dice), dice);
        if (suspect !== null) suspects.push(suspect);
      },
    );

    this.events += played.steps;
    this.depth = Math.max(this.depth, played.faultySteps);
    for (const suspect of suspects) this.examine(played.spec, suspect);
  }

  /** Repairs all faults at this point of a run, and checks whether the cluster commits anything afterwards. */
  private probeRecovery(run: ClusterRun, spec: ClusterSpec, dice: RandomStream): Suspect | null {
    const { step } = run;
    const repaired = openClusterRun({ ...spec, actions: [] }, run.world());
    const repairs = repairAllFaults(repaired, spec, dice);
    const world = repaired.world();
    const healing = healAndCheckRecovery(spec, world, createInvariantMonitor(spec, world));
    this.events += healing.run.step - repaired.step;
    return healing.ok ? null : { spec, step, repairs };
  }

  /** Like `probeRecovery`, but may leave a minority crashed, which a rule that is too strict does not survive. */
  private probeCustomRules(run: ClusterRun, spec: ClusterSpec, dice: RandomStream): Suspect | null {
    const repaired = openClusterRun({ ...spec, actions: [] }, run.world());
    const crashed = dice.chance(40) ? Math.floor((spec.servers - 1) / 2) : 0;
    const repairs = spec.configuration.flatMap((server, index): ClusterAction[] => {
      const isUp = index >= crashed;
      return repaired.host(server).up === isUp ? [] : [{ do: isUp ? 'restart' : 'crash', server }];
    });
    repairs.push({ do: 'partition', groups: spec.configuration.map((server) => [server]) }, { do: 'healAll' });
    for (const action of repairs) runActionNow(repaired, action);
    this.events += EVENTS_PER_PROBE;
    return seemsStalled(spec, repaired.world()) ? { spec, step: run.step, repairs } : null;
  }

  /** Replays the events as explicit moves. If the cluster still does not recover, starts minimising the run. */
  private examine(played: ClusterSpec, { spec, step, repairs }: Suspect): void {
    const start: SearchStartPoint = { spec: withoutFaultsAndActions(spec), step: 0, looksAtEnd: true };
    const moves = [
      ...extractMovesFromRun({ spec: played, step }),
      ...repairs.map((action): SearchMove => ({ do: 'act', action })),
    ];
    const foundRun = replayMovesUntilGoal(new SearchStartCheckpoint(start), moves, isPermanentlyStalled);
    if (foundRun !== null) this.shortening = new RunMinimizer({ start, foundRun }, isPermanentlyStalled, this.ordinary);
  }
}

/** A point after which the cluster did not recover, although all faults were repaired. */
interface Suspect {
  readonly spec: ClusterSpec;
  readonly step: number;
  readonly repairs: readonly ClusterAction[];
}

/** About as many events as a cluster that recovers needs to show it. */
const EVENTS_PER_PROBE = 100;

/** The search keeps the shortest of this many found runs. */
const MAX_FOUND_RUNS = 3;

/** The search continues for this many events after its first find. */
const EXTRA_EVENTS = 200_000;

const RUNS_PER_SEED = 1_000_000;

/**
 * The ID of the random stream from which cluster settings are drawn. It differs from the streams that the runs
 * themselves use.
 */
const SETTINGS_RANDOM_STREAM = 20;

const isPermanentlyStalled: SearchGoalPredicate = (run, _, spec) =>
  detectPermanentStall(spec, run.world(), QUICK_STALL_CHECK) !== null;

/**
 * A cluster can be stalled from its very start, but a found run needs at least one event. If the run is down to one,
 * replace it with the event that would happen first anyway, so that no irrelevant fault gets the blame.
 */
function preferNaturalFirstEvent({ start, foundRun }: FoundRunWithStart): FoundRun {
  if (foundRun.moves.length > 1) return foundRun;
  return (
    replayMovesUntilGoal(
      new SearchStartCheckpoint(start),
      extractMovesFromRun({ ...start, step: 1 }),
      isPermanentlyStalled,
    ) ?? foundRun
  );
}

/**
 * Returns the run with its harm and the commands that show it. Null if a thorough check finds that the cluster
 * recovers.
 */
function confirmStall(foundRun: FoundRun): FoundRun | null {
  const { spec, step } = foundRun;
  const run = openClusterRun(spec);
  while (run.step < step && run.advance());
  const world = run.world();
  const harm = detectPermanentStall(spec, world, THOROUGH_STALL_CHECK);
  if (harm === null) return null;
  const commands = createCommandsThatShowStall(spec, world);
  return { ...foundRun, spec: { ...spec, actions: [...spec.actions, ...commands] }, harm, later: commands.length };
}

/** The maximum amount by which a server's clock may run fast. */
const MAX_CLOCK_DRIFT_PPM = 500_000;

/**
 * Restarts and reconnects all servers, dropping the messages in flight, and returns the actions taken. Beforehand it
 * may randomly change the configuration, take snapshots, crash all servers, speed up clocks or enable PreVote.
 */
function repairAllFaults(run: ClusterRun, spec: ClusterSpec, dice: RandomStream): readonly ClusterAction[] {
  const done: ClusterAction[] = [];
  const perform = (action: ClusterAction): void => {
    runActionNow(run, action);
    done.push(action);
  };
  const servers = Array.from({ length: spec.servers }, (_, index) => index + 1);
  const some = (percent: number): readonly number[] => servers.filter(() => dice.chance(percent));

  const change = spec.raft.membership !== 'off' && dice.chance(30) ? sampleConfigurationChange(run, spec, dice) : null;
  if (change !== null) perform(change);
  if (dice.chance(30))
    for (const address of some(40)) perform({ do: 'tell', address, order: { type: 'TakeSnapshot' } });
  if (dice.chance(50)) for (const server of servers) perform({ do: 'crash', server });
  if (dice.chance(50)) {
    for (const server of servers)
      perform({ do: 'setClock', server, ratePpm: NOMINAL_CLOCK_RATE_PPM + dice.between(0, MAX_CLOCK_DRIFT_PPM) });
  }
  if (dice.chance(20))
    for (const server of servers) perform({ do: 'setSwitches', server, switches: { preVote: true } });

  for (const server of servers) if (!run.host(server).up) perform({ do: 'restart', server });
  perform({ do: 'partition', groups: servers.map((server) => [server]) });
  perform({ do: 'healAll' });
  return done;
}

/**
 * Returns a random cluster of three to five servers, based on the switches and initial voters of the first argument.
 */
function sampleCluster({ raft, configuration }: ClusterSpec, ordinary: ClusterSpec, dice: RandomStream): ClusterSpec {
  const spec = withServerCount(ordinary, dice.between(3, 5));
  const membership = dice.pick(['off', 'single', 'joint'] as const);
  const voters = configuration.filter((id) => id <= spec.servers);
  return {
    ...spec,
    raft: { ...raft, membership, stickiness: dice.chance(50) },
    configuration: membership === 'off' || voters.length === 0 ? spec.configuration : voters,
  };
}

/** Picks timings that often make elections hard but possible: a slow network, or nearly equal timeouts. */
function sampleTimings(spec: ClusterSpec, dice: RandomStream): ClusterSpec {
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

/** Delays everything that one server sends until the faults are repaired, so that its responses arrive much later. */
function withSlowSender(spec: ClusterSpec, dice: RandomStream): ClusterSpec {
  const { links, servers, clients, electionTimeout } = spec;
  const sender = dice.between(1, servers) - 1;
  const latencyUs = Math.floor((electionTimeout.lowUs * dice.between(60, 100)) / 100);
  const isSlow = (_: unknown, index: number): boolean => Math.floor(index / (servers + clients)) === sender;
  return {
    ...spec,
    links: links.map((link, index) => (isSlow(link, index) ? { ...link, lowUs: latencyUs, highUs: latencyUs } : link)),
  };
}
