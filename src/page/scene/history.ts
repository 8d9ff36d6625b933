import { createWeakCache, weakMemoize } from '../../base/memoize.ts';
import type { World } from '../../engine/cluster/types.ts';
import type { ClusterOverlay } from '../../picture/figure/cluster.ts';
import { createHistoryLayer, findFigureTrail } from '../../picture/figure/history-layer.ts';
import type { HistoryLayer } from '../../picture/figure/history-types.ts';
import { createRingTrail } from '../../picture/figure/ring-trail.ts';
import { NOTHING_HIDDEN } from '../../run/questions/hidden-values.ts';
import { NO_TRAIL, type Trail } from '../../run/story/trail.ts';
import { getMessages } from '../../texts/index.ts';
import type { RenderedStep } from '../controls/displayed-step.ts';
import { hasStops } from '../store/current-run.ts';
import { isPictureMoving } from '../store/drawn-moment.ts';
import { getFixedSpeed } from '../store/playback-speed.ts';
import { getRunStops } from '../store/scene-stops.ts';
import { getCurrentNamer } from '../store/text.ts';
import type { AppState } from '../store/types.ts';
import { getHiddenValues } from './focus.ts';
import { isAwaitingAnswer } from './quiz.ts';

/** Chooses the trail and the sessions for the page's state. Store selectors call these, so their results are cached. */

/** Above this speed, entries pass too quickly for their signs to be seen. */
const MAX_UNHURRIED_SPEED = 1;

const cacheTrail = createWeakCache<World, Trail>();
const cacheLayer = createWeakCache<World, HistoryLayer>();
const getRingMarks = weakMemoize(createRingTrail);

function getTrail(state: AppState, { timeline, step, world }: RenderedStep): Trail {
  if (isPictureMoving(state) || isAwaitingAnswer(state)) return NO_TRAIL;
  const stops = hasStops(state) ? getRunStops(state) : null;
  return cacheTrail(world, [timeline, stops], () =>
    findFigureTrail({ timeline, step, hidden: NOTHING_HIDDEN, stops: stops ?? [] }),
  );
}

export function getRingTrail(state: AppState, drawn: RenderedStep): ClusterOverlay | undefined {
  const trail = getTrail(state, drawn);
  return trail === NO_TRAIL ? undefined : getRingMarks(trail);
}

export function getHistoryLayer(state: AppState, drawn: RenderedStep): HistoryLayer | undefined {
  const { timeline, step, world } = drawn;
  const trail = getTrail(state, drawn);
  if (trail === NO_TRAIL && timeline.spec.raft.sessions === 'off') return undefined;

  const name = getCurrentNamer(state);
  const text = getMessages(state.language);
  const hidden = getHiddenValues(state);
  const isHurried = state.playing && (getFixedSpeed(state) ?? 0) > MAX_UNHURRIED_SPEED;
  return cacheLayer(world, [timeline, trail, name, text, hidden, isHurried], () =>
    createHistoryLayer({ timeline, step, name, text, hidden }, trail, isHurried),
  );
}
