import { formatScenario } from '../run/scenario/format.ts';
import { loadLesson } from '../run/scenario/lessons.ts';
import { parseScenarioFile, parseScenarioText } from '../run/scenario/parse.ts';
import { loadSceneScenario } from '../run/scenario/scene.ts';
import { createPlayedRun } from './played-run.ts';
import { type PlayedRun, type Problem, type Scenario, ScenarioError } from './run.ts';

/** The engine of Raftlight for other programs: `import { openRun } from 'raftlight'`. docs/package.md describes it. */

export type {
  ClusterState,
  DurableState,
  MessageState,
  PlayedMoment as Moment,
  PlayedRun as Run,
  Problem,
  RunAction as Action,
  RunEvent as Event,
  RunViolation as Violation,
  Scenario,
  ServerState,
} from './run.ts';
export { ScenarioError };

/** The text or the bytes of a scenario file, or the object that stands in one. */
type ScenarioSource = string | Uint8Array | object;

export type { ScenarioSource as Source };

/** Reads a scenario. `warnings` name what is allowed but will never have an effect. Throws a ScenarioError. */
export function parseScenario(source: ScenarioSource): {
  readonly scenario: Scenario;
  readonly warnings: readonly Problem[];
} {
  const text = typeof source === 'string' || source instanceof Uint8Array ? source : JSON.stringify(source);
  const read = typeof text === 'string' ? parseScenarioText(text) : parseScenarioFile(text);
  if (!read.ok) throw new ScenarioError(read.error);
  return read.value;
}

/** A scenario as the text of a file. The same scenario always gives the same text. */
export function writeScenario(scenario: Scenario): string {
  return formatScenario(scenario);
}

/** Opens a run at its start. `scene:first-election` and the like name scenes of the library. Throws a ScenarioError. */
export async function openRun(source: ScenarioSource): Promise<PlayedRun> {
  const [, scene, variant = null] =
    (typeof source === 'string' ? /^scene:([^/]*)(?:\/(.*))?$/.exec(source) : null) ?? [];
  if (scene === undefined) return openScenario(parseScenario(source).scenario);
  const opened = await loadSceneScenario(scene, variant);
  if (!opened.ok) throw new ScenarioError(opened.error);
  return openScenario(opened.value);
}

async function openScenario(scenario: Scenario): Promise<PlayedRun> {
  await loadLesson(scenario);
  return createPlayedRun(scenario);
}
