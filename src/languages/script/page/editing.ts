import { isDeepEqual } from '#base/deep-equal.ts';
import { getSourceSceneRef } from '#page/scene/playlist.ts';
import { getInheritedScenario, inheritsOpenRun, openTool } from '#page/scene/tools.ts';
import { keepConversation, withCurrentBranch } from '#page/store/branches/branching.ts';
import { findReceivedBranch, getCurrentRun, listLineage } from '#page/store/current-run.ts';
import { editRecord } from '#page/store/edit-record.ts';
import { getWorldAtCursor } from '#page/store/hooks.ts';
import type { Tool } from '#page/store/inheritance.ts';
import { createInitialDocument, type ToolRun } from '#page/store/new-place.ts';
import { getRecordId, pickShareDrafts } from '#page/store/place.ts';
import { savedScripts, toScriptContent } from '#page/store/saved-work.ts';
import { showScriptDraft } from '#page/store/script/script.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore, capturePlace } from '#page/store/store.ts';
import type { AppState, History, Place, RunDocument, ScenarioOrigin, WayBack } from '#page/store/types.ts';
import type { Scenario } from '#scenario/types.ts';
import { getTexts } from '#texts/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { listScriptLines } from '#timeline/source-map.ts';
import { splitLines } from '../model/source-lines.ts';
import type { LineEdit } from '../model/writing/edit-lines.ts';
import { EXAMPLE_SCRIPTS, type ExampleName } from '../model/writing/examples.ts';
import { writeStartingLogs } from '../model/writing/from-run.ts';
import { findOutdatedLine } from './outdated.ts';
import { type CodeOwner, getDraft } from './script-drafts.ts';
import { goToLine, playLines } from './stepping.ts';
import { withScriptVersion } from './versions.ts';

/** Keeps the run in step with the editor's text. */

export function getExample(name: ExampleName): string {
  return `# ${getTexts(appStore.getState().language).scriptEditor.titles[name]}\n${EXAMPLE_SCRIPTS[name]}`;
}

/** Replaces typed logs by the script that leads to them. */
export function openStepsToLogs(text: string): void {
  const logs = appStore.getState().scriptDraft ?? '';
  openText(text, 'scriptEditor');
  const { replacedLogs, backToLogs } = getTexts(appStore.getState().language).scriptEditor;
  offerWayBack(replacedLogs, { label: backToLogs, run: () => openText(logs, 'scriptEditor') });
}

/** Shows a notice that offers a way back, until the next change. */
export function offerWayBack(text: string, action: { readonly label: string; readonly run: () => void }): void {
  const { setNotice, undoStack } = appStore.getState();
  setNotice({
    kind: 'info',
    text,
    holds: () => appStore.getState().undoStack === undoStack,
    action,
  });
}

export function openEditorWithLogs(): void {
  const logs = inheritsOpenRun('scriptEditor') ? writeStartingLogs(getWorldAtCursor(appStore.getState())) : null;
  openText(logs ?? getExample('logs'), 'otherScript', { continuesRun: logs !== null });
}

export type ScriptTool = Extract<Tool, 'scriptEditor' | 'otherScript'>;

interface TextOptions {
  readonly wayBack?: WayBack | null;
  readonly under?: CodeOwner;
  /** Whether the script takes over a conversation about the open run. */
  readonly continuesRun?: boolean;
  /** Whether the text was written from the open run, so that a reply names only the lines that differ from it. */
  readonly isWritten?: boolean;
  /** The script's record, if it comes from *Your work*. */
  readonly savedId?: string | undefined;
}

/** Opens a text in the editor. By default it is a script of its own, which runs under Raft's code. */
export function openText(text: string, tool: ScriptTool = 'otherScript', options: TextOptions = {}): void {
  const { wayBack = null, continuesRun = tool === 'scriptEditor', isWritten = false } = options;
  const { under = getInheritedScenario(tool) } = options;
  const { scenario } = getDraft(text, appStore.getState().language, under);
  const run: ToolRun = { scenario, source: { kind: 'custom' } };
  const conversation = continuesRun ? continueConversation(run, isWritten ? text : undefined) : {};
  const { savedId } = options;
  const recordIds = { ...conversation.recordIds, ...(savedId !== undefined && { script: savedId }) };

  openTool(tool, { ...run, fields: { ...conversation, recordIds, wayBack } });
  showScriptDraft(text);
  goToLine(text.split('\n').length);
}

