import { createWeakCache } from '#base/memoize.ts';
import type { RingLayer } from '#picture/cluster/cluster.ts';
import type { TableLayers } from '#picture/logs/table-types.ts';
import { createRingLayer, createTableLayers } from '#picture/moment-layers.ts';
import type { StopJson } from '#scenario/types.ts';
import { deriveMomentView, type MomentView } from '#story/moment/moment-view.ts';
import type { Reason } from '#story/moment/reason.ts';
import type { Topic } from '#story/moment/subject.ts';
import { getTexts } from '#texts/index.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { hasStops } from '../store/current-run.ts';
import { getDrawnCursor, isPictureMoving } from '../store/playback/drawn-moment.ts';
import { getFixedSpeed } from '../store/playback/playback-speed.ts';
import { getRunStops, getStopFinder } from '../store/scene/scene-stops.ts';
import { currentTimeline } from '../store/selectors.ts';
import { getCurrentNamer } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';
import { countArrangementTallyColumns } from './arrangement-tallies.ts';
import { getHiddenValues } from './focus.ts';
import { getDisplayedQuestion } from './quiz.ts';
import type { SceneSurvey } from './survey-scene.ts';

/** Derives what the page's moment shows. Store selectors call these functions, so their results are cached. */

const NO_STOPS: readonly StopJson[] = [];
/** Above this speed, entries pass too quickly for their signs to be seen. */
const MAX_UNHURRIED_SPEED = 1;

const cacheColumns = createWeakCache<SceneSurvey, number>();

/**
 * Returns the most columns of seats in the current arrangement. That lasts through the whole scene, or from the displayed
 * question to its answer, or else covers the ordinary stops.
 */
export function countSceneTallyColumns(survey: SceneSurvey, state: AppState, hasOneArrangement: boolean): number {
  const questionIndex = hasOneArrangement ? -1 : (getDisplayedQuestion(state)?.stopIndex ?? -1);
  return cacheColumns(survey, [questionIndex, hasOneArrangement], () =>
    countArrangementTallyColumns(survey, state.scenario.view, { questionIndex, hasOneArrangement }),
  );
}

/** Whether the next stop has an unanswered question. At the opening of a scene, every stop counts. */
function isQuestionAhead(state: AppState, stops: readonly StopJson[]): boolean {
  const reached = getStopFinder(state)
    .all()
    .findLast((stop) => compareCursors(stop, state.cursor) <= 0);
  const ahead = reached === undefined ? [...stops.keys()] : [reached.stopIndex + 1];
  return ahead.some((stopIndex) => stops[stopIndex]?.question !== undefined && state.guesses[stopIndex] === undefined);
}

const cacheView = createWeakCache<Timeline, MomentView>();

function getMomentView(state: AppState, topic: Topic): MomentView {
  const timeline = currentTimeline(state);
  const cursor = getDrawnCursor(state);
  const stops = hasStops(state) ? getRunStops(state) : NO_STOPS;
  const hidden = getHiddenValues(state);
  const isMoving = isPictureMoving(state);
  const isBetweenStops = isMoving && topic.kind === 'nothing';
  const omitsPossible = stops.length > 0 && (isBetweenStops || isQuestionAhead(state, stops));

  // Omit the time during playback, so that the cached view stays valid until the step changes.
  const position = { step: cursor.step, atUs: isMoving ? undefined : cursor.atUs };

  const input = { timeline, ...position, stops, hidden, isMoving, omitsPossible, table: state.scenario.view };
  const dependencies = [
    ...Object.values(input),
    topic.kind,
    'stop' in topic && topic.stop,
    topic.kind === 'story' && topic.isStepping,
  ];
  return cacheView(timeline, dependencies, () => deriveMomentView({ ...input, topic }));
}

export function getReason(state: AppState, topic: Topic): Reason | null {
  return getMomentView(state, topic).reason;
}

const cacheRingLayer = createWeakCache<MomentView, RingLayer | undefined>();

export function getRingLayer(state: AppState, topic: Topic): RingLayer | undefined {
  const view = getMomentView(state, topic);
  return cacheRingLayer(view, [], () => createRingLayer(view));
}

const cacheTableLayers = createWeakCache<MomentView, TableLayers>();

/**
 * Returns the layers of the table at the cursor. `reservedColumns` is set if the table keeps its layout through a
 * scene.
 */
export function getTableLayers(state: AppState, topic: Topic, reservedColumns: number | null): TableLayers {
  const view = getMomentView(state, topic);
  const options = {
    name: getCurrentNamer(state),
    texts: getTexts(state.language),
    reservedColumns: reservedColumns ?? 0,
    isLimited: reservedColumns !== null && hasStops(state) && view.isMoving && topic.kind === 'nothing',
    isHurried: state.playing && (getFixedSpeed(state) ?? 0) > MAX_UNHURRIED_SPEED,
  };
  return cacheTableLayers(view, Object.values(options), () => createTableLayers(view, options));
}
