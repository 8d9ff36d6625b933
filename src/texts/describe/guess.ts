import type { CorrectAnswer, QuestionGuess } from '#analysis/questions/answer.ts';
import { getChoiceText, type StopJson, type TranslatedTextJson } from '#scenario/types.ts';
import type { TextContext } from '../types.ts';

interface GuessContext extends TextContext {
  readonly localize: (text: TranslatedTextJson) => string;
}

export function formatGuess(
  { texts: { quiz, common }, localize, name }: GuessContext,
  json: StopJson,
  guessed: QuestionGuess,
): string {
  if (typeof guessed !== 'number')
    return guessed.length === 0 ? quiz.noServer : guessed.map(name).join(common.signs.name);
  const choice = json.choices?.[guessed];
  return choice === undefined ? quiz.index(guessed) : localize(getChoiceText(choice));
}

/** Converts the correct answer to the guess that matches it. Null if the run does not determine an answer. */
export function toCorrectGuess(answer: CorrectAnswer | null): QuestionGuess | null {
  if (answer === null) return null;
  if (answer.kind === 'choice') return answer.right;
  return answer.kind === 'index' ? answer.index : answer.servers;
}
