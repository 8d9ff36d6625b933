import { useSyncExternalStore } from 'react';
import { Button } from '../../page/shared/button.tsx';
import { buildPlaylistSchedule, useSceneTitle } from '../../page/shared/playlist-schedule.ts';
import { ToolSlot } from '../../page/shared/tool-slot.tsx';
import { copyLinkToClipboard } from '../../page/shell/route-page.tsx';
import { RouteLink } from '../../page/shell/top-bar.tsx';
import { appStore, useAppState } from '../../page/state/hooks.ts';
import {
  buildPlaylistHash,
  getPlaylistPosition,
  leavePlaylist,
  openPlaylist,
  openSceneByRef,
  persistedUserPlaylist,
} from '../../page/state/playlist.ts';
import { startPresenting } from '../../page/state/presenting.ts';
import { useText } from '../../page/state/text.ts';
import { Icon } from '../../picture/marks/icons.tsx';
import {
  formatPlaylist,
  formatSceneRef,
  MAX_PLAYLIST_LENGTH,
  NAMED_PLAYLISTS,
  type Playlist,
  type SceneRef,
} from '../../run/scenario/playlist.ts';

function useOwnPlaylist(): Playlist {
  return useSyncExternalStore(persistedUserPlaylist.subscribe, persistedUserPlaylist.get);
}

/** The lectures, and what the person puts together: each to be opened, presented and sent as a link. */
export function Playlists() {
  const { playlists: words } = useText();
  return (
    <section className="place-box place-grid learn-lists" aria-label={words.heading}>
      <List name={words.shortLecture} list={NAMED_PLAYLISTS['lecture-45']} isOwn={false} />
      <List name={words.lecture} list={NAMED_PLAYLISTS.lecture} isOwn={false} />
      <List name={words.own} list={useOwnPlaylist()} isOwn />
    </section>
  );
}

function List({ name, list, isOwn }: { readonly name: string; readonly list: Playlist; readonly isOwn: boolean }) {
  const { playlists: words } = useText();
  const titleOf = useSceneTitle();
  const plan = buildPlaylistSchedule(list);
  const isOpen = useAppState(({ view }) => view.list === formatPlaylist(list));
  const open = (place = 0) => openPlaylist(appStore, list, place);
  const deeds = [
    { label: words.openList(name), text: words.open, run: open },
    { label: words.presentList(name), text: words.present, run: () => open().then(() => startPresenting('stage')) },
    { label: words.copyList(name), text: words.copy, run: () => copyLinkToClipboard(buildPlaylistHash(list)) },
    ...(isOpen ? [{ label: words.leave, text: words.leave, run: () => leavePlaylist(appStore) }] : []),
    ...(isOwn ? [{ label: words.clear, text: words.clear, run: () => persistedUserPlaylist.update(() => []) }] : []),
  ];
  return (
    <div>
      <h2>{name}</h2>
      {list.length === 0 && <small>{words.empty}</small>}
      <div hidden={list.length === 0}>
        <div className="place-row">
          {deeds.map(({ label, text, run }) => (
            <Button key={label} className="button" aria-label={label} onClick={() => void run()}>
              {text}
            </Button>
          ))}
          <ToolSlot at="scenes" name={name} list={list} />
        </div>
        <details open={isOwn}>
          <summary>{words.about(list.length, plan.at(-1)?.to ?? 0)}</summary>
          <ol className="place-steps">
            {plan.map(({ ref, from }, place) => (
              <li key={formatSceneRef(ref)}>
                <Button className="place-link" onClick={() => void open(place)}>
                  {titleOf(ref)}
                </Button>{' '}
                <small>{words.from(from)}</small> {isOwn && <Edits scene={ref} list={list} />}
              </li>
            ))}
          </ol>
        </details>
      </div>
    </div>
  );
}

function Edits({ scene, list }: { readonly scene: SceneRef; readonly list: Playlist }) {
  const { playlists: words } = useText();
  const title = useSceneTitle()(scene);
  const edits = [
    { sign: '↑', label: words.earlier(title), isOff: scene === list[0], by: -1 },
    { sign: '↓', label: words.later(title), isOff: scene === list.at(-1), by: 1 },
    { sign: '×', label: words.remove(title), isOff: false, by: null },
  ];
  return edits.map(({ sign, label, isOff, by }) => (
    <Button key={sign} className="place-link" aria-label={label} disabled={isOff} onClick={() => move(scene, by)}>
      {sign}
    </Button>
  ));
}

function indexIn(list: Playlist, scene: SceneRef): number {
  return list.findIndex(({ id, variant }) => id === scene.id && variant === scene.variant);
}

/** Moves a scene by so many places in the person's own list; null takes it out. Another tab may have done so already. */
function move(scene: SceneRef, by: number | null): void {
  persistedUserPlaylist.update((list) => {
    const place = indexIn(list, scene);
    if (place < 0) return list;
    const others = list.toSpliced(place, 1);
    return by === null ? others : others.toSpliced(Math.max(0, place + by), 0, scene);
  });
}

/** Puts a scene at the end of the person's own list. */
export function AddButton({ scene, title }: { readonly scene: SceneRef; readonly title: string }) {
  const { playlists: words, common } = useText();
  const own = useOwnPlaylist();
  const isIn = indexIn(own, scene) >= 0;
  const isFull = own.length >= MAX_PLAYLIST_LENGTH;
  return (
    <Button
      className="place-link"
      aria-label={isIn ? words.isIn + common.signs.colon + title : words.addThis(title)}
      title={isFull ? words.full(MAX_PLAYLIST_LENGTH) : undefined}
      disabled={isIn || isFull}
      onClick={() => persistedUserPlaylist.update((list) => (indexIn(list, scene) < 0 ? [...list, scene] : list))}
    >
      {isIn ? words.isIn : words.add}
    </Button>
  );
}

/** Where in its playlist the page stands, and the ways to the scenes beside. */
export default function PlaylistWay() {
  const { playlists: words } = useText();
  const view = useAppState((state) => state.view);
  const source = useAppState((state) => state.source);
  const here = getPlaylistPosition({ view, source });
  if (here === null) return null;
  const { list, index } = here;
  return (
    <nav aria-label={words.region}>
      <Way list={list} to={index - 1} isNext={false} />
      <RouteLink route="learn" aria-label={words.placeSaid(index + 1, list.length)}>
        {words.place(index + 1, list.length)}
      </RouteLink>
      <Way list={list} to={index + 1} isNext />
    </nav>
  );
}

function Way(props: { readonly list: Playlist; readonly to: number; readonly isNext: boolean }) {
  const { playlists: words } = useText();
  const titleOf = useSceneTitle();
  const ref = props.list[props.to];
  const label =
    ref === undefined
      ? words[props.isNext ? 'noNext' : 'noPrevious']
      : words[props.isNext ? 'next' : 'previous'](titleOf(ref));
  return (
    <Button
      aria-label={label}
      title={label}
      disabled={ref === undefined}
      onClick={() => ref !== undefined && void openSceneByRef(appStore, ref)}
    >
      <Icon name={props.isNext ? 'next' : 'previous'} size={16} />
    </Button>
  );
}
