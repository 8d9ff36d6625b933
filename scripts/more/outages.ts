import { judgeWhyNotAnswer, pickQuestionsToJudge } from '../../test/features/why-not/model/judge.ts';
import { generateRandomOutage } from '../../test/features/why-not/model/outages.ts';

// npm run more -- outages 300 1: checks the explanations of random outages by continuing each run. A third argument
// prints every answer.

const [wanted = 300, first = 1] = process.argv.slice(2, 4).map(Number);
const counts = new Map<string, { outages: number; answers: number; wrong: number; repairs: number }>();
for (let seed = first; seed < first + wanted; seed++) {
  const { kind, timeline } = generateRandomOutage(seed);
  const count = counts.get(kind) ?? { outages: 0, answers: 0, wrong: 0, repairs: 0 };
  counts.set(kind, count);
  count.outages++;
  for (const question of pickQuestionsToJudge(timeline, seed)) {
    const { answer, repairs, misses } = judgeWhyNotAnswer(timeline, question);
    count.answers++;
    count.repairs += repairs;
    if (misses.length > 0) count.wrong++;
    if (misses.length > 0 || process.argv.length > 4) console.log(`seed ${seed}, ${kind}: ${answer}`);
    for (const miss of misses) console.log(`  wrong: ${miss}`);
  }
}
for (const [kind, { outages, answers, wrong, repairs }] of counts) {
  console.log(`${kind}: ${outages} outages, ${answers - wrong} of ${answers} answers right, ${repairs} repairs tried`);
  if (wrong > 0) process.exitCode = 1;
}
