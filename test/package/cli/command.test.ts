import { describe, expect, it } from 'vitest';
import { parseScenario } from '#scenario/parse.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { consecutive, patternOf } from '../../text-patterns.ts';
import { runCliInMemory } from './memory-io.ts';

describe('bad input', () => {
  it.each([
    ['', 'missing command: run, check, story, why, '],
    ['walk a', 'unknown command "walk": expected run, check, story, why, '],
    ['run', 'FILE is missing'],
    ['run a b', 'expected one FILE, but also found "b"'],
    ['run nothing.json', 'nothing.json: there is no such file'],
    ['run scene:nothing', 'there is no scene "nothing"; there are '],
    ['run bug:voteTwise', 'there is no broken rule "voteTwise"; did you mean "voteTwice"?'],
    ['run scene:first-election/nothing', 'has no variant "nothing"'],
    ['run a --until 5', '--until: expected a time such as 5s'],
    ['run a --until 1.0001ms', '--until: expected a time such as 5s'],
    ['run a --steps -1', "Option '--steps"],
    ['run a --steps many', '--steps: expected a whole number'],
    ['run a --quickly', "Unknown option '--quickly'"],
    ['check a', '--seeds: expected A..B'],
    ['check a --seeds 5..1', '--seeds: expected A..B'],
    ['run bad.json', 'bad.json:1:2: expected "}"'],
    ['run wrong.json', 'wrong.json:1:69: actions[0].server: there is no server S9; this scenario has S1 to S3'],
    ['run good.json --trace nowhere/x', '--trace: the file nowhere/x cannot be written'],
    ['run good.json --shiviz nowhere/x', '--shiviz: the file nowhere/x cannot be written'],
    ['run good.json --shiviz - --trace -', 'only one of --trace and --shiviz can be -, the standard output'],
  ])('%s', async (line, expected) => {
    const files = {
      'bad.json': '{',
      'wrong.json': { actions: [{ at: 1, do: 'crash', server: 'S9' }] },
      'good.json': {},
    };
    const { exit, errors, output } = await runCliInMemory(line, files);
    expect(errors).toContain(expected);
    expect(errors).not.toMatch(/\n\s+at /);
    expect(output).toBe('');
    expect(exit).toBe(2);
  });
});

