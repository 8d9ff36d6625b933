import { haveSameState } from '#analysis/broken-rules/broken-rule-effects.ts';
import type { Job } from '#base/job.ts';
import { omit } from '#base/omit.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { getSettledUs } from '#timeline/playback/look-ahead.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';

export interface EditEffect {
  /** The last step that was compared. Both runs are the same before it. */
  readonly step: number;
  readonly atUs: number;
  readonly differs: boolean;
}

/** The most steps to look ahead for an edit's effect. Under a steady load, a run does not settle for minutes. */
const MAX_STEPS_AHEAD = 2_000;

/**
 * Plays the actions of an edited run under its own code and under the original's, until their states or messages differ.
 * It stops at a script's end, or once the run has settled and has got as far as the user has `seen`.
 */
export function* findEditEffect(
  spec: ClusterSpec,
  original: ClusterSpec,
  seen: Pick<Timeline, 'steps' | 'endUs'>,
): Job<EditEffect> {
  const uneditedSpec = { ...omit(spec, 'code'), broken: original.broken };
  const unedited = Timeline.of(original.code === undefined ? uneditedSpec : { ...uneditedSpec, code: original.code });
  const edited = Timeline.of(spec);
  const scriptEnd = findScriptEnd(spec);
  const lastStep = scriptEnd === null ? seen.steps + MAX_STEPS_AHEAD : Math.max(scriptEnd, seen.steps);

  for (let step = 0; ; step++) {
    const differs = unedited.steps < step || !haveSameState(edited.worldAt(step), unedited.worldAt(step));
    const isSettled = scriptEnd === null && edited.endUs > seen.endUs && edited.endUs > getSettledUs(edited);
    const effect = { step, atUs: edited.index.atUs(step), differs };
    if (differs || isSettled || step === lastStep || edited.extendTo({ maxSteps: 1 }) === 0) return effect;

    unedited.extendTo({ maxSteps: 1 });
    yield;
  }
}
