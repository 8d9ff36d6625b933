import type { PicturesTexts } from '../texts/index.ts';

const PARENTHESIS = / ?[(（][^)）]*[)）]/g;
const AFTER_SENTENCE = /(?<=[.?!] |[。？！])/;

/**
 * Removes the parentheses and sentences in which a scene of the library explains its picture. "S1 has a snapshot (the
 * grey block). The lock marks a committed entry." becomes "S1 has a snapshot."
 */
export function removePictureRemarks(text: string, { premises }: PicturesTexts): string {
  const phrases = premises.picturePhrases.split('|');
  const isAboutPicture = (part: string): boolean => phrases.some((phrase) => part.includes(phrase));

  const sentences = text.replace(PARENTHESIS, (aside) => (isAboutPicture(aside) ? '' : aside)).split(AFTER_SENTENCE);
  return sentences
    .filter((sentence) => !isAboutPicture(sentence))
    .join('')
    .trim();
}
