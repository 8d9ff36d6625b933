import { omit } from '#base/omit.ts';
import type { SceneRef } from '#scenario/library/playlist.ts';
import { changeOrigin } from '../store/scene/scene-actions.ts';
import { loadSessionDependencies, restoreSession, serializeSession } from '../store/session.ts';
import { appStore, isPresentationMode } from '../store/store.ts';
import { getPlaylistPosition, openSceneByRef } from './playlist.ts';

/** Opens a scene. In a presentation, one from outside the playlist remembers where the lecture was. */
export async function openSceneAside(ref: SceneRef): Promise<void> {
  const state = appStore.getState();
  if (!isPresentationMode(state)) return openSceneByRef(ref);

  const interruptedLecture = state.source.interruptedLecture ?? serializeSession(state, state.cursor);
  await openSceneByRef(ref, () => {
    const opened = appStore.getState();
    if (getPlaylistPosition(opened) === null) changeOrigin({ ...opened.source, interruptedLecture });
  });
}

export async function resumeLecture(): Promise<void> {
  const { source, reviseRun } = appStore.getState();
  await loadSessionDependencies(source.interruptedLecture);

  const lecture = restoreSession(source.interruptedLecture);
  if (lecture !== null) reviseRun(() => omit(lecture, 'view', 'firstVisit'), false);
}
