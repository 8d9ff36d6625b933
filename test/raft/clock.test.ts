import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { ELECTION_TIMER } from '#engine/cluster/types.ts';
import {
  clockAtRate,
  clockWithRate,
  localToVirtualTime,
  NOMINAL_CLOCK_RATE_PPM,
  readClockAt,
} from '#engine/simulation/clock.ts';
import type { Leader } from '#raft/server.ts';
import { hashInternalState } from '../engine/cluster/internal-hash.ts';
import {
  atTime,
  getRecordedInputs,
  orderAction,
  persistEffect,
  runToyScript,
  sendEffect,
  setTimerEffect,
  type ToyScript,
} from '../engine/simulation/toy.ts';
import { ledWithX } from './extensions/reads-support.ts';
import { type ClusterOptions, ledByS1, TestCluster } from './test-cluster.ts';

const FAST = 1_250_000;
const SLOW = 800_000;
/** S1 times out after 100 ms by its clock; the others wait. Nobody can be reached, so that nothing else happens. */
const alone: ClusterOptions = { timeouts: [[100, 100, 100, 100], [9000], [9000]], latency: [5000, 5000] };

/** Returns the times in ms at which a server's election timer fired. */
function firings(stage: TestCluster, server: number): number[] {
  return stage
    .of('TimerFired')
    .filter((event) => event.server === server && event.fact.timer === ELECTION_TIMER)
    .map((event) => event.atUs / 1000);
}

const setClock = (server: number, ratePpm: number) => ({ do: 'setClock', server, ratePpm }) as const;

