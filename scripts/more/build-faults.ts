/**
 * Plants small faults in the lines that each step of Build Raft adds. Of the faults that the last step catches in the
 * finished program, counts those that already fail in the step that asks for the line.
 */

import { getSolution, listSolutionLines } from '#features/build-raft/model/solution.ts';
import { LAST_STEP } from '#features/build-raft/model/step-numbers.ts';
import { getStepSubject } from '#features/build-raft/model/steps.ts';
import { judgeCode } from '#features/find-run/model/code/judge.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { provideInterpreter } from '#languages/ports.ts';
import { interpreterPort } from '#scenario/code.ts';
import { plantFaults } from '../../test/languages/code/designs.ts';

/** Returns what a step holds against the code, or null if it passes. */
function findFlaw(step: number, code: string): string | null {
  const judging = judgeCode(getStepSubject(step, code));
  for (;;) {
    const { done, value } = judging.next();
    const { finding, observations, phase } = value;
    if (finding !== null) return `${finding.kind} in ${finding.test ?? phase}, ${finding.cause?.kind ?? 'no cause'}`;
    if (done === true) return observations.deviations[0]?.kind ?? null;
  }
}

provideInterpreter();
await interpreterPort.load();

const finalLines = listSolutionLines(LAST_STEP);
const counts = { inItsStep: 0, later: 0, notInLastStep: 0 };

for (const { row, before, after, code } of plantFaults(getSolution(LAST_STEP))) {
  const line = finalLines[row - 1];
  if (line === undefined || line.step === 0 || !compileProgram(code, {}).ok) continue;

  const faultyRow = code.split('\n')[row - 1] ?? '';
  const rows = listSolutionLines(line.step).map((other) => (other === line ? faultyRow : other.text));
  const lastFlaw = findFlaw(LAST_STEP, code);
  const ownFlaw = line.step === LAST_STEP ? lastFlaw : findFlaw(line.step, rows.join('\n'));

  let result: keyof typeof counts = 'notInLastStep';
  if (lastFlaw !== null) result = ownFlaw === null ? 'later' : 'inItsStep';
  counts[result]++;
  console.log([result, `step ${line.step}`, `${row}: ${before} => ${after}`, ownFlaw ?? lastFlaw].join('\t'));
}
console.log(counts);
