import '../styles/room.css';
import '../narration/withheld.css';
import { rowsOf } from '../../picture/figure/log-facts.ts';
import type { Size } from '../../picture/layout/point.ts';
import { usePatterns } from '../../picture/marks/patterns.ts';
import ProcessesView from '../../picture/protocols/processes-view.tsx';
import type { BeatJson } from '../../run/scenario/types.ts';
import { sentenceOf } from '../narration/narration-strip.tsx';
import { SpokenBeat } from '../narration/spoken-beat.tsx';
import { type Question, useQuestion } from '../narration/use-question.ts';
import { useTruth } from '../narration/what-if-card.tsx';
import { later } from '../shared/later.ts';
import { useSize } from '../shared/use-size.ts';
import { currentBeat, passedBeat } from '../state/beats.ts';
import { useApp, useTimeline } from '../state/hooks.ts';
import { usePicture } from '../state/picture.ts';
import { useStamps } from '../state/stamps.ts';
import { currentTimeline } from '../state/store.ts';
import { useNames, useSay, useText, useTitle } from '../state/text.ts';
import { comparesFileSystems } from '../state/withheld.ts';
import { StageAnswers } from './answers.tsx';
import { PresentedDiagram, PresentedLogs, PresentedRing, StageClients, StageServers } from './pictures.tsx';

const FileSystems = later(() => import('../../picture/protocols/file-systems.tsx'));
const PicturePanel = later(() => import('../../picture/protocols/picture-panel.tsx'));

/**
 * The smallest text of a picture that the back row reads: 3.4 % of its height, so that capitals are 2.3 % of it
 * (10 minutes of arc from eight heights away).
 */
const TEXT_SHARE = 0.034;
/** Held upright there is no back row, and lines have to fit. */
const WIDTH_SHARE = 0.05;

function stageTextSize({ width, height }: Size): number {
  return Math.ceil(Math.min(height * TEXT_SHARE, width * WIDTH_SHARE));
}

/** One question or sentence, one picture, and the answers: also small, in the speaker's window. */
export function StageContent() {
  const [box, size] = useSize<HTMLDivElement>();
  const beat = useApp(currentBeat);
  const question = useQuestionOn(beat);
  usePatterns();
  const { letter } = useText().stage;
  const text = stageTextSize(size);
  const hasAnswers =
    question?.json.question !== undefined && (question.json.choices ?? question.json.tap) !== undefined;
  return (
    <div ref={box} className="stage-box">
      <SpokenBeat labelOf={letter} inRoom />
      {size.height > 0 && (
        <div className={hasAnswers ? 'stage-content with-answers' : 'stage-content'} style={{ fontSize: text }}>
          <Heading beat={question?.json ?? beat} isQuestion={question !== null && question.stage !== 'resolved'} />
          <div className="stage-scene">
            <Picture focus={(question?.json ?? beat)?.focus?.view ?? null} text={text} />
            <StageServers />
            <StageClients />
          </div>
          {question !== null && hasAnswers && <StageAnswers key={question.beat} {...question} />}
        </div>
      )}
    </div>
  );
}

/** A stop on the way to the answer, and one where the answer has been told, speak for themselves: null. */
function useQuestionOn(here: BeatJson | null): Question | null {
  const question = useQuestion();
  const told = useApp((state) => state.told);
  if (question === null || here === null || here === question.json) return question;
  const isTold = question.stage === 'resolved' && told === question.beat;
  return question.stage === 'running' || isTold ? null : question;
}

/** Long texts are set smaller, never below what the back row reads. */
function sizeOf(said: string): string {
  if (said.length <= 48) return '2.4em';
  if (said.length <= 90) return '1.85em';
  return said.length <= 170 ? '1.4em' : '1.12em';
}

