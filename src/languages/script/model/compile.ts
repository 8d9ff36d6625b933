import type { Clause, InstructionKind } from '#analysis/questions/instructions.ts';
import { at } from '#base/assert.ts';
import { type Job, runToCompletion } from '#base/job.ts';
import type { Mutable } from '#base/mutable.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import type { ScriptDriver } from '#languages/driver/model/driver.ts';
import type { InstructionError } from '#languages/driver/model/instruction-error.ts';
import { playLines, type Verdict } from '#languages/driver/model/play.ts';
import type { DrawnClusterState, ReachabilityResult } from '#languages/driver/model/reachability/reachability.ts';
import type { Switches } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { canonicalScenario } from '#scenario/format.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ServerJson } from '#scenario/types.ts';
import { addChecksums } from '#timeline/source-map.ts';
import { castServers } from './example-cast.ts';
import type { ParsedLine } from './parse.ts';
import type { ScriptProblem } from './problems.ts';
import { addCast, type ReadScript, readLines } from './read.ts';
import { checkStartingLogs, listReachabilityWarnings } from './setup/check-logs.ts';
import { findPossibleHeader, listPossibleSummaries } from './setup/headings.ts';
import type { SetupLine } from './setup/lines.ts';
import type { ScriptServers } from './setup/servers.ts';
import { toServerStates } from './setup/starting-state.ts';
import type { SourceLine } from './source-line.ts';
import { type NarrationLine, normalizeScriptText, type SplitScript, splitLines } from './source-lines.ts';

export interface PlayedLine extends Verdict, Pick<SourceLine, 'line' | 'text'> {
  readonly lastStep: number;
  readonly clauses: readonly Clause[];
  /** Whether the table of logs answers its question. */
  readonly asksAboutLogs: boolean;
  /** The kind of its question or trial step. Null if it asks nothing, or several things. */
  readonly question: InstructionKind | null;
}

export interface CompiledScript extends ScriptServers {
  readonly setup: readonly SetupLine[];
  /** Up to and including the first line that is refused. */
  readonly lines: readonly PlayedLine[];
  readonly narration: readonly NarrationLine[];
  readonly hidesAnswers: boolean;
  readonly initialWorld: World;
  readonly world: World;
  /** Returns a driver in which further lines follow the script. */
  readonly forkDriver: () => ScriptDriver;
  /** An ordinary scenario, with the text attached. */
  readonly scenario: Scenario;
  readonly startingState: DrawnClusterState;
  /** Whether a run leads to the starting state. Null without starting logs. */
  readonly reachability: ReachabilityResult | null;
  readonly warnings: readonly ScriptProblem[];
  readonly notes: readonly ScriptProblem[];
}

/**
 * The latency in a script. It is short, so that the messages of many lines fit into one election timeout, by which
 * leases and CheckQuorum count.
 */
const LATENCY_MS = 2;
const LOG_QUESTIONS: readonly InstructionKind[] = [
  'whoCanWin',
  'canWin',
  'canBeLost',
  'isCommitted',
  'areLogsPossible',
  'listSafe',
  'listCommitted',
];
const MAX_TITLE_LENGTH = 200;

/** A text that may have mistakes, played up to the first of them. */
export interface CompiledDraft {
  /** Null if nothing comes before the first mistake. */
  readonly script: CompiledScript | null;
  readonly problems: readonly ScriptProblem[];
}

/**
 * Parses and plays a script (docs/reference/script-language.md). A line that Raft refuses is a result, and a mistake in
 * the text is a problem. With `code`, which must be valid, the servers run that program in place of Raft and its broken rules.
 */
export function* compileDraft(written: string, code?: string): Job<CompiledDraft> {
  const text = normalizeScriptText(written);
  const problems = listLimitProblems(text);
  if (problems.length > 0) return { script: null, problems };

  const split = splitLines(text);
  const overlong = split.narration.find((each) => each.text.length > LIMITS.scriptLineLength);
  if (overlong !== undefined)
    problems.push({ key: 'lineTooLong', expected: LIMITS.scriptLineLength, line: overlong.line, column: 1 });

  // Reading is cheap, and a mistake can hide earlier ones, as a bad name hides those in the logs.
  for (;;) {
    const isBeforeProblems = ({ line }: { readonly line: number }): boolean => line < (problems[0]?.line ?? Infinity);
    const sources = split.lines.filter(isBeforeProblems);
    if (sources.length === 0) return { script: null, problems };

    const read = yield* readLines(sources, split.lines);
    if (!read.ok) {
      problems.unshift(...read.error);
      continue;
    }

    const uncovered = code === undefined ? undefined : findUncoveredLine(read.value, code);
    if (uncovered !== undefined) {
      problems.unshift({ key: 'notInCode', line: uncovered.line, column: uncovered.column });
      continue;
    }

    const narration = split.narration.filter(isBeforeProblems);
    const { script, problem } = yield* playScript(text, { ...split, narration }, read.value, code);
    if (problem !== null) problems.unshift(addCast(problem, sources, read.value.writtenNames));
    return { script, problems };
  }
}

