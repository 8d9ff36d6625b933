import type { Deviation } from '#analysis/deviations/kinds.ts';
import type { AppState, ScenarioOrigin, UndoSnapshot } from '#page/store/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { CodeFinding } from '../model/code/finding.ts';

/** A test or a counterexample that is open in the place of the user's own run. */
interface ExampleRun {
  /** Null for a test that has passed, and for a forbidden step without harm. */
  readonly finding: CodeFinding | null;
  /** The run as it was opened. An edit or an action makes another one, which need not show the finding. */
  readonly timeline: Timeline;
  /** The finding's cause, or the forbidden step that the run shows. */
  readonly deviation: Deviation | null;
  /** The user's own run, with its what-ifs. */
  readonly ownRun: UndoSnapshot;
}

/** A run keeps its origin through edits, what-ifs and undo, so the way back lasts as long as the example is open. */
const examples = new WeakMap<ScenarioOrigin, ExampleRun>();

export function getExampleRun({ source }: Pick<AppState, 'source'>): ExampleRun | undefined {
  return examples.get(source);
}

export function setExampleRun(source: ScenarioOrigin, example: ExampleRun): void {
  examples.set(source, example);
}
