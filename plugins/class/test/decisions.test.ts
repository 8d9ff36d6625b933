import { describe, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { scheduledActionToJson } from '#scenario/json/action-json.ts';
import { encodeRunLink, parseLink } from '#scenario/links/link.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { Timeline } from '#timeline/timeline.ts';
import { sampleSize } from '../../../test/level.ts';
import {
  applyGroupAnswers,
  findDecisionsCausingViolation,
  findNextDecisionRound,
  resolveGroupVote,
} from '../src/model/decisions.ts';
import {
  computePercentCorrect,
  countVotesPerOption,
  encodeGuessAsPhoneAnswer,
  getPeerInstructionAdvice,
} from '../src/model/poll.ts';
import {
  CLASS_SCENE_MISTAKES,
  createQuestionView,
  formatServerDecision,
  loadClassScene,
  simulateClassRounds,
} from './support.ts';

const scene = await loadClassScene();

async function hashByLink(scenario: Scenario, timeline: Timeline, step: number): Promise<string> {
  const whole = { ...scenario, actions: timeline.spec.actions.map(scheduledActionToJson) };
  const link = {
    scenario: whole,
    position: { step, offsetUs: 0 },
    fingerprint: stateHash(timeline.worldAt(step)),
    branch: null,
    view: {},
  };
  const read = await parseLink(await encodeRunLink(link, deflateCompression), deflateCompression);
  if (!read.ok || read.value.kind !== 'run') throw new Error(`the link cannot be read: ${JSON.stringify(read)}`);
  const again = Timeline.of(scenarioToSpec(read.value.scenario));
  again.extendTo({ steps: step });
  return stateHash(again.worldAt(step));
}

const wrongIn = (wrong: readonly string[]) =>
  simulateClassRounds(scene, (round) =>
    round.map((choice) => choice.raft !== wrong.includes(formatServerDecision(choice))),
  );

describe('the class as the cluster', () => {
  it('is asked about votes, entries and commits, and never about a heartbeat', async () => {
    const { rounds, timeline } = await wrongIn([]);
    const asked = rounds.map(
      (round) => `${round[0]?.kind} ${round.map(({ message, raft }) => `${message.to}${raft ? '+' : '-'}`).join('')}`,
    );
    expect(asked.join(', ')).toBe(
      'vote 2+3+4+5-, vote 1-2-3-4-, entries 2+3+4+5+, commit 1-, commit 1+, entries 2+, commit 1-, entries 3+5+, commit 1+, ' +
        'vote 2-3-5-, vote 3+4+5+, entries 3+4-5+, entries 4+, commit 2-, commit 2+',
    );
    expect(timeline.spec.actions).toEqual(scenarioToSpec(scene).actions);
  });

  it('follows the majority of a group, or Raft after a tie or without answers', () => {
    expect([resolveGroupVote(3, 2, false), resolveGroupVote(2, 3, true)]).toEqual([true, false]);
    expect([resolveGroupVote(4, 4, true), resolveGroupVote(4, 4, false), resolveGroupVote(0, 0, true)]).toEqual([
      true,
      false,
      true,
    ]);
  });

  it.each(Object.entries(CLASS_SCENE_MISTAKES))(
    'names the decisions that broke each safety rule: %s',
    async (_, { wrong, breaks, by }) => {
      const { timeline, lastStep } = await wrongIn(wrong);
      const blamed = timeline.violations.map(
        (violation) =>
          [violation.invariant, findDecisionsCausingViolation(timeline, violation).map(formatServerDecision)] as const,
      );
      expect(blamed).toContainEqual([breaks, by]);
      expect(blamed.filter(([, culprits]) => culprits.length === 0)).toEqual([]);
      expect(await hashByLink(scene, timeline, lastStep)).toBe(stateHash(timeline.worldAt(lastStep)));
    },
  );

  it('does not blame a mistake that did no harm', async () => {
    const { wrong, breaks, by } = CLASS_SCENE_MISTAKES['a vote for an older log'];
    const { timeline } = await wrongIn(['S4 vote S1 at 25', 'S5 entries S1 at 130', ...wrong]);
    const [violation] = timeline.violations.filter(({ invariant }) => invariant === breaks);
    expect(violation && findDecisionsCausingViolation(timeline, violation).map(formatServerDecision)).toEqual(by);
  });

  it('forgets later decisions when the groups decide again', async () => {
    const { timeline } = await wrongIn(CLASS_SCENE_MISTAKES['a vote for an older log'].wrong);
    const round = findNextDecisionRound(timeline, 0);
    expect(
      applyGroupAnswers(
        timeline,
        round,
        round.map(({ raft }) => raft),
      ).spec.actions,
    ).toEqual(scenarioToSpec(scene).actions);
  });

  const seeds = Array.from({ length: sampleSize(6, 24) }, (_, index) => index + 1);
  it.each(seeds)(
    'attributes each violation to a decision, and replays from its link, with random mistakes %i',
    async (seed) => {
      const dice = new RandomStream(seed);
      const scenario: Scenario =
        seed % 2 === 0 ? scene : { ...scene, seed, network: {}, disks: { writeMs: seed % 4 === 1 ? 0 : [1, 4] } };
      const { timeline, lastStep } = await simulateClassRounds(scenario, (round) =>
        round.map(({ raft }) => raft !== dice.chance(20)),
      );
      expect(
        timeline.violations.filter((violation) => findDecisionsCausingViolation(timeline, violation).length === 0),
      ).toEqual([]);
      expect(await hashByLink(scenario, timeline, lastStep)).toBe(stateHash(timeline.worldAt(lastStep)));
    },
  );
});

describe('the answers to a question', () => {
  const letters = createQuestionView('letters', ['A', 'B', 'C']);
  const servers = createQuestionView('many', ['S1', 'S2', 'S3']);

  it('give the same bars whether they were typed or came from phones, and add up', () => {
    const counts = { 0: 14, 1: 11, 2: 6 };
    expect(countVotesPerOption(letters, { typed: counts, heard: {} })).toEqual([14, 11, 6]);
    expect(countVotesPerOption(letters, { typed: {}, heard: counts })).toEqual([14, 11, 6]);
    expect(computePercentCorrect(letters, { typed: { 1: 9 }, heard: counts }, 1)).toBe(50);
  });

  it('count for each chosen server, and are correct only if all servers are', () => {
    const right = encodeGuessAsPhoneAnswer([1, 3]);
    const heard = { [right]: 3, [encodeGuessAsPhoneAnswer([1])]: 2, [encodeGuessAsPhoneAnswer([])]: 1 };
    expect(countVotesPerOption(servers, { typed: {}, heard })).toEqual([5, 0, 3]);
    expect(computePercentCorrect(servers, { typed: {}, heard }, right)).toBe(50);
    expect(computePercentCorrect(servers, { typed: { 0: 4 }, heard }, right)).toBeNull();
  });

  it('prompt a discussion when 30 to 70 % are correct', () => {
    expect([29, 30, 70, 71].map(getPeerInstructionAdvice)).toEqual(['explain', 'talk', 'talk', 'goOn']);
  });
});
