import type { SceneEntry } from 'virtual:scenes';
import { stateHash } from '../../engine/cluster/encode.ts';
import { findSceneByName } from '../../run/scenario/playlist.ts';
import { loadSceneScenario } from '../../run/scenario/scene.ts';
import type { SceneLink } from '../../run/scenario/scene-link.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';
import { Timeline } from '../../run/timeline/timeline.ts';

/** Nobody links to a later moment of a scene, and to play so far takes no time that a person notices. */
const MAX_STEP = 5_000;

/**
 * The variant that a link to a moment means. When the run of a scene is replaced, the former one becomes a variant, and
 * links that were made before lead there. Where both runs still stand alike, they lead to the scene itself.
 */
export async function resolveLinkVariant(link: SceneLink): Promise<string | null> {
  const { scene, variant, position, fingerprint } = link;
  const entry = findSceneByName(scene);
  const step = position?.step ?? 0;
  if (entry?.former === undefined || variant !== null || step === 0 || step > MAX_STEP) return variant;
  const [currentHash, formerHash] = [await hashAt(entry, null, step), await hashAt(entry, entry.former, step)];
  const expectedHash = fingerprint ?? formerHash;
  return formerHash.startsWith(expectedHash) && !currentHash.startsWith(expectedHash) ? entry.former : null;
}

/** Empty where the run does not get so far. */
async function hashAt({ id }: SceneEntry, variant: string | null, step: number): Promise<string> {
  const scene = await loadSceneScenario(id, variant);
  if (!scene.ok) return '';
  const timeline = Timeline.of(scenarioToSpec(scene.value));
  timeline.extendTo({ atUs: Infinity, maxSteps: step });
  return timeline.steps < step ? '' : stateHash(timeline.worldAt(step));
}
