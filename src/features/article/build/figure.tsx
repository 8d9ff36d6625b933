import type { CSSProperties } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { buildDebuggerLink, getControlId, loadFigure, toPanelPosition } from '../figure-run.ts';
import { evaluate, type FigureRun, getCaption, listSettings, runFigure } from '../model/figure.ts';
import type { FigureFile, Question } from '../model/figure-file.ts';
import { drawPanels } from '../pictures/draw.ts';
import type { Panel } from '../pictures/panel.ts';
import { Control, Overlay } from './controls.tsx';
import { Panels } from './layout.tsx';

/** Renders a figure at rest. live/live-figure.ts takes it over. */
export async function renderFigure(name: string, description: string, legendHtml?: string): Promise<string> {
  const file = await loadFigure(name);
  const { controls = [], picture, question } = file.figure;
  const run = runFigure(file);
  const panels = drawPanels(run, { heights: measureStory(file) });
  const canPlay = picture.kind === 'toy' || (picture.kind === 'moments' && picture.panels[0]?.draws === 'ring');
  const { says, isHarm } = getCaption(run);

  return renderToStaticMarkup(
    <figure id={`figure-${name}`} data-figure={name} data-picture={picture.kind} aria-label={description}>
      {/* Without this, browsers would restore the controls on a reload, beside a picture of their first values. */}
      <form autoComplete="off">
        <div className="figure-stage">
          <Panels panels={panels} renderOverlay={(panel) => <Overlay run={run} name={name} panel={panel} />} />
          {question !== undefined && <Prediction question={question} run={run} panels={panels} />}
        </div>
        <p className={isHarm ? 'figure-caption harm' : 'figure-caption'} role="status">
          {says}
        </p>
        {controls.map((control, index) => (
          <Control key={control.label} control={control} id={getControlId(name, index)} />
        ))}
        <fieldset className="figure-footer" disabled>
          {canPlay && <button type="button" className="button figure-play" aria-label="Play" />}
          {question !== undefined && <span className="figure-verdict" tabIndex={-1} />}
          {run.timeline.steps > 0 && (
            <a className="figure-link" href={await buildDebuggerLink(run)}>
              Open in the debugger
            </a>
          )}
        </fieldset>
      </form>
      <p className="figure-failure" hidden>
        This figure could not be started. Check your connection and reload the page.
      </p>
      {legendHtml !== undefined && (
        // biome-ignore lint/security/noDangerouslySetInnerHtml: rendered from the project's own Markdown
        <figcaption className="figure-legend" dangerouslySetInnerHTML={{ __html: legendHtml }} />
      )}
    </figure>,
  );
}

/** Only a story changes its height with the setting. Its panels reserve the greatest. */
function measureStory(file: FigureFile): number[] {
  if (file.figure.picture.kind !== 'story') return [];
  return listSettings(file)
    .map((setting) => drawPanels(runFigure(file, setting)).map(({ height }) => height))
    .reduce((greatest, heights) => heights.map((height, index) => Math.max(height, greatest[index] ?? 0)));
}

interface PredictionProps {
  readonly question: Question;
  readonly run: FigureRun;
  readonly panels: readonly Panel[];
}

/** Hidden until live/prediction.ts asks it, so that without script the whole figure shows. */
function Prediction({ question: { asks, choices }, run, panels }: PredictionProps) {
  const tops: CSSProperties = Object.fromEntries(
    panels.map((panel) => [
      panel.screen === 'narrow' ? '--narrow-top' : '--top',
      toPanelPosition({ x: 0, y: panel.coverTop ?? 0 }, panel).top,
    ]),
  );

  return (
    <fieldset className="figure-question" aria-label={asks} style={tops} hidden>
      <p>{asks}</p>
      <span className="figure-options">
        {choices.map(({ says, holds }) => (
          <button
            key={says}
            className="button"
            type="button"
            value={evaluate(run, holds) === true ? 'You were right.' : 'Not what you predicted!'}
          >
            {says}
          </button>
        ))}
      </span>
      <button type="button" className="quiet figure-skip">
        Just show me
      </button>
    </fieldset>
  );
}
