import { expect, test } from 'vitest';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { toClause } from '#features/why-not/describe/repairs.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { en } from '../../../english.ts';
import { firstSeed, sampleSize } from '../../../level.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { patternOf } from '../../../text-patterns.ts';
import { answerInWords } from './judge.ts';
import { getMomentAfterActions, getMomentAtStep, listRaftServerStates, listRunningLeaders } from './observed.ts';
import { generateRandomOutage } from './outages.ts';
import { listAllOpenWhyNotQuestions } from './questions.ts';

const { help, outcomes } = en.whyAnswers;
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

/** Checks each remedy that can be replayed, in the list and in the short answer. Returns their outcomes. */
function checkRemedies(timeline: Timeline, question: Question, label: string): string[] {
  const { report, paragraphs } = answerInWords(timeline, question);
  const advice = paragraphs.find((each) => patternOf(help.repairs).test(each)) ?? '';
  const warning = paragraphs.find((each) => patternOf(help.repairsInVain).test(each)) ?? '';
  const found: string[] = [];

  for (const { text, actions, warning: note } of report?.helping ?? []) {
    if (actions === null) continue;
    const actual = replay(timeline, actions, question);
    const expected = actual === 'committed' ? null : outcomes[actual];
    const place = `${label}: ${text}`;

    expect.soft(note, place).toBe(expected);
    if (advice.includes(toClause(text))) expect.soft(actual, place).toBe('committed');
    if (warning.includes(toClause(text))) expect.soft(warning, place).toContain(expected);
    found.push(actual);
  }
  return found;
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
])('a remedy that ends the outage but loses the entry is not said to help: %s', (outcome, timing) => {
  const lateWrite = { ...timing, do: 'submit', client: 'C1', server: 'leader', command: 'set k 8' };
  const timeline = splitThreeWays(12, 620_000, [lateWrite]);
  expect(checkRemedies(timeline, { kind: 'commit', index: 1, term: 1 }, 'three sides')).toContain(outcome);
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

test('what an answer says of a remedy is true of a random uncommitted entry', async ({ annotate }) => {
  const counts: Record<string, number> = {};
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

    const found = checkRemedies(timeline, dice.pick(questions), `seed ${seed}`);
    for (const outcome of found) counts[outcome] = (counts[outcome] ?? 0) + 1;
    if (found.length === 0) setAside++;
    else checked++;
  }

  await annotate(`${checked} entries checked, ${setAside} without a remedy to replay: ${JSON.stringify(counts)}`);
  expect(setAside, 'answers without a remedy').toBeLessThan(10 * checked);
});
