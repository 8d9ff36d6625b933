import { renderToStaticMarkup } from 'react-dom/server';
import { buildDebuggerLink, formatValue, getMoment, loadFigure } from '../figure-run.ts';
import { type FigureControl, getCaption, getInitialTimeMs, getInitialValue, runFigure } from '../model/figure.ts';
import { drawPanels } from '../panels.ts';
import { Panels } from './layout.tsx';

/** Renders a figure at its first moment. Its controls are disabled until live/live-figure.ts takes over. */
export async function renderFigure(name: string, description: string): Promise<string> {
  const file = await loadFigure(name);
  const { control, endMs } = file.figure;
  const result = runFigure(file, getInitialValue(file));
  if (!result.ok) throw new Error(`figures/${name}.json: ${result.error}`);
  const atMs = getInitialTimeMs(file);
  const moment = getMoment(result.value, atMs);
  const { says, isHarm } = getCaption(file, result.value, moment.step);
  return renderToStaticMarkup(
    <figure id={`figure-${name}`} data-figure={name} aria-label={description}>
      <Panels panels={drawPanels(file, result.value, moment)} />
      <p className={isHarm ? 'figure-caption harm' : 'figure-caption'} role="status">
        {says}
      </p>
      {/* Without this, browsers would restore the controls on a reload, beside a picture of their first values. */}
      <form autoComplete="off">
        {control !== undefined && <Control control={control} name={name} />}
        <fieldset className={control === undefined ? 'figure-time main-control' : 'figure-time'} disabled>
          <button type="button" className="figure-play" aria-label="Play" />
          <input type="range" name="time" aria-label="Time in milliseconds" max={endMs} defaultValue={atMs} />
          <span className="figure-clock">{formatValue(atMs, 'ms')}</span>
          <a className="figure-link" href={await buildDebuggerLink(result.value, moment)}>
            Open in the debugger
          </a>
        </fieldset>
      </form>
      <p className="figure-failure" hidden>
        This figure could not be started. Check your connection and reload the page.
      </p>
    </figure>,
  );
}

function Control({ control, name }: { readonly control: FigureControl; readonly name: string }) {
  const id = `control-${name}`;
  switch (control.kind) {
    case 'range': {
      const { label, min, max, step, value, unit } = control;
      return (
        <fieldset className="figure-range main-control" disabled>
          <label htmlFor={id}>{label}</label>
          <input id={id} type="range" name="value" min={min} max={max} step={step} defaultValue={value} />
          <span className="figure-value">{formatValue(value, unit)}</span>
        </fieldset>
      );
    }
    case 'choice':
      return (
        <fieldset className="figure-choice main-control" aria-labelledby={id} disabled>
          <span id={id}>{control.label}</span>
          <span className="figure-options">
            {control.options.map(({ label }, nth) => (
              <label key={label}>
                <input type="radio" name="value" value={label} defaultChecked={nth === 0} /> {label}
              </label>
            ))}
          </span>
        </fieldset>
      );
    case 'rule':
      return (
        <fieldset className="figure-rule main-control" disabled>
          <label htmlFor={id}>{control.label}</label>
          <span className="figure-options">
            {control.examples.map(({ label, value }) => (
              <button key={label} type="button" className="figure-example" value={value}>
                {label}
              </button>
            ))}
          </span>
          <textarea
            id={id}
            name="value"
            spellCheck={false}
            autoCapitalize="off"
            aria-describedby={`${id}-problem`}
            defaultValue={control.examples[0]?.value}
          />
          <span id={`${id}-problem`} className="figure-problem" role="status" />
          <p className="figure-untested" hidden>
            This rule survives this one run, but it is not Raft’s rule, and another run may break it.{' '}
            <a href="../#/practise">Let the simulator search for one.</a>
          </p>
        </fieldset>
      );
  }
}
