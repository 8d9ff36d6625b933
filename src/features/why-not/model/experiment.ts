import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterSpec } from '#engine/cluster/types.ts';
import type { Intervention } from './factors.ts';
import { MAX_TRIAL_STEPS, TRIAL_STEPS_PER_SLICE } from './future.ts';
import type { TrialStartState } from './trial-start.ts';

/** A search ends when it has used either budget. */
const EXPERIMENT_BUDGET = { trials: 2000, events: 3_000_000 } as const;
const MAX_SET_SIZE = 3;
/** How many sets of each size are reported. */
const MAX_SETS_BY_SIZE = [0, 8, 3, 3];
/** Every change also changes the luck, so a set has to help with each of this many seeds. */
const SEEDS = 3;
/** A set helps if it leaves at most this share of the severity, and removes at least `MIN_RELIEF`. */
const MAX_REMAINING_SHARE = 0.6;
const MIN_RELIEF = 0.1;

interface TrialResult {
  /** From 0 for a run in which all is well, to 1. */
  readonly outageSeverity: number;
  readonly events: number;
}

/** What an experiment is about. */
export interface ExperimentSetup {
  readonly steady: TrialStartState;
  /** Set if `steady` is not the moment of the question, but this earlier one. */
  readonly onsetUs?: number;
  readonly measure: (start: TrialStartState) => Job<TrialResult>;
  /** A replay with other settings has other requests and entries, and so says nothing about one of this run. */
  readonly isAboutOneEvent?: true;
  readonly undoings: readonly Intervention[];
  readonly nudges: readonly Intervention[];
  /** Tried only if nothing else helps. */
  readonly lastResorts: readonly Intervention[];
  /** Replays another scenario up to this moment, and returns its steady state. Null if the run cannot be varied. */
  readonly replay: ((rewrite: SpecRewrite) => Job<Replay>) | null;
  readonly pastActions: readonly Intervention[];
}

type SpecRewrite = (spec: ClusterSpec) => ClusterSpec;

interface Replay {
  readonly steady: TrialStartState | null;
  readonly events: number;
}

/** Plays another scenario from its start, and turns its state at `untilUs` into a steady one. */
export function* replayUntil(
  spec: ClusterSpec,
  untilUs: number,
  toSteady: (start: TrialStartState) => TrialStartState,
): Job<Replay> {
  const run = openClusterRun(spec);
  while (untilUs >= 0 && run.advance(untilUs)) {
    if (run.step >= MAX_TRIAL_STEPS) return { steady: null, events: run.step };
    if (run.step % TRIAL_STEPS_PER_SLICE === 0) yield;
  }
  return { steady: toSteady({ spec, world: run.world() }), events: run.step };
}

/** Interventions that help together. */
export interface HelpingSet {
  readonly members: readonly Intervention[];
  /** When they are applied: at the moment of the question, before the outage, or in a replay of the whole run. */
  readonly from: 'now' | 'onset' | 'start';
}

/** Returns the actions by which a user can apply a set. Null if that takes another scenario or an earlier moment. */
export function listSetActions({ members, from }: HelpingSet): ClusterAction[] | null {
  const areActions = from === 'now' && members.every(({ actions }) => actions !== null);
  return areActions ? members.flatMap(({ actions }) => actions ?? []) : null;
}

/** Finds the smallest sets of interventions that end an outage, by playing the run on with each. */
export class Experiment {
  /** The sets that help, as far as they have been found. None has a smaller subset that was seen to help. */
  readonly sets: HelpingSet[] = [];
  /** The undoings that help together although they are more than a set may have. None of them can be left out. */
  largeSet: readonly Intervention[] = [];
  /** What has been tried alone. */
  readonly singles: HelpingSet[] = [];
  /** How many combinations have been tried. */
  combinations = 0;
  trials = 0;
  events = 0;
  /** Whether the outage ends by itself with other random values, so that no intervention can be credited. */
  isChance = false;
  private readonly setup: ExperimentSetup;
  /** The severity without an intervention, for each seed. */
  private readonly controls: number[] = [];

  constructor(setup: ExperimentSetup) {
    this.setup = setup;
  }

  /** The earlier time at which the trials start, or null if they start at the moment of the question. */
  get onsetUs(): number | null {
    return this.setup.onsetUs ?? null;
  }

  get from(): HelpingSet['from'] {
    return this.onsetUs === null ? 'now' : 'onset';
  }

  /** The sets to report: the small ones, or else the large one. */
  get helping(): readonly HelpingSet[] {
    const isLarge = this.sets.length === 0 && this.largeSet.length > 0;
    return isLarge ? [{ members: this.largeSet, from: this.from }] : this.sets;
  }

  get hasFound(): boolean {
    return this.sets.length + this.largeSet.length > 0;
  }

  /** The share of the budget that has been used. */
  get spent(): number {
    return Math.min(1, Math.max(this.trials / EXPERIMENT_BUDGET.trials, this.events / EXPERIMENT_BUDGET.events));
  }

  /** `minSeverity` is the least severity that counts as an outage. */
  *search(minSeverity: number): Job {
    const { steady, undoings, nudges, lastResorts } = this.setup;
    for (let seed = 0; seed < SEEDS; seed++) this.controls.push(yield* this.measure(steady, seed));
    this.isChance = 2 * this.controls.filter((outageSeverity) => outageSeverity >= minSeverity).length < SEEDS;
    if (this.isChance) return;
    yield* this.trySets(listSubsets(undoings, 1));
    if (this.sets.length === 0) yield* this.combineUndoings();
    yield* this.rewriteHistory();
    yield* this.trySets(listSubsets(nudges, 1));
    if (!this.hasFound) yield* this.trySets(listSubsets(lastResorts, 1));
    if (!this.hasFound) yield* this.trySets(undoings.flatMap((undoing) => nudges.map((nudge) => [undoing, nudge])));
  }

