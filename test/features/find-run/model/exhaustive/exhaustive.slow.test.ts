import { expect, test } from 'vitest';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { InvariantName } from '#engine/safety/invariants.ts';
import { createInvariantMonitor } from '#engine/safety/monitor.ts';
import { ExhaustiveSearch, type ExhaustiveSearchBounds } from '#features/find-run/model/exhaustive/exhaustive.ts';
import type { SearchGoalPredicate } from '#features/find-run/model/moves.ts';
import { createTestSpec } from '../../../../engine/safety/spec.ts';
import { atLevel, sampleCases } from '../../../../level.ts';
import { SINGLE_ELECTION_BOUNDS } from './bounds.ts';
import { countReachableStatesNaively } from './naive-states.ts';

function breaks(name: InvariantName): SearchGoalPredicate {
  return (_, broken) => broken.some(({ invariant }) => invariant === name);
}

test.each([
  [3, 1, 0],
  ...(atLevel('release')
    ? [
        [2, 2, 2],
        [3, 1, 1],
      ]
    : []),
] as [number, number, number][])(
  '%i servers, %i elections, %i commands: as many states as the page can reach',
  (servers, elections, commands) => {
    const spec = createTestSpec({ servers });
    const bounds = { ...SINGLE_ELECTION_BOUNDS, elections, commands };
    const search = new ExhaustiveSearch({ spec, step: 0 }, (_, broken) => broken.length > 0, bounds);
    search.advance(Infinity);
    const { states, isComplete, foundRun } = search.progress;
    expect({ states, isComplete, foundRun }).toEqual({
      states: countReachableStatesNaively(spec, elections, commands),
      isComplete: true,
      foundRun: null,
    });
  },
);

/** The shortest violating runs, with the number of events that the page shows until the invariant is violated. */
const SHORTEST: readonly (readonly [
  BrokenRuleName,
  InvariantName,
  events: number,
  servers: number,
  Partial<ExhaustiveSearchBounds>,
])[] = [
  ['voteTwice', 'electionSafety', 6, 3, {}],
  ['forgetVoteOnRestart', 'electionSafety', 8, 3, { restarts: 1 }],
  ['countRepeatedVotes', 'electionSafety', 10, 5, {}],
  ['leaderOverwrites', 'leaderAppendOnly', 7, 3, { commands: 2 }],
  ['matchWholeLog', 'matchIndexIsTrue', 7, 3, { commands: 1 }],
  ['rewindOnSuccess', 'matchIndexIsTrue', 9, 3, { commands: 1 }],
  ['commitGoesBack', 'commitIndexOrder', 11, 3, { elections: 2, commands: 1 }],
  ['commitOldTerm', 'commitOwnTerm', 11, 3, { elections: 2, commands: 1 }],
  ['alwaysTruncate', 'leaderCompleteness', 11, 3, { elections: 2, commands: 2 }],
  ['trustHeartbeats', 'matchIndexIsTrue', 11, 3, { elections: 2, commands: 2 }],
  ['forgetTailOnRestart', 'leaderCompleteness', 12, 3, { elections: 2, commands: 1, restarts: 1 }],
  // This case takes as long as all the others together.
  ...(atLevel('ci') ? [['longerLogWins', 'leaderCompleteness', 16, 3, { elections: 3, commands: 2 }] as const] : []),
];

test.each(sampleCases(SHORTEST, 6))(
  '%s: %s is violated after %i events at the earliest',
  (name, falls, events, servers, bounds) => {
    const spec = createTestSpec({ servers, broken: [name] });
    const search = new ExhaustiveSearch({ spec, step: 0 }, breaks(falls), { ...SINGLE_ELECTION_BOUNDS, ...bounds });
    search.advance(Infinity);
    const { foundRun } = search.progress;
    expect(foundRun?.moves).toHaveLength(events);
    // The result is an ordinary run: replayed from the start, it violates the invariant in its last event and not before.
    const run = openClusterRun(foundRun?.spec ?? spec);
    const monitor = createInvariantMonitor(foundRun?.spec ?? spec, run.world());
    const fell: number[] = [];
    while (run.step < events) {
      run.advance();
      if (monitor.observe(run).some(({ invariant }) => invariant === falls)) fell.push(run.step);
    }
    expect(fell).toEqual([events]);
  },
);
