import { describe, expect, it } from 'vitest';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import { createRingLayer } from '#picture/moment-layers.ts';
import { createSpaceTimeGeometry, timeToX } from '#picture/space-time/layout.ts';
import { findLatestElection, fitWindowToElection } from '#picture/space-time/subject-window.ts';
import { drawTimeout } from '#picture/space-time/timeout-mark.ts';
import type { Scenario, StopJson } from '#scenario/types.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { flatten, getMoment, readTexts } from './figure-inputs.ts';
import { drawTable } from './logs/draw-table.ts';
import { createFigureInputAt, HIDDEN_BY_QUESTION } from './moments.ts';

/** S1 times out at 100 ms and wins. S2 does so once it has not heard from S1 for 200 ms. */
const RUN: Scenario = {
  raftlight: 1,
  servers: 3,
  network: { latencyMs: 10 },
  timers: { scriptMs: { S1: [100], S2: Array<number>(30).fill(200), S3: Array<number>(30).fill(290) } },
};
const CRASH = [{ at: 200, do: 'crash', server: 'S1' }] as const;

type Trigger = Pick<StopJson, 'at' | 'when'>;

function stopAt(trigger: Trigger, actions: Scenario['actions'] = [], more: Partial<Scenario> = {}): FigureInput {
  const stop = { ...trigger, text: { en: 'Look.' } } as StopJson;
  return getMoment({ ...RUN, actions, beats: [stop], ...more }, 1);
}

/** Returns the words of the reason's marks in the ring, after the kind of mark that their card explains. */
function readReasons(input: FigureInput): string[] {
  const { marks } = buildClusterFigure(input, undefined, { layer: createRingLayer(deriveMomentView(input)) });
  return flatten(marks).flatMap((mark) => {
    const kind = typeof mark.meaning === 'object' ? mark.meaning.kind : '';
    if (mark.kind !== 'group' || !['timedOut', 'changed', 'action'].includes(kind)) return [];
    return `${kind}: ${readTexts([mark]).join(' ').replaceAll(/\s+/g, ' ')}`;
  });
}

describe('a timer that has run out', () => {
  const timeout = { when: { type: 'RoleChanged', server: 'S1', to: 'candidate' } } as const;

  it('is marked at a stop for its event, at a stop for its time, and in free play', () => {
    for (const input of [stopAt(timeout), stopAt({ at: 100 }), createFigureInputAt(RUN, 101)])
      expect(readReasons(input)).toEqual(['timedOut: timed out after 100 ms']);
  });

  it('is not marked once something else is the subject', () => {
    expect(readReasons(stopAt({ when: { type: 'RoleChanged', to: 'leader' } }))).toEqual([]);
    expect(readReasons(stopAt({ at: 105 }))).toEqual([]);
  });

  it('is not marked while a question is open, or while the picture moves', () => {
    expect(readReasons({ ...stopAt(timeout), hidden: HIDDEN_BY_QUESTION })).toEqual([]);
    expect(deriveMomentView({ ...stopAt(timeout), isMoving: true }).reason).toBeNull();
  });

  it('has no duration if an action fired it', () => {
    const actions = [{ at: 50, do: 'fireTimer', server: 'S1', timer: 'election' }] as const;
    expect(readReasons(stopAt(timeout, actions))).toEqual(['timedOut: timed out']);
  });

  it('is an arrow from the last heartbeat to the timeout in Space and time', () => {
    const input = stopAt({ when: { type: 'RoleChanged', server: 'S2', to: 'candidate' } }, CRASH);
    const { reason } = deriveMomentView(input);
    const frame = createSpaceTimeGeometry({ width: 800, height: 300 }, [1, 2, 3], { fromUs: 0, spanUs: 500_000 });
    const timeouts = reason?.kind === 'timeout' ? reason.timeouts : [];
    const [arrow, tick, label] = timeouts.flatMap((each) => drawTimeout(frame, each, input));

    expect(arrow).toMatchObject({ points: [{ x: timeToX(frame, input.atUs - 200_000) }, {}] });
    expect(tick).toMatchObject({ points: [{ x: timeToX(frame, input.atUs) }, {}] });
    expect(label).toMatchObject({ text: input.texts.reasonLabels.timedOutAfter('200') });
  });
});

describe('a changed value', () => {
  it('is a first vote by itself', () => {
    const input = stopAt({ when: { type: 'VoteDecided', server: 'S3' } });
    expect(readReasons(input)).toEqual(['changed: vote: none → S1']);
  });

  it('is a new term together with the vote that it has freed', () => {
    const input = stopAt({ when: { type: 'TermChanged', server: 'S3', to: 2 } }, CRASH);
    expect(readReasons(input)).toEqual(['changed: term 1 → 2 vote: S1 → S2']);
  });

  it('is the role of a candidate that gives up', () => {
    const timers = { scriptMs: { S1: [100], S2: [105], S3: [290] } };
    const input = stopAt({ when: { type: 'RoleChanged', server: 'S2', to: 'follower' } }, [], { timers });
    expect(readReasons(input)).toEqual(['changed: candidate → follower']);
  });
});

describe('an action from outside', () => {
  it('is a freeze, until the server resumes', () => {
    const actions = [
      { at: 200, do: 'pause', server: 'S1' },
      { at: 230, do: 'resume', server: 'S1' },
    ] as const;
    expect(readReasons(stopAt({ at: 210 }, actions))).toEqual(['action: frozen']);
    expect(readReasons(stopAt({ at: 230 }, actions))).toEqual(['action: resumed']);
  });

  it('is the connections that a heal has restored, and no others', () => {
    const actions = [
      { at: 200, do: 'partition', groups: [['S1', 'S2'], ['S3']] },
      { at: 220, do: 'healAll' },
    ] as const;
    const input = stopAt({ at: 220 }, actions);
    expect(deriveMomentView(input).reason).toEqual({
      kind: 'restored',
      links: [
        [1, 3],
        [2, 3],
      ],
    });
    expect(readReasons(input)).toEqual(['action: connections restored']);
  });

  it('is an operator’s request', () => {
    const actions = [{ at: 200, do: 'transfer', server: 'S1', to: 'S3' }] as const;
    const input = stopAt({ when: { type: 'OrderGiven' } }, actions);
    expect(readReasons(input)).toEqual(['action: told to transfer leadership to S3']);
  });
});

it('frames the sessions of the server that has just opened one, in a large font', () => {
  const actions = [{ at: 200, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }] as const;
  const input = stopAt({ when: { type: 'Applied', server: 'S1' } }, actions, { raft: { sessions: 'sessions' } });

  const marks = flatten(drawTable(input, { columns: { sessions: true } }).drawing.marks);
  const used = marks.filter(({ meaning }) => typeof meaning === 'object' && meaning.also === 'usedSessions');
  expect(used.map(({ meaning }) => meaning)).toMatchObject([{ server: 1 }]);
  expect(flatten(used).filter(({ kind }) => kind === 'text')).toMatchObject([{ text: 'C1', size: 14 }]);
});

it('gives an election a quarter of Space and time or more, for as long as it is recent', () => {
  const { timeline, step } = createFigureInputAt({ ...RUN, actions: CRASH }, 420);
  const election = findLatestElection(timeline.laneChanges, step);
  expect(election).toMatchObject({ fromUs: 380_000, wonAtUs: 400_000 });

  const windowAt = (atUs: number) => election && fitWindowToElection(election, atUs, 500_000);
  expect(windowAt(420_000)).toEqual({ fromUs: 357_500, spanUs: 75_000 });
  expect(windowAt(900_000)).toBeNull();
});
