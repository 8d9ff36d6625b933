import { assert, expect, it } from 'vitest';
import { bitsToRange, RandomPurpose, randomBits } from '#base/random.ts';
import { createTaskScenarioWithMoves, findDeadEndStep, judgeTaskAttempt } from '#features/practise/model/judge.ts';
import { findTaskByNameOrNumber, PRACTISE_TASKS, type PractiseTask } from '#features/practise/model/tasks.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSize } from '../../level.ts';

function play(task: PractiseTask, moves: string) {
  const timeline = Timeline.of(scenarioToSpec(createTaskScenarioWithMoves(task, moves)));
  timeline.extendTo({ atUs: 2_000_000 });
  const { state } = judgeTaskAttempt(task, timeline, timeline.steps);
  return { state, isDeadEnd: findDeadEndStep(task, timeline, timeline.steps) !== null };
}

/** Mixes random moves with those of the solution, because purely random play rarely solves a task. */
function createRandomMoves(task: PractiseTask, seed: number): string {
  let draws = 0;
  const draw = (low: number, high: number): number =>
    bitsToRange(randomBits(seed, RandomPurpose.swarm, task.number, 0, draws++), low, high);
  const { servers = 5 } = task.start ?? {};
  const drawServer = (): string => `S${draw(1, typeof servers === 'number' ? servers : servers.length)}`;

  const moves = task.solution.split(',').filter(() => draw(0, 3) > 0);
  while (moves.length < task.acts) {
    const server = drawServer();
    const choices = [
      ...['crash', 'restart', 'freeze', 'resume', 'time-out', 'cut-off', 'set-x-1-at'].map(
        (verb) => `${verb}-${server}`,
      ),
      `cut-${server}-to-${drawServer()}`,
      `cut-off-${server}-${drawServer()}`,
      'set-x-2',
      'heal-all',
    ];
    moves.push(`${choices[draw(0, choices.length - 1)]}@${draw(0, draw(0, 1) === 0 ? 80 : 800)}ms`);
  }
  return moves.join(',');
}

it.each(PRACTISE_TASKS.filter(({ deadEnds }) => deadEnds))('$name: random play never wins after a dead end', (task) => {
  for (let seed = 1; seed <= sampleSize(5, 60); seed++) {
    const moves = createRandomMoves(task, seed);
    expect(play(task, moves), moves).not.toEqual({ state: 'solved', isDeadEnd: true });
  }
});

it.each([
  ['term-three', 'crash-S2@10ms'],
  ['three-are-enough', 'time-out-S2@10ms'],
  ['two-leaders', 'crash-S2@10ms,crash-S3@10ms'],
  ['back-from-a-crash', 'set-x-1@10ms,time-out-S2@200ms'],
  ['forget-the-commit', 'crash-S2@10ms'],
  ['forget-the-commit', 'set-x-1@10ms,crash-S2@20ms'],
  ['no-answer', 'set-x-1@10ms,set-x-2@200ms'],
  ['old-log', 'set-x-1@10ms,set-x-2@200ms'],
  ['shorter-log-wins', 'crash-S1@10ms'],
  ['different-entries', 'set-x-1@10ms'],
  ['remove-an-entry', 'set-x-1@10ms,set-x-2@200ms'],
  ['three-leaders', 'crash-S1@10ms,crash-S2@10ms'],
  ['everywhere-but-not-committed', 'set-x-1@10ms'],
  ['committed-in-secret', 'set-x-1@10ms'],
  ['split-vote', 'crash-S1@10ms,crash-S2@10ms,crash-S3@10ms'],
  ['replace-a-majority', 'crash-S5@5ms,set-x-1@10ms'],
  ['forgotten-vote', ''],
  ['run-it-twice', 'set-x-1@10ms'],
  ['run-it-twice', 'set-x-1@0ms,crash-S1@0ms'],
  ['run-it-twice', 'set-x-1@10ms,set-x-2@20ms'],
])('%s is out of reach after "%s" and a wait, although moves are left', (name, moves) => {
  const task = findTaskByNameOrNumber(name);
  assert(task !== undefined);
  expect(play(task, moves)).toEqual({ state: 'open', isDeadEnd: true });
});
