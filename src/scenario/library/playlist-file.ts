import type { Job } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { prettyPrintJson } from '../format.ts';
import { parseLenientJson } from '../json/json-text.ts';
import { stripMarkdownFence } from '../parse.ts';
import { formatScenarioProblem } from '../problem.ts';
import { listPictures, type Pictures, verifyPictures } from './pictures.ts';
import { type Lecture, lectureToJson } from './playlist.ts';
import { validatePlaylist } from './validate-playlist.ts';

export function formatPlaylistFile(lecture: Lecture, pictures: Pictures = {}): string {
  const hasPictures = Object.keys(pictures).length > 0;
  return `${prettyPrintJson({ ...lectureToJson(lecture), ...(hasPictures && { pictures }) })}\n`;
}

/** Returns whether a file claims to be a playlist. It may still be invalid. */
export function isPlaylistFile(text: string): boolean {
  return /(?<!\\)"raftlightPlaylist"\s*:/.test(text);
}

function parseJson(text: string): Result<unknown, string> {
  const json = parseLenientJson(stripMarkdownFence(text));
  return json.ok ? ok(json.value.value) : fail(json.error.map(formatScenarioProblem).join(' '));
}

export function parsePlaylistFile(text: string): Result<Lecture, string> {
  const json = parseJson(text);
  return json.ok ? validatePlaylist(json.value) : json;
}

interface LectureWithPictures {
  readonly lecture: Lecture;
  readonly pictures: Pictures;
}

export function* parsePlaylistFileWithPictures(text: string): Job<Result<LectureWithPictures, string>> {
  const json = parseJson(text);
  if (!json.ok) return json;
  const lecture = validatePlaylist(json.value);
  if (!lecture.ok) return lecture;

  const { pictures: written } = json.value as { readonly pictures?: unknown };
  const pictures = yield* verifyPictures(written, listPictures(lecture.value.list));
  return pictures.ok ? ok({ lecture: lecture.value, pictures: pictures.value }) : pictures;
}
