import './work-dialog.css';
import { useState, useSyncExternalStore } from 'react';
import { Button } from '../controls/button.tsx';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { openScriptEditor } from '../script/open.ts';
import { downloadFile } from '../sharing/save-file.ts';
import { getFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import {
  deleteEarlierVersion,
  hasUnsavedWork,
  MAX_EARLIER_VERSIONS,
  type SavedPiece,
  savedPrograms,
  savedScenes,
  savedScripts,
} from '../store/saved-work.ts';
import { useTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';

const FILE_NAMES = { programs: 'raft.py', scripts: 'script.raft', scenes: 'scene.json' };

type WorkKind = keyof typeof FILE_NAMES;
type ListedPiece = Pick<SavedPiece, 'text' | 'title'> & Partial<SavedPiece>;

function openPiece(kind: WorkKind, { id }: ListedPiece, text: string): void {
  closeDialog();
  if (kind === 'scripts') void openScriptEditor({ kind: 'text', text });
  else for (const { openWork } of getFeatures()) openWork?.[kind]?.(text, id);
}

function getPieceKey({ id, text }: ListedPiece): string {
  return id ?? text;
}

function deletePiece(kind: WorkKind, piece: ListedPiece): void {
  if (kind === 'scripts') savedScripts.update((texts) => texts.filter((other) => other !== piece.text));
  else {
    const list = kind === 'programs' ? savedPrograms : savedScenes;
    list.update((pieces) => pieces.filter((other) => getPieceKey(other) !== getPieceKey(piece)));
  }
}

/** A script is named by its first and its last line. */
function toListedScript(text: string): ListedPiece {
  return { text, title: text.trim().replace(/\n(?:.*\n)*/, ' … ') };
}

/** Lists the programs, scripts and scenes that the user has written in this browser. */
export default function WorkDialog() {
  const { menus, dialogs, missing } = useTexts();
  const programs = useSyncExternalStore(savedPrograms.subscribe, savedPrograms.get);
  const scripts = useSyncExternalStore(savedScripts.subscribe, savedScripts.get);
  const scenes = useSyncExternalStore(savedScenes.subscribe, savedScenes.get);

  const isUnsaved = useSyncExternalStore(savedPrograms.subscribe, hasUnsavedWork);

  return (
    <ModalDialog title={menus.work}>
      <p className="window-note">{isUnsaved ? missing.notSaved : dialogs.work.about}</p>
      <PieceList kind="programs" pieces={programs} />
      <PieceList kind="scripts" pieces={scripts.map(toListedScript)} />
      <PieceList kind="scenes" pieces={scenes} />
    </ModalDialog>
  );
}

function PieceList({ kind, pieces }: { readonly kind: WorkKind; readonly pieces: readonly ListedPiece[] }) {
  const { work } = useTexts().dialogs;
  if (pieces.length === 0) return null;

  return (
    <section className="work-list" data-first>
      <h3>{work[kind]}</h3>
      <ul>
        {pieces.map((piece) => (
          <li key={getPieceKey(piece)}>
            <VersionRow kind={kind} piece={piece} version={piece} />
            <EarlierVersions kind={kind} piece={piece} />
          </li>
        ))}
      </ul>
    </section>
  );
}

interface PieceProps {
  readonly kind: WorkKind;
  readonly piece: ListedPiece;
}

function EarlierVersions({ kind, piece }: PieceProps) {
  const { work } = useTexts().dialogs;
  const { earlier = [] } = piece;
  if (earlier.length === 0) return null;

  return (
    <details>
      <summary>{work.earlier(earlier.length)}</summary>
      {earlier.length >= MAX_EARLIER_VERSIONS && (
        <p className="window-note">{work.versionLimit(MAX_EARLIER_VERSIONS)}</p>
      )}
      {earlier.map((version) => (
        <VersionRow key={version.text} kind={kind} piece={piece} version={version} />
      ))}
    </details>
  );
}

function VersionRow({ kind, piece, version }: PieceProps & { readonly version: ListedPiece }) {
  const { work } = useTexts().dialogs;
  const language = useAppState((state) => state.language);
  const [isConfirming, setIsConfirming] = useState(false);
  const { text, title, savedAtMs } = version;
  const dates = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });

  const remove = (): void => {
    if (!isConfirming) setIsConfirming(true);
    else if (version === piece) deletePiece(kind, piece);
    else deleteEarlierVersion(piece.id, text);
  };

  return (
    <div className="work-row text-buttons">
      <Button className="work-open" onClick={() => openPiece(kind, piece, text)}>
        <span>{title || work.untitled}</span> {savedAtMs !== undefined && <small>{dates.format(savedAtMs)}</small>}
      </Button>
      <Button onClick={() => downloadFile(FILE_NAMES[kind], text)}>{work.download}</Button>
      <Button onClick={remove}>{isConfirming ? work.confirmDelete : work.delete}</Button>
    </div>
  );
}
