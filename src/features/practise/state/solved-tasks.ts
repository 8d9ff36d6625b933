import { persistedWork } from '#page/store/persisted-work.ts';

/** The fewest moves with which the user has solved each task, by task name. */
export const bestMoveCountByTask = persistedWork<{ readonly [name: string]: number }>('tasks', {
  read: (text) => {
    const stored = Object.entries({ ...(JSON.parse(text ?? '{}') as Record<string, number>) });
    return Object.fromEntries(stored.filter(([, acts]) => Number.isInteger(acts)));
  },
  write: JSON.stringify,
  merge: (stored, copy) => {
    const better = Object.entries(copy).filter(([name, acts]) => acts < (stored[name] ?? Infinity));
    return { ...stored, ...Object.fromEntries(better) };
  },
});