function getVersionName(number: number): string {
  return fillTemplate(getTexts(appStore.getState().language).scriptEditor.version, { number });
}

/** Returns the fields with which a script's place goes on with a received run, its notes and the reply's draft. */
function continueConversation({ scenario, source }: ToolRun, writtenAs: string | undefined): Partial<Place> {
  const before = capturePlace();
  const received = findReceivedBranch(before);
  if (received === null) return {};

  const branches = before.branches.map((branch) => (branch === received ? { ...branch, writtenAs } : branch));
  const fresh = createInitialDocument(scenario, source, getTexts(appStore.getState().language).shell);
  return {
    ...keepConversation({ ...before, branches }, fresh, getVersionName),
    ...pickShareDrafts(before),
    recordIds: { draft: getRecordId(before, 'draft') },
  };
}

/**
 * Returns a key that identifies a script's run. The checksums cover the start and the actions, but not what a custom
 * rule or edited code says.
 */
function getRunKey({ servers, raft, broken, rules, code, script }: Scenario): string {
  const lines = script?.lines.map(({ line, lastStep, checksum }) => [line, lastStep, checksum]);
  return JSON.stringify([rules, code, lines?.length === 0 ? [servers, raft, broken] : lines]);
}

/** Switches to the version of the script that the current branch is a what-if of. */
function withoutWhatIf(snapshot: RunDocument): RunDocument {
  const version = listLineage(snapshot).at(-1);
  return (version && withCurrentBranch(snapshot, version.id)) ?? snapshot;
}

/** Whether the run is exactly what a text compiles to. */
function isRunOf(text: string, snapshot: RunDocument): boolean {
  const { kind } = getCurrentRun(snapshot);
  return kind === 'script' && getRunKey(snapshot.scenario) === getRunKey(getDraft(text).scenario);
}

/** Returns the first line of a text whose verdict is not about the run in the picture. Null if all are. */
export function findFirstDepartedLine(text: string, state: AppState): number | null {
  const written = getWrittenScenario(text, state);
  const lineage = listLineage(state);
  const whatIfs = lineage.slice(0, -1);
  const hasOtherSettings = whatIfs.some(({ leftOut }) => leftOut !== undefined);
  const hasOtherRules = !isDeepEqual(written.rules, state.scenario.rules);

  const forkStep = Math.min(...whatIfs.map((branch) => branch.forkStep));
  const followed = hasOtherSettings || hasOtherRules ? [] : listScriptLines(currentTimeline(state).spec);
  const departed = written.script?.lines.find(
    ({ lastStep, checksum }, index) => lastStep > forkStep || checksum !== followed[index]?.checksum,
  );
  const mistakeLine = getDraft(text, state.language).problems[0]?.line ?? Infinity;
  return departed !== undefined && departed.line < mistakeLine ? departed.line : null;
}

/**
 * Returns the run that a text stands for. While a line is half typed, that is still the run of the whole script. The
 * text's own run ends above that line, and its last line has the extra steps with which every script ends.
 */
function getWrittenScenario(text: string, { scenario, language }: AppState): Scenario {
  const draft = getDraft(text, language);
  const mistakeLine = draft.problems[0]?.line;
  if (mistakeLine === undefined || scenario.script === undefined) return draft.scenario;

  const readAbove = (whole: string): string =>
    whole
      .split('\n', mistakeLine - 1)
      .join('\n')
      .trimEnd();
  return readAbove(text) === readAbove(scenario.script.text) ? scenario : draft.scenario;
}

/** Returns the editor's text or, while that is closed, the run's. */
export function getScriptText({ scriptDraft, scenario }: AppState): string {
  return scriptDraft ?? scenario.script?.text ?? '';
}

/** Until the caret moves by itself, typing is one edit. */
const TYPING = { group: 'script' };

export function endTypedEdit(): void {
  const { undoGroup, endUndoGroup } = appStore.getState();
  if (undoGroup === TYPING.group) endUndoGroup();
}

/** Saves an edit of the open script in *Your work*. */
export function editScriptRecord(before: string, after: string, history: History): void {
  const id = getRecordId(appStore.getState(), 'script');
  editRecord(savedScripts, { id, before: toScriptContent(before), after: toScriptContent(after) }, history);
}

