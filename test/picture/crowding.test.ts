import { describe, expect, it } from 'vitest';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { listPatternSpans } from '#picture/layout/term-band.ts';
import { drawEntryCell } from '#picture/logs/entry-cell.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import type { Scenario } from '#scenario/types.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { hasReachedStop } from '#timeline/stop-finder.ts';
import { flatten, getMoment, readTexts } from './figure-inputs.ts';
import { findAmbiguousCounts, findBlankSubjects } from './logs/crowding.ts';
import { drawTable } from './logs/draw-table.ts';
import { createFigureInputAt } from './moments.ts';

/** Returns a moment with these logs. Each entry is a term, and sets a key of its own. */
function withLogs(...logs: readonly number[][]) {
  const servers = logs.map((terms, position) => ({
    id: `S${position + 1}`,
    state: { currentTerm: 4, log: terms.map((term, index) => ({ term, command: `set k ${10 * term + index}` })) },
  }));
  return createFigureInputAt({ raftlight: 1, servers }, 0);
}

describe('a crowded table', () => {
  const log = Array<number>(10).fill(1);

  it('gives the subject’s entry its command at the cost of the others', () => {
    const input = withLogs(log, log, log);
    const size = { width: 300, height: 110 };
    expect(findBlankSubjects(drawTable(input, {}, size).drawing, [7])).toHaveLength(1);

    const focus = { servers: [], entries: [{ index: 7 }] };
    expect(findBlankSubjects(drawTable(input, { focus }, size).drawing, [7])).toEqual([]);
  });

  it.each([290, 340, 420, 600])('lets no count or lock be read as another entry’s, in %i px', (width) => {
    const input = withLogs([1, 1, 3, 3, 3], [1, 1, 3, 3], [1, 1, 3], [1, 2, 2, 2, 2], [1]);
    const { drawing } = drawTable(input, {}, { width, height: 200 });
    expect(findAmbiguousCounts(drawing)).toEqual([]);
    expect(flatten(drawing.marks).some(({ className }) => className === 'count-tab' || className === 'lock-tab')).toBe(
      true,
    );
  });
});

it('strikes an erased entry out around its command', () => {
  const countStrokes = (command: string): number => {
    const marks = drawEntryCell({ term: 1, command, width: 72, height: 40, look: 'removed' });
    const strike = marks.find(({ className }) => className === 'entry-strike');
    return strike?.kind === 'path' ? strike.d.split('M').length - 1 : 0;
  };
  expect(countStrokes('x=12')).toBe(2);
  expect(countStrokes('')).toBe(1);
});

it('leaves the crosses of a finished search out once a later message is the subject', () => {
  const scenario: Scenario = {
    raftlight: 1,
    servers: [
      { id: 'S1', state: { currentTerm: 1, log: [1, 1, 1] } },
      { id: 'S2', state: { currentTerm: 1, log: [1] } },
    ],
    network: { latencyMs: 5 },
    timers: { scriptMs: { S1: [20] } },
    actions: [{ at: 300, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }],
  };
  const listSearches = (nth: number) => {
    const beats = [{ when: { type: 'EntriesAppended', server: 'S2', nth }, text: { en: 'Look.' } }];
    return deriveMomentView(getMoment({ ...scenario, beats }, 1)).trail.searches;
  };
  expect(listSearches(1)).toMatchObject([{ rejected: [3, 2], matched: 1 }]);
  expect(listSearches(2)).toEqual([]);
});

it('keeps the roles of two servers from reading as one phrase', () => {
  for (let seed = 1; seed <= 6; seed++) {
    const actions = ['S2', 'S4', 'S5', 'S7', 'S8'].map((server) => ({ at: 1, do: 'crash', server }) as const);
    const input = createFigureInputAt({ ...defaultScenario, seed, servers: 9, timers: {}, actions }, 400);
    const words = flatten(buildClusterFigure(input, { width: 300 + 20 * seed, height: 200 }).marks).flatMap((mark) =>
      mark.kind === 'group' && mark.className?.includes('role-word') === true ? mark : [],
    );
    const phrases = words.filter((one) =>
      words.some((other) => other !== one && Math.abs(one.y - other.y) < 8 && Math.abs(one.x - other.x) < 70),
    );
    expect(words.length).toBeGreaterThan(1);
    expect(readTexts(phrases)).toEqual([]);
  }
});

it('keeps a client’s status on one side while its words change', () => {
  const actions = [{ at: 300, do: 'submit', client: 'C1', command: 'set x 1' }] as const;
  const sides = [301, 315, 330, 500].map((atMs) => {
    const marks = flatten(
      buildClusterFigure(createFigureInputAt({ ...defaultScenario, actions }, atMs), { width: 700, height: 400 }).marks,
    );
    const status = marks.find(({ className }) => className?.includes('client-words') === true);
    const client = marks.find(
      (mark) => mark.kind === 'group' && mark.marks.some(({ className }) => className === 'client-box'),
    );
    if (status?.kind !== 'group' || client?.kind !== 'group') return 'missing';
    return Math.abs(status.y - client.y) < 1
      ? `across ${Math.sign(status.x - client.x)}`
      : `down ${Math.sign(status.y - client.y)}`;
  });
  expect(new Set(sides).size).toBe(1);
  expect(sides).not.toContain('missing');
});

it('leaves a term’s pattern out behind its number on the timeline', () => {
  const [before, after] = listPatternSpans(0, 60, { text: '16', x: 5 });
  expect(before?.to).toBeLessThan(5);
  expect(after?.from).toBeGreaterThan(19);
  expect(listPatternSpans(0, 10, null)).toEqual([{ from: 0, to: 10 }]);
});

it('tells apart two stops that follow the actions of one time', () => {
  const first = { stopIndex: 0, fromStep: 7, step: 8, atUs: 1000 };
  const second = { ...first, stopIndex: 1, tie: 1 };
  expect([first, second].map((stop) => hasReachedStop(first, stop))).toEqual([true, false]);
  expect([first, second].map((stop) => hasReachedStop(second, stop))).toEqual([true, true]);
  expect(hasReachedStop({ step: 7, atUs: 1000 }, first)).toBe(true);
});
