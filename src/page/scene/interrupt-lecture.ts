import type { SceneRef } from '#scenario/library/playlist.ts';
import { isPresentationMode } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { createWayBack, setWayBack } from '../store/ways-back.ts';
import { getPlaylistPosition, openSceneByRef } from './playlist.ts';

/** Opens a scene. In a presentation, one from outside the playlist remembers where the lecture was. */
export async function openSceneAside(ref: SceneRef): Promise<void> {
  if (!isPresentationMode(appStore.getState())) return openSceneByRef(ref);

  const lecture = createWayBack('lecture');
  await openSceneByRef(ref, () => {
    if (getPlaylistPosition(appStore.getState()) === null) setWayBack(lecture);
  });
}
