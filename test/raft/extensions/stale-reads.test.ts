import { describe, expect, test } from 'vitest';
import { at } from '#base/assert.ts';
import { formatOperation } from '#engine/cluster/command-text.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { buildClientHistory } from '#engine/safety/history.ts';
import { checkLinearizable } from '#engine/safety/linearizability.ts';
import type { ReadMode } from '#raft/command.ts';
import { describeViolationFinding } from '#texts/describe/violations.ts';
import { en } from '../../english.ts';
import { set } from '../support.ts';
import { CLIENT, type ClusterOptions, ledByS1, type TestCluster } from '../test-cluster.ts';
import { deposedS1, ledWithX, manualWithX, readOutcomes } from './reads-support.ts';

/** Returns the linearizability verdict on everything that the client saw, including permitted stale reads. */
function verdictOn(stage: TestCluster) {
  const { state } = stage.run.host(CLIENT);
  if (state.kind !== 'client') throw new Error('there is no client');
  return checkLinearizable(buildClientHistory([state]));
}

/** S1 led and was cut off; S2 leads, and x is 9 there. x is read at S1, and the network heals later. */
function atDeposed(read: ReadMode, options: ClusterOptions = {}): TestCluster {
  return deposedS1(options).read(1, read).until(1700).heal().until(4000);
}

const LEASES: ClusterOptions = { raft: { reads: 'lease', stickiness: true } };

describe('a read at a deposed leader', () => {
  test('localRead: the naive local read is not linearizable', () => {
    const stage = atDeposed('local');
    expect(readOutcomes(stage)).toContainEqual(['ok', 3, 'local']);
    expect(verdictOn(stage)).toMatchObject({ verdict: 'violated', key: 'x' });
    // A local read is not guaranteed to be fresh, so nothing is violated.
    expect(stage.broken).toEqual([]);
    expect(verdictOn(ledWithX().read(3, 'local').until(600))).toMatchObject({ verdict: 'linearizable' });
  });

  test.each<readonly [ReadMode, ClusterOptions]>([
    ['log', {}],
    ['readIndex', {}],
    ['lease', LEASES],
  ])('readByLog, readIndexRule, leaseRule: by %s it is', (read, options) => {
    const stage = atDeposed(read, options);
    expect(readOutcomes(stage)).not.toContainEqual(['ok', 3, read]);
    expect(verdictOn(stage)).toMatchObject({ verdict: 'linearizable' });
    expect(stage.broken).toEqual([]);
  });

  test('a violation says so if there were too many orders to try', () => {
    const stage = deposedS1({ brokenRules: { answerBeforeRound: true }, clientTimeout: 9000 });
    for (let bit = 4; bit < 20; bit++) stage.command(1, { kind: 'add', key: 'x', amount: 2 ** bit });
    stage.read(1, 'readIndex').until(1700);

    expect(stage.violations).toMatchObject([{ invariant: 'linearizability', isSearchIncomplete: true }]);
    expect(describeViolationFinding(at(stage.violations, 0), formatAddress, en)).toContain(
      en.findings.searchIncomplete,
    );
  });

  test('readIndexRule: an answer before the round breaks the guarantee, at that answer and with both operations', () => {
    const stage = atDeposed('readIndex', { brokenRules: { answerBeforeRound: true } });
    const read = stage.finished.find(({ read }) => read === 'readIndex');
    const write = stage.finished.find(({ operation }) => formatOperation(operation) === 'set x 9');
    expect(read?.result).toEqual({ ok: true, value: 3 });
    const values = {
      ...{ client: CLIENT, operation: 'get x', answer: 3 },
      ...{ askedAtUs: read?.startedAtUs, answeredAtUs: read?.finishedAtUs },
      ...{ otherClient: CLIENT, otherOperation: 'set x 9', otherAnswer: 9, otherAnsweredAtUs: write?.finishedAtUs },
    };
    expect(stage.violations).toEqual([
      {
        invariant: 'linearizability',
        step: expect.any(Number) as unknown,
        otherStep: expect.any(Number) as unknown,
        atUs: read?.finishedAtUs,
        servers: [1],
        values,
      },
    ]);
  });

  test.each<readonly [string, ClusterOptions]>([
    ['a client that asks again', { raft: { clientRetries: 1 } }],
    ['a client that asks again in a session', { raft: { clientRetries: 1, sessions: 'sessions' } }],
    ['a network that doubles messages', { duplicatePpm: 1 }],
  ])('readIndexRule: it does so too with %s', (_, options) => {
    expect(atDeposed('readIndex', { ...options, brokenRules: { answerBeforeRound: true } }).broken).toEqual([
      'linearizability',
    ]);
  });

  test('localRead, leaseRule: an old value that the settings allow breaks nothing, and is told', () => {
    const allowed = (stage: TestCluster) =>
      stage.staleReads.map(({ allowedBy, values }) => [allowedBy, values['answer']]);
    expect(allowed(atDeposed('local'))).toEqual([['localRead', 3]]);
    expect(allowed(ledWithX().read(3, 'local').until(600))).toEqual([]);
    // S1's clock nearly stops, so its lease seems to run on and on.
    const slowClock = { place: { atUs: 350_000 }, action: { do: 'setClock', server: 1, ratePpm: 100_000 } } as const;
    const slow = atDeposed('lease', { ...LEASES, actions: [slowClock] });
    expect(allowed(slow)).toEqual([['leaseByWrongClocks', 3]]);
    expect(slow.violations).toEqual([]);
  });
});

