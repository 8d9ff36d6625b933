import type { ClusterSpec } from '#engine/cluster/types.ts';
import { describeGaps } from '#languages/code/describe/code-lines.ts';
import { withAuthorship } from '#languages/code/model/authorship.ts';
import { listGaps } from '#languages/code/model/gaps.ts';
import type { Change } from '#languages/code/model/language/lines.ts';
import { getListing } from '#languages/code/model/listing.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { openPane } from '#page/layout/panes.ts';
import { NEW_CLUSTER, openTool } from '#page/scene/tools.ts';
import { withDetour } from '#page/store/branches/branching.ts';
import { createInitialDocument } from '#page/store/new-place.ts';
import { currentTimeline, isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { takeWayBack } from '#page/store/ways-back.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import {
  equalsIgnoringBlankLines,
  findRow,
  getProgramText,
  getRaftText,
  removeLine,
  restoreChange,
} from '../../model/text-edits.ts';
import { findLineOfRule } from '../find-lines.ts';
import {
  allowsEditing,
  type CodeDraft,
  editStore,
  findDraft,
  saveEdit,
  setOpenProgram,
  setWantsFocus,
} from './edit-store.ts';
import { findUneditedBranch } from './edited-branch.ts';
import { followProgram } from './follow-program.ts';
import { createProgramId, EXERCISE_PROGRAM_ID, findProgram } from './programs.ts';
import { cancelPendingRun, runCode } from './run-code.ts';

function getSpec(): ClusterSpec {
  return currentTimeline(appStore.getState()).spec;
}

/** If the run uses something that the code has no lines for, says so and returns true. */
function reportUnsupportedFeatures(removedId?: string): boolean {
  const gaps = listGaps(getSpec());
  if (gaps.length === 0) return false;

  const { language, setNotice } = appStore.getState();
  const texts = getListingTexts(language);
  const { hasGaps, openBasicRaft: label } = texts.listing.editing;
  const text = hasGaps + texts.betweenSentences + describeGaps(gaps, texts);
  setNotice({ kind: 'info', text, action: { label, run: () => openBasicRaft(removedId) } });
  return true;
}

/** Opens a cluster of basic Raft. A presentation keeps its way back, and goes on with the removal that was refused. */
function openBasicRaft(removedId?: string): void {
  const state = appStore.getState();
  if (!isPresentationMode(state)) {
    openTool('codeEditor', NEW_CLUSTER);
    openPane('code');
    return;
  }

  const { shell, listing } = getListingTexts(state.language);
  const basicRaft = createInitialDocument(defaultScenario, { kind: 'custom' }, shell);
  state.reviseRun((_, now) => withDetour(now, basicRaft, listing.name));

  const line = getListing(getSpec().raft).lines.find(({ id }) => id === removedId);
  if (line !== undefined) removeCodeLine(line.id);
}

/** Returns the text that the user sees: the editor's, or else the run's. */
export function getShownText(): string {
  const draft = findDraft();
  return draft?.isOpen === true ? draft.text : getProgramText(getSpec());
}

function isUnfinished({ text, running }: Pick<CodeDraft, 'text' | 'running'>): boolean {
  return !equalsIgnoringBlankLines(text, running);
}

/** Returns the run's code as the start of a new program. */
function createDraft(): CodeDraft {
  const running = getProgramText(getSpec());
  return { programId: createProgramId(), text: running, running, row: 1, isOpen: false };
}

/** Opens the editor with a program. If that displaces one that never ran, says where it is. */
function openEditor(programId: string, row: number): void {
  const { program } = editStore.getState();
  const { language, setNotice, pause } = appStore.getState();
  pause();
  setOpenProgram({ programId, row, running: getProgramText(getSpec()), isOpen: true });
  setWantsFocus(true);
  followProgram();
  if (program === null || program.programId === programId) return;

  const displaced = findProgram(program.programId);
  if (displaced === undefined || !isUnfinished({ ...program, text: displaced.text })) return;

  const { listing, menus } = getListingTexts(language);
  const action = { label: menus.work, run: () => openDialog({ kind: 'work' }) };
  setNotice({ kind: 'info', text: listing.editing.draftIsKept, action });
}

/**
 * Returns the draft that an edit applies to. The reading view shows the run's code, so an edit there leaves an
 * unfinished program as it is.
 */
function getShownDraft(): CodeDraft {
  const draft = findDraft();
  if (draft === null) return createDraft();
  return draft.isOpen || !isUnfinished(draft) || draft.programId === EXERCISE_PROGRAM_ID ? draft : createDraft();
}

