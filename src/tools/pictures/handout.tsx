import './pictures.css';
import { useEffect, useState } from 'react';
import { formatMs } from '../../base/time.ts';
import type { Words } from '../../page/headline/said.ts';
import { Button } from '../../page/shared/button.tsx';
import { opensOnlyHere, pageAddress } from '../../page/shared/page-address.ts';
import { Paper, printPaper } from '../../page/shared/paper.tsx';
import { appStore } from '../../page/state/hooks.ts';
import { stampsOf } from '../../page/state/picture.ts';
import { sceneAlone, stopsOf } from '../../page/state/quiz.ts';
import { currentTimeline } from '../../page/state/store.ts';
import { useNames, useSay, useText, useTitle } from '../../page/state/text.ts';
import type { AppState } from '../../page/state/types.ts';
import { ChoiceField } from '../../page/windows/fields.tsx';
import { QrCode } from '../../page/windows/qr-code.tsx';
import { quizItems } from '../../page/windows/quiz-items.ts';
import { knownTo } from '../../picture/figure/connections.ts';
import { rowsOf } from '../../picture/figure/log-facts.ts';
import { FIGURES, type FigureName, startOf } from '../../picture/figure/picture.ts';
import { type Subject, subjectOf } from '../../picture/figure/subject.ts';
import { svgOf } from '../../picture/figure/svg.ts';
import type { QuizItem } from '../../run/questions/answer.ts';
import { sceneLink } from '../../run/scenario/scene-link.ts';
import type { BeatJson } from '../../run/scenario/types.ts';
import { passagesBetween } from '../../run/timeline/passages.ts';
import { figureNames } from './picture-settings.tsx';

type Kind = 'handout' | 'strip';

/** The stops of the scene on paper: to be worked on by students, or as a strip of pictures. */
export function HandoutPart() {
  const text = useText();
  const words = { text, say: useSay(), name: useNames() };
  const { handout } = text.figures;
  const [view, setView] = useState<FigureName | null>(null);
  const [paper, setPaper] = useState<{ readonly kind: Kind; readonly stops: readonly PrintedStop[] } | null>(null);
  const names = figureNames(text, words.name.isLesson === true);
  const print = async (kind: Kind): Promise<void> => {
    setPaper({ kind, stops: await printedStops(appStore.getState(), words, view, kind === 'strip') });
  };
  useEffect(() => {
    if (paper !== null) printPaper(paper.kind);
  }, [paper]);
  return (
    <>
      <h3>{handout.heading}</h3>
      <p className="window-note">{handout.about}</p>
      <ChoiceField
        label={handout.of}
        value={view ?? ''}
        options={[
          { value: '', label: handout.fitting },
          ...(Object.keys(names) as FigureName[]).map((value) => ({ value, label: names[value] })),
        ]}
        onChange={(value) => setView(value === '' ? null : (value as FigureName))}
      />
      <div className="share-row">
        <Button className="button" onClick={() => void print('handout')}>
          {handout.print}
        </Button>
        <Button className="button" onClick={() => void print('strip')}>
          {handout.printStrip}
        </Button>
      </div>
      {paper !== null && (
        <Paper className={paper.kind}>
          <Head kind={paper.kind} />
          <ol className="printed-stops">
            {paper.stops.map((stop) => (
              <Stop key={stop.beat} stop={stop} asks={paper.kind === 'handout'} />
            ))}
          </ol>
          {paper.kind === 'handout' && <Key stops={paper.stops} />}
        </Paper>
      )}
    </>
  );
}

/** The scene's name, room for the student's, and the way to the scene. */
function Head({ kind }: { readonly kind: Kind }) {
  const { quiz, embed } = useText();
  const title = useTitle();
  const { source } = appStore.getState();
  const { url } = pageAddress();
  const link =
    !opensOnlyHere(url) && source.kind === 'scene'
      ? url + sceneLink({ scene: source.id, variant: source.variant, position: null, view: {} })
      : null;
  return (
    <header>
      <div>
        <h1>{title}</h1>
        {link !== null && <p>{link}</p>}
        {kind === 'handout' && <p className="printed-name">{quiz.sheetHead}</p>}
      </div>
      {link !== null && <QrCode url={link} label={embed.qrImage(link)} />}
    </header>
  );
}

