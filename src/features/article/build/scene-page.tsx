import { LIBRARY, type ListedScene } from 'virtual:library';
import { type CorrectAnswer, evaluateQuestion, type RunStop } from '#analysis/questions/answer.ts';
import { findHiddenValues, NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { findSceneEnd, type StopPositions, simulateToLastStop } from '#analysis/questions/locate-stops.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { listRunStops } from '#languages/script/describe/run-stops.ts';
import { en } from '#languages/script/texts/english.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { createFigureInput, type FigureInput } from '#picture/figure-input.ts';
import { type Figure, groupAt } from '#picture/marks/mark.ts';
import { buildStoryFigure } from '#picture/story/export.ts';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { parseQuestionOfStop } from '#scenario/question.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getChoiceText, type StopJson } from '#scenario/types.ts';
import { listStoryRows } from '#story/rows.ts';
import { formatGuess, toCorrectGuess } from '#texts/describe/guess.ts';
import { Timeline } from '#timeline/timeline.ts';
import { drawTablePanel } from '../pictures/moments.ts';
import { PANEL_WIDTH } from '../pictures/panel.ts';
import { Panels, renderBody, type StaticPage } from './layout.tsx';
import { drawPreview } from './preview.ts';

const ROOT = '../../';

type Stop = RunStop & StopPositions;

function drawClusterPanel(input: FigureInput): Figure {
  const { servers } = input.timeline.spec;
  const figure = buildClusterFigure(input, { width: PANEL_WIDTH, height: servers === 1 || servers > 3 ? 330 : 270 });
  // A lone server keeps its size, but not the space around it.
  return servers === 1 ? { ...figure, height: 130, marks: [groupAt({ x: 0, y: -100 }, figure.marks)] } : figure;
}

function drawScene(input: FigureInput): Figure[] {
  const { hosts } = input.timeline.worldAt(input.step);
  const hasLogs = listRaftStates({ hosts }).some(({ log }) => log.lastIndex > 0);
  return [drawClusterPanel(input), ...(hasLogs ? [drawTablePanel(input)] : [])];
}

export async function renderScenePage(scene: ListedScene): Promise<StaticPage> {
  const { id, aliases = [], title, goal, minutes, variants } = scene;
  const parsed = await loadSceneScenario(id);
  if (!parsed.ok) throw new Error(`The scene "${id}" is invalid: ${parsed.error[0]?.message ?? ''}`);

  const { about } = parsed.value;
  const stopsJson = listRunStops(parsed.value, en);
  const timeline = Timeline.of(scenarioToSpec(parsed.value));
  const stops = simulateToLastStop(timeline, stopsJson).map(
    (position, index): Stop => ({ ...(stopsJson[index] as RunStop), ...position }),
  );

  // The picture shows the moment of the first question, without what would answer it.
  const shown = stops.find(({ question }) => question !== undefined) ?? stops.at(-1);
  const input = {
    ...createFigureInput(parsed.value, timeline, shown?.asked ?? { step: 0, atUs: 0 }, 0, en),
    hidden: shown === undefined ? NOTHING_HIDDEN : findHiddenValues(shown, timeline.worldAt(shown.asked?.step ?? 0)),
  };
  const panels = drawScene(input);

  const position = LIBRARY.indexOf(scene);
  const body = renderBody(
    ROOT,
    <main className="pane prose scene">
      <h1>{title}</h1>
      <p>{goal}</p>
      <p className="scene-start">
        <a className="button primary" href={`${ROOT}#/scene/${id}`}>
          Open it live
        </a>{' '}
        About {minutes} minutes
      </p>
      <figure aria-label={shown?.text.en}>
        <Panels panels={panels} />
        <figcaption>{shown?.text.en}</figcaption>
      </figure>
      <h2>Step by step</h2>
      <ol className="scene-stops">
        {stops.map((stop, stopIndex) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a stop is identified by its position
          <li key={stopIndex}>
            {stop.text.en} <Question stop={stop} input={input} />
          </li>
        ))}
      </ol>
      <SceneStory input={createFigureInput(parsed.value, timeline, findSceneEnd(stops), 0, input.texts)} />
      {about !== undefined && (
        <>
          <h2>In short</h2>
          <p>{about}</p>
        </>
      )}
      {variants.length > 0 && (
        <>
          <h2>Other ways it can go</h2>
          <ul>
            {variants.map((variant) => (
              <li key={variant.id}>
                <a href={`${ROOT}#/scene/${id}/${variant.id}`}>{variant.title}</a>
              </li>
            ))}
          </ul>
        </>
      )}
      <nav className="scene-neighbours" aria-label="Scenes">
        <NeighbourLink scene={LIBRARY[position - 1]} label="Previous" />
        <NeighbourLink scene={LIBRARY[position + 1]} label="Next" />
      </nav>
    </main>,
  );

  return {
    path: `scene/${id}/`,
    aliasPaths: aliases.map((alias) => `scene/${alias}/`),
    title,
    description: goal,
    body,
    isLive: false,
    preview: drawPreview(title, panels),
  };
}

/** The page has no script that could lay the story out again, so a media query chooses one of two widths. */
const STORY_WIDTHS = { wide: 900, narrow: 366 };

/** The story gives the answers away, so it is collapsed like them. */
function SceneStory({ input }: { readonly input: FigureInput }) {
  if (listStoryRows(input.timeline, 1, input.step).length === 0) return null;
  return (
    <details className="scene-story">
      <summary>Show the whole story</summary>
      {Object.entries(STORY_WIDTHS).map(([name, room]) => {
        const { title, width, height, marks } = buildStoryFigure({ ...input, room });
        return (
          <SvgCanvas key={name} className={name} viewBox={`0 0 ${width} ${height}`} role="group" aria-label={title}>
            <SvgMarks marks={marks} />
          </SvgCanvas>
        );
      })}
    </details>
  );
}

function NeighbourLink({ scene, label }: { readonly scene: ListedScene | undefined; readonly label: string }) {
  return scene && <a href={`../${scene.id}/`}>{`${label}: ${scene.title}`}</a>;
}

/** Returns a stop's answer. A script's stop carries it as `key`; for other stops it is computed from the run. */
function findAnswer(stop: Stop, timeline: FigureInput['timeline']): CorrectAnswer | null {
  const { key, asked, decided } = stop;
  if (key !== undefined) return key;

  const parsed = parseQuestionOfStop(stop, timeline.spec.servers);
  if (parsed === null || asked === undefined || decided === undefined) return null;
  return evaluateQuestion(timeline, parsed, asked.step, decided.step);
}

function Question({ stop, input: { timeline, name, texts } }: { readonly stop: Stop; readonly input: FigureInput }) {
  const { question, choices = [], because } = stop;
  if (question === undefined) return null;

  const answer = findAnswer(stop, timeline);
  const right = answer === null ? null : toCorrectGuess(answer);
  const context = { texts, name, localize: ({ en }: StopJson['text']) => en };
  return (
    <div className="scene-question">
      <p>
        <b>{question.en}</b>
      </p>
      {choices.length > 0 && (
        <ul>
          {choices.map(getChoiceText).map(({ en }) => (
            <li key={en}>{en}</li>
          ))}
        </ul>
      )}
      {(right !== null || because !== undefined) && (
        <details>
          <summary>Show the answer</summary>
          {right !== null && <p className="scene-answer">{formatGuess(context, stop, right)}</p>}
          <p>{because?.en}</p>
        </details>
      )}
    </div>
  );
}
