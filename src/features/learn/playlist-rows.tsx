import { useRef, useState } from 'react';
import { omit } from '#base/omit.ts';
import { Button } from '#page/controls/button.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { openPlaylist } from '#page/scene/playlist.ts';
import { type ScheduledItem, usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { getItemName, MAX_PLAYLIST_LENGTH, type Playlist, type PlaylistItem } from '#scenario/library/playlist.ts';
import { MAX_ITEM_MINUTES } from '#scenario/library/playlist-schema.ts';
import { requestPageFrame } from '#scheduler/page-lifetime.ts';
import { changeItem, insertItem, moveItem } from './playlist-edits.ts';
import { removeItem } from './playlist-undo.ts';
import { describeSelection, RangeEditor } from './range-editor.tsx';
import { SlideEditor } from './slide-editor.tsx';
import { getLearnTexts } from './texts/index.ts';
import { useReorder } from './use-reorder.ts';

interface PlaylistRowsProps {
  readonly list: Playlist;
  /** The item whose editor is unfolded. */
  readonly openIndex: number | null;
  readonly onOpen: (index: number | null) => void;
}

/** A row keeps its key while it is moved or typed into. Only rows of the same name trade theirs. */
function getRowKey(list: Playlist, item: PlaylistItem, index: number): string {
  const name = getItemName(item);
  return `${name} ${list.slice(0, index).filter((other) => getItemName(other) === name).length}`;
}

/** The items of the user's playlist, with the controls that edit them. */
export function PlaylistRows({ list, openIndex, onOpen }: PlaylistRowsProps) {
  const { playlistCards: messages, playlists } = useFeatureTexts(getLearnTexts);
  const getTitle = useSceneTitle();
  const schedule = usePlaylistSchedule(list);
  const rows = useRef<HTMLOListElement>(null);
  const [announcement, setAnnouncement] = useState('');
  const focusGrip = (index: number): void =>
    focusInSight(rows.current?.children[index]?.querySelector<HTMLElement>('.playlist-grip'));

  const move = (from: number, to: number): void => {
    const item = list[from];
    if (item === undefined) return;
    moveItem(item, from, to);
    onOpen(null);
    setAnnouncement(playlists.placeSaid(to + 1, list.length));
    // The focus has stayed behind if the row has traded its key.
    requestPageFrame(() => {
      if (rows.current?.children[to]?.contains(document.activeElement) === false) focusGrip(to);
    });
  };
  const remove = (item: PlaylistItem, index: number): void => {
    // The focused button is about to go away.
    focusGrip(index + 1 < list.length ? index + 1 : index - 1);
    onOpen(null);
    removeItem(item, index, messages.removed(getTitle(item)));
  };
  const repeat = (item: PlaylistItem, index: number): void => {
    insertItem(item, index + 1);
    onOpen(index + 1);
    requestPageFrame(() => focusGrip(index + 1));
  };

  const { getRowProps, getHandleProps } = useReorder(list.length, move);
  return (
    <>
      <ol ref={rows} className="playlist-rows">
        {schedule.map((slot, index) => {
          const { item } = slot;
          const title = getTitle(item);
          const isOpen = index === openIndex;
          const options = item.slide === undefined ? describeSelection(item, messages) : messages.editSlide;
          const moves = [
            { icon: 'up', label: messages.earlier(title), to: index - 1 },
            { icon: 'down', label: messages.later(title), to: index + 1 },
          ] as const;

          return (
            <li key={getRowKey(list, item, index)} {...getRowProps(index)}>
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
                {item.own !== undefined && <small>{messages.yours}</small>}
              </span>
              <span className="playlist-options">
                <Button
                  variant="quiet"
                  aria-label={messages.optionsOf(options ?? messages.shorten, title)}
                  aria-expanded={isOpen}
                  onClick={() => onOpen(isOpen ? null : index)}
                >
                  {options ?? messages.shorten}
                </Button>
                <FeatureSlot at="ownPlaylist" list={list} index={index} />
                <MinutesField slot={slot} index={index} title={title} />
              </span>
              <small className="playlist-start">{playlists.from(slot.from)}</small>
              {moves.map(({ icon, label, to }) => (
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
              <Button variant="icon" aria-label={messages.remove(title)} onClick={() => remove(item, index)}>
                <Icon name="close" size={16} />
              </Button>
              {item.slide !== undefined && <SlideEditor item={item} index={index} isOpen={isOpen} />}
              {item.slide === undefined && isOpen && (
                <RangeEditor item={item} index={index}>
                  <Button
                    variant="quiet"
                    disabled={list.length >= MAX_PLAYLIST_LENGTH}
                    onClick={() => repeat(item, index)}
                  >
                    {messages.repeat}
                  </Button>
                </RangeEditor>
              )}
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

/** An empty field returns to the estimate. */
function MinutesField(props: { readonly slot: ScheduledItem; readonly index: number; readonly title: string }) {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const { item, estimate } = props.slot;
  const [typed, setTyped] = useState<string | null>(null);

  const type = (text: string): void => {
    const digits = text.normalize('NFKC');
    const minutes = Number(digits);
    if (!/^\d*$/.test(digits) || minutes > MAX_ITEM_MINUTES) return;

    setTyped(digits);
    changeItem(item, props.index, (current) =>
      minutes === 0 ? (omit(current, 'minutes') as PlaylistItem) : { ...current, minutes },
    );
  };

  return (
    <label className="playlist-minutes" data-own={item.minutes !== undefined} title={messages.aboutMinutes(estimate)}>
      <input
        inputMode="numeric"
        aria-label={messages.minutesOf(props.title)}
        value={typed ?? item.minutes ?? estimate}
        placeholder={String(estimate)}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onChange={({ currentTarget }) => type(currentTarget.value)}
        onBlur={() => setTyped(null)}
      />
      {messages.minutes}
    </label>
  );
}
