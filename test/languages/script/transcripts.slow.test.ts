import { expect, test } from 'vitest';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { readScript } from '#languages/script/describe/script.ts';
import type { CompiledScript } from '#languages/script/model/compile.ts';
import { en } from '#languages/script/texts/english.ts';
import { alignVerdicts } from '#package/cli/script.ts';
import type { ScenarioProblem } from '#scenario/problem.ts';
import { formatCase, readCases, TRANSCRIPT_FILES } from './transcripts.ts';

function formatProblems(severity: string, problems: readonly ScenarioProblem[]): string[] {
  return problems.map(({ line, column, message }) => `${severity} at ${line}:${column}: ${message}`);
}

function formatServers({ world, names }: CompiledScript): string[] {
  return listRaftStates(world).map(({ id, role, currentTerm, commitIndex, log }) => {
    const cells = log.toArray().map(({ term, command }) => `[${term} ${formatCommandLabel(command)}]`);
    if (log.baseIndex > 0) cells.unshift(`[snapshot up to ${log.baseIndex}]`);

    const state = world.hosts[id - 1]?.up === true ? role : 'crashed';
    return [`${names[id - 1]}: ${state}, term ${currentTerm}, commitIndex ${commitIndex}`, ...cells].join(' ');
  });
}

function transcribe(script: string): string[] {
  const read = readScript(script, en);
  if (!read.ok) return formatProblems('error', read.error);

  const { lines, warnings, notes, compiled } = read.value;
  const digits = String(lines.at(-1)?.line).length;
  return [
    ...formatProblems('warning', warnings),
    ...formatProblems('note', notes),
    ...alignVerdicts(lines).map(({ line, text }) => `${String(line).padStart(digits)}. ${text}`),
    ...formatServers(compiled),
  ];
}

test.each(TRANSCRIPT_FILES)('the scripts in $name have their transcripts', async ({ path }) => {
  const cases = readCases(path);
  expect(cases).not.toEqual([]);
  await expect(cases.map((each) => formatCase(each, transcribe(each.script))).join('\n')).toMatchFileSnapshot(path);
});
