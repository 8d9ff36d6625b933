import { describe, expect, it } from 'vitest';
import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { Fact } from '#engine/cluster/types.ts';
import { listFaults } from '#features/debugger/event/event-faults.ts';
import { explainEvent } from '#texts/describe/events/decisions.ts';
import { en } from '../../../english.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { anyOf, patternOf } from '../../../text-patterns.ts';

/** Returns the Details panel's explanation of each matching event in the first second. */
function reasons(members: object, matches: (fact: Fact) => boolean) {
  const timeline = runTimeline(
    { raftlight: 1, servers: 3, network: { latencyMs: 10 }, ...members },
    { atUs: 1_000_000 },
  );
  const events = Array.from({ length: timeline.steps }, (_, before) => timeline.eventsOf(before + 1)).flat();
  return events
    .filter(({ fact }) => matches(fact))
    .map((event) => ({
      why: explainEvent(event, formatAddress, en, getGuaranteeCaveatsAt(timeline, event)).ruling?.why,
      broken: listFaults(timeline, event.step, en, formatAddress),
    }));
}

const wins = (fact: Fact): boolean => fact.type === 'RoleChanged' && fact.to === 'leader';
const together = { timers: { scriptMs: { S1: [100], S2: [100], S3: [300] } } };

describe('the reason names the broken rule', () => {
  it('when a follower removes matching entries', () => {
    const scenario = {
      broken: ['alwaysTruncate'],
      timers: { scriptMs: { S1: [100] } },
      network: { latencyMs: 10, links: [{ from: 'S1', to: 'S2', duplicatePercent: 100 }] },
      actions: [{ at: 200, do: 'submit', client: 'C1', command: 'set x 1', server: 'S1' }],
    };
    const [first] = reasons(scenario, ({ type }) => type === 'LogTruncated');
    expect(first?.why).toMatchSnapshot();
    expect(first?.broken.join()).toMatch(patternOf(en.story.deviations.brokenRule, { who: 'S2' }));
  });

  it('instead of the guarantee that a term has one leader', () => {
    expect(reasons(together, wins)[0]?.why).toMatch(patternOf(en.decisions.whys.electionWon));
    const [first, second] = reasons({ ...together, broken: ['voteTwice'] }, wins).map(({ why }) => why);
    expect([first, second]).toMatchSnapshot();
  });

  it('when the rule changes what a server counts, so that no decision shows it', () => {
    const network = { latencyMs: 10, duplicatePercent: 100 };
    const scenario = { servers: 5, broken: ['countRepeatedVotes', 'voteTwice'], network };
    expect(reasons(scenario, wins)[0]?.broken.slice(0, 1)).toEqual([
      expect.stringContaining(en.brokenRules.countRepeatedVotes),
    ]);
  });

  it('when one server is forced to decide against a rule', () => {
    const actions = [{ at: 110.001, do: 'decide', message: 'S2>S3#1', answer: true }];
    const scenario = { timers: { scriptMs: { S1: [100], S2: [105], S3: [300] } }, actions };
    const explanations = reasons(scenario, (fact) => fact.type === 'VoteDecided' && fact.granted).map(({ why }) => why);
    expect(explanations[1]).toMatchSnapshot();
    expect(reasons(scenario, wins)[1]?.why).toMatchSnapshot();
  });

  it('but not when the user is meant to discover it', () => {
    const all = reasons({ ...together, broken: ['voteTwice'], secret: true }, (fact) => 'decision' in fact);
    // One text per line, because a pattern that starts with a placeholder backtracks over the whole line.
    expect(JSON.stringify(all, null, 1)).not.toMatch(anyOf(en.brokenRules.voteTwice, en.decisions.whys.electionWon));
  });
});
