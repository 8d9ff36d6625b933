import type { Deviation, DeviationKind } from '#story/deviation-kinds.ts';
import type { DeviationNotes } from '#story/deviations.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { countDepartures, findForbiddenStep } from '../model/deviations/forbidden-steps.ts';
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

export function createDeviationNotes({
  getSentences = () => messages,
  findCause,
  getExcused,
}: Options = {}): DeviationNotes {
  return {
    find: (timeline, step) => {
      const cause = findCause?.(timeline);
      if (cause?.step === step) return cause;

      const forbidden = findForbiddenStep(timeline.spec, step, getExcused?.());
      return forbidden?.isNews === true ? forbidden.deviation : null;
    },
    countDepartures: ({ spec }, lastStep) => countDepartures(spec, lastStep, getExcused?.()),
    describe: (deviation, name) => describeDeviation(deviation, name, getSentences()),
  };
}
