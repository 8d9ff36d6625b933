import { fail, type Result } from '#base/result.ts';
import { prettyPrintJson } from '../format.ts';
import { parseLenientJson } from '../json/json-text.ts';
import { stripMarkdownFence } from '../parse.ts';
import { formatScenarioProblem } from '../problem.ts';
import { type Lecture, lectureToJson } from './playlist.ts';
import { validatePlaylist } from './validate-playlist.ts';

export function formatPlaylistFile(lecture: Lecture): string {
  return `${prettyPrintJson(lectureToJson(lecture))}\n`;
}

/** Returns whether a file claims to be a playlist. It may still be invalid. */
export function isPlaylistFile(text: string): boolean {
  return /(?<!\\)"raftlightPlaylist"\s*:/.test(text);
}

export function parsePlaylistFile(text: string): Result<Lecture, string> {
  const json = parseLenientJson(stripMarkdownFence(text));
  return json.ok ? validatePlaylist(json.value.value) : fail(json.error.map(formatScenarioProblem).join(' '));
}
