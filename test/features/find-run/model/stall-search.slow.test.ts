import { expect, test } from 'vitest';
import { BROKEN_RULE_NAMES, getBrokenRule, preservesLiveness } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import { describeDecisiveEvent } from '#features/find-run/describe/search.ts';
import { detectPermanentStall, THOROUGH_STALL_CHECK } from '#features/find-run/model/lasting-harm.ts';
import { emptyClusterScenario } from '#scenario/defaults.ts';
import { mergeSpecIntoScenario, scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario, ScheduledActionJson } from '#scenario/types.ts';
import { atLevel, sampleSize } from '../../../level.ts';
import { patternOf } from '../../../text-patterns.ts';
import { checkFoundRun } from '../../../texts/describe/truth/search-facts.ts';
import { en } from '../texts.ts';
import { createRandomHarmSearch, crossCheckFoundStall } from './harm.ts';

/**
 * Builds actions for consecutive events: `S1` starts an election, `S1!` sends heartbeats, `S1>S2#1` delivers a message.
 */
function events(...written: readonly (string | object)[]): ScheduledActionJson[] {
  const actionsOf = (item: string | object): readonly object[] =>
    typeof item === 'object'
      ? [item]
      : item.split(' ').map((word) => {
          if (word.includes('>')) return { do: 'takeMessage', message: word };
          return { do: 'takeTimer', host: word.slice(0, 2), timer: word.endsWith('!') ? 'heartbeat' : 'election' };
        });
  return written.flatMap(actionsOf).map((action, afterStep) => ({ afterStep, ...action }) as ScheduledActionJson);
}

function harmAtEnd(scenario: Scenario) {
  const spec = scenarioToSpec(scenario);
  const run = openClusterRun(spec);
  while (run.step < spec.actions.length && run.advance());
  return detectPermanentStall(spec, run.world(), THOROUGH_STALL_CHECK);
}

test.runIf(atLevel('release'))('an ignored server in a newer term is left out, and the others do not stall', () => {
  const harm = harmAtEnd({
    ...emptyClusterScenario(5),
    raft: { stickiness: true },
    broken: ['dropStaleAppends'],
    actions: events('S1 S1>S4#1 S1>S5#1 S1>S3#1 S5>S1#1 S4>S1#1 S3'),
  });
  expect(harm).toEqual({ kind: 'leftOut', servers: [3] });
  const said = describeDecisiveEvent(
    { kind: 'anyRule' },
    { broken: [], harm: harm ?? undefined },
    (id) => `S${id}`,
    en,
  );
  expect(said).toMatch(patternOf(en.findRun.last.leftOut, { servers: 'S3' }));
});

test('repeatedly deposed leaders are not a stall if a well-timed command commits', () => {
  const servers = ['S1', 'S2', 'S3', 'S4'];
  const harm = harmAtEnd({
    ...emptyClusterScenario(4),
    raft: { electionTimeoutMs: [150, 160] },
    network: { latencyMs: 51 },
    broken: ['refusalKeepsTimer'],
    actions: events(
      'S1 S1>S4#1 S1>S3#1 S1>S2#1 S2>S1#1 S3>S1#1 S1>S4#2 S1! S1>S4#3',
      { do: 'submit', client: 'C1', command: 'get y', server: 'S1' },
      'S1! C1>S1#1 S1>S4#4 S1>S2#5 S4 S4>S2#1',
      ...['crash', 'restart'].flatMap((what) => servers.map((server) => ({ do: what, server }))),
      { do: 'partition', groups: servers.map((server) => [server]) },
      { do: 'healAll' },
    ),
  });
  expect(harm).toBeNull();
});

test('a cluster that would also stall with all rules intact is not blamed on the broken rule', () => {
  const split = { ...emptyClusterScenario(3), broken: ['candidateWaits'], actions: events('S1 S2 S3') } as const;
  expect(harmAtEnd(split)).toEqual({ kind: 'standstill' });
  expect(harmAtEnd({ ...split, network: { latencyMs: 400 } })).toBeNull();
});

test('the stall that is found persists whenever commands arrive, and Raft does better', () => {
  const search = createRandomHarmSearch('candidateWaits', 1);
  while (search.progress.foundRun === null) search.advance(1);
  const { foundRun } = search.progress;
  expect(foundRun.harm?.kind).toBe('standstill');
  expect(foundRun.later, 'commands that show it').toBeGreaterThan(0);
  expect(scenarioToSpec(mergeSpecIntoScenario(emptyClusterScenario(3), foundRun.spec))).toEqual(foundRun.spec);
  expect(crossCheckFoundStall(foundRun, 3)).toEqual([]);
  expect(checkFoundRun(foundRun)).toMatchObject({ wrong: [], unchecked: [] });
});

// `npm run more -- broken-rules` searches each of these rules for a minute.
test.each(BROKEN_RULE_NAMES.filter(preservesLiveness))('%s: every cluster recovers', (name) => {
  expect(getBrokenRule(name).falls).toBeUndefined();
  const search = createRandomHarmSearch(name, 1);
  search.advance(sampleSize(2_000, 40_000));
  expect(search.progress.foundRun).toBeNull();
});
