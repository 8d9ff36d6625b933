import { assert } from '../../base/assert.ts';
import type { Work } from '../../base/work.ts';
import type { Violation } from '../../engine/safety/invariants.ts';
import type { CompiledScript } from '../script/compile.ts';
import { getFirstStep, listStoryRows, type StoryRow } from '../story/rows.ts';
import { findScriptLine } from '../timeline/source-map.ts';
import type { Timeline } from '../timeline/timeline.ts';
import type { ScriptedCounterexample } from './counterexample-script.ts';
import { findRaftDifference, type RaftDifference } from './raft-difference.ts';
import { compileIfValid, replayScript } from './transcribe.ts';

/** A script with its run and the rows of its story. */
export interface ScriptRun {
  readonly script: CompiledScript;
  readonly timeline: Timeline;
  readonly rows: readonly StoryRow[];
}

/** All that is needed to show a counterexample and to compare it with Raft. */
export interface PlayedCounterexample extends ScriptedCounterexample {
  readonly own: ScriptRun;
  readonly harm: Violation;
  /** The first step that goes against Raft. Null if there is none, as when a disk is lost. */
  readonly decidingStep: number | null;
  readonly comparison: (Omit<RaftDifference, 'raft'> & { readonly raft: ScriptRun }) | null;
}

export function* playCounterexample(counterexample: ScriptedCounterexample): Work<PlayedCounterexample> {
  const { text, invariant, harmLine } = counterexample;
  const script = yield* compileIfValid(text);
  assert(script !== null, 'the writer has played the script');

  const own = yield* runScript(script);
  const { spec, violations } = own.timeline;
  const harm = violations.find(
    (violation) => violation.invariant === invariant && findScriptLine(spec, violation.step) === harmLine,
  );
  assert(harm !== undefined, 'the writer has seen the violation');

  const deviations = own.rows.flatMap(({ steps }) => steps).filter(({ isDeviation }) => isDeviation);
  const decidingStep = deviations.length === 0 ? null : Math.min(...deviations.map(({ step }) => step));
  const difference = yield* findRaftDifference(script);
  const comparison = difference && { ...difference, raft: yield* runScript(difference.raft) };
  return { ...counterexample, own, harm, decidingStep, comparison };
}

function* runScript(script: CompiledScript): Work<ScriptRun> {
  const timeline = yield* replayScript(script);
  return { script, timeline, rows: listStoryRows(timeline, 1, script.world.step) };
}

export function listRowsOfLine({ rows }: ScriptRun, line: number): StoryRow[] {
  return rows.filter((row) => getFirstStep(row).scriptLine === line);
}

/** Counts the steps that were found, without the setup, the script that they continue, and the checks. */
export function countFoundSteps({ firstLine, harmLine }: ScriptedCounterexample): number {
  return harmLine - firstLine + 1;
}
