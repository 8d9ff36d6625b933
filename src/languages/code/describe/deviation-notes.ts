import type { Deviation, DeviationKind } from '#story/deviation-kinds.ts';
import { setDeviationFinder } from '#story/step-reader.ts';
import { setDeviationDescriber } from '#texts/describe/story/notes.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { findForbiddenStep } from '../model/deviations/forbidden-steps.ts';
import { messages } from '../texts/en/deviations.ts';
import { describeDeviation } from './deviation.ts';

interface Options {
  /** Returns the sentences in the current language. They are English by default. */
  readonly getSentences?: () => typeof messages;
  /** Returns the cause of the finding that a run shows. It is told even if it is a repetition, or only a duty. */
  readonly findCause?: (timeline: Timeline) => Deviation | null;
  /** Returns the kinds that are not told. */
  readonly getExcused?: () => readonly DeviationKind[] | undefined;
}

/** Makes stories and headlines tell what edited code does against the paper. Call it before such a run is told. */
export function enableDeviationNotes({ getSentences = () => messages, findCause, getExcused }: Options = {}): void {
  setDeviationDescriber((deviation, { name }) => describeDeviation(deviation, name, getSentences()));

  setDeviationFinder((timeline, step) => {
    const cause = findCause?.(timeline);
    if (cause?.step === step) return cause;

    const forbidden = findForbiddenStep(timeline.spec, step, getExcused?.());
    return forbidden?.isNews === true ? forbidden.deviation : null;
  });
}
