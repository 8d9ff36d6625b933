import { describe, expect, test } from 'vitest';
import { runToCompletion } from '#base/job.ts';
import { ExhaustiveSearch } from '#features/find-run/model/exhaustive/exhaustive.ts';
import { checkStateReachability } from '#languages/driver/model/reachability/reachability.ts';
import { buildLogPrefixTree } from '#languages/driver/model/reachability/tree.ts';
import { createTestSpec } from '../../../engine/safety/spec.ts';
import { atLevel } from '../../../level.ts';
import { logsOf, termsOf } from './logs.ts';

describe('reachability', () => {
  test('agrees with an exhaustive search of the runs of three servers', () => {
    const commands = atLevel('release') ? 2 : 1;
    const reached = new Set<string>();
    const search = new ExhaustiveSearch(
      { spec: createTestSpec({ servers: 3 }), step: 0 },
      (run) => {
        reached.add(logsOf(run).sort().join());
        return false;
      },
      {
        elections: 2,
        commands,
        restarts: atLevel('release') ? 1 : 0,
        heartbeats: 0,
        changes: [],
        changesInARun: 0,
        lateMessages: false,
        judgesStates: true,
      },
    );
    search.advance(Infinity);
    const logs = ['', '1', '2', '11', '12', '22', '21'];
    for (const a of logs)
      for (const b of logs)
        for (const c of logs) {
          const tree = buildLogPrefixTree([a, b, c].map(termsOf));
          if (a > b || b > c || ('nodes' in tree && tree.nodes.length - 1 > commands)) continue;
          const drawn = { logs: [a, b, c].map(termsOf), currentTerms: [2, 2, 2] };
          expect(runToCompletion(checkStateReachability(drawn)).possible, [a, b, c].join()).toBe(
            reached.has([a, b, c].join()),
          );
        }
  });
});
