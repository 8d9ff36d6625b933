import { listGaps } from '#code/coverage.ts';
import type { Change } from '#code/language/lines.ts';
import { getListing } from '#code/listing.ts';
import { compileProgram } from '#code/program.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { openPane } from '#page/layout/panes.ts';
import { exitPresentationMode } from '#page/scene/presenting.ts';
import { withDetour } from '#page/store/branches/branching.ts';
import { appStore, createInitialSnapshot, currentTimeline, isPresentationMode } from '#page/store/store.ts';
import { endFirstVisit } from '#page/store/view/page-actions.ts';
import { closeRoute } from '#page/store/view/route.ts';
import type { RuleName } from '#raft/rules/catalog.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { describeGaps } from '#texts/describe/code-lines.ts';
import { getListingTexts } from '#texts/listing.ts';
import {
  equalsIgnoringBlankLines,
  findRow,
  getProgramText,
  getRaftText,
  removeLine,
  restoreChange,
} from '../../model/text-edits.ts';
import { findLineOfRule } from '../find-lines.ts';
import { allowsEditing, editStore, setDraft } from './edit-store.ts';
import { findUneditedBranch } from './edited-branch.ts';
import { cancelPendingRun, runCode } from './run-code.ts';

function getSpec(): ClusterSpec {
  return currentTimeline(appStore.getState()).spec;
}

/** If the run uses something that the code has no lines for, says so and returns true. */
function reportGaps(removedId?: string): boolean {
  const gaps = listGaps(getSpec());
  if (gaps.length === 0) return false;

  const { language, setNotice } = appStore.getState();
  const texts = getListingTexts(language);
  const { hasGaps, openBasicRaft: label } = texts.listing.editing;
  const text = hasGaps + texts.betweenSentences + describeGaps(gaps, texts);
  setNotice({ kind: 'info', text, action: { label, run: () => openBasicRaft(removedId) } });
  return true;
}

/** A presentation keeps its way back, and goes on with the removal that was refused. */
function openBasicRaft(removedId?: string): void {
  const state = appStore.getState();
  if (!isPresentationMode(state)) {
    state.openScenario(defaultScenario, { kind: 'custom' });
    openPane('code');
    return;
  }

  const { shell, listing } = getListingTexts(state.language);
  const basicRaft = createInitialSnapshot(defaultScenario, { kind: 'custom' }, shell);
  state.reviseRun((_, now) => withDetour(now, basicRaft, listing.name), false);

  const line = getListing(getSpec().raft).lines.find(({ id }) => id === removedId);
  if (line !== undefined) removeCodeLine(line.id);
}

/** Runs a text or, if it is invalid, opens the editor at its first error. A presentation has no editor. */
function applyText(text: string, lineId?: string): void {
  const spec = getSpec();
  const state = appStore.getState();
  const compiled = compileProgram(text, spec.raft);

  if (compiled.ok) void runCode(text, { lineId });
  else if (isPresentationMode(state))
    state.setNotice({ kind: 'info', text: getListingTexts(state.language).listing.editing.isNeeded });
  else setDraft({ text, row: compiled.error[0]?.line ?? 1, running: getProgramText(spec) });
}

export function removeCodeLine(lineId: string): void {
  if (!reportGaps(lineId)) applyText(removeLine(getSpec(), lineId), lineId);
}

export function restoreCodeChange(change: Change, lineId: string): void {
  if (!reportGaps()) applyText(restoreChange(getSpec(), change), lineId);
}

export function returnToRaft(): void {
  applyText(getRaftText(getSpec()));
}

export function openCodeEditor(lineId: string): void {
  if (reportGaps()) return;

  appStore.getState().pause();
  const text = getProgramText(getSpec());
  setDraft({ text, row: findRow(getSpec(), lineId), running: text });
}

/** Opens the editor from anywhere, at a rule's line. A run that cannot be edited gives way to basic Raft. */
export function tryOwnBug(rule: RuleName = 'voteRule'): void {
  if (isPresentationMode(appStore.getState())) exitPresentationMode();
  endFirstVisit();
  closeRoute();
  if (allowsEditing(appStore.getState()) && listGaps(getSpec()).length === 0) openPane('code');
  else openBasicRaft();

  const spec = getSpec();
  const isEditing = editStore.getState().draft?.running === getProgramText(spec);
  if (!isEditing) openCodeEditor(findLineOfRule(getListing(spec.raft, spec), rule)?.id ?? 'vote');
}

/** Closes the editor, and keeps the last valid program. */
export function discardDraft(): void {
  cancelPendingRun();
  setDraft(null);
}

/** Closes the editor, unless that would lose text that is not running yet. */
export function closeEditorIfSaved(): void {
  const { draft } = editStore.getState();
  if (draft !== null && draft.text === draft.running) discardDraft();
}

/** Closes the editor, and runs what was typed last. It stays open if that is invalid. */
export function finishEditing(): void {
  const { draft } = editStore.getState();
  if (draft === null) return;

  const { text, running } = draft;
  const unedited = findUneditedBranch(appStore.getState());
  const isUndone = unedited !== null && equalsIgnoringBlankLines(text, getProgramText(unedited.timeline.spec));
  const isRaftAgain = getSpec().code !== undefined && equalsIgnoringBlankLines(text, getRaftText(getSpec()));
  discardDraft();
  if (isUndone || isRaftAgain || !equalsIgnoringBlankLines(text, running)) applyText(text);
}
