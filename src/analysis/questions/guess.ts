import type { CorrectAnswer, QuestionGuess } from './answer.ts';

export function isGuessCorrect(answer: CorrectAnswer, guess: QuestionGuess): boolean {
  if (answer.kind === 'choice') return answer.right === guess;
  if (answer.kind === 'index') return answer.index === guess;
  return (
    typeof guess !== 'number' &&
    guess.length === answer.servers.length &&
    answer.servers.every((server) => guess.includes(server))
  );
}
