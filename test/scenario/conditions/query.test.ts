import { describe, expect, it } from 'vitest';
import { parseCondition, parseQuery } from '#scenario/conditions/compile.ts';
import { describeQueryError } from '#texts/describe/query-problems.ts';
import { en } from '#texts/en/index.ts';
import { findHitsBetween } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../run-timeline.ts';

/** S1 leads term 3 of three; S3 is down and holds an entry of term 2 at index 2. */
const start = runTimeline(
  {
    raftlight: 1,
    clients: 1,
    timers: { frozen: true },
    servers: [
      {
        id: 'S1',
        state: {
          currentTerm: 3,
          role: 'leader',
          votes: ['S1', 'S2'],
          commitIndex: 1,
          log: [{ term: 1, command: 'set x 3' }, 3],
          nextIndex: { S2: 3, S3: 2 },
          matchIndex: { S2: 2 },
        },
      },
      { id: 'S2', state: { currentTerm: 3, votedFor: 'S1', log: [{ term: 1, command: 'set x 3' }, 3] } },
      { id: 'S3', state: { currentTerm: 2, log: [1, 2], down: true } },
    ],
  },
  { steps: 0 },
).worldAt(0);

function answer(source: string): unknown {
  const parsed = parseQuery(source, 3);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed.problem));
  return parsed.query.read({ nowUs: 1500, step: 7, hosts: start.hosts, event: null, broken: [] });
}

describe('a query', () => {
  it.each([
    ['leader(S1)', true],
    ['logsDiffer', true],
    ['S1.log == S2.log && S1.log != S3.log', true],
    ['leader(S2) || S1.commitIndex >= 1', true],
    ['leader(S1) && !leader(S2) && S3.up == false', true],
    ['count(role == "leader")', 1],
    ['count(currentTerm == max(currentTerm))', 2],
    ['any(votedFor == S1)', true],
    ['all(up)', false],
    ['min(lastLogIndex) + 2 * 3', 8],
    ['(1 + 2) * 3 - -1', 10],
    ['S2.votedFor == S1', true],
    ['S2.votedFor != none', true],
    ['S3.votedFor == none', true],
    ['S1.log[1].command', 'set x 3'],
    ['S3.log[2].term', 2],
    ['S1.log[9].term == none', true],
    ['S1.log[9].term < 5', false],
    ['S1.nextIndex[S3]', 2],
    ['S2.nextIndex[S3] == none', true],
    ['S1.machine["x"] == 3', true],
    ['S1.disk.log.length', 2],
    ['time', 1.5],
    ['step == 7', true],
    ['S1', 'S1'],
    ['1 < 2 == true', undefined],
  ])('%s', (source, value) => {
    if (value === undefined) expect(() => answer(source)).toThrow();
    else expect(answer(source)).toEqual(value);
  });
});

describe('a query error', () => {
  it.each([
    ['S1.comitIndex > 3', 'comitIndex'],
    ['leaderr(S1)', 'leaderr'],
    ['commitIndex > 3', 'commitIndex'],
    ['leader', 'leader'],
    ['S4.up', 'S4'],
    ['S1.role > "x"', 'S1.role > "x"'],
    ['S1.role == 3', 'S1.role == 3'],
    ['S1.commitIndex && true', 'S1.commitIndex'],
    ['leader(S1', ''],
    ['S1.', ''],
    ['leader(S1) leader(S2)', 'leader'],
    ['S1.role == "lea', '"lea'],
    ['S1 @ S2', '@'],
    ['', ''],
    ['event.type == "VoteDecied"', '"VoteDecied"'],
    ['any(role == "leeder")', '"leeder"'],
    ['broken(I21)', 'I21'],
    ['always leader(S1)', 'always'],
    ['S1.up[3]', 'S1.up'],
  ])('%s', (source, place) => {
    const parsed = parseQuery(source, 3);
    if (!('problem' in parsed)) throw new Error('expected a problem');
    const { at, length } = parsed.problem;
    expect(source.slice(at, at + length)).toBe(place);
    expect(describeQueryError(parsed.problem, en)).toMatchSnapshot();
  });

  it('is reported for a number in place of a condition, and for excessive nesting', () => {
    expect(parseCondition('S1.commitIndex', 3)).toMatchObject({ problem: { type: 'wrongKind', found: 'number' } });
    expect(parseQuery(`${'('.repeat(5000)}1`)).toMatchObject({ problem: { type: 'tooDeep' } });
    expect(parseQuery(`${'!'.repeat(15_000)}true`)).toMatchObject({ problem: { type: 'tooDeep' } });
  });
});

