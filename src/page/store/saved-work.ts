import { getPageSignal } from '#scheduler/page-lifetime.ts';
import { getTexts } from '#texts/index.ts';
import { type Persisted, persistedValue, retryFailedWrites } from './persisted.ts';
import { appStore } from './store.ts';
import { openDialog } from './view/open-dialog.ts';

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
  /** Identifies a program through all its edits. Those of older releases get one when they are opened. */
  readonly id?: string;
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

export const savedPrograms = persistedValue('programs', readPieces, JSON.stringify);

/** The text of a scene is its scenario file. */
export const savedScenes = persistedValue('scenes', readPieces, JSON.stringify);

export const savedScripts = persistedValue<readonly string[]>(
  'scripts',
  (stored) => (JSON.parse(stored ?? '[]') as unknown[]).filter((text) => typeof text === 'string'),
  (texts) => JSON.stringify(texts),
);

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
  reportUnsavedWork();
}

/** Saves a piece that has no ID. `before` is the text that was edited, or empty if this is a new piece. */
export function savePiece(
  list: Persisted<readonly SavedPiece[]>,
  { text, title }: Omit<SavedPiece, 'savedAtMs'>,
  before: string,
): void {
  if (text.trim() === '') return;

  const savedAtMs = Date.now();
  list.update((saved) => {
    // Arriving at another saved piece is no edit of the one before.
    const isKnown = saved.some((other) => other.text === text);
    const outdated = isKnown ? [text] : listSupersededTexts(text, before);
    return [{ text, title, savedAtMs }, ...saved.filter((other) => !outdated.includes(other.text))];
  });
  reportUnsavedWork();
}

export function deleteEarlierVersion(programId: string | undefined, text: string): void {
  const withoutVersion = ({ earlier = [], ...piece }: SavedPiece): SavedPiece => ({
    ...piece,
    earlier: earlier.filter((version) => version.text !== text),
  });
  savedPrograms.update((pieces) => pieces.map((piece) => (piece.id === programId ? withoutVersion(piece) : piece)));
}

export function hasUnsavedWork(): boolean {
  return [savedScripts, savedPrograms, savedScenes].some(({ isStored }) => !isStored());
}

function confirmLeaving(event: BeforeUnloadEvent): void {
  retryFailedWrites();
  if (!hasUnsavedWork()) return;

  event.preventDefault();
  // oxlint-disable-next-line typescript/no-deprecated -- Before version 119, Chrome ignores `preventDefault` here.
  event.returnValue = true;
}

export function reportUnsavedWork(): void {
  if (!hasUnsavedWork()) return;

  const { language, setNotice } = appStore.getState();
  const { menus, missing } = getTexts(language);
  const action = { label: menus.work, run: () => openDialog({ kind: 'work' }) };
  setNotice({ kind: 'problem', text: missing.notSaved, action, holds: hasUnsavedWork });
  addEventListener('beforeunload', confirmLeaving, { signal: getPageSignal() });
}
