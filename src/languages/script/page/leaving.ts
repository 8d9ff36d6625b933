import { omit } from '#base/omit.ts';
import { loadQueryRestorer, toLinkDebug } from '#page/sharing/link-debug.ts';
import { getScreen, showScreen } from '#page/sharing/link-screen.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { loadWithRetry } from '#page/store/resource-loading.ts';
import { closeScriptEditor } from '#page/store/script/script.ts';
import { loadSessionDependencies, restoreSession, serializeSession } from '#page/store/session.ts';
import { appStore, selectQueries } from '#page/store/store.ts';
import type { AppState, ReplacedRun } from '#page/store/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';

/** Closes the editor without losing its text, or the run that its script has replaced. */

/** Returns the open run, which the script `text` is about to replace. */
export function saveReplacedRun(text: string): ReplacedRun {
  const state = appStore.getState();
  return {
    text,
    session: serializeSession(state, state.cursor),
    screen: getScreen(),
    debug: toLinkDebug({ followedServers: state.followedServers, ...selectQueries(state, 'linked') }),
  };
}

/** Returns the replaced run if the user has made nothing of the script: no edit, no what-if and no stop. */
function findRunToReturnTo(state: AppState): ReplacedRun | null {
  const { source, scriptDraft, branches } = state;
  const replaced = source.kind === 'custom' ? source.replaced : undefined;
  const isUntouched = branches.length === 1 && getCurrentRun(state).kind === 'script';
  return isUntouched && replaced?.text === scriptDraft ? replaced : null;
}

/** The editor's text when it closed. The run lacks a line that was half typed. */
const closed = pageState<{ editor: Pick<AppState, 'scenario' | 'source' | 'scriptDraft'> | null }>(() => ({
  editor: null,
}));

/** Returns the text that the editor had when it closed on this script, or null. */
export function findClosedDraft({ scenario, source }: AppState): string | null {
  const { editor } = closed();
  const isSameScript = editor?.source === source && editor.scenario.script === scenario.script;
  return isSameScript ? editor.scriptDraft : null;
}

/** Closes the editor, and then calls `onLeft`. An untouched script gives way to the run that it has replaced. */
export function leaveEditor(onLeft?: () => void): void {
  const state = appStore.getState();
  const replaced = findRunToReturnTo(state);
  if (replaced !== null) return void returnTo(replaced, onLeft);

  closed().editor = state;
  closeScriptEditor();
  onLeft?.();
}

async function returnTo({ session, screen, debug }: ReplacedRun, onLeft?: () => void): Promise<void> {
  const { editId } = appStore.getState();
  await loadWithRetry('rest', () => loadSessionDependencies(session));
  const restorer = debug && (await loadQueryRestorer());
  if (appStore.getState().editId !== editId) return;

  const run = restoreSession(session);
  if (run === null) closeScriptEditor();
  else {
    appStore.getState().reviseRun(() => omit(run, 'view'), false);
    if (debug !== undefined) restorer?.restoreLinkDebug(debug);
    showScreen(screen);
  }
  onLeft?.();
}
