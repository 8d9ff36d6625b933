import type { Job } from '#base/job.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import type { DrawnClusterState } from '#languages/driver/model/reachability/reachability.ts';
import type { Switches } from '#raft/switches.ts';
import type { Scenario } from '#scenario/types.ts';
import { castServers } from './example-cast.ts';
import { isAssignment } from './grammar/assignment.ts';
import { type ParsedLine, parseLine, readEachLine } from './parse.ts';
import { ScriptError, type ScriptProblem } from './problems.ts';
import { parseTitledHeader, rejectGuessedLabel } from './setup/headings.ts';
import { isNamelessLog, parseIndexRow, rejectNamelessLog } from './setup/index-row.ts';
import { parseSetupLine, type SetupLine, SYMBOLIC_NAME } from './setup/lines.ts';
import { adviseServerCount, readServers, type ScriptServers } from './setup/servers.ts';
import { readBrokenRules, readCustomRules, readSwitches } from './setup/settings.ts';
import { readStartingState } from './setup/starting-state.ts';
import { parseWordHeader, rejectOwnTerm, rejectServersAsColumns } from './setup/table-shapes.ts';
import type { SourceLine } from './source-line.ts';

/** A script that has been read, but not played. */
export interface ReadScript extends ScriptServers {
  readonly setup: readonly SetupLine[];
  readonly startingState: DrawnClusterState;
  readonly switches: Switches;
  readonly broken: readonly BrokenRuleName[];
  readonly rules: NonNullable<Scenario['rules']>;
  readonly instructions: readonly ParsedLine[];
}

/** Reads the setup and the instructions in `sources`, which are the first of `allLines`. The problems are sorted by line. */
export function* readLines(
  sources: readonly SourceLine[],
  allLines: readonly SourceLine[],
): Job<Result<ReadScript, readonly ScriptProblem[]>> {
  const problems: ScriptProblem[] = [];
  const { setup, instructionSources } = separateSetup(sources, allLines, problems);
  const servers = readServers(setup, instructionSources, problems);
  const { writtenNames, memberCount } = servers;
  const failWithProblems = () =>
    fail(
      problems
        .toSorted((a, b) => a.line - b.line)
        .map((problem) => adviseServerCount(problem, setup, instructionSources))
        .map((problem) => addCast(problem, sources, writtenNames)),
    );
  if (problems.length > 0) return failWithProblems();

  const startingState = readStartingState(setup, writtenNames.slice(0, memberCount), problems);
  const switches = readSwitches(setup, problems);
  const broken = readBrokenRules(setup, problems);
  const rules = readCustomRules(setup, problems);

  const instructions: ParsedLine[] = [];
  for (const source of instructionSources) {
    yield;
    instructions.push(...readEachLine([source], problems, () => parseLine(source, writtenNames)));
  }
  return problems.length > 0
    ? failWithProblems()
    : ok({ ...servers, setup, startingState, switches, broken, rules, instructions });
}

export function addCast(
  problem: ScriptProblem,
  sources: readonly SourceLine[],
  names: readonly string[],
): ScriptProblem {
  if (names.length === 0) return problem;
  const text = sources.find(({ line }) => line === problem.line)?.text ?? '';
  return { ...problem, cast: castServers(text, names) };
}

function separateSetup(
  sources: readonly SourceLine[],
  allLines: readonly SourceLine[],
  problems: ScriptProblem[],
): { setup: SetupLine[]; instructionSources: SourceLine[] } {
  const setup: SetupLine[] = [];
  const instructionSources: SourceLine[] = [];

  readEachLine(sources, problems, (source) => {
    const [firstStep] = instructionSources;
    // The rows below such a header have no mistakes of their own.
    if (isNamelessLog(source) && problems.some(({ key }) => key === 'serversAsColumns')) return;

    let line = parseSetupOrHeader(source, allLines, firstStep === undefined);
    if (firstStep === undefined) line ??= parseEmptyRow(source, setup);

    // Among the instructions, "wait 5" is no attempt at a log.
    const isInstruction = firstStep !== undefined && line?.kind === 'log' && /^\p{L}{2,} \d+$/u.test(source.text);
    if (line === null || isInstruction) {
      instructionSources.push(source);
      return;
    }

    rejectGuessedLabel(line, firstStep !== undefined);
    if (firstStep !== undefined) {
      // One misread line above a table of logs would otherwise put a mistake on every row.
      if (problems.some(({ key }) => key === 'lateSetup')) return;
      throw new ScriptError({ key: 'lateSetup', expected: firstStep.line });
    }

    rejectRepeatedSetting(line, setup);
    // Below a log, the numbers could be the terms of another one.
    if (line.kind === 'indexes' && setup.some(({ kind }) => kind === 'log')) rejectNamelessLog(source, allLines);
    setup.push(line);
  });
  return { setup, instructionSources };
}

function rejectRepeatedSetting(line: SetupLine, earlier: readonly SetupLine[]): void {
  const isUnique = ['servers', 'leader', 'committed', 'indexes'].includes(line.kind);
  const first = earlier.find(({ kind }) => kind === line.kind);
  if (!isUnique || first === undefined) return;

  if (line.kind === 'servers') throw new ScriptError({ key: 'membersTwice', expected: first.line });
  throw new ScriptError({ key: 'twice', found: line.name });
}

/** Returns null for an instruction. Throws for a row that is meant as part of a table, but cannot be read as one. */
function parseSetupOrHeader(
  source: SourceLine,
  allLines: readonly SourceLine[],
  isBeforeInstructions: boolean,
): SetupLine | null {
  if (isAssignment(source.text)) return null;

  const next = allLines.find(({ line }) => line > source.line);
  if (isBeforeInstructions) rejectServersAsColumns(source, next);
  rejectOwnTerm(source);

  const header =
    parseIndexRow(source, allLines) ?? parseWordHeader(source, next) ?? parseTitledHeader(source, allLines);
  if (header !== null) return header;

  rejectNamelessLog(source, allLines);
  const line = parseSetupLine(source);
  if (line === null) rejectLabelledLog(source);
  return line;
}

/**
 * Throws for a starting log with a label, such as "A (crashed): 1 1 2". It would pass for the first step, and the rows
 * below it would get the blame.
 */
function rejectLabelledLog(source: SourceLine): void {
  const label = / *\(([^()]*\p{L}[^()]*)\)/u.exec(source.text);
  if (label === null) return;

  const row = source.text.replace(label[0], '');
  if (parseSetupLine({ ...source, text: row })?.kind !== 'log' || !/\d[\s\])|]*$|[-–—∅]$/.test(row)) return;
  const column = source.column + source.text.indexOf('(', label.index);
  throw new ScriptError({ key: 'labelledLog', found: label[1] ?? '', expected: row }, column);
}

/** Parses the row of a server with an empty log, which is only a name in a table of logs without colons. */
function parseEmptyRow(source: SourceLine, setup: readonly SetupLine[]): SetupLine | null {
  const name = /^[ |]*([\p{L}\p{N}_-]+)[ ,;|]*$/u.exec(source.text)?.[1];
  const logs = setup.filter(({ kind }) => kind === 'log');
  const isTable = logs.length > 0 && logs.every((log) => !log.text.includes(':') && log.name !== name);
  return name !== undefined && isTable && SYMBOLIC_NAME.test(name) ? { ...source, kind: 'log', name, value: '' } : null;
}
