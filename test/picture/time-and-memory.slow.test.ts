import { assert, expect, it } from 'vitest';
import { findRaftState } from '#engine/cluster/hosts.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { createFigureInput } from '#picture/figure-input.ts';
import { drawLogs } from '#picture/logs/logs.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { listCalls } from '#story/commands/outcome.ts';
import { findTrail } from '#story/trail.ts';
import { en } from '#texts/en/index.ts';
import { listServerPeriods, type Period } from '#timeline/history/periods.ts';
import { findSessionHistory } from '#timeline/history/session-history.ts';
import { Timeline } from '#timeline/timeline.ts';
import { firstSeed, sampleSize } from '../level.ts';

/** Holds the bars, the sessions and the trail of random runs against their traces. */

const DURATION_MS = 4000;
/** The state is compared with the trace at every so many steps. */
const STRIDE = 37;

function createScenario(seed: number): Scenario {
  let state = seed * 7919;
  const draw = (count: number): number => {
    state = (state * 48271) % 2147483647;
    return state % count;
  };
  const servers = 3 + 2 * (seed % 2);
  const names = Array.from({ length: servers }, (_, index) => `S${index + 1}`);

  const actions: object[] = [];
  for (let at = 300; at < DURATION_MS; at += 10 + draw(50))
    actions.push({ at, do: 'submit', client: `C${1 + draw(3)}`, command: draw(2) === 0 ? 'get x' : 'add x 1' });
  for (let at = 400; at < DURATION_MS; at += 50 + draw(200)) {
    const server = names[draw(servers)];
    const faults = [
      [
        { at, do: 'crash', server },
        { at: at + 20 + draw(200), do: 'restart', server },
      ],
      [
        { at, do: 'pause', server },
        { at: at + 20 + draw(100), do: 'resume', server },
      ],
      [
        { at, do: 'partition', groups: [[server], names.filter((name) => name !== server)] },
        { at: at + 350, do: 'healAll' },
      ],
      [{ at, do: 'fireTimer', server, timer: 'election' }],
      [{ at, do: 'setClock', server, ratePpm: 600_000 + draw(900_000) }],
      [{ at, do: 'transfer', server: 'leader', to: server }],
    ];
    actions.push(...(faults[draw(faults.length)] ?? []));
  }

  const scenario = parseScenario({
    raftlight: 1,
    seed,
    servers,
    clients: 3,
    raft: {
      reads: 'lease',
      stickiness: true,
      clockDriftPercent: 20,
      noOpOnElection: true,
      leadershipTransfer: true,
      sessions: 'sessions',
      sessionLimit: seed % 3 === 0 ? 2 : 0,
      clientRetries: 4,
      clientTimeoutMs: 70,
    },
    clocks: { S2: { ratePpm: 700_000 + draw(700_000) } },
    disks: { writeMs: [1, 12] },
    actions,
  });
  assert(scenario.ok);
  return scenario.value;
}

const RUNS = Array.from({ length: sampleSize(3, 36) }, (_, index) => {
  const scenario = createScenario(firstSeed() + index);
  const timeline = Timeline.of(scenarioToSpec(scenario));
  timeline.extendTo({ atUs: DURATION_MS * 1000 });
  const events: TraceEvent[] = [];
  timeline.visitEvents(1, timeline.steps, (_step, some) => events.push(...some));
  return { scenario, timeline, events };
});

function isInside(timeline: Timeline, kind: Period['kind'], { server, atUs }: TraceEvent, step: number): boolean {
  return listServerPeriods(timeline, 0, step).periods.some(
    (bar) => bar.kind === kind && bar.address === server && bar.fromUs <= atUs && atUs < bar.untilUs,
  );
}

function listSampledSteps({ steps }: Timeline): number[] {
  return Array.from({ length: Math.floor(steps / STRIDE) }, (_, index) => (index + 1) * STRIDE);
}

