import { weakMemoize } from '#base/memoize.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Deviation, DeviationKind } from '#story/deviation-kinds.ts';
import { isScaffoldingStep } from '#timeline/source-map.ts';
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

  constructor(spec: ClusterSpec) {
    this.copy = Timeline.of(spec);
    this.checker = new DeviationChecker(spec, this.copy.getEngineOfStep(0).open(null, false));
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
      for (const deviation of checker.observe(run))
        if (deviation.isForbidden && run.step - deviation.step <= LOOK_AHEAD_STEPS) this.add(deviation);
    });
  }

  private add(deviation: Deviation): void {
    const { kind, term, step } = deviation;
    const topic = `${kind} ${term}`;
    const isNews = !this.topics.has(topic) && !isScaffoldingStep(this.copy.spec, step);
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
