import type { SceneRef } from '#scenario/library/playlist.ts';
import { useSceneTitle } from '../scene/playlist-schedule.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';

export default function NextSceneLabel({ scene }: { readonly scene: SceneRef }) {
  const { scenePlayback } = useTexts();
  const getSceneTitle = useSceneTitle();
  const here = useAppState(({ source }) => (source.kind === 'scene' ? source.id : null));
  const title = getSceneTitle(scene, here);

  return (
    <span className="next-scene-label" title={title}>
      {scenePlayback.nextScene('')}
      <small>{title}</small>
    </span>
  );
}
