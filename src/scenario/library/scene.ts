import { SCENES, type SceneEntry } from 'virtual:scenes';
import { fail, ok } from '#base/result.ts';
import { prepareScenario } from '../checks/check-code.ts';
import { type ParsedScenario, validateScenario } from '../validate.ts';
import { findSceneByName, type PlaylistItem, resolveMergedScene } from './playlist.ts';
import { SLIDE_SCENARIO } from './slide.ts';

/** A scene file of the library: a scenario plus the overrides of each variant. */
interface SceneFile {
  readonly variants?: { readonly [id: string]: VariantFile };
  readonly [member: string]: unknown;
}

interface VariantFile {
  /** The variant's title in the list of scenes. */
  readonly listedAs?: string;
  readonly myths?: readonly string[];
  /** The id that the variant had as a separate scene, which old links still use. */
  readonly formerly?: string;
  /** Overrides of the scenario's properties. */
  readonly [member: string]: unknown;
}

/**
 * Loads the scenario of a scene or of one of its variants. For an unknown name, the problem lists the available ones.
 */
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
  const parsed = validateScenario(variant === null ? file : applyVariant(file, file.variants?.[variant]));
  return prepareScenario(parsed);
}

/** Loads the scenario of a playlist's item, which may be the user's own scene or a slide. */
export async function loadPlaylistScene(item: PlaylistItem): Promise<ParsedScenario> {
  if (item.slide !== undefined) return ok(SLIDE_SCENARIO);
  if (item.own === undefined) return loadSceneScenario(item.id, item.variant);
  return prepareScenario(validateScenario(item.own.scenario));
}

/** Each property of the variant replaces the scene's property entirely; null removes it. */
function applyVariant(
  scene: SceneFile,
  { listedAs: _, myths: __, formerly: ___, ...change }: VariantFile = {},
): object {
  const members = Object.entries({ ...scene, ...change });
  return Object.fromEntries(members.filter(([, member]) => member !== null));
}
