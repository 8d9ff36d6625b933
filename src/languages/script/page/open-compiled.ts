import { openTool } from '#page/scene/tools.ts';
import { showScriptDraft } from '#page/store/script/script.ts';
import { appStore } from '#page/store/store.ts';
import type { Scenario } from '#scenario/types.ts';

/** Opens the run of a compiled script at a step, with its text in the editor. */
export function openScriptInEditor(scenario: Scenario, step: number): void {
  openTool('otherScript', { scenario, source: { kind: 'custom' } });
  showScriptDraft(scenario.script?.text ?? '');
  appStore.getState().openAt(step, 0);
}
