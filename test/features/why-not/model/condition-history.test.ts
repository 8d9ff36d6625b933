import { expect, it } from 'vitest';
import { runToCompletion } from '#base/work.ts';
import { ConditionLastChangeFinder } from '#features/why-not/model/condition-history.ts';
import { answerWhyNotQuestion } from '#features/why-not/model/why-not.ts';
import { getConditionId, type WhyNotCondition } from '#languages/driver/model/preconditions/condition.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../../run-timeline.ts';

function all(conditions: readonly WhyNotCondition[]): WhyNotCondition[] {
  return conditions.flatMap((condition) => [condition, ...all(condition.parts)]);
}

it('reports the step since which a link has been cut', () => {
  const spec = scenarioToSpec(defaultScenario);
  const timeline = Timeline.of(spec);
  timeline.extendTo({ atUs: 300_000 });
  const { steps } = timeline;
  const cut = timeline.branch(steps, [
    { place: { afterStep: steps }, action: { do: 'partition', groups: [[1], [2], [3], [4], [5]] } },
  ]);
  cut.extendTo({ atUs: 400_000 });
  const leader =
    cut.worldAt(cut.steps).hosts.findIndex(({ state }) => state.kind === 'server' && state.raft.role === 'leader') + 1;
  const other = leader === 1 ? 2 : 1;
  const answer = answerWhyNotQuestion(cut.spec, cut.worldAt(cut.steps), { kind: 'lead', server: other });
  const since = new ConditionLastChangeFinder(cut, cut.steps, answer);
  runToCompletion(since.search());
  const links = all(answer.conditions).filter(({ claim }) => claim.key === 'linked');
  expect(links.length).toBeGreaterThan(0);
  for (const link of links) expect(since.found.get(getConditionId(link))).toBe(steps + 1);
});

it('dates what it says about a leader from its election, not from when it was the likeliest winner', () => {
  const servers = ['S1', 'S2', 'S3'].map((id) => ({ id, state: { currentTerm: 2, log: [1] } }));
  const timeline = runTimeline({ raftlight: 1, servers, timers: { scriptMs: { S1: [50] } } }, { atUs: 200_000 });
  const answer = answerWhyNotQuestion(timeline.spec, timeline.worldAt(timeline.steps), {
    kind: 'commit',
    index: 1,
    term: 1,
  });
  const since = new ConditionLastChangeFinder(timeline, timeline.steps, answer);
  runToCompletion(since.search());
  const elected = timeline.laneChanges.find(({ role }) => role === 'leader')?.step ?? Number.NaN;
  expect(since.found.get('ownTermEntry server=1 index=1')).toBe(elected);
});

it('does not date a leadership from the crash that has raised the question', () => {
  const actions = [
    { at: 100, do: 'submit', client: 'C1', server: 'S1', command: 'set x 1' },
    { at: 300, do: 'crash', server: 'S2' },
  ];
  const scenario = { raftlight: 1, servers: 3, timers: { scriptMs: { S1: [20] } }, actions };
  const timeline = runTimeline(scenario, { atUs: 320_000 });
  const question = { kind: 'apply', server: 2, index: 1, term: 1 } as const;
  const answer = answerWhyNotQuestion(timeline.spec, timeline.worldAt(timeline.steps), question);
  const since = new ConditionLastChangeFinder(timeline, timeline.steps, answer);
  runToCompletion(since.search());

  const elected = timeline.laneChanges.find(({ role }) => role === 'leader')?.step ?? Number.NaN;
  expect(since.found.get('leads server=1')).toBe(elected);
  expect([...since.untraced]).toContain('undisputed server=1');
  expect([...since.untraced]).not.toContain('running server=2');
});
