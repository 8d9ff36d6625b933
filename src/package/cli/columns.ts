/** Aligns text in the columns of a terminal. */

const GRAPHEMES = new Intl.Segmenter();
/** Chinese, Japanese and Korean characters, their punctuation, full-width forms and emoji. */
const WIDE = /^[\p{sc=Han}\p{sc=Hangul}\p{Emoji_Presentation}\u3000-\u30ff\uff01-\uff60]/u;

/** Returns the number of columns that a text takes. A combining accent takes none, and a wide character two. */
export function measureWidth(text: string): number {
  let width = 0;
  for (const { segment } of GRAPHEMES.segment(text)) width += WIDE.test(segment) ? 2 : 1;
  return width;
}

/** Like `padEnd`, but counts columns. */
export function padToWidth(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - measureWidth(text)));
}
