import { describe, expect, it } from 'vitest';
import { en } from '../../english.ts';
import { TOO_MANY_ORDERS } from '../../scenario/too-many-orders.ts';
import { runCliInMemory } from './memory-io.ts';

describe('a client whose redirect the network duplicates', () => {
  const scenario = {
    raft: { noOpOnElection: true },
    network: { latencyMs: 10, links: [{ from: 'S3', to: 'C1', duplicatePercent: 100 }] },
    timers: { scriptMs: { S1: [100] } },
    actions: [{ at: 400, do: 'submit', client: 'C1', command: 'add visits 5', server: 'S3' }],
  };

  it('sends its command to the leader once', async () => {
    const { output } = await runCliInMemory('run a.json --until 1s --state', { 'a.json': scenario });
    expect(output.match(/kv .*/g)).toEqual(['kv visits=5', 'kv visits=5', 'kv visits=5']);
  });
});

describe('a manually stepped run in which no time passes', () => {
  const deliver = (...messages: string[]) => messages.map((message) => ({ do: 'deliver', message }));
  const submit = (client: string, command: string, server: string) => ({ do: 'submit', client, command, server });
  const electS1 = [
    { do: 'fireTimer', server: 'S1', timer: 'election' },
    ...deliver('S1>S2#1', 'S2>S1#1', 'S1>S2#2', 'S2>S1#2'),
  ];
  const write = [submit('C1', 'set door 1', 'S1'), ...deliver('C1>S1#1', 'S1>S2#3', 'S2>S1#3')];
  const acknowledge = deliver('S1>C1#1');
  const ask = [submit('C2', 'get door', 'S2')];
  // S2 receives the index that it must apply, and responds without applying it.
  const answer = deliver('C2>S2#1', 'S2>S1#4', 'S1>S3#1', 'S1>S3#2', 'S3>S1#2', 'S1>S2#5', 'S2>C2#1');
  const play = (...actions: object[]) =>
    runCliInMemory('run a.json --until 1ms --strict', {
      'a.json': {
        clients: 2,
        raft: { noOpOnElection: true, reads: 'readIndex' },
        broken: ['readBeforeApplied', 'answerBeforeRound'],
        timers: { frozen: true },
        holdMessages: true,
        actions: actions.map((action, afterStep) => ({ afterStep, ...action })),
      },
    });

  it('violates Linearizability with a stale read that was requested after the write was acknowledged', async () => {
    const { output, exit } = await play(...electS1, ...write, ...acknowledge, ...ask, ...answer);
    expect(output).toMatch(/^VIOLATION .*Linearizability.*C2 asked just after C1 had got its answer/m);
    expect(exit).toBe(3);
  });

  it('violates nothing if the same read was requested one event earlier', async () => {
    const { output, exit } = await play(...electS1, ...write, ...ask, ...acknowledge, ...answer);
    expect([exit, output]).toEqual([0, expect.stringContaining(' 0.000 ms')]);
  });
});

describe('the state of a small protocol', () => {
  it('is printed by --state in the wording of the page', async () => {
    const { output } = await runCliInMemory('run scene:bully --until 5s --state');
    expect(output).toMatch(/^S\d.* coordinator\n {2}coordinator: S\d$/m);
  });

  it('is printed by --json with the full state of each process', async () => {
    const { output } = await runCliInMemory('run scene:paxos --until 5s --json');
    const processes = [1, 2, 3].map((id) => ({ id: `S${id}`, remembers: { chosen: 'x=1' } }));
    expect(JSON.parse(output)).toMatchObject({ servers: [], processes });
  });
});

describe('a run whose requests have too many orders to try', () => {
  const files = { 'a.json': TOO_MANY_ORDERS };

  it.each(['run a.json --until 2s', 'check a.json --seeds 1 --no-faults'])('is flagged by "%s"', async (command) => {
    const { output, exit } = await runCliInMemory(command, files);
    expect(output).toContain(en.narration.uncheckedWhy);
    expect(exit).toBe(0);
  });

  it('is not flagged while the search can decide', async () => {
    const { output } = await runCliInMemory('run a.json --until 1590ms', files);
    expect(output).toContain('stateHash');
    expect(output).not.toContain(en.narration.uncheckedWhy);
  });

  it('lists the unchecked answer in its JSON', async () => {
    const { output } = await runCliInMemory('run a.json --until 2s --json', files);
    expect(JSON.parse(output)).toMatchObject({ violations: [], uncheckedAnswers: [expect.any(Number)] });
  });
});

it('says who leads, what the logs hold and whether the run was safe', async () => {
  const { output } = await runCliInMemory('run #/run?servers=3&do=set-x-1@400ms,crash-S3@600ms --until 700ms');

  expect(output).toMatch(/^S\d leader, term 1, commitIndex 1, log 1:1 set x 1$/m);
  expect(output).toMatch(/^S3 down, term 1, /m);
  expect(output).toContain('No safety rule was violated.');
});
