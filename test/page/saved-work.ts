import { listVersions } from '#page/store/pieces.ts';
import { NO_CONTENT, type PieceList } from '#page/store/saved-work.ts';

/** Returns the latest text of each piece. */
export const listTexts = (list: PieceList): string[] => list.get().map(({ text }) => text);

/** Returns the texts of all versions of all pieces. */
export const listAllTexts = (list: PieceList): string[] =>
  list
    .get()
    .flatMap(listVersions)
    .map(({ text }) => text);

/** Saves a new piece, whose text is also its ID and its title. */
export function addPiece(list: PieceList, text: string): void {
  list.save({ id: text, before: NO_CONTENT, after: { text, title: text } });
}
