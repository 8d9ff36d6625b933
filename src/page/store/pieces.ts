import { hash64 } from '#base/hash.ts';
import { omit } from '#base/omit.ts';

/** A piece of *Your work* is a text with an ID and earlier versions. These functions change nothing. */

export interface PieceContent {
  readonly text: string;
  readonly title: string;
  /** For a program, the code that was running at the last edit. An exercise reopens with it if the text is invalid. */
  readonly ranText?: string | undefined;
  /** For a link's draft, the URL hash of the moment that it is about. */
  readonly link?: string;
  /** For a link's draft, each note with its moment and mark, and the title. Older releases saved one text. */
  readonly draft?: { readonly notes: unknown; readonly title: unknown };
}

export interface PieceVersion extends PieceContent {
  /** 0 if unknown. */
  readonly savedAtMs: number;
}

export interface SavedPiece extends PieceVersion {
  readonly id: string;
  /** The latest first. */
  readonly earlier?: readonly PieceVersion[];
}

export function isPieceVersion(value: unknown): value is PieceVersion & Partial<SavedPiece> {
  const { text, title, savedAtMs } = Object(value) as Partial<PieceVersion>;
  return typeof text === 'string' && typeof title === 'string' && typeof savedAtMs === 'number';
}

/** Returns the pieces among stored values. One from an older release has no ID, and gets the same in every tab. */
export function readPieces(stored: readonly unknown[]): readonly SavedPiece[] {
  return stored.filter(isPieceVersion).map(({ id, earlier, ...version }) => {
    const piece = { ...version, id: id ?? hash64(`${version.savedAtMs} ${version.text}`) };
    return Array.isArray(earlier) ? { ...piece, earlier: earlier.filter(isPieceVersion) } : piece;
  });
}

/** Returns a piece's versions, the latest first. */
export function listVersions(piece: SavedPiece): PieceVersion[] {
  return [omit(piece, 'id', 'earlier'), ...(piece.earlier ?? [])];
}

export function isBlankVersion({ text }: PieceContent): boolean {
  return text.trim() === '';
}

function isSameVersion(one: PieceVersion, other: PieceVersion | undefined): boolean {
  return one.savedAtMs === other?.savedAtMs && one.text === other.text;
}

function compareByRecency(one: PieceVersion, other: PieceVersion): number {
  return other.savedAtMs - one.savedAtMs;
}

/**
 * Adds versions to the piece with this ID, and removes one. The latest becomes its text, in whatever order the writes
 * arrive. So if two tabs edit without seeing each other, as when the storage is full, both texts stay.
 */
export function withVersions(
  pieces: readonly SavedPiece[],
  id: string,
  added: readonly PieceVersion[],
  removed?: PieceVersion,
): readonly SavedPiece[] {
  const stored = pieces.filter((piece) => piece.id === id).flatMap(listVersions);
  const otherPieces = pieces.filter((piece) => piece.id !== id);
  const kept = stored.filter((version) => !isSameVersion(version, removed));
  const [latest, ...older] = [...added, ...kept].sort(compareByRecency);
  if (latest === undefined) return otherPieces;

  // An earlier version stays even if the latest has its text, since typing may only be passing through it.
  const earlier = older
    .filter((version) => !isBlankVersion(version) && !isSameVersion(version, latest))
    .filter(({ text }, index, all) => all.findIndex((other) => other.text === text) === index)
    .map((version) => omit(version, 'ranText'));
  return [{ ...latest, id, earlier }, ...otherPieces].sort(compareByRecency);
}

export function mergePieces(stored: readonly SavedPiece[], copy: readonly SavedPiece[]): readonly SavedPiece[] {
  return copy.reduceRight((merged, piece) => withVersions(merged, piece.id, listVersions(piece)), stored);
}
