import { clamp } from '#base/clamp.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { type FigureMark, omitMarks } from '#picture/marks/mark.ts';
import { computeStoryLayout, MARGIN, type StoryLayout } from '#picture/story/layout.ts';
import { paintStory } from '#picture/story/painter.ts';
import { getFirstStep, type StoryRow } from '#story/rows.ts';
import { isSignificant } from '#story/significance.ts';
import { buildStory, listRowsOf, type Story, type StoryItem } from '#story/story.ts';
import type { StoryStep } from '#story/story-step.ts';
import type { StoryItemText } from '#texts/describe/story/story.ts';
import { en } from '#texts/en/index.ts';
import { createHostNamer } from '#texts/host-namer.ts';
import { evaluate, type FigureRun, findDrag } from '../model/figure.ts';
import type { StoryPicture } from '../model/figure-file.ts';
import { isDragged, PANEL_WIDTH, type Panel, withoutAccent } from './panel.ts';
import { tellRow } from './story-words.ts';

/** A story with the words that the article gives its rows. */
interface ToldStory extends Story {
  readonly items: readonly StoryRow[];
  readonly words: ReadonlyMap<StoryItem, StoryItemText>;
}

/**
 * Tells a figure's run to a reader who does not know Raft yet. Nothing is marked as going against Raft, which would
 * give the next rule away. The figure's own notes name the harm instead.
 */
export function tellStory(run: FigureRun, picture: StoryPicture): ToldStory {
  const { timeline } = run;
  const { fromMs = 0, notes = [] } = picture;
  const firstStep = timeline.index.stepAt(fromMs * 1000) + 1;
  const story = buildStory(timeline, { firstStep, lastStep: timeline.steps });

  const describe = (row: StoryRow): string => tellRow(run, picture, row);

  const drag = findDrag(run);
  const retell = (step: StoryStep, row: StoryRow): StoryStep => {
    // A dragged message is drawn from where it was sent.
    const isLate = isDragged(step, drag) && step === getFirstStep(row);
    const transit = step.transit && isLate ? { ...step.transit, isLate } : step.transit;
    return { ...step, transit, differsFromEngine: false, violations: [] };
  };

  const rows = story.items
    .flatMap(listRowsOf)
    .map((row) => ({ ...row, steps: row.steps.map((step) => retell(step, row)) }))
    .filter(({ steps }) => steps.some(isSignificant));
  const items = joinCommands(rows).filter((row) => describe(row) !== '');

  const placed = notes.map((note) => ({ ...note, row: findRowWhere(run, items, note.if) }));
  const listNotes = (row: StoryRow, areHarm: boolean): string[] =>
    placed.filter((note) => note.row === row && (note.isHarm ?? false) === areHarm).map(({ says }) => says);
  const getWords = (row: StoryRow): StoryItemText => ({
    sentence: [describe(row), ...listNotes(row, false)].join(' '),
    notes: listNotes(row, true),
  });
  return { ...story, items, initialViolations: [], words: new Map(items.map((row) => [row, getWords(row)])) };
}

/** A command and its replication share a row, so that the story fits on a phone. */
function joinCommands(rows: readonly StoryRow[]): StoryRow[] {
  const joined: StoryRow[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    if (last?.kind === 'command' && row.kind === 'append')
      joined.splice(-1, 1, { ...row, steps: [...last.steps, ...row.steps] });
    else joined.push(row);
  }
  return joined;
}

function findRowWhere(run: FigureRun, rows: readonly StoryRow[], condition: string): StoryRow | undefined {
  const steps = rows.flatMap((row) => row.steps.map(({ step }) => ({ row, step }))).sort((a, b) => a.step - b.step);
  return steps.find(({ step }) => evaluate(run, condition, step) === true)?.row;
}

/** The page may have no script that could lay the story out again, so a media query chooses one of two panels. */
export function drawStoryPanels(run: FigureRun, picture: StoryPicture, heights: readonly number[]): Panel[] {
  const story = tellStory(run, picture);
  return (['wide', 'narrow'] as const).map((screen, index) => ({
    ...drawStoryPanel(run, picture, story, layOut(run, story, picture, screen === 'narrow'), heights[index] ?? 0),
    screen,
  }));
}

