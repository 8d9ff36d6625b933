/** A note of more characters is a paragraph rather than a headline, and is set smaller. */
const MAX_HEADLINE_LENGTH = 140;

export function isLongNote(text: string): boolean {
  return text.length > MAX_HEADLINE_LENGTH;
}
