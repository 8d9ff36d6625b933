import * as v from 'valibot';
import { isDeepEqual } from '#base/deep-equal.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { canonicalScenario } from '../format.ts';
import { formatScenarioProblem } from '../problem.ts';
import { listQuestionParseErrors } from '../question.ts';
import { finalServerCount } from '../types.ts';
import { validateScenario } from '../validate.ts';
import {
  type ClassWhatIf,
  type ItemJson,
  itemFromJson,
  type Lecture,
  MAX_LECTURE_ITEMS,
  PLAYLIST_VERSION,
  type PlaylistItem,
  type SceneItem,
  type Slide,
} from './playlist.ts';
import { lectureNameSchema, playlistItemSchema } from './playlist-schema.ts';

/**
 * Validates playlists that come from a file or a link (docs/reference/scenario-format.md, Playlists). Errors are in
 * English.
 */

export function validatePlaylist(json: unknown): Result<Lecture, string> {
  const {
    raftlightPlaylist: version,
    scenes,
    id,
    title,
    address,
    itemIds,
  } = (json ?? {}) as { readonly [member: string]: unknown };
  if (typeof version === 'number' && version > PLAYLIST_VERSION)
    return fail(`This lecture has version ${version}. Open it with a newer Raftlight.`);
  if (version !== 1 && version !== PLAYLIST_VERSION)
    return fail('This is not a lecture: expected { "raftlightPlaylist": 1, "scenes": [...] }.');
  if (!Array.isArray(scenes) || scenes.length === 0)
    return fail('This lecture has no scenes. List at least one under "scenes", such as ["split-vote"].');
  if (scenes.length > MAX_LECTURE_ITEMS)
    return fail(
      `This lecture has ${scenes.length} scenes and slides, but a lecture can hold only ${MAX_LECTURE_ITEMS}. Split it into several files.`,
    );

  const name = v.safeParse(lectureNameSchema, {
    ...(id !== undefined && { id }),
    ...(title !== undefined && { title }),
    ...(address !== undefined && { address }),
    ...(itemIds !== undefined && { itemIds }),
  });
  if (!name.success) return fail(`The lecture’s ${v.getDotPath(name.issues[0]) ?? 'name'}: ${name.issues[0].message}`);

  const list: PlaylistItem[] = [];
  for (const [index, written] of (scenes as readonly unknown[]).entries()) {
    const read = validateItem(written);
    if (!read.ok) return fail(`Scene ${index + 1} of the lecture cannot be opened: ${read.error}`);

    const whole = validateWhatIfs(read.value);
    if (!whole.ok) return fail(`Scene ${index + 1} of the lecture cannot be opened: ${whole.error}`);

    const item = whole.value;
    if (list.some((other) => other.id === item.id && !isDeepEqual(other.own, item.own)))
      return fail(`The lecture has two different scenes with the id “${item.id}”. Give one of them another id.`);
    list.push(item);
  }
  return ok({ ...name.output, list });
}

function validateWhatIfs({ whatIfs: written = [], ...item }: PlaylistItem): Result<PlaylistItem, string> {
  const whatIfs: ClassWhatIf[] = [];
  for (const [index, whatIf] of written.entries()) {
    const parsed = validateScenario(whatIf.scenario);
    if (!parsed.ok) return fail(`whatIfs.${index}: ${parsed.error.map(formatScenarioProblem).join('; ')}`);
    if (whatIf.endStep < whatIf.startStep) return fail(`whatIfs.${index}: "endStep" is before "startStep". Swap them.`);
    if (whatIfs.some(({ id }) => id === whatIf.id))
      return fail(`two what-ifs have the id “${whatIf.id}”. Give one of them another id.`);
    whatIfs.push({ ...whatIf, scenario: canonicalScenario(parsed.value) });
  }
  return ok(whatIfs.length === 0 ? item : { ...item, whatIfs });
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
    const slide = validateSlide(item.slide);
    return slide.ok ? ok({ ...item, slide: slide.value }) : slide;
  }

  const { from = 1, to = from } = item.selection ?? {};
  if (to < from) return fail(`"from" is ${from}, which is after "to", ${to}. Swap or correct them.`);
  return validateOwnScene(item);
}

/** A file may leave out any member. */
function validateSlide({ title = '', text = '', markdown, notes, ...others }: Partial<Slide>): Result<Slide, string> {
  if (markdown !== undefined && text !== '')
    return fail('a slide has either "text" or "markdown". Move one into the other.');
  if (markdown !== undefined && others.picture !== undefined)
    return fail('a slide has either "picture" or "markdown". Make two slides of it.');

  const withLineFeeds = (written: string): string => written.replaceAll('\r\n', '\n');
  return ok({
    title,
    text: withLineFeeds(text),
    ...(markdown !== undefined && { markdown: withLineFeeds(markdown) }),
    ...others,
    ...(notes && { notes: withLineFeeds(notes) }),
  });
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