describe('clocks', () => {
  test('localClocks: a fast clock makes a timer fire early, and a slow one late', () => {
    expect(firings(new TestCluster(alone).until(250), 1)).toEqual([100, 200]);
    expect(firings(new TestCluster({ ...alone, clocks: [FAST] }).until(250), 1)).toEqual([80, 160, 240]);
    expect(firings(new TestCluster({ ...alone, clocks: [SLOW] }).until(250), 1)).toEqual([125, 250]);
    const [set] = new TestCluster({ ...alone, clocks: [SLOW] }).of('TimerSet');
    expect(set).toMatchObject({ server: 1, fact: { dueAtUs: 125_000, delayUs: 100_000 } });
  });

  test('localClocks: every input carries the local time of its host', () => {
    const script: ToyScript = [
      [atTime(0), setClock(1, 2_000_000)],
      [atTime(10), orderAction(2, sendEffect(1, 'hello'))],
      [atTime(30), orderAction(1, setTimerEffect(0, 20))],
      [atTime(50), orderAction(1, persistEffect)],
      [atTime(60), { do: 'crash', server: 1 }],
      [atTime(65), { do: 'restart', server: 1 }],
    ];
    const diary = ['40 S2 hello', '80 timer 0'];
    expect(getRecordedInputs(runToyScript(script), 1)).toEqual([...diary, '130 Started']);
    expect(getRecordedInputs(runToyScript(script.slice(0, 4)), 1)).toEqual([...diary, '100 written 2']);
    expect(getRecordedInputs(runToyScript(script.slice(0, 4), { writeUs: [5, 5] }), 1)).toEqual([
      ...diary,
      '110 written 2',
    ]);
  });

  test('localClocks: a leader records contacts, rounds and transfers in local time', () => {
    const local = (us: number): number => Math.floor(us * 1.01);
    const stage = ledWithX({
      raft: { checkQuorum: true, leadershipTransfer: true, reads: 'lease', stickiness: true },
      clocks: [1_010_000],
    });
    const leads = stage.raft(1) as Leader;
    const last = (type: 'MessageReceived' | 'TimerFired') =>
      stage.events.filter(({ fact, server }) => fact.type === type && server === 1).at(-1)?.atUs ?? 0;
    expect(Math.max(...leads.heardUs)).toBe(local(last('MessageReceived')));
    expect(leads.rounds.startedUs).toBe(local(last('TimerFired')));
    stage.crash(2).transfer(1, 2);
    expect((stage.raft(1) as Leader).transfer).toMatchObject({ startedUs: 404_000 });
  });

  test('localClocks: changing the rate keeps the reading, and reschedules running timers', () => {
    const stage = new TestCluster(alone).until(50).act(setClock(1, SLOW)).until(200);
    // 50 ms are left of 100, and take 62.5.
    expect(firings(stage, 1)).toEqual([112.5]);
    expect(stage.of('ClockSet')).toMatchObject([{ server: 1, atUs: 50_000, fact: { ratePpm: SLOW } }]);
    expect(readClockAt(stage.run.host(1).clock, 112_500)).toBe(100_000);
    const back = new TestCluster(alone)
      .until(50)
      .act(setClock(1, SLOW))
      .until(75)
      .act(setClock(1, NOMINAL_CLOCK_RATE_PPM));
    expect(firings(back.until(200), 1)).toEqual([105]);
    expect(stage.act(setClock(1, SLOW)).of('ActionIgnored')).toMatchObject([{ server: 1 }]);
  });

  test('localClocks: a frozen timer keeps its remaining local time, and a paused server’s timers keep running', () => {
    const freeze = { do: 'freezeTimer', server: 1, timer: ELECTION_TIMER } as const;
    const thaw = { do: 'unfreezeTimer', server: 1, timer: ELECTION_TIMER } as const;
    const slow = { ...alone, clocks: [SLOW] };
    // At 25 ms the clock reads 20, so 80 are left, which take 100.
    expect(firings(new TestCluster(slow).until(25).act(freeze).until(300).act(thaw).until(450), 1)).toEqual([400]);
    const changed = new TestCluster(slow).until(25).act(freeze).until(200).act(setClock(1, FAST)).until(300).act(thaw);
    expect(firings(changed.until(400), 1)).toEqual([364]);
    const paused = new TestCluster(alone).until(50).act({ do: 'pause', server: 1 }, setClock(1, SLOW)).until(60);
    expect(firings(paused.act({ do: 'resume', server: 1 }).until(200), 1)).toEqual([112.5]);
  });

  test('localClocks: a clock keeps running during a crash, and does not affect the latency of a write', () => {
    const stage = new TestCluster({ ...alone, clocks: [FAST] }).crash(1).until(1000).restart(1).until(1200);
    expect(firings(stage, 1)).toEqual([1080, 1160]);
    expect(readClockAt(stage.run.host(1).clock, 1_000_000)).toBe(1_250_000);
    const down = new TestCluster(alone).crash(1).act(setClock(1, FAST)).until(100).restart(1).until(200);
    expect(firings(down, 1)).toEqual([180]);
    const written = new TestCluster({ ...alone, clocks: [FAST], write: [7, 7] }).until(100).of('WriteStarted');
    expect(written.map(({ atUs, fact }) => fact.dueAtUs - atUs)).toEqual([7000]);
  });

  test('localClocks: readings are monotonic safe integers, and a timer is due at the first that reaches it', async () => {
    const rate = fc.integer({ min: 100_000, max: 10_000_000 });
    const time = fc.integer({ min: 0, max: 2_000_000_000_000 });
    const changes = fc.array(fc.tuple(fc.integer({ min: 0, max: 1_000_000_000_000 }), rate), { maxLength: 3 });
    await fc.assert(
      fc.property(rate, changes, time, time, (first, later, a, b) => {
        let clock = clockAtRate(first);
        let nowUs = 0;
        for (const [pauseUs, ratePpm] of later) {
          nowUs += pauseUs;
          const before = readClockAt(clock, nowUs);
          clock = clockWithRate(clock, nowUs, ratePpm);
          expect(readClockAt(clock, nowUs)).toBe(before);
        }
        const reading = readClockAt(clock, nowUs + a);
        expect(Number.isSafeInteger(reading)).toBe(true);
        expect(readClockAt(clock, nowUs + a + 1)).toBeGreaterThanOrEqual(reading);
        const due = localToVirtualTime(clock, reading + b);
        expect(Number.isSafeInteger(due)).toBe(true);
        expect(readClockAt(clock, due)).toBeGreaterThanOrEqual(reading + b);
        if (b > 0) expect(readClockAt(clock, due - 1)).toBeLessThan(reading + b);
      }),
      { seed: 59, numRuns: 2000 },
    );
    // The result is exact, where a floating-point product would not be.
    const exact = BigInt(1_999_999_999_999) * BigInt(1_234_567);
    expect(BigInt(readClockAt(clockAtRate(1_234_567), 1_999_999_999_999))).toBe(exact / 1_000_000n);
  });

  test('localClocks: the state hash includes a clock only if it drifts or has drifted', () => {
    const world = (clocks?: readonly number[]) => new TestCluster({ ...alone, ...(clocks && { clocks }) }).run.world();
    const plain = world();
    expect(stateHash(world([NOMINAL_CLOCK_RATE_PPM]))).toBe(stateHash(plain));
    expect(hashInternalState(world([NOMINAL_CLOCK_RATE_PPM]))).toBe(hashInternalState(plain));
    const off = { ...plain, hosts: plain.hosts.map((host) => ({ ...host, clock: clockAtRate(SLOW) })) };
    expect(stateHash(off)).not.toBe(stateHash(plain));
    // A clock that returns to the nominal rate before it has drifted counts as never changed.
    const stage = new TestCluster(alone).until(50);
    const there = stage.act(setClock(1, SLOW), setClock(1, NOMINAL_CLOCK_RATE_PPM)).run.world();
    expect(there.hosts[0]?.clock).toBeNull();
    // Time that the clock has already lost is not made up.
    const late = new TestCluster(alone)
      .act(setClock(1, SLOW))
      .until(50)
      .act(setClock(1, NOMINAL_CLOCK_RATE_PPM))
      .run.world();
    expect(late.hosts[0]?.clock).toMatchObject({ ratePpm: NOMINAL_CLOCK_RATE_PPM });
    expect(readClockAt(late.hosts[0]?.clock ?? null, 50_000)).toBe(40_000);
  });
});

