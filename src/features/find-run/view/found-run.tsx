import { useMemo } from 'react';
import { stateHash } from '#engine/cluster/encode.ts';
import { CLUSTER_SETTINGS_FIELDS, getScenarioSettings } from '#page/commands/settings-form.ts';
import { type FormFieldSpec, type FormSchema, type RawFieldInput, toRawFormInput } from '#page/controls/form.ts';
import { openTool } from '#page/scene/tools.ts';
import { discloseScenario } from '#page/sharing/disclosure.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { createFeatureFieldAction } from '#page/store/view/view-actions.ts';
import type { SearchGoal } from '#scenario/conditions/goal.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { formatScriptLink } from '#scenario/links/handwritten-link.ts';
import { encodeRunLink } from '#scenario/links/link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, getStops, type Scenario, type StopJson, serverCount, withStops } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { listStopsReachedBy } from '#timeline/stop-finder.ts';
import { Timeline } from '#timeline/timeline.ts';
import { compareScriptRuns, compareTimedRuns } from '../describe/compared-runs.ts';
import { buildNarrationStops, toCounterexample } from '../describe/narration.ts';
import { explainCounterexample } from '../describe/scripted-counterexample.ts';
import { tellCounterexample } from '../model/counterexample-stories.ts';
import type { PlayedCounterexample } from '../model/played-counterexample.ts';
import { type FoundScenario, isMinimizationObjective, type SearchTask } from '../state/task.ts';
import { englishTexts } from '../texts/english.ts';
import { getSearchTexts, type SearchTexts } from '../texts/index.ts';
import { CounterexampleView } from './counterexample-view.tsx';

const offerFoundEvent = createFeatureFieldAction('foundEvent');

export function FoundScript({ script }: { readonly script: PlayedCounterexample }) {
  const texts = useFeatureTexts(getSearchTexts);
  const runs = useMemo(
    () => compareScriptRuns(script, explainCounterexample(script, texts).lines, texts),
    [script, texts],
  );
  return <CounterexampleView runs={runs} />;
}

