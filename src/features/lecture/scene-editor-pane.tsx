import { useLoadedStops } from '#page/scene/playlist-schedule.ts';
import '#page/styles/controls.css';
import './author.css';
import { useState, useSyncExternalStore } from 'react';
import { Button } from '#page/controls/button.tsx';
import { CheckboxField } from '#page/controls/fields.tsx';
import { ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { PaneHeader } from '#page/controls/pane-header.tsx';
import { seekToStop } from '#page/scene/presenting.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
import { downloadScenario } from '#page/sharing/save-file.ts';
import { useAppState } from '#page/store/hooks.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { getScenarioTitle, useFeatureTexts, useSceneTextLocalizer } from '#page/store/texts.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { getStops, type Scenario, type StopJson } from '#scenario/types.ts';
import {
  addStopAtCursor,
  changeScene,
  checkScene,
  deleteStop,
  findSaveTarget,
  saveToPlaylist,
  toRunStopIndex,
} from './editing.ts';
import { closeSceneEditor, updateSceneEditor } from './editor-state.ts';
import { StopEditor, usePositionFormatter } from './stop-editor.tsx';
import { getLectureTexts } from './texts/index.ts';

/** The scene editor, beside the picture. Stops are added at the current position of the run. */
export default function SceneEditorPane() {
  const { author } = useFeatureTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const scenario = useAppState((state) => state.scenario);
  const title = useAppState(getScenarioTitle) ?? '';
  const { broken = [], secret = false } = scenario;
  const stops = getStops(scenario);

  return (
    <aside className="pane side-pane author" aria-label={author.title}>
      <PaneHeader title={author.title} onClose={closeSceneEditor} />
      <input
        className="author-title"
        aria-label={author.sceneTitle}
        placeholder={author.sceneTitle}
        value={localize(title)}
        onChange={(event) => changeScene({ title: event.target.value })}
      />
      <div className="live-buttons">
        <Button variant="secondary" onClick={() => addStopAtCursor(true)}>
          {author.askHere}
        </Button>
        <Button variant="secondary" onClick={() => addStopAtCursor(false)}>
          {author.addHere}
        </Button>
      </div>
      {broken.length > 0 && (
        <CheckboxField label={author.secret} checked={secret} onChange={(next) => changeScene({ secret: next })} />
      )}
      {stops.length === 0 ? <p className="author-hint">{author.about}</p> : <StopList stops={stops} />}
      <Footer />
    </aside>
  );
}

function StopList({ stops }: { readonly stops: readonly StopJson[] }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const formatPosition = usePositionFormatter();
  const openStop = useAppState((state) => state.sceneEditor?.openStop);
  const runStops = useAppState(getRunStops);

  const toggle = (index: number): void => {
    updateSceneEditor({ openStop: openStop === index ? null : index, focusRequests: 0 });
    if (openStop !== index) seekToStop(toRunStopIndex(appStore.getState(), index));
  };

  return (
    <ol className="author-stops" aria-label={author.stops}>
      {stops.map((stop, index) => (
        // The key includes the count, so that a stop that moves to this index does not inherit the other answer types' drafts.
        // biome-ignore lint/suspicious/noArrayIndexKey: a stop is identified by its index
        <li key={`${index} of ${stops.length}`}>
          <div className="author-head">
            <Button aria-expanded={openStop === index} onClick={() => toggle(index)}>
              <b>{author.stop(runStops.indexOf(stop) + 1)}</b>{' '}
              {stop.momentLost === true && <mark>{author.momentLost}</mark>}{' '}
              <span>
                {openStop === index ? formatPosition(stop) : localize(stop.question ?? '') || localize(stop.text)}
              </span>
              {openStop !== index && <Icon name="down" size={16} />}
            </Button>
            {openStop === index && (
              <Button variant="quiet" onClick={() => deleteStop(index)}>
                {author.remove}
              </Button>
            )}
          </div>
          {openStop === index && (
            <StopEditor
              stop={stop}
              index={index}
              onChange={(next) => changeScene({ stops: stops.with(index, next) })}
            />
          )}
        </li>
      ))}
    </ol>
  );
}

function Footer() {
  const { author } = useFeatureTexts(getLectureTexts);
  const problems = useAppState((state) => state.sceneEditor?.problems) ?? [];
  const scenario = useAppState((state) => state.scenario);
  const own = useSyncExternalStore(persistedUserPlaylist.subscribe, persistedUserPlaylist.get);
  const replaced = useAppState((state) => {
    const { list, index } = findSaveTarget(state, own);
    return list[index];
  });
  const isReplacing = replaced !== undefined;
  // Saving compares the edited scene with the one that it replaces.
  useLoadedStops(replaced?.id === undefined ? [] : [replaced]);
  const [approved, setApproved] = useState<Scenario | null>(null);

  const checkAndPlay = (): void => {
    setApproved(checkScene() ? scenario : null);
    if (getStops(scenario).length === 0) return;
    appStore.getState().seekStep(0);
    appStore.getState().play();
  };

  return (
    <footer>
      <ValidationErrorList problems={problems} />
      <p role="status">{approved === scenario && author.fine}</p>
      <div className="live-buttons">
        <Button variant="primary" onClick={saveToPlaylist}>
          {isReplacing ? author.saveInPlaylist : author.addToPlaylist}
        </Button>
        <Button variant="quiet" onClick={checkAndPlay}>
          {author.check}
        </Button>
        <Button variant="quiet" onClick={() => downloadScenario()}>
          {author.save}
        </Button>
      </div>
    </footer>
  );
}
