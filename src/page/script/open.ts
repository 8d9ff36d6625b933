import { ok } from '#base/result.ts';
import type { ExampleName } from '#languages/script/model/writing/examples.ts';
import type { Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { loadTexts } from '#texts/index.ts';
import { lazyModule } from '../loading/lazy-module.ts';
import { lateBindings } from '../store/late-bindings.ts';
import { beginNavigation } from '../store/navigation.ts';
import { watchStore } from '../store/page-store.ts';
import { loadWithRetry, withProgressBar } from '../store/resource-loading.ts';
import { closeScriptEditor, isEditorShown } from '../store/script/script.ts';
import { appStore, isPresentationMode, seekToCursor } from '../store/store.ts';
import { updateOverlay } from '../store/view/presentation-overlay.ts';
import { followPlayback } from './playback.ts';

/** The ways into the script editor. The rest of this folder, which needs the parser, loads later. */

export const scriptRuntime = lazyModule(async () => {
  // Knip cannot follow an import that is an element of `Promise.all`, and would call its exports unused.
  const chunk = import('#languages/script/page/runtime.ts');
  const [runtime] = await Promise.all([chunk, loadTexts('en')]);
  lateBindings.getScriptStops = runtime.getScriptStops;
  return runtime;
});

type ScriptRuntime = Awaited<ReturnType<typeof scriptRuntime.load>>;

/** Resolves once the stops of this scenario are known, without blocking the page for a long script. */
export async function loadScriptStops(scenario: Scenario): Promise<void> {
  const { script } = scenario;
  if (script === undefined) return;
  const runtime = await loadWithRetry('rest', scriptRuntime.load);
  await runtime.prepareDraft(script.text, undefined, scenario);
}

/** The user's inputs that wait for the chunk, in order. */
const waitingInputs = pageState<((runtime: ScriptRuntime) => void)[]>(() => []);

/** Handles an input in a script: at once, or when the chunk has loaded. It means the same either way. */
export function withScriptRuntime(handle: (runtime: ScriptRuntime) => void): void {
  const runtime = scriptRuntime.peek();
  if (runtime !== null && waitingInputs().length === 0) return handle(runtime);

  waitingInputs().push(handle);
  if (waitingInputs().length === 1) void handleWaitingInputs();
}

async function handleWaitingInputs(): Promise<void> {
  appStore.getState().pause();
  const { editId, cursor } = appStore.getState();
  const runtime = await withProgressBar(loadWithRetry('rest', scriptRuntime.load));
  const inputs = waitingInputs().splice(0);

  // The inputs belong to the run and the moment in which they were made.
  if (appStore.getState().editId !== editId) return;
  if (appStore.getState().cursor !== cursor) seekToCursor(cursor);
  for (const handle of inputs) handle(runtime);
}

async function prepareScript(isNewlyOpened: boolean): Promise<void> {
  const runtime = await loadWithRetry('rest', scriptRuntime.load);
  if (isNewlyOpened) await loadWithRetry('rest', runtime.reportOutdatedScript);
}

watchStore(appStore, (state, before) => {
  if (state.scenario !== before.scenario && state.scenario.script !== undefined)
    void prepareScript(state.source !== before.source);
  followPlayback(state, before);
});

async function open(how: 'openEditor' | 'openEditorWithLogs', example?: ExampleName): Promise<void> {
  appStore.getState().pause();
  const navigation = beginNavigation();
  const runtime = await withProgressBar(loadWithRetry('rest', scriptRuntime.load));
  const opening = how === 'openEditor' ? await runtime.prepareOpening(example) : null;
  if (navigation.isSuperseded()) return;

  if (opening === null) runtime.openEditorWithLogs();
  else runtime.openEditor(opening);
  if (isPresentationMode(appStore.getState())) updateOverlay({ showsEditor: true });
}

export function toggleScriptEditor(): void {
  const state = appStore.getState();
  if (state.scriptDraft === null) void open('openEditor');
  else if (isPresentationMode(state)) updateOverlay({ showsEditor: !isEditorShown(state) });
  else closeScriptEditor();
}

export function startScriptFromLogs(): void {
  void open('openEditorWithLogs');
}

/** Opens the editor with example logs, for the user to replace with those of an exam or a slide. */
export function startTypingLogs(): void {
  void open('openEditor', 'logs');
}

export function openExampleScript(example: ExampleName): Promise<void> {
  return open('openEditor', example);
}

export async function openSavedScript(text: string): Promise<void> {
  const navigation = beginNavigation();
  const runtime = await withProgressBar(loadWithRetry('rest', scriptRuntime.load));
  await runtime.prepareDraft(text);
  if (!navigation.isSuperseded()) runtime.openEditor(ok({ text, origin: 'elsewhere' }));
}