describe('run', () => {
  const scenario = {
    seed: 5,
    actions: [{ when: { type: 'RoleChanged', to: 'leader' }, do: 'submit', client: 'C1', command: 'set x 3' }],
  };

  it('prints the seed and the state hash, the same every time', async () => {
    const first = await runCliInMemory('run a.json --until 500ms', { 'a.json': scenario });
    expect(first.output).toMatch(/\nseed 5, step \d+, \d+\.\d{3} ms, stateHash [0-9a-f]{16}\n$/);
    expect(first.exit).toBe(0);
    expect((await runCliInMemory('run a.json --until 500ms', { 'a.json': scenario })).output).toBe(first.output);
    expect((await runCliInMemory('run a.json --until 0.5sec', { 'a.json': scenario })).output).toBe(first.output);
  });

  it('stops at a step, at a time, or after five seconds', async () => {
    expect((await runCliInMemory('run a.json --steps 7', { 'a.json': scenario })).output).toContain('step 7,');
    expect((await runCliInMemory('run a.json --steps 0', { 'a.json': scenario })).output).toContain('step 0, 0.000 ms');
    expect((await runCliInMemory('run a.json --steps 100 --until 1ms', { 'a.json': scenario })).output).toContain(
      'step 0,',
    );
    expect((await runCliInMemory('run a.json', { 'a.json': scenario })).output).toMatch(/ (49\d\d|5000)\.\d{3} ms/);
  });

  it('shows every server with the field names of the paper', async () => {
    const { output } = await runCliInMemory('run a.json --until 1s --state', { 'a.json': scenario });
    expect(output).toMatch(/S\d leader\n {2}currentTerm 1, votedFor S\d, commitIndex 1, lastApplied 1, leaderId S\d/);
    expect(output).toMatch(/nextIndex S\d=2 S\d=2\n {2}matchIndex S\d=1 S\d=1\n {2}log 1:1 set x 3\n {2}kv x=3/);
  });

  it('shows every message in flight with its fields', async () => {
    const { output } = await runCliInMemory('run a.json --steps 20 --state', { 'a.json': scenario });
    expect(output).toContain(
      'S2>C1#1 ClientResponse (request 1, status ok, result {"value":3}, index 1, term 1) arrives',
    );
  });

  it('prints the same as JSON', async () => {
    const { output } = await runCliInMemory('run a.json --until 1s --json', { 'a.json': scenario });
    const report = JSON.parse(output) as { servers: { role: string }[] };
    expect(report).toMatchObject({ seed: 5, violations: [], broken: [], encoding: { version: 1 } });
    expect(report.servers.find(({ role }) => role === 'leader')).toMatchObject({
      currentTerm: 1,
      log: [[1, 'set x 3']],
      commitIndex: 1,
      kv: { x: 3 },
    });
  });

  it('writes a trace whose causes exist', async () => {
    const { io, exit } = await runCliInMemory('run a.json --until 1s --trace t.jsonl', { 'a.json': scenario });
    const lines = (io.files.get('t.jsonl') ?? '').trimEnd().split('\n');
    const events = lines.map((line) => JSON.parse(line) as { step: number; i: number; causes: [number, number][] });
    const seen = new Set<string>();
    for (const { step, i, causes } of events) {
      for (const cause of causes) expect(seen).toContain(cause.join('.'));
      seen.add(`${step}.${i}`);
    }
    expect(seen.size).toBe(events.length);
    expect(exit).toBe(0);
  });

  it('writes a log for ShiViz, in which every host counts its events', async () => {
    const { io, exit } = await runCliInMemory('run a.json --until 1s --shiviz s.log', { 'a.json': scenario });
    const [header = '', separator, ...lines] = (io.files.get('s.log') ?? '').trimEnd().split('\n');
    expect({ exit, separator }).toEqual({ exit: 0, separator: '' });
    const counts: Record<string, number> = {};
    const events = [...lines.join('\n').matchAll(new RegExp(`^${header}$`, 'gm'))];
    for (const { groups: { host = '', clock = '' } = {} } of events) {
      const known = JSON.parse(clock) as Record<string, number>;
      counts[host] = (counts[host] ?? 0) + 1;
      expect(known[host]).toBe(counts[host]);
      for (const [other, count] of Object.entries(known)) expect(count).toBeLessThanOrEqual(counts[other] ?? 0);
    }
    expect(events.length).toBe(lines.length / 2);
    expect(Object.keys(counts)).toEqual(['S1', 'S2', 'S3', 'C1']);
  });

  it('prints the summary to stderr when the trace goes to stdout', async () => {
    const { output, errors } = await runCliInMemory('run a.json --steps 20 --trace -', { 'a.json': scenario });
    for (const line of output.trimEnd().split('\n')) expect(JSON.parse(line)).toHaveProperty('step');
    expect(errors).toContain('stateHash');
  });

  it('gives the same run with and without a trace', async () => {
    const { errors } = await runCliInMemory('run a.json --steps 99 --trace -', { 'a.json': { seed: 5 } });
    const { output } = await runCliInMemory('run a.json --steps 99', { 'a.json': { seed: 5 } });
    expect(errors).toBe(output);
  });

  it('exits with 3 when a safety rule is violated, and reports that this is not Raft', async () => {
    const broken = { servers: 5, seed: 2, broken: ['voteTwice'], raft: { electionTimeoutMs: [150, 160] } };
    const { exit, output } = await runCliInMemory('run a.json --until 2s', { 'a.json': broken });
    expect(output).toContain('NOT RAFT: broken on purpose: voteTwice');
    expect(output).toContain('VIOLATION I1 Election Safety');
    expect(exit).toBe(3);
  });

  /** S1 is cut off, and S2 becomes leader and sets x to 2. A client then reads x from S1, where it is still 1. */
  const oldLeader = {
    clients: 2,
    timers: { scriptMs: { S1: [150] } },
    actions: [
      { at: 400, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' },
      { at: 600, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
      {
        when: { type: 'RoleChanged', to: 'leader', nth: 2 },
        do: 'submit',
        client: 'C1',
        command: 'set x 2',
        server: 'S2',
      },
      { at: 1800, do: 'submit', client: 'C2', command: 'get x', server: 'S1' },
    ],
  };

  it('exits with 3 when a client reads a stale value, and names both operations and their times', async () => {
    const broken = { ...oldLeader, broken: ['answerBeforeRound'], raft: { reads: 'readIndex', noOpOnElection: true } };
    const { exit, output } = await runCliInMemory('run a.json', { 'a.json': broken });
    expect(output).toMatch(/VIOLATION I20 .*x=2.* 888 ms.*“get x”.* 1824 ms/);
    expect(exit).toBe(3);
    expect((await runCliInMemory('check a.json --seeds 1 --no-faults', { 'a.json': broken })).output).toContain(
      'VIOLATION I20',
    );
  });

  it('exits with 0 when the settings allow a stale read, and reports that', async () => {
    const { exit, output } = await runCliInMemory('run a.json', {
      'a.json': { ...oldLeader, raft: { reads: 'local' } },
    });
    expect(output).toMatch(
      consecutive(
        /One answer was stale\./,
        patternOf(en.findings.staleRead, {
          first: 'S1',
          client: 'C2',
          operation: '“get x”',
          answer: 1,
          otherClient: 'C1',
          otherOperation: 'x=2',
        }),
      ),
    );
    expect(output).toContain(en.allowances.localRead);
    expect(exit).toBe(0);
  });
});

describe('check', () => {
  it('runs many seeds with faults and heals them', async () => {
    const { exit, output } = await runCliInMemory('check a.json --seeds 1..20', { 'a.json': {} });
    expect(output).toBe('seeds 1..20: 20 passed, 0 unsafe, 0 without progress\n');
    expect(exit).toBe(0);
  });

  it('counts the initial log contents among the values that clients may read', async () => {
    const state = {
      currentTerm: 1,
      log: [
        { term: 1, command: 'set x 3' },
        { term: 1, command: 'set y 4' },
      ],
      commitIndex: 1,
    };
    const reads = ['x', 'y'].map((key) => ({ at: 1000, do: 'submit', client: 'C1', command: `get ${key}` }));
    const given = { servers: [{ id: 'S1', state }], raft: { noOpOnElection: true }, actions: reads };
    expect((await runCliInMemory('check a.json --seeds 1..3 --no-faults', { 'a.json': given })).exit).toBe(0);
  });

  it('runs a cluster that has no clients', async () => {
    const { exit, output } = await runCliInMemory('check a.json --seeds 1..3', { 'a.json': { clients: 0 } });
    expect([exit, output]).toEqual([0, 'seeds 1..3: 3 passed, 0 unsafe, 0 without progress\n']);
  });

  it('exits with 4 when there is never a leader', async () => {
    const hasty = { raft: { electionTimeoutMs: [10, 12] }, network: { latencyMs: 30 } };
    const { exit, output } = await runCliInMemory('check a.json --seeds 3 --no-faults', { 'a.json': hasty });
    expect(output).toContain(
      'NO PROGRESS within 20 election timeouts of healing: no leader and a command that did not commit',
    );
    expect(output).toContain('seeds 3..3: 0 passed, 0 unsafe, 1 without progress');
    expect(exit).toBe(4);
  });

  it('exits with 3 and saves a scenario that reproduces the violation', async () => {
    const files = { 'a.json': { servers: 5, broken: ['voteTwice'] } };
    const { exit, io, output } = await runCliInMemory('check a.json --seeds 2..3 --out found', files);
    expect(exit).toBe(3);
    const saved = io.files.get('found/seed-2.json') ?? '';
    expect(parseScenario(saved)).toMatchObject({ ok: true, value: { seed: 2 } });
    const line = /seed 2\n {2}(VIOLATION .*)\n/.exec(output)?.[1] ?? 'nothing';
    expect((await runCliInMemory('run c.json --until 100s', { 'c.json': saved })).output).toContain(line);
  });

  it('prints JSON', async () => {
    const { output } = await runCliInMemory('check a.json --seeds 1..2 --json', { 'a.json': {} });
    expect(JSON.parse(output)).toEqual({ seeds: [1, 2], faults: true, passed: 2, failures: [] });
  });
});

describe('why', () => {
  const crashes = (at: number, ...servers: string[]) => servers.map((server) => ({ at, do: 'crash', server }));

  it('names the persistent cause and what would fix it', async () => {
    const scenario = { servers: 5, actions: crashes(1000, 'S1', 'S2', 'S3') };
    const { output, exit } = await runCliInMemory('why a.json --at 2s', { 'a.json': scenario });
    expect(output).toMatchSnapshot();
    expect(exit).toBe(0);
  });

  it('answers about a server, an entry and a client, as JSON too', async () => {
    const submit = { at: 1500, do: 'submit', client: 'C1', command: 'set x 1', server: 'leader' };
    const files = { 'a.json': { servers: 3, actions: [...crashes(1000, 'S1', 'S3'), submit] } };
    expect((await runCliInMemory('why a.json --at 900ms --about S1', files)).output).toMatchSnapshot();
    expect((await runCliInMemory('why a.json --at 1600ms --about 1', files)).output).toMatchSnapshot();
    const { output } = await runCliInMemory('why a.json --at 1600ms --about C1 --json', files);
    expect(JSON.parse(output)).toMatchObject({
      waiting: { outcome: 'unknown' },
      cause: { key: 'tooFewRun' },
      repairs: [{ actions: [{ do: 'restart', server: 'S1' }] }, { actions: [{ do: 'restart', server: 'S3' }] }],
    });
    expect((await runCliInMemory('why a.json --about S7', files)).errors).toContain(
      'there is no server, client or entry "S7"',
    );
  });
});

describe('a scenario with stops', () => {
  const stops = [{ at: 4000, text: { en: 'Later' } }];
  const files = { 'a.json': { servers: 3, actions: [{ at: 10, do: 'crash', server: 'leader' }], beats: stops } };

  it('reports ignored actions and unreached stops', async () => {
    const { output, exit } = await runCliInMemory('run a.json --until 1s', files);
    expect(output).toContain(
      `NOT DONE event 1, 10.000 ms: ${fillTemplate(en.eventSentences.ActionIgnored, { action: en.actions.crash.name, reason: en.ignoredReasons.noLeader })}`,
    );
    expect(output).toContain('NOT REACHED the run does not reach stop 1');
    expect(exit).toBe(0);
  });

  it('reports an unreached frame, but no figure that shares the moment of an unreached stop', async () => {
    const frames = [10, 700].map((at) => ({ at, caption: { en: 'A frame' } }));
    const stop = { at: 500, text: { en: 'The end.' } };
    const scene = { raftlight: 1, servers: 3, beats: [stop, { ...stop, figure: { view: 'logs', frames } }] };

    const early = await runCliInMemory('run a.json --until 100ms --json', { 'a.json': scene });
    expect(JSON.parse(early.output)).toMatchObject({ unreachedStops: [1] });

    const { output, exit } = await runCliInMemory('run a.json --until 1s --strict', { 'a.json': scene });
    expect(output).toContain('NOT REACHED the run does not reach frame 2 by stop 2');
    expect(exit).not.toBe(0);
  });

  it('prints its title first', async () => {
    const { output } = await runCliInMemory('run a.json --until 1s', {
      'a.json': { ...files['a.json'], title: 'Mine' },
    });
    expect(output).toMatch(/^Mine\nNOT DONE .*\nNOT REACHED .*\nS1 /);
  });

  it('fails on those problems only with --strict', async () => {
    expect((await runCliInMemory('run a.json --until 1s --strict', files)).exit).toBe(5);
    expect(
      (await runCliInMemory('run a.json --until 5s --strict', { 'a.json': { servers: 3, beats: stops } })).exit,
    ).toBe(0);
  });
});
