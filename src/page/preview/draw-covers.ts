// Runs in Node at build time (scripts/vite/covers.ts).
import { LIBRARY, type ListedScene } from 'virtual:library';
import { at } from '#base/assert.ts';
import { US_PER_SECOND } from '#base/time.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import type { Size } from '#picture/layout/point.ts';
import { listLogRows } from '#picture/logs/log-facts.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getStops, isSmallProtocol } from '#scenario/types.ts';
import { getTexts, type Language, listLanguages, loadTexts } from '#texts/index.ts';
import { Timeline } from '#timeline/timeline.ts';
import { getPreferredSize, type PictureSplit } from '../layout/picture-split.ts';
import { arrangeStage, listStageNeeds, type Stage } from '../layout/stage.ts';
import { countArrangementTallyColumns } from '../scene/arrangement-tallies.ts';
import { surveyScene } from '../scene/survey-scene.ts';
import type { ScreenSize } from '../store/view/view-types.ts';
import { drawPreviewRing, drawPreviewTable } from './drawings.ts';
import type { CoverDrawing, SceneCover } from './scene-cover.ts';

interface CoverScreen {
  readonly screen: ScreenSize;
  /** The space of the ring and the table together, in px. */
  readonly space: Size;
  readonly split: PictureSplit;
}

/** The height of a row of the table on a phone, and of its header and counts. */
const PHONE_TABLE = { row: 36, margins: 42 };
/** The shapes that the ring's region has on common screens, in px. A cover is scaled from the nearest one. */
const RING_REGIONS: readonly Size[] = [
  { width: 344, height: 150 },
  { width: 344, height: 190 },
  { width: 374, height: 250 },
  { width: 374, height: 350 },
  { width: 412, height: 252 },
  { width: 470, height: 380 },
  { width: 480, height: 620 },
  { width: 590, height: 380 },
  { width: 680, height: 890 },
  { width: 772, height: 435 },
  { width: 790, height: 730 },
  { width: 970, height: 280 },
  { width: 970, height: 600 },
  { width: 1310, height: 400 },
  { width: 1310, height: 480 },
  { width: 1310, height: 600 },
  { width: 1310, height: 870 },
];
const SURVEY_LIMIT = { atUs: 60 * US_PER_SECOND, steps: 1500 };

function listCoverScreens(rows: number, tableShare: number): readonly CoverScreen[] {
  const phone = { width: 374, height: 490 };
  const phoneShare = (rows * PHONE_TABLE.row + PHONE_TABLE.margins) / phone.height;
  const beside = { direction: 'row', share: tableShare / 100 } as const;
  return [
    { screen: 'phone', space: phone, split: { direction: 'column', share: phoneShare } },
    { screen: 'laptop', space: { width: 1260, height: 400 }, split: beside },
    { screen: 'wide', space: { width: 1310, height: 800 }, split: { direction: 'row', share: 0.5 } },
    { screen: 'wide', space: { width: 1310, height: 800 }, split: { direction: 'column', share: 0.52 } },
  ];
}

function divide({ width, height }: Size, { direction, share }: PictureSplit): readonly [ring: Size, table: Size] {
  const getPart = (part: number): Size =>
    direction === 'row' ? { width: width * part, height } : { width, height: height * part };
  return [getPart(1 - share), getPart(share)];
}

/** Null for a scene that opens with a question, which hides values, or with another picture than the ring. */
async function drawCover({ id, title, goal }: ListedScene, language: Language): Promise<SceneCover | null> {
  const loaded = await loadSceneScenario(id);
  if (!loaded.ok) throw new Error(`The scene "${id}" is invalid: ${at(loaded.error, 0).message}`);

  const scenario = loaded.value;
  if (isSmallProtocol(scenario) || scenario.script !== undefined || scenario.secret === true) return null;

  const timeline = Timeline.of(scenarioToSpec(scenario));
  const stops = getStops(scenario);
  const survey = surveyScene(timeline, stops, SURVEY_LIMIT);
  const { positions, fullestWorld, idleClients } = survey;
  const openingStops = stops.filter((_, index) => positions[index]?.asked?.step === 0);
  const views = [scenario.view, ...openingStops.map(({ focus }) => focus)];
  if (openingStops.some(({ question, figure }) => question !== undefined || figure !== undefined)) return null;

  // Before the first stop, that stop's view applies.
  const hasDiagram = scenario.view?.picture !== undefined || stops[0]?.focus?.view !== undefined;
  if (hasDiagram || views.some((view) => view?.table === 'alone')) return null;

  const texts = getTexts(language);
  const input = createFigureInput(scenario, timeline, { step: 0, atUs: 0 }, 0, texts);
  const rows = listLogRows(timeline.worldAt(0)).length;
  const hasQuestions = stops.some(({ question }) => question !== undefined);
  const getStage = (hasOneArrangement: boolean): Stage => {
    const tallyColumns = countArrangementTallyColumns(survey, scenario.view, { questionIndex: -1, hasOneArrangement });
    return arrangeStage(listStageNeeds(survey, scenario.view, tallyColumns), ['cluster', 'logs'], 'laptop', null);
  };
  const stage = getStage(false);
  const besideWords = { stage: getStage(true), column: 'reading' } as const;
  const getSize = (pane: 'cluster' | 'logs'): Size => getPreferredSize(pane, rows, besideWords);

  const rings = RING_REGIONS.map((region) => ({ ...region, svg: drawPreviewRing(input, region, idleClients) }));
  const drawTable = ({ screen, space, split }: CoverScreen): CoverDrawing => {
    const [ringRegion, tableRegion] = divide(space, split);
    const options = { screen, stage, ringRegion, fullestWorld, omits: scenario.view?.omits };
    return { ...tableRegion, svg: drawPreviewTable(input, tableRegion, options) };
  };
  const isTableFolded = views.some((view) => view?.table === 'folded');
  // Neutral cells hide the terms, which the preview's table would show.
  const hasNeutralCells = views.some((view) => view?.cells === 'neutral');
  const tables = hasNeutralCells ? [] : listCoverScreens(rows, stage.tableShare).map(drawTable);

  return {
    title: texts.sayings[title] ?? title,
    summary: texts.sayings[goal] ?? goal,
    rows,
    stage,
    preferredSizes: hasQuestions ? [getSize('cluster'), getSize('logs')] : null,
    rings,
    tables: isTableFolded ? null : tables,
  };
}

/** Returns each scene's cover in each language, by file name. */
export async function drawCovers(): Promise<Map<string, SceneCover | null>> {
  const covers = new Map<string, SceneCover | null>();
  for (const language of listLanguages()) {
    await loadTexts(language);
    for (const scene of LIBRARY) covers.set(`${scene.id}.${language}.json`, await drawCover(scene, language));
  }
  return covers;
}
