import { showScriptDraft } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import { closeRoute } from '#page/store/view/route.ts';
import type { Scenario } from '#scenario/types.ts';

/** Opens the run of a compiled script at a step, with its text in the editor. */
export function openScriptInEditor(scenario: Scenario, step: number): void {
  const { openScenario, openAt } = appStore.getState();
  closeRoute();
  openScenario(scenario, { kind: 'custom' });
  showScriptDraft(scenario.script?.text ?? '');
  openAt(step, 0);
}
