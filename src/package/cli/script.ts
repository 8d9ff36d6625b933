import { runToCompletion } from '#base/job.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { World } from '#engine/cluster/types.ts';
import type { DescribedLine, DescribedScript } from '#languages/script/describe/script.ts';
import { VERDICT_MARKS } from '#languages/script/describe/script.ts';
import { buildAskedTable } from '#languages/script/model/asked-table.ts';
import { isAnsweredByLogs } from '#languages/script/model/compile.ts';
import { omitUnknownQuestions } from '#languages/script/model/unknown-questions.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { createHostNamer } from '#texts/host-namer.ts';
import { findScriptEnd } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { measureWidth, padToWidth } from './columns.ts';
import { type CliIo, printDiagnostics } from './io.ts';
import type { LinkArgument, RunLimit } from './link-argument.ts';
import { formatLogTable } from './log-table.ts';
import { readScriptOnce } from './read-script.ts';

function playTo(scenario: Scenario, step: number): World {
  const run = openClusterRun(scenarioToSpec(scenario));
  while (run.step < step) if (!run.advance()) break;
  return run.world();
}

/** Returns where a script's run ends by default: at the link's moment, or else at its last line. Null for other runs. */
export function findScriptLimit(scenario: Scenario, link: LinkArgument | null): RunLimit | null {
  const steps = scenario.script === undefined ? null : findScriptEnd(scenarioToSpec(scenario));
  if (steps === null) return null;
  return link?.moment ?? { atUs: playTo(scenario, steps).nowUs, steps };
}

/** Returns the lines played up to a step. Verdicts are never stored, so an edited file cannot show a false one. */
export function listPlayedLines(
  scenario: Scenario,
  step: number,
  io: CliIo,
): { script: DescribedScript; lines: DescribedLine[] } | undefined {
  if (scenario.script === undefined) return undefined;

  const read = readScriptOnce(scenario.script.text, scenario.code);
  if (read.ok) {
    const lines = read.value.lines.filter(({ lastStep }) => lastStep <= step);
    const end = lines.at(-1)?.lastStep ?? 0;
    if (stateHash(playTo(scenario, end)) === stateHash(playTo(read.value.scenario, end)))
      return { script: read.value, lines };
  }
  printDiagnostics(
    ['this run differs from the script that is attached to it, so its lines get no verdicts'],
    io,
    'note',
  );
  return undefined;
}

const MAX_PADDED_WIDTH = 48;

/** Prints a script's title, setup and played lines, so that the output can be read as the same script again. */
export function formatScript({ scenario, compiled }: DescribedScript, lines: readonly DescribedLine[]): string[] {
  const { setup, names, memberCount } = compiled;
  const isWhole = lines.length === compiled.lines.length && lines.at(-1)?.status !== 'refused';
  const narration = compiled.narration.filter(({ line }) => isWhole || line < (lines.at(-1)?.line ?? 0));
  const digits = String(Math.max(...[...setup, ...lines, ...narration].map(({ line }) => line))).length;
  const output = scenario.title === undefined ? [] : [`# ${scenario.title}`];

  if (!setup.some(({ kind }) => kind === 'servers'))
    output.push(`${' '.repeat(digits)}  servers: ${names.slice(0, memberCount).join(' ')}`);

  const numbered = [
    ...setup,
    ...narration.map(({ line, kind, text }) => ({ line, text: `${kind}: ${text}` })),
    ...alignVerdicts(lines),
  ];
  for (const { line, text } of numbered.sort((a, b) => a.line - b.line))
    output.push(`${String(line).padStart(digits)}. ${text}`);

  const last = lines.at(-1);
  if (compiled.hidesAnswers || !isAnsweredByLogs(compiled, last?.line ?? 0)) return output;

  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: last?.lastStep ?? 0 });
  const table = runToCompletion(buildAskedTable(timeline, timeline.steps, compiled.lines.at(-1)));
  return [...output, ...formatLogTable(table, createHostNamer(scenario))];
}

/** Prints the verdicts of a script whose only mistakes are questions, without those lines. */
export function printOtherVerdicts(text: string, io: CliIo): void {
  const remaining = omitUnknownQuestions(text);
  const read = remaining === null ? null : readScriptOnce(remaining);
  if (read?.ok === true) io.out(`${formatScript(read.value, read.value.lines).join('\n')}\n`);
}

export function alignVerdicts(lines: readonly DescribedLine[]): { line: number; text: string }[] {
  const width = Math.min(MAX_PADDED_WIDTH, Math.max(...lines.map(({ text }) => measureWidth(text))));
  return lines.map(({ line, text, status, verdict }) => ({
    line,
    text: `${padToWidth(text, width)}  ${VERDICT_MARKS[status]} ${verdict}`.trimEnd(),
  }));
}

/**
 * Returns a line's answer. A question about one entry's fate has its verdict as the answer, even where it can be read
 * as a yes-or-no question.
 */
function findAnswer({ status, remarks, answer }: DescribedLine): string | undefined {
  const aboutEntries: string[] = [];
  for (const remark of remarks) {
    if (remark.key === 'fate') aboutEntries.push(remark.fate.verdict);
    if (remark.key === 'commitment') aboutEntries.push(remark.answer);
  }
  if (status === 'answered' && aboutEntries.length === 1) return aboutEntries[0];
  return answer ?? undefined;
}

export function playedLineToJson(played: DescribedLine): object {
  const { line, status, text, verdict } = played;
  const answer = findAnswer(played);
  return {
    line,
    status: status === 'refused' ? 'refused' : 'done',
    text,
    verdict,
    attemptFailed: status === 'tried',
    answer,
  };
}
