// npm run more -- student-rules [--public] [--seed N]: judges custom rules, and times each verdict. As on the command
// line, a seed skips the stored scripts.
import { parseArgs } from 'node:util';
import { runToCompletion } from '#base/job.ts';
import { tellCounterexample } from '#features/find-run/model/counterexample-stories.ts';
import { judgeRules } from '#features/find-run/model/rule-verdict.ts';
import { tryStoredScripts } from '#features/find-run/model/stored-scripts.ts';
import { writeVerdictScript } from '#features/find-run/model/verdict-script.ts';
import { replayCounterexample } from '../../test/features/find-run/model/find-counterexample.ts';
import { PUBLIC_RULES, STUDENT_RULES } from '../../test/features/find-run/model/student-rules.ts';

const { values } = parseArgs({ options: { public: { type: 'boolean' }, seed: { type: 'string' } } });
const rules = values.public === true ? PUBLIC_RULES : STUDENT_RULES;
const seed = Number(values.seed ?? 1);
const times: number[] = [];
let accused = 0;
let replayed = 0;
let scripts = 0;
for (const [label, name, source] of rules) {
  const start = process.cpuUsage();
  const known = values.seed === undefined ? runToCompletion(tryStoredScripts({ [name]: source })) : null;
  const { verdict } = runToCompletion(judgeRules({ [name]: source }, { seed, known }));
  const seconds = process.cpuUsage(start).user / 1e6;
  let rows = '';
  if ('step' in verdict) {
    if (label === 'correct') accused++;
    else times.push(seconds);
    if (Object.values(await replayCounterexample(verdict)).every(Boolean)) replayed++;
    const isScript = runToCompletion(writeVerdictScript(verdict)) !== null;
    if (isScript) scripts++;
    rows = isScript ? 'script' : `${tellCounterexample(verdict).own.items.length} rows`;
  }
  console.log(
    `${label.padEnd(9)} ${verdict.kind.padEnd(12)} ${rows.padEnd(8)} ${seconds.toFixed(1)} s  ${name}: ${source}`,
  );
}
const wrong = rules.filter(([label]) => label !== 'correct').length;
const median = times.sort((a, b) => a - b)[Math.floor(times.length / 2)];
console.log(`${times.length} of ${wrong} wrong rules caught, ${accused} correct ones accused`);
console.log(`${replayed} counterexamples replay from their links and are harmless under Raft`);
console.log(`${scripts} counterexamples are scripts`);
console.log(`verdict after a median of ${median?.toFixed(2)} s of processor time`);
