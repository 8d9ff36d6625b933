import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { World } from '#engine/cluster/types.ts';
import type { Server } from '#raft/server.ts';
import { parseBreakpoint } from '#scenario/conditions/breakpoint.ts';
import { describeMilestone, describeValueChange } from '#texts/describe/value-history.ts';
import { en } from '#texts/en/index.ts';
import { isCoveredByCommitPoint } from '#timeline/commitments.ts';
import {
  formatServerField,
  type ServerField,
  searchEntryHistory,
  searchValueHistory,
} from '#timeline/history/value-history.ts';
import { findHitsBetween } from '#timeline/query-scan.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { firstSeed, sampleSize } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

/** Holds histories and breakpoints against a plain comparison of consecutive states. */

const SERVERS = [1, 2, 3];
const server = fc.constantFrom('S1', 'S2', 'S3');
const action: fc.Arbitrary<{ do: string }> = fc.oneof(
  { weight: 4, arbitrary: fc.nat(9).map((value) => ({ do: 'submit', client: 'C1', command: `set x ${value}` })) },
  {
    weight: 4,
    arbitrary: fc.record({ do: fc.constantFrom('crash', 'restart', 'restart', 'restart', 'snapshot'), server }),
  },
  fc.constantFrom({ do: 'partition', groups: [['S1'], ['S2', 'S3']] }, { do: 'healAll' }),
  fc
    .tuple(server, fc.constantFrom({ currentTerm: 6 }, { votedFor: null }, { commitIndex: 1 }))
    .map(([id, change]) => ({ do: 'edit', server: id, ...change })),
);

async function playRandomRun(seed: number): Promise<Timeline> {
  const samples = await fc.sample(fc.noBias(action), { seed, numRuns: 40 });
  const actions = samples.map((each, index) => ({ at: 300 + 70 * index, ...each }));
  const broken = seed % 2 === 0 ? [BROKEN_RULE_NAMES[(seed / 2) % BROKEN_RULE_NAMES.length]] : [];
  const settings = { raft: { preVote: seed % 3 === 0, pipelining: seed % 5 === 0 }, disks: { writeMs: seed % 4 } };
  return runTimeline(
    { raftlight: 1, seed, servers: 3, broken, actions, ...settings },
    { atUs: 3_500_000, steps: 2000 },
  );
}

function readField(raft: Server | undefined, { field, peer = 0 }: ServerField): unknown {
  if (field === 'nextIndex' || field === 'matchIndex') return raft?.role === 'leader' ? raft[field][peer] : null;
  if (field === 'votedFor') return raft?.votedFor ? `S${raft.votedFor}` : null;
  return raft?.[field];
}

function listChanges(values: readonly unknown[]) {
  return values.flatMap((after, step) =>
    step > 0 && after !== values[step - 1] ? { step, before: values[step - 1], after } : [],
  );
}

function listHits(timeline: Timeline, source: string): number[] {
  const parsed = parseBreakpoint(source, SERVERS.length);
  if ('problem' in parsed) throw new Error(JSON.stringify(parsed.problem));
  return findHitsBetween(timeline, parsed.query, 0, timeline.steps).map(({ step }) => step);
}

/** Returns the step since which an entry has been committed, unless a server found out in the same step. */
function findUnnoticedCommit({ commitments, spec }: Timeline, worlds: readonly World[], index: number, term: number) {
  const known = worlds.findIndex(({ step }) => isCoveredByCommitPoint(commitments.at(step), index, term));
  const committed = (known < 0 ? worlds : worlds.slice(0, known)).map((world) =>
    isCoveredByCommitPoint(commitments.getActualCommitPoint(spec, world), index, term),
  );
  return committed.at(-1) === true ? committed.lastIndexOf(false) + 1 : undefined;
}

const FIELDS = SERVERS.flatMap((id): ServerField[] => [
  ...(['role', 'currentTerm', 'votedFor', 'commitIndex', 'lastApplied'] as const).map((field) => ({
    server: id,
    field,
  })),
  ...(['nextIndex', 'matchIndex'] as const).map((field) => ({ server: id, field, peer: (id % 3) + 1 })),
]);

