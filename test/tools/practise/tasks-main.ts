// npm run more -- tasks [SECONDS] [NAME...]: looks for solutions that are shorter than the best known ones.
import {
  countMovesInBestSolution,
  judgeTaskAttempt,
  simulateAndJudgeMoves,
} from '../../../src/tools/practise/model/judge.ts';
import { createTaskStartScenario, PRACTISE_TASKS, type PractiseTask } from '../../../src/tools/practise/model/tasks.ts';
import { simulateRandomMoves } from './random-moves.ts';

const [seconds = '600', ...names] = process.argv.slice(2);

function getCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/**
 * Searches for a shorter solution; each one found becomes the length to beat. Returns true if the task's stored
 * solution works and no shorter one was found.
 */
function search(task: PractiseTask): boolean {
  const isSolved = simulateAndJudgeMoves(task, task.solution).state === 'solved';
  const known = isSolved ? countMovesInBestSolution(task) : task.acts + 1;
  const end = getCpuSeconds() + Number(seconds);
  let best = known;
  let runs = 0;
  for (; best > 1 && getCpuSeconds() < end; runs++) {
    const { timeline, acts } = simulateRandomMoves(createTaskStartScenario(task), best - 1, runs);
    const verdict = judgeTaskAttempt(task, timeline, timeline.steps);
    if (verdict.state !== 'solved') continue;
    best = verdict.acts.length;
    console.log(`  ${best} acts: ${acts.split(',').slice(0, best).join(',')}`);
  }
  const outcome = best < known ? `one of ${best} was found` : `none shorter in ${runs} random runs`;
  console.log(`${task.name}: ${isSolved ? `the solution has ${known} acts` : 'THE SOLUTION FAILS'}; ${outcome}`);
  return isSolved && best === known;
}

const chosen = PRACTISE_TASKS.filter(({ name }) => names.length === 0 || names.includes(name));
if (chosen.length < names.length || !(Number(seconds) > 0)) {
  console.error(`Give the seconds for each task, and some of: ${PRACTISE_TASKS.map(({ name }) => name).join(', ')}`);
  process.exit(2);
}
if (chosen.map(search).includes(false)) process.exitCode = 1;
