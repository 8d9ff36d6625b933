import { generateRandomQuestion } from '#features/practise/model/random/generate.ts';
import type { DifficultyLevel, RandomQuestion, RandomQuestionKind } from '#features/practise/model/random/question.ts';
import { sampleSize } from '../../level.ts';

const SEEDS = Array.from({ length: sampleSize(2, 40) }, (_, place) => place + 1);

type Of<K extends RandomQuestionKind> = RandomQuestion & { readonly kind: K };

export function questionsOf<K extends RandomQuestionKind>(kind: K, level: DifficultyLevel): readonly Of<K>[] {
  return SEEDS.map((seed) => generateRandomQuestion({ kind, level, seed }) as Of<K>);
}
