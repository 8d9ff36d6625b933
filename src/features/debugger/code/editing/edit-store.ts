import type { ClusterSpec } from '#engine/cluster/types.ts';
import { findConcealment } from '#page/listing/line-trigger.ts';
import { getCurrentRun } from '#page/store/current-run.ts';
import { createPageStore } from '#page/store/page-store.ts';
import { getStorageKey } from '#page/store/persisted.ts';
import type { AppState } from '#page/store/types.ts';
import type { EditEffect } from '../../model/edit-effect.ts';

export interface CodeDraft {
  /** The editor's text, which may be invalid. */
  readonly text: string;
  /** The row of the caret. */
  readonly row: number;
  /** The last valid text. The editor is open only while the current run has this program. */
  readonly running: string;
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
    // Without storage, the draft lasts until the page is left.
  }
}

export function updateDraft(change: Partial<CodeDraft>): void {
  const { draft } = editStore.getState();
  if (draft !== null) setDraft({ ...draft, ...change });
}

export function setLastEdit(lastEdit: LastEdit): void {
  editStore.setState({ lastEdit });
}

/** An edit would give away a hidden rule or an answer, or get around a task. */
export function allowsEditing(state: AppState): boolean {
  return findConcealment(state) === null && getCurrentRun(state).base !== 'task';
}
