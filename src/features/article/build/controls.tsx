import type { Point } from '#picture/layout/point.ts';
import { formatValue, getControlId, toPanelPosition } from '../figure-run.ts';
import { evaluate, type FigureRun, GROUP_SERVERS } from '../model/figure.ts';
import type { DragControl, FigureControl } from '../model/figure-file.ts';
import { getCheckboxPosition } from '../pictures/groups.ts';
import { listToyServers } from '../pictures/moments.ts';
import type { Panel } from '../pictures/panel.ts';

/** The controls of a figure. They are disabled until its script takes over. */

/** Renders a control below the picture. Its field has its id as its name. */
export function Control({ control, id }: { readonly control: FigureControl; readonly id: string }) {
  switch (control.kind) {
    case 'drag':
      return <input type="hidden" name={id} defaultValue={control.value} />;
    case 'group':
      return null;
    case 'range': {
      const { label, min, max, step, value, unit } = control;
      return (
        <fieldset className="figure-range" disabled>
          <label htmlFor={id}>{label}</label>
          <input id={id} type="range" name={id} min={min} max={max} step={step} defaultValue={value} />
          <span className="figure-value">{formatValue(value, unit)}</span>
        </fieldset>
      );
    }
    case 'choice':
      return (
        <fieldset className="figure-choice" aria-labelledby={id} disabled>
          <span id={id}>{control.label}</span>
          <span className="figure-options">
            {control.options.map(({ label }, index) => (
              <label key={label} className="button">
                <input type="radio" name={id} value={label} defaultChecked={index === 0} /> {label}
              </label>
            ))}
          </span>
        </fieldset>
      );
    case 'rule':
      return (
        <fieldset className="figure-rule" disabled>
          <label htmlFor={id}>{control.label}</label>
          <span className="figure-options">
            {control.examples.map(({ label, value }, index) => (
              <button
                key={label}
                type="button"
                className="button figure-example"
                value={value}
                aria-pressed={index === 0}
              >
                {label}
              </button>
            ))}
          </span>
          <textarea
            id={id}
            name={id}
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

interface OverlayProps {
  readonly run: FigureRun;
  readonly name: string;
  readonly panel: Panel;
}

/** Renders the controls that lie on a panel. */
export function Overlay({ run, name, panel }: OverlayProps) {
  const { picture, controls = [] } = run.file.figure;
  const drag = controls.find((control) => control.kind === 'drag');
  if (drag !== undefined) return panel.handle && <Handle control={drag} at={panel.handle} panel={panel} />;

  if (picture.kind === 'toy')
    return (
      <fieldset aria-label="Servers" disabled>
        {listToyServers(run).map(({ server, ...at }) => (
          <button
            key={server}
            type="button"
            className="figure-server"
            value={server}
            aria-label={`${evaluate(run, `S${server}.up`) === true ? 'Crash' : 'Restart'} S${server}`}
            style={toPanelPosition(at, panel)}
          />
        ))}
      </fieldset>
    );

  return controls.map(
    (control, index) =>
      control.kind === 'group' && (
        <fieldset key={control.label} aria-label={control.label} disabled>
          {GROUP_SERVERS.map((server) => {
            const field = { name: getControlId(name, index), value: server };
            const isMember = control.members.includes(server);
            if (control.fixed?.includes(server)) return isMember && <input key={server} type="hidden" {...field} />;
            return (
              <label
                key={server}
                className="figure-member"
                style={toPanelPosition(getCheckboxPosition(index, server), panel)}
              >
                <input type="checkbox" {...field} defaultChecked={isMember} aria-label={`S${server}`} />
              </label>
            );
          })}
        </fieldset>
      ),
  );
}

function Handle({ control, at, panel }: { readonly control: DragControl; readonly at: Point; readonly panel: Panel }) {
  const { label, handle, values, value, unit } = control;
  return (
    <span
      className="figure-handle"
      role="slider"
      tabIndex={-1}
      aria-disabled
      aria-label={label}
      aria-orientation="vertical"
      aria-valuemin={values[0]}
      aria-valuemax={values.at(-1)}
      aria-valuenow={value}
      aria-valuetext={formatValue(value, unit)}
      style={toPanelPosition(at, panel)}
    >
      {handle}
    </span>
  );
}
