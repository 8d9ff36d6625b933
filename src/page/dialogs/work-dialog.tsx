import './work-dialog.css';
import { useState, useSyncExternalStore } from 'react';
import { Button } from '../controls/button.tsx';
import { ModalDialog, ValidationErrorList } from '../controls/modal-dialog.tsx';
import { openScriptEditor } from '../script/open.ts';
import { OpenFileButton } from '../sharing/open-file-button.tsx';
import { openKeptLink } from '../sharing/open-history.ts';
import { openShareAtNote } from '../sharing/open-share.ts';
import { downloadFile } from '../sharing/save-file.ts';
import { resumeDraft } from '../sharing/share-draft.ts';
import { downloadWorkFile } from '../sharing/work-file.ts';
import { getFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { hasUnsavedWork, subscribeToUnsavedWork } from '../store/persisted-work.ts';
import {
  isBlankVersion,
  listVersions,
  mergePieces,
  type PieceVersion,
  type SavedPiece,
  withVersions,
} from '../store/pieces.ts';
import {
  MAX_EARLIER_VERSIONS,
  savedNotes,
  savedPlaylists,
  savedPrograms,
  savedRules,
  savedScenes,
  savedScripts,
} from '../store/saved-work.ts';
import { appStore } from '../store/store.ts';
import { useFeatureTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { closeRoute } from '../store/view/route.ts';
import { getDialogTexts } from './texts/index.ts';

const KINDS = {
  programs: { list: savedPrograms, fileName: 'raft.py' },
  scripts: { list: savedScripts, fileName: 'script.raft' },
  scenes: { list: savedScenes, fileName: 'scene.json' },
  rules: { list: savedRules, fileName: 'rule.txt' },
  playlists: { list: savedPlaylists, fileName: 'lecture-backup.raftlight.json' },
  notes: { list: savedNotes, fileName: 'note.txt' },
};

type WorkKind = keyof typeof KINDS;

/** Reopens the run that a draft is about, with the draft in *Share*. */
async function resumeNotes(id: string, version: PieceVersion): Promise<void> {
  const { link = location.hash } = version;
  closeRoute();
  if (link !== location.hash && !(await openKeptLink(link))) return;
  resumeDraft(id, version);
  openShareAtNote();
}

function openVersion(kind: WorkKind, id: string, version: PieceVersion): void {
  closeDialog();
  if (kind === 'scripts') void openScriptEditor({ kind: 'saved', id, text: version.text });
  else if (kind === 'notes') void resumeNotes(id, version);
  else for (const { openWork } of getFeatures()) openWork?.[kind]?.(version.text, id);
}

async function downloadVersion(kind: WorkKind, text: string): Promise<void> {
  const { fileName } = KINDS[kind];
  if (kind !== 'playlists') {
    downloadFile(fileName, text);
    return;
  }

  const problem = await downloadWorkFile(fileName, text);
  if (problem !== null) appStore.getState().setNotice({ kind: 'problem', text: problem });
}

/** Returns the versions that are worth a row: each text once, and a blank one only if there is no other. */
function listShownVersions(piece: SavedPiece): PieceVersion[] {
  const written = listVersions(piece).filter((version) => !isBlankVersion(version));
  const distinct = written.filter(({ text }, index) => index === 0 || text !== written[0]?.text);
  return distinct.length === 0 ? [piece] : distinct;
}

interface Row<Item> {
  readonly item: Item;
  readonly isDeleted: boolean;
  /** Deletes the item, or restores it if it is deleted. */
  readonly toggle: () => void;
}

/**
 * Returns the rows of a list of saved work. A deleted item keeps its row while the dialog is open, so that it can come
 * back and no other row moves under the pointer. `remove` returns the function that brings its item back.
 */
function useRows<Item>(
  items: readonly Item[],
  getKey: (item: Item) => string,
  remove: (item: Item) => () => void,
): Row<Item>[] {
  const [deleted, setDeleted] = useState<readonly { item: Item; index: number; undo: () => void }[]>([]);

  const keys = new Set(items.map(getKey));
  const missing = deleted.filter(({ item }) => !keys.has(getKey(item))).sort((a, b) => a.index - b.index);
  const listed = [...items];
  for (const { item, index } of missing) listed.splice(index, 0, item);

  return listed.map((item, index) => {
    const undo = missing.find((entry) => entry.item === item)?.undo;
    const toggle = undo ?? (() => setDeleted([...missing, { item, index, undo: remove(item) }]));
    return { item, isDeleted: undo !== undefined, toggle };
  });
}

/** Lists what the user has written in this browser. */
export default function WorkDialog() {
  const { menus, dialogs, missing } = useFeatureTexts(getDialogTexts);
  const isUnsaved = useSyncExternalStore(subscribeToUnsavedWork, hasUnsavedWork);
  const [problems, setProblems] = useState<readonly string[]>([]);
  const saveAll = async (): Promise<void> => {
    const problem = await downloadWorkFile();
    setProblems(problem === null ? [] : [problem]);
  };

  return (
    <ModalDialog title={menus.work}>
      <p className="window-note">{isUnsaved ? missing.notSaved : dialogs.work.about}</p>
      {(Object.keys(KINDS) as WorkKind[]).map((kind) => (
        <PieceList key={kind} kind={kind} />
      ))}
      <div className="live-buttons work-file">
        <Button variant="secondary" onClick={() => void saveAll()}>
          {missing.saveWork}
        </Button>
        <OpenFileButton className="quiet" onProblem={(problem) => setProblems([problem])} />
      </div>
      <p className="window-note">{dialogs.work.aboutFile}</p>
      <ValidationErrorList problems={problems} />
    </ModalDialog>
  );
}

function PieceList({ kind }: { readonly kind: WorkKind }) {
  const { work } = useFeatureTexts(getDialogTexts).dialogs;
  const { list } = KINDS[kind];
  const remove = (piece: SavedPiece): (() => void) => {
    list.update((pieces) => pieces.filter(({ id }) => id !== piece.id));
    return () => list.update((pieces) => mergePieces(pieces, [piece]));
  };
  const rows = useRows(useSyncExternalStore(list.subscribe, list.get), ({ id }) => id, remove);
  if (rows.length === 0) return null;

  return (
    <section className="work-list" data-first>
      <h3>{work[kind]}</h3>
      <ul>
        {rows.map(({ item: piece, ...row }) => {
          const [latest = piece, ...earlier] = listShownVersions(piece);
          return (
            <li key={piece.id}>
              <VersionRow kind={kind} id={piece.id} row={{ ...row, item: latest }} />
              {!row.isDeleted && <EarlierVersions kind={kind} id={piece.id} versions={earlier} />}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

interface PieceProps {
  readonly kind: WorkKind;
  readonly id: string;
}

function EarlierVersions({ kind, id, versions }: PieceProps & { readonly versions: readonly PieceVersion[] }) {
  const { work } = useFeatureTexts(getDialogTexts).dialogs;
  const { list } = KINDS[kind];
  const remove = (version: PieceVersion): (() => void) => {
    list.update((pieces) => withVersions(pieces, id, [], version));
    return () => list.update((pieces) => withVersions(pieces, id, [version]));
  };
  const rows = useRows(versions, ({ text }) => text, remove);
  if (rows.length === 0) return null;

  const isAtLimit = kind === 'programs' && rows.length >= MAX_EARLIER_VERSIONS;
  return (
    <details>
      <summary>{work.earlier(versions.length)}</summary>
      {isAtLimit && <p className="window-note">{work.versionLimit(MAX_EARLIER_VERSIONS)}</p>}
      {rows.map((row) => (
        <VersionRow key={row.item.text} kind={kind} id={id} row={row} />
      ))}
    </details>
  );
}

function VersionRow({ kind, id, row: { item, isDeleted, toggle } }: PieceProps & { readonly row: Row<PieceVersion> }) {
  const { work } = useFeatureTexts(getDialogTexts).dialogs;
  const language = useAppState((state) => state.language);
  const { text, title, savedAtMs } = item;
  const dates = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });

  return (
    <div className="work-row text-buttons">
      <Button className="work-open" disabled={isDeleted} onClick={() => openVersion(kind, id, item)}>
        <span>{isDeleted ? <del>{title || work.untitled}</del> : title || work.untitled}</span>{' '}
        {savedAtMs > 0 && <small>{dates.format(savedAtMs)}</small>}
      </Button>
      <Button onClick={() => void downloadVersion(kind, text)}>{work.download}</Button>
      {/* The second click of a double click would undo the first. */}
      <Button onClick={({ detail }) => detail < 2 && toggle()}>{isDeleted ? work.undo : work.delete}</Button>
    </div>
  );
}
