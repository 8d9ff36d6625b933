import { assert, describe, expect, test } from 'vitest';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { describeWhyNotDetails } from '#features/why-not/describe/outlook.ts';
import { describeWhyNotAnswer } from '#features/why-not/describe/why-answer.ts';
import { diagnoseWhyNotAt } from '#features/why-not/model/finding.ts';
import { describeLineViolations } from '#languages/script/describe/script-draft.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { getNamerAt } from '#texts/host-namer.ts';
import { findScriptLine } from '#timeline/source-map.ts';
import { Timeline } from '#timeline/timeline.ts';
import { en } from '../../english.ts';
import { sampleSeeds } from '../../level.ts';
import { patternOf } from '../../text-patterns.ts';
import { runCliInMemory } from './memory-io.ts';

/** `run`, `story`, `why` and the page are accounts of the same run, and must agree. */

async function tell(verb: string, lines: readonly string[], ...args: string[]): Promise<string> {
  const { output } = await runCliInMemory([verb, 'a.raft', ...args], { 'a.raft': lines.join('\n') });
  return output;
}

const CUSTOM_RULES = [
  'followerCommit: leaderCommit + 1',
  'followerCommit: leaderCommit',
  'win: votes >= 1',
  'vote: true',
  'accept: true',
  'truncate: true',
  'truncate: false',
  'commit: copies >= 1',
  'stepDown: term > currentTerm && isRequest',
];

function writeRandomSteps(dice: RandomStream, value: number): string[] {
  const servers = ['S1', 'S2', 'S3'];
  const actor = dice.pick(servers);
  const other = dice.pick(servers.filter((server) => server !== actor));
  const tries = `${actor} tries to`;
  return dice.pick([
    [`${tries} win with ${other}`, `${tries} append x=${value}`],
    [`${tries} win`, `${tries} commit x=${value} with ${other}`],
    [`${tries} win`, `${tries} send a heartbeat`, `${tries} read x`],
    [`${tries} replicate to ${other}`],
    [`${tries} time out`, `${other} tries to time out`],
    [`${tries} request a vote from ${other}`],
    [`${tries} take a snapshot`, `${tries} send its snapshot to ${other}`],
    [`${tries} restart`],
    [`${actor} loses its disk`, `${tries} restart`],
    [`${actor} is isolated`],
    ['heal'],
  ]);
}

function writeRandomScript(seed: number): string[] {
  const dice = new RandomStream(seed);
  const setup = [`with: ${dice.pick(['', '', 'etcd', 'noOpOnElection'])}`];
  if (dice.chance(60)) setup.push(`break: ${dice.pick(BROKEN_RULE_NAMES)}`);
  if (dice.chance(70)) setup.push(`rule ${dice.pick(CUSTOM_RULES)}`);

  const steps = Array.from({ length: 8 }, (_, value) => writeRandomSteps(dice, value)).flat();
  return [...setup, ...steps, ...(dice.chance(30) ? ['time passes'] : [])];
}

/** Returns what the page's editor and its "why" panel show at the end of a script. */
function showOnPage(lines: readonly string[]) {
  const compiled = compileScript(lines.join('\n'));
  assert(compiled.ok);
  const { scenario, world } = compiled.value;
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ steps: world.step });

  const context = { name: getNamerAt(scenario, timeline.spec, world.step), texts: en };
  const finding = { ...diagnoseWhyNotAt(timeline, world.step, { kind: 'anyLeader' }), outlook: null };
  const answer = describeWhyNotAnswer(finding, context);
  return {
    spec: timeline.spec,
    markedLines: [...describeLineViolations(timeline, context.name, en).keys()],
    why: [...answer, ...describeWhyNotDetails(finding, answer, context)].join('\n'),
  };
}

