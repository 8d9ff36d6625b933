import { describe, expect, it } from 'vitest';
import { parseRule } from '#scenario/conditions/rule.ts';
import { parseScenario } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { fillTemplate } from '#texts/template.ts';
import { en } from '../../english.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { runTimeline } from '../../run-timeline.ts';

describe('each rule decides, and does not only explain', () => {
  const submit = { at: 300, every: 7, until: 600, do: 'submit', client: 'C1', server: 'S1', command: 'add x 1' };
  const start = { raftlight: 1, servers: 5, timers: { scriptMs: { S1: [100] } } };
  const isolated = ['S3', 'S4', 'S5'].map((server) => ({ at: 250, do: 'crash', server }));
  const commitIndexes = (rules: object, actions: object[] = []) => {
    const run = runTimeline({ ...start, rules, actions: [...actions, submit] }, { atUs: 1_000_000 });
    return run
      .worldAt(run.steps)
      .hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft.commitIndex] : []));
  };

  it('a smaller quorum commits without a majority', () => {
    expect(commitIndexes({}, isolated)[0]).toBe(0);
    expect(commitIndexes({ commit: 'copies >= 2' }, isolated)[0]).toBe(43);
  });

  it('a follower commits as far as its rule says', () => {
    expect(commitIndexes({ followerCommit: 'min(leaderCommit, 7)' })).toEqual([43, 7, 7, 7, 7]);
  });

  it('a follower that never truncates keeps a conflicting entry', () => {
    const servers = [
      { id: 'S1', state: { currentTerm: 2, role: 'leader', votes: ['S1', 'S3'], log: [2], nextIndex: { S2: 1 } } },
      { id: 'S2', state: { currentTerm: 2, log: [1] } },
      { id: 'S3', state: { currentTerm: 2, votedFor: 'S1' } },
    ];
    const termOnS2 = (rules: object) => {
      const run = runTimeline({ raftlight: 1, servers, rules }, { atUs: 120_000 });
      return run.worldAt(run.steps).hosts[1]?.disk?.log.termAt(1);
    };
    expect([termOnS2({}), termOnS2({ truncate: 'false' })]).toEqual([2, 1]);
  });
});

it.each([
  [
    'vote',
    'lastLogIndx >= myLastLogIndex',
    /rules\.vote.*character 1: there is no "lastLogIndx"; did you mean "lastLogIndex"/,
  ],
  ['vote', 'votedFor == 0', /character 1: .*did you mean "none"/],
  ['vote', 'S2.commitIndex > 1', /character 1: there is no "S2.commitIndex"; this rule can use candidateId/],
  ['win', 'votes + 1', /character 1: expected a condition, found a number/],
  ['win', 'votes % 3', /character 7: "%" is not an operator/],
  ['win', 'count(up) > 1', /character 1: there is no "count"/],
  ['followerCommit', 'leaderCommit > 0', /expected a number, found a condition/],
  ['followerCommit', '1 + min(leaderCommit)', /character 5: min takes two values/],
  ['commit', `${'true && '.repeat(200)}true`, /character 1001: the rule is too long/],
])('says where and why a %s rule is wrong', (name, source, message) => {
  const read = parseScenario({ raftlight: 1, servers: 3, rules: { [name]: source } });
  expect(read.ok ? '' : read.error.map(formatScenarioProblem).join()).toMatch(message);
});

it('rounds a quotient down, so that the usual ways to write a majority agree', () => {
  for (const source of ['votes >= servers / 2 + 1', 'votes > servers / 2', '2 * votes > servers']) {
    const rule = parseRule('win', source);
    const needed = (servers: number) =>
      [1, 2, 3, 4].find((votes) => rule.ok && rule.value.evaluate({ votes, servers }));
    expect([3, 4, 5].map(needed), source).toEqual([2, 3, 3]);
  }
});

it('finds the clause that settles a rule', () => {
  const source = '(votedFor == none || votedFor == candidateId) && lastLogIndex >= myLastLogIndex';
  const rule = parseRule('vote', source);
  const clauseFor = (votedFor: string | null, lastLogIndex: number) => {
    if (!rule.ok) throw new Error('the rule must parse');
    const { at, length } = rule.value.findDecidingClause({
      votedFor,
      candidateId: 'S1',
      lastLogIndex,
      myLastLogIndex: 2,
    });
    return source.slice(at, at + length);
  };
  expect(clauseFor(null, 1)).toBe('lastLogIndex >= myLastLogIndex');
  expect(clauseFor('S2', 3)).toBe('(votedFor == none || votedFor == candidateId)');
  expect(clauseFor(null, 3)).toBe(source);
});

it('works on the command line, where the run is marked as not Raft', async () => {
  const files = { 'a.json': { rules: { win: 'votes >= 1' } } };
  expect((await runCliInMemory('run a.json', files)).output).toMatch(/^NOT RAFT: custom rule win: votes >= 1$/m);
  expect((await runCliInMemory('check a.json --seeds 1..3', files)).exit).toBe(3);
  const stuck = await runCliInMemory('why a.json --at 2s', { 'a.json': { rules: { vote: 'false' } } });
  expect(stuck.output).toContain(
    fillTemplate(en.outages.causes.found, { causes: fillTemplate(en.outages.causes.customRules, { names: 'vote' }) }),
  );
});
