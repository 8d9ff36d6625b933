import * as v from 'valibot';
import { isDeepEqual } from '#base/deep-equal.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { canonicalScenario } from '../format.ts';
import { formatScenarioProblem } from '../problem.ts';
import { listQuestionParseErrors } from '../question.ts';
import { finalServerCount } from '../types.ts';
import { validateScenario } from '../validate.ts';
import {
  type ItemJson,
  itemFromJson,
  MAX_PLAYLIST_LENGTH,
  PLAYLIST_VERSION,
  type Playlist,
  type PlaylistItem,
  type SceneItem,
} from './playlist.ts';
import { playlistItemSchema } from './playlist-schema.ts';

/**
 * Validates playlists that come from a file or a link (docs/reference/scenario-format.md, Playlists). Errors are in
 * English.
 */

const EMPTY_SLIDE = { title: '', text: '' };

export function validatePlaylist(json: unknown): Result<Playlist, string> {
  const { raftlightPlaylist: version, scenes } = (json ?? {}) as { readonly [member: string]: unknown };
  if (typeof version === 'number' && version > PLAYLIST_VERSION)
    return fail(`This playlist has version ${version}. Open it with a newer Raftlight.`);
  if (version !== PLAYLIST_VERSION)
    return fail(`This is not a playlist: expected { "raftlightPlaylist": ${PLAYLIST_VERSION}, "scenes": [...] }.`);
  if (!Array.isArray(scenes) || scenes.length === 0 || scenes.length > MAX_PLAYLIST_LENGTH)
    return fail(`scenes: expected a list of 1 to ${MAX_PLAYLIST_LENGTH} scenes.`);

  const list: PlaylistItem[] = [];
  for (const [index, item] of (scenes as readonly unknown[]).entries()) {
    const read = validateItem(item);
    if (!read.ok) return fail(`Scene ${index + 1} of the playlist cannot be opened: ${read.error}`);

    const { id, own } = read.value;
    if (list.some((other) => other.id === id && !isDeepEqual(other.own, own)))
      return fail(`The playlist has two different scenes with the id “${id}”. Give one of them another id.`);
    list.push(read.value);
  }
  return ok(list);
}

function validateItem(written: unknown): Result<PlaylistItem, string> {
  const read = v.safeParse(playlistItemSchema, written);
  if (!read.success) return fail(`${v.getDotPath(read.issues[0]) ?? 'scene'}: ${read.issues[0].message}`);

  // An own scene's scenario is validated below.
  const json = read.output as ItemJson;
  const item = itemFromJson(json);
  if (item === null) {
    const name = (json as { readonly scene?: string }).scene ?? (json as string);
    return fail(`“${name.slice(0, 60)}” is not in the library. Correct or remove it.`);
  }
  if (item.slide !== undefined) {
    // A file may leave out either member.
    const { title, text } = { ...EMPTY_SLIDE, ...item.slide };
    return ok({ ...item, slide: { title, text: text.replaceAll('\r\n', '\n') } });
  }

  const { from = 1, to = from } = item.selection ?? {};
  if (to < from) return fail(`"from" is ${from}, which is after "to", ${to}. Swap or correct them.`);
  return validateOwnScene(item);
}

function validateOwnScene(item: SceneItem): Result<SceneItem, string> {
  if (item.own === undefined) return ok(item);

  const parsed = validateScenario(item.own.scenario);
  if (!parsed.ok) return fail(parsed.error.map(formatScenarioProblem).join('; '));
  const [error] = listQuestionParseErrors(parsed.value, finalServerCount(parsed.value));
  if (error !== undefined)
    return fail(`beats[${error.stopIndex}].${error.member}: “${error.source}” is not a valid formula. Correct it.`);
  return ok({ ...item, own: { ...item.own, scenario: canonicalScenario(parsed.value) } });
}
