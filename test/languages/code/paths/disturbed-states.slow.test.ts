import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ClusterAction, ClusterSpec, InitialServer } from '#engine/cluster/types.ts';
import { traceEvent } from '#languages/code/model/paths/path.ts';
import type { HandledInput } from '#languages/code/model/paths/replay.ts';
import { NO_OP } from '#raft/command.ts';
import { firstSeed, sampleSize } from '../../../level.ts';
import { createRandomRun, getRandomSpec, listInputs } from './random-inputs.ts';

/** Adds given logs, and edits and wiped disks at random steps. */
async function disturb({ servers, actions }: ClusterSpec, seed: number): Promise<Partial<ClusterSpec>> {
  const server = fc.integer({ min: 1, max: servers });
  const small = fc.integer({ min: 1, max: 5 });
  const entry = fc.record({ term: small, command: fc.constant(NO_OP) });
  const edit = fc.oneof(
    fc.record({ field: fc.constantFrom('currentTerm', 'commitIndex', 'lastApplied'), value: fc.nat(6) }),
    fc.record({ field: fc.constantFrom('votedFor', 'leaderId'), value: fc.option(server) }),
    fc.record({ field: fc.constant('role'), value: fc.constantFrom('follower', 'candidate', 'leader') }),
    fc.record({ field: fc.constant('votes'), value: fc.uniqueArray(server) }),
    fc.record({ field: fc.constant('nextIndex'), of: server, value: small }),
    fc.record({ field: fc.constant('matchIndex'), of: server, value: fc.nat(5) }),
    fc.record({ field: fc.constant('log'), index: small, value: fc.option(entry, { freq: 2 }) }),
  );
  const draw = <Item>(items: fc.Arbitrary<Item>, numRuns: number) => fc.sample(items, { seed, numRuns });

  const edits = await draw(fc.tuple(server, edit), 40);
  const disturbances = edits.flatMap(([address, edit], index) => {
    const wipe: ClusterAction[] = [
      { do: 'wipe', server: address },
      { do: 'restart', server: address },
    ];
    const taken: ClusterAction[] = index % 10 === 9 ? wipe : [{ do: 'tell', address, order: { type: 'Edit', edit } }];
    return taken.map((action) => ({ place: { afterStep: 20 * (index + 1) }, action }));
  });

  const logs = await draw(fc.array(entry, { maxLength: 6 }), servers);
  const initial = logs.map((log): InitialServer => ({ ...FOLLOWER, log: log.toSorted((a, b) => a.term - b.term) }));
  return { initial, actions: [...actions, ...disturbances] };
}

const FOLLOWER = {
  currentTerm: 5,
  votedFor: null,
  snapshot: null,
  commitIndex: 0,
  role: 'follower',
  leaderId: null,
  votesGranted: [],
  nextIndex: null,
  matchIndex: null,
  up: true,
} as const;

/** The states from which the listing may differ from the engine. src/languages/code/model/paths/README.md describes them. */
const EXCEPTIONS: Record<string, (handled: HandledInput) => boolean> = {
  'a candidate’s write lacks its own vote': ({ before: { raft }, input }) =>
    raft.role === 'candidate' && input.type === 'Written' && input.disk?.votedFor !== raft.id,
  'a leader’s write adds no entry': ({ before: { raft }, input, outcome }) =>
    raft.role === 'leader' && input.type === 'Written' && outcome.state.raft.durableIndex === raft.durableIndex,
  'the entry of a waiting client is gone': ({ before: { raft, requests }, outcome }) =>
    requests.some(({ index, term }) => [raft, outcome.state.raft].some(({ log }) => log.termAt(index) !== term)),
  'two clients wait for one index': ({ before: { requests } }) =>
    new Set(requests.map(({ index }) => index)).size < requests.length,
  'a client waits for an entry that counts as applied': ({ before: { raft, requests } }) =>
    requests.some(({ index }) => index <= raft.lastApplied),
  'a leader’s index lies beyond its log': ({ before: { raft } }) =>
    raft.role === 'leader' &&
    raft.nextIndex.some((index, id) => id > 0 && id !== raft.id && index > raft.log.lastIndex + 1),
};

it('agrees with the engine from edited variables, wiped disks and given logs', async () => {
  const unexplained: string[] = [];

  for (let seed = firstSeed(); seed < firstSeed() + sampleSize(16, 150, 16); seed++) {
    for (const handled of listInputs(createRandomRun(seed, await disturb(getRandomSpec(seed), seed)))) {
      const path = traceEvent([handled]);
      if (!('reason' in path) || path.reason === 'byHand') continue;

      if (Object.values(EXCEPTIONS).some((applies) => applies(handled))) continue;
      unexplained.push(
        `seed ${seed}, ${handled.before.raft.role}: ${JSON.stringify([path, handled.input]).slice(0, 260)}`,
      );
    }
  }
  expect(unexplained.slice(0, 10)).toEqual([]);
});
