import type { QuestionGuess } from '#analysis/questions/answer.ts';
import type { AnswerCounts, Ballots, PhoneQuestionView, Vote } from './protocol.ts';

/**
 * The answers to one round of a question. `heard` counts complete answers from phones; `typed` counts cards or raised
 * hands per option, as entered by the lecturer.
 */
export interface PollTally {
  readonly heard: AnswerCounts;
  readonly typed: AnswerCounts;
}

/** The votes from phones, keyed by poll ID. */
export interface PhoneVotes {
  /** The answer counts of each group. */
  readonly heard: { readonly [poll: string]: readonly AnswerCounts[] };
  /** Who is behind these counts, so that a vote that is changed or delivered twice counts once. */
  readonly ballots: { readonly [poll: string]: Ballots };
}

/** Adds votes to the tally. Each replaces its voter's earlier one. */
export function tallyVotes(before: PhoneVotes, votes: readonly Vote[]): PhoneVotes {
  const heard = { ...before.heard };
  const ballots = { ...before.ballots };

  for (const { poll, group, voter, answer } of votes) {
    const earlier = ballots[poll]?.[voter];
    const counts = { ...heard[poll]?.[group] };
    if (earlier !== undefined) counts[earlier] = (counts[earlier] ?? 0) - 1;
    counts[answer] = (counts[answer] ?? 0) + 1;

    const groupCount = Math.max(group + 1, heard[poll]?.length ?? 0);
    heard[poll] = Array.from({ length: groupCount }, (_, index) => heard[poll]?.[index] ?? {}).with(group, counts);
    ballots[poll] = { ...ballots[poll], [voter]: answer };
  }
  return { heard, ballots };
}

type QuestionFormat = Pick<PhoneQuestionView, 'kind' | 'options'>;

export function sumCounts(counts: AnswerCounts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

export function hasAnswers({ heard, typed }: PollTally): boolean {
  return sumCounts(heard) + sumCounts(typed) > 0;
}

export function answerIncludesOption(kind: PhoneQuestionView['kind'], answer: number, index: number): boolean {
  return kind === 'many' ? ((answer >> index) & 1) === 1 : answer === index;
}

/** Returns the number of students who chose each option. */
export function countVotesPerOption({ kind, options }: QuestionFormat, { heard, typed }: PollTally): number[] {
  return options.map((_, index) =>
    Object.entries(heard).reduce(
      (sum, [answer, count]) => (answerIncludesOption(kind, Number(answer), index) ? sum + count : sum),
      typed[index] ?? 0,
    ),
  );
}

/** Returns how many students chose none of a multi-select question's options. A hand count has it after the last option. */
export function countVotesForNone({ options }: QuestionFormat, { heard, typed }: PollTally): number {
  return (heard[0] ?? 0) + (typed[options.length] ?? 0);
}

/** Encodes a guess the way a phone would send it. Servers are numbered from 1, in the order of their options. */
export function encodeGuessAsPhoneAnswer(guess: QuestionGuess): number {
  return typeof guess === 'number' ? guess : guess.reduce((sum, server) => sum | (1 << (server - 1)), 0);
}

/**
 * Returns the percentage of correct answers. Null if there are no answers or no correct one, and for hand counts of a
 * multi-select question, which cannot be attributed to individuals.
 */
export function computePercentCorrect(
  { kind }: QuestionFormat,
  { heard, typed }: PollTally,
  right: number | null,
): number | null {
  const all = sumCounts(heard) + sumCounts(typed);
  if (right === null || all === 0 || (kind === 'many' && sumCounts(typed) > 0)) return null;
  return Math.round((100 * ((heard[right] ?? 0) + (kind === 'many' ? 0 : (typed[right] ?? 0)))) / all);
}

export type PeerInstructionAdvice = 'explain' | 'talk' | 'goOn';

/** Applies the peer instruction rule of thumb: discussion helps when 30 to 70 % of the answers are correct. */
export function getPeerInstructionAdvice(percent: number): PeerInstructionAdvice {
  if (percent < 30) return 'explain';
  return percent <= 70 ? 'talk' : 'goOn';
}
