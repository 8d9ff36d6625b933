import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { persistedWork } from '#page/store/persisted-work.ts';

/** The user's solution of each exercise that they have solved. */
export const solvedRules = persistedWork<{ readonly [N in CustomRuleName]?: string }>('rules', {
  read: (text) => {
    const stored = Object.entries({ ...(JSON.parse(text ?? '{}') as Record<string, unknown>) });
    return Object.fromEntries(stored.filter(([, source]) => typeof source === 'string'));
  },
  write: JSON.stringify,
  merge: (stored, copy) => ({ ...stored, ...copy }),
});
