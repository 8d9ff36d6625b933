import { persistedValue } from '../persisted.ts';

const MAX_SAVED_SCRIPTS = 30;
/** An edit that removes more characters than this keeps the earlier text too. */
const MAX_FORGOTTEN_LENGTH = 20;

/** The texts that the user has written, the latest first. */
export const savedScripts = persistedValue<readonly string[]>(
  'scripts',
  (stored) => (JSON.parse(stored ?? '[]') as unknown[]).filter((text) => typeof text === 'string'),
  (texts) => JSON.stringify(texts),
);

/** Returns the one replacement that turns a text into another. */
export function findChange(before: string, after: string): { from: number; to: number; insert: string } {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from++;
  let kept = 0;
  while (from + kept < shorter && before.at(-1 - kept) === after.at(-1 - kept)) kept++;
  return { from, to: before.length - kept, insert: after.slice(from, after.length - kept) };
}

export function saveScript(text: string, before: string): void {
  const { from, to } = findChange(before, text);
  const outdated = to - from > MAX_FORGOTTEN_LENGTH ? [text] : [text, before];
  savedScripts.update((saved) => {
    const texts = [text, ...saved.filter((other) => !outdated.includes(other))];
    return texts.filter((other) => other.trim() !== '').slice(0, MAX_SAVED_SCRIPTS);
  });
}
