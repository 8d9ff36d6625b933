import type { Scenario } from '../types.ts';

/**
 * The run behind every slide, which is never drawn. Its single stop makes a slide a scene to the arrow keys, and gives a
 * what-if that starts there a way back.
 */
export const SLIDE_SCENARIO: Scenario = { raftlight: 1, servers: 3, beats: [{ afterStep: 0, text: { en: '' } }] };