  /** If undoing everything helps, leaving out one at a time finds a small set long before all triples are tried. */
  private *combineUndoings(): Job {
    const { undoings } = this.setup;
    const needed = undoings.length > 2 && (yield* this.helps(undoings)) ? yield* this.minimize(undoings) : [];
    const isOther = (set: readonly Intervention[]): boolean =>
      set.length !== needed.length || set.some((member) => !needed.includes(member));
    for (let size = 2; size <= MAX_SET_SIZE && this.sets.length === 0; size++) {
      if (needed.length === size) this.sets.push({ members: needed, from: this.from });
      // Where not even undoing everything helps, the cause is likelier in the past than in a triple.
      if (size < MAX_SET_SIZE || needed.length > 0) yield* this.trySets(listSubsets(undoings, size), isOther);
    }
    if (this.sets.length === 0) this.largeSet = needed;
  }

  private *minimize(all: readonly Intervention[]): Job<readonly Intervention[]> {
    let needed = all;
    for (const member of all.toReversed()) {
      const others = needed.filter((other) => other !== member);
      if (others.length > 1 && (yield* this.helps(others))) needed = others;
    }
    return needed;
  }

  /**
   * Replays the run from its start without one factor at a time. Some factors do lasting harm to the state, so that
   * only a run that never had them shows their effect.
   */
  private *rewriteHistory(): Job {
    const { pastActions, undoings, isAboutOneEvent } = this.setup;
    const found = [...this.sets.flatMap(({ members }) => members), ...this.largeSet];
    const isRule = ({ factor }: Intervention): boolean => factor.kind === 'custom' || factor.kind === 'broken';
    const triesSettings = found.length === 0 && isAboutOneEvent !== true;
    for (const member of [...pastActions, ...undoings.filter((one) => triesSettings || isRule(one))]) {
      const { rewrite } = member;
      if (rewrite === undefined || found.includes(member)) continue;
      const steady = yield* this.replay(rewrite, 0);
      if (steady === null) continue;
      const set = { members: [member], from: 'start' } as const;
      this.singles.push(set);
      if (!(yield* this.isRelieved(steady))) continue;
      if (found.length === 0 || (yield* this.helpsWithOtherHistories(rewrite))) this.sets.push(set);
    }
  }

  /**
   * Whether a rewrite also helps with other seeds. Another history may elect another leader, whom a known cause does
   * not hit. That is luck, and no second cause.
   */
  private *helpsWithOtherHistories(rewrite: SpecRewrite): Job<boolean> {
    for (let seed = 1; seed < SEEDS; seed++) {
      const control = yield* this.replay((spec) => spec, seed);
      const changed = yield* this.replay(rewrite, seed);
      if (control === null || changed === null) return false;
      if ((yield* this.measure(control, 0)) <= this.limit || (yield* this.measure(changed, 0)) > this.limit)
        return false;
    }
    return true;
  }

  private *replay(rewrite: SpecRewrite, seedOffset: number): Job<TrialStartState | null> {
    if (this.spent === 1 || this.setup.replay === null) return null;
    const { steady, events } = yield* this.setup.replay((spec) => ({ ...rewrite(spec), seed: spec.seed + seedOffset }));
    this.events += events;
    return steady;
  }

  private *trySets(
    candidates: Iterable<readonly Intervention[]>,
    isWanted: (set: readonly Intervention[]) => boolean = () => true,
  ): Job {
    for (const members of candidates) {
      const found = this.sets.filter((set) => set.members.length === members.length);
      if (this.spent === 1 || found.length >= (MAX_SETS_BY_SIZE[members.length] ?? 0)) return;
      if (!isWanted(members)) continue;
      const set = { members, from: this.from };
      if (members.length === 1) this.singles.push(set);
      if (yield* this.helps(members)) this.sets.push(set);
    }
  }

  private *helps(members: readonly Intervention[]): Job<boolean> {
    if (this.spent === 1) return false;
    if (members.length > 1) this.combinations++;
    return yield* this.isRelieved(members.reduce((start, { apply }) => apply(start), this.setup.steady));
  }

  /** The highest severity that a helping set may leave. */
  private get limit(): number {
    const control = this.controls.reduce((sum, outageSeverity) => sum + outageSeverity) / SEEDS;
    return Math.min(MAX_REMAINING_SHARE * control, control - MIN_RELIEF);
  }

  private *isRelieved(start: TrialStartState): Job<boolean> {
    for (let seed = 0; seed < SEEDS; seed++) if ((yield* this.measure(start, seed)) > this.limit) return false;
    return true;
  }

  private *measure({ spec, world }: TrialStartState, seedOffset: number): Job<number> {
    yield;
    const { outageSeverity, events } = yield* this.setup.measure({
      spec: { ...spec, seed: spec.seed + seedOffset },
      world,
    });
    this.trials++;
    this.events += events;
    return outageSeverity;
  }
}

function* listSubsets<T>(items: readonly T[], size: number): Generator<T[], void> {
  if (size === 0) yield [];
  else
    for (const [index, item] of items.entries())
      for (const rest of listSubsets(items.slice(index + 1), size - 1)) yield [item, ...rest];
}