/** Runs a changed text or, if it is invalid, opens the editor at its first error. A presentation has no editor. */
function applyText(text: string, lineId?: string): void {
  const state = appStore.getState();
  const compiled = compileProgram(text, getSpec().raft);
  if (!compiled.ok && isPresentationMode(state)) {
    state.setNotice({ kind: 'info', text: getListingTexts(state.language).listing.editing.isNeeded });
    return;
  }

  const draft = getShownDraft();
  if (text !== draft.text) saveEdit(draft, text, getShownText());
  if (!compiled.ok) {
    openEditor(draft.programId, compiled.error[0]?.line ?? 1);
    return;
  }

  setOpenProgram(draft);
  void runCode(text, { lineId });
}

export function removeCodeLine(lineId: string): void {
  if (!reportUnsupportedFeatures(lineId)) applyText(removeLine(getSpec(), lineId), lineId);
}

export function restoreCodeChange(change: Change, lineId: string): void {
  if (!reportUnsupportedFeatures()) applyText(restoreChange(getSpec(), change), lineId);
}

export function restoreAll(): void {
  applyText(getRaftText(getSpec()));
}

/** Switches between showing the code as an edit of the listing and as a program of its own. */
export function chooseAuthorship(isOwn: boolean): void {
  applyText(withAuthorship(getShownText(), isOwn));
}

/** Opens the editor at a line, or where the user has left a draft of this run unfinished. */
export function openCodeEditor(lineId: string): void {
  if (reportUnsupportedFeatures()) return;

  const draft = findDraft() ?? createDraft();
  openEditor(draft.programId, isUnfinished(draft) ? draft.row : findRow(getSpec(), lineId));
}

/** Shows the code from anywhere. A run that cannot be edited gives way to basic Raft. */
function showEditableCode(): void {
  const isEditable = allowsEditing(appStore.getState()) && listGaps(getSpec()).length === 0;
  openTool('codeEditor', isEditable ? undefined : NEW_CLUSTER);
  openPane('code');
}

/** Opens the editor from anywhere, at a rule's line. */
export function tryOwnBug(rule: RuleName = 'voteRule'): void {
  showEditableCode();
  const spec = getSpec();
  if (findDraft()?.isOpen === true) setWantsFocus(true);
  else openCodeEditor(findLineOfRule(getListing(spec.raft, spec), rule)?.id ?? 'vote');
}

/** Opens a program from anywhere, valid or not, and runs it. If `text` is an earlier version, that becomes its text. */
export function openProgram(text: string, programId = createProgramId()): void {
  showEditableCode();

  const program = { programId, row: 1, running: getProgramText(getSpec()), isOpen: true };
  if (findProgram(programId)?.text !== text) saveEdit(program, text);
  openEditor(programId, 1);
}

/**
 * Opens a file's text in the editor. In the exercise, it becomes the next version of its program. Elsewhere it is a
 * program of its own.
 */
export function openFileText(text: string): void {
  const draft = findDraft();
  if (draft?.programId !== EXERCISE_PROGRAM_ID) {
    openProgram(text);
    return;
  }

  saveEdit(draft, text);
  openEditor(draft.programId, 1);
}

/** Reopens the draft in a cluster of basic Raft, for when it has no lines for something that the current run uses. */
export function moveDraftToBasicRaft(): void {
  const { programId } = getShownDraft();
  openBasicRaft();
  openEditor(programId, 1);
}

/** Switches to the reading view, and runs what was typed last. A text that cannot run stays in the draft. */
export function closeCodeEditor(): void {
  const draft = findDraft();
  if (draft === null) return;

  const { text, running } = draft;
  cancelPendingRun();
  setOpenProgram({ ...draft, isOpen: false });
  if (!compileProgram(text, getSpec().raft).ok) return;

  const unedited = findUneditedBranch(appStore.getState());
  const isUndone = unedited !== null && equalsIgnoringBlankLines(text, getProgramText(unedited.timeline.spec));
  const isRaftAgain = getSpec().code !== undefined && equalsIgnoringBlankLines(text, getRaftText(getSpec()));
  if (isUndone || isRaftAgain || !equalsIgnoringBlankLines(text, running)) void runCode(text);
}

/** Returns from a test or a counterexample to the user's own run. The code comes along as it is now. */
export function leaveExample(): void {
  const text = getProgramText(getSpec());
  const draft = findDraft();
  takeWayBack('example');
  openPane('code');

  const running = getProgramText(getSpec());
  if (draft !== null) setOpenProgram({ ...draft, running });
  if (text !== running) void runCode(text, { isCatchingUp: true });
}
