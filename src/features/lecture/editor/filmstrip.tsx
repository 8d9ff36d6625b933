import { memo, useState } from 'react';
import { at } from '#base/assert.ts';
import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { peekSceneStops } from '#page/scene/item-stops.ts';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { groupItems } from '#scenario/library/overlays.ts';
import type { PlaylistItem } from '#scenario/library/playlist.ts';
import { chooseSlideFiles } from '../import/choose-files.ts';
import { ItemPicture } from '../item-picture.tsx';
import { type LectureEntry, type SavedLecture, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { hasLostStop } from '../what-ifs/lost-stop.ts';
import { addPlayedRun, addScript, addSlide, moveEntries } from './item-edits.ts';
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

/** The items of a lecture in a row, with one card for the pages of a slide. They are reordered by dragging, or with Shift and the arrow keys. */
export function Filmstrip({
  lecture,
  openKey,
}: {
  readonly lecture: SavedLecture;
  readonly openKey: string | undefined;
}) {
  const texts = useFeatureTexts(getLectureTexts);
  const { author, playlists } = texts;
  const getTitle = useSceneTitle();
  const { list } = toLecture(lecture);
  const schedule = usePlaylistSchedule(list);
  const groups = groupItems(list);
  const [announcement, setAnnouncement] = useState('');
  const { entries } = lecture;

  const { listProps, getShift } = useReorder(groups.length, (from, to) => {
    const keys = entries.slice(at(groups, from).start, at(groups, from).end).map(({ key }) => key);
    const index = to < from ? at(groups, to).start : at(groups, to).end - keys.length;
    moveEntries(keys, index);
    setAnnouncement(playlists.placeSaid(index + 1, entries.length));
  });

  return (
    <nav className="filmstrip" aria-label={author.items}>
      <div>
        <ol {...listProps}>
          {groups.map(({ start, end }, index) => {
            const pages = entries.slice(start, end);
            // The last page of a slide is the complete one.
            const entry = at(entries, end - 1);
            return (
              <Tile
                key={entry.key}
                lectureId={lecture.id}
                entry={entry}
                number={start + 1}
                title={getTitle(entry.item)}
                details={describeTile(pages, at(schedule, end - 1).to - at(schedule, start).from, texts)}
                flag={findFlag(pages, texts)}
                howToMove={author.howToMove}
                isOpen={pages.some(({ key }) => key === openKey)}
                shift={getShift(index)}
              />
            );
          })}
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

type LectureTexts = ReturnType<typeof getLectureTexts>;

function describeTile(pages: readonly LectureEntry[], minutes: number, texts: LectureTexts): string {
  const { author, lectures, common } = texts;
  const { item } = at(pages, 0);
  const stopCount = item.selection && peekSceneStops(item)?.stops.length;
  const { from = 1, to = stopCount, questions } = item.selection ?? {};

  const details = [author.minutes(minutes)];
  if (pages.length > 1) details.push(lectures.pages(pages.length));
  if (stopCount !== undefined && to !== undefined && to - from + 1 < stopCount)
    details.push(author.someStops(to - from + 1, stopCount));
  if (questions === false) details.push(author.noQuestions);
  return details.join(common.signs.part);
}

/** Returns what most needs the author's attention in a card's items, or null. */
function findFlag(pages: readonly LectureEntry[], { author }: LectureTexts): string | null {
  if (pages.some(({ item }) => item.slide?.pdf?.pageLost)) return author.pageLost;
  if (pages.every(({ item, waiting }) => (item.own ?? item.whatIfs ?? waiting[0]) === undefined)) return null;

  const { selection, own } = at(pages, 0).item;
  const waiting = pages.flatMap((entry) => entry.waiting);
  const whatIfs = [...pages.flatMap(({ item }) => item.whatIfs ?? []), ...waiting];
  const gaps = own?.scenario.beats?.flatMap((stop) => findStopGap(stop) ?? []) ?? [];
  if (gaps.includes('momentLost') || whatIfs.some((whatIf) => hasLostStop(whatIf, selection))) return author.momentLost;
  if (gaps.length > 0) return author.unfinished;
  if (waiting.length > 0) return author.toReview(waiting.length);
  return whatIfs.length > 0 ? author.whatIfCount(whatIfs.length) : null;
}

interface TileProps {
  readonly lectureId: string;
  readonly entry: LectureEntry;
  readonly number: number;
  readonly title: string;
  readonly details: string;
  readonly flag: string | null;
  readonly howToMove: string;
  readonly isOpen: boolean;
  /** How far a drag has displaced it, in px. */
  readonly shift: number | undefined;
}

function showTile(tile: HTMLElement | null): void {
  if (tile !== null) scrollIntoSight(tile);
}

/** A keystroke renders only the tile whose item it has changed. A tile does not subscribe to the store, since there may be hundreds. */
const Tile = memo(function Tile({
  lectureId,
  entry,
  number,
  title,
  details,
  flag,
  howToMove,
  isOpen,
  shift,
}: TileProps) {
  const { key, item } = entry;
  return (
    <li style={shift === undefined ? undefined : { translate: `${shift}px` }}>
      <Button
        ref={isOpen ? showTile : null}
        aria-current={isOpen ? 'true' : undefined}
        aria-keyshortcuts="Shift+ArrowLeft Shift+ArrowRight"
        title={`${title}\n${howToMove}`}
        onClick={() => isOpen || void openEntry(lectureId, key)}
      >
        <span className="tile-number" data-grip>
          {number} <Icon name="grip" size={14} />
        </span>{' '}
        <ItemPicture item={item} />
        <b>{title}</b> <small>{details}</small> {flag !== null && <mark>{flag}</mark>}
      </Button>
    </li>
  );
});
