import type { Scenario } from '../../scenario/types.ts';
import { closeRoute } from './route.ts';
import { showScriptDraft } from './script.ts';
import { appStore } from './store.ts';

/** Opens the run of a compiled script at a step, with its text in the editor. */
export function openScriptInEditor(scenario: Scenario, step: number): void {
  const { openScenario, openAt } = appStore.getState();
  closeRoute();
  openScenario(scenario, { kind: 'custom' });
  showScriptDraft(scenario.script?.text ?? '');
  openAt(step, 0);
}