it('has a lease bar exactly where a leader with a commit of its term serves a read from its lease', () => {
  const outcomes = new Set<boolean>();
  for (const { timeline, events } of RUNS) {
    for (const event of events) {
      const { fact, step } = event;
      if (['Crashed', 'TransferStarted', 'RoleChanged'].includes(fact.type))
        expect(isInside(timeline, 'lease', event, step)).toBe(false);
      if (fact.type !== 'LeaseChecked' || fact.decision.rule !== 'leaseRule') continue;

      const { outcome, values } = fact.decision;
      if (values.termAtCommitIndex !== values.currentTerm) continue;
      expect(isInside(timeline, 'lease', event, step - 1)).toBe(outcome);
      outcomes.add(outcome);
    }
  }
  expect(outcomes.size).toBe(2);
});

it('has a promise bar exactly where a vote request is ignored, unless it is old or that of a handover', () => {
  const cases = new Set<string>();
  for (const { timeline, events } of RUNS) {
    for (const event of events) {
      const { fact, step, server } = event;
      if (fact.type === 'Restarted') {
        const hadTerm = findRaftState(timeline.worldAt(step), server)?.currentTerm !== 0;
        expect(isInside(timeline, 'promise', event, step)).toBe(hadTerm);
        cases.add('restart');
      }
      if (fact.type !== 'MessageReceived' || fact.envelope.message.type !== 'RequestVoteRequest') continue;

      const voter = findRaftState(timeline.worldAt(step - 1), server);
      const { term, byTransfer } = fact.envelope.message;
      if (voter === null || byTransfer || term < voter.currentTerm) continue;
      const isIgnored = events.some((other) => other.step === step && other.fact.type === 'CandidateIgnored');
      expect(isInside(timeline, 'promise', event, step - 1)).toBe(isIgnored);
      cases.add(isIgnored ? voter.role : 'heard');
    }
  }
  expect([...cases].sort()).toEqual(['follower', 'heard', 'leader', 'restart']);
});

it('has a bar for each write and each operation, from its start to its end', () => {
  for (const { timeline, events } of RUNS) {
    const writes: string[] = [];
    const operations: string[] = [];
    for (const { fact, server, step, atUs } of events) {
      const findEnd = (ends: (later: TraceEvent['fact']) => boolean): number | undefined =>
        events.find((later) => later.step >= step && later.server === server && ends(later.fact))?.atUs;
      if (fact.type === 'OperationFinished') operations.push(`${server} ${fact.operation.startedAtUs} ${atUs}`);
      if (fact.type !== 'WriteStarted') continue;

      const endUs = findEnd(
        (later) => later.type === 'Crashed' || (later.type === 'WriteCompleted' && later.ordinal === fact.ordinal),
      );
      if (endUs !== atUs) writes.push(`${server} ${atUs} ${endUs ?? fact.dueAtUs}`);
    }

    const bars = listServerPeriods(timeline, 0, timeline.steps).periods.filter(({ kind }) => kind === 'write');
    expect(bars.map(({ address, fromUs, untilUs }) => `${address} ${fromUs} ${untilUs}`)).toEqual(writes);
    const calls = listCalls(timeline.worldAt(timeline.steps)).flatMap(({ client, sentStep, finished }) =>
      finished === null ? [] : `${client} ${timeline.index.atUs(sentStep)} ${finished.finishedAtUs}`,
    );
    expect(calls.sort()).toEqual(operations.sort());
  }
});

it('marks exactly the entries that a server has skipped since it started, and knows whose each session is', () => {
  const types = new Set<string>();
  for (const { timeline, events } of RUNS) {
    for (const step of listSampledSteps(timeline)) {
      const history = findSessionHistory(timeline, step);
      let skipped: { address: number | null; index: number }[] = [];
      const owners = new Map<number, number | null>();
      for (const { fact, server } of events.filter((event) => event.step <= step)) {
        if (fact.type === 'Crashed') skipped = skipped.filter(({ address }) => address !== server);
        if (fact.type === 'SessionGranted') owners.set(fact.session, server);
        if (fact.type !== 'CopyFiltered' && fact.type !== 'CommandExpired') continue;
        skipped.push({ address: server, index: fact.index });
        types.add(fact.type);
      }
      expect(history.skipped.map(({ address, index }) => ({ address, index }))).toEqual(skipped);
      expect([...owners.keys()].map((id) => history.clients.get(id))).toEqual([...owners.values()]);
    }
  }
  expect(types.size).toBe(2);
});

