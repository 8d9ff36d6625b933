import { MAX_TITLE_LENGTH } from '#scenario/library/playlist-schema.ts';
import { toPlainText } from '../editor/plain-text.ts';

/** Returns a file's name without its extension, as a title. */
export function toTitle({ name }: File): string {
  return toPlainText(name.replace(/\.\w+$/, '')).slice(0, MAX_TITLE_LENGTH);
}
