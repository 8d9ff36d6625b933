import { formatMs } from '../../base/time.ts';
import type { TextContext } from '../../page/headline/headline-content.ts';
import { getTimestampMode } from '../../page/state/diagram-options.ts';
import { findAllSceneStops, withUnmodifiedScene } from '../../page/state/quiz.ts';
import { currentTimeline } from '../../page/state/store.ts';
import type { AppState } from '../../page/state/types.ts';
import { buildQuizItems } from '../../page/windows/quiz-items.ts';
import { listKnownPeers } from '../../picture/figure/connections.ts';
import { listLogRows } from '../../picture/figure/log-facts.ts';
import { FIGURE_BUILDERS, type FigureName, getSpanStartUs } from '../../picture/figure/picture.ts';
import { createFigureInput, type FigureInput } from '../../picture/figure/subject.ts';
import { figureToSvg } from '../../picture/figure/svg.ts';
import type { QuizItem } from '../../run/questions/answer.ts';
import type { StopJson } from '../../run/scenario/types.ts';
import { listMessageTransits } from '../../run/timeline/message-transits.ts';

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
const MAX_DIAGRAM_STEPS = 30;
/** For the pictures of a strip, which stand in two columns, px. */
const STRIP_PICTURE_WIDTH = 400;

/** The stops of the scene on show, each as its own run has it. `view`: null for what each is about. A handout has pictures only at questions. */
export async function buildPrintedStops(
  state: AppState,
  words: TextContext,
  view: FigureName | null,
  isStrip: boolean,
): Promise<readonly PrintedStop[]> {
  const scene = withUnmodifiedScene(state);
  const stops = findAllSceneStops(scene);
  const timeline = currentTimeline(scene);
  const items = await buildQuizItems(state, words);
  const viewsAt = (json: StopJson, subject: FigureInput): readonly FigureName[] => {
    if (!isStrip && json.question === undefined) return [];
    return view === null ? chooseFigures(json, subject) : [view];
  };
  return stops.flatMap(({ beat, step, atUs }, nth) => {
    const json = scene.scenario.beats?.[beat];
    if (json === undefined) return [];
    // A diagram goes on from the stop before, unless next to nothing has happened since. A short story is told as a whole.
    const before = stops[nth - 1]?.atUs ?? 0;
    const hasNews = before < atUs && step - (stops[nth - 1]?.step ?? 0) > 2;
    const fromUs =
      words.name.isLesson === true && step <= MAX_DIAGRAM_STEPS ? 0 : hasNews ? before : getSpanStartUs(atUs);
    const subject = {
      ...createFigureInput(scene.scenario, timeline, { step, atUs }, fromUs, words.text),
      stamps: getTimestampMode(state.scenario),
      isAsking: !isStrip && json.question !== undefined,
      ...(isStrip && { room: STRIP_PICTURE_WIDTH }),
    };
    const views = viewsAt(json, subject);
    const pictures = views.map((name) => ({ view: name, svg: figureToSvg(FIGURE_BUILDERS[name](subject), 'light') }));
    const item = items.find((one) => one.beat === beat) ?? null;
    return [{ beat, time: formatMs(atUs), text: words.localize(json.text), pictures, item }];
  });
}

/** Logs that are wider leave no room beside them, px. */
const MAX_SIDE_BY_SIDE_WIDTH = 540;

/** What the stop points to. Else it is the cluster, and its logs as soon as there is something in them. */
function chooseFigures({ focus }: StopJson, subject: FigureInput): readonly FigureName[] {
  if (focus?.view === 'spacetime') return ['diagram'];
  if (focus?.view === 'cluster' || focus?.view === 'logs') return [focus.view];
  if (subject.name.isLesson === true) return [chooseLessonFigure(subject)];
  const rows = listLogRows(subject.timeline.worldAt(subject.step));
  if (rows.every(({ member }) => member.raft.log.lastIndex === 0)) return ['cluster'];
  return FIGURE_BUILDERS.logs(subject).width <= MAX_SIDE_BY_SIDE_WIDTH ? ['cluster', 'logs'] : ['logs'];
}

/**
 * Of a small protocol, who told whom what as soon as something has arrived. Where processes know each other, that is what the
 * scene is about.
 */
function chooseLessonFigure(subject: FigureInput): FigureName {
  const { timeline, step, stamps } = subject;
  if (stamps !== 'none') return 'diagram';
  const hasArrived = listMessageTransits(timeline, 0, step).some(({ fate }) => fate === 'arrived' || fate === 'lost');
  const knowEachOther = timeline
    .worldAt(step)
    .hosts.some(({ address, state }) => state.kind === 'process' && listKnownPeers(state.values, address).length > 0);
  return hasArrived && !knowEachOther ? 'diagram' : 'cluster';
}

export interface PrintedScene {
  readonly title: string;
  readonly stops: readonly PrintedStop[];
}

/** A question on a handout, with the texts of the stops that lead to it. */
export interface PrintedQuestion extends PrintedStop {
  readonly item: QuizItem;
  readonly number: number;
  readonly title: string;
  readonly lead: readonly string[];
}

/**
 * The questions of some scenes, in parts that are handed out one after the other. What follows a question in its scene
 * tells the answer, so a part has one question of each scene at most, and no part has a stop after the last question.
 */
export function splitQuestionsIntoSheets(scenes: readonly PrintedScene[]): readonly (readonly PrintedQuestion[])[] {
  const sheets: Omit<PrintedQuestion, 'number'>[][] = [];
  for (const { title, stops } of scenes) {
    let lead: string[] = [];
    let nth = 0;
    for (const { item, ...stop } of stops) {
      if (item === null) lead.push(stop.text);
      else {
        sheets[nth] = [...(sheets[nth] ?? []), { ...stop, item, title, lead }];
        lead = [];
        nth++;
      }
    }
  }
  let number = 0;
  return sheets.map((sheet) => sheet.map((question) => ({ ...question, number: ++number })));
}
