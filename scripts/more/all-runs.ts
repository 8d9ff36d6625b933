import { ExhaustiveSearch, type ExhaustiveSearchBounds } from '#features/find-run/model/exhaustive/exhaustive.ts';
import { createTestSpec } from '../../test/engine/safety/spec.ts';

// npm run more -- all-runs: exhaustively explores small clusters that run correct Raft. No run may violate an invariant
// (docs/reference/figures.md).

const DEFAULT_BOUNDS: ExhaustiveSearchBounds = {
  elections: 2,
  commands: 2,
  restarts: 0,
  heartbeats: 0,
  changes: [],
  changesInARun: 0,
  lateMessages: false,
};

const MODELS: readonly (Partial<ExhaustiveSearchBounds> & { readonly servers: number })[] = [
  { servers: 3 },
  { servers: 3, restarts: 1, heartbeats: 1 },
  { servers: 3, elections: 3 },
  { servers: 3, elections: 3, restarts: 1 },
  { servers: 3, elections: 1, commands: 1, lateMessages: true },
  { servers: 3, elections: 4, commands: 1 },
  { servers: 4 },
  { servers: 5, commands: 1 },
];

console.log('servers elections commands restarts heartbeats late | states depth seconds states/s');
for (const { servers, ...bounds } of MODELS) {
  const { elections, commands, restarts, heartbeats, lateMessages } = { ...DEFAULT_BOUNDS, ...bounds };
  const search = new ExhaustiveSearch(
    { spec: createTestSpec({ servers }), step: 0 },
    (_, broken) => broken.length > 0,
    {
      ...DEFAULT_BOUNDS,
      ...bounds,
    },
  );
  const startMs = performance.now();
  while (!search.progress.isComplete && search.progress.foundRun === null) search.advance(1_000_000);
  const seconds = (performance.now() - startMs) / 1000;
  const { states, depth, foundRun } = search.progress;
  const cells = [servers, elections, commands, restarts, heartbeats, lateMessages ? 'yes' : 'no'];
  console.log(
    `${cells.join(' ')} | ${states} ${depth} ${seconds.toFixed(1)} ${Math.round(states / seconds)}${foundRun === null ? '' : ' BROKEN'}`,
  );
  if (foundRun !== null) process.exitCode = 3;
}
