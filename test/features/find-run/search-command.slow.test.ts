import { expect, test } from 'vitest';
import { createBrokenRuleSearchTask } from '#features/find-run/state/parallel-search.ts';
import { searchJob } from '#features/find-run/state/search-job.ts';
import type { SearchProgressReport } from '#features/find-run/state/task.ts';
import { findRun } from '#features/find-run/texts/en/find-run.ts';
import type { CliIo } from '#package/cli/io.ts';
import type { Scenario } from '#scenario/types.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { ANY, anyOf, consecutive, inOrder, startingWith } from '../../text-patterns.ts';
import { en } from './texts.ts';

const THREE_SERVERS = { 'cluster.json': {} };

test('without a rule it finds a run, and saves it as a scenario that breaks the same safety rule', async () => {
  const { exit, output, io } = await runCliInMemory(
    'search cluster.json --break voteTwice --rule I7 -o found.json',
    THREE_SERVERS,
  );
  expect(output).toMatch(startingWith(en.findRun.script.found(ANY, en.invariants.termsAndVotes.title)));
  expect(output).toMatch(
    inOrder(
      '2. break: voteTwice',
      en.story.deviations.votes,
      en.story.counterexample.differs,
      en.story.elections.refuses,
    ),
  );
  expect(exit).toBe(3);
  const played = await runCliInMemory('run found.json --steps 4', { 'found.json': io.files.get('found.json') });
  expect(played.output).toContain('VIOLATION I7 Terms and votes');
  const { title, beats: stops } = JSON.parse(io.files.get('found.json') ?? '') as Scenario;
  expect(title).toBe(en.brokenRules.voteTwice);
  expect(stops?.at(-1)).toMatchObject({ afterStep: 3 });
  expect(stops?.at(-1)?.text.en).toContain(en.findRun.next.rules([en.invariants.termsAndVotes.title]));
  expect(played.exit).toBe(3);
});

test('prints the first violation before it searches on for one that a client can observe', async () => {
  const { exit, output } = await runCliInMemory('search cluster.json --break voteTwice --seconds 2', THREE_SERVERS);
  const [first, rest] = output.split(findRun.seekingHarm);
  expect(first).toMatch(startingWith(en.findRun.script.found(ANY, en.invariants.termsAndVotes.title)));
  expect(rest).toMatch(consecutive(/^\n/, anyOf(/Found a /, en.findRun.noFurtherHarm)));
  expect(exit).toBe(3);
});

/** Returns the report with which a search first shows harm to a client. */
function findFirstHarmReport(): SearchProgressReport {
  const task = createBrokenRuleSearchTask('answerByIndex', { kind: 'anyRule' });
  for (const buildReport of searchJob({ ...task, way: 'random' })) {
    const report = buildReport(0);
    if (report.found?.harm !== undefined) return report;
  }
  throw new Error('no client was harmed');
}

/** A random search that has its run after 10,000 events, a shorter one after 50,000, and ends after 300,000. */
function createScriptedWorker(): NonNullable<CliIo['spawnWorker']> {
  const { found, ...report } = findFirstHarmReport();
  const longer = found && { ...found, length: found.length + 1 };

  return (_, task, onUpdate) => {
    let isStopped = !('way' in task && task.way === 'random');
    queueMicrotask(() => {
      for (let events = 10_000; !isStopped; events += 10_000)
        onUpdate({ ...report, events, found: events < 50_000 ? longer : found, isComplete: events === 300_000 });
    });
    return { stop: () => (isStopped = true) };
  };
}

test.each([
  ['without --seconds, stops 100,000 events after the last shorter run', '', 150_000],
  ['with --seconds, looks for a shorter run until the search ends', '--seconds 30', 300_000],
])('%s', async (_, option, events) => {
  const line = `search cluster.json --break answerByIndex --json ${option}`;
  const { exit, output } = await runCliInMemory(line, THREE_SERVERS, { spawnWorker: createScriptedWorker() });
  expect(JSON.parse(output)).toMatchObject({ tried: { events }, found: { harm: 'wrongAnswer' } });
  expect(exit).toBe(3);
});

test('the progress line says at once that a run was found', async () => {
  const options = { isTerminal: true, spawnWorker: createScriptedWorker() };
  const { io } = await runCliInMemory('search cluster.json --break answerByIndex', THREE_SERVERS, options);
  expect(io.progressLines[0]).toMatch(startingWith(findRun.foundSoFar(ANY, 0)));
});

