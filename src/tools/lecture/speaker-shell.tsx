import './speaker.css';
import { useEffect, useMemo, useState } from 'react';
import type { ClusterAction } from '../../engine/cluster/types.ts';
import { useTextContext } from '../../page/headline/headline-content.ts';
import { listServerAddresses } from '../../page/menus/topology.ts';
import { Button } from '../../page/shared/button.tsx';
import { getPageBaseUrl } from '../../page/shared/page-url.ts';
import { buildPlaylistSchedule, useSceneTitle } from '../../page/shared/playlist-schedule.ts';
import { ToolSlot } from '../../page/shared/tool-slot.tsx';
import { PresentationPicture } from '../../page/shell/presentation-view.tsx';
import { syncPresentationWindows } from '../../page/state/audience.ts';
import { findOriginalSceneBranch } from '../../page/state/branching.ts';
import { useAppState, useWorldAtCursor } from '../../page/state/hooks.ts';
import { getAdjacentScene, getPresentationPosition, openSceneByRef } from '../../page/state/playlist.ts';
import {
  clearPenStrokes,
  overlayStore,
  toggleAnnotationTool,
  useOverlayState,
} from '../../page/state/presentation-overlay.ts';
import {
  exitPresentationMode,
  findStopAtOrBeforeCursor,
  navigateByArrowKey,
  returnToOriginalScene,
  seekToStop,
} from '../../page/state/presenting.ts';
import { computeCorrectAnswer } from '../../page/state/quiz.ts';
import { appStore } from '../../page/state/store.ts';
import { useSceneTextLocalizer, useToolTexts } from '../../page/state/text.ts';
import { formatSceneRef } from '../../run/scenario/playlist.ts';
import type { StopJson } from '../../run/scenario/types.ts';
import { formatGuess, toCorrectGuess } from '../../texts/describe/guess.ts';
import { fillTemplate } from '../../texts/text.ts';
import { getLectureTexts } from './texts/index.ts';

/** The speaker's window: a preview of the audience's display, notes, the expected answer, the next stop and a clock. */
export default function SpeakerView() {
  const { stage, speaker } = useToolTexts(getLectureTexts);
  const isHeld = useOverlayState((state) => state.frozen);
  const isOnBranch = useAppState((state) => findOriginalSceneBranch(state) !== null);
  useEffect(() => syncPresentationWindows(), []);
  return (
    <main className="speaker" aria-label={speaker.title}>
      <header className="speaker-head">
        <h1>{speaker.title}</h1>
        <Button className="quiet" onClick={() => exitPresentationMode()}>
          {stage.leave}
        </Button>
      </header>
      <section className="speaker-picture">
        <div className={isHeld ? 'speaker-frame held' : 'speaker-frame'}>
          <PresentationPicture />
        </div>
        <Controls isHeld={isHeld} />
        <StopList />
      </section>
      <section className="speaker-side">
        <SpeakerClock />
        <SpeakerPlaylist />
        <ToolSlot at="speakerNotes" />
        {isOnBranch ? <p>{speaker.resting}</p> : <SpeakerNotes />}
      </section>
    </main>
  );
}

