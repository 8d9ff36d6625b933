import { weakMemoize } from '#base/memoize.ts';
import { Pacer } from '#story/pace.ts';
import type { Timeline } from '#timeline/timeline.ts';

/** What the store needs of the story and of the language of conditions, which are too large for the first script. */

export { evaluateStop } from '#analysis/questions/answer.ts';
export { scenarioToSpec } from '#scenario/spec.ts';
export { withEditedScene } from './scene/edited-scene.ts';

export const getPacer = weakMemoize((timeline: Timeline) => new Pacer(timeline));
