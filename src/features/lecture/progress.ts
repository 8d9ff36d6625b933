import { persistedWork } from '#page/store/persisted-work.ts';

/** How far a student has read each lecture. */

export interface ItemProgress {
  /** The stop that was read last, counted from 1, and the number of stops. */
  readonly stop: number;
  readonly count: number;
  readonly isDone: boolean;
}

type Progress = Readonly<Record<string, ItemProgress>>;

export const persistedProgress = persistedWork<Progress>('lectureProgress', {
  read: (text) => ({ ...(JSON.parse(text ?? '{}') as Progress) }),
  write: JSON.stringify,
  merge: (stored, copy) => ({
    ...stored,
    ...Object.fromEntries(Object.entries(copy).filter(([key]) => stored[key]?.isDone !== true)),
  }),
});
