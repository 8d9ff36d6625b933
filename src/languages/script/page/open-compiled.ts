import type { Scenario } from '#scenario/types.ts';
import { appStore } from '../store.ts';
import { closeRoute } from '../view/route.ts';
import { showScriptDraft } from './script.ts';

/** Opens the run of a compiled script at a step, with its text in the editor. */
export function openScriptInEditor(scenario: Scenario, step: number): void {
  const { openScenario, openAt } = appStore.getState();
  closeRoute();
  openScenario(scenario, { kind: 'custom' });
  showScriptDraft(scenario.script?.text ?? '');
  openAt(step, 0);
}