test('finds a run that breaks a property, from a moment on', async () => {
  const property = 'always all(currentTerm < 3)';
  const line = ['search', 'cluster.json', '--at', '1s', '--property', property, '--json'];
  const { exit, output } = await runCliInMemory(line, THREE_SERVERS);
  const { found } = JSON.parse(output) as { found: { step: number; length: number; scenario: unknown } };
  expect(exit).toBe(3);
  expect(found.length).toBeLessThan(found.step);
  const played = await runCliInMemory(`run found.json --state --steps ${found.step}`, { 'found.json': found.scenario });
  expect(played.output).toContain('currentTerm 3');
  const before = await runCliInMemory(`run found.json --state --steps ${found.step - 1}`, {
    'found.json': found.scenario,
  });
  expect(before.output).not.toContain('currentTerm 3');
});

test('finds two leaders in the six events that they need', async () => {
  const line = ['search', 'cluster.json', '--property', 'always count(role == "leader") <= 1'];
  expect((await runCliInMemory(line, THREE_SERVERS)).output).toMatch(startingWith(en.findRun.found(6, ANY)));
});

test('reports which settings it chose, and the configurations that are appended', async () => {
  const { output } = await runCliInMemory(
    'search cluster.json --break stackChanges --rule oneChangeAtATime',
    THREE_SERVERS,
  );
  expect(output).toMatch(/appends the (joint )?configuration \{S\d/);
  expect(output).toMatch(consecutive(en.findRun.settings, /membership "\w+"\n$/));
});

const ONE_LEADER = 'servers: A B C\nbreak: voteTwice\nA wins with B';

test('--at end continues a script, and found.script runs to the same violation', async () => {
  const { exit, output } = await runCliInMemory('search a.raft --at end --json', { 'a.raft': ONE_LEADER });
  const { found } = JSON.parse(output) as { found: { script: string } };
  expect(exit).toBe(3);
  expect(found.script).toMatch(startingWith(`${ONE_LEADER}\n`));
  expect((await runCliInMemory('run b.raft', { 'b.raft': found.script })).output).toContain('Election Safety');
});

test('--at end does not continue a script that Raft has stopped', async () => {
  const { exit, errors } = await runCliInMemory('search a.raft --at end', { 'a.raft': 'S1 wins\nS2 commits x=1' });
  expect([exit, errors]).toEqual([2, expect.stringContaining(findRun.script.stops(2))]);
});

test('--property takes the names of a script', async () => {
  const line = ['search', 'a.raft', '--at', 'end', '--property', 'sometimes C.role == "leader"', '--json'];
  const { exit, output } = await runCliInMemory(line, { 'a.raft': 'servers: A B C\nA wins' });
  expect(exit).toBe(3);
  expect(JSON.parse(output)).toMatchObject({ found: { script: null } });
});

test('finds nothing in Raft, and reports what was tried', async () => {
  const { exit, output } = await runCliInMemory('search cluster.json --seconds 1', THREE_SERVERS);
  expect(output).toMatch(consecutive(en.findRun.none.anyRule, en.findRun.triedRandom(ANY, ANY)));
  expect(exit).toBe(0);
});

test('explains why instead of searching if every cluster recovers without the rule', async () => {
  const { exit, output } = await runCliInMemory('search cluster.json --break failWhenDeposed', THREE_SERVERS);
  expect(output).toBe(`${findRun.recovers} ${findRun.whyRecovers.failWhenDeposed}\n`);
  expect(exit).toBe(0);
  const asJson = await runCliInMemory('search cluster.json --break failWhenDeposed --json', THREE_SERVERS);
  expect(JSON.parse(asJson.output)).toMatchObject({ found: null, reason: output.trim() });
});

test.each([
  ['search cluster.json --break voteTwise', 'there is no rule "voteTwise" to break; did you mean "voteTwice"?'],
  ['search cluster.json --rule logMatchin', 'there is no safety rule "logMatchin"; did you mean "logMatching"?'],
  ['search cluster.json --property true', `--property: ${en.queryTexts.noClaim}`],
  ['search cluster.json --at end', '--at end: expected a script'],
  ['search cluster.json --seconds 0', '--seconds: expected a whole number from 1'],
])('%s', async (line, expected) => {
  const { exit, errors, output } = await runCliInMemory(line, THREE_SERVERS);
  expect(errors).toContain(expected);
  expect(output).toBe('');
  expect(exit).toBe(2);
});

test('--json has one line for each event, and the story in a member of its own', async () => {
  const { output } = await runCliInMemory('search cluster.json --break voteTwice --rule I7 --json', THREE_SERVERS);
  const { found } = JSON.parse(output) as { found: { events: string[]; story: string[] } };
  expect(found.events.map((line) => line.split('  ')[0])).toEqual(['1', '2', '3', '4']);
  expect(found.story.join()).toContain(' ms ');
});
