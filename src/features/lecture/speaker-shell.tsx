import type { RunStop } from '#analysis/questions/answer.ts';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { sessionValue } from '#page/store/session-value.ts';
import './speaker.css';
import { type ChangeEvent, type KeyboardEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { performActions } from '#page/commands/action-command.ts';
import { navigateByArrowKey, returnToOriginal } from '#page/commands/arrow-keys.ts';
import { listServerAddresses } from '#page/commands/topology.ts';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getAdjacentItem, getPresentationPosition, openItem } from '#page/scene/playlist.ts';
import { usePlaylistSchedule, useSceneTitle } from '#page/scene/playlist-schedule.ts';
import { findStopAtOrBeforeCursor, seekToStop } from '#page/scene/presenting.ts';
import { openProjectorWindow, syncPresentationWindows } from '#page/scene/projector.ts';
import { computeCorrectAnswer } from '#page/scene/quiz.ts';
import { PresentationPicture } from '#page/shell/presentation/presentation-view.tsx';
import { getCurrentRun, getOpenSlide } from '#page/store/current-run.ts';
import { useAppState, useWorldAtCursor } from '#page/store/hooks.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useScenarioTitle, useSceneTextLocalizer, useTextContext } from '#page/store/texts.ts';
import {
  clearPenStrokes,
  toggleAnnotationTool,
  toggleBlank,
  updateOverlay,
} from '#page/store/view/presentation-overlay.ts';
import type { StopJson } from '#scenario/types.ts';
import { formatGuess, toCorrectGuess } from '#texts/describe/guess.ts';
import { fillTemplate } from '#texts/template.ts';
import { getLectureTexts } from './texts/index.ts';

const NO_STOPS: readonly RunStop[] = [];

/** The speaker's window: a preview of the projector, notes, the expected answer, the next stop and a clock. */
export default function SpeakerView() {
  const { presentation, speaker } = useFeatureTexts(getLectureTexts);
  const isHeld = useAppState((state) => state.overlay.frozen);
  const [status, setStatus] = useState('');
  const index = useAppState(() => findStopAtOrBeforeCursor()?.stopIndex ?? -1);
  // The stop of a slide has nothing to say.
  const stops = useAppState((state) => (getOpenSlide(state) === null ? getRunStops(state) : NO_STOPS));

  useEffect(() => syncPresentationWindows(), []);
  useEffect(() => appStore.subscribe(({ cursor }, before) => cursor.step !== before.cursor.step && setStatus('')), []);

  return (
    <main className="speaker" aria-label={speaker.title}>
      <header className="speaker-head">
        <h1>{speaker.title}</h1>
        <SpeakerClock />
        <OpenProjectorWindowButton onStatus={setStatus} />
        <Button variant="quiet" onClick={() => exitPresentationMode()}>
          {presentation.leave}
        </Button>
      </header>
      <section className="speaker-picture">
        <div className={isHeld ? 'speaker-miniature held' : 'speaker-miniature'}>
          <PresentationPicture />
          <p role="status" className="speaker-status">
            {isHeld ? speaker.held : status}
          </p>
        </div>
        <Controls isHeld={isHeld} />
        <div className="speaker-what-if">
          <FeatureSlot at="speakerTools" />
          {stops[index] !== undefined && <SuggestedActions stop={stops[index]} />}
        </div>
        <StopList stops={stops} index={index} />
      </section>
      <section className="speaker-side">
        <SpeakerPlaylist />
        <SpeakerNotes stops={stops} index={index} />
      </section>
    </main>
  );
}

function OpenProjectorWindowButton({ onStatus }: { readonly onStatus: (status: string) => void }) {
  const { speaker, present } = useFeatureTexts(getLectureTexts);
  return (
    <Button
      variant="quiet"
      className="speaker-open"
      onClick={() => onStatus(openProjectorWindow() ? speaker.opened : present.refused)}
    >
      {speaker.open}
    </Button>
  );
}

function Controls({ isHeld }: { readonly isHeld: boolean }) {
  const { speaker } = useFeatureTexts(getLectureTexts);
  const isBlank = useAppState((state) => state.overlay.blank);
  const hand = useAppState((state) => state.overlay.hand);
  // A screen has one primary button. During a what-if, that is *Back to the scene* instead of *Next*.
  const isWhatIf = useAppState((state) => getCurrentRun(state).kind === 'whatIf');

  const controls: readonly (readonly [label: string, onClick: () => void, isPressed?: boolean])[] = [
    [speaker.previous, () => navigateByArrowKey(-1)],
    [speaker.next, () => navigateByArrowKey(1)],
    [speaker.back, () => returnToOriginal()],
    [isBlank ? speaker.unblank : speaker.blank, toggleBlank, isBlank],
    [speaker.pointer, () => toggleAnnotationTool('pointer'), hand === 'pointer'],
    [speaker.pen, () => toggleAnnotationTool('pen'), hand === 'pen'],
    [speaker.wipe, clearPenStrokes],
    [isHeld ? speaker.unhold : speaker.hold, () => updateOverlay({ frozen: !isHeld }), isHeld],
  ];

  return (
    <div className="speaker-controls">
      {controls.map(([label, onClick, isPressed], index) => (
        <Button
          // biome-ignore lint/suspicious/noArrayIndexKey: a control keeps its index when its label changes
          key={index}
          variant={label === speaker.next && !isWhatIf ? 'primary' : 'secondary'}
          aria-pressed={isPressed}
          onClick={onClick}
        >
          {label}
        </Button>
      ))}
    </div>
  );
}

