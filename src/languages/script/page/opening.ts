import { fail, ok, type Result } from '#base/result.ts';
import { isFirstRunUnchanged } from '#page/scene/first-run.ts';
import { getInheritedScenario, inheritsOpenRun, openTool } from '#page/scene/tools.ts';
import { isBlankVersion } from '#page/store/pieces.ts';
import type { EditorRequest } from '#page/store/ports.ts';
import { withProgressBar } from '#page/store/resource-loading.ts';
import { savedScripts } from '#page/store/saved-work.ts';
import { showScriptDraft } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, capturePlace } from '#page/store/store.ts';
import type { AppState, WayBack } from '#page/store/types.ts';
import { closeRoute } from '#page/store/view/route.ts';
import { runJob } from '#scheduler/run-job.ts';
import { describeRunDifferences } from '../describe/written-run.ts';
import { normalizeLineBreaks } from '../model/source-lines.ts';
import { isWritableKind, type Unwritable, type WrittenRun, writeRun } from '../model/transcription/write-run.ts';
import { getScriptTexts } from '../texts/index.ts';
import { getExample, offerWayBack, openEditorWithLogs, openText, type ScriptTool } from './editing.ts';
import { findClosedDraft } from './leaving.ts';
import { type CodeOwner, prepareDraft } from './script-drafts.ts';

/** Decides which text the editor opens with. */

interface InitialEditorText {
  readonly text: string;
  readonly origin: 'script' | 'run' | 'example' | 'elsewhere';
  /** Set if the text was written from a run. */
  readonly written?: WrittenRun;
  /** Set if it comes from *Your work*. */
  readonly savedId?: string | undefined;
}

export async function prepareEditor(request: EditorRequest): Promise<() => void> {
  if (request.kind === 'logs') return openEditorWithLogs;
  if (request.kind === 'run') {
    const opening = await prepareOpening();
    return () => openEditor(opening, 'scriptEditor');
  }

  const text = request.kind === 'saved' ? request.text : getExample(request.name);
  const savedId = request.kind === 'saved' ? request.id : undefined;
  await prepareDraft(text, undefined, getInheritedScenario('otherScript'));
  return () => openEditor(ok({ text, origin: 'elsewhere', savedId }), 'otherScript');
}

/**
 * Whether the user has yet to do anything in the run. The first visit plays by itself, so its run is not theirs until
 * they act.
 */
function isUntouched(state: AppState): boolean {
  const { source, cursor, scenario } = state;
  if (source.kind === 'first' && isFirstRunUnchanged(currentTimeline(state))) return true;
  return cursor.step === 0 && typeof scenario.servers === 'number';
}

/**
 * Returns the run's own script, or else the run up to the cursor as a script. If there is nothing to write, returns the
 * user's latest script or an example.
 */
export async function prepareOpening(): Promise<Result<InitialEditorText, Unwritable>> {
  const state = appStore.getState();
  const { scenario, cursor } = state;
  const timeline = currentTimeline(state);

  const latest = savedScripts.get().find((script) => !isBlankVersion(script));
  let opening: InitialEditorText = { text: getExample('takeover'), origin: 'example' };
  if (latest !== undefined)
    opening = { text: normalizeLineBreaks(latest.text), origin: 'elsewhere', savedId: latest.id };
  const ownText = findClosedDraft(state) ?? scenario.script?.text;
  const usesRun = inheritsOpenRun('scriptEditor');
  if (usesRun && ownText !== undefined) opening = { text: ownText, origin: 'script' };
  else if (usesRun && isWritableKind(timeline) && !isUntouched(state)) {
    const written = await withProgressBar(runJob(writeRun(scenario, timeline, cursor.step)));
    if (!written.ok) return fail(written.error);
    opening = { text: `${written.value.text}\n`, origin: 'run', written: written.value };
  }

  await prepareDraft(opening.text, undefined, getCodeOwner(opening, 'scriptEditor'));
  return ok(opening);
}

/**
 * Returns the source of the code that a script runs under. An example shows what Raft does, whatever code the user has
 * edited.
 */
function getCodeOwner({ origin }: InitialEditorText, tool: ScriptTool): CodeOwner {
  return origin === 'example' ? {} : getInheritedScenario(tool);
}

/**
 * Opens the script editor with its initial text. A run that cannot be written stays as it is. One that *Script*
 * replaces returns if the script is left untouched.
 */
function openEditor(opening: Result<InitialEditorText, Unwritable>, tool: ScriptTool): void {
  const { language, setNotice, undo, undoStack, firstVisit } = appStore.getState();
  const texts = getScriptTexts(language);
  const { scriptEditor, scriptTexts, actionBar, betweenSentences } = texts;
  if (!opening.ok) {
    closeRoute();
    const action = { label: actionBar.fromLogs, run: openEditorWithLogs };
    return setNotice({ kind: 'info', text: scriptTexts.unwritable[opening.error], action });
  }

  const { text, origin, written, savedId } = opening.value;
  if (origin === 'script') {
    openTool(tool);
    return showScriptDraft(text);
  }

  const toRun: WayBack | null = tool === 'scriptEditor' ? { reason: 'script', text, place: capturePlace() } : null;
  openText(text, tool, {
    wayBack: toRun,
    under: getCodeOwner(opening.value, tool),
    isWritten: origin === 'run',
    savedId,
  });
  // The script takes the run's place, so the user's earlier work would seem lost.
  const wayBack = { label: scriptEditor.backToRun, run: undo };
  const differences = written === undefined ? [] : describeRunDifferences(written, texts);
  if (origin === 'run') offerWayBack([scriptEditor.writtenRun, ...differences].join(betweenSentences), wayBack);
  else if (!firstVisit || undoStack.length > 0) offerWayBack(scriptEditor.replacedRun, wayBack);
}
