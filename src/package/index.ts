import { readScript } from '#languages/script/describe/script.ts';
import { en } from '#languages/script/texts/english.ts';
import { prepareScenario } from '#scenario/checks/check-code.ts';
import { formatScenario } from '#scenario/format.ts';
import { isScript } from '#scenario/is-script.ts';
import { decodeFileText } from '#scenario/json/json-text.ts';
import { readDemonstrationFile } from '#scenario/library/demonstrations.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { parseScenarioFile, parseScenarioText, reportGuessedEncoding } from '#scenario/parse.ts';
import { createPlayedRun } from './played-run.ts';
import { providePackagePorts } from './ports.ts';
import { type PlayedRun, type Problem, type Scenario, ScenarioError } from './run.ts';

/** Raftlight's engine as a library: `import { openRun } from 'raftlight'`. See docs/guides/package.md. */

export type {
  ClusterState,
  DurableState,
  MessageState,
  PlayedMoment as Moment,
  PlayedRun as Run,
  Problem,
  RunAction as Action,
  RunEvent as Event,
  RunStoryRow as StoryRow,
  RunViolation as Violation,
  Scenario,
  ServerState,
} from './run.ts';
export { ScenarioError };

providePackagePorts();

/** The text or bytes of a scenario file or a script, or the parsed object. */
type ScenarioSource = string | Uint8Array | object;

export type { ScenarioSource as Source };

/**
 * Parses a scenario. `warnings` lists what is valid but can never take effect, and `notes` lists unused members that
 * `--strict` accepts. Throws a ScenarioError if the scenario is invalid.
 *
 * @example
 * const { scenario, warnings } = parseScenario('{ "raftlight": 1, "servers": 3 }');
 */
export function parseScenario(source: ScenarioSource): {
  readonly scenario: Scenario;
  readonly warnings: readonly Problem[];
  readonly notes: readonly Problem[];
} {
  const text = typeof source === 'string' || source instanceof Uint8Array ? source : JSON.stringify(source);
  const read = parseScriptOrScenario(text);
  if (!read.ok) throw new ScenarioError(read.error);
  const { scenario, warnings, notes } = read.value;
  return { scenario, warnings, notes };
}

function parseScriptOrScenario(source: string | Uint8Array): ReturnType<typeof parseScenarioText> {
  const file = typeof source === 'string' ? { text: source, guessed: null } : decodeFileText(source);
  const { text } = file;
  if (!isScript(text)) return typeof source === 'string' ? parseScenarioText(source) : parseScenarioFile(source);

  const read = reportGuessedEncoding(readScript(text, en), file, 'notes');
  if (!read.ok) return read;
  const refused = read.value.lines.filter(({ status }) => status === 'refused');
  const refusals = refused.map(({ line, verdict }) => ({ path: '', message: verdict, line, column: 1 }));
  return { ok: true, value: { ...read.value, warnings: [...read.value.warnings, ...refusals] } };
}

/**
 * Serializes a scenario to the text of a file. The output is deterministic.
 *
 * @example
 * const text = writeScenario(parseScenario('A becomes leader').scenario);
 */
export function writeScenario(scenario: Scenario): string {
  return formatScenario(scenario);
}

/**
 * Opens a run at its start. `scene:first-election` names a scene of the library, and `bug:voteTwice` the demonstration
 * of a broken rule. Throws a ScenarioError if the source is invalid.
 *
 * @example
 * const run = await openRun('scene:first-election');
 * console.log(run.state().hash);
 */
export async function openRun(source: ScenarioSource): Promise<PlayedRun> {
  if (typeof source === 'string' && /^bug:\w+$/.test(source)) {
    const file = readDemonstrationFile(source);
    if (!file.ok) throw new ScenarioError([{ path: '', message: file.error }]);
    return openRun(file.value);
  }

  const [, scene, variant = null] =
    (typeof source === 'string' ? /^scene:([^/]*)(?:\/(.*))?$/.exec(source) : null) ?? [];
  if (scene === undefined) return openScenario(parseScenario(source).scenario);
  const opened = await loadSceneScenario(scene, variant);
  if (!opened.ok) throw new ScenarioError(opened.error);
  return openScenario(opened.value);
}

async function openScenario(scenario: Scenario): Promise<PlayedRun> {
  const prepared = await prepareScenario({ ok: true, value: scenario });
  if (!prepared.ok) throw new ScenarioError(prepared.error);

  return createPlayedRun(scenario);
}
