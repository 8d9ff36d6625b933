import { useMemo } from 'react';
import { type FormFieldSpec, type FormSchema, type RawFieldInput, toRawFormInput } from '../../../page/state/form.ts';
import { appStore } from '../../../page/state/hooks.ts';
import { CLUSTER_SETTINGS_FIELDS, getScenarioSettings } from '../../../page/state/settings-form.ts';
import { type App, currentTimeline } from '../../../page/state/store.ts';
import { useText } from '../../../page/state/text.ts';
import { emptyClusterScenario } from '../../../run/scenario/defaults.ts';
import { scenarioToSpec } from '../../../run/scenario/spec.ts';
import { getHostLabel, type Scenario, serverCount } from '../../../run/scenario/types.ts';
import { listStopsReachedBy } from '../../../run/timeline/stop-finder.ts';
import { Timeline } from '../../../run/timeline/timeline.ts';
import { en } from '../../../texts/en/index.ts';
import { getMessages, type Messages } from '../../../texts/index.ts';
import { type FoundScenario, isShortening, type SearchTask } from '../state/task.ts';
import { foundStops, stepText, toldSteps } from '../story.ts';
import { announce } from './parts.tsx';

/** A run that was found, told event by event. Its last event is the one that the search was for. */
export function ToldRun({ task, found }: { readonly task: SearchTask; readonly found: FoundScenario }) {
  const text = useText();
  const steps = useMemo(
    () => toldSteps(timelineOfFound(appStore, task, found), found.step, found.length),
    [task, found],
  );
  const settings = task.breaking === null ? [] : specialSettings(found.scenario, text);
  return (
    <>
      <ol className="place-steps">
        {steps.map((told) => (
          <li key={told.step} value={told.step}>
            {stepText(told, (address) => getHostLabel(found.scenario, address), text)}
          </li>
        ))}
      </ol>
      {settings.length > 0 && (
        <div>
          {text.findRun.settings}
          <ul>
            {settings.map((setting) => (
              <li key={setting}>{setting}</li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}

/**
 * What this cluster has that an ordinary one has not, in the words of the settings. A search keeps only the settings without
 * which its run would do no harm, so whoever wants to understand the run has to know them.
 */
export function specialSettings(scenario: Scenario, { dialogs, findRun }: Messages): readonly string[] {
  const words = dialogs.settings;
  const labels: Readonly<Record<string, unknown>> = { ...words, ...words.switches };
  const own = toRawFormInput(CLUSTER_SETTINGS_FIELDS, getScenarioSettings(scenario));
  const ordinary = toRawFormInput(
    CLUSTER_SETTINGS_FIELDS,
    getScenarioSettings(emptyClusterScenario(serverCount(scenario))),
  );
  const settings = Object.entries<FormFieldSpec>(CLUSTER_SETTINGS_FIELDS satisfies FormSchema).flatMap(
    ([name, field]) => {
      const value = own[name as keyof typeof own];
      if (String(value) === String(ordinary[name as keyof typeof own])) return [];
      const label = String(labels[name]);
      return field.kind === 'flag' ? [label] : [`${label}: ${valueText(field, value, words)}`];
    },
  );
  const { configuration: voters } = scenario;
  return voters === undefined ? settings : [findRun.voters(voters), ...settings];
}

/** `joint consensus`, `5` or `150 to 160 ms`. */
function valueText(field: FormFieldSpec, value: RawFieldInput, words: Messages['dialogs']['settings']): string {
  if (typeof value === 'boolean') return '';
  if (typeof value === 'string') return [words.options[value] ?? value, unitOf(field, words)].join('');
  const [low, high] = value;
  return `${low === high ? low : `${low} ${words.to} ${high}`}${unitOf(field, words)}`;
}

function unitOf(field: FormFieldSpec, words: Messages['dialogs']['settings']): string {
  return 'unit' in field ? ` ${words[field.unit]}` : '';
}

/** A run that was found, as far as it was played: one of its own if it has other settings, else a branch of the one on show. */
function timelineOfFound(app: App, task: SearchTask, found: FoundScenario): Timeline {
  const spec = scenarioToSpec(found.scenario);
  // A search brings about each event of the run by an action, and these are the last ones.
  const chosen = spec.actions.slice(-(found.length + found.later));
  const timeline =
    task.breaking === null
      ? currentTimeline(app.getState()).branchWithOnly(forkStepOf(task), chosen)
      : Timeline.of(spec);
  timeline.extendTo({ steps: found.step });
  return timeline;
}

/**
 * Opens it right before the event that decides or, if only what was not needed is gone, where the whole run stood. Its stops
 * tell it to whoever gets it as a link or a file, in English and in the language of the page.
 */
export function openFound(app: App, task: SearchTask, found: FoundScenario, name: string): void {
  const { aim, breaking } = task;
  const { changeScenario, openBranch, seekStep, language } = app.getState();
  const run = timelineOfFound(app, task, found);
  if (isShortening(aim)) {
    openBranch(run, forkStepOf(task), name);
    app.setState({ firstVisit: false });
    return seekStep(found.step);
  }
  const texts = getMessages(language);
  const speakers = { [language]: texts, en };
  const { scenario, broken, harm } = found;
  const nameOf = (address: number): string => getHostLabel(scenario, address);
  const stops = foundStops(
    { goal: aim, broken, harm, steps: toldSteps(run, found.step, found.length), name: nameOf },
    speakers,
  );
  if (breaking === null) {
    const own = listStopsReachedBy(currentTimeline(app.getState()), task.scenario.beats ?? [], task.step);
    openBranch(run, task.step, name, [...own, ...stops]);
  } else {
    changeScenario(() => ({ ...scenario, title: texts.brokenRules[breaking], beats: stops }));
  }
  app.setState({ firstVisit: false });
  const timeline = currentTimeline(app.getState());
  timeline.extendTo({ steps: found.step });
  seekStep(found.step - 1);
  announce({ harm, timeline, step: found.step });
}

function forkStepOf({ aim, step }: SearchTask): number {
  return isShortening(aim) ? 0 : step;
}
