import type { SceneEntry } from 'virtual:scenes';
import { stateHash } from '#engine/cluster/encode.ts';
import { findSceneByName } from '#scenario/library/playlist.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type { SceneLink } from '#scenario/links/scene-link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '../timeline.ts';

/**
 * Links to steps beyond this are not checked against a scene's former run. Such links are not expected, and simulating
 * this many steps takes no noticeable time.
 */
const MAX_STEP = 5_000;

/**
 * Returns the scene variant that a link refers to. When a scene's run is replaced, the former run becomes a variant and
 * older links resolve to it, unless both runs have the same state at the linked step.
 */
export async function resolveLinkVariant(link: SceneLink): Promise<string | null> {
  const { scene, variant, position, fingerprint } = link;
  const entry = findSceneByName(scene);
  const step = position?.step ?? 0;
  if (entry?.former === undefined || variant !== null || step === 0 || step > MAX_STEP) return variant;
  const currentHash = await hashAt(entry, null, step);
  const formerHash = await hashAt(entry, entry.former, step);
  const expectedHash = fingerprint ?? formerHash;
  return formerHash.startsWith(expectedHash) && !currentHash.startsWith(expectedHash) ? entry.former : null;
}

/** Returns the state hash at a step, or an empty string if the run does not reach it. */
async function hashAt({ id }: SceneEntry, variant: string | null, step: number): Promise<string> {
  const scene = await loadSceneScenario(id, variant);
  if (!scene.ok) return '';
  const timeline = Timeline.of(scenarioToSpec(scene.value));
  timeline.extendTo({ atUs: Infinity, maxSteps: step });
  return timeline.steps < step ? '' : stateHash(timeline.worldAt(step));
}