interface StopProps {
  readonly stops: readonly RunStop[];
  /** The stop at or before the cursor, or -1. */
  readonly index: number;
}

/** Lists all stops, each as a button that jumps to it. */
function StopList({ stops, index: current }: StopProps) {
  const { speaker } = useFeatureTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const list = useRef<HTMLElement>(null);

  // `scrollIntoView` would scroll the whole window on a narrow screen.
  useEffect(() => {
    const row = list.current?.querySelectorAll('li')[Math.max(0, current - 1)];
    if (list.current !== null) list.current.scrollTop = row?.offsetTop ?? 0;
  }, [current]);

  return (
    <nav ref={list} aria-label={speaker.overview} className="speaker-overview">
      <ol>
        {stops.map((stop, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a stop is identified by its index
          <li key={index}>
            <Button aria-current={index === current ? 'step' : undefined} onClick={() => seekToStop(index)}>
              <b>{index + 1}</b> {localize(stop.question ?? stop.text)}
            </Button>
          </li>
        ))}
      </ol>
    </nav>
  );
}

const SECOND_MS = 1000;
const storedStartMs = sessionValue<number>('raftlight.lecture');

/** Returns the lecture's start time, which is kept in session storage so that a reload does not reset it. */
function loadOrInitStartTime(): number {
  const stored = Number(storedStartMs.get());
  if (stored > 0) return stored;

  const nowMs = Date.now();
  storedStartMs.set(nowMs);
  return nowMs;
}

/** Shows the time of day and the elapsed lecture time. */
function SpeakerClock() {
  const { speaker } = useFeatureTexts(getLectureTexts);
  const [start, setStart] = useState(loadOrInitStartTime);
  const [now, setNow] = useState(() => Date.now());

  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SECOND_MS);
    return () => clearInterval(timer);
  }, []);

  const restart = (): void => {
    storedStartMs.set(null);
    setStart(loadOrInitStartTime());
  };

  const minutes = Math.max(0, Math.floor((now - start) / 60_000));
  const seconds = Math.max(0, Math.floor(((now - start) % 60_000) / SECOND_MS));
  return (
    <div className="speaker-clock">
      <dl>
        <div>
          <dt>{speaker.clock}</dt>
          <dd>{new Date(now).toTimeString().slice(0, 5)}</dd>
        </div>
        <div>
          <dt>{speaker.elapsed}</dt>
          <dd>{`${minutes}:${String(seconds).padStart(2, '0')}`}</dd>
        </div>
      </dl>
      <Button variant="quiet" onClick={restart}>
        {speaker.restart}
      </Button>
    </div>
  );
}

/** Shows the scene's position and planned time in the lecture, with a choice of all other scenes. */
function SpeakerPlaylist() {
  const { playlists: messages, speaker } = useFeatureTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const linkOptions = useAppState((state) => state.linkOptions);
  const source = useAppState((state) => state.source);
  const here = getPresentationPosition({ linkOptions, source });
  const title = useScenarioTitle();
  const plan = usePlaylistSchedule(here?.list ?? []);
  if (here === null) return <h2>{title}</h2>;

  const due = plan[here.index];
  const open = ({ target }: ChangeEvent<HTMLSelectElement>): void => {
    const index = target.selectedIndex;
    const item = here.list[index];
    if (item !== undefined) void openItem({ item, index });
  };

  return (
    <nav className="speaker-playlist" aria-label={messages.region}>
      <select
        aria-label={messages.placeSaid(here.index + 1, here.list.length)}
        value={here.index}
        onChange={open}
        onKeyDown={forwardClickerKeys}
      >
        {plan.map(({ item }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an item is identified by its index
          <option key={index} value={index}>
            {`${index + 1} / ${plan.length} · ${getTitle(item)}`}
          </option>
        ))}
      </select>
      <p>{due !== undefined && speaker.planned(due.from, due.to, plan.at(-1)?.to ?? 0)}</p>
    </nav>
  );
}

const CLICKER_KEYS: { readonly [key: string]: 1 | -1 } = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

/**
 * Handles a clicker's keys in the list, which keeps the focus after a choice. They must go to the next stop, not to the
 * next scene.
 */
