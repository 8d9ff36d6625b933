import { expect, it } from 'vitest';
import { scenarioToSpec } from '../../../src/run/scenario/spec.ts';
import type { Scenario } from '../../../src/run/scenario/types.ts';
import { Timeline } from '../../../src/run/timeline/timeline.ts';
import { describeExhaustiveCoverage } from '../../../src/tools/search/describe.ts';
import {
  buildNarrationStops,
  describeNarratedStep,
  type NarratedFoundRun,
  narrateSteps,
} from '../../../src/tools/search/narration.ts';
import { en, zhHans } from './texts.ts';

it('describes which runs were tried, and names only what could happen in them', () => {
  const all = { servers: 3, elections: 2, commands: 1, restarts: 0, changes: 0, lateMessages: false, states: 5105 };
  const text = describeExhaustiveCoverage(all, en);
  expect(text).toContain('all runs of 3 servers with up to 2 elections and 1 command. They lead to 5,105 different');
  expect(text).toContain('Messages that arrive after their receiver went on to a later term were left out there.');
  expect(describeExhaustiveCoverage({ ...all, restarts: 1, lateMessages: true }, zhHans)).toContain(
    '2 次选举、1 条命令和 1 次崩溃',
  );
});

const name = (address: number): string => `S${address}`;

/** The first events of a cluster in which S1 becomes the leader, and S2 starts an election later. */
function firstSteps(length: number, more: Partial<Scenario>) {
  const timers = { scriptMs: { S1: [150], S2: [400], S3: [500] } };
  const timeline = Timeline.of(scenarioToSpec({ raftlight: 1, servers: 3, timers, ...more }));
  timeline.extendTo({ steps: length });
  return narrateSteps(timeline, length, length);
}

function found(length: number): NarratedFoundRun {
  const steps = firstSteps(length, {
    actions: [{ when: { type: 'RoleChanged', to: 'leader' }, do: 'crash', server: 'S1' }],
  });
  return { goal: { kind: 'anyRule' }, broken: ['termsAndVotes'], steps, name };
}

const linesOf = (more: Partial<Scenario>): readonly string[] =>
  firstSteps(40, more).map((narrated) => describeNarratedStep(narrated, name, en));

it('names the removed server, and notes that a removed leader steps down', () => {
  const lines = linesOf({
    raft: { membership: 'single' },
    actions: [{ at: 200, do: 'removeServer', server: 'S1', remove: 'S1' }],
  });
  expect(lines).toContain('S1 uses the configuration of index 1. This configuration removes S1.');
  expect(lines.join()).toContain('S1 is no voter in its configuration, so it stops leading.');
});

it('names the connections that make a leader step down', () => {
  const lines = linesOf({
    raft: { checkQuorum: true },
    actions: [
      { at: 190, do: 'crash', server: 'S3' },
      { at: 190, do: 'cut', from: 'S2', to: 'S1' },
    ],
  });
  expect(lines).toContain(
    'S1 steps down as the leader of term 1. No majority has answered S1 for an election timeout. S3 has crashed. S1 is cut off from S2.',
  );
});

it('narrates every event once, and starts a new stop at an election and at a crash', () => {
  const steps = found(14);
  const stops = buildNarrationStops(steps, { en, 'zh-Hans': zhHans });
  const said = stops.map(({ text }) => text.en).join(' ');
  const titles = steps.steps.flatMap(({ event }) => (event === null ? [] : [en.describe(event, steps.name).title]));
  for (const title of titles.slice(0, -1)) expect(said).toContain(`${title}.`);
  const starts = stops.map(({ text }) => text.en.split('.')[0]);
  expect(starts).toEqual(expect.arrayContaining(['S1 starts an election', 'S1 crashes', 'S2 starts an election']));
  expect(stops.at(-1)?.afterStep).toBe(13);
  expect(stops.at(-1)?.text).toMatchObject({ 'zh-Hans': expect.stringMatching(/。/) as string });
});

it('announces the violation even if no event precedes it', () => {
  const [stop, ...others] = buildNarrationStops(found(1), { en });
  expect(others).toEqual([]);
  expect(stop?.afterStep).toBe(0);
  expect(stop?.text.en).toMatch(/^The next event breaks the safety rule “Terms and votes”\. S1 has not heard/);
});

it('narrates only the end of a long run, so that its link can be shared', () => {
  const steps = found(100);
  const stops = buildNarrationStops(steps, { en });
  expect(stops).toHaveLength(8);
  expect(stops.at(-1)?.afterStep).toBe(99);
});
