import { expect, it } from 'vitest';
import { parseAddressOrThrow } from '#engine/cluster/names.ts';
import { buildClusterFigure } from '#picture/cluster/cluster-figure.ts';
import { describeObstacle } from '#picture/legend/describe-obstacle.ts';
import type { Meaning } from '#picture/marks/meaning.ts';
import type { Scenario } from '#scenario/types.ts';
import { deriveMomentView } from '#story/moment/moment-view.ts';
import { en } from '#texts/en/index.ts';
import { fillTemplate } from '#texts/template.ts';
import { flatten, readTexts } from './figure-inputs.ts';
import { createFigureInputAt, HIDDEN_BY_QUESTION } from './moments.ts';

/** S5 leads, and is cut off with S1. Each side gets a command. */
const SCENARIO: Scenario = {
  raftlight: 1,
  seed: 26,
  servers: 5,
  actions: [
    { at: 400, do: 'submit', client: 'C1', command: 'set a 1', server: 'S5' },
    {
      at: 500,
      do: 'partition',
      groups: [
        ['S5', 'S1'],
        ['S2', 'S3', 'S4'],
      ],
    },
    { at: 550, do: 'submit', client: 'C1', command: 'set b 2', server: 'S5' },
    { at: 1000, do: 'submit', client: 'C1', command: 'set c 3', server: 'S3' },
    { at: 1200, do: 'healAll' },
  ],
};

it('names the majority’s island, unless a question is open', () => {
  const input = createFigureInputAt(SCENARIO, 505);
  const readNames = (hidden = input.hidden): string[] =>
    readTexts(
      flatten(buildClusterFigure({ ...input, hidden }).marks).filter(({ className }) =>
        className?.includes('island-name'),
      ),
    );

  expect(readNames()).toEqual([en.marks.majority + en.common.signs.part + en.table.counts.all(3, 5)]);
  expect(readNames(HIDDEN_BY_QUESTION)).toEqual([]);
});

it('says what the cut-off leader, its entry and its client are missing', () => {
  const input = createFigureInputAt(SCENARIO, 900);
  const describe = (meaning: Meaning) =>
    describeObstacle(meaning, input.timeline.spec, input.timeline.worldAt(input.step), input);
  const missing = fillTemplate(en.leadership.leaders.minority, { server: 'S5', term: 1, answers: 'S1' });

  expect(describe({ kind: 'leader', server: 5, term: 1 })).toBe(missing);
  expect(describe({ kind: 'uncommittedEntry', server: 1, index: 2, term: 1 })).toBe(missing);
  expect(describe({ kind: 'client', server: parseAddressOrThrow('C1') })).toBe(missing);
  expect(describe({ kind: 'leader', server: 3, term: 2 })).toBeNull();
});

it('tells of the lost entry after the healing, and shows it on both servers', () => {
  const { subject, trail } = deriveMomentView({ ...createFigureInputAt(SCENARIO, 1500), stops: [] });

  expect(subject?.fact?.kind).toBe('erases');
  expect(new Set(trail.erased.map(({ address }) => address))).toEqual(new Set([1, 5]));
});
