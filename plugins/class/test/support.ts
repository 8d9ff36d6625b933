import type { InvariantName } from '#engine/safety/invariants.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import type { Scenario } from '#scenario/types.ts';
import { Timeline } from '#timeline/timeline.ts';
import { applyGroupAnswers, findNextDecisionRound, type ServerDecision } from '../src/model/decisions.ts';
import { tallyVotes } from '../src/model/poll.ts';
import type { AnswerCounts, ClassScreen, LecturerResponse, PhoneQuestionView } from '../src/model/protocol.ts';

export const LECTURER_KEY = 'a'.repeat(32);
export const OTHER_LECTURER_KEY = 'b'.repeat(32);

export function createQuestionView(kind: PhoneQuestionView['kind'], options: readonly string[]): PhoneQuestionView {
  return { title: '', above: '', question: 'Which one?', kind, options, logs: null };
}

export function createPollScreen(
  poll: string,
  views = [createQuestionView('letters', ['Yes', 'No', 'Perhaps'])],
  isOpen = true,
): ClassScreen {
  return { poll, isOpen, language: 'en', right: null, home: null, views };
}

/** Adds the counts of the screen's poll to a response. They are complete as long as the lecturer acknowledges no vote. */
export function withCounts<Response extends Pick<LecturerResponse, 'votes'>>(
  response: Response,
  { poll, views }: ClassScreen,
): Response & { readonly counts: readonly AnswerCounts[] } {
  const { heard } = tallyVotes({ heard: {}, ballots: {} }, response.votes);
  return { ...response, counts: views.map((_, group) => heard[poll]?.[group] ?? {}) };
}

export async function loadClassScene(): Promise<Scenario> {
  const scene = await loadSceneScenario('class-is-the-cluster', null);
  if (!scene.ok) throw new Error('the scene for the class cannot be opened');
  return scene.value;
}

/** The class scene ends before this simulated time. */
export const CLASS_SCENE_END_US = 560_000;

type AnswerRound = (round: readonly ServerDecision[]) => Promise<readonly boolean[]> | readonly boolean[];

/** Simulates a run round by round, as the page does, taking each round's decisions from `answer`. */
export async function simulateClassRounds(scenario: Scenario, answer: AnswerRound) {
  let timeline = Timeline.of(scenarioToSpec(scenario));
  const rounds: (readonly ServerDecision[])[] = [];
  for (let step = 0; ;) {
    const round = findNextDecisionRound(timeline, step);
    const last = round.at(-1);
    if (last === undefined || last.atUs > CLASS_SCENE_END_US) break;
    rounds.push(round);
    timeline = applyGroupAnswers(timeline, round, await answer(round));
    step = last.step;
  }
  timeline.extendTo({ atUs: CLASS_SCENE_END_US });
  return { timeline, rounds, lastStep: timeline.index.stepAt(CLASS_SCENE_END_US) };
}

/** Formats a decision as `S3 vote S5 at 30`: deciding server, kind of decision, sender of the message, time in ms. */
export function formatServerDecision({ message, kind, atUs }: ServerDecision): string {
  return `S${message.to} ${kind} S${message.from} at ${atUs / 1000}`;
}

/**
 * Mistakes in the class scene. Each lists the decisions that go against Raft, the invariant they violate, and the
 * decisions to blame.
 */
export const CLASS_SCENE_MISTAKES = {
  'two votes in a term': createMistake('electionSafety', 'S2 vote S5 at 30', 'S3 vote S5 at 30'),
  'a vote for an older log': createMistake(
    'leaderCompleteness',
    'S2 vote S4 at 365',
    'S3 vote S4 at 365',
    'S5 vote S4 at 365',
  ),
  'a commit without a majority': createMistake('committedIsDurable', 'S1 commit S2 at 245'),
  'entries that do not fit': createMistake('stateMachineSafety', 'S4 entries S2 at 462'),
};

/** A candidate needs only two votes besides its own, so a third wrong vote is not blamed. */
function createMistake(breaks: InvariantName, ...wrong: readonly string[]) {
  return { wrong, breaks, by: wrong.slice(0, 2) };
}
