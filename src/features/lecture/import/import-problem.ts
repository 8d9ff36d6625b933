import { appStore } from '#page/store/store.ts';
import { getLectureTexts } from '../texts/index.ts';

/** Ends an import. Its message is for the user, and has the cause and a way out. */
export class ImportProblem extends Error {}

export function getImportTexts(): ReturnType<typeof getLectureTexts>['importing'] {
  return getLectureTexts(appStore.getState().language).importing;
}
