/**
 * Judges every small edit of Raft's code, or those whose name matches a pattern, and prints the verdicts with their
 * counts. Times are processor seconds. With `--no-search`, only the tests and the stored scripts are tried. With
 * `--switch NAME`, the edits are in the lines that this switch adds to the listing, and are judged under it.
 */

import { parseArgs } from 'node:util';
import { groupBy } from '#base/arrays.ts';
import { runToCompletion, withProgress } from '#base/job.ts';
import type { CodeFinding } from '#features/find-run/model/code/finding.ts';
import { judgeCode, tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { EDITABLE_SWITCHES } from '#languages/code/model/source/switches.ts';
import { provideInterpreter } from '#languages/ports.ts';
import { pickSwitches } from '#raft/switches.ts';
import { interpreterPort } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { buildStory } from '#story/story.ts';
import { Timeline } from '#timeline/timeline.ts';
import { listSmallEdits } from '../../test/languages/code/programs.ts';

const { values, positionals } = parseArgs({
  options: { 'no-search': { type: 'boolean' }, switch: { type: 'string' } },
  allowPositionals: true,
});
const pattern = new RegExp(positionals[0] ?? '');

if (values.switch !== undefined && !EDITABLE_SWITCHES.some((name) => name === values.switch)) {
  console.error(`--switch must be one of ${EDITABLE_SWITCHES.join(', ')}`);
  process.exit(2);
}
const switches = values.switch === undefined ? undefined : { [values.switch]: true };

interface Judgement {
  readonly finding: CodeFinding | null;
  readonly forbidden: readonly string[];
  /** The time until the first finding, and until the end. */
  readonly firstSeconds: number;
  readonly seconds: number;
}

function judge(code: string): Judgement {
  const subject = { code, raft: pickSwitches(switches ?? {}) };
  const start = process.cpuUsage();
  const getSeconds = (): number => process.cpuUsage(start).user / 1e6;

  let firstSeconds = Infinity;
  const judging = values['no-search'] === true ? tryStoredRuns(subject) : judgeCode(subject);
  const { finding, observations } = runToCompletion(
    withProgress(judging, (judgement) => {
      if (judgement.finding !== null && firstSeconds === Infinity) firstSeconds = getSeconds();
    }),
  );

  const seconds = getSeconds();
  const forbidden = observations.deviations.map(({ kind }) => kind);
  return { finding, forbidden, firstSeconds: Math.min(firstSeconds, seconds), seconds };
}

/** Counts a script's steps, or the rows of a timed run's story up to the harm. */
function measureLength({ scenario, step }: CodeFinding): number {
  if (scenario.script !== undefined) return scenario.script.lines.length;

  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: step });
  return buildStory(timeline, { firstStep: 1, lastStep: step }).items.length;
}

function formatHarm(finding: CodeFinding): string {
  switch (finding.kind) {
    case 'unsafe':
      return finding.violation.invariant;
    case 'crashes':
      return finding.failure.kind;
    case 'stuck':
      return finding.symptom;
    case 'slower':
      return `${finding.measure} ${finding.own} against ${finding.raft}`;
  }
}

function percentile(numbers: readonly number[], share: number): number {
  return numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length * share)] ?? Number.NaN;
}

provideInterpreter();
await interpreterPort.load();

const verdicts: string[] = [];
const waits: number[] = [];
const lengths: number[] = [];

// A slip can cut a parenthesis in half.
const edits = listSmallEdits(switches).filter(({ name, text }) => pattern.test(name) && compileProgram(text, {}).ok);

for (const { name, text } of edits) {
  const { finding, forbidden, firstSeconds, seconds } = judge(text);
  const verdict = finding?.kind ?? 'nothingFound';
  const cells = [name, verdict, `${seconds.toFixed(1)} s`];
  verdicts.push(verdict);

  if (finding !== null) {
    const source = finding.test ?? (finding.scenario.script === undefined ? 'timed run' : 'script');
    const length = measureLength(finding);
    waits.push(firstSeconds);
    lengths.push(length);
    cells.push(formatHarm(finding), source, `length ${length}`, `cause ${finding.cause?.kind ?? 'none'}`);
  }
  if (forbidden.length > 0) cells.push(`forbidden ${forbidden.join(' ')}`);
  console.log(cells.join('\t'));
}

for (const group of groupBy(verdicts, (verdict) => verdict)) console.log(`${group[0]}: ${group.length}`);
console.log(`first verdict: median ${percentile(waits, 0.5).toFixed(2)} s, 90% ${percentile(waits, 0.9).toFixed(2)} s`);
console.log(`median length of a counterexample: ${percentile(lengths, 0.5)}`);
