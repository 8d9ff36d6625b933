import { memo, useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { peekSceneStops } from '#page/scene/item-stops.ts';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { Icon } from '#picture/svg/icons.tsx';
import type { PlaylistItem } from '#scenario/library/playlist.ts';
import { chooseSlideFiles } from '../import/choose-files.ts';
import { ItemPicture } from '../item-picture.tsx';
import { type LectureEntry, type SavedLecture, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { hasLostStop } from '../what-ifs/lost-stop.ts';
import { addPlayedRun, addScript, addSlide, moveEntry } from './item-edits.ts';
import { openEntry } from './open-entry.ts';
import { findStopGap } from './stop-gaps.ts';
import { useReorder } from './use-reorder.ts';

/** What *Add* offers, each with an item that illustrates it. */
const ADDITIONS = [
  {
    kind: 'files',
    add: chooseSlideFiles,
    sample: { slide: { title: 'Your slides', text: 'the first line of a page\nthe second one' } },
  },
  { kind: 'library', add: () => openDialog({ kind: 'library' }), sample: { id: 'repairing-logs', variant: null } },
  { kind: 'script', add: addScript, sample: { id: 'up-to-date-log', variant: null } },
  { kind: 'run', add: addPlayedRun, sample: { id: 'first-election', variant: null } },
  {
    kind: 'slide',
    add: addSlide,
    sample: { slide: { title: 'The title of a slide', text: 'a longer first line\n  second\n  the third' } },
  },
] as const satisfies readonly { kind: string; add: () => unknown; sample: PlaylistItem }[];

export function FirstItemChoices() {
  const { add: texts } = useFeatureTexts(getLectureTexts).author;
  return (
    <section className="pane editor-first">
      <h2>{texts.first}</h2>
      <div>
        {ADDITIONS.map(({ kind, add, sample }) => (
          <Button key={kind} onClick={() => void add()}>
            <ItemPicture item={sample} />
            <b>{texts[kind]}</b> <small>{texts.about[kind]}</small>
          </Button>
        ))}
      </div>
    </section>
  );
}

/** The items of a lecture in a row. They are reordered by dragging, or with Shift and the arrow keys. */
export function Filmstrip({
  lecture,
  openKey,
}: {
  readonly lecture: SavedLecture;
  readonly openKey: string | undefined;
}) {
  const { author, playlists } = useFeatureTexts(getLectureTexts);
  const schedule = usePlaylistSchedule(toLecture(lecture).list);
  const [announcement, setAnnouncement] = useState('');
  const { entries } = lecture;

  const { listProps, getShift } = useReorder(entries.length, (from, to) => {
    const entry = entries[from];
    if (entry !== undefined) moveEntry(entry.key, to);
    setAnnouncement(playlists.placeSaid(to + 1, entries.length));
  });

  return (
    <nav className="filmstrip" aria-label={author.items}>
      <div>
        <ol {...listProps}>
          {entries.map((entry, index) => (
            <Tile
              key={entry.key}
              lectureId={lecture.id}
              entry={entry}
              number={index + 1}
              minutes={entry.item.minutes ?? schedule[index]?.estimate ?? 0}
              stopCount={entry.item.selection && peekSceneStops(entry.item)?.stops.length}
              isOpen={entry.key === openKey}
              shift={getShift(index)}
            />
          ))}
        </ol>
      </div>
      <PopoverMenu
        label={author.add.label}
        width={260}
        button={{ variant: 'secondary', className: 'filmstrip-add', children: author.add.label }}
      >
        {ADDITIONS.map(({ kind, add }) => (
          <Button key={kind} onClick={() => void add()}>
            {author.add[kind]}
          </Button>
        ))}
      </PopoverMenu>
      <p className="visually-hidden" aria-live="polite">
        {announcement}
      </p>
    </nav>
  );
}

interface TileProps {
  readonly lectureId: string;
  readonly entry: LectureEntry;
  readonly number: number;
  readonly minutes: number;
  /** The stops of the whole scene, if the item keeps only some. */
  readonly stopCount: number | undefined;
  readonly isOpen: boolean;
  /** How far a drag has displaced it, in px. */
  readonly shift: number | undefined;
}

function showTile(tile: HTMLElement | null): void {
  if (tile !== null) scrollIntoSight(tile);
}

/** A keystroke renders only the tile whose item it has changed. */
const Tile = memo(function Tile({ lectureId, entry, number, minutes, stopCount, isOpen, shift }: TileProps) {
  const { author, common } = useFeatureTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const { key, item, waiting } = entry;
  const { from = 1, to = stopCount, questions } = item.selection ?? {};
  const whatIfs = [...(item.whatIfs ?? []), ...waiting];
  const gaps = item.own?.scenario.beats?.flatMap((stop) => findStopGap(stop) ?? []) ?? [];

  const details = [author.minutes(minutes)];
  if (stopCount !== undefined && to !== undefined && to - from + 1 < stopCount)
    details.push(author.someStops(to - from + 1, stopCount));
  if (questions === false) details.push(author.noQuestions);

  let flag: string | null = null;
  if (gaps.includes('momentLost') || whatIfs.some((whatIf) => hasLostStop(whatIf, item.selection)))
    flag = author.momentLost;
  else if (gaps.length > 0) flag = author.unfinished;
  else if (waiting.length > 0) flag = author.toReview(waiting.length);
  else if (whatIfs.length > 0) flag = author.whatIfCount(whatIfs.length);

  return (
    <li style={shift === undefined ? undefined : { translate: `${shift}px` }}>
      <Button
        ref={isOpen ? showTile : null}
        aria-current={isOpen ? 'true' : undefined}
        aria-keyshortcuts="Shift+ArrowLeft Shift+ArrowRight"
        title={`${getTitle(item)}\n${author.howToMove}`}
        onClick={() => isOpen || void openEntry(lectureId, key)}
      >
        <span className="tile-number" data-grip>
          {number} <Icon name="grip" size={14} />
        </span>{' '}
        <ItemPicture item={item} />
        <b>{getTitle(item)}</b> <small>{details.join(common.signs.part)}</small> {flag !== null && <mark>{flag}</mark>}
      </Button>
    </li>
  );
});
