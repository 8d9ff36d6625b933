import type { evaluateStop } from '#analysis/questions/answer.ts';
import type { scenarioToSpec } from '#scenario/spec.ts';
import type { Pace } from '#timeline/playback/speed-limits.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { RunCursor } from './types.ts';

/**
 * The functions that the store calls but cannot import, because they are in a higher layer and a later chunk. Each is
 * absent until its chunk has loaded. The test for import cycles cannot see these calls, so prefer an import.
 */
export const lateBindings: {
  /** Set by scene/narration.ts. */
  getAutomaticPace?: (timeline: Timeline, position: RunCursor) => Pace;
  /** Set by shell/start-page.tsx. These need the language of conditions, which a first visit does not. */
  scenarioToSpec?: typeof scenarioToSpec;
  evaluateStop?: typeof evaluateStop;
  /** Set by sharing/url-sync.ts. */
  saveBeforeReload?: () => void;
} = {};
