import { useMemo } from 'react';
import { listNotesWithDrafts } from '#page/scene/note-moments.ts';
import { type NoteRun, useNoteRuns } from '#page/scene/use-note-runs.ts';
import { isShownToOthers, listLineage } from '#page/store/current-run.ts';
import { useAppState, useAppStateShallow } from '#page/store/hooks.ts';
import type { Branch, RunNote } from '#page/store/types.ts';
import { canTellFuture, type StoryWindow } from './story-window.ts';

/** What is said about the moments of a run: its notes, and the runs that fork from it. */

export interface NumberedNote {
  readonly note: RunNote;
  /** Notes are numbered in the order of writing. */
  readonly number: number;
  readonly run: NoteRun;
}

/** A note, or another run with the notes that are on it. It hangs below the row of its step. */
export interface Remark {
  readonly key: string;
  readonly step: number;
  readonly branch: Branch | null;
  readonly notes: readonly NumberedNote[];
}

/** Returns the last step that two runs share, or null if they have no common ancestor. */
function findForkStep(branches: readonly Branch[], ids: readonly [number, number]): number | null {
  const [one = [], other = []] = ids.map((branchId) => listLineage({ branches, branchId }));
  const shared = one.filter((branch) => other.includes(branch));
  const forkSteps = [...one, ...other].filter((branch) => !shared.includes(branch)).map(({ forkStep }) => forkStep);
  return shared.length === 0 ? null : Math.min(...forkSteps);
}

/** Lists the remarks on the run `branchId` by their steps. A note without a moment comes last. */
export function listRemarks(branches: readonly Branch[], branchId: number, notes: readonly NumberedNote[]): Remark[] {
  const isElsewhere = ({ run }: NumberedNote): boolean => !run.isInCurrentRun && run.branch !== null;

  const ownNotes = notes
    .filter((note) => !isElsewhere(note))
    .toSorted((a, b) => a.note.cursor.atUs - b.note.cursor.atUs)
    .map((note) => ({
      key: `note ${note.number}`,
      step: note.run.branch === null ? Infinity : note.note.cursor.step,
      branch: null,
      notes: [note],
    }));

  const forks = branches.flatMap((branch) => {
    const itsNotes = notes.filter((note) => isElsewhere(note) && note.run.branch?.id === branch.id);
    const step = findForkStep(branches, [branchId, branch.id]);
    // An unrelated run, such as another version of a script, is listed only for the sake of its notes.
    if (branch.id === branchId || (step === null && itsNotes.length === 0)) return [];
    return [{ key: `run ${branch.id}`, step: step ?? 0, branch, notes: itsNotes }];
  });

  return [...ownNotes, ...forks].sort((a, b) => a.step - b.step || 0);
}

/** Returns the remarks on the current run. An audience sees none. */
function useRemarks(): readonly Remark[] {
  const isShown = useAppState((state) => !isShownToOthers(state));
  const branches = useAppState((state) => state.branches);
  const branchId = useAppState((state) => state.branchId);
  const notes = useAppStateShallow(listNotesWithDrafts);
  const runs = useNoteRuns(notes);

  return useMemo(() => {
    const located = notes.flatMap((note, index) => {
      const run = runs?.[index];
      return run === undefined ? [] : [{ note, number: index + 1, run }];
    });
    return isShown ? listRemarks(branches, branchId, located) : [];
  }, [isShown, branches, branchId, notes, runs]);
}

/** Divides the remarks by the part of the run that is told. Like the rows, those beyond a question stay hidden. */
export function useRemarksAround({
  firstStep,
  lastStep,
  endStep,
}: StoryWindow): Record<'earlier' | 'within' | 'later', readonly Remark[]> {
  const remarks = useRemarks();
  const lastShown = useAppState(canTellFuture) ? Infinity : endStep;

  return useMemo(() => {
    const {
      earlier = [],
      within = [],
      later = [],
    } = Object.groupBy(
      remarks.filter(({ step }) => step <= lastShown),
      ({ step }) => {
        if (step > lastStep) return 'later';
        return step < firstStep - 1 ? 'earlier' : 'within';
      },
    );
    return { earlier, within, later };
  }, [remarks, firstStep, lastStep, lastShown]);
}
