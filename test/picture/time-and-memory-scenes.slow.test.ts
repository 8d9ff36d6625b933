import { describe, expect, it } from 'vitest';
import { at } from '#base/assert.ts';
import { FIGURE_BUILDERS, FIGURE_EXPORTERS, type FigureName } from '#features/export/formats/picture.ts';
import type { FigureInput } from '#picture/figure-input.ts';
import type { FigureMark } from '#picture/marks/mark.ts';
import { drawSpaceTimeDiagram } from '#picture/space-time/diagram.ts';
import { createSpaceTimeGeometry, getLaneY } from '#picture/space-time/layout.ts';
import { drawTimeBars } from '#picture/space-time/time-bars.ts';
import { en } from '#texts/en/index.ts';
import { listMessageTransits } from '#timeline/history/message-transits.ts';
import { patternOf } from '../text-patterns.ts';
import { afterScript, atStop, flatten, readTexts } from './figure-inputs.ts';
import { HIDDEN_BY_QUESTION } from './moments.ts';

const { bars, memory, trail } = en;

function select(view: FigureName, input: FigureInput, prefix: string): FigureMark[] {
  return flatten(FIGURE_BUILDERS[view](input).marks).filter(({ className }) => className?.startsWith(prefix));
}

/** Returns what a screen reader is told about the marks whose class has this prefix. */
function speak(view: FigureName, input: FigureInput, prefix: string): unknown[] {
  return select(view, input, prefix).flatMap(({ attributes }) => attributes?.['aria-label'] ?? []);
}

describe('bars', () => {
  it('ends a lease before the promises, each by its own clock, but not while that is the question', async () => {
    const input = await atStop('fast-clocks', 2);
    expect(speak('diagram', input, 'bar-lease')).toEqual([`S1: ${bars.until(bars.kinds.lease, '285')}`]);
    expect(speak('diagram', input, 'bar-promise')).toContain(`S2: ${bars.until(bars.kinds.promise, '290')}`);
    expect(speak('diagram', input, 'bar-clock')).toContain(`S2: ${bars.clock('2')}`);
    expect(speak('diagram', { ...input, hidden: HIDDEN_BY_QUESTION }, 'bar-lease')).toEqual([
      `S1: ${bars.kinds.lease}`,
    ]);
  });

  it('marks an overlap that the settings allow without red, and the stale read', async () => {
    const input = await atStop('fast-clocks/off', 5);
    expect(speak('diagram', input, 'bar-overlap')).toEqual([`S1: ${bars.overlap('S2')}`]);
    expect(speak('diagram', input, 'request-row')).toContainEqual(
      expect.stringMatching(patternOf(en.requests.facts.missed)),
    );
    expect(select('diagram', input, 'bar-')).not.toContainEqual(expect.objectContaining({ stroke: 'violation' }));
    expect(select('diagram', await atStop('fast-clocks', 6), 'bar-overlap')).toEqual([]);
  });

  it('ends a lease at a handover, and marks it in red if a broken rule keeps it', () => {
    const setup = 'with: reads=lease, stickiness';
    const lines = [
      'S1 becomes leader',
      'S1 commits x=1',
      'S1 hands over to S2, delayed',
      'S1 is isolated',
      'the delayed message arrives',
      'S3 votes for S2',
    ];
    expect(select('diagram', afterScript(setup, ...lines), 'bar-overlap')).toEqual([]);
    const broken = afterScript(setup, 'break: keepLeaseOnTransfer', ...lines);
    expect(select('diagram', broken, 'bar-overlap')).toMatchObject([{ stroke: 'violation' }]);
  });

  it('names no end for a lease that is renewed beyond a window of the past', async () => {
    const input = await atStop('lease', 7);
    const frame = createSpaceTimeGeometry({ width: 2000, height: 300 }, [1], { fromUs: 0, spanUs: 200_000 });
    const range = { fromStep: 0, toStep: input.timeline.index.stepAt(200_000), passages: [] };
    expect(readTexts(drawTimeBars(input, frame, range)?.labels ?? [])).toContain(bars.kinds.lease);
  });

  it('shows the timeout that a write outlasts', async () => {
    const spoken = speak('diagram', await atStop('slow-disk', 2), 'bar-');
    expect(spoken).toContain(`S1: ${bars.lasts(bars.kinds.write, '600')}`);
    expect(spoken).toContain(`S3: ${bars.lasts(bars.kinds.timeout, '193')}`);
  });

  it('labels the bars of a script with their durations', () => {
    const input = afterScript('with: stickiness', 'S1 becomes leader', 'S1 commits x=1');
    expect(speak('diagram', input, 'bar-promise')).toContainEqual(
      expect.stringMatching(`^S2: ${bars.lasts(bars.kinds.promise, '[0-9]+')}`),
    );
  });
});

