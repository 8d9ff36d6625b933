import { useSyncExternalStore } from 'react';
import { omit } from '#base/omit.ts';
import { EXERCISE_PROGRAM_ID, findProgram } from '#features/debugger/code/editing/programs.ts';
import { persistedWork } from '#page/store/persisted-work.ts';
import { withVersions } from '#page/store/pieces.ts';
import { savedPrograms } from '#page/store/saved-work.ts';
import { appStore } from '#page/store/store.ts';
import { onPageStart, pageState } from '#scheduler/page-lifetime.ts';
import type { ScoredVersion } from '../model/score.ts';
import { LAST_STEP, parseStepNumber } from '../model/step-numbers.ts';
import { getBuildLabels } from '../texts/labels.ts';

/** How far the user has come. The code is a program in "Your work". */
interface BuildProgress {
  /** The step that was opened last. It may be out of range. */
  readonly step: number;
  /** The highest step that the user has passed and the code still passes, or 0. */
  readonly passedStep: number;
  /** The last step that is due, from the latest link that a lecturer has given out. */
  readonly dueStep?: number;
  /** The steps in which the user has changed the code. */
  readonly editedSteps?: readonly number[];
  /** The latest code that has passed the most steps. "Your work" keeps no version from before a small edit. */
  readonly best?: ScoredVersion;
  /** Older releases kept the editor's text here, and the last one that ran. */
  readonly text?: unknown;
  readonly code?: unknown;
}

function readProgress(stored: string | null): BuildProgress {
  const progress = JSON.parse(stored ?? '{}') as Partial<BuildProgress>;
  return {
    ...omit(progress, 'editedSteps'),
    step: Number(progress.step) || 1,
    passedStep: Number(progress.passedStep) || 0,
    ...(Array.isArray(progress.editedSteps) && { editedSteps: progress.editedSteps }),
  };
}

/** Merges two records of progress. The one that has come further wins. */
function mergeProgress(stored: BuildProgress, copy: BuildProgress): BuildProgress {
  return copy.passedStep >= stored.passedStep ? { ...stored, ...copy } : { ...copy, ...stored };
}

export const buildProgress = persistedWork('build', {
  read: readProgress,
  write: JSON.stringify,
  merge: mergeProgress,
});

export function saveProgress(change: Partial<BuildProgress>): void {
  buildProgress.update((progress) => ({ ...progress, ...change }));
}

export function markAsEdited(step: number): void {
  const { editedSteps = [] } = buildProgress.get();
  if (!editedSteps.includes(step)) saveProgress({ editedSteps: [...editedSteps, step] });
}

export function keepIfBest(code: string, passedStep: number): void {
  const { best } = buildProgress.get();
  const isKnown = best?.code === code && best.passedStep === passedStep;
  if (passedStep >= (best?.passedStep ?? 1) && !isKnown) saveProgress({ best: { code, passedStep } });
}

export function usePassedStep(): number {
  return useSyncExternalStore(buildProgress.subscribe, () => buildProgress.get().passedStep);
}

/** Returns the last step that a lecturer's link has made due, if there was such a link. */
export function useAssignedStep(): number | undefined {
  const stored = useSyncExternalStore(buildProgress.subscribe, () => buildProgress.get().dueStep);
  return parseStepNumber(String(stored));
}

/** Returns the last step that is due, which without an assignment is the last of the lab. */
export function useDueStep(): number {
  return useAssignedStep() ?? LAST_STEP;
}

export function getProgramTitle(step: number, language = appStore.getState().language): string {
  return getBuildLabels(language).programTitle(step);
}

/** Moves the code of an older release into the program's record. A tab of that release may have written it since the last move. */
function migrateCode(): void {
  const { step, text, code } = buildProgress.get();
  if (typeof text !== 'string' || typeof code !== 'string') return;

  // That release also listed the code in "Your work", as a program of its own.
  const twin = savedPrograms.get().find((piece) => piece.earlier === undefined && piece.text === text);
  // Only its twin tells when it was written. Without one, it does not displace the record's text.
  const savedAtMs = twin?.savedAtMs ?? (findProgram(EXERCISE_PROGRAM_ID)?.savedAtMs ?? Date.now()) - 1;
  const version = { text, ranText: code, title: getProgramTitle(step), savedAtMs };
  savedPrograms.update((programs) =>
    withVersions(
      programs.filter(({ id }) => id !== twin?.id),
      EXERCISE_PROGRAM_ID,
      [version],
    ),
  );

  if (savedPrograms.isStored()) buildProgress.update((progress) => omit(progress, 'text', 'code'));
}

const visit = pageState<{ firstText?: string | undefined; hasChanged: boolean }>(() => ({ hasChanged: false }));

/** Whether the program has changed since the page was opened, even if it is the same again. */
export function hasProgramChanged(): boolean {
  visit().hasChanged ||= findProgram(EXERCISE_PROGRAM_ID)?.text !== visit().firstText;
  return visit().hasChanged;
}

onPageStart(() => {
  migrateCode();
  visit().firstText = findProgram(EXERCISE_PROGRAM_ID)?.text;
});
