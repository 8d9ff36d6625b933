import { persistedValue } from '#page/store/persisted.ts';

/** The fewest moves with which the user has solved each task, by task name. */
export const bestMoveCountByTask = persistedValue<{ readonly [name: string]: number }>(
  'tasks',
  (text) => {
    const stored = Object.entries({ ...(JSON.parse(text ?? '{}') as Record<string, number>) });
    return Object.fromEntries(stored.filter(([, acts]) => Number.isInteger(acts)));
  },
  JSON.stringify,
);
