/**
 * Plants small faults in correct programs, and counts how often the cause that the judge names is an event in which the
 * fault acts: one that the program without the fault ends differently, from the same state. The random search is left
 * out. `--every N` takes every Nth fault, and `--first` takes the first failing test in place of the final finding.
 */

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { haveSameState } from '#analysis/broken-rules/broken-rule-effects.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { type CodeFinding, failsAsCluster } from '#features/find-run/model/code/finding.ts';
import { tryStoredRuns } from '#features/find-run/model/code/judge.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { provideInterpreter } from '#languages/ports.ts';
import { DEFAULT_SWITCHES } from '#raft/switches.ts';
import { interpreterPort, toServerProgram } from '#scenario/code.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { plantFaults } from '../../test/languages/code/designs.ts';

const { values, positionals: files } = parseArgs({
  options: { every: { type: 'string', default: '1' }, first: { type: 'boolean' } },
  allowPositionals: true,
});

function judge(code: string): CodeFinding | null {
  const judging = tryStoredRuns({ code, raft: DEFAULT_SWITCHES });
  for (;;) {
    const { done, value } = judging.next();
    const endsEarly = values.first === true && (failsAsCluster(value.finding) || value.phase !== 'tests');
    if (done === true || endsEarly) return value.finding;
  }
}

function actsAt(step: number, { scenario }: CodeFinding, original: string): boolean {
  const spec = scenarioToSpec(scenario);
  const correctSpec = { ...spec, ...toServerProgram({ code: original }) };
  const run = openClusterRun(spec);
  if (step === 0) return !haveSameState(run.world(), openClusterRun(correctSpec).world());

  while (run.step < step - 1 && run.advance());
  const correct = openClusterRun(correctSpec, run.world());
  run.advance();
  correct.advance();
  return !haveSameState(run.world(), correct.world());
}

provideInterpreter();
await interpreterPort.load();

const counts = { unsafe: { hit: 0, elsewhere: 0, none: 0 }, stuck: { hit: 0, elsewhere: 0, none: 0 } };
let planted = 0;

for (const file of files) {
  const original = readFileSync(file, 'utf8');
  const faults = plantFaults(original).filter(({ code }) => compileProgram(code, {}).ok);

  for (const { row, before, after, code } of faults.filter((_, index) => index % Number(values.every) === 0)) {
    planted++;
    const finding = judge(code);
    if (finding?.kind !== 'unsafe' && finding?.kind !== 'stuck') continue;

    const { cause } = finding;
    let result: 'hit' | 'elsewhere' | 'none' = 'none';
    if (cause !== null) result = actsAt(cause.step, finding, original) ? 'hit' : 'elsewhere';
    counts[finding.kind][result]++;

    const harm = finding.kind === 'stuck' ? `${finding.symptom} in ${finding.test}` : finding.violation.invariant;
    console.log([result, cause?.kind ?? '-', harm, `${basename(file)}:${row}`, `${before} => ${after}`].join('\t'));
  }
}

console.log(`${planted} faults were planted. Those that crash or show no harm are not counted.`);
console.table(counts);
