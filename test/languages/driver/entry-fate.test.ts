import { expect, test } from 'vitest';
import type { EntryId } from '#analysis/logs/entry-copies.ts';
import { runToCompletion } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { type ClusterAction, type ClusterPlacedAction, ELECTION_TIMER, type World } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { CLIENT_ADDRESS_BASE, LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import { createEndingTimeline } from '#features/why-not/model/ending-timeline.ts';
import { findEntryFateAt } from '#languages/driver/model/entry-fate.ts';
import type { Ending } from '#languages/driver/model/fate-types.ts';
import { observeMoment } from '#languages/driver/model/observed-moment.ts';
import { formatEnding } from '#languages/script/describe/entry-fate.ts';
import { parseLine } from '#languages/script/model/parse.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { sampleSeeds } from '../../level.ts';
import { runTimeline } from '../../run-timeline.ts';

const CONTINUATIONS = 4;

/** Continues a run with faults that are about a round trip apart. The `favourites` time out and get a majority. */
function continueAtRandom(
  timeline: Timeline,
  dice: RandomStream,
  count: number,
  favourites: readonly number[] = [],
): Timeline {
  const ids = listRaftStates(timeline.worldAt(0)).map(({ id }) => id);
  let atUs = timeline.endUs;

  const actions = Array.from({ length: count }, (_, value): ClusterPlacedAction => {
    const server = dice.pick(ids);
    const side = ids.filter((id) =>
      favourites.length > 0 ? !favourites.includes(id) && dice.chance(60) : id === server || dice.chance(20),
    );
    const order = {
      operation: { kind: 'set', key: 'x', value },
      server: dice.pick([LEADER_PLACEHOLDER, LEADER_PLACEHOLDER, server]),
    } as const;
    const write = { do: 'tell', address: CLIENT_ADDRESS_BASE + 1, order } as const;
    const change = { kind: dice.pick(['addServer', 'removeServer'] as const), server } as const;
    const action = dice.pick<ClusterAction>([
      ...[write, write, write, write],
      { do: 'fireTimer', server: dice.pick(favourites.length > 0 ? favourites : ids), timer: ELECTION_TIMER },
      { do: dice.pick(['crash', 'restart', 'pause', 'resume'] as const), server },
      { do: 'restart', server },
      { do: 'partition', groups: [side, ids.filter((id) => !side.includes(id))].filter((group) => group.length > 0) },
      { do: 'healAll' },
      dice.pick<ClusterAction>([
        { do: 'tell', address: server, order: { type: 'TakeSnapshot' } },
        { do: 'tell', address: LEADER_PLACEHOLDER, order: { type: 'ChangeConfiguration', change } },
      ]),
    ]);
    atUs += dice.between(1, 50) * 1000;
    return { place: { atUs }, action };
  });

  const next = timeline.branchWithOnly(timeline.steps, actions);
  next.extendTo({ atUs: atUs + dice.between(0, 30) * 1000 });
  return next;
}

/** The last two entries of each log. */
function listRecentEntries(world: World): EntryId[] {
  const entries = listRaftStates(world).flatMap(({ log }) =>
    [log.lastIndex - 1, log.lastIndex]
      .filter((index) => index > log.baseIndex)
      .map((index) => ({ index, term: log.termAt(index) ?? 0 })),
  );
  return [...new Map(entries.map((entry) => [JSON.stringify(entry), entry])).values()];
}

/** The term of the entry that a run has committed at an index, read from the first log that committed it. */
function findCommittedTerm(timeline: Timeline, index: number): number | undefined {
  return timeline.commitments
    .between(-1, timeline.steps)
    .find((point) => point.index >= index)
    ?.log.termAt(index);
}

test('no safe entry is lost, no doomed one is committed, and each ending ends as it says', async ({ annotate }) => {
  const counts = { safe: 0, open: 0, doomed: 0, lost: 0, unknown: 0, endings: 0, openWithoutEnding: 0 };

  for (const seed of sampleSeeds([1, 2, 3, 4], 240)) {
    const dice = new RandomStream(seed, 83);
    const raft = {
      membership: dice.pick(['off', 'off', 'single', 'joint'] as const),
      noOpOnElection: dice.chance(25),
      preVote: dice.chance(20),
      parallelLeaderWrite: dice.chance(20),
      commitBeforeChange: true,
    };
    const scenario = {
      raftlight: 1,
      seed,
      servers: dice.pick([3, 4, 5, 5]),
      raft,
      disks: { writeMs: dice.pick([0, 10]) },
    } as const;
    const timeline = continueAtRandom(runTimeline(scenario, { atUs: 300_000 }), dice, dice.between(3, 40));
    const moment = observeMoment(timeline, timeline.steps);
    const names = listRaftStates(moment.world).map(({ id }) => formatAddress(id));

    for (const entry of listRecentEntries(moment.world)) {
      const place = `seed ${seed}, index ${entry.index}, term ${entry.term}`;
      const fate = runToCompletion(findEntryFateAt(moment, entry, false));
      counts[fate.verdict]++;

      const playEnding = (ending: Ending): number | undefined => {
        counts.endings++;
        for (const text of formatEnding(ending, formatAddress)) parseLine({ text, line: 1, column: 1 }, names);
        const branch = createEndingTimeline(timeline, timeline.steps, ending);
        expect(branch.violations, place).toEqual([]);
        const lastAction = branch.spec.actions.findLast(
          (placed) => 'afterStep' in placed.place && placed.place.afterStep === branch.steps - 1,
        );
        expect(lastAction?.action.do, place).not.toBe('unfreezeTimer');
        return findCommittedTerm(branch, entry.index);
      };
      if ('endings' in fate) {
        const { kept, lost } = fate.endings;
        if (kept !== null) expect(playEnding(kept), place).toBe(entry.term);
        if (lost !== null) expect([entry.term, undefined], place).not.toContain(playEnding(lost));
        if (fate.verdict === 'open' && (kept === null || lost === null)) counts.openWithoutEnding++;
        continue;
      }

      // The continuations favour the servers that would prove the verdict wrong.
      const isSafe = fate.verdict === 'safe';
      const favourites = names.map((_, index) => index + 1).filter((id) => fate.entry.holders.includes(id) !== isSafe);
      for (let position = 0; position < CONTINUATIONS && favourites.length > 0; position++) {
        const term = findCommittedTerm(continueAtRandom(timeline, dice, 30, favourites), entry.index);
        if (term !== undefined) expect(term === entry.term, place).toBe(isSafe);
      }
    }
  }

  await annotate(JSON.stringify(counts));
  expect(Math.min(counts.safe, counts.endings)).toBeGreaterThan(0);
  expect(counts.openWithoutEnding).toBeLessThanOrEqual(counts.open / 20);
}, 900_000);
