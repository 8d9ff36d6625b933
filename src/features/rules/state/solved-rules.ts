import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { persistedValue } from '#page/store/persisted.ts';

/** The user's solution of each exercise that they have solved. */
export const solvedRules = persistedValue<{ readonly [N in CustomRuleName]?: string }>(
  'rules',
  (text) => {
    const stored = Object.entries({ ...(JSON.parse(text ?? '{}') as Record<string, unknown>) });
    return Object.fromEntries(stored.filter(([, source]) => typeof source === 'string'));
  },
  JSON.stringify,
);
