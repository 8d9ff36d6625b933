import { useCallback } from 'react';
import type { Job } from '#base/job.ts';
import type { LinkNote } from '#scenario/links/link-screen.ts';
import { useJob } from '../hooks/use-job.ts';
import { useAppStateShallow } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { Branch } from '../store/types.ts';
import { hasMoment, locateNote } from './note-moments.ts';

export interface NoteRun {
  /** The run in which the note is read. Null if no run has its moment. */
  readonly branch: Branch | null;
  readonly isInCurrentRun: boolean;
}

function* locateNotes(notes: readonly LinkNote[]): Job<readonly NoteRun[], number> {
  const state = appStore.getState();
  const found: NoteRun[] = [];
  for (const note of notes) {
    const branch = yield* locateNote(state, note);
    found.push({ branch, isInCurrentRun: yield* hasMoment(currentTimeline(state), note) });
  }
  return found;
}

/** Finds the runs of notes in time slices, and returns null until it has. `notes` must be memoized. */
export function useNoteRuns(notes: readonly LinkNote[]): readonly NoteRun[] | null {
  // A timeline takes new actions in place, which replaces its spec.
  const runs = useAppStateShallow(({ branchId, branches }) => [
    branchId,
    ...branches.map(({ timeline }) => timeline.spec),
  ]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the work reads the runs from the store
  const locate = useCallback(
    () => locateNotes(notes),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- as above
    [notes, runs],
  );
  return useJob(locate, { isUrgent: true });
}
