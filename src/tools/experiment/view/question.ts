import { omit } from '../../../base/omit.ts';
import { openClusterRun } from '../../../engine/cluster/cluster.ts';
import { stateHash } from '../../../engine/cluster/encode.ts';
import { deflateCompression } from '../../../page/state/compression.ts';
import { SWITCH_NAMES, SWITCHES, type Switch } from '../../../raft/switches.ts';
import { encodeRunLink } from '../../../run/scenario/link.ts';
import { scenarioToSpec } from '../../../run/scenario/spec.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { timeoutExperiment } from '../model/advice.ts';
import type { Experiment } from '../model/experiment.ts';
import { FIGURE_NAMES, FIGURES, type FigureName } from '../model/figures.ts';
import { MEASURE_NAMES, type MeasureName, usuallyVaried } from '../model/measures.ts';
import { NETWORK_NAMES, NETWORKS, type NetworkName, readValues, valueText } from '../model/settings.ts';

/** What stands in the form of an experiment. */
export interface WrittenQuestion {
  readonly question: 'timeout' | MeasureName | `figure ${FigureName}`;
  readonly cluster: 'own' | NetworkName;
  /** The setting along the bottom, and the one with a curve for each value. Empty: none. */
  readonly along: string;
  readonly alongValues: string;
  readonly curves: string;
  readonly curvesValues: string;
  readonly runs: string;
}

const FIRST_QUESTION: WrittenQuestion = {
  question: 'timeout',
  cluster: 'own',
  along: 'timeoutMs',
  alongValues: '50, 100, 200, 500',
  curves: '',
  curvesValues: '',
  runs: '1000',
};

/** The link that opens Experiment with this question, over this cluster. */
export async function experimentHash(written: WrittenQuestion, scenario: Scenario): Promise<string> {
  const cluster = omit(scenario, 'actions', 'beats');
  const view = { experiment: JSON.stringify(written) };
  const position = { step: 0, offsetUs: 0 };
  const fingerprint = stateHash(openClusterRun(scenarioToSpec(cluster)).world());
  return encodeRunLink({ scenario: cluster, position, fingerprint, branch: null, view }, deflateCompression);
}

/** The question that a link asks. What it does not say, or says in another way than this page, is as at first. */
export function readQuestion(text: string | undefined): WrittenQuestion {
  let found: unknown = null;
  try {
    found = JSON.parse(text ?? 'null');
  } catch {
    // The link was made by hand, or by another version of the page.
  }
  const given = (typeof found === 'object' && found !== null ? found : {}) as { readonly [name: string]: unknown };
  const questions = ['timeout', ...MEASURE_NAMES, ...FIGURE_NAMES.map((name) => `figure ${name}`)];
  const choices: { readonly [name: string]: readonly unknown[] } = {
    question: questions,
    cluster: ['own', ...NETWORK_NAMES],
  };
  const known = Object.keys(FIRST_QUESTION).flatMap((name) => {
    const value = given[name];
    return typeof value === 'string' && (choices[name]?.includes(value) ?? true) ? [[name, value] as const] : [];
  });
  return { ...FIRST_QUESTION, ...Object.fromEntries(known) };
}

/** Values that are worth a try, for whoever chooses a setting. */
const USUAL_VALUES: { readonly [setting: string]: string } = {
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

export function usualValues(setting: string, scenario: Scenario): string {
  if (setting === 'timeoutMs') return usualTimeouts(scenario);
  const usual = USUAL_VALUES[setting];
  if (usual !== undefined) return usual;
  const name = SWITCH_NAMES.find((other) => other === setting);
  if (name === undefined) return '10, 50, 100'; // the latency between two servers
  const choice: Switch = SWITCHES[name];
  if (choice.kind === 'flag') return 'off, on';
  if (choice.kind === 'choice') return choice.options.join(', ');
  const { least, most, absent } = choice;
  return `${least}, ${absent > least ? absent : Math.min(most, 100)}`;
}

/** Some of those that are tried for the recommendation, from short to long. */
function usualTimeouts(scenario: Scenario): string {
  const values = timeoutExperiment(scenario).vary[1]?.values ?? [];
  return values.filter((_, place) => place >= 3 && place % 3 === 0).join(', ');
}

/** The cluster that was chosen. */
export function clusterOf({ cluster }: WrittenQuestion, own: Scenario): Scenario {
  return cluster === 'own' ? own : NETWORKS[cluster];
}

/** Another network needs other timeouts. */
export function withUsualTimeouts(written: WrittenQuestion, own: Scenario): WrittenQuestion {
  return written.along === 'timeoutMs' ? { ...written, alongValues: usualTimeouts(clusterOf(written, own)) } : written;
}

/** The form for another question. Whoever has written values keeps them, unless the questions are about different things. */
export function withQuestion(written: WrittenQuestion, question: WrittenQuestion['question'], own: Scenario) {
  const [curves, along] = variedFor(question);
  const [before] = variedFor(written.question);
  const asked: WrittenQuestion = { ...written, question };
  if (hasDetails(written) && before?.setting === curves?.setting) return asked;
  if (curves === undefined || along === undefined) {
    const { cluster, runs } = written;
    return withUsualTimeouts(
      written.along === 'cutTimeouts' ? { ...FIRST_QUESTION, question, cluster, runs } : asked,
      own,
    );
  }
  const [curvesValues = '', alongValues = ''] = [curves, along].map(({ values }) => values.map(valueText).join(', '));
  return { ...asked, curves: curves.setting, curvesValues, along: along.setting, alongValues };
}

function variedFor(question: WrittenQuestion['question']) {
  return MEASURE_NAMES.filter((name) => name === question).flatMap(usuallyVaried);
}

/** Whether the form asks which settings to vary. */
export function hasDetails(written: WrittenQuestion): boolean {
  return written.question !== 'timeout' && figureOf(written) === null;
}

export function figureOf({ question }: WrittenQuestion): FigureName | null {
  return question.startsWith('figure ') ? (question.slice('figure '.length) as FigureName) : null;
}

/** What was written, as an experiment. `own` is the cluster on show. */
export function experimentOf(written: WrittenQuestion, own: Scenario): Experiment {
  const figure = figureOf(written);
  if (figure !== null) return FIGURES[figure].experiment;
  const scenario = clusterOf(written, own);
  if (written.question === 'timeout') return timeoutExperiment(scenario);
  const vary = [
    { setting: written.curves, values: readValues(written.curvesValues) },
    { setting: written.along, values: readValues(written.alongValues) },
  ].filter(({ setting }) => setting !== '');
  return { scenario, measure: written.question as MeasureName, vary, runs: runsIn(written) };
}

/** NaN for what is no number of runs. */
export function runsIn({ runs }: WrittenQuestion): number {
  const text = runs.normalize('NFKC').replace(/[\s.,]/g, '');
  return /^\d+$/.test(text) ? Number(text) : Number.NaN;
}
