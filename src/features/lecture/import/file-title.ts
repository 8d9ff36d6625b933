import { MAX_TITLE_LENGTH } from '#scenario/library/playlist-schema.ts';
import { toPlainText } from '../editor/plain-text.ts';

/** Returns a file's name as a lecture can hold it. */
export function toFileLabel({ name }: File): string {
  return toPlainText(name).slice(0, MAX_TITLE_LENGTH);
}

/** Returns a file's name without its extension, as a title. */
export function toTitle(file: File): string {
  return toFileLabel(file).replace(/\.\w+$/, '');
}
