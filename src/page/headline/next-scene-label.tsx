import type { PlaylistItem } from '#scenario/library/playlist.ts';
import { useSceneTitle } from '../scene/playlist-schedule.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';

export default function NextSceneLabel({ item }: { readonly item: PlaylistItem }) {
  const { scenePlayback } = useTexts();
  const getSceneTitle = useSceneTitle();
  const here = useAppState(({ source }) => (source.kind === 'scene' ? source.id : null));
  const title = getSceneTitle(item, here);

  return (
    <span className="next-scene-label" title={title}>
      {item.slide === undefined ? scenePlayback.nextScene('') : scenePlayback.goOn}
      <small>{title}</small>
    </span>
  );
}
