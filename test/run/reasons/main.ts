import { checkDecisionReasons, sampleBrokenRuleRun } from './check-reasons.ts';

// npm run more -- reasons 300 1: checks the Details panel's explanations in this many runs with a broken rule, starting
// at this seed.

const [wanted = 300, first = 1] = process.argv.slice(2, 4).map(Number);
const sum = { right: 0, departing: 0, decisions: 0, overruled: 0 };
const rules = new Set<string>();
for (let seed = first; seed < first + wanted; seed++) {
  const timeline = sampleBrokenRuleRun(seed);
  const { decisions, overruled, departs, mistakes } = checkDecisionReasons(timeline);
  const rule = timeline.spec.broken.join();
  for (const [mistake, step] of mistakes) console.log(`seed ${seed}, ${rule}, event ${step}: ${mistake}`);
  if (mistakes.size === 0) sum.right++;
  if (departs) sum.departing++;
  if (departs) rules.add(rule);
  sum.decisions += decisions;
  sum.overruled += overruled;
}
console.log(`${sum.right} of ${wanted} runs right: ${sum.decisions} decisions, ${sum.overruled} of them against Raft`);
console.log(`in ${sum.departing} runs the broken rule changed something, with ${rules.size} different rules`);
if (sum.right < wanted) process.exitCode = 1;
