import { useSyncExternalStore } from 'react';
import { Button } from '../../page/shared/button.tsx';
import { buildPlaylistSchedule, useSceneTitle } from '../../page/shared/playlist-schedule.ts';
import { ToolSlot } from '../../page/shared/tool-slot.tsx';
import { copyLinkToClipboard } from '../../page/shell/route-page.tsx';
import { RouteLink } from '../../page/shell/top-bar.tsx';
import { useAppState } from '../../page/state/hooks.ts';
import {
  buildPlaylistHash,
  getPlaylistPosition,
  leavePlaylist,
  openPlaylist,
  openSceneByRef,
  persistedUserPlaylist,
} from '../../page/state/playlist.ts';
import { startPresenting } from '../../page/state/presenting.ts';
import { useToolTexts } from '../../page/state/text.ts';
import { Icon } from '../../picture/marks/icons.tsx';
import {
  formatPlaylist,
  formatSceneRef,
  MAX_PLAYLIST_LENGTH,
  NAMED_PLAYLISTS,
  type Playlist,
  type SceneRef,
} from '../../run/scenario/playlist.ts';
import { getLearnTexts } from './texts/index.ts';

function useOwnPlaylist(): Playlist {
  return useSyncExternalStore(persistedUserPlaylist.subscribe, persistedUserPlaylist.get);
}

/** Shows the lecture playlists and the user's own, each with buttons to open, present and share it. */
export function PlaylistsSection() {
  const { playlistCards: messages } = useToolTexts(getLearnTexts);
  return (
    <section className="place-box place-grid learn-lists" aria-label={messages.heading}>
      <PlaylistCard name={messages.shortLecture} list={NAMED_PLAYLISTS['lecture-45']} isOwn={false} />
      <PlaylistCard name={messages.lecture} list={NAMED_PLAYLISTS.lecture} isOwn={false} />
      <PlaylistCard name={messages.own} list={useOwnPlaylist()} isOwn />
    </section>
  );
}

function PlaylistCard({
  name,
  list,
  isOwn,
}: {
  readonly name: string;
  readonly list: Playlist;
  readonly isOwn: boolean;
}) {
  const { playlistCards: messages, playlists } = useToolTexts(getLearnTexts);
  const getTitle = useSceneTitle();
  const plan = buildPlaylistSchedule(list);
  const isOpen = useAppState(({ view }) => view.list === formatPlaylist(list));
  const open = (index = 0) => openPlaylist(list, index);
  const actions = [
    { label: messages.openList(name), text: messages.open, run: open },
    {
      label: messages.presentList(name),
      text: messages.present,
      run: () => open().then(() => startPresenting('stage')),
    },
    { label: messages.copyList(name), text: messages.copy, run: () => copyLinkToClipboard(buildPlaylistHash(list)) },
    ...(isOpen ? [{ label: playlists.leave, text: playlists.leave, run: () => leavePlaylist() }] : []),
    ...(isOwn
      ? [{ label: messages.clear, text: messages.clear, run: () => persistedUserPlaylist.update(() => []) }]
      : []),
  ];
  return (
    <div>
      <h2>{name}</h2>
      {list.length === 0 && <small>{messages.empty}</small>}
      <div hidden={list.length === 0}>
        <div className="place-row">
          {actions.map(({ label, text, run }) => (
            <Button key={label} className="button" aria-label={label} onClick={() => void run()}>
              {text}
            </Button>
          ))}
          <ToolSlot at="scenes" name={name} list={list} />
        </div>
        <details open={isOwn}>
          <summary>{messages.about(list.length, plan.at(-1)?.to ?? 0)}</summary>
          <ol className="place-steps">
            {plan.map(({ ref, from }, index) => (
              <li key={formatSceneRef(ref)}>
                <Button className="place-link" onClick={() => void open(index)}>
                  {getTitle(ref)}
                </Button>{' '}
                <small>{playlists.from(from)}</small> {isOwn && <PlaylistItemButtons scene={ref} list={list} />}
              </li>
            ))}
          </ol>
        </details>
      </div>
    </div>
  );
}