describe('searching a run', () => {
  const actions = [{ at: 900, do: 'crash', server: 'S1' }];
  const run = () => runTimeline({ raftlight: 1, seed: 3, servers: 3, actions }, { atUs: 3_000_000 });

  function hits(timeline: Timeline, source: string, from = 0, to = timeline.steps) {
    const parsed = parseCondition(source, 3);
    if ('problem' in parsed) throw new Error(source);
    return findHitsBetween(timeline, parsed.query, from, to);
  }

  it('finds where a state begins to hold, and only there', () => {
    const timeline = run();
    const found = hits(timeline, 'any(role == "leader")');
    expect(found.length).toBeGreaterThan(0);
    for (const { step } of found) {
      const leads = (at: number): boolean =>
        timeline.worldAt(at).hosts.some(({ state }) => state.kind === 'server' && state.raft.role === 'leader');
      expect([leads(step - 1), leads(step)]).toEqual([false, true]);
    }
    expect(hits(timeline, 'any(role == "leader")', (found[0]?.step ?? 0) + 1)).toEqual(found.slice(1));
  });

  it('finds a safety violation, by rule name or for any rule', () => {
    const hasty = { raftlight: 1, seed: 1, servers: 3, disks: { writeMs: 5 }, broken: ['replyBeforeDurable'] };
    const timeline = runTimeline(hasty, { atUs: 1_000_000 });
    const broken = [...new Set(timeline.violations.map(({ step }) => step))];
    expect(broken.length).toBeGreaterThan(0);
    const found = hits(timeline, 'broken(I16)');
    expect(found.map(({ step }) => step).every((step) => broken.includes(step))).toBe(true);
    expect(found[0]?.step).toBe(timeline.violations.find(({ invariant }) => invariant === 'durableBeforeReply')?.step);
    expect(hits(timeline, 'broken(I2)')).toEqual([]);
    expect(hits(timeline, 'broken')[0]?.step).toBe(broken[0]);
  });

  it('skips no step that could change the result: time, and servers that join', () => {
    const timeline = run();
    for (const source of ['time >= 100', 'step == 40', 'count(up) == 2', 'any(writes > 0)', 'S2.log.length > 0']) {
      const parsed = parseCondition(source, 3);
      if ('problem' in parsed) throw new Error(source);
      const expected: number[] = [];
      let held = false;
      for (let step = 0; step <= timeline.steps; step++) {
        const { nowUs, hosts } = timeline.worldAt(step);
        const holds = parsed.query.read({ step, nowUs, hosts, event: null, broken: [] }) === true;
        if (holds && !held) expected.push(step);
        held = holds;
      }
      expect(
        hits(timeline, source).map(({ step }) => step),
        source,
      ).toEqual(expected);
    }
  });

  it('recognizes a rule by its name and by its code', () => {
    const timeline = run();
    const named = hits(timeline, 'event.rule == "voteRule"');
    expect(named.length).toBeGreaterThan(0);
    expect(hits(timeline, '"P21" == event.rule')).toEqual(named);
  });

  it('finds every event that matches a condition, or only the first ones on request', () => {
    const timeline = run();
    const expected: { step: number; i: number }[] = [];
    timeline.visitEvents(0, timeline.steps, (step, events) => {
      for (const { fact, i, server } of events) {
        if (fact.type === 'VoteDecided' && fact.granted && server === 2) expected.push({ step, i });
      }
    });
    const source = 'event.type == "VoteDecided" && event.granted == true && event.server == S2';
    expect(hits(timeline, source)).toEqual(expected);
    expect(hits(timeline, 'event.message == "AppendEntriesRequest"').length).toBeGreaterThan(5);
  });
});
