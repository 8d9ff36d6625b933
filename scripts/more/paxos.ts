import { simulateRandomPaxos } from '../../test/engine/protocols/paxos-runs.ts';
import { searchForTwoChosenValues } from '../../test/features/find-run/model/two-values.ts';

// npm run more -- paxos: simulates 1,000,000 random Paxos runs. None may choose two values.
// npm run more -- paxos 1..1000: uses only these seeds.
// Finally prints the shortest run that chooses two values when S2 forgets what it promised and accepted.

const [range = '1..1000000'] = process.argv.slice(2);
const [, first = '', last = ''] = /^(\d+)\.\.(\d+)$/.exec(range) ?? [];
if (last === '') {
  console.error(`${range}: write a range of seeds, such as 1..1000`);
  process.exit(2);
}

const start = performance.now();
const count = { runs: 0, events: 0, 'chose a value': 0, 'chose two values': 0 };
for (let seed = Number(first); seed <= Number(last); seed++) {
  const { chosen, steps } = simulateRandomPaxos(seed);
  count.runs++;
  count.events += steps;
  if (chosen.size > 0) count['chose a value']++;
  if (chosen.size < 2) continue;
  count['chose two values']++;
  console.log(`seed ${seed}: ${[...chosen].join(' and ')}`);
}
const seconds = (performance.now() - start) / 1000;
for (const [what, times] of Object.entries(count)) console.log(`${what.padEnd(18)}${String(times).padStart(12)}`);
console.log(`${seconds.toFixed(1)} s`);
if (count['chose two values'] > 0) process.exitCode = 3;

const search = searchForTwoChosenValues({ forgetful: 2 }, 1);
while (!search.progress.isComplete) search.advance(1000);
const { foundRun, events } = search.progress;
console.log(`If S2 forgets, two values are chosen after ${foundRun?.moves.length} events (found after ${events}):`);
for (const move of foundRun?.moves ?? []) console.log(`  ${formatMove(move)}`);

function formatMove(move: NonNullable<typeof foundRun>['moves'][number]): string {
  if (move.do === 'act') return JSON.stringify(move.action);
  return 'message' in move && move.message.type === 'Telling'
    ? `S${move.from}>S${move.to} ${move.message.name}`
    : JSON.stringify(move);
}