it('draws an entry hollow exactly if a crash would lose it', () => {
  let hollow = 0;
  for (const { scenario, timeline } of RUNS) {
    for (const step of listSampledSteps(timeline).slice(0, 12)) {
      const input = createFigureInput(scenario, timeline, { step, atUs: timeline.index.atUs(step) }, 0, en);
      const { rows } = drawLogs(
        { ...input, world: timeline.worldAt(step), isWhole: true },
        { width: 4000, height: 400 },
      );
      for (const { address, cells } of rows) {
        const crashed = timeline.branch(step, [
          { place: { afterStep: step }, action: { do: 'crash', server: address } },
        ]);
        crashed.extendTo({ steps: step + 1 });
        const kept = findRaftState(crashed.worldAt(step + 1), address)?.log;
        const lost = cells.filter(({ index, term }) => term > 0 && kept?.termAt(index) !== term);
        expect(cells.filter(({ isUnwritten }) => isUnwritten)).toEqual(lost);
        hollow += lost.length;
      }
    }
  }
  expect(hollow).toBeGreaterThan(0);
});

it('has every recent truncation and rejection in the trail, and only what the trace has', () => {
  const kinds = new Set<string>();
  for (const { timeline, events } of RUNS) {
    for (const step of listSampledSteps(timeline)) {
      const { erased, searches, deposal, timerResets } = findTrail(timeline, step - STRIDE, step);
      const past = events.filter((event) => event.step <= step);
      const recent = past.filter((event) => event.step > step - STRIDE);

      for (const event of recent) {
        const { fact, server } = event;
        if (fact.type === 'LogTruncated')
          expect(erased).toContainEqual({ address: server, fromIndex: fact.fromIndex, entries: fact.removed });
        if (fact.type !== 'ConsistencyChecked' || fact.matched) continue;
        const [then, now] = [event.step, step].map(
          (each) => findRaftState(timeline.worldAt(each), server)?.currentTerm,
        );
        if (then === now) expect(searches.map(({ follower }) => follower)).toContain(server);
      }

      for (const { follower, rejected, matched } of searches) {
        const checks = past.flatMap(({ fact, server }) =>
          fact.type === 'ConsistencyChecked' && server === follower ? fact : [],
        );
        const lastRejection = checks.findLastIndex((check) => !check.matched);
        const first = checks.slice(0, lastRejection).findLastIndex((check) => check.matched) + 1;
        const indexes = checks.map(({ decision }) => decision.values.prevLogIndex);
        expect(indexes.slice(first, lastRejection + 1)).toEqual(expect.arrayContaining([...rejected]));
        expect(matched).toBe(indexes[lastRejection + 1] ?? null);
        kinds.add('search');
      }

      for (const { address, beforeUs } of timerResets) {
        const settings = past.flatMap(({ fact, server, atUs, step: setStep }) =>
          fact.type === 'TimerSet' && fact.timer === 0 && server === address
            ? { atUs, setStep, dueAtUs: fact.dueAtUs }
            : [],
        );
        const reset = settings.at(-1);
        const before = settings.findLast(({ setStep }) => setStep !== reset?.setStep);
        assert(reset !== undefined && before !== undefined);
        const isRescaled = past.some(
          ({ fact, server, atUs }) => fact.type === 'ClockSet' && server === address && atUs >= before.atUs,
        );
        if (!isRescaled) expect(beforeUs).toBe(Math.max(0, before.dueAtUs - reset.atUs));
        kinds.add('timer');
      }

      for (const [index, { to, message }] of (deposal?.path ?? []).entries()) {
        expect(message).toMatchObject({ term: deposal?.term });
        expect(to).toBe(deposal?.path[index + 1]?.from ?? deposal?.address);
        kinds.add('deposal');
      }
    }
  }
  expect(kinds.size).toBe(3);
});
