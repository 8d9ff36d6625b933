// npm run more -- student-rules: judges 40 custom rules, and times the first counterexample of each.
import { judgeRules, type RuleVerdict } from '../../../src/run/search/rule-verdict.ts';
import { replayCounterexample } from './counterexample.ts';
import { STUDENT_RULES } from './student-rules.ts';

const firstTimes: number[] = [];
let accused = 0;
let replayed = 0;
for (const [label, name, source] of STUDENT_RULES) {
  const start = process.cpuUsage();
  const seconds = () => process.cpuUsage(start).user / 1e6;
  const search = judgeRules({ [name]: source });
  let first: number | null = null;
  let next = search.next();
  for (; next.done !== true; next = search.next())
    if (first === null && 'step' in next.value().verdict) first = seconds();
  const verdict: RuleVerdict = next.value.verdict;
  if (first !== null && label === 'correct') accused++;
  else if (first !== null) firstTimes.push(first);
  if ('step' in verdict && Object.values(await replayCounterexample(verdict)).every(Boolean)) replayed++;
  const found = 'step' in verdict ? `${verdict.step} events, first after ${first?.toFixed(2)} s` : '';
  console.log(
    `${label.padEnd(9)} ${verdict.kind.padEnd(12)} ${found.padEnd(30)} ${seconds().toFixed(1)} s  ${name}: ${source}`,
  );
}
const wrong = STUDENT_RULES.filter(([label]) => label !== 'correct').length;
const median = firstTimes.sort((a, b) => a - b)[Math.floor(firstTimes.length / 2)];
console.log(`${firstTimes.length} of ${wrong} wrong rules caught, ${accused} correct ones accused`);
console.log(`${replayed} counterexamples replay from their links and are harmless under Raft`);
console.log(`first counterexample after a median of ${median?.toFixed(2)} s of processor time`);
