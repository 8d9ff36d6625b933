import { isDeepEqual } from '#base/deep-equal.ts';
import { findChange } from '#base/find-change.ts';
import { weakMemoize } from '#base/memoize.ts';
import type { Persisted } from './persisted.ts';
import { mergeLists, persistedWork } from './persisted-work.ts';
import {
  isBlankVersion,
  isPieceVersion,
  mergePieces,
  type PieceContent,
  readPieces,
  type SavedPiece,
  withVersions,
} from './pieces.ts';
import type { RecordChange, RecordKind } from './types.ts';

/** The lists of *Your work*: what the user has written, valid or not, the latest first. Only the user deletes a piece. */

/** Each keystroke writes all programs with all their versions, so beyond this many a new one displaces the oldest. */
export const MAX_EARLIER_VERSIONS = 20;

/** The `before` of an edit that starts from no text, and so keeps whatever is stored as an earlier version. */
export const NO_CONTENT: PieceContent = { text: '', title: '' };

type PieceStorage = Omit<Persisted<readonly SavedPiece[]>, 'getStored'>;

export interface PieceList extends PieceStorage, RecordKind<PieceContent> {
  readonly find: (id: string) => SavedPiece | undefined;
}

interface ListOptions {
  /** An edit that replaces more characters than this keeps the text before it as an earlier version. */
  readonly maxForgottenLength?: number;
  /** Whether a piece without any text stays in the list. */
  readonly keepsBlank?: boolean;
}

const getPieces = weakMemoize(readPieces);

/** Stores pieces under a name. An item that this version cannot read is written back unchanged. */
function createStorage(name: string): PieceStorage {
  const editItems = (items: readonly unknown[], edit: Parameters<PieceStorage['update']>[0]): unknown[] => [
    ...edit(getPieces(items)),
    ...items.filter((item) => !isPieceVersion(item)),
  ];
  const storage = persistedWork<readonly unknown[]>(name, {
    read: (text) => (JSON.parse(text ?? '[]') as unknown[]).filter((item) => item !== null),
    write: JSON.stringify,
    merge: (stored, copy) =>
      editItems(mergeLists(copy, stored, JSON.stringify), () => mergePieces(getPieces(stored), getPieces(copy))),
  });
  return {
    ...storage,
    get: () => getPieces(storage.get()),
    update: (edit) => storage.update((items) => editItems(items, edit)),
  };
}

function createList(storage: PieceStorage, { maxForgottenLength = 200, keepsBlank }: ListOptions = {}): PieceList {
  const find = (id: string): SavedPiece | undefined => storage.get().find((piece) => piece.id === id);
  const isKept = (piece: SavedPiece): boolean => keepsBlank || !isBlankVersion(piece) || Boolean(piece.earlier?.length);

  const save = ({ id, before, after }: RecordChange<PieceContent>): void => {
    const stored = find(id);
    if (isDeepEqual({ ...stored, ...after }, stored)) return;

    const { from, to } = findChange(before.text, after.text);
    const isSmallEdit = stored?.text === before.text && to - from <= maxForgottenLength;
    const superseded = isSmallEdit || stored?.text === after.text ? stored : undefined;
    // An edit is later than the text that its author saw, even if the clock was set back.
    const savedAtMs = Math.max(Date.now(), (stored?.savedAtMs ?? 0) + 1);
    storage.update((pieces) => withVersions(pieces, id, [{ ...after, savedAtMs }], superseded).filter(isKept));
  };

  // The undone text stays as an earlier version, since redo does not last.
  const revert = ({ id, before, after }: RecordChange<PieceContent>): void => {
    if (find(id)?.text === after.text) save({ id, before: NO_CONTENT, after: before });
  };
  return { ...storage, find, save, revert };
}

/** Returns a script as a piece's content. It is named by its first and its last line. */
export function toScriptContent(text: string): PieceContent {
  return { text, title: text.trim().replace(/\n(?:.*\n)*/, ' … ') };
}

/**
 * Releases up to 0.16.0 store scripts as bare texts, and would erase anything else under that name. Their texts are
 * listed after the pieces, and each stays where it is until it is edited or deleted.
 */
function createScriptStorage(): PieceStorage {
  const pieces = createStorage('scriptPieces');
  const texts = persistedWork<readonly string[]>('scripts', {
    read: (stored) => (JSON.parse(stored ?? '[]') as unknown[]).filter((text) => typeof text === 'string'),
    write: JSON.stringify,
    merge: mergeLists,
  });
  const toPieces = weakMemoize((bare: readonly string[]) =>
    readPieces(bare.map((text) => ({ ...toScriptContent(text), savedAtMs: 0 }))),
  );
  const listAll = weakMemoize((own: readonly SavedPiece[]) =>
    weakMemoize((bare: readonly SavedPiece[]) => {
      // A file of work can bring back a text that has been edited since. It is then an earlier version.
      const returned = bare.filter(({ id }) => own.some((piece) => piece.id === id));
      return [...mergePieces(own, returned), ...bare.filter((piece) => !returned.includes(piece))];
    }),
  );

  const update: PieceStorage['update'] = (edit) => {
    const bare = toPieces(texts.get());
    const edited = edit(listAll(pieces.get())(bare));
    pieces.update((own) => edit(listAll(own)(bare)).filter((piece) => !bare.includes(piece)));

    const isDeleted = ({ id }: SavedPiece): boolean => edited.every((piece) => piece.id !== id);
    const gone = bare.filter((piece) => isDeleted(piece) || (pieces.isStored() && !edited.includes(piece)));
    if (gone.length > 0) texts.update((all) => all.filter((text) => gone.every((piece) => piece.text !== text)));
  };
  return {
    get: () => listAll(pieces.get())(toPieces(texts.get())),
    update,
    isStored: pieces.isStored,
    subscribe: (listener) => {
      const stops = [pieces.subscribe(listener), texts.subscribe(listener)];
      return () => {
        for (const stop of stops) stop();
      };
    },
  };
}

export const savedPrograms = createList(createStorage('programs'), { keepsBlank: true });

export const savedScripts = createList(createScriptStorage(), { maxForgottenLength: 20 });

/** The user's own scenes. The text of one is its scenario file. */
export const savedScenes = createList(createStorage('scenes'));

export const savedRules = createList(createStorage('typedRules'));

/** The lectures and items that were deleted or overwritten. The text of one is its backup. */
export const savedPlaylists = createList(createStorage('formerPlaylists'));

/** Drafts of links, each with all its notes. One is saved on every keystroke, and removed when its link is copied. */
export const savedNotes = createList(createStorage('unsentNotes'));
