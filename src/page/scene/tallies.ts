import { createWeakCache } from '../../base/memoize.ts';
import type { TallyLayer } from '../../picture/figure/logs.ts';
import { countTallyColumns, createTallyLayer } from '../../picture/figure/tallies.ts';
import { findMajorities, type MajorityOptions } from '../../run/majorities/majorities.ts';
import type { Scenario, StopJson } from '../../run/scenario/types.ts';
import { findRecentSteps } from '../../run/story/recent-steps.ts';
import { compareCursors } from '../../run/timeline/stop-finder.ts';
import type { Timeline } from '../../run/timeline/timeline.ts';
import { getMessages } from '../../texts/index.ts';
import { hasStops } from '../store/current-run.ts';
import { getDrawnCursor, isPictureMoving } from '../store/drawn-moment.ts';
import { getRunStops, getStopFinder } from '../store/scene-stops.ts';
import { currentTimeline } from '../store/store.ts';
import { getCurrentNamer } from '../store/text.ts';
import type { AppState } from '../store/types.ts';
import { isAwaitingAnswer } from './quiz.ts';
import type { SceneSurvey } from './survey.ts';

/** Chooses the tallies for the page's state. */

const NO_STOPS: readonly StopJson[] = [];

function getOptions(
  timeline: Timeline,
  stops: readonly StopJson[],
  step: number,
  view: Scenario['view'],
): MajorityOptions {
  const { sinceStep, stop } = findRecentSteps(timeline, stops, step);
  return { sinceStep, requested: stop?.focus?.tally, omitsCopies: (stop?.focus?.cells ?? view?.cells) === 'neutral' };
}

const cacheColumns = createWeakCache<SceneSurvey, number>();

/** Returns the most columns of seats that a scene has at any of its stops, questions and answers. */
export function countSceneTallyColumns(survey: SceneSurvey, { view }: Scenario): number {
  const { run, stops, positions } = survey;
  const countAt = (step: number | undefined, isAsking: boolean): number => {
    if (step === undefined) return 0;
    return countTallyColumns(findMajorities(run, step, { ...getOptions(run, stops, step, view), isAsking }));
  };

  return cacheColumns(survey, [], () => {
    const counts = positions.flatMap(({ asked, decided }, nth) => {
      const atAnswer = countAt(decided?.step, false);
      return stops[nth]?.question === undefined ? atAnswer : [atAnswer, countAt(asked?.step, true)];
    });
    return Math.max(0, ...counts);
  });
}

/** Whether the next stop has an unanswered question. At the opening of a scene, every stop counts. */
function isQuestionAhead(state: AppState, stops: readonly StopJson[]): boolean {
  const reached = getStopFinder(state)
    .all()
    .findLast((stop) => compareCursors(stop, state.cursor) <= 0);
  const ahead = reached === undefined ? [...stops.keys()] : [reached.stopIndex + 1];
  return ahead.some((stopIndex) => stops[stopIndex]?.question !== undefined && state.guesses[stopIndex] === undefined);
}

const cacheLayer = createWeakCache<Timeline, TallyLayer>();

/**
 * Returns the same object for as long as the tallies are the same. `survey` is set if the table keeps its layout through
 * a scene. `isNarrated` is false during fast playback, when no headline tells of a decision that has been made.
 */
export function getTallyLayer(state: AppState, survey: SceneSurvey | null, isNarrated: boolean): TallyLayer {
  const { scenario, language } = state;
  const { step } = getDrawnCursor(state);
  const timeline = currentTimeline(state);
  const stops = hasStops(state) ? getRunStops(state) : NO_STOPS;
  const name = getCurrentNamer(state);
  const text = getMessages(language);

  const isAsking = isAwaitingAnswer(state);
  const isBetweenStops = isPictureMoving(state) && stops.length > 0 && !isNarrated;
  const omitsPossible = isBetweenStops || (stops.length > 0 && isQuestionAhead(state, stops));
  const keepsDecided = isNarrated || stops.length > 0;
  const dependencies = [step, stops, survey, name, text, isAsking, isBetweenStops, omitsPossible, keepsDecided];

  return cacheLayer(timeline, dependencies, () => {
    const options = keepsDecided ? getOptions(timeline, stops, step, scenario.view) : { sinceStep: step };
    const majorities = findMajorities(timeline, step, { ...options, isAsking, omitsPossible });
    const reserved = survey === null ? 0 : countSceneTallyColumns(survey, scenario);
    return createTallyLayer(majorities, {
      name,
      text,
      isAsking,
      reserved,
      isLimited: isBetweenStops && survey !== null,
    });
  });
}
