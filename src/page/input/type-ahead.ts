import { pageState } from '#scheduler/page-lifetime.ts';

/** What is typed between the shortcut of a search field and the arrival of its code. */
const buffer = pageState(() => ({ text: '' }));

export function typeAhead(character: string): void {
  buffer().text += character;
}

/** Hands the text to its field, if there is any. */
export function takeTypedAhead(setText: (text: string) => void): void {
  const { text } = buffer();
  buffer().text = '';
  if (text !== '') setText(text);
}
