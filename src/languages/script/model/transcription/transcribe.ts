import { clamp } from '#base/clamp.ts';
import type { Job } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import { startDriver } from '#languages/driver/model/start.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getHostLabel, type Scenario } from '#scenario/types.ts';
import { listRowFacts } from '#story/facts/row-facts.ts';
import { listStepFacts } from '#story/facts/step-facts.ts';
import type { StoryFact } from '#story/facts/types.ts';
import { BLOCK_STEPS, findStoryStep, listStoryRows } from '#story/rows.ts';
import { findFault, type StoryStep } from '#story/story-step.ts';
import { Timeline } from '#timeline/timeline.ts';
import { type CompiledScript, compileDraft } from '../compile.ts';
import { ClientAnswers } from './client-answers.ts';
import { listElectionMoves } from './election-moves.ts';
import { type CommandMapper, EntryNamer } from './entry-namer.ts';
import { listFaultMoves, listStartingFaults } from './fault-moves.ts';
import { listLogMoves } from './log-moves.ts';
import { Detail, type Interventions } from './moves.ts';
import { deriveSetup, formatOpening, formatOutline, getOutlineCode, type Outline } from './outline.ts';
import { ReplyFates } from './reply-fates.ts';
import { serializeMoves } from './serialize.ts';
import { mergeInstructions } from './tidy.ts';

/** The part of a run that is to be written, as the story sees it. */
export interface RunExcerpt {
  readonly timeline: Timeline;
  readonly firstStep: number;
  readonly steps: readonly StoryStep[];
  readonly facts: readonly StoryFact[];
  readonly end: World;
}

/** The story reads this many steps between two yields. */
const STEPS_PER_SLICE = BLOCK_STEPS / 5;

export function* readExcerpt(timeline: Timeline, firstStep: number, lastStep: number): Job<RunExcerpt> {
  const steps: StoryStep[] = [];
  const facts: StoryFact[] = [];

  for (let from = firstStep; from <= lastStep; from += STEPS_PER_SLICE) {
    const to = clamp(from + STEPS_PER_SLICE - 1, from, lastStep);
    // A fault is told by its row, which joins the cuts of one instant.
    const faultRows = listStoryRows(timeline, from, to).filter(({ kind }) => kind === 'fault');

    for (let number = from; number <= to; number++) {
      const step = findStoryStep(timeline, number);
      if (step === undefined) continue;
      steps.push(step);

      const faultRow = faultRows.find((row) => row.steps.at(-1) === step);
      if (faultRow !== undefined) facts.push(...listRowFacts(faultRow, timeline));
      else if (findFault(step) === undefined) facts.push(...listStepFacts(step, timeline));
    }
    yield;
  }
  return { timeline, firstStep, steps, facts, end: timeline.worldAt(lastStep) };
}

/** An outline without instructions, and the cluster on which its instructions are played. */
export interface Opening extends Omit<Outline, 'instructions'> {
  readonly driver: ScriptDriver;
}

/** Returns the setup for a run. The servers keep their labels if a script accepts those as names. */
export function* openFromStart(scenario: Scenario, timeline: Timeline, lastStep: number): Job<Opening | null> {
  const servers = listServerHosts(timeline.worldAt(lastStep)).map(({ address }) => address);
  const labels = servers.map((address) => getHostLabel(scenario, address));

  for (const names of [labels, servers.map(formatAddress)]) {
    const opening = deriveSetup(scenario, timeline.worldAt(0), names);
    const script = yield* compileIfValid(formatOpening({ opening, names }).join('\n'), opening.code);
    if (script?.memberCount !== opening.memberCount) continue;

    const members = typeof script.scenario.servers === 'number' ? undefined : script.scenario.servers;
    const spec = scenarioToSpec({
      ...script.scenario,
      servers: servers.map((address) => members?.[address - 1] ?? { id: formatAddress(address) }),
      configuration: servers.slice(0, opening.memberCount).map(formatAddress),
    });
    return { opening, names, driver: startDriver({ spec, world: openClusterRun(spec).world(), names }) };
  }
  return null;
}

/** Returns the opening for lines that follow a script. Null if it has a mistake or a refused line. */
export function* openAfterScript(text: string): Job<Opening | null> {
  const script = yield* compileIfValid(text);
  if (script === null || script.lines.at(-1)?.status === 'refused') return null;
  return { opening: text.trimEnd(), names: script.writtenNames, driver: script.forkDriver() };
}

export function* compileIfValid(text: string, code?: string): Job<CompiledScript | null> {
  const { script, problems } = yield* compileDraft(text, code);
  return problems.length === 0 ? script : null;
}

/**
 * Turns the facts of a run into the instructions of a script. They may or may not have the same outcome. A user's run
 * comes with its `interventions`, and keeps what leaders and clients have heard. A counterexample needs neither.
 */
export function* transcribe(
  { timeline, firstStep, steps, facts, end }: RunExcerpt,
  { driver, ...opening }: Opening,
  detail: Detail,
  mapCommand: CommandMapper,
  interventions: Interventions | null = null,
): Job<Outline> {
  const start = timeline.worldAt(firstStep - 1);
  const skipped = interventions?.steps ?? new Set<number>();
  const tellsReplies = interventions !== null || detail >= Detail.replies;
  const replies = tellsReplies ? new ReplyFates(steps, interventions && end) : null;

  const moves = [
    ...listFaultMoves(facts, start),
    ...listElectionMoves(facts, detail, skipped),
    ...listLogMoves(facts, { steps, detail, entries: new EntryNamer(facts, mapCommand), skipped, replies }),
    ...(interventions?.moves ?? []),
  ];
  if (typeof opening.opening !== 'string') moves.unshift(...listStartingFaults(start));

  const serialized = yield* serializeMoves(moves, driver, interventions && new ClientAnswers(end));
  const required = new Set(
    interventions?.required.flatMap(({ alternatives }) => alternatives.flatMap((lines) => lines.slice(-1))),
  );
  return { ...opening, instructions: yield* mergeInstructions(serialized, driver, required) };
}

/** An outline's text, compiled and played to its end. */
export interface PlayedOutline {
  readonly text: string;
  readonly script: CompiledScript;
  readonly timeline: Timeline;
}

/** Plays the text of an outline, as a reader of it would. Null if it has a mistake. */
export function* playOutline(outline: Outline): Job<PlayedOutline | null> {
  const text = formatOutline(outline);
  const script = yield* compileIfValid(text, getOutlineCode(outline));
  return script && { text, script, timeline: yield* replayScript(script) };
}

export function* replayScript({ scenario, world }: CompiledScript): Job<Timeline> {
  const timeline = Timeline.of(scenarioToSpec(scenario));
  while (timeline.extendTo({ steps: world.step, maxSteps: STEPS_PER_SLICE }) === STEPS_PER_SLICE) yield;
  return timeline;
}
