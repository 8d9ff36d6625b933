import { type PageTextContext, useFeatureTexts, useTextContext } from '#page/store/texts.ts';
import { getPicturesTexts, type PicturesTexts } from '../texts/index.ts';

/** Has the texts that let a question stand on its own. */
export interface QuizContext extends PageTextContext {
  readonly texts: PicturesTexts;
}

export function useQuizContext(): QuizContext {
  return { ...useTextContext(), texts: useFeatureTexts(getPicturesTexts) };
}
