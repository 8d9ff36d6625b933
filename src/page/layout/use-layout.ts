import { shallow } from 'zustand/vanilla/shallow';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import { createWeakCache } from '#base/memoize.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import { getRequestDemand } from '#picture/requests/row-count.ts';
import { areLogsPremise, findPremises } from '#story/moment/premises.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { getSceneDiagram } from '../scene/diagram-options.ts';
import { getRequestedView, getTablePlacement } from '../scene/focus.ts';
import { narrator } from '../scene/narration.ts';
import { getDisplayedQuestion, isAwaitingAnswer } from '../scene/quiz.ts';
import { shouldShowFileSystemComparison } from '../scene/spoiler-guards.ts';
import { getSceneSurvey } from '../scene/survey.ts';
import type { SceneSurvey } from '../scene/survey-scene.ts';
import { getBesideBranch } from '../store/branches/comparison.ts';
import { getOpenSlide, hasReceivedNotes, hasStops, isPlainRun, isStandaloneRun } from '../store/current-run.ts';
import { getFeatures, type LayoutNeeds } from '../store/feature.ts';
import { getWorldAtCursor, useAppState } from '../store/hooks.ts';
import { scriptRuntimePort } from '../store/ports.ts';
import { getStopAtCursor } from '../store/scene/scene-stops.ts';
import { isScriptPresented } from '../store/script/script.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { resizeViewport } from '../store/view/page-actions.ts';
import type { PaneId } from '../store/view/pane-choice.ts';
import type { ScreenSize } from '../store/view/view-types.ts';
import { computeLayout } from './compute-layout.ts';
import type { Layout, SceneFacts } from './layout.ts';
import { hasRoomForOneArrangement, PANES_BY_LINK_NAME } from './layout-inputs.ts';
import { getProtocolPanes } from './protocol-panes.ts';
import { listStageNeeds, type StageNeeds } from './stage.ts';
import { readViewport } from './viewport.ts';

/** Connects the pure layout function to the store and the window. */

function getPrimaryPane(state: AppState): PaneId {
  const protocolPanes = getProtocolPanes(state);
  const focus = PANES_BY_LINK_NAME.get(getRequestedView(state));
  if (focus !== undefined) return focus;
  if (getSceneDiagram(state) !== 'none') return 'picture';
  if (protocolPanes !== null)
    return protocolPanes.hasTable === true || shouldShowFileSystemComparison(state) ? 'logs' : 'cluster';
  return getTablePlacement(state) === 'folded' ? 'cluster' : 'logs';
}

/** In a presentation, this many entries fit beside the cluster. */
const MAX_ENTRIES_BESIDE_CLUSTER = 4;

function getStageNeeds(survey: SceneSurvey, state: AppState): StageNeeds {
  const hasOneArrangement = hasRoomForOneArrangement(state, state.viewport);
  const tallyColumns = narrator.peek()?.countSceneTallyColumns(survey, state, hasOneArrangement) ?? 0;
  return listStageNeeds(survey, state.scenario.view, tallyColumns);
}

const getCachedPremises = createWeakCache<SceneSurvey, SceneFacts['premises']>();

/**
 * Returns what the displayed question's premises include. They are taken where the question is asked, so that the
 * layout holds until its answer has been read.
 */
function getPremises(state: AppState, survey: SceneSurvey): SceneFacts['premises'] {
  const question = getDisplayedQuestion(state);
  if (question === null) return null;

  return getCachedPremises(survey, [question.stopIndex], () => {
    const asked = survey.positions[question.stopIndex]?.asked;
    const world = asked ? survey.run.worldAt(asked.step) : getWorldAtCursor(state);
    const view = new ClusterView(survey.run.spec, world);
    const { partition, cuts } = findPremises(view, NOTHING_HIDDEN);
    return { hasLogs: areLogsPremise(view, question.json), hasCuts: partition.length + cuts.length > 0 };
  });
}

function gatherLayoutNeeds(state: AppState): LayoutNeeds {
  const needs = getFeatures().map(({ getLayoutNeeds }) => getLayoutNeeds?.(state));
  return Object.assign({}, ...needs) as LayoutNeeds;
}

function getSceneFacts(state: AppState): SceneFacts {
  const protocolPanes = getProtocolPanes(state);
  const survey = getSceneSurvey(state);
  const question = getDisplayedQuestion(state);
  const presentsLongLogs = isScriptPresented(state) && (survey?.entries ?? 0) > MAX_ENTRIES_BESIDE_CLUSTER;

  return {
    needs: survey && getStageNeeds(survey, state),
    isSmallProtocol: protocolPanes !== null,
    hasDiagram: getSceneDiagram(state) !== 'none' || protocolPanes?.drawing !== undefined,
    mainPane: protocolPanes?.main ?? 'cluster',
    needsFullHeight: protocolPanes?.needsFullHeight === true,
    primaryPane: getPrimaryPane(state),
    isTableAlone: getTablePlacement(state) === 'alone' || presentsLongLogs,
    isOnlyAboutLogs: state.scenario.view?.table === 'alone' && getTablePlacement(state) !== 'beside',
    showsQuestion: question !== null,
    showsFigure: question === null && getStopAtCursor(state)?.figure !== undefined,
    asksForTap: question?.json.tap !== undefined,
    premises: survey === null || protocolPanes !== null ? null : getPremises(state, survey),
    isFreePlay: !hasStops(state) && isStandaloneRun(state),
    isExercise: ['task', 'lab'].includes(state.source.kind),
    isFirstVisit: state.firstVisit,
    hasReceivedNotes: hasReceivedNotes(state),
    isPlainRun: isPlainRun(state),
    rows: listLogRows(getWorldAtCursor(state)).length,
    requestDemand: getRequestDemand(currentTimeline(state).spec),
    isSlide: getOpenSlide(state) !== null,
    isScriptOpen: state.scriptDraft !== null,
    isAwaitingAnswer: isAwaitingAnswer(state),
    showsVerdicts: scriptRuntimePort.peek()?.showsLogAnswer(state) === true,
    features: gatherLayoutNeeds(state),
    isComparing: getBesideBranch(state) !== null,
    hasOwnHeadline:
      hasStops(state) || getFeatures().some(({ headline }) => (headline?.(state, { main: '' }) ?? null) !== null),
  };
}

const latestByScreen = new Map<ScreenSize, { readonly state: AppState; readonly layout: Layout }>();

/** Returns the same object for as long as the layout is the same, so that playback causes no renders through it. */
export function getLayout(state: AppState, screen = state.viewport.screen): Layout {
  const latest = latestByScreen.get(screen);
  if (latest?.state === state) return latest.layout;
  const computed = computeLayout(state, getSceneFacts(state), { ...state.viewport, screen });
  const layout = latest && isDeepEqual(latest.layout, computed) ? latest.layout : computed;
  latestByScreen.set(screen, { state, layout });
  return layout;
}

/** Returns the page's current layout. `screen` replaces the window's size class, for a picture that is scaled. */
export function useLayout(screen?: ScreenSize): Layout {
  return useAppState((state) => getLayout(state, screen));
}

/** Whether the debugger's column shows the editor, or code with its verdict. The footer then gives way to the code. */
export function isWorkingOnCode(state: AppState): boolean {
  return getLayout(state).tabs?.active === 'code' && (state.isCodeEditorOpen || state.scenario.code !== undefined);
}

/** Stores the window's size class. */
export function measureViewport(): void {
  const viewport = readViewport();
  if (!shallow(viewport, appStore.getState().viewport)) resizeViewport(viewport);
}