/** The story of a found run, and the settings that it needs. */
export function FoundRunStory({ task, found }: { readonly task: SearchTask; readonly found: FoundScenario }) {
  const texts = useFeatureTexts(getSearchTexts);
  const runs = useMemo(
    () => compareTimedRuns(found.scenario, tellCounterexample(toCounterexample(found)), texts),
    [found, texts],
  );
  const settings = task.breaking === null ? [] : describeNonDefaultSettings(found.scenario, texts);

  return (
    <>
      <CounterexampleView runs={runs} />
      {settings.length > 0 && (
        <div>
          {texts.findRun.settings}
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
 * Lists the settings in which this cluster differs from the default. A search keeps only the settings that its run
 * depends on, so they are needed to understand it.
 */
export function describeNonDefaultSettings(scenario: Scenario, { dialogs, findRun }: SearchTexts): readonly string[] {
  const messages = dialogs.settings;
  const labels: Readonly<Record<string, unknown>> = { ...messages, ...messages.switches };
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
      return field.kind === 'flag' ? [label] : [`${label}: ${formatValue(field, value, messages)}`];
    },
  );
  const { configuration: voters } = scenario;
  return voters === undefined ? settings : [findRun.voters(voters), ...settings];
}

/** Formats a setting's value, such as `joint consensus`, `5` or `150 to 160 ms`. */
function formatValue(field: FormFieldSpec, value: RawFieldInput, messages: SearchTexts['dialogs']['settings']): string {
  if (typeof value === 'boolean') return '';
  if (typeof value === 'string') return [messages.options[value] ?? value, formatUnit(field, messages)].join('');
  const [low, high] = value;
  return `${low === high ? low : `${low} ${messages.to} ${high}`}${formatUnit(field, messages)}`;
}

function formatUnit(field: FormFieldSpec, messages: SearchTexts['dialogs']['settings']): string {
  return 'unit' in field ? ` ${messages[field.unit]}` : '';
}

/** Creates the timeline of a found run: a new one if it has its own settings, otherwise a branch of the current run. */
function createFoundTimeline(task: SearchTask, found: FoundScenario): Timeline {
  const spec = scenarioToSpec(found.scenario);
  // The search causes each event through an action, and those are the last actions of the spec.
  const chosen = spec.actions.slice(-(found.length + found.later));
  const timeline =
    task.breaking === null
      ? currentTimeline(appStore.getState()).branchWithOnly(getForkStep(task), chosen)
      : Timeline.of(spec);
  timeline.extendTo({ steps: found.step });
  return timeline;
}

/**
 * Opens a found run just before its decisive event, or a minimised run at its end. A found run gets stops in English
 * and the page's language, so that a shared link or file explains itself.
 */
export function openFoundRun(task: SearchTask, found: FoundScenario, name: string): void {
  const { aim, breaking } = task;
  const { openBranch, seekStep, language } = appStore.getState();
  const run = createFoundTimeline(task, found);
  openTool('result');
  if (isMinimizationObjective(aim)) {
    openBranch(run, getForkStep(task), name);
    return seekStep(found.step);
  }

  const texts = getSearchTexts(language);
  const { scenario, harm } = found;
  const stops = narrateFoundRun(aim, found, run);
  if (breaking === null) {
    const own = listStopsReachedBy(currentTimeline(appStore.getState()), getStops(task.scenario), task.step);
    openBranch(run, task.step, name, [...own, ...stops]);
  } else {
    const narrated = withStops({ ...scenario, title: texts.brokenRules[breaking] }, stops);
    openTool('result', { scenario: narrated, source: { kind: 'custom' } });
  }

  const timeline = currentTimeline(appStore.getState());
  timeline.extendTo({ steps: found.step });
  seekStep(found.step - 1);
  offerFoundEvent({ harm, timeline, step: found.step });
}

function narrateFoundRun(goal: SearchGoal, found: FoundScenario, timeline: Timeline): readonly StopJson[] {
  const { language } = appStore.getState();
  const textsByLanguage = { [language]: getSearchTexts(language), en: englishTexts };
  const name = (address: number): string => getHostLabel(found.scenario, address);
  return buildNarrationStops({ ...found, goal, timeline, name }, textsByLanguage);
}

/** Returns a found run with stops that narrate it, and its timeline. A minimised run needs no stops. */
export function toFoundScene(aim: SearchTask['aim'], found: FoundScenario): { scenario: Scenario; timeline: Timeline } {
  const timeline = Timeline.of(scenarioToSpec(found.scenario));
  timeline.extendTo({ steps: found.step });
  if (isMinimizationObjective(aim)) return { scenario: found.scenario, timeline };
  return { scenario: withStops(found.scenario, narrateFoundRun(aim, found, timeline)), timeline };
}

/** Links to the found script or run. Without one, only the search for a broken rule can be started by a link. */
export async function buildSearchResultHash(
  { aim, breaking }: SearchTask,
  found: FoundScenario | null,
  script: PlayedCounterexample | null,
): Promise<string | null> {
  const scripted = script && (await discloseScenario(script.own.script.scenario, 'recipient'));
  const text = scripted?.script?.text;
  if (text !== undefined) return formatScriptLink(text, null, {});
  if (found === null) return breaking === null ? null : `#/search?break=${breaking}`;

  const { step } = found;
  const { scenario, timeline } = toFoundScene(aim, found);
  const fingerprint = stateHash(timeline.worldAt(step));
  return encodeRunLink(
    {
      scenario: await discloseScenario(scenario, 'recipient'),
      position: { step, offsetUs: 0 },
      fingerprint,
      branch: null,
      view: {},
    },
    deflateCompression,
  );
}

function getForkStep({ aim, step }: SearchTask): number {
  return isMinimizationObjective(aim) ? 0 : step;
}
