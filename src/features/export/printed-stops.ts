import type { RunStop } from '#analysis/questions/answer.ts';
import { findHiddenValues, hidesServerState, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { findSceneEnd, simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import type { AsyncJob } from '#base/job.ts';
import { formatFixedMs } from '#base/time.ts';
import { getScriptTexts } from '#languages/script/texts/index.ts';
import { getTimestampMode } from '#page/scene/diagram-options.ts';
import { findAllSceneStops, withUnmodifiedScene } from '#page/scene/quiz.ts';
import { createTimeline } from '#page/store/new-place.ts';
import { STEPS_PER_BUDGET_CHECK } from '#page/store/playback/playhead.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { getStopSelection, isStopKept } from '#page/store/scene/stop-selection.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import type { PageTextContext } from '#page/store/texts.ts';
import type { AppState } from '#page/store/types.ts';
import { listKnownPeers } from '#picture/cluster/connections.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import { prepareStopFigure } from '#picture/panels/stop-figure.ts';
import { hasClocks } from '#picture/protocols/clock-chart.ts';
import { buildStoryPages } from '#picture/story/export.ts';
import { figureToSvg } from '#picture/svg/svg.ts';
import type { ClassWhatIf, Slide } from '#scenario/library/playlist.ts';
import { loadProtocol } from '#scenario/protocols.ts';
import type { Scenario, StopJson } from '#scenario/types.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { FIGURE_BUILDERS, type FigureName, getSpanStartUs } from './formats/picture.ts';
import type { QuizContext } from './quiz/quiz-context.ts';
import type { QuizItem } from './quiz/quiz-item.ts';
import { buildQuizItems } from './quiz/quiz-items.ts';

/** A scene's stop, prepared for printing. */
export interface PrintedStop {
  readonly stopIndex: number;
  readonly time: string;
  readonly text: string;
  /** The pictures, printed side by side. */
  readonly pictures: readonly { readonly view: FigureName; readonly svg: string }[];
  /** The panels of the stop's figure, which it has in place of pictures. */
  readonly panels: readonly { readonly caption: string; readonly svg: string }[];
  readonly item: QuizItem | null;
}

/** Up to this many steps of a small protocol are legible in one diagram. */
const MAX_DIAGRAM_STEPS = 30;
/** The width in pixels of a picture in a strip, which has two columns. */
const STRIP_PICTURE_WIDTH = 400;

/**
 * Prepares the current scene's stops for printing, using the scene's original run. If `view` is null, each stop gets
 * the figures that suit it. A handout has pictures only for questions.
 */
export async function buildPrintedStops(
  state: AppState,
  context: QuizContext,
  view: FigureName | null,
  isStrip: boolean,
): Promise<readonly PrintedStop[]> {
  const items = await buildQuizItems(state, context);
  const scene = withUnmodifiedScene(state);
  const stops = findAllSceneStops(scene);
  const timeline = currentTimeline(scene);

  const viewsAt = (json: StopJson, subject: FigureInput): readonly FigureName[] => {
    if (!isStrip) return chooseHandoutFigures(json, subject, view);
    return view === null ? chooseFigures(json, subject) : [view];
  };

  const printed: PrintedStop[] = [];
  for (const [index, { stopIndex, step, atUs }] of stops.entries()) {
    const json = getRunStops(scene)[stopIndex];
    if (json === undefined || !isStopKept(state, stopIndex)) continue;

    // A diagram covers the time since the previous stop, or a default span if almost nothing has happened since then. A
    // short run of one of the small teaching protocols is shown from its start.
    const before = stops[index - 1]?.atUs ?? 0;
    const hasNews = before < atUs && step - (stops[index - 1]?.step ?? 0) > 2;
    const isShortProtocolRun = context.name.isSmallProtocol === true && step <= MAX_DIAGRAM_STEPS;
    const recentUs = hasNews ? before : getSpanStartUs(atUs);
    const fromUs = isShortProtocolRun ? 0 : recentUs;

    const subject = {
      ...createFigureInput(scene.scenario, timeline, { step, atUs }, fromUs, getScriptTexts(state.language)),
      stamps: getTimestampMode(state),
      topic: { kind: 'stop', stop: json } as const,
      hidden: isStrip ? NOTHING_HIDDEN : findHiddenValues(json, timeline.worldAt(step)),
      ...(isStrip && { room: STRIP_PICTURE_WIDTH }),
    };
    const views = json.figure === undefined ? viewsAt(json, subject) : [];
    const pictures = views.map((name) => ({ view: name, svg: figureToSvg(FIGURE_BUILDERS[name](subject), 'light') }));
    const item = items.find((candidate) => candidate.stopIndex === stopIndex) ?? null;
    const text = describeStop(json, context);
    const panels = printPanels(json, scene.scenario, subject, context);
    printed.push({ stopIndex, time: formatFixedMs(atUs), text, pictures, panels, item });
  }
  return printed;
}

/** The size in pixels that the panels of a figure share, across the page. */
const PRINTED_FIGURE_SIZE = { width: 900, height: 290 };

function printPanels(
  { figure }: StopJson,
  scenario: Scenario,
  { timeline, step, atUs, texts }: FigureInput,
  { localize }: PageTextContext,
): PrintedStop['panels'] {
  if (figure === undefined) return [];

  const { panels } = prepareStopFigure({ scenario, timeline, stop: { step, atUs }, figure, texts, localize });
  const size = { ...PRINTED_FIGURE_SIZE, width: PRINTED_FIGURE_SIZE.width / panels.length };
  return panels.map(({ caption, picture }) =>
    picture === null
      ? { caption: caption + texts.common.signs.colon + texts.scenePlayback.figure.unreached, svg: '' }
      : { caption, svg: figureToSvg(picture.draw(size), 'light') },
  );
}

/** Returns a stop's printed text. On paper, a `say:` adds to its line and does not replace it. */
function describeStop({ text, parts, outcome = '' }: RunStop, { localize }: PageTextContext): string {
  const line = parts?.question || parts?.action;
  const sentences = line ? [line, localize({ en: parts.said }), outcome] : [localize(text), outcome];
  return sentences.filter((sentence) => sentence !== '').join(' – ');
}

/**
 * Chooses the figures for a question in a handout. Its premises already have a table of the logs, and all that a
 * script's picture shows.
 */
function chooseHandoutFigures(stop: RunStop, subject: FigureInput, chosen: FigureName | null): readonly FigureName[] {
  if (stop.question === undefined || hidesServerState(subject.hidden)) return [];
  if (chosen !== null) return [chosen];
  if (stop.parts !== undefined) return [];

  return chooseFigures(stop, subject).filter((name) => name !== 'logs' || subject.name.isSmallProtocol === true);
}

/** The width in pixels of a story, which gives its sentences about 10 pt on paper. */
const STORY_WIDTH = 760;

/** Returns the story of the current scene's original run up to its last kept stop, as one SVG for each part. */
export function buildPrintedStory(state: AppState, { texts }: PageTextContext): readonly string[] {
  const scene = withUnmodifiedScene(state);
  const timeline = currentTimeline(scene);
  const end = findSceneEnd(
    simulateToLastStop(timeline, getRunStops(scene).slice(0, getStopSelection(state.source).to)),
  );
  const input = { ...createFigureInput(scene.scenario, timeline, end, 0, texts), room: STORY_WIDTH };
  return buildStoryPages(input).map((figure) => figureToSvg(figure, 'light'));
}

/** A logs figure wider than this many pixels leaves no space for the cluster next to it. */
const MAX_SIDE_BY_SIDE_WIDTH = 540;

/** Returns the figure that the stop focuses on. The default is the cluster, plus the logs once they have entries. */
function chooseFigures({ focus }: Pick<StopJson, 'focus'>, subject: FigureInput): readonly FigureName[] {
  if (focus?.view === 'spacetime') return ['diagram'];
  if (focus?.view === 'cluster' || focus?.view === 'logs') return [focus.view];
  if (subject.name.isSmallProtocol === true) return [chooseProtocolFigure(subject)];
  const rows = listLogRows(subject.timeline.worldAt(subject.step));
  if (rows.every(({ member }) => member.raft.log.lastIndex === 0)) return ['cluster'];
  return FIGURE_BUILDERS.logs(subject).width <= MAX_SIDE_BY_SIDE_WIDTH ? ['cluster', 'logs'] : ['logs'];
}

/**
 * Chooses the figure for a small protocol: the message diagram once a message has arrived, unless the scene is about
 * which processes know each other.
 */
function chooseProtocolFigure(subject: FigureInput): FigureName {
  const { timeline, step, stamps } = subject;
  if (stamps !== 'none') return 'diagram';
  if (hasClocks(timeline.worldAt(step))) return 'logs';
  const hasArrived = listMessageTransits(timeline, 0, step).some(({ fate }) => fate === 'arrived' || fate === 'lost');
  const knowEachOther = timeline
    .worldAt(step)
    .hosts.some(({ address, state }) => state.kind === 'process' && listKnownPeers(state.values, address).length > 0);
  return hasArrived && !knowEachOther ? 'diagram' : 'cluster';
}

/** A what-if from class, with the picture at its end. */
interface PrintedWhatIf extends Pick<ClassWhatIf, 'id' | 'title' | 'outcome'>, Pick<PrintedStop, 'pictures'> {}

export async function* buildPrintedWhatIfs(
  whatIfs: readonly ClassWhatIf[],
  { texts }: PageTextContext,
): AsyncJob<readonly PrintedWhatIf[]> {
  const printed: PrintedWhatIf[] = [];
  for (const { id, title, outcome, scenario, endStep } of whatIfs) {
    await loadProtocol(scenario);
    const timeline = createTimeline(scenario);
    while (timeline.extendTo({ steps: endStep, maxSteps: STEPS_PER_BUDGET_CHECK }) > 0) yield;

    const step = Math.min(endStep, timeline.steps);
    const subject = createFigureInput(scenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, texts);
    const views = chooseFigures({}, subject);
    const pictures = views.map((view) => ({ view, svg: figureToSvg(FIGURE_BUILDERS[view](subject), 'light') }));
    printed.push({ id, title, outcome, pictures });
  }
  return printed;
}

export interface PrintedScene {
  readonly title: string;
  readonly stops: readonly PrintedStop[];
  /** The SVGs of its story, for the key. */
  readonly story: readonly string[];
  readonly whatIfs?: readonly PrintedWhatIf[];
  /** A slide has this in place of stops and a story. */
  readonly slide?: Slide | undefined;
  /** The data URL of the slide's picture, if this browser has it. */
  readonly pictureUrl?: string | null | undefined;
}

/** A question on a handout. */
export interface NumberedQuestion extends PrintedStop {
  readonly item: QuizItem;
  readonly number: number;
  readonly title: string;
}

/**
 * Splits the scenes' questions into sheets that are handed out in turn. What follows a question reveals its answer, so
 * each sheet has at most one question per scene, and stops after the last question are omitted.
 */
export function splitQuestionsIntoSheets(
  scenes: readonly Omit<PrintedScene, 'story'>[],
): readonly (readonly NumberedQuestion[])[] {
  const sheets: Omit<NumberedQuestion, 'number'>[][] = [];
  for (const { title, stops } of scenes) {
    let index = 0;
    for (const { item, ...stop } of stops) {
      if (item === null) continue;
      sheets[index] = [...(sheets[index] ?? []), { ...stop, item, title }];
      index++;
    }
  }

  let number = 0;
  return sheets.map((sheet) => sheet.map((question) => ({ ...question, number: ++number })));
}
