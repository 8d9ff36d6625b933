import { expect, it } from 'vitest';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { PRESETS } from '#scenario/presets.ts';
import { getMainStep, listRowFacts } from '#story/facts/row-facts.ts';
import { getFirstStep, listStoryRows } from '#story/rows.ts';
import { listStepNumbers } from '#story/story.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { generateScenario } from '../features/why-not/model/outages.ts';
import { firstSeed, sampleSize } from '../level.ts';
import { runCliInMemory } from '../package/cli/memory-io.ts';
import { runTimeline } from '../run-timeline.ts';
import { findRowProblems, traceSteps } from './check-rows.ts';

/** Beyond its causes in the trace, a vote is decided by the time that has passed since the voter heard from a leader. */
function findEarlyVotes(timeline: Timeline): string[] {
  const rows = listStoryRows(timeline, 1, timeline.steps);

  return rows.flatMap((row) => {
    const shownUs = getMainStep(row, timeline).atUs;
    const votes = listRowFacts(row, timeline).flatMap(({ kind, steps }) => (kind === 'votes' ? [...steps] : []));

    return votes.flatMap(({ host, step, atUs }) => {
      const ignores = row.steps.some(
        (other) =>
          other.host === host && other.step < step && other.facts.some(({ type }) => type === 'CandidateIgnored'),
      );
      const isEarly = ignores || atUs - shownUs > timeline.spec.electionTimeout.lowUs;
      return isEarly ? `the vote of step ${step} is told with step ${getFirstStep(row).step}` : [];
    });
  });
}

it.each(PRESETS)('no fact is told before what decided it, with the preset $id', ({ raft }) => {
  for (let count = 0; count < sampleSize(4, 500, 15); count++) {
    const seed = firstSeed() + count;
    const dice = new RandomStream(seed, 83);
    const scenario = generateScenario(seed, seed % 3 === 0 ? 'flapping' : 'plain', dice);
    const timeOut = { at: dice.between(1100, 1500), do: 'fireTimer', server: 'S2', timer: 'election' };
    const actions = [...scenario.actions, timeOut];
    const timeline = runTimeline({ ...scenario, raft, actions }, { atUs: 2_200_000 });

    const rows = listStoryRows(timeline, 1, timeline.steps).map(listStepNumbers);
    expect([...findRowProblems(traceSteps(timeline), rows), ...findEarlyVotes(timeline)], `seed ${seed}`).toEqual([]);
  }
});

it('tells a vote that stickiness has delayed at its own time', async () => {
  const link = '#/run?servers=3&stickiness=on&do=crash-S1@600ms,time-out-S2@601ms&at=1s';
  const { output } = await runCliInMemory(['story', link], {});

  expect(output).toMatch(/^6\d\d ms .*S3 ignores S2/m);
  expect(output).toMatch(/^766 ms .*S3 votes for S2/m);
});
