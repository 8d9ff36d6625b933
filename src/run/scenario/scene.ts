import { SCENES, type SceneEntry } from 'virtual:scenes';
import { fail } from '../../base/result.ts';
import { loadLesson } from './lessons.ts';
import { type ParsedScenario, parseScenario } from './parse.ts';
import { findSceneByName, resolveMergedScene } from './playlist.ts';

/** A file of the library: a scenario, and what each of its variants changes in it. */
interface SceneFile {
  readonly variants?: { readonly [id: string]: VariantFile };
  readonly [member: string]: unknown;
}

interface VariantFile {
  /** What is said of it in the list of scenes. */
  readonly listedAs?: string;
  readonly myths?: readonly string[];
  /** The name under which it was a scene of its own. */
  readonly formerly?: string;
  /** Members of the scenario. */
  readonly [member: string]: unknown;
}

/** The scenario of a scene, or of its variant. The problem says which scenes or variants there are. */
export async function loadSceneScenario(
  name: string,
  requestedVariant: string | null = null,
  scenes: readonly SceneEntry[] = SCENES,
): Promise<ParsedScenario> {
  const { id, variant } = resolveMergedScene({ id: name, variant: requestedVariant }, scenes);
  const scene = findSceneByName(id, scenes);
  if (scene === undefined) {
    return fail([
      { path: '', message: `there is no scene "${id}"; there are ${scenes.map((entry) => entry.id).join(', ')}` },
    ]);
  }
  if (variant !== null && scene.variants?.includes(variant) !== true) {
    const available = scene.variants?.join(', ') ?? 'no variants';
    return fail([{ path: '', message: `the scene "${id}" has no variant "${variant}"; it has ${available}` }]);
  }
  const file = (await scene.load()).default as SceneFile;
  const parsed = parseScenario(variant === null ? file : applyVariant(file, file.variants?.[variant]));
  if (parsed.ok) await loadLesson(parsed.value);
  return parsed;
}

/** Each member of a change replaces the scene's own as a whole; null leaves it out. */
function applyVariant(
  scene: SceneFile,
  { listedAs: _, myths: __, formerly: ___, ...change }: VariantFile = {},
): object {
  const members = Object.entries({ ...scene, ...change });
  return Object.fromEntries(members.filter(([, member]) => member !== null));
}
