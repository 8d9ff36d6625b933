import { assert, expect, test } from 'vitest';
import { computeSafeLogIndex, judgeEntry, surveyLogs } from '#analysis/logs/entry-verdict.ts';
import { runToCompletion } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { findEntryFateAt } from '#languages/driver/model/entry-fate.ts';
import { compileScript } from '#languages/script/model/compile.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { sampleSeeds } from '../../level.ts';
import { listAllFutureWinners, listWinners } from './naive-model.ts';
import { createMoment, HARD_TABLES, listVerdicts, listVerdictsByWinners } from './tables.ts';

test.each(HARD_TABLES.map((logs) => [logs]))('one election is not enough to lose entry 1 of %j', (logs) => {
  expect(listVerdictsByWinners(logs, listWinners(logs))[0]?.[0]).toBe('safe');
  expect(listVerdicts(logs)[0]?.[0]).toBe('open');
  expect(computeSafeLogIndex(createMoment(logs), 2)).toBe(0);
});

test('an entry that is in every log is safe, even if the search reaches its bound', () => {
  const logs = Array.from({ length: 9 }, (_, row) =>
    Array.from({ length: 10 }, (_, position) => (position < 10 - row ? 1 : row + 1)),
  );
  const survey = runToCompletion(surveyLogs(createMoment(logs)));

  expect(survey.isComplete).toBe(false);
  expect(judgeEntry(survey, { index: 2, term: 1 })).toBe('safe');
  expect(judgeEntry(survey, { index: 3, term: 1 })).not.toBe('safe');
});

test('nothing is proved under a broken rule, or after a violation', () => {
  const moment = createMoment([[1], [1], []]);
  const entry = { index: 1, term: 1 };
  const withRule = scenarioToSpec({ raftlight: 1, servers: 3, rules: { vote: 'true' } });

  expect(runToCompletion(findEntryFateAt(moment, entry, false))).toMatchObject({
    verdict: 'safe',
    refused: [3],
    refusing: [1, 2],
  });
  expect(runToCompletion(findEntryFateAt(moment, entry, true))).toMatchObject({
    verdict: 'unknown',
    endings: { lost: null },
  });
  expect(runToCompletion(findEntryFateAt({ ...moment, spec: withRule }, entry, false))).toMatchObject({
    verdict: 'open',
    endings: { lost: [[{ kind: 'elect', server: 3 }], [{ kind: 'commit', server: 3 }]] },
  });
});

test('an entry that is not on disk yet is not safe', () => {
  const moment = createMoment([[1], [1], []]);
  const empty = createMoment([[], [], []]).world.hosts[1]?.disk ?? null;
  const hosts = moment.world.hosts.map((host) => (host.address === 2 ? { ...host, disk: empty } : host));
  const survey = runToCompletion(surveyLogs({ ...moment, world: { ...moment.world, hosts } }));
  expect(judgeEntry(survey, { index: 1, term: 1 })).not.toBe('safe');
});

/** Lines that leave old leaders behind. */
function writeScript(dice: RandomStream, names: readonly string[]): string {
  const lines = [`servers: ${names.join(' ')}`];
  for (let round = 0; round < 4; round++) {
    const leader = dice.pick(names);
    const others = names.filter((name) => name !== leader);
    const first = dice.pick(others);
    const voters = names.length === 3 ? [first] : [first, dice.pick(others.filter((name) => name !== first))];
    lines.push(`${leader} tries to win with ${voters.join(', ')}`);
    if (dice.chance(70)) lines.push(`${leader} tries to append k${round}=1`);
    if (dice.chance(50)) lines.push(`${leader} tries to replicate to ${dice.pick(others)}`);
    if (dice.chance(20)) lines.push(`${dice.pick(names)} tries to ${dice.pick(['crash', 'restart'])}`);
  }
  return lines.join('\n');
}

test.each(sampleSeeds([1, 2, 3, 4], 300))(
  'after script %i, with its old leaders, the verdicts are those of the naive model',
  (seed) => {
    const dice = new RandomStream(seed, 88);
    const compiled = compileScript(writeScript(dice, seed % 5 === 0 ? ['A', 'B', 'C', 'D', 'E'] : ['A', 'B', 'C']));
    assert(compiled.ok);
    const { scenario, world } = compiled.value;
    const moment = { spec: scenarioToSpec(scenario), world, committed: null };

    const servers = listRaftStates(world).map(({ id, log, currentTerm, role }) => ({
      log: log.toArray().map(({ term }) => term),
      term: currentTerm,
      leads: role === 'leader' && world.hosts[id - 1]?.up === true,
    }));
    const logs = servers.map(({ log }) => log);
    expect(listVerdicts(logs, moment)).toEqual(listVerdictsByWinners(logs, listAllFutureWinners(servers, 2)));

    for (const log of logs) {
      const fate = runToCompletion(findEntryFateAt(moment, { index: log.length, term: log.at(-1) ?? 1 }, false));
      if (fate.verdict === 'open') expect(Object.values(fate.endings), scenario.script?.text).not.toContain(null);
    }
  },
);
