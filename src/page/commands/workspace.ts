import { isSmallProtocol } from '#scenario/types.ts';
import { toggleDebugger } from '../layout/panes.ts';
import { getLayout } from '../layout/use-layout.ts';
import { leaveScriptEditor, openScriptEditor } from '../script/open.ts';
import type { CommandContext } from '../store/command.ts';
import { getCodeExercise, getOpenSlide } from '../store/current-run.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';

/** A position of the top bar's switch. It is derived from the open panes, so links and keys need not know about it. */
export type Workspace = 'watch' | 'debug' | 'script';

export function getWorkspace(state: AppState): Workspace {
  if (state.scriptDraft !== null) return 'script';
  return getLayout(state).isDebugging ? 'debug' : 'watch';
}

/** Returns why the script editor cannot open in this run, or null. Over a route page, it does not concern the run. */
export function findScriptBlockedReason(state: AppState, why: CommandContext['why']): string | null {
  if (state.route !== null || state.scriptDraft !== null) return null;
  if (getOpenSlide(state) !== null) return why.slideIsOpen;
  if (getCodeExercise(state) !== undefined) return why.noScriptInLab;
  return isSmallProtocol(state.scenario) ? why.onlyRaft : null;
}

export function switchWorkspace(workspace: Workspace): void {
  const current = getWorkspace(appStore.getState());
  if (workspace === current) return;
  if (workspace === 'script') return void openScriptEditor({ kind: 'run' });

  const setDebugger = (): void => {
    if (getWorkspace(appStore.getState()) !== workspace) toggleDebugger();
  };
  if (current === 'script') leaveScriptEditor(setDebugger);
  else setDebugger();
}