test('every safety rule that `run` reports as violated is named by `story`, `why` and the page', async () => {
  const seeds = sampleSeeds([1, 2, 3, 4], 120);
  let unsafeRuns = 0;

  for (const seed of seeds) {
    const lines = writeRandomScript(seed);
    const script = `seed ${seed}:\n${lines.join('\n')}\n`;
    const { violations } = JSON.parse(await tell('run', lines, '--json')) as {
      violations: { invariant: InvariantName; step: number }[];
    };
    if (violations.length === 0) continue;
    unsafeRuns++;

    const story = await tell('story', lines);
    const why = await tell('why', lines, '--about', 'S1');
    const page = showOnPage(lines);
    for (const { invariant, step } of violations) {
      const { title } = en.invariants[invariant];
      expect(story, script).toMatch(patternOf(en.story.deviations.violation, { title }));
      expect(why, script).toContain(`“${title}”`);
      expect(page.why, script).toContain(`“${title}”`);
      expect(page.markedLines, script).toContain(findScriptLine(page.spec, step));
    }
  }
  expect(unsafeRuns).toBeGreaterThan(seeds.length / 4);
});

describe('`story`', () => {
  test('names a violation on each server, although it also says what Raft would do', async () => {
    const lines = ['rule followerCommit: 5', 'S3 wins', 'S3 sends a heartbeat'];
    expect(await tell('story', lines)).toMatchSnapshot();
  });

  test('says that a counted vote is from an older term', async () => {
    const scenario = {
      broken: ['countStaleVotes'],
      network: { latencyMs: 25 },
      timers: { scriptMs: { S2: [10, 40] } },
    };
    const { output } = await runCliInMemory('story a.json --until 70ms', { 'a.json': scenario });
    expect(output).toMatch(patternOf(en.findings.voteOfOlderTerm, { first: 'S2', term: 2, voteTerm: 1 }));
  });

  test('says a recurring sentence once, with its count', async () => {
    const actions = [
      { at: 0, do: 'decide', server: 'S3', rule: 'followerCommitRule', answer: false, lasting: true },
      { at: 80, do: 'submit', client: 'C1', server: 'S2', command: 'set k 5' },
    ];
    const scenario = { timers: { scriptMs: { S2: [10] } }, actions };
    const { output } = await runCliInMemory('story a.json --until 2s', { 'a.json': scenario });
    expect(output).toMatchSnapshot();
  });
});

describe('`why`', () => {
  test('begins with two leaders in one term, and calls neither a working leader', async () => {
    const why = await tell('why', ['S2 and S3 time out', 'S1 votes for S3', 'S1 votes for S2 anyway']);
    expect(why.split('\n')[0]).toContain(en.invariants.electionSafety.title);
    expect(why).not.toMatch(patternOf(en.leadership.leaders.followed));
    expect(why).toMatchSnapshot();
  });

  const LOST_DISK = ['S2 wins', 'S2 commits k=1, k=2', 'S3 loses its disk', 'S3 restarts'];

  test.each([[[]], [['--about', 'S3']]])('says that a follower is stuck after losing its disk: %j', async (args) => {
    const why = await tell('why', [...LOST_DISK, 'time passes'], ...args);
    expect(why).toMatch(patternOf(en.outages.facts.stuck, { server: 'S3', leader: 'S2', index: 2 }));
  });

  test('does not call a follower stuck if its leader will notice the loss', async () => {
    const why = await tell('why', ['with: catchUpBeforeVote', ...LOST_DISK]);
    expect(why).toMatch(patternOf(en.leadership.leaders.followed));
    expect(why).not.toMatch(patternOf(en.outages.facts.stuck));
  });

  test('counts the commands of a script that succeeded before one failed', async () => {
    const lines = ['S3 wins', 'S3 appends k=1', 'S1 wins with S2', 'S1 commits k=2, k=3, k=4 with S2'];
    const why = await tell('why', [...lines, 'S1 sends a heartbeat to S3']);
    expect(why).toMatch(/\b1 of 4 /);
  });
});

test('run says that a script is not Raft if a follower accepts entries from an older term', async () => {
  const script = ['S1 wins', 'S1 appends k=1', 'S2 wins with S3', 'S1 replicates to S3 anyway'].join('\n');
  const { output } = await runCliInMemory('run forced.raft', { 'forced.raft': script });
  expect(output).toContain('NOT RAFT:');
});
