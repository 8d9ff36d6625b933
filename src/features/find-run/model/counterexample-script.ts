import type { Job } from '#base/job.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { InvariantName, Violation } from '#engine/safety/invariants.ts';
import { isGuaranteeViolation } from '#languages/driver/model/guarantees.ts';
import { compileDraft } from '#languages/script/model/compile.ts';
import type { CommandMapper } from '#languages/script/model/transcription/entry-namer.ts';
import { Detail } from '#languages/script/model/transcription/moves.ts';
import {
  formatOpening,
  formatOutline,
  getOutlineCode,
  type Outline,
} from '#languages/script/model/transcription/outline.ts';
import { mergeInstructions } from '#languages/script/model/transcription/tidy.ts';
import {
  compileIfValid,
  type Opening,
  openAfterScript,
  openFromStart,
  playOutline,
  readExcerpt,
  replayScript,
  transcribe,
} from '#languages/script/model/transcription/transcribe.ts';
import { isWritableKind } from '#languages/script/model/transcription/write-run.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { findLastScriptedStep, findScriptLine } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import {
  createWriteSource,
  listShorterOutlines,
  listSimplerOutlines,
  numberServersByAppearance,
  numberWritesByAppearance,
  widenLastInstruction,
} from './outline-edits.ts';

/** A short script that violates a safety rule, or after which the cluster is stuck. Plain data. */
export interface ScriptedCounterexample {
  readonly text: string;
  /** Null if the cluster is stuck. */
  readonly invariant: InvariantName | null;
  /** The first of the instructions that were found. The lines before it are the setup, or the script that they continue. */
  readonly firstLine: number;
  /** The last instruction, which does the harm. Only checks and questions follow it. */
  readonly harmLine: number;
}

export interface FoundViolation {
  readonly scenario: Scenario;
  /** The step by which the run has done its harm. */
  readonly step: number;
  /** The rule that the script has to violate. By default, the one among the run's that shows the harm best. */
  readonly invariant?: InvariantName | undefined;
  /** Whether the run goes on from the end of the scenario's script, whose lines are to stay as they are. */
  readonly continuesScript?: boolean;
}

/**
 * The longest run that is written as a script. A longer one is no counterexample that anybody would read, and
 * shortening it would take too long.
 */
const MAX_STEPS = 5000;

/** Writes the shortest script that it can find with the same violation as a run. Null if no script reproduces it. */
export function* writeCounterexample(found: FoundViolation): Job<ScriptedCounterexample | null> {
  const { scenario, step, continuesScript = false } = found;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  const prefix = continuesScript ? (scenario.script?.text ?? '') : '';
  const firstStep = continuesScript ? findLastScriptedStep(timeline.spec) + 1 : 1;
  const isWritable = isWritableKind(timeline) || (scenario.code !== undefined && !continuesScript);
  if (!isWritable || step - firstStep > MAX_STEPS) return null;

  timeline.extendTo({ steps: step });
  const opening = yield* continuesScript ? openAfterScript(prefix) : openFromStart(scenario, timeline, step);
  if (opening === null) return null;

  const excerpt = yield* readExcerpt(timeline, firstStep, step);
  const outlines: Outline[] = [];
  for (const keepsReads of [false, true])
    for (const detail of Object.values(Detail))
      outlines.push(yield* transcribe(excerpt, opening, detail, createCommandMapper(prefix, keepsReads)));

  const violations = timeline.violations.filter((violation) => !continuesScript || violation.step >= firstStep);
  for (const invariant of found.invariant === undefined ? rankHarms(violations) : [found.invariant]) {
    for (const outline of outlines) {
      const reproduced = yield* cutAfterHarm(outline, invariant);
      if (reproduced !== null) return yield* finish(yield* shorten(reproduced, invariant), invariant);
    }
  }
  return null;
}

/**
 * Orders the violated invariants, the plainest harm first. A lost entry is the plainest harm, and then comes the first
 * violated guarantee. If the run breaks one, the warning signs before it, such as an early commit, are no substitute.
 */
function rankHarms(violations: readonly Violation[]): InvariantName[] {
  const harms = violations.filter(isGuaranteeViolation);
  const losses = harms.filter(({ invariant }) => invariant === 'committedStays');
  const ranked = harms.length > 0 ? [...losses, ...harms] : violations.toReversed();
  return [...new Set(ranked.map(({ invariant }) => invariant))];
}

/**
 * Returns a mapper that turns commands into writes of new values, because entries that look alike are hard to follow.
 */
function createCommandMapper(prefix: string, keepsReads: boolean): CommandMapper {
  const nextWrite = createWriteSource(prefix);
  return (operation) => (keepsReads && operation.kind === 'get' ? { kind: 'get', key: 'x' } : nextWrite());
}

/** A deleted line can take this many others with it, such as the copies of its entry. */
const MAX_DEPENDENT_LINES = 3;

/**
 * Plays an outline without the instructions that have become impossible, and returns it up to the instruction that violates the rule.
 * Null if none does.
 */
