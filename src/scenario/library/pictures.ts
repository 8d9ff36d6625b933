import { isRecord } from '#base/deep-equal.ts';
import { hash64 } from '#base/hash.ts';
import type { Job } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Playlist } from './playlist.ts';

/** The pictures of slides, as data URLs by their hash. A slide has only the hash, so a lecture stays small. */
export type Pictures = Readonly<Record<string, string>>;

export const BYTES_PER_MB = 1_000_000;

/** The most that one lecture's pictures may take as data URLs. */
export const MAX_PICTURES_MB = 200;

/** The largest file with pictures that is opened. It has room for the rest of a lecture, so that each backup reopens. */
export const MAX_PICTURE_FILE_MB = 250;

/** SVG is absent on purpose, because it can hold scripts and links. */
const PICTURE_PREFIX = /^data:image\/(?:webp|jpeg|png);base64,/;

/** It searches for a wrong character, since a pattern that spans megabytes can overflow the stack. */
function isPictureUrl(url: string): boolean {
  return PICTURE_PREFIX.test(url) && !/[^A-Za-z0-9+/=]/.test(url.replace(PICTURE_PREFIX, ''));
}

export function hashPicture(url: string): string {
  return hash64(url);
}

export function measurePicturesMb(pictures: Pictures): number {
  return Object.values(pictures).reduce((sum, url) => sum + url.length, 0) / BYTES_PER_MB;
}

export function listPictures(list: Playlist): string[] {
  return [...new Set(list.flatMap(({ slide }) => slide?.picture ?? []))];
}

/**
 * Finds the pictures that stored work names. It reads the text, so it also sees into work that this version cannot
 * read, and into JSON that is a string of other JSON.
 */
export function findNamedPictures(text: string): string[] {
  const matches = text.matchAll(/"picture\\*":\s*\\*"([0-9a-f]{16})/g);
  return [...new Set(Array.from(matches, ([, hash = '']) => hash))];
}

/** Returns those of a file's pictures that are named, once each has proved to be what its hash says. Errors are in English. */
export function* verifyPictures(written: unknown, named: readonly string[]): Job<Result<Pictures, string>> {
  if (written === undefined) return ok({});
  if (!isRecord(written)) return fail('"pictures" must be an object that has a data URL for each hash.');

  const pictures: Record<string, string> = {};
  for (const hash of named) {
    const url = written[hash];
    // A lecture that came as a link names pictures that it never had.
    if (url === undefined) continue;
    if (typeof url !== 'string' || !isPictureUrl(url))
      return fail(`pictures.${hash}: expected the data URL of a WebP, JPEG or PNG picture. Save the file again.`);
    if (hashPicture(url) !== hash)
      return fail(`pictures.${hash}: this picture is damaged, because its hash is another. Save the file again.`);

    pictures[hash] = url;
    yield;
  }
  return ok(pictures);
}
