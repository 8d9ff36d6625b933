import { countDisplayColumns } from '#picture/layout/text-metrics.ts';

/** Number of characters that fill two lines in the large font. */
const MAX_MAIN_TEXT_LENGTH = 118;

interface MainText {
  readonly large: string;
  readonly small: string;
  /** Whether even the first sentence is too long, and needs a smaller font. */
  readonly isLong: boolean;
}

/** Splits a text into the sentences that fit on two large lines (at least one sentence) and the rest. */
export function splitMainText(text: string): MainText {
  const ends = [...text.matchAll(/[.?!](?= \p{Lu})|[。？！]|.$/gu)].map(({ index }) => index + 1);
  const end =
    ends.filter((offset) => countDisplayColumns(text.slice(0, offset)) <= MAX_MAIN_TEXT_LENGTH).pop() ?? ends[0];
  const large = text.slice(0, end);
  return { large, small: text.slice(end), isLong: countDisplayColumns(large) > MAX_MAIN_TEXT_LENGTH };
}