/** Compiles a script that must be free of mistakes. */
export function compileScript(written: string, code?: string): Result<CompiledScript, readonly ScriptProblem[]> {
  const { script, problems } = runToCompletion(compileDraft(written, code));
  if (problems.length > 0) return fail(problems);
  return script === null ? fail([{ key: 'empty', line: 1, column: 1 }]) : ok(script);
}

/** Whether the table of logs is the answer after this line: at a question about the logs, or if there are only logs. */
export function isAnsweredByLogs({ lines, reachability }: CompiledScript, line: number): boolean {
  if (lines.length === 0) return reachability !== null;
  return lines.findLast((played) => played.line <= line)?.asksAboutLogs === true;
}

/** Returns a line that needs a setting which edited code has no lines for. The driver refuses such actions. */
function findUncoveredLine(
  { setup, switches, instructions }: ReadScript,
  code: string,
): Pick<SourceLine, 'line' | 'column'> | undefined {
  const hasGaps = (lines: readonly ParsedLine[]): boolean => {
    const spec = scenarioToSpec({ raftlight: 1, servers: 1, raft: adaptSwitches(switches, lines), code });
    return interpreterPort.get().nameGaps(spec).length > 0;
  };

  if (hasGaps([])) return setup.findLast(({ kind }) => kind === 'with');
  return setup.find(({ kind }) => kind === 'rule') ?? instructions.find((line) => hasGaps([line]));
}

function listLimitProblems(text: string): ScriptProblem[] {
  const { scriptLines, scriptLength } = LIMITS;
  if (text.split('\n', scriptLines + 1).length > scriptLines)
    return [{ key: 'tooManyLines', expected: scriptLines, line: scriptLines + 1, column: 1 }];
  if (text.length > scriptLength) return [{ key: 'tooLong', expected: scriptLength, line: 1, column: 1 }];
  return [];
}

function* playScript(
  text: string,
  { narration, firstComment, firstSkippedLine }: SplitScript,
  { names, writtenNames, memberCount, setup, startingState, switches, broken, rules, instructions }: ReadScript,
  code: string | undefined,
): Job<{ script: CompiledScript; problem: ScriptProblem | null }> {
  const hasTitle = firstComment !== null && firstComment.line < (instructions[0]?.line ?? Infinity);
  const start = canonicalScenario({
    raftlight: 1,
    title: hasTitle ? firstComment.text.slice(0, MAX_TITLE_LENGTH) : '',
    servers: describeServers(names, startingState),
    configuration: names.slice(0, memberCount).map((_, index) => formatAddress(index + 1)),
    raft: adaptSwitches(switches, instructions),
    broken: code === undefined ? [...broken] : [],
    ...(code !== undefined && { code }),
    rules,
    network: { latencyMs: LATENCY_MS },
  });
  const spec = scenarioToSpec(start);
  const initialWorld = openClusterRun(spec).world();

  const clauses = instructions.map((instruction) => instruction.clauses);
  const { verdicts, actions, losses, world, error, forkDriver } = yield* playLines(
    { spec, world: initialWorld, names },
    clauses,
  );
  const lines = verdicts.map((verdict, index): PlayedLine => {
    const instruction = at(instructions, index);
    const asksAboutLogs =
      instruction.clauses.at(-1)?.instructions.some(({ kind }) => LOG_QUESTIONS.includes(kind)) === true;
    const asked = instruction.clauses.filter(({ mood }) => mood !== 'statement');
    const isOneQuestion = asked.length === 1 || asked[0]?.mood === 'trial';
    return {
      ...verdict,
      line: instruction.line,
      text: instruction.text,
      lastStep: verdict.world.step,
      clauses: instruction.clauses,
      asksAboutLogs: asksAboutLogs && verdict.status === 'answered',
      question: isOneQuestion ? (asked[0]?.instructions[0]?.kind ?? null) : null,
    };
  });

  yield;
  const attached = { text, lines: addChecksums({ ...spec, actions }, lines), losses };
  const hasLogs = setup.some(({ kind }) => kind === 'log');
  const reachability = hasLogs ? yield* checkStartingLogs(startingState) : null;
  const notes = listNotes(setup, instructions, switches);
  const breaking = code === undefined ? undefined : setup.find(({ kind }) => kind === 'break');
  if (breaking !== undefined) notes.push({ key: 'codeReplacesRule', line: breaking.line, column: breaking.column });
  if (firstSkippedLine !== null) notes.push({ key: 'outsideBlock', line: firstSkippedLine, column: 1 });

  const last = lines.at(-1);
  const next = instructions[lines.length];
  const cast = castServers('', names);
  if (last?.status === 'refused' && next !== undefined)
    notes.push({ key: 'notPlayed', found: last.line, line: next.line, column: next.column, cast });

  const script: CompiledScript = {
    scenario: { ...start, actions: actions.map(scheduledActionToJson), script: attached },
    setup,
    lines,
    narration,
    hidesAnswers: setup.some(({ kind }) => kind === 'answers'),
    initialWorld,
    world,
    forkDriver,
    startingState,
    reachability,
    names,
    writtenNames,
    memberCount,
    warnings: listReachabilityWarnings(setup, startingState, reachability),
    notes,
  };
  return { script, problem: error === null ? null : locateInstructionError(error, at(instructions, lines.length)) };
}