describe.each([-60_000_000, 60_000_000])('localClocks: a clock that jumps by %i µs changes no timeout', (jumpUs) => {
  const jump = (server: number) => ({ do: 'setClock', server, jumpUs }) as const;

  test('CheckQuorum deposes a leader one election timeout after its last contact', () => {
    const steppedDownAt = (stage: TestCluster) => stage.partition([1], [2, 3]).until(1000).depositions[0]?.atUs;
    const options = { raft: { checkQuorum: true } };

    expect(steppedDownAt(ledByS1(options).act(jump(1)))).toBe(steppedDownAt(ledByS1(options)));
  });

  test('stickiness ends one election timeout after the leader was heard', () => {
    const stage = ledByS1({ raft: { stickiness: true } })
      .act(jump(3))
      .crash(1);

    expect(stage.timeOut(2).until(450).raft(3).currentTerm).toBe(1);
    expect(stage.until(540).timeOut(2).until(560).leaders).toEqual([2]);
  });

  test('a transfer and a catch-up are given up after one election timeout', () => {
    const raft = { leadershipTransfer: true, membership: 'single', catchUpRounds: 1 } as const;
    const stage = ledByS1({ raft, servers: 4, configuration: [1, 2, 3] })
      .crash(3)
      .crash(4);
    stage.change(1, { kind: 'addServer', server: 4 }).transfer(1, 3).act(jump(1)).until(1000);

    expect(stage.of('TransferAborted')).toMatchObject([{ atUs: 570_000 }]);
    expect(stage.of('ChangeAnswered')).toMatchObject([{ atUs: 570_000, fact: { status: 'TIMEOUT' } }]);
  });
});

describe('frozenServer: a timer that has run out during a pause is not lost', () => {
  const overdue = () => new TestCluster({ servers: 1, timeouts: [[150]] }).act({ do: 'pause', server: 1 }).until(900);
  const timer = { server: 1, timer: ELECTION_TIMER };

  test('if it is frozen before it can fire', () => {
    const stage = overdue().act({ do: 'resume', server: 1 }, { do: 'freezeTimer', ...timer });

    expect(stage.act({ do: 'unfreezeTimer', ...timer }).until(901).leaders).toEqual([1]);
  });

  test('if the clock is slowed down', () => {
    const stage = overdue().act({ do: 'setClock', server: 1, ratePpm: 500_000 }, { do: 'resume', server: 1 });

    expect(stage.until(901).leaders).toEqual([1]);
  });
});
