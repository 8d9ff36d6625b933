import { pageState } from '#scheduler/page-lifetime.ts';
import { beginNavigation } from '../store/navigation.ts';
import { watchStore } from '../store/page-store.ts';
import { type EditorRequest, type ScriptRuntime, scriptRuntimePort } from '../store/ports.ts';
import { loadWithRetry, withProgressBar } from '../store/resource-loading.ts';
import { isEditorShown } from '../store/script/script.ts';
import { isPresentationMode } from '../store/selectors.ts';
import { appStore, seekToCursor } from '../store/store.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import { followPlayback } from './playback.ts';

/** The ways into a script. The runtime, which needs the parser, loads on demand. */

/** The user's inputs that wait for the chunk, in order. */
const waitingInputs = pageState<((runtime: ScriptRuntime) => void)[]>(() => []);

/** Handles an input in a script: at once, or when the chunk has loaded. It means the same either way. */
export function withScriptRuntime(handle: (runtime: ScriptRuntime) => void): void {
  const runtime = scriptRuntimePort.peek();
  if (runtime !== null && waitingInputs().length === 0) return handle(runtime);

  waitingInputs().push(handle);
  if (waitingInputs().length === 1) void handleWaitingInputs();
}

async function handleWaitingInputs(): Promise<void> {
  appStore.getState().pause();
  const { editId, cursor } = appStore.getState();
  const runtime = await withProgressBar(loadWithRetry('rest', scriptRuntimePort.load));
  const inputs = waitingInputs().splice(0);

  // The inputs belong to the run and the moment in which they were made.
  if (appStore.getState().editId !== editId) return;
  if (appStore.getState().cursor !== cursor) seekToCursor(cursor);
  for (const handle of inputs) handle(runtime);
}

async function prepareScript(isNewlyOpened: boolean): Promise<void> {
  const runtime = await loadWithRetry('rest', scriptRuntimePort.load);
  if (isNewlyOpened) await loadWithRetry('rest', runtime.reportOutdatedScript);
}

watchStore(appStore, (state, before) => {
  if (state.scenario !== before.scenario && state.scenario.script !== undefined)
    void prepareScript(state.runId !== before.runId);
  followPlayback(state, before);
});

export async function openScriptEditor(request: EditorRequest): Promise<void> {
  appStore.getState().pause();
  const navigation = beginNavigation();
  const runtime = await withProgressBar(loadWithRetry('rest', scriptRuntimePort.load));
  const open = await runtime.prepareEditor(request);
  if (navigation.isSuperseded()) return;

  open();
  if (isPresentationMode(appStore.getState())) updateOverlay({ showsEditor: true });
}

export function toggleScriptEditor(): void {
  const state = appStore.getState();
  if (state.scriptDraft === null) void openScriptEditor({ kind: 'run' });
  else if (isPresentationMode(state)) updateOverlay({ showsEditor: !isEditorShown(state) });
  else leaveScriptEditor();
}

/** Closes the editor, and then calls `onLeft`. An untouched script gives way to the run that it has replaced. */
export function leaveScriptEditor(onLeft?: () => void): void {
  withScriptRuntime((runtime) => runtime.leaveEditor(onLeft));
}

export function startScriptFromLogs(): void {
  void openScriptEditor({ kind: 'logs' });
}

/** Opens the editor with example logs, for the user to replace with those of an exam or a slide. */
export function startTypingLogs(): void {
  void openScriptEditor({ kind: 'example', name: 'logs' });
}
