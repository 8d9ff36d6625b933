import type { ChoiceLabels } from '#scenario/choice-labels.ts';

/** A scene's question with its answer key, in one language, for export to a course system, a spreadsheet or paper. */
export interface QuizItem {
  /** What the reader needs for the answer, in reading order. */
  readonly premises: readonly Premise[];
  /** Says what only the link shows. Null if the question stands alone. */
  readonly caveat: string | null;
  readonly question: string;
  /** Empty if the question is answered by clicking in the picture, or is for discussion. */
  readonly choices: readonly string[];
  readonly choiceLabels: ChoiceLabels;
  /** Null if the question has no correct answer. */
  readonly key: QuizAnswerKey | null;
  /** The correct answer as text. */
  readonly right: string | null;
  readonly because: string;
  /** A link to the moment at which the question is asked. Empty if the page has no public URL. */
  readonly link: string;
}

export type QuizAnswerKey =
  /** `right` is the index of the correct choice. */
  | { readonly kind: 'choice'; readonly right: number }
  | { readonly kind: 'index'; readonly index: number }
  /** All options that can be ticked. At least one is correct: if no server is, the "nobody" option is. */
  | { readonly kind: 'servers'; readonly options: readonly QuizServerOption[] };

export interface QuizServerOption {
  readonly name: string;
  readonly isRight: boolean;
}

/** All texts are plain, and each format escapes them. A list or a table is introduced by `text`. */
export type Premise =
  | { readonly kind: 'paragraph'; readonly text: string }
  | { readonly kind: 'steps' | 'list'; readonly text: string; readonly items: readonly string[] }
  | {
      readonly kind: 'table';
      readonly text: string;
      readonly head: readonly string[];
      readonly rows: readonly (readonly string[])[];
    };
