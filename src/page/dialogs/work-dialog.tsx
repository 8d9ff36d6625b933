import './work-dialog.css';
import { useState, useSyncExternalStore } from 'react';
import { Button } from '../controls/button.tsx';
import { ModalDialog, ValidationErrorList } from '../controls/modal-dialog.tsx';
import { openScriptEditor } from '../script/open.ts';
import { OpenFileButton } from '../sharing/open-file-button.tsx';
import { openShareAtNote } from '../sharing/open-share.ts';
import { downloadFile } from '../sharing/save-file.ts';
import { resumeDraft } from '../sharing/share-draft.ts';
import { openKeptLink } from '../sharing/url-sync.ts';
import { downloadWorkFile } from '../sharing/work-file.ts';
import { getFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { hasUnsavedWork, subscribeToUnsavedWork } from '../store/persisted-work.ts';
import {
  deleteEarlierVersion,
  getPieceKey,
  MAX_EARLIER_VERSIONS,
  mergePieces,
  type SavedPiece,
  savedNotes,
  savedPlaylists,
  savedPrograms,
  savedRules,
  savedScenes,
  savedScripts,
} from '../store/saved-work.ts';
import { useFeatureTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeRoute } from '../store/view/route.ts';
import { getDialogTexts } from './texts/index.ts';

const FILE_NAMES = {
  programs: 'raft.py',
  scripts: 'script.raft',
  scenes: 'scene.json',
  rules: 'rule.txt',
  playlists: 'lecture.raftlight.json',
  notes: 'note.txt',
};
const PIECE_LISTS = {
  programs: savedPrograms,
  scenes: savedScenes,
  rules: savedRules,
  playlists: savedPlaylists,
  notes: savedNotes,
};

type WorkKind = keyof typeof FILE_NAMES;
type ListedPiece = Pick<SavedPiece, 'text' | 'title'> & Partial<SavedPiece>;

/** Deletes a piece, and returns the function that brings it back. */
type Remove = (piece: ListedPiece) => () => void;

/** Reopens the run that a draft is about, with the draft in *Share*. */
async function resumeNotes({ link = location.hash, ...piece }: ListedPiece): Promise<void> {
  closeRoute();
  if (link !== location.hash && !(await openKeptLink(link))) return;
  resumeDraft(piece);
  openShareAtNote();
}

function openPiece(kind: WorkKind, piece: ListedPiece, text: string): void {
  closeDialog();
  if (kind === 'scripts') void openScriptEditor({ kind: 'text', text });
  else if (kind === 'notes') void resumeNotes(piece);
  else for (const { openWork } of getFeatures()) openWork?.[kind]?.(text, piece.id);
}

const removeScript: Remove = ({ text }) => {
  const later = savedScripts.get().slice(savedScripts.get().indexOf(text) + 1);
  savedScripts.update((texts) => texts.filter((other) => other !== text));
  return () =>
    savedScripts.update((texts) => {
      const others = texts.filter((other) => other !== text);
      const next = others.findIndex((other) => later.includes(other));
      return others.toSpliced(next < 0 ? others.length : next, 0, text);
    });
};

function removePiece(kind: WorkKind, piece: ListedPiece): () => void {
  if (kind === 'scripts') return removeScript(piece);

  const list = PIECE_LISTS[kind];
  const isThis = (other: SavedPiece): boolean => getPieceKey(other) === getPieceKey(piece);
  const removed = list.get().filter(isThis);
  list.update((pieces) => pieces.filter((other) => !isThis(other)));
  return () => list.update((pieces) => mergePieces(pieces, removed));
}

function removeVersion(kind: keyof typeof PIECE_LISTS, { id, earlier = [] }: ListedPiece, text: string): () => void {
  const list = PIECE_LISTS[kind];
  const removed = earlier
    .filter((version) => version.text === text)
    .map((version) => ({ ...version, ...(id && { id }) }));
  deleteEarlierVersion(list, id, text);
  return () => list.update((pieces) => mergePieces(pieces, removed));
}

/** A script is named by its first and its last line. */
function toListedScript(text: string): ListedPiece {
  return { text, title: text.trim().replace(/\n(?:.*\n)*/, ' … ') };
}

interface Row {
  readonly piece: ListedPiece;
  readonly isDeleted: boolean;
  /** Deletes the piece, or undoes that. */
  readonly toggle: () => void;
}

/**
 * Returns the rows of a list of saved work. A deleted piece keeps its row while the dialog is open, so that it can come
 * back and no other row moves under the pointer.
 */
function useRows(pieces: readonly ListedPiece[], remove: Remove): Row[] {
  const [deleted, setDeleted] = useState<readonly { piece: ListedPiece; index: number; undo: () => void }[]>([]);

  const keys = new Set(pieces.map(getPieceKey));
  const missing = deleted.filter(({ piece }) => !keys.has(getPieceKey(piece))).sort((a, b) => a.index - b.index);
  const listed = [...pieces];
  for (const { piece, index } of missing) listed.splice(index, 0, piece);

  return listed.map((piece, index) => {
    const undo = missing.find((entry) => entry.piece === piece)?.undo;
    const toggle = undo ?? (() => setDeleted([...missing, { piece, index, undo: remove(piece) }]));
    return { piece, isDeleted: undo !== undefined, toggle };
  });
}

/** Lists what the user has written in this browser. */
export default function WorkDialog() {
  const { menus, dialogs, missing } = useFeatureTexts(getDialogTexts);
  const programs = useSyncExternalStore(savedPrograms.subscribe, savedPrograms.get);
  const scripts = useSyncExternalStore(savedScripts.subscribe, savedScripts.get);
  const scenes = useSyncExternalStore(savedScenes.subscribe, savedScenes.get);
  const rules = useSyncExternalStore(savedRules.subscribe, savedRules.get);
  const playlists = useSyncExternalStore(savedPlaylists.subscribe, savedPlaylists.get);
  const notes = useSyncExternalStore(savedNotes.subscribe, savedNotes.get);
  const isUnsaved = useSyncExternalStore(subscribeToUnsavedWork, hasUnsavedWork);
  const [problems, setProblems] = useState<readonly string[]>([]);

  return (
    <ModalDialog title={menus.work}>
      <p className="window-note">{isUnsaved ? missing.notSaved : dialogs.work.about}</p>
      <PieceList kind="programs" pieces={programs} />
      <PieceList kind="scripts" pieces={scripts.map(toListedScript)} />
      <PieceList kind="scenes" pieces={scenes} />
      <PieceList kind="rules" pieces={rules} />
      <PieceList kind="playlists" pieces={playlists} />
      <PieceList kind="notes" pieces={notes} />
      <div className="live-buttons work-file">
        <Button variant="secondary" onClick={downloadWorkFile}>
          {missing.saveWork}
        </Button>
        <OpenFileButton className="quiet" onProblem={(problem) => setProblems([problem])} />
      </div>
      <p className="window-note">{dialogs.work.aboutFile}</p>
      <ValidationErrorList problems={problems} />
    </ModalDialog>
  );
}

function PieceList({ kind, pieces }: { readonly kind: WorkKind; readonly pieces: readonly ListedPiece[] }) {
  const { work } = useFeatureTexts(getDialogTexts).dialogs;
  const rows = useRows(pieces, (piece) => removePiece(kind, piece));
  if (rows.length === 0) return null;

  return (
    <section className="work-list" data-first>
      <h3>{work[kind]}</h3>
      <ul>
        {rows.map((row) => (
          <li key={getPieceKey(row.piece)}>
            <VersionRow kind={kind} owner={row.piece} row={row} />
            {kind !== 'scripts' && !row.isDeleted && <EarlierVersions kind={kind} piece={row.piece} />}
          </li>
        ))}
      </ul>
    </section>
  );
}

function EarlierVersions({ kind, piece }: { readonly kind: keyof typeof PIECE_LISTS; readonly piece: ListedPiece }) {
  const { work } = useFeatureTexts(getDialogTexts).dialogs;
  const { earlier = [] } = piece;
  const rows = useRows(earlier, ({ text }) => removeVersion(kind, piece, text));
  if (rows.length === 0) return null;

  return (
    <details>
      <summary>{work.earlier(earlier.length)}</summary>
      {rows.length >= MAX_EARLIER_VERSIONS && <p className="window-note">{work.versionLimit(MAX_EARLIER_VERSIONS)}</p>}
      {rows.map((row) => (
        <VersionRow key={row.piece.text} kind={kind} owner={piece} row={row} />
      ))}
    </details>
  );
}

interface VersionRowProps {
  readonly kind: WorkKind;
  /** The piece whose text or earlier version the row shows. */
  readonly owner: ListedPiece;
  readonly row: Row;
}

function VersionRow({ kind, owner, row: { piece, isDeleted, toggle } }: VersionRowProps) {
  const { work } = useFeatureTexts(getDialogTexts).dialogs;
  const language = useAppState((state) => state.language);
  const { text, title, savedAtMs } = piece;
  const dates = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });
  const date = savedAtMs === undefined ? undefined : dates.format(savedAtMs);

  return (
    <div className="work-row text-buttons">
      <Button className="work-open" disabled={isDeleted} onClick={() => openPiece(kind, owner, text)}>
        <span>{isDeleted ? <del>{title || work.untitled}</del> : title || work.untitled}</span>{' '}
        {date !== undefined && <small>{date}</small>}
      </Button>
      <Button onClick={() => downloadFile(FILE_NAMES[kind], text)}>{work.download}</Button>
      {/* The second click of a double click would undo the first. */}
      <Button onClick={({ detail }) => detail < 2 && toggle()}>{isDeleted ? work.undo : work.delete}</Button>
    </div>
  );
}