it('adds neither bars nor memory to a run with default settings', () => {
  const input = afterScript('S1 becomes leader', 'S1 commits x=1');
  expect(select('diagram', input, 'bar-')).toEqual([]);
  for (let step = 0; step <= input.step; step++)
    expect(select('logs', { ...input, step }, 'entry-unwritten')).toEqual([]);
  expect(select('logs', input, 'heading-sessions')).toEqual([]);
});

describe('sessions', () => {
  it('numbers the commands, shows the stored answer, and connects a repeat to its original', async () => {
    const input = await atStop('run-once', 6);
    expect(readTexts(select('logs', input, 'entry-command')).slice(-3)).toEqual(['C1 #2', 'no-op', 'C1 #2']);
    expect(speak('logs', input, 'column-sessions')).toContain(memory.sessionsOf('S2', memory.gave('C1 #2', 'C1')));
    expect(speak('logs', input, 'skipped-entry')).toEqual([memory.repeats('S2', 6, 4)]);
    expect(select('logs', input, 'repeat-connector')).toHaveLength(1);
    expect(select('logs', { ...input, hidden: HIDDEN_BY_QUESTION }, 'column-sessions')).toEqual([]);
  });

  it('strikes out a session only on the server that has forgotten it', async () => {
    const input = await atStop('forgotten-session', 3);
    expect(select('logs', input, 'session-expired')).toHaveLength(1);
    expect(speak('logs', input, 'column-sessions')[0]).toContain(
      memory.expired(memory.lastUsed(memory.gave('C1 #1', '1'), 3)),
    );
  });
});

it.each([
  ['repairing-logs', 4, 'logs', trail.matched(trail.rejected('e', '10, 9, 8, 7, 6'), 5)],
  ['too-far-behind', 2, 'logs', trail.catchUp('S3', 4, 'S1')],
  ['connected-majority', 2, 'cluster', trail.deposed('S3', 2, 'S4, S2')],
  ['removed-but-running', 2, 'cluster', trail.deposed('S1', 2, 'S4')],
] as const)(
  'keeps the trail of %s at stop %i, but not at a question or the next stop',
  async (scene, stop, view, label) => {
    const input = await atStop(scene, stop);
    expect(speak(view, input, 'trail-')).toContain(label);
    expect(/<desc>[^<]*/.exec(FIGURE_EXPORTERS.svg(input, { view, theme: 'light' }))?.[0]).toContain(label);
    expect(speak(view, { ...input, hidden: HIDDEN_BY_QUESTION }, 'trail-')).toEqual([]);
    expect(speak(view, await atStop(scene, stop + 1), 'trail-')).not.toContain(label);
  },
);

it.each([
  ['removed-but-running', 2, 'cluster', trail.outsider('S1')],
  ['lost-disk', 2, 'cluster', memory.newDisk],
  ['forgotten-session', 3, 'logs', memory.lastUse('C1')],
] as const)('names the cause in %s at stop %i', async (scene, stop, view, label) => {
  const texts = readTexts(FIGURE_BUILDERS[view](await atStop(scene, stop)).marks);
  expect(texts.map((line) => line.trim()).join(' ')).toContain(label);
});

it('marks a restarted timer at the answer that is about it, and not at the stop that shares its moment', async () => {
  const input = await atStop('first-election', 2);
  const answer = { kind: 'answer', stop: at(input.stops, 1) } as const;
  expect(speak('cluster', { ...input, topic: answer }, 'trail-')).toEqual([
    `S3, ${trail.resetByVote}, ${trail.timeLeft('25')}`,
  ]);
  expect(speak('cluster', input, 'trail-')).toEqual([]);
});

describe('a low diagram of a partition', () => {
  async function draw() {
    const input = await atStop('stale-read', 7);
    const frame = createSpaceTimeGeometry({ width: 500, height: 230 }, [101, 102, 1, 2, 3, 4, 5], {
      fromUs: 380_000,
      spanUs: 320_000,
    });
    const range = { fromStep: 0, toStep: input.step, passages: listMessageTransits(input.timeline, 0, input.step) };
    return { frame, ...drawSpaceTimeDiagram(input, frame, range) };
  }

  it('ends the lost messages of both directions at the cut', async () => {
    const { frame, slants } = await draw();
    const [y, ...others] = new Set(slants.filter(({ passage }) => passage.fate === 'lost').map(({ end }) => end.y));
    expect(others).toEqual([]);
    expect(y).toBeGreaterThan(getLaneY(frame, 2));
    expect(y).toBeLessThan(getLaneY(frame, 3));
  });

  it('still has rows for the clients’ requests', async () => {
    expect((await draw()).requests).not.toEqual([]);
  });
});