/** Begins an edit of the script, or goes on with the one that is being typed. */
function reviseScript(text: string, revise: (before: RunDocument, now: RunDocument) => RunDocument): void {
  const before = getScriptText(appStore.getState());
  appStore.getState().reviseRun(revise, TYPING);
  if (text !== before) editScriptRecord(before, text, 'amend');
}

function withText(snapshot: RunDocument, text: string): RunDocument {
  const { scenario } = getDraft(text);
  const { shell } = getTexts(appStore.getState().language);
  const version = { ...withoutWhatIf(snapshot), scriptDraft: text };

  // The scene of a playlist stays as it was saved, and stops belong to the earlier text. Undo brings both back.
  const isSaved = version.source.kind === 'own';
  if (isSaved || getCurrentRun(version).kind === 'scene') {
    const editOf = getCurrentRun(version).kind === 'script' ? getSourceSceneRef(version.source) : null;
    const source: ScenarioOrigin = editOf === null ? { kind: 'custom' } : { kind: 'custom', editOf };
    const fresh = { ...createInitialDocument(scenario, source, shell), scriptDraft: text, notes: snapshot.notes };
    return keepConversation(version, fresh, getVersionName);
  }

  // The guesses belong to the questions of the earlier text.
  version.guesses = {};
  version.firstGuesses = {};

  if (isRunOf(text, version)) return { ...version, scenario };
  return withScriptVersion(version, scenario, getVersionName);
}

/** Shows the run of a text. One that is already on show is not played again. */
function showRunOf(text: string): void {
  reviseScript(text, (before, now) => withText(isRunOf(text, now) ? now : before, text));
}

/** Goes to a line of the editor's text, from a what-if too. */
export function moveToLine(line: number): void {
  const state = appStore.getState();
  const text = getScriptText(state);
  const version = withoutWhatIf(state);
  const isCompiled = getDraft(text).scenario.script?.text === version.scenario.script?.text;
  const isScene = getCurrentRun(version).kind === 'scene';
  // Moving the caret does not replace a saved run by today's.
  const isSavedRun = findOutdatedLine(state) !== null;

  if (isCompiled && (isScene || isSavedRun || isRunOf(text, version))) state.switchBranch(version.branchId);
  else showRunOf(text);
  endTypedEdit();
  goToLine(line);
}

/** Shows the run of the text in place of one that has departed from it, at the last line that both share. */
export function returnToScript(): void {
  const state = appStore.getState();
  const text = getScriptText(state);
  const departed = findFirstDepartedLine(text, state);
  moveToLine(departed === null ? text.split('\n').length : departed - 1);
}

export interface ScriptEdit {
  readonly text: string;
  /** The line of the caret. */
  readonly line: number;
  /** Whether only that line has changed, so that it may be half typed. */
  readonly isTyping?: boolean;
  /** The first line to play in the picture. Without it, the picture jumps. */
  readonly playFrom?: number | undefined;
}

/** Applies an edit that a button or a gesture has made, as an undo step of its own. */
export function editScript(edit: ScriptEdit): void {
  endTypedEdit();
  applyEdit(edit);
  endTypedEdit();
}

/** Plays the edited lines, and says so if the script stops at a later one because of them. */
export function editLines({ text, firstLine, lastLine }: LineEdit): void {
  const stopBefore = findStop(getScriptText(appStore.getState()));
  editScript({ text, line: lastLine, playFrom: firstLine });

  const stop = findStop(text);
  if (stop === null || stop.line <= lastLine || stop.text === stopBefore?.text) return;
  const { language, undo } = appStore.getState();
  const { scriptEditor, menus } = getTexts(language);
  offerWayBack(fillTemplate(scriptEditor.laterLineFails, stop), { label: menus.undo, run: undo });
}

/** Returns the line that is refused or has a mistake. */
function findStop(text: string): { readonly line: number; readonly text: string } | null {
  const { script, problems } = getDraft(text);
  const last = script?.lines.at(-1);
  const line = last?.status === 'refused' ? last.line : problems[0]?.line;
  const source = splitLines(text).lines.find((other) => other.line === line);
  return source === undefined ? null : { line: source.line, text: source.text };
}

export function applyEdit({ text, line, isTyping = false, playFrom }: ScriptEdit): void {
  const isHalfTyped = isTyping && getDraft(text).problems.some((problem) => problem.line === line);
  if (isHalfTyped) return reviseScript(text, (_, now) => ({ ...now, scriptDraft: text }));

  showRunOf(text);
  if (playFrom === undefined) goToLine(line);
  else playLines(playFrom, line);
}