function* cutAfterHarm(outline: Outline, invariant: InvariantName): Job<Outline | null> {
  const openingLines = formatOpening(outline).length;
  let { instructions } = outline;

  for (let deleted = 0; deleted <= MAX_DEPENDENT_LINES; deleted++) {
    const { script, problems } = yield* compileDraft(
      formatOutline({ ...outline, instructions }),
      getOutlineCode(outline),
    );
    if (script === null) return null;

    const last = script.lines.at(-1);
    const failedLine = last?.status === 'refused' ? last.line : (problems[0]?.line ?? Infinity);
    const timeline = yield* replayScript(script);
    const harmLine = findHarm(timeline, invariant, openingLines)?.line ?? Infinity;
    if (harmLine < failedLine) return { ...outline, instructions: instructions.slice(0, harmLine - openingLines) };
    if (failedLine === Infinity || failedLine <= openingLines) return null;

    instructions = instructions.toSpliced(failedLine - openingLines - 1, 1);
  }
  return null;
}

function findHarm(
  { spec, violations }: Timeline,
  invariant: InvariantName,
  afterLine: number,
): { readonly violation: Violation; readonly line: number } | null {
  for (const violation of violations) {
    const line = findScriptLine(spec, violation.step) ?? 0;
    if (violation.invariant === invariant && line > afterLine) return { violation, line };
  }
  return null;
}

/** Applies edits for as long as the rule is still violated. Merging two lines may let further ones go. */
function* shorten(start: Outline, invariant: InvariantName): Job<Outline> {
  const tried = new Set([formatOutline(start)]);
  let outline = start;

  function* findFirst(candidates: Iterable<Outline>): Job<Outline | null> {
    for (const candidate of candidates) {
      const text = formatOutline(candidate);
      if (tried.has(text)) continue;
      tried.add(text);

      const shorter = yield* cutAfterHarm(candidate, invariant);
      if (shorter !== null) return shorter;
    }
    return null;
  }

  for (;;) {
    const simpler =
      (yield* findFirst(listSimplerOutlines(outline))) ?? (yield* findFirst([yield* mergeLines(outline)]));
    if (simpler !== null) {
      outline = simpler;
      continue;
    }

    const shorter = yield* findFirst(listShorterOutlines(widenLastInstruction(outline)));
    if (shorter === null) return outline;
    outline = shorter;
  }
}

function* mergeLines(outline: Outline): Job<Outline> {
  const driver = yield* openDriver(outline);
  return driver === null
    ? outline
    : { ...outline, instructions: yield* mergeInstructions(outline.instructions, driver) };
}

function* openDriver(outline: Outline): Job<Opening['driver'] | null> {
  const script = yield* compileIfValid(formatOpening(outline).join('\n'), getOutlineCode(outline));
  // The setup alone does not have the servers that join later.
  return script?.names.length === outline.names.length ? script.forkDriver() : null;
}

function* finish(shortest: Outline, invariant: InvariantName): Job<ScriptedCounterexample | null> {
  const renumbered = numberWritesByAppearance(numberServersByAppearance(shortest));
  const isKept = (yield* cutAfterHarm(renumbered, invariant))?.instructions.length === shortest.instructions.length;
  const outline = isKept ? renumbered : shortest;

  const openingLines = formatOpening(outline).length;
  const played = yield* playOutline(outline);
  const harm = played && findHarm(played.timeline, invariant, openingLines);
  if (played === null || harm === null) return null;

  const { scenario } = played.script;
  const checked = [played.text, ...listChecks(harm.violation, played.timeline, outline.names)].join('\n');
  const holds =
    (yield* compileIfValid(checked, scenario.code))?.lines.every(({ status }) => status !== 'refused') === true;
  return { text: holds ? checked : played.text, invariant, firstLine: openingLines + 1, harmLine: harm.line };
}

/** Returns the lines that make the harm visible. A wrong answer, or a rule about a server's own state, needs none. */
function listChecks(violation: Violation, { commitments }: Timeline, names: readonly string[]): string[] {
  const { invariant, step, index = 0 } = violation;
  const servers = [...new Set(violation.servers)].map((server) => names[server - 1]);

  switch (invariant) {
    case 'electionSafety':
      return servers.length > 1 ? ['who is leader?'] : [];
    case 'logMatching':
    case 'stateMachineSafety':
      return servers.map((name) => `what is ${name}'s log?`);
    case 'leaderCompleteness':
    case 'acknowledgedStays':
    case 'committedStays': {
      const entry = commitments.at(step)?.log.entryAt(index);
      if (entry === undefined) return [];
      const { command, term } = entry;
      const isWrite = command.kind === 'client' && command.operation.kind === 'set';
      const name = isWrite ? formatCommandLabel(command) : `entry ${index} of term ${term}`;
      return [`${servers.at(-1)} does not have ${name}`];
    }
    default:
      return [];
  }
}
