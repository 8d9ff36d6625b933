import { assert, expect, test } from 'vitest';
import { surveyLogs } from '#analysis/logs/entry-verdict.ts';
import type { PlannedInstruction } from '#analysis/questions/instructions.ts';
import { runToCompletion } from '#base/job.ts';
import { findForcedLine } from '#features/editor/model/allow-line.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { LINES } from '#languages/script/model/grammar/lines.ts';
import { parseLine } from '#languages/script/model/parse.ts';
import { formatLine } from '#languages/script/model/writing/format-instructions.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';

const TWO_CANDIDATES = 'servers: A B C\nA times out\nC times out\nB votes for A';
const STALE_LEADER = 'servers: A B C\nA wins\nA appends x=1\nB wins with C';

test.each([
  [TWO_CANDIDATES, '5. B votes for C # again', '5. B votes for C anyway # again'],
  [STALE_LEADER, 'A copies x=1 to C', 'A replicates x=1 to C anyway'],
  [STALE_LEADER, 'A commits y=1.', 'A commits y=1 anyway'],
  [STALE_LEADER, 'A commits x=1', undefined],
  [STALE_LEADER, 'C commits y=1', undefined],
])('the offer for a refused line %#', (start, refused, expected) => {
  const text = `${start}\n${refused}`;
  const compiled = compileScript(text);
  assert(compiled.ok);
  expect(compiled.value.lines.at(-1)?.status).toBe('refused');
  expect(runToCompletion(findForcedLine(text, compiled.value))?.text.split('\n').at(-1)).toBe(expected);
});

test.each([
  [`${TWO_CANDIDATES}\nB votes for C anyway`, true],
  ['servers: 5\nS1 wins\nS1 commits x=1 with S2 anyway', true],
  ['S1 wins\nS1 commits x=1 anyway', false],
])('a run is marked if a rule was overruled %#', async (script, isMarked) => {
  const { output } = await runCliInMemory('run a.raft', { 'a.raft': script });
  expect(output.includes('NOT RAFT')).toBe(isMarked);
});

test('after a forced vote, the table of logs does not rely on Raft either', () => {
  const forced = 'A: 1 1\nB: 1 1\nC: 1\nC times out\nB votes for C anyway';
  const compiled = compileScript(forced);
  assert(compiled.ok);
  const { scenario, world } = compiled.value;

  const survey = runToCompletion(surveyLogs({ spec: scenarioToSpec(scenario), world, committed: null }));
  expect(survey.followsRaft).toBe(false);
});

test('a pause is part of the story', async () => {
  const { output } = await runCliInMemory('story a.raft', { 'a.raft': 'S1 wins\nS1 pauses\nS1 resumes' });
  expect(output).toMatch(/line 2 +S1 .*\nline 3 +S1 /);
});

test('steps are written as their examples', () => {
  const names = ['A', 'B', 'C', 'D'];
  const { settle, pause, resume, loseDisk, handOver, voteAnyway, refuseAnyway, replicateAnyway, commitAnyway } = LINES;
  const kinds = [settle, pause, resume, loseDisk, handOver, voteAnyway, refuseAnyway, replicateAnyway, commitAnyway];

  for (const text of [...kinds.flatMap(({ examples }) => examples), 'A adds D as a learner', 'A promotes D']) {
    const instructions = parseLine({ text, line: 1, column: 1 }, names).clauses.flatMap(
      (clause) => clause.instructions,
    );
    expect(formatLine(instructions as PlannedInstruction[], (server) => names[server - 1] ?? '')).toBe(text);
  }
});