const WIDE_TEXT_WIDTH = 290;
const WIDE_LANES = { min: 400, max: 670 };
/** The width of a cell with a command such as `x=7`, and of one with only a term. */
const CELL_WIDTHS = { command: 42, term: 20 };
const LOG_GAP = 8;

/** Lanes are as wide as the longest log that the figure's first state or its clients can lead to, so they never move. */
function layOut({ timeline }: FigureRun, story: Story, picture: StoryPicture, isStacked: boolean): StoryLayout {
  const { servers } = computeStoryLayout([story]);
  const lengths = timeline.worldAt(0).hosts.map((host) => getRaftState(host)?.log.lastIndex ?? 0);
  const hasCommands = timeline.spec.actions.some(
    ({ action, place }) => action.do === 'tell' && 'atUs' in place && place.atUs <= timeline.endUs,
  );
  const longest = Math.max(...lengths) + Number(hasCommands);

  const textWidth = isStacked ? PANEL_WIDTH - 2 * MARGIN : WIDE_TEXT_WIDTH;
  const wantedWidth = servers.length * (longest * CELL_WIDTHS.command + LOG_GAP);
  const lanesWidth = isStacked ? textWidth : clamp(wantedWidth, WIDE_LANES.min, WIDE_LANES.max);
  const laneWidth = lanesWidth / servers.length;
  const showsCommands = !isStacked || picture.showsLastEntry === true || wantedWidth <= lanesWidth;
  const cellWidth = showsCommands ? CELL_WIDTHS.command : CELL_WIDTHS.term;
  const lanesLeft = MARGIN + (isStacked ? 0 : textWidth + LOG_GAP);

  return {
    ...{ servers, isStacked, textWidth, lanesLeft, laneWidth, cellWidth, showsCommands },
    width: lanesLeft + lanesWidth + MARGIN,
    timeRight: 0,
    textLeft: MARGIN,
    cells: Math.floor((laneWidth - LOG_GAP) / cellWidth),
  };
}

/** How far the handle of a message stands from its arrival, which it must not cover. */
const ARRIVAL_HANDLE_OFFSET = 62;

function drawStoryPanel(
  run: FigureRun,
  { heading }: StoryPicture,
  story: ToldStory,
  layout: StoryLayout,
  minHeight: number,
): Panel {
  const { question, shows = [] } = run.file.figure;
  const describe = (item: StoryItem): StoryItemText => {
    const words = story.words.get(item) ?? { sentence: '', notes: [] };
    return layout.isStacked && listRowsOf(item).every(isToldByTag) ? { ...words, sentence: '' } : words;
  };
  const headings = heading === undefined ? [] : [{ text: heading }];
  const options = { name: createHostNamer(run.scenario), texts: en, headings, describe };
  const spare = Math.max(0, minHeight - paintStory(story, layout, options).bottom);
  const getGap = (position: number): number => (position === story.items.length - 1 ? spare : 0);
  const { lanes, header, items, bottom } = paintStory(story, layout, { ...options, getGap });
  const marks = [...lanes, ...header, ...items.flatMap((item) => item.marks.map(withoutAccent))];

  const drag = findDrag(run);
  const dragged = story.items.flatMap(({ steps }) => steps.flatMap((step) => (isDragged(step, drag) ? step.step : [])));
  const box = items
    .flatMap(({ handles }) => handles)
    .find(({ kind, step }) => kind !== 'log' && dragged.includes(step));
  const covered = story.items.findIndex((row) => getFirstStep(row).atUs >= (question?.fromMs ?? Infinity) * 1000);
  const sentences = [...story.words.values()].flatMap(({ sentence, notes }) => [sentence, ...notes]);
  return {
    title: [heading ?? [], sentences].flat().join(' '),
    width: layout.width,
    height: Math.ceil(bottom),
    marks: shows.includes('terms') ? marks : omitMarks(marks, isTermNumber),
    handle: box && {
      x: box.x + box.width / 2 - (box.kind === 'sign' ? ARRIVAL_HANDLE_OFFSET : 0),
      y: box.y + box.height / 2,
    },
    coverTop: items[covered]?.top,
  };
}

function isToldByTag(row: StoryRow): boolean {
  const { action } = getFirstStep(row);
  return action !== null && ['crash', 'restart', 'partition', 'healAll'].includes(action.do);
}

function isTermNumber(mark: FigureMark): boolean {
  return mark.kind === 'text' && /^\d+$/.test(mark.text);
}
