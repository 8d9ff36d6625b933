import { weakMemoize } from '#base/memoize.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Deviation, DeviationKind } from '#story/deviation-kinds.ts';
import type { Departures } from '#story/deviations.ts';
import { RaftTwin } from '#story/raft-twin.ts';
import { isScaffoldingStep } from '#timeline/scaffolding.ts';
import { Timeline } from '#timeline/timeline.ts';
import { DeviationChecker } from './checker.ts';

/** The checks need a run from its start, so a jump far into a long run would block the page without this limit. */
const MAX_CHECKED_STEPS = 5_000;

/** A step can be blamed later: a vote turns out to be unsaved only when its reply leaves. */
const LOOK_AHEAD_STEPS = 100;

interface ForbiddenStep {
  readonly deviation: Deviation;
  /** False if the same mistake was made before in the same term, as it may be at every heartbeat. */
  readonly isNews: boolean;
}

/** Checks a copy of a run, so that an answer does not depend on how far the run itself has been played. */
class ForbiddenStepScan {
  private readonly copy: Timeline;
  private readonly checker: DeviationChecker;
  private readonly byStep = new Map<number, readonly ForbiddenStep[]>();
  private readonly topics = new Set<string>();
  /** Null for a program that is no edit of the listing, and so is free to work in another way. */
  private readonly twin: RaftTwin | null;
  /** The steps that end in another state than under Raft. */
  readonly differingSteps = new Set<number>();

  constructor(spec: ClusterSpec) {
    this.copy = Timeline.of(spec);
    this.checker = new DeviationChecker(spec, this.copy.getEngineOfStep(0).open(null, false));
    this.twin = spec.code?.isOwn === true ? null : RaftTwin.of(spec, () => this.copy.worldAt(0));
  }

  list(step: number): readonly ForbiddenStep[] {
    // Scanning in batches saves restoring a checkpoint for each step.
    if (this.copy.steps < step + LOOK_AHEAD_STEPS) this.scanTo(step + 2 * LOOK_AHEAD_STEPS);
    return this.byStep.get(step) ?? [];
  }

  private scanTo(lastStep: number): void {
    const { copy, checker } = this;
    const firstStep = copy.steps + 1;
    copy.extendTo({ steps: lastStep });

    copy.visitRuns(firstStep, lastStep, (run): undefined => {
      if ((this.twin?.findDifferenceAfter(run) ?? null) !== null) this.differingSteps.add(run.step);
      for (const deviation of checker.observe(run))
        if (deviation.isForbidden && run.step - deviation.step <= LOOK_AHEAD_STEPS) this.add(deviation);
    });
  }

  private add(deviation: Deviation): void {
    const { kind, term, step, server } = deviation;
    // Each state machine that runs a command twice is harm of its own.
    const topic = `${kind} ${term} ${kind === 'appliesAgain' ? server : ''}`;
    const isNews = !this.topics.has(topic) && !isScaffoldingStep(this.copy, step);
    if (isNews) this.topics.add(topic);
    this.byStep.set(step, [...(this.byStep.get(step) ?? []), { deviation, isNews }]);
  }
}

const getScan = weakMemoize((spec: ClusterSpec) => new ForbiddenStepScan(spec));

/** Returns the most basic thing that edited code does against the paper in a step, if any. */
export function findForbiddenStep(
  spec: ClusterSpec,
  step: number,
  excused: readonly DeviationKind[] = [],
): ForbiddenStep | null {
  if (spec.code === undefined || step > MAX_CHECKED_STEPS) return null;

  const all = getScan(spec).list(step);
  return all.find(({ deviation }) => !excused.includes(deviation.kind)) ?? null;
}

/** Counts the steps up to `lastStep` that the paper forbids, or in which an edit of the listing changes the result. */
export function countDepartures(
  spec: ClusterSpec,
  lastStep: number,
  excused: readonly DeviationKind[] = [],
): Departures | null {
  if (spec.code === undefined) return null;

  const scan = getScan(spec);
  const checkedSteps = Math.min(lastStep, MAX_CHECKED_STEPS);
  const steps: number[] = [];
  for (let step = 1; step <= checkedSteps; step++) {
    const isForbidden = scan.list(step).some(({ deviation }) => !excused.includes(deviation.kind));
    if (isForbidden || scan.differingSteps.has(step)) steps.push(step);
  }

  const uncheckedAfter = lastStep > checkedSteps ? checkedSteps : null;
  const [firstStep = null] = steps;
  return firstStep === null && uncheckedAfter === null ? null : { count: steps.length, firstStep, uncheckedAfter };
}
