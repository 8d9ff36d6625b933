import { type ReactNode, useState } from 'react';
import type { RunStop } from '#analysis/questions/answer.ts';
import { omit } from '#base/omit.ts';
import { Button } from '#page/controls/button.tsx';
import { CheckboxField, SelectField } from '#page/controls/fields.tsx';
import { ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { openLecture } from '#page/scene/playlist.ts';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { downloadScenario } from '#page/sharing/save-file.ts';
import { useAppState } from '#page/store/hooks.ts';
import { getRunStops, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { createSceneTextLocalizer, useFeatureTexts } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { Icon } from '#picture/svg/icons.tsx';
import type { ClassWhatIf } from '#scenario/library/playlist.ts';
import { MAX_ITEM_MINUTES } from '#scenario/library/playlist-schema.ts';
import { getStops } from '#scenario/types.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { type LectureEntry, type SavedLecture, toLecture } from '../saved-lectures.ts';
import { getLectureTexts } from '../texts/index.ts';
import { openWhatIf } from '../what-ifs/detours.ts';
import { hasLostStop } from '../what-ifs/lost-stop.ts';
import { getOpenWhatIf } from '../what-ifs/open-what-if.ts';
import {
  acceptWhatIfStop,
  discardWhatIf,
  keepWhatIf,
  moveEntries,
  removeEntry,
  repeatItem,
  selectStops,
  setMinutes,
} from './item-edits.ts';
import { findLeftScene, getSceneState } from './open-scene.ts';
import { PageList } from './page-list.tsx';
import {
  addStopAtCursor,
  changeRun,
  changeScene,
  changeStop,
  checkAndPlay,
  deleteStop,
  goToStop,
  highlightSelection,
  moveStopToCursor,
  returnToScene,
  revealAtCursor,
  setHiddenValues,
  toggleQuestion,
  writeSceneTitle,
} from './scene-edits.ts';
import { findStopGap } from './stop-gaps.ts';

interface Props {
  /** Both are absent for a scene that is in no lecture. */
  readonly lecture: SavedLecture | undefined;
  readonly entry: LectureEntry | undefined;
}

/** The open item: its title and options, and its stops with the what-ifs from class under them. */
export function Outline({ lecture, entry }: Props) {
  const { author } = useFeatureTexts(getLectureTexts);
  const isScene = useAppState((state) => getSceneState(state).source.kind !== 'slide');
  const stops = useAppState((state) => getRunStops(getSceneState(state)));
  const isScript = useAppState((state) => getSceneState(state).scenario.script !== undefined);
  const problems = useAppState((state) => state.sceneEditor?.problems) ?? [];
  const shown = isScene ? stops : [];

  const whatIfs = [...(entry?.item.whatIfs ?? []), ...(entry?.waiting ?? [])];
  const renderWhatIfs = (number: number): ReactNode =>
    entry !== undefined &&
    whatIfs
      .filter(({ stop }) => Math.min(stop, shown.length) === number)
      .map((whatIf) => <WhatIfRow key={whatIf.id} entry={entry} whatIf={whatIf} />);

  return (
    <section className="pane editor-outline" aria-label={author.stops} data-scene={isScene}>
      <header>
        {isScene ? <SceneTitleField /> : <h2>{author.slide.heading}</h2>}
        <MoreMenu label={author.itemMenu}>
          {lecture !== undefined && entry !== undefined && <EntryActions lecture={lecture} entry={entry} />}
          {isScene && <SceneActions entry={entry} />}
        </MoreMenu>
      </header>
      {lecture !== undefined && entry !== undefined && <MinutesField lecture={lecture} entry={entry} />}
      <div className="editor-stops">
        {lecture !== undefined && entry !== undefined && <PageList lecture={lecture} entry={entry} />}
        {renderWhatIfs(0)}
        {isScene && shown.length === 0 && <p className="author-hint">{author.about}</p>}
        <ol>
          {shown.map((stop, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a stop is identified by its index
            <li key={index}>
              <StopRow stop={stop} index={index} count={shown.length} entry={entry} />
              {renderWhatIfs(index + 1)}
            </li>
          ))}
        </ol>
        {entry !== undefined && shown.length > 2 && <p className="author-hint">{author.howToShorten}</p>}
      </div>
      <ValidationErrorList problems={problems} />
      {isScene && (
        <footer>
          <Button variant="secondary" onClick={() => addStopAtCursor(false)}>
            {author.addHere}
          </Button>
          <Button variant="secondary" onClick={() => addStopAtCursor(true)}>
            {author.askHere}
          </Button>
          <Button variant="secondary" onClick={changeRun}>
            {isScript ? author.editScript : author.changeRun}
          </Button>
        </footer>
      )}
    </section>
  );
}

function MoreMenu({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  const button = { variant: 'icon', 'aria-label': label, title: label, children: <Icon name="more" /> } as const;
  return (
    <PopoverMenu label={label} button={{ ...button, className: 'editor-more' }} width={300}>
      {children}
    </PopoverMenu>
  );
}

function useLocalizer(): ReturnType<typeof createSceneTextLocalizer> {
  const language = useAppState((state) => state.language);
  return createSceneTextLocalizer(
    language,
    useAppState((state) => getSceneState(state).scenario.about),
  );
}

function SceneTitleField() {
  const { author } = useFeatureTexts(getLectureTexts);
  const localize = useLocalizer();
  const title = useAppState((state) => getSceneState(state).scenario.title ?? '');
  return (
    <input
      className="editor-title"
      aria-label={author.sceneTitle}
      placeholder={author.sceneTitle}
      value={localize(title)}
      onChange={({ target }) => writeSceneTitle(target.value)}
    />
  );
}

interface EntryProps {
  readonly lecture: SavedLecture;
  readonly entry: LectureEntry;
}

/** Edits the minutes that are planned for an item. An empty field returns to the estimate. */
function MinutesField({ lecture, entry: { key, item } }: EntryProps) {
  const { author } = useFeatureTexts(getLectureTexts);
  const index = lecture.entries.findIndex((other) => other.key === key);
  const { from = 0, estimate = 0 } = usePlaylistSchedule(toLecture(lecture).list)[index] ?? {};
  const [typed, setTyped] = useState<string | null>(null);

  const type = (text: string): void => {
    const digits = text.normalize('NFKC');
    if (!/^\d*$/.test(digits) || Number(digits) > MAX_ITEM_MINUTES) return;
    setTyped(digits);
    setMinutes(key, Number(digits) || null);
  };

  return (
    <label className="editor-minutes" title={author.aboutMinutes(estimate)}>
      <input
        inputMode="numeric"
        aria-label={author.minutesLabel}
        value={typed ?? item.minutes ?? estimate}
        placeholder={String(estimate)}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onChange={({ currentTarget }) => type(currentTarget.value)}
        onBlur={() => setTyped(null)}
      />
      {author.minutesFrom(from)}
    </label>
  );
}

function EntryActions({ lecture, entry: { key, item } }: EntryProps) {
  const { author } = useFeatureTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const index = lecture.entries.findIndex((other) => other.key === key);
  const present = () => openLecture(toLecture(lecture), index, () => openDialog({ kind: 'present' }));

  return (
    <>
      <Button onClick={() => void present()}>{author.presentFromHere}</Button>
      {index > 0 && <Button onClick={() => moveEntries([key], index - 1)}>{author.earlier}</Button>}
      {index < lecture.entries.length - 1 && (
        <Button onClick={() => moveEntries([key], index + 1)}>{author.later}</Button>
      )}
      <Button onClick={() => void repeatItem(item)}>{author.repeat}</Button>
      <Button onClick={() => void removeEntry(key, getTitle(item))}>{author.removeItem}</Button>
    </>
  );
}

function inScene(action: () => void): () => void {
  return () => {
    returnToScene();
    action();
  };
}

function SceneActions({ entry }: Pick<Props, 'entry'>) {
  const { author } = useFeatureTexts(getLectureTexts);
  const hasBrokenRules = useAppState((state) => (getSceneState(state).scenario.broken?.length ?? 0) > 0);
  const isSecret = useAppState((state) => getSceneState(state).scenario.secret === true);
  const hasQuestions = useAppState((state) => getRunStops(getSceneState(state)).some(({ question }) => question));
  const { from, to, questions = true } = entry?.item.selection ?? {};

  return (
    <>
      {entry !== undefined && (from ?? to) !== undefined && (
        <Button onClick={() => selectStops(entry.key, () => ({ questions }))}>{author.allStops}</Button>
      )}
      {entry !== undefined && hasQuestions && (
        <CheckboxField
          label={author.askQuestions}
          checked={questions}
          onChange={(asks) => selectStops(entry.key, (selection) => ({ ...selection, questions: asks }))}
        />
      )}
      {hasBrokenRules && (
        <CheckboxField label={author.secret} checked={isSecret} onChange={(next) => changeScene({ secret: next })} />
      )}
      <Button onClick={inScene(checkAndPlay)}>{author.check}</Button>
      <Button onClick={inScene(() => void downloadScenario('speaker'))}>{author.save}</Button>
    </>
  );
}

interface StopProps extends Pick<Props, 'entry'> {
  readonly stop: RunStop;
  readonly index: number;
  readonly count: number;
}

function showRow(row: HTMLElement | null): void {
  if (row !== null) scrollIntoSight(row);
}

function StopRow(props: StopProps) {
  const { author } = useFeatureTexts(getLectureTexts);
  const localize = useLocalizer();
  const { stop, index, entry } = props;
  const isCurrent = useAppState(
    (state) => !state.playing && findLeftScene(state) === null && getStopFinder(state).at(state.cursor) === index,
  );
  const { from = 1, to = Infinity } = entry?.item.selection ?? {};
  const isKept = index + 1 >= from && index + 1 <= to;
  const gap = stop.line === undefined ? findStopGap(stop) : null;

  return (
    <div className="editor-stop" data-kept={isKept} data-question={stop.question !== undefined}>
      <Button
        ref={isCurrent ? showRow : null}
        aria-current={isCurrent ? 'step' : undefined}
        onClick={() => goToStop(index)}
      >
        <b>{index + 1}</b>{' '}
        <span>
          {gap !== null && <mark>{gap === 'momentLost' ? author.momentLost : author.unfinished}</mark>}{' '}
          {!isKept && <i>{author.leftOut}</i>} {localize(stop.question ?? '') || localize(stop.text)}
        </span>
      </Button>
      <MoreMenu label={author.stopMenu(index + 1)}>
        {entry !== undefined && <RangeActions {...props} entry={entry} />}
        {stop.line === undefined && <StopActions stop={stop} index={index} />}
        {stop.line !== undefined && <Button onClick={changeRun}>{author.editScript}</Button>}
      </MoreMenu>
    </div>
  );
}

/** The actions that make an item's range start or end at this stop. An end that passes the other one takes it along. */
function RangeActions({ index, count, entry: { key } }: StopProps & { readonly entry: LectureEntry }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const number = index + 1;
  const startHere = (): void =>
    selectStops(key, ({ to, questions = true }) => ({ from: number, to: to && Math.max(to, number), questions }));
  const endHere = (): void =>
    selectStops(key, ({ from = 1, questions = true }) => ({
      from: Math.min(from, number),
      to: number < count ? number : undefined,
      questions,
    }));

  return (
    <>
      <Button onClick={startHere}>{author.startHere}</Button>
      <Button onClick={endHere}>{author.endHere}</Button>
    </>
  );
}

/** The actions on a stop that the scene stores, unlike that of a script's line. */
function StopActions({ stop, index }: Pick<StopProps, 'stop' | 'index'>) {
  const { author } = useFeatureTexts(getLectureTexts);
  const storedIndex = useAppState((state) => getStops(state.scenario).indexOf(stop));
  const isAtAnyStop = useAppState((state) => state.playing || getStopFinder(state).at(state.cursor) !== null);
  const isCursorLater = useAppState((state) => {
    const found = getStopFinder(state)
      .all()
      .find(({ stopIndex }) => stopIndex === index);
    return found !== undefined && compareCursors(state.cursor, found) > 0;
  });
  const asks = stop.question !== undefined;
  // The preview shows a what-if.
  if (storedIndex < 0) return null;

  return (
    <>
      <Button disabled={isAtAnyStop} title={author.moveHelp} onClick={() => moveStopToCursor(stop, storedIndex)}>
        {author.moveHere}
      </Button>
      {asks && (
        <Button disabled={!isCursorLater} title={author.revealHelp} onClick={() => revealAtCursor(stop, storedIndex)}>
          {author.revealHere}
        </Button>
      )}
      {stop.reveal !== undefined && (
        <Button onClick={() => changeStop(storedIndex, omit(stop, 'reveal'))}>{author.removeReveal}</Button>
      )}
      {asks && <HiddenValuesField stop={stop} index={storedIndex} />}
      {stop.figure === undefined && (
        <>
          <Button onClick={() => highlightSelection(stop, storedIndex)}>{author.lightSelected}</Button>
          <Button onClick={() => toggleQuestion(stop, storedIndex)}>
            {asks ? author.removeQuestion : author.addQuestion}
          </Button>
        </>
      )}
      <Button onClick={() => deleteStop(storedIndex)}>{author.remove}</Button>
    </>
  );
}

const HIDDEN_VALUES = ['commitment', 'logs', 'votedFor', 'nothing'] as const;

function HiddenValuesField({ stop, index }: Pick<StopProps, 'stop' | 'index'>) {
  const { author } = useFeatureTexts(getLectureTexts);
  return (
    <SelectField
      label={author.hides.label}
      value={stop.focus?.hides ?? 'commitment'}
      options={HIDDEN_VALUES.map((value) => ({ value, label: author.hides[value] }))}
      onChange={(value) => setHiddenValues(stop, index, value as (typeof HIDDEN_VALUES)[number])}
    />
  );
}

function WhatIfRow({ entry, whatIf }: { readonly entry: LectureEntry; readonly whatIf: ClassWhatIf }) {
  const { author, lectures, common } = useFeatureTexts(getLectureTexts);
  const isCurrent = useAppState((state) => getOpenWhatIf(state)?.id === whatIf.id);
  const isWaiting = entry.waiting.includes(whatIf);
  const title = whatIf.title || lectures.untitledWhatIf;
  const name = (action: string): string => action + common.signs.colon + title;
  const discard = (): void => {
    if (isCurrent) returnToScene();
    discardWhatIf(entry.key, whatIf.id);
  };

  return (
    <div ref={isWaiting ? showRow : null} className="editor-what-if" data-waiting={isWaiting}>
      <Button aria-current={isCurrent ? 'step' : undefined} onClick={() => void openWhatIf(whatIf, 'end')}>
        <Icon name="branch" size={16} />
        <span>
          <b>{title}</b> <small>{whatIf.outcome}</small>
        </span>
      </Button>
      {hasLostStop(whatIf, entry.item.selection) && (
        <p className="author-row">
          <mark>{author.stopLost}</mark>
          <Button variant="quiet" onClick={() => acceptWhatIfStop(entry, whatIf.id)}>
            {author.leaveAtStop}
          </Button>
        </p>
      )}
      <p className="author-row">
        {isWaiting && (
          <Button variant="tinted" aria-label={name(author.keep)} onClick={() => keepWhatIf(entry, whatIf)}>
            {author.keep}
          </Button>
        )}
        <small>{isWaiting ? author.fromClass : author.isKept}</small>
        <Button variant="quiet" aria-label={name(author.discard)} onClick={discard}>
          {author.discard}
        </Button>
      </p>
    </div>
  );
}
