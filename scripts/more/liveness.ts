// npm run more -- liveness --seeds 1..10000: after random faults, repairs only a majority of each cluster, which must
// then serve every kind of request.
import { parseArgs } from 'node:util';
import { checkLiveness, GOAL_LIMIT_IN_TIMEOUTS, GOAL_NAMES } from '../../test/engine/safety/swarm/liveness.ts';
import { parseSeedRange } from '../lib/seed-range.ts';

const { values } = parseArgs({ options: { seeds: { type: 'string', default: '1..1000' } } });
const { first, last } = parseSeedRange(values.seeds);

const goals = GOAL_NAMES.map((name) => ({ name, clusters: 0, maxTimeouts: 0 }));
let failures = 0;

for (let seed = first; seed <= last; seed++) {
  const { timeoutsByGoal, failure } = checkLiveness(seed);
  for (const goal of goals) {
    const timeouts = timeoutsByGoal.get(goal.name);
    if (timeouts === undefined) continue;
    goal.clusters++;
    goal.maxTimeouts = Math.max(goal.maxTimeouts, timeouts);
  }

  if (failure !== null) {
    failures++;
    console.log(`seed ${seed}: ${failure}`);
  }
  if (seed % 1000 === 0) console.log(`... seed ${seed}, ${failures} failed`);
}

for (const { name, clusters, maxTimeouts } of goals) {
  console.log(`${name}: ${clusters} clusters, within ${maxTimeouts} of ${GOAL_LIMIT_IN_TIMEOUTS} election timeouts`);
}
console.log(`seeds ${first}..${last}: ${failures} failed`);
process.exitCode = failures > 0 ? 1 : 0;