describe('commandRunsTwice', () => {
  test('a command that ran twice breaks nothing where nobody has promised that it runs once', () => {
    const often: ClusterOptions = { duplicatePpm: 1_000_000 };
    const stage = ledWithX(often)
      .ask(1, { kind: 'add', key: 'x', amount: 1 })
      .until(600)
      .read(1, 'readIndex')
      .until(800);
    expect(readOutcomes(stage)).toContainEqual(['ok', 5, 'readIndex']);
    expect(stage.violations).toEqual([]);
  });
});

test('readIndexRule: the rejection of a request from an older term confirms no round of the present one', () => {
  const stage = manualWithX({ raft: { reads: 'readIndex' } });
  const readAndSettle = () => stage.read(1).settle(1, 2, 3, CLIENT);
  readAndSettle();
  readAndSettle();
  stage.heartbeat(1).drop(1, 3);
  const late = at(stage.between(1, 2), 0);
  expect(late.message).toMatchObject({ term: 1, round: 2 });

  // S1 wins term 2 and begins its first round, with S3 alone.
  stage.reboot(1).elect(1, 3).settle(1, 3);
  for (const message of stage.between(1, 2).slice(1).reverse()) stage.act({ do: 'deliver', message });
  stage.read(1).deliver(CLIENT, 1).act({ do: 'deliver', message: late }).settle(1, 2, 3, CLIENT);

  stage.partition([1], [2, 3]).elect(2, 3).command(2, set('x', 9)).settle(2, 3, CLIENT);
  const answered = stage.finished.length;
  stage.read(1).settle(1, CLIENT);

  expect(stage.broken).toEqual([]);
  expect(stage.finished).toHaveLength(answered);
});

test('a stale read is reported long after an earlier one that another order explained', () => {
  const raft = { reads: 'readIndex' } as const;
  const stage = ledByS1({ raft, clients: 2, brokenRules: { answerBeforeRound: true } });
  const replaceLeader = (old: number, next: number) => stage.partition([old], [next, 3]).timeOut(next);
  const readAt = (server: number) =>
    stage.act({ do: 'tell', address: CLIENT + 1, order: { operation: { kind: 'get', key: 'x' }, server } });

  // The answer to x=1 is late, so x=1 may be ordered after x=2, and reading it is harmless.
  stage.ask(1, set('x', 1)).until(435);
  stage.act({ do: 'delay', message: at(stage.between(1, CLIENT), 0), byUs: 100_000 });
  replaceLeader(1, 2).until(470).ask(2, set('x', 2)).until(560);
  readAt(1).until(600).heal();
  expect(stage.broken).toEqual([]);

  for (let ms = 700; ms < 6000; ms += 25) stage.until(ms).ask(2, set('x', 3));
  stage.until(6100);
  replaceLeader(2, 1).until(6150).ask(1, set('x', 4)).until(6200);
  readAt(2).until(6250);

  expect(stage.broken).toEqual(['linearizability']);
});

describe('leaseRule: the settings get the blame for a stale read', () => {
  const listExcuses = (stage: TestCluster) => stage.staleReads.map(({ allowedBy }) => allowedBy);

  const PATIENT = [[100], [9000], new Array<number>(20).fill(9000)];

  /** S3 has lost contact, so S2 needs only its own consent to replace S1 during the lease. */
  function leasedToS1(): TestCluster {
    const stage = ledWithX({ ...LEASES, timeouts: PATIENT }).partition([1, 2], [3]);
    return stage.until(600).partition([1], [2, 3]);
  }

  test('for as long as the leader’s clock was set back', () => {
    const stage = leasedToS1();
    stage.act({ do: 'setClock', server: 1, jumpUs: -5_000_000 });
    stage.until(3000).ask(2, set('x', 9));
    stage.until(3100).read(1).until(3200);

    expect(listExcuses(stage)).toEqual(['leaseByWrongClocks']);
    expect(stage.violations).toEqual([]);
  });

  test('for longer if that clock is then slowed within the allowed drift', () => {
    const stage = leasedToS1();
    stage.act({ do: 'setClock', server: 1, jumpUs: -5_000_000 }, { do: 'setClock', server: 1, ratePpm: 920_000 });
    stage.until(3000).ask(2, set('x', 9));
    stage.until(5900).read(1).until(6000);

    expect(listExcuses(stage)).toEqual(['leaseByWrongClocks']);
    expect(stage.violations).toEqual([]);
  });

  test('if an election timer is fired early', () => {
    const stage = leasedToS1().timeOut(2).until(625);
    stage.ask(2, set('x', 9)).until(670).read(1).until(700);

    expect(listExcuses(stage)).toEqual(['leaseWithEarlyElection']);
    expect(stage.violations).toEqual([]);
  });

  test('if stickiness was off for a moment', () => {
    const setStickiness = (stickiness: boolean) =>
      ({ do: 'setSwitches', server: 2, switches: { stickiness } }) as const;
    const stage = leasedToS1().act(setStickiness(false)).timeOut(3).until(615);
    stage.act(setStickiness(true)).until(625).ask(3, set('x', 9)).until(670).read(1).until(700);

    expect(listExcuses(stage)).toEqual(['leaseWithoutStickiness']);
    expect(stage.violations).toEqual([]);
  });
});
