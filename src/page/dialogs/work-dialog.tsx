import './work-dialog.css';
import { useState, useSyncExternalStore } from 'react';
import { Button } from '../controls/button.tsx';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { openSavedScript } from '../script/open.ts';
import { downloadFile } from '../sharing/save-file.ts';
import { getFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { hasUnsavedWork, type SavedPiece, savedPrograms, savedScenes, savedScripts } from '../store/saved-work.ts';
import { useTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';

const FILE_NAMES = { programs: 'raft.py', scripts: 'script.raft', scenes: 'scene.json' };

type WorkKind = keyof typeof FILE_NAMES;
type ListedPiece = Pick<SavedPiece, 'text' | 'title'> & Partial<SavedPiece>;

function openPiece(kind: WorkKind, text: string): void {
  closeDialog();
  if (kind === 'scripts') void openSavedScript(text);
  else for (const { openWork } of getFeatures()) openWork?.[kind]?.(text);
}

/** Writes all lists, since the room that this frees may let an unsaved one through. */
function deletePiece(text: string): void {
  savedScripts.update((texts) => texts.filter((other) => other !== text));
  for (const list of [savedScenes, savedPrograms])
    list.update((pieces) => pieces.filter((other) => other.text !== text));
}

/** A script is named by its first and its last line. */
function toListedScript(text: string): ListedPiece {
  return { text, title: text.trim().replace(/\n(?:.*\n)*/, ' … ') };
}

/** Lists the programs, scripts and scenes that the user has written in this browser. */
export default function WorkDialog() {
  const { menus, dialogs } = useTexts();
  const programs = useSyncExternalStore(savedPrograms.subscribe, savedPrograms.get);
  const scripts = useSyncExternalStore(savedScripts.subscribe, savedScripts.get);
  const scenes = useSyncExternalStore(savedScenes.subscribe, savedScenes.get);

  return (
    <ModalDialog title={menus.work}>
      <p className="window-note">{hasUnsavedWork() ? dialogs.work.notSaved : dialogs.work.about}</p>
      <PieceList kind="programs" pieces={programs} />
      <PieceList kind="scripts" pieces={scripts.map(toListedScript)} />
      <PieceList kind="scenes" pieces={scenes} />
    </ModalDialog>
  );
}

function PieceList({ kind, pieces }: { readonly kind: WorkKind; readonly pieces: readonly ListedPiece[] }) {
  const { work } = useTexts().dialogs;
  const language = useAppState((state) => state.language);
  const [textToDelete, askToDelete] = useState<string | null>(null);
  if (pieces.length === 0) return null;

  const dates = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <section className="work-list" data-first>
      <h3>{work[kind]}</h3>
      <ul>
        {pieces.map(({ text, title, savedAtMs }) => (
          <li key={text}>
            <Button className="work-open" onClick={() => openPiece(kind, text)}>
              <span>{title || work.untitled}</span>{' '}
              {savedAtMs !== undefined && <small>{dates.format(savedAtMs)}</small>}
            </Button>
            <Button onClick={() => downloadFile(FILE_NAMES[kind], text)}>{work.download}</Button>
            <Button onClick={() => (textToDelete === text ? deletePiece(text) : askToDelete(text))}>
              {textToDelete === text ? work.confirmDelete : work.delete}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
