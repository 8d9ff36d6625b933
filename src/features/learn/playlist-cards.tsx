import { CheckboxField } from '#page/controls/fields.tsx';
import './playlists.css';
import { type ReactNode, useRef, useState, useSyncExternalStore } from 'react';
import { hasSpeakerNotes } from '#languages/script/model/writing/private-lines.ts';
import { Button } from '#page/controls/button.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getActivePlaylist, openPlaylist, persistedUserPlaylist, updateUserPlaylist } from '#page/scene/playlist.ts';
import { buildPlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { OpenFileButton } from '#page/sharing/open-file-button.tsx';
import { downloadFile } from '#page/sharing/save-file.ts';
import { buildPlaylistHash } from '#page/sharing/share.ts';
import { copyLinkToClipboard, LazySceneThumbnail } from '#page/shell/route-page.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { leavePlaylist } from '#page/store/view/page-actions.ts';
import { LIBRARY_PART } from '#page/store/view/route.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { isCoursePlaylist } from '#scenario/library/course.ts';
import {
  formatPlaylist,
  formatSceneRef,
  NAMED_PLAYLISTS,
  type Playlist,
  type SceneRef,
} from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { isLinkTooLong } from '#scenario/links/link.ts';
import { getTexts } from '#texts/index.ts';
import { CardMenu } from './card-menu.tsx';
import { editWithUndo } from './playlist-undo.ts';
import { countMinutes } from './playlists.tsx';
import { getLearnTexts } from './texts/index.ts';
import { useReorder } from './use-reorder.ts';

interface CardProps {
  readonly name: string;
  readonly list: Playlist;
}

/** Shows the prepared lectures, a playlist that came as a link or file, and the user's own. */
export function PlaylistCards() {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const own = useSyncExternalStore(persistedUserPlaylist.subscribe, persistedUserPlaylist.get);
  const active = useAppState(getActivePlaylist);
  const { lecture, 'short-lecture': shortLecture, 'short-lecture-2': secondLecture } = NAMED_PLAYLISTS;
  const isKnown = [[], own, shortLecture, secondLecture, lecture].map(formatPlaylist).includes(formatPlaylist(active));
  const isReceived = !isKnown && !isCoursePlaylist(formatPlaylist(active));
  return (
    <>
      {isReceived && (
        <FixedPlaylistCard
          name={messages.received}
          list={active}
          picture={active.find((scene) => scene.own === undefined)?.id}
        />
      )}
      <FixedPlaylistCard
        name={messages.shortLecture}
        topics={messages.topics.shortLecture}
        list={shortLecture}
        picture="first-election"
      />
      <FixedPlaylistCard
        name={messages.lecture}
        topics={messages.topics.lecture}
        list={lecture}
        picture="repairing-logs"
      />
      <FixedPlaylistCard
        name={messages.secondLecture}
        topics={messages.topics.secondLecture}
        list={secondLecture}
        picture="old-and-new"
      />
      <OwnPlaylistCard name={messages.own} list={own} />
    </>
  );
}

function copyPlaylistLink(list: Playlist, withSpeakerNotes: boolean): Promise<void> {
  const { language } = appStore.getState();
  const { copiedLong } = getLearnTexts(language).playlistCards;
  const { copied } = getTexts(language).playlists;

  const hash = buildPlaylistHash(list, withSpeakerNotes ? 'speaker' : 'recipient');
  return copyLinkToClipboard(hash, (link) => (isLinkTooLong(link) ? copiedLong : copied));
}

function PresentButton({ name, list }: CardProps) {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const present = () => openPlaylist(list, 0, () => openDialog({ kind: 'present' }));
  return (
    <Button variant="primary" aria-label={messages.presentList(name)} onClick={() => void present()}>
      {messages.present}
    </Button>
  );
}

function PlaylistButtons({ name, list, children }: CardProps & { readonly children: ReactNode }) {
  const { playlistCards: messages, playlists, dialogs } = useFeatureTexts(getLearnTexts);
  const [withSpeakerNotes, setWithSpeakerNotes] = useState(false);
  const hasNotes = list.some(({ own }) => own !== undefined && hasSpeakerNotes(own.scenario));
  const isOpen = useAppState(({ view }) => view.list === formatPlaylist(list));

  const actions = [
    { label: messages.openList(name), text: messages.open, run: () => openPlaylist(list) },
    { label: messages.copyList(name), text: messages.copy, run: () => copyPlaylistLink(list, withSpeakerNotes) },
  ];

  return (
    <>
      {actions.map(({ label, text, run }) => (
        <Button key={label} variant="quiet" aria-label={label} onClick={() => void run()}>
          {text}
        </Button>
      ))}
      {hasNotes && (
        <CheckboxField
          label={dialogs.share.withSpeakerNotes}
          checked={withSpeakerNotes}
          onChange={setWithSpeakerNotes}
        />
      )}
      {children}
      <FeatureSlot at="scenes" name={name} list={list} />
      {isOpen && (
        <Button variant="quiet" onClick={leavePlaylist}>
          {playlists.leave}
        </Button>
      )}
    </>
  );
}

function PlaylistSummary({ list }: { readonly list: Playlist }) {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  return <p>{messages.about(list.length, countMinutes(list))}</p>;
}

interface FixedPlaylistCardProps extends CardProps {
  /** The id of the scene that illustrates the list. */
  readonly picture: string | undefined;
  readonly topics?: string;
}

function FixedPlaylistCard({ name, list, picture, topics }: FixedPlaylistCardProps) {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const [showsPlan, setShowsPlan] = useState(false);
  const copy = (): void =>
    editWithUndo(() => list, persistedUserPlaylist.get().length === 0 ? messages.copied : messages.replaced);

  return (
    <li className="pane place-tile" aria-label={name}>
      {picture !== undefined && <LazySceneThumbnail scene={picture} />}
      <h2>{name}</h2>
      {topics !== undefined && <p>{topics}</p>}
      <PlaylistSummary list={list} />
      <div className="place-actions">
        <PresentButton name={name} list={list} />
        <CardMenu name={name}>
          <Button variant="quiet" onClick={() => setShowsPlan(!showsPlan)}>
            {showsPlan ? messages.hidePlan : messages.plan}
          </Button>
          <PlaylistButtons name={name} list={list}>
            <Button variant="quiet" aria-label={messages.editCopyOf(name)} onClick={copy}>
              {messages.editCopy}
            </Button>
          </PlaylistButtons>
        </CardMenu>
      </div>
      {showsPlan && <PlaylistPlan list={list} />}
    </li>
  );
}

function PlaylistPlan({ list }: Pick<CardProps, 'list'>) {
  const { playlists } = useFeatureTexts(getLearnTexts);
  const getTitle = useSceneTitle();

  return (
    <ol className="playlist-rows">
      {buildPlaylistSchedule(list).map(({ ref, from }, index) => (
        <li key={formatSceneRef(ref)}>
          <Button className="playlist-title" onClick={() => void openPlaylist(list, index)}>
            {getTitle(ref)}
          </Button>
          <small>{playlists.from(from)}</small>
        </li>
      ))}
    </ol>
  );
}

function OwnPlaylistCard({ name, list }: CardProps) {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const save = (): void => downloadFile('playlist.raftlight.json', formatPlaylistFile(list), 'application/json');
  const isEmpty = list.length === 0;
  const pick = (
    <RouteLink className={isEmpty ? 'button' : 'quiet'} route="teach" part={LIBRARY_PART}>
      {messages.pick}
    </RouteLink>
  );

  return (
    <li className="pane place-tile playlist-own" aria-label={name}>
      <h2>{name}</h2>
      {isEmpty ? <p>{messages.empty}</p> : <PlaylistSummary list={list} />}
      {isEmpty && <p className="playlist-note">{messages.elsewhere}</p>}
      <div className="place-actions">
        {isEmpty ? pick : <PresentButton name={name} list={list} />}
        <CardMenu name={name}>
          {!isEmpty && pick}
          <OpenFileButton
            className="quiet"
            onProblem={(text) => appStore.getState().setNotice({ kind: 'problem', text })}
          />
          {!isEmpty && (
            <>
              <PlaylistButtons name={name} list={list}>
                <Button variant="quiet" onClick={save}>
                  {messages.save}
                </Button>
              </PlaylistButtons>
              <Button variant="quiet" onClick={() => editWithUndo(() => [], messages.cleared)}>
                {messages.clear}
              </Button>
            </>
          )}
        </CardMenu>
      </div>
      {!isEmpty && <EditableRows list={list} />}
    </li>
  );
}

const withoutScene = (list: Playlist, scene: SceneRef): Playlist =>
  list.filter((other) => formatSceneRef(other) !== formatSceneRef(scene));

/** Finds the scene by its name, since another tab may have changed, moved or removed it. */
function moveScene(scene: SceneRef, to: number): void {
  updateUserPlaylist((list) => {
    const current = list.find((other) => formatSceneRef(other) === formatSceneRef(scene));
    return current === undefined ? list : withoutScene(list, scene).toSpliced(to, 0, current);
  });
}

function EditableRows({ list }: { readonly list: Playlist }) {
  const { playlistCards: messages, playlists } = useFeatureTexts(getLearnTexts);
  const getTitle = useSceneTitle();
  const rows = useRef<HTMLOListElement>(null);
  const [announcement, setAnnouncement] = useState('');

  const move = (from: number, to: number): void => {
    const scene = list[from];
    if (scene === undefined) return;
    moveScene(scene, to);
    setAnnouncement(playlists.placeSaid(to + 1, list.length));
  };
  const remove = (scene: SceneRef, index: number): void => {
    // The focused button is about to go away.
    const neighbour = rows.current?.children[index + 1] ?? rows.current?.children[index - 1];
    focusInSight(neighbour?.querySelector<HTMLElement>('.playlist-grip'));
    editWithUndo((now) => withoutScene(now, scene), messages.removed(getTitle(scene)));
  };

  const { getRowProps, getHandleProps } = useReorder(list.length, move);
  return (
    <>
      <ol ref={rows} className="playlist-rows">
        {buildPlaylistSchedule(list).map(({ ref, from }, index) => {
          const title = getTitle(ref);
          const buttons = [
            { icon: 'up', label: messages.earlier(title), to: index - 1 },
            { icon: 'down', label: messages.later(title), to: index + 1 },
          ] as const;
          return (
            <li key={formatSceneRef(ref)} {...getRowProps(index)}>
              <Button
                variant="icon"
                className="playlist-grip"
                aria-label={messages.move(title)}
                title={messages.howToMove}
                {...getHandleProps(index)}
              >
                <Icon name="grip" size={18} />
              </Button>
              <span className="playlist-title">
                <Button onClick={() => void openPlaylist(list, index)}>{title}</Button>{' '}
                {ref.own !== undefined && <small>{messages.yours}</small>}
              </span>
              <small>{playlists.from(from)}</small>
              <FeatureSlot at="ownPlaylist" list={list} index={index} />
              {buttons.map(({ icon, label, to }) => (
                <Button
                  key={icon}
                  variant="icon"
                  className={`playlist-${icon}`}
                  aria-label={label}
                  disabled={list[to] === undefined}
                  onClick={() => move(index, to)}
                >
                  <Icon name={icon} size={18} />
                </Button>
              ))}
              <Button variant="icon" aria-label={messages.remove(title)} onClick={() => remove(ref, index)}>
                <Icon name="close" size={16} />
              </Button>
            </li>
          );
        })}
      </ol>
      <p className="visually-hidden" aria-live="polite">
        {announcement}
      </p>
    </>
  );
}
