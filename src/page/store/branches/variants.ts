import type { ScenarioProblem } from '#scenario/problem.ts';
import type { Scenario } from '#scenario/types.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { getTexts } from '#texts/index.ts';
import { createVariant } from '#timeline/editing/variant.ts';
import { findOriginalSceneBranch } from '../current-run.ts';
import { listMisfitStops } from '../scene/edited-scene.ts';
import { appStore, currentBranch, currentTimeline } from '../store.ts';
import type { ScenarioOrigin } from '../types.ts';
import { describeLapses } from './action-edit.ts';
import { compareWith } from './comparison.ts';

type ScenarioChange = (scenario: Scenario) => Scenario;

/**
 * Opens a what-if with other settings or rules and the same actions, at the same moment. A notice lists what does not
 * apply there. Returns the problems of the changed scenario; with any, nothing opens.
 */
export function openVariant(change: ScenarioChange, name: string): readonly ScenarioProblem[] {
  const { scenario, playing, openVariantBranch, play } = appStore.getState();
  const original = currentBranch(appStore.getState());
  const variant = createVariant(scenario, original.timeline, change);
  if (!variant.ok) return variant.error;
  const misfits = listMisfitStops(appStore.getState(), variant.value.scenario);
  if (misfits.length > 0) return misfits;

  openVariantBranch(variant.value, name);
  if (playing && appStore.getState().progress === null) play();

  const { timeline, leftOut, settingsLeftOut = [] } = variant.value;
  void describeLapses(original.timeline, timeline, 0, leftOut).then((lapses) => {
    const state = appStore.getState();
    if (currentTimeline(state) !== timeline) return;
    const isCompared = state.besideId === original.id;
    const { branches, betweenSentences } = getTexts(state.language);
    const sentences = isCompared ? [] : [branches.variant.opened(original.name)];
    if (settingsLeftOut.length > 0)
      sentences.push(branches.variant.settingsLeftOut(settingsLeftOut.map(getHostNamer(scenario))));
    sentences.push(...lapses);
    if (sentences.length === 0) return;
    const action = { label: branches.compare, run: () => compareWith(original.id) };
    // Any other what-if has this button beside its way back.
    const offersComparison = !isCompared && findOriginalSceneBranch(state) !== null;
    state.setNotice({ kind: 'info', text: sentences.join(betweenSentences), ...(offersComparison && { action }) });
  });
  return [];
}

interface ComparisonRequest {
  readonly scenario: Scenario;
  readonly source?: ScenarioOrigin;
  /** Makes the second run's scenario from the first one's. */
  readonly change: ScenarioChange;
  readonly names: readonly [first: string, second: string];
  /** The step of the first run at which both are shown. */
  readonly step?: number;
}

/**
 * Opens a scenario beside a variant of it, such as a counterexample beside Raft. The first run is the current one.
 * Returns the problems of the changed scenario; with any, the first run opens alone.
 */
export function openBesideVariant(request: ComparisonRequest): readonly ScenarioProblem[] {
  const { scenario, source = { kind: 'custom' }, change, names, step = 0 } = request;
  const { openScenario, renameBranch } = appStore.getState();
  openScenario(scenario, source);
  const { id, timeline } = currentBranch(appStore.getState());
  renameBranch(id, names[0]);
  const variant = createVariant(scenario, timeline, change);
  if (variant.ok) appStore.getState().addBesideBranch(variant.value, names[1]);
  appStore.getState().openAt(step, 0);
  return variant.ok ? [] : variant.error;
}

/** A change for `openVariant` and `openBesideVariant`: no broken rules and no custom ones. */
export function withRaftRules({ broken: _, rules: __, secret: ___, ...scenario }: Scenario): Scenario {
  return scenario;
}
