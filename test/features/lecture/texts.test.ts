import { expect, it } from 'vitest';
import { author } from '#features/lecture/texts/zh-Hans/author.ts';

it('joins nested Chinese phrases without a space between Chinese characters', () => {
  expect(author.revealAt(author.after(3))).not.toMatch(
    /\p{Script=Han}[ ,.:;?!]\p{Script=Han}|\p{Script=Han}\w|\w\p{Script=Han}|[a-z]{4}/u,
  );
});
