import { expect, it } from 'vitest';
import { buildNarrationStops, type NarratedFoundRun } from '#features/find-run/describe/narration.ts';
import { describeExhaustiveCoverage } from '#features/find-run/describe/search.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';
import { consecutive, patternOf, startingWith } from '../../text-patterns.ts';
import { en, zhHans } from './texts.ts';

it('describes which runs were tried, and names only what could happen in them', () => {
  const all = { servers: 3, elections: 2, commands: 1, restarts: 0, changes: 0, lateMessages: false, states: 5105 };
  const text = describeExhaustiveCoverage(all, en);
  expect(text).toMatchSnapshot();
  expect(text).toContain(en.findRun.lateLeftOut);
  expect(describeExhaustiveCoverage({ ...all, restarts: 1, lateMessages: true }, zhHans)).toContain(
    '2 次选举、1 条命令和 1 次崩溃',
  );
});

const name = (address: number): string => `S${address}`;

/** The first events of a cluster in which every leader crashes after a while. */
function found(step: number): NarratedFoundRun {
  const actions = [
    { at: 200, every: 600, until: 9000, do: 'crash', server: 'leader' },
    ...['S1', 'S2', 'S3'].map((server) => ({ at: 700, every: 600, until: 9000, do: 'restart', server }) as const),
  ] as const;
  const timers = { scriptMs: { S1: [150], S2: [400], S3: [500] } };
  const timeline = Timeline.of(scenarioToSpec({ raftlight: 1, servers: 3, timers, actions }));
  timeline.extendTo({ steps: step });
  return { goal: { kind: 'anyRule' }, broken: ['termsAndVotes'], timeline, step, length: step, name };
}

it('makes a stop of each row of the story, in each language', () => {
  const stops = buildNarrationStops(found(14), { en, 'zh-Hans': zhHans });
  expect(stops.map(({ text }) => text.en.split('.')[0]).slice(0, 3)).toMatchSnapshot();
  expect(stops.at(-1)?.afterStep).toBe(13);
  expect(stops.at(-1)?.text).toMatchObject({ 'zh-Hans': expect.stringMatching(/。/) as string });
});

it('announces the violation even if no event precedes it', () => {
  const [stop, ...others] = buildNarrationStops(found(1), { en });
  expect(others).toEqual([]);
  expect(stop?.afterStep).toBe(0);
  expect(stop?.text.en).toMatch(
    startingWith(
      consecutive(
        en.findRun.next.rules([en.invariants.termsAndVotes.title]),
        patternOf(en.eventSentences.timesOut, { who: 'S1' }),
      ),
    ),
  );
});

it('narrates only the end of a long run, so that its link can be shared', () => {
  const steps = found(200);
  const stops = buildNarrationStops(steps, { en });
  expect(stops).toHaveLength(8);
  expect(stops.at(-1)?.afterStep).toBe(199);
});
