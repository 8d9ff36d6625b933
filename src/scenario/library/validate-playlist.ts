import * as v from 'valibot';
import { fail, ok, type Result } from '#base/result.ts';
import { canonicalScenario } from '../format.ts';
import { formatScenarioProblem } from '../problem.ts';
import { listQuestionParseErrors } from '../question.ts';
import { integerSchema, objectSchema, patternSchema, plainObjectSchema } from '../schema/schema-builders.ts';
import { finalServerCount } from '../types.ts';
import { validateScenario } from '../validate.ts';
import {
  formatSceneRef,
  MAX_PLAYLIST_LENGTH,
  PLAYLIST_VERSION,
  type Playlist,
  parseSceneRef,
  type SceneRef,
} from './playlist.ts';

/**
 * Validates playlists that come from a file or a link (docs/reference/scenario-format.md, Playlists). Errors are in
 * English.
 */

const MAX_SCENE_MINUTES = 600;

const ownSceneSchema = objectSchema({
  id: patternSchema(/^own-[a-z0-9-]{1,36}$/, 'a name such as "own-1"'),
  minutes: integerSchema(1, MAX_SCENE_MINUTES),
  scenario: plainObjectSchema,
});

export function validatePlaylist(json: unknown): Result<Playlist, string> {
  const { raftlightPlaylist: version, scenes } = (json ?? {}) as { readonly [member: string]: unknown };
  if (typeof version === 'number' && version > PLAYLIST_VERSION)
    return fail(`This playlist has version ${version}. Open it with a newer Raftlight.`);
  if (version !== PLAYLIST_VERSION)
    return fail(`This is not a playlist: expected { "raftlightPlaylist": ${PLAYLIST_VERSION}, "scenes": [...] }.`);
  if (!Array.isArray(scenes) || scenes.length === 0 || scenes.length > MAX_PLAYLIST_LENGTH)
    return fail(`scenes: expected a list of 1 to ${MAX_PLAYLIST_LENGTH} scenes.`);
  const list: SceneRef[] = [];
  for (const [index, item] of (scenes as readonly unknown[]).entries()) {
    const read = validateItem(item);
    if (!read.ok) return fail(`Scene ${index + 1} of the playlist cannot be opened: ${read.error}`);
    const name = formatSceneRef(read.value);
    if (list.some((other) => formatSceneRef(other) === name))
      return fail(`The playlist lists “${name}” twice. Remove one of the two.`);
    list.push(read.value);
  }
  return ok(list);
}

function validateItem(item: unknown): Result<SceneRef, string> {
  if (typeof item === 'string') {
    const ref = parseSceneRef(item);
    return ref === null ? fail(`“${item.slice(0, 60)}” is not in the library. Correct or remove it.`) : ok(ref);
  }
  const read = v.safeParse(ownSceneSchema, item);
  if (!read.success) return fail(`${v.getDotPath(read.issues[0]) ?? 'scene'}: ${read.issues[0].message}`);
  const { id, minutes } = read.output;
  const parsed = validateScenario(read.output.scenario);
  if (!parsed.ok) return fail(parsed.error.map(formatScenarioProblem).join('; '));
  const [error] = listQuestionParseErrors(parsed.value, finalServerCount(parsed.value));
  if (error !== undefined)
    return fail(`beats[${error.stopIndex}].${error.member}: “${error.source}” is not a valid formula. Correct it.`);
  return ok({ id, variant: null, own: { minutes, scenario: canonicalScenario(parsed.value) } });
}
