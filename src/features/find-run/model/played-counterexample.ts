import { assert } from '#base/assert.ts';
import type { Job } from '#base/job.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { CompiledScript } from '#languages/script/model/compile.ts';
import { compileIfValid, replayScript } from '#languages/script/model/transcription/transcribe.ts';
import { getFirstStep, listStoryRows, type StoryRow } from '#story/rows.ts';
import { startsElection } from '#story/story-step.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import type { Timeline } from '#timeline/timeline.ts';
import type { ScriptedCounterexample } from './counterexample-script.ts';
import { findRaftDifference, type RaftDifference } from './raft-difference.ts';

/** A script with its run and the rows of its story. */
export interface ScriptRun {
  readonly script: CompiledScript;
  readonly timeline: Timeline;
  readonly rows: readonly StoryRow[];
}

/** A script with wrong rules, and the same lines under Raft. */
export interface ComparedScript {
  readonly text: string;
  readonly own: ScriptRun;
  readonly comparison: (Omit<RaftDifference, 'raft'> & { readonly raft: ScriptRun }) | null;
}

/** All that is needed to show a counterexample. */
export interface PlayedCounterexample extends ScriptedCounterexample, ComparedScript {
  /** Null if the harm is that nobody can go on. */
  readonly harm: Violation | null;
  /** The first step that goes against Raft. Null if there is none, as when a disk is lost. */
  readonly decidingStep: number | null;
}

/** Plays a script that is known to be free of mistakes, with its own rules and with Raft's. */
export function* compareScriptWithRaft(text: string): Job<ComparedScript> {
  const script = yield* compileIfValid(text);
  assert(script !== null, 'the script has been played before');

  const own = yield* runScript(script);
  const difference = yield* findRaftDifference(script);
  const comparison = difference && { ...difference, raft: yield* runScript(difference.raft) };
  return { text, own, comparison };
}

export function* playCounterexample(counterexample: ScriptedCounterexample): Job<PlayedCounterexample> {
  const { text, invariant, harmLine } = counterexample;
  const compared = yield* compareScriptWithRaft(text);
  const { timeline, rows } = compared.own;

  const harm = timeline.violations.find(
    (violation) => violation.invariant === invariant && findScriptLine(timeline.spec, violation.step) === harmLine,
  );
  assert(harm !== undefined || invariant === null, 'the writer has seen the violation');

  const deviations = rows.flatMap(({ steps }) => steps).filter(({ differsFromEngine }) => differsFromEngine);
  const decidingStep = deviations.length === 0 ? null : Math.min(...deviations.map(({ step }) => step));
  return { ...counterexample, ...compared, harm: harm ?? null, decidingStep };
}

function* runScript(script: CompiledScript): Job<ScriptRun> {
  const timeline = yield* replayScript(script);
  return { script, timeline, rows: listStoryRows(timeline, 1, script.world.step) };
}

export function listRowsOfLine({ rows }: ScriptRun, line: number): StoryRow[] {
  return rows.filter((row) => getFirstStep(row).scriptLine === line);
}

/** Whether Raft needs more elections for a line than the run with the mistake does. */
export function needsRetry(own: ScriptRun, raft: ScriptRun, line: number): boolean {
  const countElections = (run: ScriptRun): number =>
    listRowsOfLine(run, line).flatMap(({ steps }) => steps.filter(startsElection)).length;
  return countElections(raft) > Math.max(1, countElections(own));
}

/** Returns the first line that Raft refuses or has to try again, or else the last. Later lines are about another run. */
export function findLastRaftLine(own: ScriptRun, raft: ScriptRun): number {
  const { lines } = raft.script;
  return (lines.find(({ line }) => needsRetry(own, raft, line)) ?? lines.at(-1))?.line ?? 0;
}

/** Counts the steps that were found, without the setup, the script that they continue, and the checks. */
export function countFoundSteps({ firstLine, harmLine }: ScriptedCounterexample): number {
  return harmLine - firstLine + 1;
}
