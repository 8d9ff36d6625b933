import { describe, expect, test } from 'vitest';
import { DEFAULT_SESSION_RULES, type SessionRules } from '#engine/cluster/sessions.ts';
import { CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import { type Command, NO_OP, type Operation } from '#raft/command.ts';
import { applyCommands } from '../../engine/cluster/apply-command.ts';
import { set } from '../support.ts';
import { CLIENT, type ClusterOptions, manualCluster, TestCluster } from '../test-cluster.ts';

const OTHER = CLIENT_ADDRESS_BASE + 2;
const add = (amount: number): Operation => ({ kind: 'add', key: 'x', amount });
const cas = (expected: string, value: string): Operation => ({ kind: 'cas', key: 'lock', expected, value });

type Switched = NonNullable<ClusterOptions['raft']>;

const once: Switched = { clientRetries: 5, sessions: 'sessions' };
const twice: Switched = { clientRetries: 5 };
const scanning: Switched = { clientRetries: 5, sessions: 'scanLog' };

/** S1 leads from 110 ms on, and no other server starts an election. The client timeout is 100 ms. */
function ledByS1(options: ClusterOptions = {}): TestCluster {
  return new TestCluster({ timeouts: [[100]], election: [20_000, 30_000], clientTimeout: 100, ...options }).until(200);
}

function submit(stage: TestCluster, address: number, operation: Operation, server: number | null = 1): TestCluster {
  return stage.act({ do: 'tell', address, order: { operation, server } });
}

/** S1's responses are lost for a while, so the client retries repeatedly. */
function submitWithLostResponses(stage: TestCluster, operation: Operation): TestCluster {
  if (stage.spec.raft.sessions === 'sessions') submit(stage, CLIENT, set('y', 0)).until(stage.run.nowUs / 1000 + 200);
  const { nowUs } = stage.run;
  stage.act({ do: 'cut', from: 1, to: CLIENT });
  submit(stage, CLIENT, operation);
  return stage
    .until(nowUs / 1000 + 280)
    .act({ do: 'heal', from: 1, to: CLIENT })
    .until(nowUs / 1000 + 1000);
}

function contents(stage: TestCluster, key: string) {
  return [1, 2, 3].map((id) => stage.member(id).machine.contents.get(key));
}

function outcomes(stage: TestCluster) {
  return stage.finished.map(({ outcome, reason, result }) => [
    outcome,
    reason,
    result?.ok === true ? result.value : null,
  ]);
}

/** A command of session 1, the `sequence`-th of its client. */
function stamped(sequence: number, firstUnanswered = sequence, operation = add(1), session = 1): Command {
  return { kind: 'client', operation, stamp: { session, sequence, firstUnanswered } };
}

const register: Command = { kind: 'register' };

describe('a command whose answer is lost', () => {
  test('commandRunsTwice: runs again without sessions, and the client cannot tell', () => {
    const stage = submitWithLostResponses(ledByS1({ raft: twice }), add(1));
    const copies = stage
      .raft(1)
      .log.toArray()
      .filter(({ command }) => command.kind === 'client');
    expect(copies.length).toBeGreaterThan(1);
    expect(contents(stage, 'x')).toEqual([copies.length, copies.length, copies.length]);
    expect(stage.finished).toMatchObject([{ outcome: 'ok', result: { value: copies.length } }]);
    expect(stage.violations).toEqual([]);
  });

  test('commandRunsTwice: makes a client find its own lock taken (Figure 6.2 of the dissertation), and with sessions it has the lock', () => {
    const takes = (raft: Switched): TestCluster => {
      const stage = ledByS1({ raft });
      submit(stage, CLIENT, { kind: 'set', key: 'lock', value: 'free' }).until(400);
      return submitWithLostResponses(stage, cas('free', 'C1'));
    };
    const off = takes(twice);
    expect(off.finished.at(-1)).toMatchObject({ outcome: 'ok', result: { ok: false, error: 'compareFailed' } });
    const on = takes(once);
    expect(on.finished.at(-1)).toMatchObject({ outcome: 'ok', result: { ok: true, value: 'C1' } });
    const scan = takes(scanning);
    expect(scan.finished.at(-1)).toMatchObject({ outcome: 'ok', result: { ok: true, value: 'C1' } });
    for (const stage of [off, on, scan]) expect(contents(stage, 'lock')).toEqual(['C1', 'C1', 'C1']);
  });
});

describe('a session', () => {
  test('sessionRule: is opened by an entry, and its id is the index of that entry', () => {
    const stage = ledByS1({ raft: once, clients: 2 });
    submit(stage, CLIENT, set('x', 1)).until(260);
    expect(stage.finished).toEqual([]);
    stage.until(400);
    submit(stage, OTHER, set('x', 2)).until(600);
    const log = stage
      .raft(3)
      .log.toArray()
      .map(({ command }) => command);
    expect(log).toMatchObject([
      { kind: 'noop' },
      { kind: 'register' },
      { kind: 'client', stamp: { session: 2, sequence: 1, firstUnanswered: 1 } },
      { kind: 'register' },
      { kind: 'client', stamp: { session: 4, sequence: 1 } },
    ]);
    expect(stage.of('SessionGranted').map(({ server, fact }) => [server, fact.session])).toEqual([
      [CLIENT, 2],
      [OTHER, 4],
    ]);
    for (const id of [1, 2, 3]) expect([...stage.member(id).machine.sessions.keys()]).toEqual([2, 4]);
    expect(outcomes(stage)).toEqual([['ok', 'applied', 1]]);
  });

  test('sessionRule: gives copies of a command the answer of the first, and runs it once', () => {
    expect(applyCommands([register, stamped(1), stamped(2), stamped(1, 1), stamped(2, 1), stamped(3)]).results).toEqual(
      [1, 1, 2, 'sessionExpired', 2, 3],
    );
    const { results, machine } = applyCommands([register, stamped(1, 1), stamped(2, 1), stamped(1, 1), stamped(2, 1)]);
    expect(results).toEqual([1, 1, 2, 1, 2]);
    expect(machine.contents.get('x')).toBe(2);
    // A different session counts as a different client.
    expect(applyCommands([register, register, stamped(1), stamped(1, 1, add(1), 2)]).results).toEqual([1, 2, 1, 2]);
    const stage = submitWithLostResponses(ledByS1({ raft: once }), add(1));
    expect(contents(stage, 'x')).toEqual([1, 1, 1]);
    expect(stage.of('CopyFiltered').length).toBeGreaterThan(2);
    expect(stage.finished[1]).toMatchObject({ outcome: 'ok', result: { value: 1 } });
    expect(stage.violations).toEqual([]);
  });

  test('sessionRule: that is not open runs nothing: its client hears that it has expired, and does not know', () => {
    expect(applyCommands([NO_OP, stamped(1), { kind: 'keepAlive', session: 1 }]).results).toEqual([
      null,
      'sessionExpired',
      'sessionExpired',
    ]);
    const stage = ledByS1({ raft: { ...once, sessionLimit: 1 }, clients: 2 });
    submit(stage, CLIENT, add(1)).until(400);
    submit(stage, OTHER, set('y', 1)).until(600);
    submit(stage, CLIENT, add(1)).until(800);
    expect(outcomes(stage)).toEqual([
      ['ok', 'applied', 1],
      ['unknown', 'sessionExpired', null],
    ]);
    expect(contents(stage, 'x')).toEqual([1, 1, 1]);
    // The next command opens a new session.
    submit(stage, CLIENT, add(1)).until(1000);
    expect(stage.finished[2]).toMatchObject({ outcome: 'ok', result: { value: 2 }, session: 7 });
  });

  test('sessionRule: nothing is asked without one: if it cannot be had, what waited for it fails for certain', () => {
    const stage = new TestCluster({
      raft: { ...once, clientRetries: 1 },
      timeouts: [[9000], [9000], [9000]],
      clientTimeout: 100,
    });
    stage.ask(2).until(500);
    expect(outcomes(stage)).toEqual([['failed', 'noSession', null]]);
    expect(stage.of('MessageSent').filter(({ fact }) => fact.envelope.message.type === 'ClientRequest')).toEqual([]);
  });
});

describe('copies of a command', () => {
  /** Two copies in the log of S1 before either is committed. */
  function bothInLog(raft: Switched, brokenRules: NonNullable<ClusterOptions['brokenRules']> = {}): TestCluster {
    const stage = ledByS1({ raft, brokenRules });
    submit(stage, CLIENT, set('y', 1)).until(400);
    stage.partition([1], [2, 3]);
    return submit(stage, CLIENT, add(1)).until(700).heal().until(1500);
  }

  test('duplicateCommandRule: can both be in the log, so they are filtered when they are applied', () => {
    const stage = bothInLog(once);
    const copies = stage
      .raft(2)
      .log.toArray()
      .filter(({ command }) => command.kind === 'client' && command.operation.kind === 'add');
    expect(copies.length).toBeGreaterThan(1);
    expect(contents(stage, 'x')).toEqual([1, 1, 1]);
    expect(stage.finished[1]).toMatchObject({ outcome: 'ok', result: { value: 1 } });
    const [filtered] = stage.of('CopyFiltered');
    expect(filtered?.fact.decision).toMatchObject({
      rule: 'duplicateCommandRule',
      values: { copyAt: 4 },
      outcome: true,
    });
    const mutated = bothInLog(once, { filterWhenProposed: true });
    expect(contents(mutated, 'x')).not.toEqual([1, 1, 1]);
    expect(mutated.broken).toEqual(['exactlyOnce']);
  });

  test('duplicateCommandRule: a leader that scans its log appends a command once, and answers every copy', () => {
    const stage = bothInLog(scanning);
    const inLog = stage
      .raft(2)
      .log.toArray()
      .flatMap(({ command }) => (command.kind === 'client' ? [command.tag] : []));
    expect(inLog).toEqual([
      { client: CLIENT, request: 1 },
      { client: CLIENT, request: 2 },
    ]);
    expect(stage.of('CopyFound')[0]?.fact).toMatchObject({ index: 3, tag: { request: 2 } });
    expect(stage.finished[1]).toMatchObject({ outcome: 'ok', index: 3, result: { value: 1 } });
    const again = submitWithLostResponses(ledByS1({ raft: scanning }), add(1));
    expect(contents(again, 'x')).toEqual([1, 1, 1]);
    expect(again.finished).toMatchObject([{ outcome: 'ok', index: 2, result: { value: 1 } }]);
    expect(again.violations).toEqual([]);
  });

  test('duplicateCommandRule: the scan waits for ever for a copy of an older term that nothing else commits (olderTermEntries); a session does not', () => {
    // S2 holds the command from S1's term and becomes leader. Without a no-op, it appends nothing in its own term.
    const retried = (sessions: 'scanLog' | 'sessions'): TestCluster => {
      const raft = { clientRetries: 5, sessions, noOpOnElection: false } as const;
      const stage = manualCluster({ raft }).elect(1, 2, 3).settle(1, 2, 3);
      stage.ask(1, add(1));
      if (sessions === 'sessions') stage.settle(1, 2, 3, CLIENT).ask(1, add(1));
      stage.deliver(CLIENT, 1).deliver(1, 2, 'AppendEntriesRequest').crash(1).dropAll().elect(2, 3).settle(2, 3);
      for (let tries = 0; tries < 3; tries++) stage.until(stage.run.nowUs / 1000 + 1100).settle(2, 3, CLIENT);
      return stage;
    };
    const scan = retried('scanLog');
    expect(scan.of('CopyFound').length).toBeGreaterThan(0);
    expect(scan.raft(2)).toMatchObject({ role: 'leader', commitIndex: 0 });
    expect(scan.finished).toEqual([]);
    const session = retried('sessions');
    expect(session.finished.at(-1)).toMatchObject({ outcome: 'ok', result: { ok: true, value: 2 } });
    expect(session.member(2).machine.contents.get('x')).toBe(2);
  });
});

describe('several requests in flight', () => {
  test('keptResponses: a session keeps the response to each until its client has it', () => {
    const { machine, results } = applyCommands([
      register,
      stamped(1, 1),
      stamped(3, 1),
      stamped(2, 1),
      stamped(1, 1),
      stamped(3, 3),
    ]);
    expect(results).toEqual([1, 1, 2, 3, 1, 2]);
    const session = machine.sessions.get(1);
    expect(session?.firstKept).toBe(3);
    expect([...(session?.responses ?? [])]).toMatchObject([{ sequence: 3, index: 3 }]);
    expect(applyCommands([register, stamped(2, 2), stamped(1, 1)]).results).toEqual([1, 1, 'sessionExpired']);
    const broken: SessionRules = { ...DEFAULT_SESSION_RULES, keepsResponses: 'last' };
    expect(applyCommands([register, stamped(1, 1), stamped(2, 1), stamped(1, 1)], broken).results).toEqual([
      1, 1, 2, 3,
    ]);
  });

  test('keptResponses: the client sends the lowest request that it has no answer to', () => {
    const stage = ledByS1({ raft: once, clientTimeout: 5000 });
    submit(stage, CLIENT, add(1)).until(400);
    stage.act({ do: 'cut', from: 1, to: CLIENT });
    submit(submit(stage, CLIENT, add(1)), CLIENT, add(1)).until(500);
    stage.act({ do: 'heal', from: 1, to: CLIENT });
    submit(stage, CLIENT, add(1)).until(600);
    const asked = stage.of('MessageSent').flatMap(
      ({
        fact: {
          envelope: { message },
        },
      }) => (message.type === 'ClientRequest' ? [[message.request, message.firstUnanswered]] : []),
    );
    expect(asked).toEqual([
      [1, 1],
      [2, 2],
      [3, 2],
      [4, 2],
    ]);
    const kept = stage.member(2).machine.sessions.get(2)?.responses ?? [];
    expect([...kept].map(({ sequence }) => sequence)).toEqual([2, 3, 4]);
  });

  test('keptResponses: the lowest is the lowest, also when a read past the log was asked before the session was there', () => {
    const stage = ledByS1({ raft: { ...once, reads: 'readIndex' }, clientTimeout: 5000 });
    submit(submit(stage, CLIENT, set('x', 3)), CLIENT, { kind: 'get', key: 'x' }).until(600);
    const asked = stage.of('MessageSent').flatMap(({ fact: { envelope } }) => {
      const { message } = envelope;
      return message.type === 'ClientRequest' && message.session !== undefined ? [message.firstUnanswered] : [];
    });
    expect(asked).toEqual([1]);
    expect(stage.of('OperationFinished').map(({ fact }) => fact.operation.outcome)).toEqual(['ok', 'ok']);
  });

  test('keptResponses: copies of all of them run once', () => {
    const story = (brokenRules: NonNullable<ClusterOptions['brokenRules']>): TestCluster => {
      const stage = ledByS1({ raft: once, brokenRules });
      submit(stage, CLIENT, set('x', 0)).until(400).act({ do: 'cut', from: 1, to: CLIENT });
      submit(submit(stage, CLIENT, add(1)), CLIENT, add(10)).until(650);
      return stage.act({ do: 'heal', from: 1, to: CLIENT }).until(1500);
    };
    const stage = story({});
    expect(contents(stage, 'x')).toEqual([11, 11, 11]);
    const byRequest = [...stage.finished].sort((a, b) => a.request - b.request);
    expect(byRequest.map(({ result }) => result)).toMatchObject([{ value: 0 }, { value: 1 }, { value: 11 }]);
    expect(story({ keepLastResponseOnly: true }).broken).toEqual(['exactlyOnce', 'linearizability']);
  });
});

describe('the end of a session', () => {
  const limit = (sessionLimit: number): SessionRules => ({ ...DEFAULT_SESSION_RULES, sessionLimit });
  const timeout = (sessionTimeoutUs: number): SessionRules => ({ ...DEFAULT_SESSION_RULES, sessionTimeoutUs });
  const at = (leaderUs: number, command: Command): Command => ({ ...command, leaderUs }) as Command;

  test('sessionExpiryRule: when there are too many, the one goes that was used least recently', () => {
    const commands = [register, register, stamped(1), register];
    expect([...applyCommands(commands, limit(2)).machine.sessions.keys()]).toEqual([1, 4]);
    expect([...applyCommands([register, register, register], limit(2)).machine.sessions.keys()]).toEqual([2, 3]);
    expect([
      ...applyCommands(
        [register, register, { kind: 'keepAlive', session: 1 }, register],
        limit(2),
      ).machine.sessions.keys(),
    ]).toEqual([1, 4]);
    expect(applyCommands(commands, limit(3)).machine.sessions.size).toBe(3);
    expect(applyCommands(commands).machine.sessions.size).toBe(3);
  });

  test('sessionExpiryRule: by time: the time of leaders in the entries, which never goes back', () => {
    const idle = [at(100, register), at(1100, register), at(1101, register)];
    expect([...applyCommands(idle, timeout(1000)).machine.sessions.keys()]).toEqual([2, 3]);
    expect([...applyCommands(idle.slice(0, 2), timeout(1000)).machine.sessions.keys()]).toEqual([1, 2]);
    const kept = [
      at(100, register),
      at(900, { kind: 'keepAlive', session: 1 }),
      at(1500, stamped(1)),
      at(2400, register),
    ];
    expect([...applyCommands(kept, timeout(1000)).machine.sessions.keys()]).toEqual([1, 4]);
    // A new leader whose clock is behind.
    const behind = applyCommands(
      [at(5000, register), at(100, register), at(5900, register), at(5950, register)],
      timeout(1000),
    );
    expect(behind.machine).toMatchObject({ leaderUs: 5950 });
    expect([...behind.machine.sessions.keys()]).toEqual([1, 2, 3, 4]);
    expect(applyCommands(idle).machine.sessions.size).toBe(3);
  });

  /** C1 is cut off for longer than a session lives, while C2 goes on; then S3 starts again and applies the whole log. */
  function idle(brokenRules: NonNullable<ClusterOptions['brokenRules']> = {}): TestCluster {
    const stage = ledByS1({ raft: { ...once, sessionTimeoutMs: 500 }, clients: 2, brokenRules });
    submit(submit(stage, CLIENT, add(1)), OTHER, add(1)).until(400);
    for (const id of [1, 2, 3]) stage.act({ do: 'cut', from: CLIENT, to: id });
    return stage.until(1200).reboot(3).until(1500);
  }

  test('sessionExpiryRule: all servers expire the same sessions at the same index, in replay too; an idle client keeps its own alive', () => {
    const stage = idle();
    const [, kept] = stage.of('SessionGranted');
    for (const id of [1, 2, 3]) expect([...stage.member(id).machine.sessions.keys()]).toEqual([kept?.fact.session]);
    expect(new Set(stage.of('SessionExpired').map(({ server }) => server))).toEqual(new Set([1, 2, 3]));
    expect(stage.of('SessionExpired')[0]?.fact.decision).toMatchObject({ rule: 'sessionExpiryRule', outcome: true });
    expect(
      stage
        .raft(1)
        .log.toArray()
        .some(({ command }) => command.kind === 'keepAlive'),
    ).toBe(true);
    expect(stage.violations).toEqual([]);
    expect(idle({ expireByLocalClock: true }).broken).toEqual(['exactlyOnce']);
  });
});

describe('exactlyOnce', () => {
  /** S1 takes a snapshot while its client waits for an answer that was lost. */
  function compacted(raft: Switched): TestCluster {
    const stage = ledByS1({ raft });
    submit(stage, CLIENT, set('y', 1)).until(400).act({ do: 'cut', from: 1, to: CLIENT });
    submit(stage, CLIENT, add(1)).until(480);
    stage.act({ do: 'tell', address: 1, order: { type: 'TakeSnapshot' } }, { do: 'heal', from: 1, to: CLIENT });
    return stage.until(1000);
  }

  test('exactlyOnce: a command runs once, also when it comes again after a snapshot that took the session along', () => {
    const stage = compacted(once);
    expect(stage.of('SnapshotTaken')).toHaveLength(1);
    expect(contents(stage, 'x')).toEqual([1, 1, 1]);
    expect(stage.broken).toEqual([]);
  });

  test('exactlyOnce: a scan of the log does not find what was compacted, and the command runs twice', () => {
    const stage = compacted(scanning);
    expect(contents(stage, 'x')).toEqual([2, 2, 2]);
    expect(stage.broken).toEqual(['exactlyOnce', 'linearizability']);
    expect(submitWithLostResponses(ledByS1({ raft: scanning }), add(1)).broken).toEqual([]);
  });
});