function Stop({ stop, asks }: { readonly stop: PrintedStop; readonly asks: boolean }) {
  const { spacetime, stage } = useText();
  const { text, time, pictures, item } = stop;
  return (
    <li>
      <p className="printed-text">
        <small>{spacetime.now(time)}</small> {text}
      </p>
      <div className="printed-pictures">
        {pictures.map(({ view, svg }) => (
          <div
            key={view}
            className={`printed-${view}`}
            ref={(node) => {
              if (node !== null) node.innerHTML = svg;
            }}
          />
        ))}
      </div>
      {asks && item !== null && (
        <div className="printed-question">
          <p>{item.question}</p>
          {item.choices.length === 0 ? (
            <div className="printed-lines" />
          ) : (
            item.choices.map((choice, place) => (
              <p key={choice}>
                {stage.letter(place)}. {choice}
              </p>
            ))
          )}
        </div>
      )}
    </li>
  );
}

/** The right answers, on a page of their own: it is kept back. */
function Key({ stops }: { readonly stops: readonly PrintedStop[] }) {
  const { figures, stage } = useText();
  const asked = stops.flatMap(({ beat, item }, nth) => (item === null ? [] : [{ beat, item, number: nth + 1 }]));
  if (asked.length === 0) return null;
  return (
    <section className="printed-key">
      <h2>{figures.handout.key}</h2>
      {asked.map(({ beat, item: { question, right, because, key }, number }) => (
        <div key={beat}>
          <p>
            {number}. {question}
          </p>
          {right !== null && (
            <p>
              <b>
                {key?.kind === 'choice' && `${stage.letter(key.right)}. `}
                {right}
              </b>
            </p>
          )}
          <p>{because}</p>
        </div>
      ))}
    </section>
  );
}

/** A stop of a scene as it is printed. */
export interface PrintedStop {
  readonly beat: number;
  readonly time: string;
  readonly text: string;
  /** Side by side. */
  readonly pictures: readonly { readonly view: FigureName; readonly svg: string }[];
  readonly item: QuizItem | null;
}

/** So many steps of a small protocol can be told apart in one diagram. */
const SHORT = 30;
/** For the pictures of a strip, which stand in two columns, px. */
const STRIP_ROOM = 400;

/** The stops of the scene on show, each as its own run has it. `view`: null for what each is about. */
export async function printedStops(
  state: AppState,
  words: Words,
  view: FigureName | null,
  isStrip: boolean,
): Promise<readonly PrintedStop[]> {
  const scene = sceneAlone(state);
  const stops = stopsOf(scene);
  const timeline = currentTimeline(scene);
  const items = await quizItems(state, words);
  return stops.flatMap(({ beat, step, atUs }, nth) => {
    const json = scene.scenario.beats?.[beat];
    if (json === undefined) return [];
    // A diagram goes on from the stop before, unless next to nothing has happened since. A short story is told as a whole.
    const before = stops[nth - 1]?.atUs ?? 0;
    const hasNews = before < atUs && step - (stops[nth - 1]?.step ?? 0) > 2;
    const fromUs = words.name.isLesson === true && step <= SHORT ? 0 : hasNews ? before : startOf(atUs);
    const subject = {
      ...subjectOf(scene.scenario, timeline, { step, atUs }, fromUs, words.text),
      stamps: stampsOf(state.scenario),
      ...(isStrip && { room: STRIP_ROOM }),
    };
    const views = view === null ? viewsOf(json, subject) : [view];
    const pictures = views.map((name) => ({ view: name, svg: svgOf(FIGURES[name](subject), 'light') }));
    const item = items.find((one) => one.beat === beat) ?? null;
    return [{ beat, time: formatMs(atUs), text: words.say(json.text), pictures, item }];
  });
}

/** Logs that are wider leave no room beside them, px. */
const NARROW = 540;

/** What the stop points to. Else it is the cluster, and its logs as soon as there is something in them. */
function viewsOf({ focus }: BeatJson, subject: Subject): readonly FigureName[] {
  if (focus?.view === 'spacetime') return ['diagram'];
  if (focus?.view === 'cluster' || focus?.view === 'logs') return [focus.view];
  if (subject.name.isLesson === true) return [viewOfLesson(subject)];
  const rows = rowsOf(subject.timeline.worldAt(subject.step));
  if (rows.every(({ member }) => member.raft.log.lastIndex === 0)) return ['cluster'];
  return FIGURES.logs(subject).width <= NARROW ? ['cluster', 'logs'] : ['logs'];
}

/**
 * Of a small protocol, who told whom what as soon as something has arrived. Where processes know each other, that is what the
 * scene is about.
 */
function viewOfLesson(subject: Subject): FigureName {
  const { timeline, step, stamps } = subject;
  if (stamps !== 'none') return 'diagram';
  const hasArrived = passagesBetween(timeline, 0, step).some(({ fate }) => fate === 'arrived' || fate === 'lost');
  const knowEachOther = timeline
    .worldAt(step)
    .hosts.some(({ address, state }) => state.kind === 'process' && knownTo(state.values, address).length > 0);
  return hasArrived && !knowEachOther ? 'diagram' : 'cluster';
}
