import { fail, type Result } from '#base/result.ts';
import { prettyPrintJson } from '../format.ts';
import { parseLenientJson } from '../json/json-text.ts';
import { formatScenarioProblem } from '../problem.ts';
import { type Playlist, playlistToJson } from './playlist.ts';
import { validatePlaylist } from './validate-playlist.ts';

export function formatPlaylistFile(list: Playlist): string {
  return `${prettyPrintJson(playlistToJson(list))}\n`;
}

/** Returns whether a file claims to be a playlist. It may still be invalid. */
export function isPlaylistFile(text: string): boolean {
  return /(?<!\\)"raftlightPlaylist"\s*:/.test(text);
}

export function parsePlaylistFile(text: string): Result<Playlist, string> {
  const json = parseLenientJson(text);
  return json.ok ? validatePlaylist(json.value.value) : fail(json.error.map(formatScenarioProblem).join(' '));
}
