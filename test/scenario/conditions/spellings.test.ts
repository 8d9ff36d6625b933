import { describe, expect, it } from 'vitest';
import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { parseQuery } from '#scenario/conditions/compile.ts';
import { parseRule } from '#scenario/conditions/rule.ts';
import { parseScenarioText } from '#scenario/parse.ts';
import { formatScenarioProblem } from '#scenario/problem.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { runCliInMemory } from '../../package/cli/memory-io.ts';
import { runTimeline } from '../../run-timeline.ts';

/** Inputs in which any two values differ somewhere, so that a name taken for another one shows. */
const INPUTS = [null, 'S1', 'S2'].flatMap((votedFor) =>
  Array.from({ length: 81 }, (_, n) => {
    const [a = 0, b = 0, c = 0, d = 0] = [1, 3, 9, 27].map((place) => 1 + (Math.floor(n / place) % 3));
    const logs = { lastLogIndex: a, lastLogTerm: b, myLastLogIndex: c, myLastLogTerm: d };
    const role = a === 1 ? 'leader' : 'follower';
    return { votedFor, candidateId: 'S1', ...logs, votes: a, servers: b + 2, term: c, currentTerm: d, role };
  }),
);

function evaluate(name: CustomRuleName, source: string): unknown {
  const rule = parseRule(name, source);
  return rule.ok ? INPUTS.map(rule.value.evaluate) : describeQueryError(rule.error, en);
}

describe('a rule', () => {
  it.each<[CustomRuleName, string, string]>([
    ['vote', '(votedFor = nil or votedFor = candidateId) AND true', 'votedFor == none || votedFor == candidateId'],
    [
      'vote',
      'not lastLogTerm == myLastLogTerm and votedFor is None',
      '!(lastLogTerm == myLastLogTerm) && votedFor == none',
    ],
    [
      'vote',
      'votedFor is not null ∨ lastLogTerm ≠ 2 ∧ lastLogIndex ≥ 2',
      'votedFor != none || lastLogTerm != 2 && lastLogIndex >= 2',
    ],
    ['vote', 'rf.votedFor == -1 || -1 !== votedFor && False', 'votedFor == none'],
    ['vote', 'args.LastLogIndex > rf.lastLogIndex', 'lastLogIndex > myLastLogIndex'],
    ['vote', 'last_log_term > self.last_log_term', 'lastLogTerm > myLastLogTerm'],
    ['win', 'return votes > servers / 2; // votes > 1 is not enough', 'votes > servers / 2'],
    ['win', '# majority\r\nvotes\u00a0> /* half */ servers / 2 // majority', 'votes > servers / 2'],
    ['win', 'votes > servers // 2:', 'votes > servers / 2'],
    ['win', 'votes > servers // 2: # majority', 'votes > servers / 2'],
    ['win', 'votes > servers // 2。', 'votes > servers / 2'],
    ['win', 'votes > servers // 2 ∧ votes > 0', 'votes > servers / 2'],
    ['win', 'votes > servers // 2 × 1', 'votes > servers / 2'],
    ['win', 'votes > servers // 2 – 0', 'votes > servers / 2'],
    ['win', 'votes > servers / 2 // 3 of 5', 'votes > servers / 2'],
    ['win', 'votes > servers / 2 // 3 is enough', 'votes > servers / 2'],
    ['win', 'votes > servers / 2 // 2: a majority of three', 'votes > servers / 2'],
    ['win', 'votes >= servers // 2 + 1', 'votes > servers / 2'],
    ['win', '（votes ＞＝ ２）\u200b', 'votes >= 2'],
    ['stepDown', 'args.Term > rf.currentTerm && role != “leader”', 'term > currentTerm && role != "leader"'],
    ['stepDown', "role == Leader || role == 'Candidate'", 'role == "leader"'],
  ])('%s: %j means %j', (name, typed, meant) => {
    expect(evaluate(name, meant)).toEqual(expect.arrayContaining([true, false]));
    expect(evaluate(name, typed)).toEqual(evaluate(name, meant));
  });

  const meant = (near: string) => fillTemplate(en.queryTexts.similar, { problem: '', near });

  it.each<[CustomRuleName, string, string]>([
    ['win', 'votes > 1 & servers > 2', meant('votes > 1 && servers > 2')],
    ['win', 'votes => 2', meant('votes >= 2')],
    ['win', '1 < votes <= servers', meant('1 < votes && votes <= servers')],
    ['win', 'if votes > 1:\n  return True\nelse:\n  return False', meant('votes > 1')],
    ['win', 'if (votes > 1) { return false; }', en.queryTexts.statement],
    ['win', '(votes > 1 servers > 2)', fillTemplate(en.queryTexts.operatorMissing, { found: 'servers' })],
    ['win', '0 < votes // servers', en.queryTexts.commentOrDivision],
    ['win', 'votes > 1 // votes > 2', en.queryTexts.commentOrDivision],
    ['vote', 'votedFor == 0', meant('none')],
    ['vote', 'args.votedFor == none', fillTemplate(en.queryTexts.unknownName, { name: 'args.votedFor' })],
    ['stepDown', 'args.term > rf.term', fillTemplate(en.queryTexts.unknownName, { name: 'rf.term' })],
  ])('%s: %j is not guessed at', (name, typed, message) => {
    expect(evaluate(name, typed)).toEqual(expect.stringContaining(message));
  });
});

it.each([
  ['s1.current_term = 1 and not S2.VotedFor == -1', true],
  ["Count(role = 'leader') ≥ 1 or S1.role is Candidate # both", true],
  ['S3.leaderId is not None', false],
])('a breakpoint or watch may be %j', (source, value) => {
  const timeline = runTimeline({ raftlight: 1, servers: 3, timers: { scriptMs: { S1: [10] } } }, { steps: 3 });
  const { hosts, nowUs } = timeline.worldAt(3);
  const parsed = parseQuery(source, 3);
  expect('query' in parsed ? parsed.query.read({ hosts, nowUs, step: 3, event: null, broken: [] }) : parsed).toBe(
    value,
  );
});

describe('a file', () => {
  const listWarnings = (rules: object) => {
    const read = parseScenarioText(JSON.stringify({ raftlight: 1, servers: 3, rules }));
    return (read.ok ? read.value.warnings : read.error).map(formatScenarioProblem);
  };

  it('may have Windows line ends in a rule, which run prints on one line without comments', async () => {
    const { output } = await runCliInMemory('run a --steps 1', { a: { rules: { win: 'votes > 1 # two\r\n&& true' } } });
    expect(output).toContain('custom rule win: votes > 1 && true\n');
  });

  it('gets a warning for a quotient that is meant as a fraction, and none for a majority', () => {
    expect(listWarnings({ commit: 'copies / servers >= 0.51' })).toEqual([
      expect.stringMatching(/rules\.commit.*rounds down/),
    ]);
    expect(listWarnings({ commit: 'copies > servers / 2' })).toEqual([]);
  });
});
