import { CheckboxField } from '#page/controls/fields.tsx';
import './playlists.css';
import { type ReactNode, useState, useSyncExternalStore } from 'react';
import { hasSpeakerNotes } from '#languages/script/model/writing/private-lines.ts';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getActivePlaylist, openPlaylist } from '#page/scene/playlist.ts';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { persistedUserPlaylist } from '#page/scene/user-playlist.ts';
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
import { isCoursePlaylist } from '#scenario/library/course.ts';
import { formatPlaylist, MAX_PLAYLIST_LENGTH, NAMED_PLAYLISTS, type Playlist } from '#scenario/library/playlist.ts';
import { formatPlaylistFile } from '#scenario/library/playlist-file.ts';
import { isLinkTooLong } from '#scenario/links/link.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { getTexts } from '#texts/index.ts';
import { CardMenu } from './card-menu.tsx';
import { insertItem } from './playlist-edits.ts';
import { PlaylistRows } from './playlist-rows.tsx';
import { replacePlaylist } from './playlist-undo.ts';
import { usePlaylistSummary } from './playlists.tsx';
import { describeSelection } from './range-editor.tsx';
import { getLearnTexts } from './texts/index.ts';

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
  // The key keeps the card's state when its first item moves it to the top.
  const ownCard = <OwnPlaylistCard key="own" name={messages.own} list={own} />;

  return (
    <>
      {own.length > 0 && ownCard}
      {isReceived && (
        <FixedPlaylistCard
          name={messages.received}
          list={active}
          picture={active.find(({ own, slide }) => (own ?? slide) === undefined)?.id}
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
      {own.length === 0 && ownCard}
    </>
  );
}

function copyPlaylistLink(list: Playlist, withSpeakerNotes: boolean, view?: LinkViewOptions): Promise<void> {
  const { language } = appStore.getState();
  const { copiedLong } = getLearnTexts(language).playlistCards;
  const { copied } = getTexts(language).playlists;

  const hash = buildPlaylistHash(list, withSpeakerNotes ? 'speaker' : 'recipient', view);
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
    {
      label: messages.copyListToPresent(name),
      text: messages.copyToPresent,
      run: () => copyPlaylistLink(list, withSpeakerNotes, { mode: 'presentation' }),
    },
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

function PlaylistSummary({ list, role }: { readonly list: Playlist; readonly role?: 'status' }) {
  return <p role={role}>{usePlaylistSummary(list)}</p>;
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
    replacePlaylist(list, persistedUserPlaylist.get().length === 0 ? messages.copied : messages.replaced);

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
  const { playlists, playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const getTitle = useSceneTitle();
  const schedule = usePlaylistSchedule(list);

  return (
    <ol className="playlist-rows">
      {schedule.map(({ item, from }, index) => (
        <li key={from}>
          <Button className="playlist-title" onClick={() => void openPlaylist(list, index)}>
            {getTitle(item)} {item.slide === undefined && <small>{describeSelection(item, messages)}</small>}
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
  const [openIndex, setOpenIndex] = useState<number | null>(null);

  // A slide follows the item that is being edited, if there is one.
  const addSlide = (): void => {
    const index = Math.min((openIndex ?? Infinity) + 1, list.length);
    insertItem({ slide: { title: '', text: '' } }, index);
    setOpenIndex(index);
  };

  const head = (
    <>
      <h2>{name}</h2>
      {isEmpty ? <p>{messages.empty}</p> : <PlaylistSummary list={list} role="status" />}
      {isEmpty && <p className="playlist-note">{messages.elsewhere}</p>}
      <div className="place-actions">
        {!isEmpty && <PresentButton name={name} list={list} />}
        <RouteLink className="button" route="teach" part={LIBRARY_PART}>
          {messages.pick}
        </RouteLink>
        <Button variant="secondary" disabled={list.length >= MAX_PLAYLIST_LENGTH} onClick={addSlide}>
          {messages.addSlide}
        </Button>
        <CardMenu name={name}>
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
              <Button variant="quiet" onClick={() => replacePlaylist([], messages.cleared)}>
                {messages.clear}
              </Button>
            </>
          )}
        </CardMenu>
      </div>
    </>
  );

  return (
    <li className="pane place-tile playlist-own" aria-label={name} data-empty={isEmpty}>
      {isEmpty ? head : <div className="playlist-head">{head}</div>}
      {!isEmpty && <PlaylistRows list={list} openIndex={openIndex} onOpen={setOpenIndex} />}
    </li>
  );
}
