import { expect, it } from 'vitest';
import { IGNORED_REASONS } from '#engine/simulation/ignored-reasons.ts';
import { translateIgnoredReason } from '#texts/describe/phrases.ts';
import { en } from '../../english.ts';

it('words each published reason by its own text', () => {
  const worded = Object.entries(IGNORED_REASONS).map(([id, sentence]) => [id, translateIgnoredReason(sentence, en)]);
  expect(Object.fromEntries(worded)).toEqual(en.ignoredReasons);
});

it.each(['the disk is full', 'constructor', 'noLeader'])('leaves the reason "%s" of a recording as it is', (reason) => {
  expect(translateIgnoredReason(reason, en)).toBe(reason);
});