function PlaylistItemButtons({ scene, list }: { readonly scene: SceneRef; readonly list: Playlist }) {
  const { playlistCards: messages } = useToolTexts(getLearnTexts);
  const title = useSceneTitle()(scene);
  const edits = [
    { sign: '↑', label: messages.earlier(title), isOff: scene === list[0], by: -1 },
    { sign: '↓', label: messages.later(title), isOff: scene === list.at(-1), by: 1 },
    { sign: '×', label: messages.remove(title), isOff: false, by: null },
  ];
  return edits.map(({ sign, label, isOff, by }) => (
    <Button key={sign} className="place-link" aria-label={label} disabled={isOff} onClick={() => moveScene(scene, by)}>
      {sign}
    </Button>
  ));
}

function findSceneIndex(list: Playlist, scene: SceneRef): number {
  return list.findIndex(({ id, variant }) => id === scene.id && variant === scene.variant);
}

/** Moves a scene within the user's playlist, or removes it if `by` is null. Another tab may have removed it already. */
function moveScene(scene: SceneRef, by: number | null): void {
  persistedUserPlaylist.update((list) => {
    const index = findSceneIndex(list, scene);
    if (index < 0) return list;
    const others = list.toSpliced(index, 1);
    return by === null ? others : others.toSpliced(Math.max(0, index + by), 0, scene);
  });
}

/** A button that appends a scene to the user's own playlist. */
export function AddToPlaylistButton({ scene, title }: { readonly scene: SceneRef; readonly title: string }) {
  const { playlistCards: messages, common } = useToolTexts(getLearnTexts);
  const own = useOwnPlaylist();
  const isIn = findSceneIndex(own, scene) >= 0;
  const isFull = own.length >= MAX_PLAYLIST_LENGTH;
  return (
    <Button
      className="place-link"
      aria-label={isIn ? messages.isIn + common.signs.colon + title : messages.addThis(title)}
      title={isFull ? messages.full(MAX_PLAYLIST_LENGTH) : undefined}
      disabled={isIn || isFull}
      onClick={() =>
        persistedUserPlaylist.update((list) => (findSceneIndex(list, scene) < 0 ? [...list, scene] : list))
      }
    >
      {isIn ? messages.isIn : messages.add}
    </Button>
  );
}

/** Shows the position in the current playlist, with buttons for the previous and next scene. */
export default function PlaylistNavigation() {
  const { playlistCards: messages, playlists } = useToolTexts(getLearnTexts);
  const view = useAppState((state) => state.view);
  const source = useAppState((state) => state.source);
  const here = getPlaylistPosition({ view, source });
  if (here === null) return null;
  const { list, index } = here;
  return (
    <nav aria-label={playlists.region}>
      <AdjacentSceneButton list={list} to={index - 1} isNext={false} />
      <RouteLink route="learn" aria-label={playlists.placeSaid(index + 1, list.length)}>
        {messages.place(index + 1, list.length)}
      </RouteLink>
      <AdjacentSceneButton list={list} to={index + 1} isNext />
    </nav>
  );
}

function AdjacentSceneButton(props: { readonly list: Playlist; readonly to: number; readonly isNext: boolean }) {
  const { playlistCards: messages, playlists } = useToolTexts(getLearnTexts);
  const getTitle = useSceneTitle();
  const ref = props.list[props.to];
  const label =
    ref === undefined
      ? playlists[props.isNext ? 'noNext' : 'noPrevious']
      : (props.isNext ? playlists.next : messages.previous)(getTitle(ref));
  return (
    <Button
      aria-label={label}
      title={label}
      disabled={ref === undefined}
      onClick={() => ref !== undefined && void openSceneByRef(ref)}
    >
      <Icon name={props.isNext ? 'next' : 'previous'} size={16} />
    </Button>
  );
}