function Controls({ isHeld }: { readonly isHeld: boolean }) {
  const { speaker } = useToolTexts(getLectureTexts);
  const isBlank = useOverlayState((state) => state.blank);
  const hand = useOverlayState((state) => state.hand);
  const [status, setStatus] = useState('');
  const openAudienceWindow = (): void => {
    const hash = '#/scene/first-election?m=stage&p=follow';
    const opened = window.open(`${getPageBaseUrl().url.replace(/#.*$/, '')}${hash}`, 'raftlight-room', 'popup');
    setStatus(opened === null ? speaker.refused : speaker.opened);
  };
  const controls: readonly (readonly [words: string, deed: () => void, isPressed?: boolean])[] = [
    [speaker.previous, () => navigateByArrowKey(-1)],
    [speaker.next, () => navigateByArrowKey(1)],
    [isBlank ? speaker.unblank : speaker.blank, () => overlayStore.setState({ blank: !isBlank }), isBlank],
    [isHeld ? speaker.unhold : speaker.hold, () => overlayStore.setState({ frozen: !isHeld }), isHeld],
    [speaker.pointer, () => toggleAnnotationTool('pointer'), hand === 'pointer'],
    [speaker.pen, () => toggleAnnotationTool('pen'), hand === 'pen'],
    [speaker.wipe, clearPenStrokes],
    [speaker.back, () => returnToOriginalScene()],
    [speaker.open, openAudienceWindow],
  ];
  return (
    <>
      <div className="ways">
        {controls.map(([label, onClick, isPressed], index) => (
          <Button
            // biome-ignore lint/suspicious/noArrayIndexKey: a control keeps its index when its label changes
            key={index}
            className={label === speaker.next ? 'way primary' : 'way'}
            aria-pressed={isPressed}
            onClick={onClick}
          >
            {label}
          </Button>
        ))}
      </div>
      <p role="status" className="speaker-told">
        {isHeld ? speaker.held : status}
      </p>
    </>
  );
}

const NO_BEATS = [] as const;

/** Lists all stops, each as a button that jumps to it. */
function StopList() {
  const { speaker } = useToolTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const beats = useAppState((state) => state.scenario.beats) ?? NO_BEATS;
  return (
    <nav aria-label={speaker.overview} className="speaker-overview">
      <h2>{speaker.overview}</h2>
      <ol>
        {beats.map((beat, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a stop is identified by its index
          <li key={index}>
            <Button onClick={() => seekToStop(index)}>{localize(beat.question ?? beat.text)}</Button>
          </li>
        ))}
      </ol>
    </nav>
  );
}

const SECOND_MS = 1000;
const START_TIME_KEY = 'raftlight.lecture';

/** Returns the lecture's start time, which is kept in session storage so that a reload does not reset it. */
function loadOrInitStartTime(): number {
  try {
    const stored = Number(sessionStorage.getItem(START_TIME_KEY));
    if (stored > 0) return stored;
    sessionStorage.setItem(START_TIME_KEY, String(Date.now()));
  } catch {
    // Without storage, the lecture starts when the window opens.
  }
  return Date.now();
}

/** Shows the time of day and the elapsed lecture time. */
function SpeakerClock() {
  const { speaker } = useToolTexts(getLectureTexts);
  const [start, setStart] = useState(loadOrInitStartTime);
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SECOND_MS);
    return () => clearInterval(timer);
  }, []);
  const restart = (): void => {
    try {
      sessionStorage.removeItem(START_TIME_KEY);
    } catch {
      // Storage is unavailable, so there is nothing to remove.
    }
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
      <Button className="quiet" onClick={restart}>
        {speaker.restart}
      </Button>
    </div>
  );
}

/** Shows the scene's position and planned time in the lecture, with links to all other scenes. */
function SpeakerPlaylist() {
  const { playlists: messages, speaker } = useToolTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const view = useAppState((state) => state.view);
  const source = useAppState((state) => state.source);
  const here = getPresentationPosition({ view, source });
  if (here === null) return null;
  const plan = buildPlaylistSchedule(here.list);
  const due = plan[here.index];
  const all = plan[plan.length - 1]?.to ?? 0;
  return (
    <nav className="speaker-playlist" aria-label={messages.region}>
      <p>{due !== undefined && speaker.planned(due.from, due.to, all)}</p>
      <details>
        <summary>{messages.placeSaid(here.index + 1, here.list.length)}</summary>
        <ol>
          {plan.map(({ ref, from }, index) => (
            <li key={formatSceneRef(ref)}>
              <Button aria-current={index === here.index ? 'true' : undefined} onClick={() => void openSceneByRef(ref)}>
                {getTitle(ref)} <small>{messages.from(from)}</small>
              </Button>
            </li>
          ))}
        </ol>
      </details>
    </nav>
  );
}

