import { expect, it } from 'vitest';
import type { WhyNotQuestion } from '#analysis/preconditions/question.ts';
import { runToCompletion } from '#base/job.ts';
import { findLastChanges } from '#features/why-not/model/condition-history.ts';
import { answerWhyNotAt } from '#features/why-not/model/why-not.ts';
import type { WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { getConditionId } from './condition-id.ts';

function all(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return conditions.flatMap((condition) => [condition, ...all(condition.parts)]);
}

function play(actions: object[], untilMs: number): Timeline {
  const timers = { scriptMs: { S1: [20] } };
  return runTimeline({ raftlight: 1, servers: 3, timers, actions }, { atUs: untilMs * 1000 });
}

/** Returns the time in ms of each condition that has a date, by condition ID. */
function listDates(timeline: Timeline, question: WhyNotQuestion): Record<string, number> {
  const { conditions } = answerWhyNotAt(timeline, timeline.steps, question);
  const lastChanges = runToCompletion(findLastChanges(timeline, timeline.steps, all(conditions)));
  const dates = [...lastChanges].map(([condition, step]) => [
    getConditionId(condition),
    timeline.index.atUs(step) / 1000,
  ]);
  return Object.fromEntries(dates) as Record<string, number>;
}

it('dates a cut connection, however many checkpoints ago it was cut', () => {
  const timeline = play([{ at: 300, do: 'cut', from: 'S2', to: 'S3' }], 9000);

  expect(timeline.steps).toBeGreaterThan(500);
  expect(listDates(timeline, { kind: 'lead', server: 2 })).toMatchObject({ 'linked from=2 to=3': 300 });
});

it('dates a leadership from its election, and a crash from the crash rather than an earlier freeze', () => {
  const actions = [
    { at: 100, do: 'submit', client: 'C1', server: 'S1', command: 'set x 1' },
    { at: 280, do: 'pause', server: 'S2' },
    { at: 300, do: 'crash', server: 'S2' },
  ];
  const timeline = play(actions, 320);
  const electedStep = timeline.laneChanges.find(({ role }) => role === 'leader')?.step ?? Number.NaN;

  expect(listDates(timeline, { kind: 'apply', server: 2, index: 1, term: 1 })).toMatchObject({
    'leads server=1': timeline.index.atUs(electedStep) / 1000,
    'running server=2': 300,
  });
});

it('gives no date to a refusal or a count of votes, or to what has never changed', () => {
  const timeOut = (server: string) => ({ at: 310, do: 'fireTimer', server, timer: 'election' });
  const timeline = play([{ at: 300, do: 'crash', server: 'S1' }, timeOut('S2'), timeOut('S3')], 350);

  expect(listDates(timeline, { kind: 'lead', server: 2 })).toEqual({ 'running server=1': 300 });
});
