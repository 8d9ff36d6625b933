import { omit } from '#base/omit.ts';
import { discloseScenario } from '#page/api/sharing.ts';
import { SWITCH_NAMES, SWITCHES, type Switch } from '#raft/switches.ts';
import { encodeStartLink } from '#scenario/links/link.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { type Experiment, parseRunCount } from '../model/experiment.ts';
import { DISSERTATION_FIGURE_NAMES, DISSERTATION_FIGURES, type DissertationFigureName } from '../model/figures.ts';
import { EXPERIMENT_MEASURE_NAMES, type ExperimentMeasureName, getDefaultVariedSettings } from '../model/measures.ts';
import {
  formatSettingValue,
  NETWORK_PRESET_NAMES,
  NETWORK_PRESETS,
  type NetworkPresetName,
  parseSettingValues,
} from '../model/settings.ts';
import { createElectionTimeoutExperiment } from '../model/timeout-advice.ts';

/** The values of the experiment form's fields. */
export interface ExperimentFormState {
  readonly question: 'timeout' | ExperimentMeasureName | `figure ${DissertationFigureName}`;
  readonly cluster: 'own' | NetworkPresetName;
  /** The setting on the x axis (`along`) and the one with a curve per value (`curves`). Empty for none. */
  readonly along: string;
  readonly alongValues: string;
  readonly curves: string;
  readonly curvesValues: string;
  readonly runs: string;
}

const DEFAULT_FORM: ExperimentFormState = {
  question: 'timeout',
  cluster: 'own',
  along: 'timeoutMs',
  alongValues: '50, 100, 200, 500',
  curves: '',
  curvesValues: '',
  runs: '1000',
};

/** Builds the URL fragment that opens the experiment page with this form and cluster. */
export async function buildExperimentLinkHash(form: ExperimentFormState, currentScenario: Scenario): Promise<string> {
  const cluster = omit(getSelectedClusterScenario(form, currentScenario), 'actions', 'beats');
  const view = { experiment: JSON.stringify({ ...form, cluster: 'own' }) };
  return encodeStartLink(await discloseScenario(cluster, 'recipient'), view, deflateCompression);
}

/** Parses the form state from a link. Missing or invalid fields get their default values. */
export function parseExperimentForm(text: string | undefined): ExperimentFormState {
  let found: unknown = null;
  try {
    found = JSON.parse(text ?? 'null');
  } catch {
    // The link was edited by hand or comes from another version of the page.
  }

  const given = (typeof found === 'object' && found !== null ? found : {}) as { readonly [name: string]: unknown };
  const questions = [
    'timeout',
    ...EXPERIMENT_MEASURE_NAMES,
    ...DISSERTATION_FIGURE_NAMES.map((name) => `figure ${name}`),
  ];
  const choices: { readonly [name: string]: readonly unknown[] } = {
    question: questions,
    cluster: ['own', ...NETWORK_PRESET_NAMES],
  };

  const known = Object.keys(DEFAULT_FORM).flatMap((name) => {
    const value = given[name];
    return typeof value === 'string' && (choices[name]?.includes(value) ?? true) ? [[name, value] as const] : [];
  });
  return { ...DEFAULT_FORM, ...Object.fromEntries(known) };
}

/** The values that are filled in when the user picks a setting. */
const SUGGESTED_VALUES: { readonly [setting: string]: string } = {
  slowdown: '1, 2, 5',
  jitterMs: '0, 10, 50',
  crashed: '0, 1',
  voters: '3, 5',
  commandsAtOnce: '1, 10, 100',
  commandsPerSecond: '10, 100, 1000',
  cutTimeouts: '1, 2, 5',
  servers: '3, 5, 7',
  clients: '1, 3, 9',
  electionTimeoutMs: '150..200, 150..300, 150..600',
  timeoutStepMs: '0, 10, 50',
  heartbeatMs: '10, 50, 100',
  clientTimeoutMs: '100, 1000',
  commandWorkMs: '0, 0.01, 0.1',
  entryWorkMs: '0, 0.01, 0.1',
  latencyMs: '1, 5, 10, 20, 50',
  lossPercent: '0, 1, 5, 10',
  duplicatePercent: '0, 10',
  writeMs: '0, 1, 5, 20',
};

