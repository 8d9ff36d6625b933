import './editor.css';
import { LIBRARY, type ListedScene } from 'virtual:library';
import { type MouseEvent, useState, useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { useLibrarySearch } from '#page/search/use-search.ts';
import { useFeatureTexts, useSceneTextLocalizer } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import { MAX_PLAYLIST_LENGTH, NAMED_PLAYLISTS, type Playlist, type PlaylistItem } from '#scenario/library/playlist.ts';
import { ItemPicture } from '../item-picture.tsx';
import { useLectureSummary } from '../lecture-names.ts';
import { lectureStore, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { addItem } from './item-edits.ts';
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
          <SceneChoice key={scene.id} scene={scene} list={list} />
        ))}
        {scenes.length === 0 && <li>{results === null ? palette.searching : author.noScene}</li>}
      </ul>
      <footer>
        <p role="status">{list.length >= MAX_PLAYLIST_LENGTH ? lectures.full(MAX_PLAYLIST_LENGTH) : summary}</p>
        <Button variant="primary" onClick={closeDialog}>
          {author.done}
        </Button>
      </footer>
    </ModalDialog>
  );
}

/** Ignores the second click of a double click. */
function addOnce({ detail }: MouseEvent, item: PlaylistItem): void {
  if (detail < 2) void addItem(item);
}

function SceneChoice({ scene, list }: { readonly scene: ListedScene; readonly list: Playlist }) {
  const { author, common } = useFeatureTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const getTitle = useSceneTitle();
  const { id, goal, minutes, lectureMinutes = minutes, variants } = scene;
  const main = { id, variant: null };
  const isFull = list.length >= MAX_PLAYLIST_LENGTH;
  const isAdded = list.some((item) => item.id === id);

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
