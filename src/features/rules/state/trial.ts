import { runToCompletion } from '#base/job.ts';
import type { ScriptedCounterexample } from '#features/find-run/model/counterexample-script.ts';
import {
  type Counterexample,
  type CounterexampleStories,
  tellCounterexample,
} from '#features/find-run/model/counterexample-stories.ts';
import {
  countFoundSteps,
  type PlayedCounterexample,
  playCounterexample,
} from '#features/find-run/model/played-counterexample.ts';
import type { RuleVerdict } from '#features/find-run/model/rule-verdict.ts';
import type { FeatureQuestion } from '#page/store/view/view-types.ts';
import { getFirstStep } from '#story/rows.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { RuleTexts } from '../texts/index.ts';
import type { RuleTrial } from './editor-store.ts';

/**
 * Returns the verdict once it is worth reading. An unsafe run is still being made plainer while the search runs, but a
 * stuck one changes only if the rule turns out to be unsafe too.
 */
export function getSettledVerdict({ verdict, progress }: RuleTrial): RuleVerdict | null {
  return progress === 'stopped' || progress === 'done' || verdict?.kind === 'stuck' ? verdict : null;
}

export type ToldCounterexample = {
  readonly counterexample: Counterexample;
  readonly timeline: Timeline;
  /** The first step that goes against Raft, and the first step of its row. */
  readonly deciding: { readonly step: number; readonly rowStart: number } | null;
} & ({ readonly script: PlayedCounterexample } | { readonly script: null; readonly stories: CounterexampleStories });

/**
 * The counterexample that was told last. It is cached because the verdict arrives as a new copy with every update of
 * the search and every key typed in the other window.
 */
let latest: { readonly key: string; readonly told: ToldCounterexample } | null = null;

/** Returns the counterexample that the user may see, or null. */
export function getShownCounterexample(trial: RuleTrial | null | undefined): ToldCounterexample | null {
  const verdict = trial && trial.prediction !== 'open' ? getSettledVerdict(trial) : null;
  if (verdict === null || !('step' in verdict)) return null;

  const script = trial?.script ?? null;
  const key = JSON.stringify(script ?? verdict);
  if (latest?.key !== key) latest = { key, told: script === null ? tellTimedRun(verdict) : tellScript(script) };
  return latest.told;
}

function tellTimedRun(counterexample: Counterexample): ToldCounterexample {
  const stories = tellCounterexample(counterexample);
  const deciding = stories.deciding && {
    step: stories.deciding.step,
    rowStart: getFirstStep(stories.deciding.row).step,
  };
  return { counterexample, timeline: stories.own.timeline, deciding, script: null, stories };
}

function tellScript(written: ScriptedCounterexample): ToldCounterexample {
  const script = runToCompletion(playCounterexample(written));
  const { own, harm, decidingStep } = script;
  const row = own.rows.find(({ steps }) => steps.some(({ step }) => step === decidingStep));
  const deciding = row && decidingStep !== null ? { step: decidingStep, rowStart: getFirstStep(row).step } : null;
  return {
    counterexample: {
      scenario: own.script.scenario,
      step: harm?.step ?? own.script.world.step,
      isStuck: harm === null,
    },
    timeline: own.timeline,
    deciding,
    script,
  };
}

/**
 * Returns the position of the first row that the presentation shows, and the number of rows. A script opens at its first step
 * and ends with the harm. A timed run opens at its deciding row.
 */
export function getShownRows(
  told: ToldCounterexample,
  offset: number,
): { readonly first: number; readonly count: number; readonly showsOnlyHarm?: boolean } {
  if (told.script !== null) {
    const rows = countFoundSteps(told.script) + 1;
    return { first: offset, count: told.script.harm === null ? rows : rows + 1, showsOnlyHarm: offset === rows };
  }

  const { own, deciding } = told.stories;
  return { first: (deciding === null ? 0 : own.items.indexOf(deciding.row)) + offset, count: own.items.length };
}

const PREDICTED_VERDICTS: readonly RuleVerdict['kind'][] = ['unsafe', 'stuck', 'sameAsRaft'];

/** Returns the prediction as a question for the class. Where nothing was found, no answer is known to be right. */
export function toClassQuestion(trial: RuleTrial, { rules }: RuleTexts): FeatureQuestion {
  const right = PREDICTED_VERDICTS.indexOf(getSettledVerdict(trial)?.kind ?? 'nothingFound');
  return {
    above: trial.source,
    question: rules.predict,
    options: rules.predictions,
    right: right < 0 ? null : right,
    isRevealed: trial.prediction === 'revealed',
  };
}