export function getSuggestedSettingValues(setting: string, scenario: Scenario): string {
  if (setting === 'timeoutMs') return getSuggestedTimeouts(scenario);
  const usual = SUGGESTED_VALUES[setting];
  if (usual !== undefined) return usual;
  const name = SWITCH_NAMES.find((other) => other === setting);
  if (name === undefined) return '10, 50, 100'; // The setting is the latency of one link.
  const choice: Switch = SWITCHES[name];
  if (choice.kind === 'flag') return 'off, on';
  if (choice.kind === 'choice') return choice.options.join(', ');
  const { least, most, absent } = choice;
  return `${least}, ${absent > least ? absent : Math.min(most, 100)}`;
}

/** Returns a sample of the timeouts that the recommendation tests, in ascending order. */
function getSuggestedTimeouts(scenario: Scenario): string {
  const values = createElectionTimeoutExperiment(scenario).vary[1]?.values ?? [];
  return values.filter((_, index) => index >= 3 && index % 3 === 0).join(', ');
}

export function getSelectedClusterScenario({ cluster }: ExperimentFormState, currentScenario: Scenario): Scenario {
  return cluster === 'own' ? currentScenario : NETWORK_PRESETS[cluster];
}

/** Refills the timeout values to suit the selected network, if the timeout is the varied setting. */
export function withSuggestedTimeouts(form: ExperimentFormState, currentScenario: Scenario): ExperimentFormState {
  return form.along === 'timeoutMs'
    ? { ...form, alongValues: getSuggestedTimeouts(getSelectedClusterScenario(form, currentScenario)) }
    : form;
}

/** Returns the form for another question. Entered values are kept unless the new question varies different settings. */
export function switchExperimentQuestion(
  form: ExperimentFormState,
  question: ExperimentFormState['question'],
  currentScenario: Scenario,
) {
  const [curves, along] = getDefaultVaried(question);
  const [before] = getDefaultVaried(form.question);
  const asked: ExperimentFormState = { ...form, question };
  if (hasVariableSettings(form) && before?.setting === curves?.setting) return asked;

  if (curves === undefined || along === undefined) {
    const { cluster, runs } = form;
    return withSuggestedTimeouts(
      form.along === 'cutTimeouts' ? { ...DEFAULT_FORM, question, cluster, runs } : asked,
      currentScenario,
    );
  }

  const [curvesValues = '', alongValues = ''] = [curves, along].map(({ values }) =>
    values.map(formatSettingValue).join(', '),
  );
  return { ...asked, curves: curves.setting, curvesValues, along: along.setting, alongValues };
}

function getDefaultVaried(question: ExperimentFormState['question']) {
  return EXPERIMENT_MEASURE_NAMES.filter((name) => name === question).flatMap(getDefaultVariedSettings);
}

/** Whether the form lets the user choose which settings to vary. */
export function hasVariableSettings(form: ExperimentFormState): boolean {
  return form.question !== 'timeout' && getSelectedFigureName(form) === null;
}

export function getSelectedFigureName({ question }: ExperimentFormState): DissertationFigureName | null {
  return question.startsWith('figure ') ? (question.slice('figure '.length) as DissertationFigureName) : null;
}

/** Converts the form's values to an experiment. */
export function buildExperimentFromForm(form: ExperimentFormState, currentScenario: Scenario): Experiment {
  const figure = getSelectedFigureName(form);
  if (figure !== null) return DISSERTATION_FIGURES[figure].experiment;
  const scenario = getSelectedClusterScenario(form, currentScenario);
  if (form.question === 'timeout') return createElectionTimeoutExperiment(scenario);
  const vary = [
    { setting: form.curves, values: parseSettingValues(form.curvesValues) },
    { setting: form.along, values: parseSettingValues(form.alongValues) },
  ].filter(({ setting }) => setting !== '');
  return { scenario, measure: form.question as ExperimentMeasureName, vary, runs: parseFormRunCount(form) };
}

/** Parses the number of runs. Returns NaN if it is invalid. */
export function parseFormRunCount({ runs }: ExperimentFormState): number {
  return parseRunCount(runs);
}
