import { listGaps } from '#code/gaps.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { findConcealment } from '#page/listing/line-trigger.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { createPageStore } from '#page/store/page-store.ts';
import { getStorageKey } from '#page/store/persisted.ts';
import { savedPrograms, savePiece } from '#page/store/saved-work.ts';
import { appStore, currentTimeline } from '#page/store/store.ts';
import type { AppState } from '#page/store/types.ts';
import { onPageStart } from '#scheduler/page-lifetime.ts';
import type { EditEffect } from '../../model/edit-effect.ts';
import { getProgramText, getProgramTitle, getRaftText } from '../../model/text-edits.ts';

export interface CodeDraft {
  /** The editor's text, which may be invalid. */
  readonly text: string;
  /** The row of the caret. */
  readonly row: number;
  /** The last valid text. The editor is open only while the current run has this program. */
  readonly running: string;
  /** False while the user reads the code. The drafts of version 0.10 lack this. */
  readonly isOpen?: boolean;
}

interface LastEdit extends EditEffect {
  /** The run that was compared. A further action replaces its spec. */
  readonly spec: ClusterSpec;
  /** The line that was clicked, if any. */
  readonly lineId: string | undefined;
}

interface EditState {
  readonly draft: CodeDraft | null;
  readonly lastEdit: LastEdit | null;
}

const DRAFT_KEY = 'codeDraft';

export const editStore = createPageStore<EditState>(() => ({ draft: loadDraft(), lastEdit: null }));

// Version 0.10 kept its draft only in the tab.
onPageStart(() => {
  const { draft } = editStore.getState();
  if (draft === null || draft.isOpen !== undefined) return;

  saveProgram(draft.text, '');
  updateDraft({ isOpen: true });
});

function loadDraft(): CodeDraft | null {
  try {
    return JSON.parse(sessionStorage.getItem(getStorageKey(DRAFT_KEY)) ?? 'null') as CodeDraft | null;
  } catch {
    return null;
  }
}

export function setDraft(draft: CodeDraft | null): void {
  editStore.setState({ draft });
  try {
    sessionStorage.setItem(getStorageKey(DRAFT_KEY), JSON.stringify(draft));
  } catch {
    // The text is also in "Your work", which says so if it cannot be saved.
  }
}

export function updateDraft(change: Partial<CodeDraft>): void {
  const { draft } = editStore.getState();
  if (draft !== null) setDraft({ ...draft, ...change });
}

/** Keeps a program in "Your work", in place of the text `before` that it was made from. */
export function saveProgram(text: string, before: string): void {
  const raftText = getRaftText(currentTimeline(appStore.getState()).spec);
  if (text !== raftText) savePiece(savedPrograms, { text, title: getProgramTitle(text, raftText) }, before);
}

/** Takes over what the user has typed. */
export function typeIntoDraft(text: string, row: number): void {
  const before = editStore.getState().draft?.text ?? '';
  if (text === before) return;

  updateDraft({ text, row });
  saveProgram(text, before);
}

/** Whether a draft was written in a run with this code. */
export function isDraftOf(draft: Pick<CodeDraft, 'running'>, spec: ClusterSpec): boolean {
  return draft.running === getProgramText(spec) && listGaps(spec).length === 0;
}

export function setLastEdit(lastEdit: LastEdit): void {
  editStore.setState({ lastEdit });
}

/** An edit would give away a hidden rule or an answer, or get around a task. */
export function allowsEditing(state: AppState): boolean {
  return findConcealment(state) === null && getCurrentRun(state).base !== 'task';
}
