import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../english.ts';
import { firstSeed, sampleSize } from '../../../level.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { patternOf } from '../../../text-patterns.ts';
import { answerInWords } from './judge.ts';
import { getMomentAfterActions, getMomentAtStep, listRaftServerStates, listRunningLeaders } from './observed.ts';
import { generateRandomOutage } from './outages.ts';
import { listAllOpenWhyNotQuestions } from './questions.ts';

const REPLAY_US = 60_000_000;

interface Question {
  readonly kind: 'commit';
  readonly index: number;
  readonly term: number;
}

/** Takes a remedy as its button does, and says what becomes of the entry. */
function replay(timeline: Timeline, actions: readonly ClusterAction[], { index, term }: Question) {
  const { spec, world } = getMomentAfterActions(timeline, actions);
  const run = openClusterRun(spec, world);
  const lastSeenTerms = new Map<number, number>();

  do {
    for (const { id, log, commitIndex } of listRaftServerStates(run)) {
      const termThere = log.termAt(index) ?? lastSeenTerms.get(id);
      if (termThere === undefined) continue;
      if (commitIndex >= index) return termThere === term ? 'committed' : 'replaced';
      lastSeenTerms.set(id, termThere);
    }
  } while (run.advance(world.nowUs + REPLAY_US));

  const [leader] = listRunningLeaders(run).sort((a, b) => b.currentTerm - a.currentTerm);
  return leader === undefined || leader.log.termAt(index) === term ? 'uncommitted' : 'leaderLacks';
}

/** Returns what becomes of the entry after each remedy that can be replayed. */
function replayRemedies(timeline: Timeline, question: Question): string[] {
  const remedies = answerInWords(timeline, question).report?.helping ?? [];
  return remedies.flatMap(({ actions }) => (actions === null ? [] : replay(timeline, actions, question)));
}

/** S2 leads, and appends an entry just after a partition has left no side with a majority. */
function splitThreeWays(seed: number, atUs: number, later: readonly object[] = []): Timeline {
  const actions = [
    { at: 300, do: 'partition', groups: [['S2', 'S5'], ['S1', 'S4'], ['S3']] },
    { at: 310, do: 'submit', client: 'C1', server: 'S2', command: 'set k 7' },
    ...later,
  ];
  const raft = { noOpOnElection: seed % 8 === 0 };
  return runTimeline({ raftlight: 1, seed, servers: 5, raft, timers: { scriptMs: { S2: [10] } }, actions }, { atUs });
}

test.each([
  ['replaced', { at: 320, every: 20_000, until: 30_000 }],
  // A what-if drops an action that has not begun.
  ['leaderLacks', { at: 20_000 }],
])('a remedy that ends the outage but loses the entry is not offered: %s', (_, timing) => {
  const lateWrite = { ...timing, do: 'submit', client: 'C1', server: 'leader', command: 'set k 8' };
  const timeline = splitThreeWays(12, 620_000, [lateWrite]);
  const outcomes = replayRemedies(timeline, { kind: 'commit', index: 1, term: 1 });
  expect(outcomes.filter((outcome) => outcome !== 'committed')).toEqual([]);
});

test('the conditions work only towards electing a server that has the entry', () => {
  const { finding, conditions } = answerInWords(
    splitThreeWays(1, 620_000),
    { kind: 'commit', index: 1, term: 1 },
    false,
  );
  expect(conditions[0]).toMatch(patternOf(en.whyNotTexts.conditions.holderMustSucceed));
  expect(finding.conditions[0]?.parts.find(({ claim }) => claim.key === 'majority')?.claim).toMatchObject({
    server: 5,
  });
});

test('every remedy commits a random uncommitted entry', async ({ annotate }) => {
  let checked = 0;
  let setAside = 0;

  for (let seed = firstSeed(); checked < sampleSize(2, 40, 6); seed++) {
    const dice = new RandomStream(seed, 81);
    const timeline =
      seed % 4 === 0 ? splitThreeWays(seed, dice.between(400, 1200) * 1000) : generateRandomOutage(seed).timeline;
    const questions = listAllOpenWhyNotQuestions(getMomentAtStep(timeline).world).filter(
      (each) => each.kind === 'commit',
    );
    if (questions.length === 0) continue;

    const found = replayRemedies(timeline, dice.pick(questions));
    for (const outcome of found) expect(outcome, `seed ${seed}`).toBe('committed');
    if (found.length === 0) setAside++;
    else checked++;
  }

  await annotate(`${checked} entries checked, ${setAside} without a remedy to replay`);
  expect(setAside, 'answers without a remedy').toBeLessThan(10 * checked);
});
