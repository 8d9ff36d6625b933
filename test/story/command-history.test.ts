import { describe, expect, it } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { Scenario } from '#scenario/types.ts';
import { type CommandSubject, traceCommand } from '#story/commands/history.ts';
import { describeCommandOutcome, describeCommandRow } from '#texts/describe/story/command-history.ts';
import { en } from '#texts/en/index.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../run-timeline.ts';
import { LOST_WRITE } from './lost-write.ts';

/** Returns the step of the run's `nth` command, counting from 0. */
function findCommand({ appliedActions }: Timeline, nth: number): CommandSubject {
  return { sentStep: appliedActions.filter(({ action }) => action.do === 'tell')[nth]?.step ?? 0 };
}

function tell(timeline: Timeline, subject: CommandSubject, atMs = Infinity): string[] {
  const history = runToCompletion(traceCommand(timeline, subject, timeline.index.stepAt(atMs * 1000)));
  if (history === null) return [];

  const context = { timeline, texts: en, name: formatAddress };
  const toMs = (step: number): number => Math.round(timeline.index.atUs(step) / 1000);
  const rows = history.rows.map((row) => `${toMs(row.step)} ms  ${describeCommandRow(row, context)}`);
  return [describeCommandOutcome(history, context).join(' '), ...rows];
}

describe('a write to a leader in the minority', () => {
  const timeline = runTimeline(LOST_WRITE, { atUs: 1_500_000 });

  it('has the partition, the rival and its replacement, and nothing of other commands', () => {
    expect(tell(timeline, findCommand(timeline, 1))).toMatchSnapshot();
  });

  it('is found by its entry, which no log has any more', () => {
    expect(tell(timeline, { index: 2, term: 1 })).toEqual(tell(timeline, findCommand(timeline, 1)));
  });

  it('is only held up at first, and unknown before it is sent', () => {
    expect(tell(timeline, findCommand(timeline, 1), 400)).toMatchSnapshot();
    expect(tell(timeline, findCommand(timeline, 1), 305)).toEqual([]);
  });

  it('does not blame the partition for a write that the majority commits', () => {
    expect(tell(timeline, findCommand(timeline, 2))).toMatchSnapshot();
  });
});

const BASE = { raftlight: 1, servers: 3, network: { latencyMs: 10 }, timers: { scriptMs: { S1: [20] } } } as const;
const submit = (at: number, command: string, server = 'S1') =>
  ({ at, do: 'submit', client: 'C1', server, command }) as const;

const CASES: Record<string, Partial<Scenario>> = {
  'a leader that crashes with the only copy': {
    actions: [
      submit(100, 'set x 1'),
      { at: 111, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
      { at: 115, do: 'crash', server: 'S1' },
    ],
  },
  'a request to a crashed server': { actions: [{ at: 90, do: 'crash', server: 'S2' }, submit(100, 'set x 1', 'S2')] },
  'a request before there is a leader': { actions: [submit(0, 'set x 1', 'S2')] },
  'a frozen leader': { actions: [{ at: 90, do: 'pause', server: 'S1' }, submit(100, 'set x 1')] },
  'a retry after a lost reply': {
    raft: { clientRetries: 3, clientTimeoutMs: 200 },
    actions: [submit(100, 'add x 1'), { at: 135, do: 'drop', message: 'S1>C1#1' }],
  },
  'a read at a leader whose followers have crashed': {
    raft: { reads: 'readIndex', noOpOnElection: true },
    actions: [{ at: 90, do: 'crash', server: 'S2' }, { at: 95, do: 'crash', server: 'S3' }, submit(100, 'get x')],
  },
};

it.each(Object.keys(CASES))('tells of %s', (name) => {
  const timeline = runTimeline({ ...BASE, ...CASES[name] }, { atUs: 800_000 });
  expect(tell(timeline, findCommand(timeline, 0))).toMatchSnapshot();
});

it('keeps two commands with the same text apart', () => {
  const actions = [
    submit(100, 'set x 1'),
    { at: 200, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    submit(210, 'set x 1'),
  ];
  const timeline = runTimeline({ ...BASE, actions }, { atUs: 300_000 });
  const fates = [0, 1].map(
    (nth) => runToCompletion(traceCommand(timeline, findCommand(timeline, nth), timeline.steps))?.fate,
  );
  expect(fates).toMatchObject([
    { kind: 'committed', indexes: [1] },
    { kind: 'stored', index: 2, holders: [1] },
  ]);
});

describe('links that lose every message', () => {
  const loseAll = (at: number) =>
    ['S2', 'S3'].map((to) => ({ at, do: 'setLink', from: 'S1', to, lossPercent: 100 }) as const);

  it('hold up a write as a cut does, and are no partition', () => {
    const timeline = runTimeline({ ...BASE, actions: [...loseAll(100), submit(110, 'set x 1')] }, { atUs: 200_000 });
    const [outcome, ...rows] = tell(timeline, findCommand(timeline, 0));

    expect(outcome).toContain('S1 has no two-way connection to S2 and S3.');
    expect(rows[0]).toMatch(/^100 ms/);
  });

  it('do not hold up a write that has left before', () => {
    const timeline = runTimeline({ ...BASE, actions: [submit(110, 'set x 1'), ...loseAll(125)] }, { atUs: 125_000 });
    expect(tell(timeline, findCommand(timeline, 0))[0]).not.toContain('has no two-way connection');
  });
});
