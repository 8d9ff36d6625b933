import './editor.css';
import { LIBRARY, type ListedScene } from 'virtual:library';
import { type MouseEvent, useState, useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { useLibrarySearch } from '#page/search/use-search.ts';
import { useFeatureTexts, useSceneTextLocalizer } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import { MAX_LECTURE_ITEMS, NAMED_PLAYLISTS, type Playlist, type PlaylistItem } from '#scenario/library/playlist.ts';
import { ItemPicture } from '../item-picture.tsx';
import { useLectureSummary } from '../lecture-names.ts';
import { lectureStore, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { addItem, getInsertionIndex } from './item-edits.ts';
import { getEditedLecture } from './lecture-changes.ts';

const findScene = ({ id }: { readonly id: string }) => LIBRARY.find((scene) => scene.id === id) ?? [];

/** The library's scenes. Those of the 45-minute lecture are the usual choice, and so come first. */
const ALL_SCENES = [...new Set([...NAMED_PLAYLISTS['short-lecture'].flatMap(findScene), ...LIBRARY])];

/** Adds scenes of the library to the open lecture, one click each. */
export default function LibraryDialog() {
  const { author, lectures, palette } = useFeatureTexts(getLectureTexts);
  const lecture = useSyncExternalStore(lectureStore.subscribe, getEditedLecture);
  const list = lecture === undefined ? [] : toLecture(lecture).list;
  const summary = useLectureSummary(list);
  // Each scene follows the one added before it, even if that is still loading and not yet the open item.
  const [laterCount] = useState(() => list.length - getInsertionIndex());
  const [query, setQuery] = useState('');
  const results = useLibrarySearch(query, 'scene');
  const scenes = query.trim() === '' ? ALL_SCENES : (results?.entries.flatMap(findScene) ?? []);

  return (
    <ModalDialog title={author.add.library} wide>
      <input
        type="search"
        className="palette-input"
        aria-label={author.findScene}
        placeholder={author.findScene}
        value={query}
        onChange={({ target }) => setQuery(target.value)}
      />
      <ul className="library-choices">
        {scenes.map((scene) => (
          <SceneChoice key={scene.id} scene={scene} list={list} index={list.length - laterCount} />
        ))}
        {scenes.length === 0 && <li>{results === null ? palette.searching : author.noScene}</li>}
      </ul>
      <footer>
        <p role="status">{list.length >= MAX_LECTURE_ITEMS ? lectures.full(MAX_LECTURE_ITEMS) : summary}</p>
        <Button variant="primary" onClick={closeDialog}>
          {author.done}
        </Button>
      </footer>
    </ModalDialog>
  );
}

interface ChoiceProps {
  readonly scene: ListedScene;
  readonly list: Playlist;
  /** Where in the list the scene would go. */
  readonly index: number;
}

function SceneChoice({ scene, list, index }: ChoiceProps) {
  const { author, common } = useFeatureTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const getTitle = useSceneTitle();
  const { id, goal, minutes, lectureMinutes = minutes, variants } = scene;
  const main = { id, variant: null };
  const isFull = list.length >= MAX_LECTURE_ITEMS;
  const isAdded = list.some((item) => item.id === id);
  // This ignores the second click of a double click.
  const addOnce = ({ detail }: MouseEvent, item: PlaylistItem): void => {
    if (detail < 2) void addItem(item, index);
  };

  return (
    <li data-added={isAdded}>
      <Button
        className="library-scene"
        aria-label={author.add.label + common.signs.colon + getTitle(main)}
        disabled={isFull}
        onClick={(event) => addOnce(event, main)}
      >
        <ItemPicture item={main} />
        <span>
          <b>{getTitle(main)}</b>
          <small>{localize(goal)}</small>
        </span>
        <span>
          <b>{isAdded ? author.isAdded : author.add.label}</b>
          <small>{author.minutes(lectureMinutes)}</small>
        </span>
      </Button>
      {variants.length > 0 && (
        <details>
          <summary>{author.variants(variants.length)}</summary>
          {variants.map(({ id: variant, title }) => (
            <Button
              key={variant}
              variant="quiet"
              disabled={isFull}
              onClick={(event) => addOnce(event, { id, variant })}
            >
              {author.add.label + common.signs.colon + localize(title)}
            </Button>
          ))}
        </details>
      )}
    </li>
  );
}