function locateInstructionError({ problem, entry }: InstructionError, { line, column }: SourceLine): ScriptProblem {
  const source = entry?.source;
  return source === undefined
    ? { ...problem, line, column }
    : { found: source.text, ...problem, line, column: source.column };
}

function describeServers(names: readonly string[], startingState: DrawnClusterState): ServerJson[] {
  const states = toServerStates(startingState);
  return names.map((name, index) => {
    const server: Mutable<ServerJson> = { id: formatAddress(index + 1) };
    if (name !== server.id) server.label = name;
    if (states[index] !== undefined) server.state = states[index];
    return server;
  });
}

function collectKinds(lines: readonly ParsedLine[]): ReadonlySet<InstructionKind> {
  const instructions = lines.flatMap(({ clauses }) => clauses).flatMap((clause) => clause.instructions);
  return new Set(instructions.map(({ kind }) => kind));
}

/**
 * Adapts the switches to what a script's lines need. A session adds an entry that no line names, so only a script that
 * retries has one. The client never retries by itself.
 */
function adaptSwitches(switches: Switches, lines: readonly ParsedLine[]): Switches {
  const kinds = collectKinds(lines);

  let { membership } = switches;
  if (membership === 'off' && kinds.has('setMembers')) membership = 'joint';
  if (membership === 'off' && kinds.has('changeMembers')) membership = 'single';
  const leadershipTransfer = switches.leadershipTransfer || kinds.has('handOver');
  const adapted = { ...switches, membership, leadershipTransfer, clientRetries: 0 };
  return kinds.has('retry') ? adapted : { ...adapted, sessions: 'off', sessionLimit: 0, sessionTimeoutMs: 0 };
}

function listNotes(
  setup: readonly SetupLine[],
  steps: readonly ParsedLine[],
  { sessions, sessionLimit, sessionTimeoutMs, clientRetries }: Switches,
): ScriptProblem[] {
  const notes: ScriptProblem[] = [];
  const source = setup.find(({ kind }) => kind === 'with');
  const usesSessions = sessions !== 'off' || sessionLimit + sessionTimeoutMs + clientRetries > 0;
  if (source !== undefined && usesSessions) {
    const { line, column } = source;
    if (!collectKinds(steps).has('retry')) notes.push({ key: 'noSessions', line, column });
    else if (clientRetries > 0) notes.push({ key: 'noAutomaticRetries', line, column });
  }

  const header = setup.find(({ kind }) => kind === 'indexes');
  if (header !== undefined && header.value !== '1')
    notes.push({ key: 'filledEarlierEntries', found: header.value, line: header.line, column: header.column });

  const row = findPossibleHeader(setup, steps);
  if (row !== null) notes.push({ key: 'mayBeHeader', found: row.name, line: row.line, column: row.column });

  for (const { name, line, column } of listPossibleSummaries(setup, steps))
    notes.push({ key: 'mayBeSummary', found: name, line, column });
  return notes;
}