function Heading({ beat, isQuestion }: { readonly beat: BeatJson | null; readonly isQuestion: boolean }) {
  const say = useSay();
  const text = useText();
  const name = useNames();
  const timeline = useTimeline();
  const step = useApp((state) => state.cursor.step);
  const title = useTitle();
  const hasBeats = useApp(({ scenario }) => (scenario.beats ?? []).length > 0);
  const truth = useTruth();
  // On the way to the next stop the sentence of the last one stays: single events pass too fast to be read.
  const passed = useApp(passedBeat);
  const told = beat ?? passed;
  const sentence = (): string => {
    if (truth !== null) return truth.said;
    if (told === null) return step === 0 || hasBeats ? title : sentenceOf({ timeline, step }, text, name);
    return isQuestion && told.question !== undefined ? say(told.question) : say(told.because ?? told.text);
  };
  const said = sentence();
  return (
    <h1 className="stage-heading" style={{ fontSize: sizeOf(said) }}>
      {said}
    </h1>
  );
}

interface PictureProps {
  readonly focus: string | null;
  readonly text: number;
}

/** The picture that the scene has of its own, unless it asks for another view here. */
function Picture({ focus, text }: PictureProps) {
  const own = usePicture();
  const isLesson = useApp(({ scenario }) => scenario.lesson !== undefined);
  if (isLesson) return <LessonPicture text={text} />;
  if (own === 'none' || focus !== null) return <RingAndLogs focus={focus} text={text} />;
  return (
    <div className="stage-picture">
      <PicturePanel />
    </div>
  );
}

/** In sizes of its text. */
const TABLE_WIDTH = 19;

/** Of a small protocol: its events by time where they carry stamps, else its processes and what each remembers. */
function LessonPicture({ text }: { readonly text: number }) {
  const [box, size] = useSize<HTMLDivElement>();
  const hasStamps = useStamps() !== 'none';
  const isCompared = useApp(comparesFileSystems);
  if (isCompared) {
    return (
      <div className="stage-picture stage-processes" style={{ fontSize: text }}>
        <FileSystems />
      </div>
    );
  }
  // The table takes what the ring leaves, if that is enough.
  const isWide = size.width - size.height > text * TABLE_WIDTH;
  const ring = { width: isWide ? size.height : size.width, height: size.height };
  return (
    <div ref={box} className="stage-picture">
      {size.width > 0 && hasStamps && <PresentedDiagram size={size} text={text} />}
      {size.width > 0 && !hasStamps && <PresentedRing size={ring} text={text} />}
      {size.width > 0 && !hasStamps && isWide && (
        <div className="stage-processes" style={{ fontSize: text }}>
          <ProcessesView />
        </div>
      )}
    </div>
  );
}

/** How much of the width the ring takes at most beside logs; less where they are long. */
const RING_SHARE = 0.47;
const SMALL_RING_SHARE = 0.4;
const LONG_LOG = 8;

/** The logs as soon as somebody has something in them, with the ring beside them where there is room; else the ring. */
function RingAndLogs({ focus, text }: PictureProps) {
  const [box, size] = useSize<HTMLDivElement>();
  const lastIndex = useApp((state) => {
    const rows = rowsOf(currentTimeline(state).worldAt(state.cursor.step));
    return Math.max(0, ...rows.map(({ member }) => member.raft.log.lastIndex));
  });
  const showsLogs = focus === 'logs' || (lastIndex > 0 && focus !== 'cluster');
  const share = !showsLogs ? 1 : lastIndex > LONG_LOG ? SMALL_RING_SHARE : RING_SHARE;
  const ring = { width: Math.min(showsLogs ? size.height : size.width, size.width * share), height: size.height };
  const rest = size.width - ring.width - text;
  const isWide = size.width > size.height * 1.5;
  const showsRing = !showsLogs || (isWide && focus !== 'logs');
  const logs = { width: showsRing ? rest : size.width, height: size.height };
  return (
    <div ref={box} className="stage-picture">
      {size.width > 0 && showsRing && <PresentedRing size={ring} text={text} />}
      {size.width > 0 && showsLogs && <PresentedLogs size={logs} text={text} />}
    </div>
  );
}