const SEEDS = Array.from({ length: sampleSize(2, 200, 8) }, (_, index) => firstSeed() + index);

it.each(SEEDS)('histories and breakpoints agree with the states of run %i', async (seed) => {
  const timeline = await playRandomRun(seed);
  const context = { timeline, name: formatAddress, texts: en };
  const worlds = Array.from({ length: timeline.steps + 1 }, (_, step) => timeline.worldAt(step));
  const states = worlds.map(listRaftStates);

  for (const field of FIELDS) {
    const source = formatServerField(field, formatAddress);
    const changes = listChanges(states.map((servers) => readField(servers[field.server - 1], field)));
    expect([...searchValueHistory(timeline, field, timeline.steps)].filter(Boolean).reverse(), source).toEqual(changes);
    expect(listHits(timeline, `${source} changes`), source).toEqual(changes.map(({ step }) => step));
    for (const { step } of changes.slice(-2))
      expect(describeValueChange(step, field.field, context)).toContain(`S${field.server}`);
  }

  const commitIndexes = states.map((servers) => servers.map(({ commitIndex }) => commitIndex).join());
  expect(listHits(timeline, 'commitIndex changes')).toEqual(listChanges(commitIndexes).map(({ step }) => step));
});

it.each(SEEDS)('the history of an entry agrees with the states of run %i', async (seed) => {
  const timeline = await playRandomRun(seed);
  const context = { timeline, name: formatAddress, texts: en };
  const worlds = Array.from({ length: timeline.steps + 1 }, (_, step) => timeline.worldAt(step));
  const states = worlds.map(listRaftStates);
  const writesOldTerms = timeline.spec.broken.includes('entryOfOldTerm');

  // The entries of a moment in the middle, so that some are removed or compacted by the end.
  const middle = Math.floor(timeline.steps / 2);
  for (const { id, log } of states[middle] ?? []) {
    const { lastIndex: index, lastTerm: term } = log;
    const has = (raft: Server | undefined) => raft?.log.entryAt(index)?.term === term;
    const isAuthor = (raft: Server) => raft.role === 'leader' && (raft.currentTerm === term || writesOldTerms);
    if (index === log.baseIndex) continue;

    for (const now of [middle, timeline.steps]) {
      const milestones = [...searchEntryHistory(timeline, { server: id, index, term }, now)].filter(
        (each) => each !== null,
      );
      const past = states.slice(0, now + 1);
      const knows = (raft: Server | undefined) => (raft?.commitIndex ?? 0) >= index;
      const copy = listChanges(past.map((servers) => has(servers[id - 1]))).at(-1);
      const news = listChanges(past.map((servers) => has(servers[id - 1]) && knows(servers[id - 1]))).at(-1);
      const isOnMajority = (step: number) =>
        (worlds[step]?.hosts.filter(({ disk }) => disk?.log.termAt(index) === term).length ?? 0) >= 2;

      for (const { kind, step } of milestones) {
        const isTrue = {
          created:
            past[step]?.some((raft) => has(raft) && isAuthor(raft)) === true && past[step - 1]?.some(has) === false,
          stored: copy?.step === step && copy.after === true,
          removed: copy?.step === step && copy.after === false,
          locked: step <= now && isOnMajority(step) && past[step]?.some(knows) === false,
          known: past.findIndex((servers) => servers.some(knows)) === step,
          learnt: news?.step === step && news.after === true,
          forgotten: news?.step === step && news.after === false,
        };
        expect(isTrue[kind], `${kind} at ${step}, entry ${index} of S${id}`).toBe(true);
        expect(describeMilestone({ kind, step }, context)).not.toBe('');
      }

      const told = milestones.map(({ step }) => step);
      expect(milestones.map(({ kind }) => kind)).toContain('created');
      expect(told).toContain(copy?.step);
      expect(milestones.find(({ kind }) => kind === 'locked')?.step).toBe(
        findUnnoticedCommit(timeline, worlds.slice(0, now + 1), index, term),
      );
      if (copy?.after === true && news !== undefined) expect(told).toContain(news.step);
    }
  }
});