function forwardClickerKeys(event: KeyboardEvent): void {
  if (/^[b.]$/i.test(event.key)) toggleBlank();

  const direction = CLICKER_KEYS[event.key];
  if (direction === undefined) return;
  event.preventDefault();
  navigateByArrowKey(direction);
}

/** Shows the speaker-only information for the current stop: the notes, the expected answer and what comes next. */
function SpeakerNotes({ stops, index }: StopProps) {
  const { speaker } = useFeatureTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const isOnBranch = useAppState((state) => getCurrentRun(state).kind === 'whatIf');

  const stop = stops[index];
  const next = stops[index + 1];
  const afterwards = useAfterLastStopText();
  const slideNotes = useAppState((state) => getOpenSlide(state)?.notes);
  const notes = stop?.notes === undefined ? (slideNotes ?? speaker.noNotes) : localize(stop.notes);

  return (
    <>
      <ScrollingSection
        label={speaker.notes}
        note={stop === undefined ? '' : speaker.stopPosition(index + 1, stops.length)}
      >
        <p>{isOnBranch ? speaker.resting : notes}</p>
      </ScrollingSection>
      <ScrollingSection label={speaker.expected}>
        {stop?.question === undefined ? (
          <p className="speaker-next">{stop?.outcome || speaker.noQuestion}</p>
        ) : (
          <ExpectedAnswer stopIndex={index} json={stop} />
        )}
        <FeatureSlot at="speakerNotes" />
      </ScrollingSection>
      <ScrollingSection label={speaker.nextUp}>
        <p className="speaker-next">
          {!isOnBranch && (next === undefined ? afterwards : localize(next.question ?? next.text))}
        </p>
      </ScrollingSection>
    </>
  );
}

function ScrollingSection(props: { readonly label: string; readonly note?: string; readonly children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <section aria-label={props.label} tabIndex={0}>
      <h2>
        {props.label} <span>{props.note}</span>
      </h2>
      {props.children}
    </section>
  );
}

/** One-click faults that an audience is likely to ask about, for the first two servers that a stop mentions. */
function SuggestedActions({ stop }: { readonly stop: StopJson }) {
  const { texts, name } = useTextContext();
  const { world } = useWorldAtCursor();

  const mentionedWords = `${stop.question?.en ?? ''} ${stop.text.en}`.split(/\W+/);
  const named = world.hosts.filter(
    ({ address, state }) => state.kind !== 'client' && mentionedWords.includes(name(address)),
  );

  const { crash, restart, cutOff } = texts.firstSteps.next;
  const hasCutLink = world.links.some(({ cut }) => cut);
  const offers: [label: string, action: ClusterAction][] = [];
  for (const { address: server, up } of named.slice(0, 2)) {
    const who = { who: name(server) };
    if (!up) {
      offers.push([fillTemplate(restart, who), { do: 'restart', server }]);
      continue;
    }

    offers.push([fillTemplate(crash, who), { do: 'crash', server }]);
    const groups = [[server], listServerAddresses(world).filter((other) => other !== server)];
    if (!hasCutLink) offers.push([fillTemplate(cutOff, who), { do: 'partition', groups }]);
  }
  if (offers.length === 0) return null;

  return (
    <>
      <h2>{texts.scenePlayback.whatIf}</h2>
      {offers.map(([label, action]) => (
        <Button key={label} variant="secondary" onClick={() => performActions(action)}>
          {label}
        </Button>
      ))}
    </>
  );
}

/** Returns the text for what follows the scene's last stop. */
function useAfterLastStopText(): string {
  const { speaker, playlists } = useFeatureTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const linkOptions = useAppState((state) => state.linkOptions);
  const source = useAppState((state) => state.source);
  const next = getAdjacentItem({ linkOptions, source }, 1);
  if (next === null) return speaker.nothingNext;
  return (next.item.slide === undefined ? playlists.next : playlists.nextSlide)(getTitle(next.item));
}

/** Shows the correct answer to a stop's question, as determined by the run. */
function ExpectedAnswer({ stopIndex, json }: { readonly stopIndex: number; readonly json: StopJson }) {
  const { quiz } = useFeatureTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const context = useTextContext();
  const branch = useAppState((state) => state.branchId);
  const scenario = useAppState((state) => state.scenario);

  const answer = useMemo(() => {
    const state = appStore.getState();
    return state.branchId === branch && state.scenario === scenario ? computeCorrectAnswer(state, stopIndex) : null;
  }, [stopIndex, branch, scenario]);
  const right = toCorrectGuess(answer);

  return (
    <>
      <p>
        <b>{right === null ? quiz.undecided : formatGuess(context, json, right)}</b>
      </p>
      {json.because !== undefined && <p className="speaker-because">{localize(json.because)}</p>}
    </>
  );
}
