import { describe, expect, it } from 'vitest';
import { COURSE_CHAPTERS } from '#scenario/library/course.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import { getChoiceText, isClaimChoice } from '#scenario/types.ts';
import { ALL_SCENES, getAnswerKeys } from './answer-keys.ts';
import { loadScene } from './support.ts';

const scenes = await Promise.all(
  ALL_SCENES.map(async (scene) => ({ ...scene, scenario: await loadScene(scene.id, scene.variant) })),
);
const QUESTIONS = scenes.flatMap(({ name, scenario }) =>
  getAnswerKeys(scenario).flatMap(({ stopIndex, answer }) => {
    const { choices = [] } = scenario.beats?.[stopIndex] ?? {};
    return answer?.kind === 'choice' && answer.right !== null
      ? [{ name, stopIndex, choices, right: answer.right }]
      : [];
  }),
);

/** Picks among the answers without knowing Raft. Returns the positions that tie, or none if it does not apply. */
type Strategy = (answers: readonly string[]) => readonly number[];

const findPositions = (answers: readonly string[], matches: (answer: string) => boolean): number[] =>
  answers.flatMap((answer, position) => (matches(answer) ? [position] : []));

const byLength =
  (pick: (...lengths: number[]) => number): Strategy =>
  (answers) =>
    findPositions(answers, ({ length }) => length === pick(...answers.map((answer) => answer.length)));

/** The only answer that begins with a word of its own, such as the one "No" among "Yes" and "Yes". */
const oddOneOut: Strategy = (answers) => {
  const getFirstWord = (answer: string): string | undefined => /^\w*/.exec(answer)?.[0];
  const odd = findPositions(
    answers,
    (answer) => answers.filter((other) => getFirstWord(other) === getFirstWord(answer)).length === 1,
  );
  return odd.length === 1 ? odd : [];
};

const atPosition =
  (position: number): Strategy =>
  (answers) =>
    position < answers.length ? [position] : [];

const STRATEGIES: Readonly<Record<string, Strategy>> = {
  'the longest': byLength(Math.max),
  'the shortest': byLength(Math.min),
  'the odd one out': oddOneOut,
  'the odd one out among yes and no': (answers) =>
    answers.every((answer) => /^(Yes|No)\b/.test(answer)) ? oddOneOut(answers) : [],
  'the first': atPosition(0),
  'the second': atPosition(1),
  'the third': atPosition(2),
  'the fourth': atPosition(3),
  'the last': (answers) => [answers.length - 1],
};

/** Returns by how many percentage points a strategy beats chance, on the questions to which it applies. */
function measureAdvantage(strategy: Strategy): number {
  const gains = QUESTIONS.flatMap(({ choices, right }) => {
    const picked = strategy(choices.map((choice) => getChoiceText(choice).en));
    return picked.length === 0 ? [] : [Number(picked.includes(right)) / picked.length - 1 / choices.length];
  });
  return (100 * gains.reduce((sum, gain) => sum + gain, 0)) / gains.length;
}

describe('guessing in the library', () => {
  it.each(Object.entries(STRATEGIES))('“%s” does not beat chance by ten points', (_, strategy) => {
    expect(measureAdvantage(strategy)).toBeLessThan(10);
  });

  it.each([Math.max, Math.min])('ruling out an answer by its length does not help either: %o', (pick) => {
    expect(measureAdvantage(byLength(pick))).toBeGreaterThan(-10);
  });
});

const TAUGHT_SCENES = new Set([
  ...COURSE_CHAPTERS.flatMap(({ scene, sequel }) => [scene, sequel ?? []].flat()),
  ...(['short-lecture', 'short-lecture-2', 'lecture'] as const).flatMap((name) =>
    NAMED_PLAYLISTS[name].map(({ id }) => id),
  ),
]);

it('every wrong choice in the course and the lectures has a reply of its own', () => {
  const taught = QUESTIONS.filter(({ name }) => TAUGHT_SCENES.has(name));
  const replies = taught.flatMap(({ name, stopIndex, choices, right }) =>
    choices
      .filter((_, position) => position !== right)
      .map((choice) => ({ name, stopIndex, reply: isClaimChoice(choice) ? choice.reply?.en : undefined })),
  );
  expect(replies.length).toBeGreaterThan(100);
  expect(replies.filter(({ reply }) => reply === undefined)).toEqual([]);
  expect(new Set(replies.map(({ reply }) => reply)).size).toBe(replies.length);
});

it('every question of the course and the lectures that is answered by a tap has replies', () => {
  const taps = scenes
    .filter(({ name }) => TAUGHT_SCENES.has(name))
    .flatMap(({ name, scenario: { beats = [] } }) => beats.flatMap(({ tap }) => (tap ? { name, tap } : [])));
  expect(taps).not.toEqual([]);
  expect(taps.filter(({ tap }) => tap.replies === undefined)).toEqual([]);
});
