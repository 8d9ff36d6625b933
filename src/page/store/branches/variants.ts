import type { ScenarioProblem } from '#scenario/problem.ts';
import { getStops, type Scenario, withStops } from '#scenario/types.ts';
import { validateScenario } from '#scenario/validate.ts';
import { getHostNamer } from '#texts/host-namer.ts';
import { getTexts } from '#texts/index.ts';
import { createVariant } from '#timeline/editing/variant.ts';
import { findOriginalSceneBranch, getCurrentBranch } from '../current-run.ts';
import { isSceneEdited } from '../scene/edited-scene.ts';
import { currentTimeline } from '../selectors.ts';
import { appStore } from '../store.ts';
import type { AppState, Branch } from '../types.ts';
import { describeLapses } from './action-edit.ts';
import { compareWith } from './comparison.ts';

type ScenarioChange = (scenario: Scenario) => Scenario;

/**
 * Opens a what-if with other settings or rules and the same actions, at the same moment. A notice lists what does not
 * apply there. Returns the problems of the changed scenario; with any, nothing opens.
 */
export function openVariant(
  change: ScenarioChange,
  name: string,
  options: Pick<Branch, 'isSetup'> = {},
): readonly ScenarioProblem[] {
  const { scenario, playing, openVariantBranch, play } = appStore.getState();
  const original = getCurrentBranch(appStore.getState());
  const variant = createVariant(scenario, original.timeline, change);
  if (!variant.ok) return variant.error;
  const misfits = listMisfitStops(appStore.getState(), variant.value.scenario);
  if (misfits.length > 0) return misfits;

  openVariantBranch({ ...variant.value, ...options }, name);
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
    if (variant.value.hasWidenedPartition === true) sentences.push(branches.variant.widenedPartition);
    sentences.push(...lapses);
    if (sentences.length === 0) return;
    const action = { label: branches.compare, run: () => compareWith(original.id) };
    // Any other what-if has this button beside its way back.
    const offersComparison = !isCompared && findOriginalSceneBranch(state) !== null;
    state.setNotice({ kind: 'info', text: sentences.join(betweenSentences), ...(offersComparison && { action }) });
  });
  return [];
}

/**
 * Shows a variant beside the run that has just opened, such as Raft beside a counterexample. Returns the problems of
 * the changed scenario; with any, the run stays alone.
 */
export function showVariantBeside(
  change: ScenarioChange,
  names: readonly [current: string, variant: string],
): readonly ScenarioProblem[] {
  const state = appStore.getState();
  const { id, timeline } = getCurrentBranch(state);
  state.renameBranch(id, names[0], 'amend');

  const variant = createVariant(state.scenario, timeline, change);
  if (variant.ok) state.addBesideBranch(variant.value, names[1]);
  return variant.ok ? [] : variant.error;
}

/** A change for `openVariant` and `showVariantBeside`: no broken rules and no custom ones. */
export function withRaftRules({ broken: _, rules: __, secret: ___, ...scenario }: Scenario): Scenario {
  return scenario;
}

/** Lists what keeps the edited scene's stops from fitting other settings, such as a server that these lack. */
function listMisfitStops(state: AppState, changed: Scenario): readonly ScenarioProblem[] {
  if (!isSceneEdited(state)) return [];
  const checked = validateScenario(withStops(changed, getStops(state.scenario)));
  return checked.ok ? [] : checked.error;
}
