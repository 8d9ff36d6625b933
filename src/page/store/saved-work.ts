import type { Persisted } from './persisted.ts';
import { mergeLists, persistedWork, type WorkFormat } from './persisted-work.ts';

/**
 * "Your work": what the user has written, valid or not, the latest first. Only the user deletes a piece. A script or a
 * scene has no ID: an edit replaces the text that it started from, so two tabs that edit the same one end up with one each.
 */

/** An edit that replaces more characters than this keeps the earlier text too. */
const MAX_FORGOTTEN_LENGTH = { script: 20, piece: 200 };

/** Each keystroke writes all programs with all their versions, so beyond this many a new one displaces the oldest. */
export const MAX_EARLIER_VERSIONS = 20;

export interface SavedPiece {
  readonly text: string;
  readonly title: string;
  readonly savedAtMs: number;
  /** Identifies a program or a rule through all its edits. Programs of older releases get one when they are opened. */
  readonly id?: string;
  /** For a note, the URL hash of the moment that it is about. */
  readonly link?: string;
  /** For notes, the whole draft: each note with its moment and mark, and the title. Older releases saved one text. */
  readonly draft?: { readonly notes: unknown; readonly title: unknown };
  /** A program's earlier versions, the latest first. */
  readonly earlier?: readonly SavedPiece[];
}

export function isSavedPiece(value: Partial<SavedPiece> | null): value is SavedPiece {
  return typeof value?.text === 'string' && typeof value.title === 'string' && typeof value.savedAtMs === 'number';
}

function readPieces(stored: string | null): readonly SavedPiece[] {
  const pieces = (JSON.parse(stored ?? '[]') as Partial<SavedPiece>[]).filter(isSavedPiece);
  return pieces.map(({ earlier, ...piece }) =>
    Array.isArray(earlier) ? { ...piece, earlier: earlier.filter(isSavedPiece) } : piece,
  );
}

export function getPieceKey({ id, text }: Pick<SavedPiece, 'id' | 'text'>): string {
  return id ?? text;
}

function compareByRecency(one: SavedPiece, other: SavedPiece): number {
  return other.savedAtMs - one.savedAtMs;
}

function listVersions(piece: SavedPiece): SavedPiece[] {
  return [piece, ...(piece.earlier ?? [])];
}

/**
 * Adds versions to the piece with this ID. The latest becomes its text, in whatever order the writes arrive. So if two
 * tabs edit without seeing each other, as when the storage is full, the other's text stays as an earlier version.
 */
export function withVersions(
  pieces: readonly SavedPiece[],
  id: string,
  added: readonly SavedPiece[],
  outdated: readonly string[] = [],
): readonly SavedPiece[] {
  const stored = pieces.filter((piece) => piece.id === id).flatMap(listVersions);
  const [latest, ...others] = [...added, ...stored.filter(({ text }) => !outdated.includes(text))]
    .sort(compareByRecency)
    .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index);
  if (latest === undefined) return pieces;

  const earlier = others
    .filter(({ text }) => text.trim() !== '')
    .map(({ text, title, savedAtMs }) => ({ text, title, savedAtMs }));
  return [{ ...latest, id, earlier }, ...pieces.filter((other) => other.id !== id)].sort(compareByRecency);
}

export function mergePieces(stored: readonly SavedPiece[], copy: readonly SavedPiece[]): readonly SavedPiece[] {
  let merged = stored;
  for (const piece of copy) {
    if (piece.id === undefined) merged = mergeLists(merged, [piece], getPieceKey).sort(compareByRecency);
    else merged = withVersions(merged, piece.id, listVersions(piece));
  }
  return merged;
}

const PIECES: WorkFormat<readonly SavedPiece[]> = { read: readPieces, write: JSON.stringify, merge: mergePieces };

export const savedPrograms = persistedWork('programs', PIECES);

/** The user's own scenes. The text of one is its scenario file. */
export const savedScenes = persistedWork('scenes', PIECES);

export const savedRules = persistedWork('typedRules', PIECES);

/** The playlists that a copy has replaced, or that were cleared. The text of one is its file. */
export const savedPlaylists = persistedWork('formerPlaylists', PIECES);

/** Drafts of links, each with all its notes. One is saved on every keystroke, and removed when its link is copied. */
export const savedNotes = persistedWork('unsentNotes', PIECES);

export const savedScripts = persistedWork<readonly string[]>('scripts', {
  read: (stored) => (JSON.parse(stored ?? '[]') as unknown[]).filter((text) => typeof text === 'string'),
  write: JSON.stringify,
  merge: mergeLists,
});

/** Returns the one replacement that turns a text into another. */
export function findChange(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from++;
  let kept = 0;
  while (from + kept < shorter && before.at(-1 - kept) === after.at(-1 - kept)) kept++;
  return { from, to: before.length - kept, insert: after.slice(from, after.length - kept) };
}

/** Returns the saved texts that an edit takes the place of. */
export function listSupersededTexts(
  text: string,
  before: string,
  maxForgottenLength = MAX_FORGOTTEN_LENGTH.piece,
): string[] {
  const { from, to } = findChange(before, text);
  return to - from > maxForgottenLength ? [text] : [text, before];
}

export function saveScript(text: string, before: string): void {
  const outdated = listSupersededTexts(text, before, MAX_FORGOTTEN_LENGTH.script);
  savedScripts.update((saved) => {
    const texts = [text, ...saved.filter((other) => !outdated.includes(other))];
    return texts.filter((other) => other.trim() !== '');
  });
}

/** Saves a piece that has no ID. `before` is the text that was edited, or empty if this is a new piece. */
export function savePiece(
  list: Persisted<readonly SavedPiece[]>,
  piece: Omit<SavedPiece, 'savedAtMs'>,
  before: string,
): void {
  const { text } = piece;
  if (text.trim() === '') return;

  const savedAtMs = Date.now();
  list.update((saved) => {
    // Arriving at another saved piece is no edit of the one before.
    const isKnown = saved.some((other) => other.text === text);
    const outdated = isKnown ? [text] : listSupersededTexts(text, before);
    return [{ ...piece, savedAtMs }, ...saved.filter((other) => !outdated.includes(other.text))];
  });
}

export function deleteEarlierVersion(
  list: Persisted<readonly SavedPiece[]>,
  id: string | undefined,
  text: string,
): void {
  const withoutVersion = ({ earlier = [], ...piece }: SavedPiece): SavedPiece => ({
    ...piece,
    earlier: earlier.filter((version) => version.text !== text),
  });
  list.update((pieces) => pieces.map((piece) => (piece.id === id ? withoutVersion(piece) : piece)));
}
