import { describe, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { WhyNotForecast } from '#features/why-not/model/forecast.ts';
import { runTimeline } from '../../../run-timeline.ts';

function forecastAt(ms: number, members: object) {
  const timeline = runTimeline({ raftlight: 1, ...members }, { atUs: ms * 1000 });
  const outlook = new WhyNotForecast(timeline.spec, timeline.worldAt(timeline.steps), ANY_LEADER);
  runToCompletion(outlook.work);
  const repairs = (outlook.experiment?.sets ?? []).map((set) => set.members.flatMap(({ actions }) => actions));
  return { waiting: outlook.waiting, repairs };
}

const ANY_LEADER = { kind: 'anyLeader' } as const;

const crash = (...servers: string[]) => servers.map((server) => ({ at: 800, do: 'crash', server }));

describe('the forecast leader if nobody intervenes', () => {
  test('is the current leader if a majority hears from it', () => {
    const { waiting, repairs } = forecastAt(1000, { servers: 3 });
    expect([waiting?.server, repairs]).toEqual([2, []]);
  });

  test('is computed a few hundred steps at a time', () => {
    const timeline = runTimeline({ raftlight: 1, servers: 5, actions: crash('S1', 'S2', 'S3') }, { atUs: 1_000_000 });
    const outlook = new WhyNotForecast(timeline.spec, timeline.worldAt(timeline.steps), ANY_LEADER);
    let looks = 0;
    for (; !outlook.isKnown; looks++) outlook.work.next();
    expect(looks).toBeGreaterThan(10);
    expect([outlook.causes.length, outlook.isComplete]).toEqual([0, false]);
  });

  test('is none if most servers have crashed: one of them has to restart', () => {
    const { waiting, repairs } = forecastAt(1000, { servers: 5, actions: crash('S1', 'S2', 'S3') });
    expect(waiting).toBeNull();
    expect(repairs).toEqual([1, 2, 3].map((server) => [{ do: 'restart', server }]));
  });

  test('is none if two have to restart: no single repair is offered', () => {
    const { waiting, repairs } = forecastAt(1000, { servers: 5, actions: crash('S1', 'S2', 'S3', 'S4') });
    expect(waiting).toBeNull();
    expect(repairs.map(({ length }) => length)).toEqual([2, 2, 2]);
  });

  test('is none if the old leader reaches only a bridge server, whose votes its heartbeats suppress', () => {
    const cut = (from: string, to: string) => ({ at: 600, do: 'cut', from, to, both: true });
    const others = ['S1', 'S2', 'S3', 'S4'].map((other) => cut('S5', other));
    const { waiting, repairs } = forecastAt(3000, {
      servers: 5,
      raft: { preVote: true, stickiness: true, noOpOnElection: true },
      timers: { scriptMs: { S1: [150], S2: [300], S3: [300], S4: [300], S5: [300] } },
      actions: [cut('S1', 'S3'), cut('S1', 'S4'), ...others],
    });
    expect(waiting).toBeNull();
    expect(repairs.flat()).toContainEqual({ do: 'heal', from: 1, to: 3 });
  });
});