/** Shows the speaker-only information for the current stop: the expected answer, the notes and what comes next. */
function SpeakerNotes() {
  const { speaker } = useToolTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const beats = useAppState((state) => state.scenario.beats) ?? [];
  const index = useAppState(() => findStopAtOrBeforeCursor()?.beat ?? -1);
  const beat = beats[index];
  const next = beats[index + 1];
  const afterwards = useAfterLastStopText();
  return (
    <>
      <h2>{beat === undefined ? speaker.noBeat : speaker.beat(index + 1, beats.length)}</h2>
      {beat?.question !== undefined && <ExpectedAnswer beat={index} json={beat} />}
      {beat !== undefined && <SuggestedActions beat={beat} />}
      <h2>{speaker.notes}</h2>
      <p>{beat?.notes === undefined ? speaker.noNotes : localize(beat.notes)}</p>
      <h2>{speaker.nextUp}</h2>
      <p className="speaker-next">{next === undefined ? afterwards : localize(next.question ?? next.text)}</p>
    </>
  );
}

/** One-click faults that an audience is likely to ask about, for the first two servers that a stop mentions. */
function SuggestedActions({ beat }: { readonly beat: StopJson }) {
  const { text, name } = useTextContext();
  const { world } = useWorldAtCursor();
  const mentionedWords = `${beat.question?.en ?? ''} ${beat.text.en}`.split(/\W+/);
  const named = world.hosts.filter(
    ({ address, state }) => state.kind !== 'client' && mentionedWords.includes(name(address)),
  );
  const offers = named.slice(0, 2).flatMap(({ address: server, up }): (readonly [string, ClusterAction])[] => {
    const { crash, restart, cutOff } = text.firstSteps.next;
    const who = { who: name(server) };
    const groups = [[server], listServerAddresses(world).filter((other) => other !== server)];
    if (!up) return [[fillTemplate(restart, who), { do: 'restart', server }]];
    const cuts = world.links.some(({ cut }) => cut)
      ? []
      : [[fillTemplate(cutOff, who), { do: 'partition', groups }] as const];
    return [[fillTemplate(crash, who), { do: 'crash', server }], ...cuts];
  });
  if (offers.length === 0) return null;
  return (
    <>
      <h2>{text.beat.whatIf}</h2>
      <div className="ways">
        {offers.map(([label, action]) => (
          <Button key={label} className="way" onClick={() => appStore.getState().act(action)}>
            {label}
          </Button>
        ))}
      </div>
    </>
  );
}

/** Returns the text for what follows the scene's last stop. */
function useAfterLastStopText(): string {
  const { speaker, playlists } = useToolTexts(getLectureTexts);
  const getTitle = useSceneTitle();
  const view = useAppState((state) => state.view);
  const source = useAppState((state) => state.source);
  const next = getAdjacentScene({ view, source }, 1);
  return next === null ? speaker.nothingNext : playlists.next(getTitle(next));
}

/** Shows the correct answer to a stop's question, as determined by the run. */
function ExpectedAnswer({ beat, json }: { readonly beat: number; readonly json: StopJson }) {
  const { speaker, quiz } = useToolTexts(getLectureTexts);
  const localize = useSceneTextLocalizer();
  const words = useTextContext();
  const branch = useAppState((state) => state.branchId);
  const scenario = useAppState((state) => state.scenario);
  const answer = useMemo(() => {
    const state = appStore.getState();
    return state.branchId === branch && state.scenario === scenario ? computeCorrectAnswer(state, beat) : null;
  }, [beat, branch, scenario]);
  const right = toCorrectGuess(answer);
  return (
    <>
      <p>
        <b>{speaker.expected}:</b> {right === null ? quiz.undecided : formatGuess(words, json, right)}
      </p>
      {json.because !== undefined && <p>{localize(json.because)}</p>}
    </>
  );
}
