import { expect, it } from 'vitest';
import { buildTextAnnotationVariants } from '#picture/marks/annotations.ts';

it.each([
  ['waits for x=1, retry 2', ['waits for x=1,', 'retry 2']],
  ['no reply from P3, P4, P5', ['no reply from P3,', 'P4, P5']],
])('a narrow label breaks after each phrase, but not after each name: %s', (content, expected) => {
  const [, narrow] = buildTextAnnotationVariants(content);
  const lines = narrow?.marks.flatMap((mark) => ('text' in mark ? mark.text.trim() : []));
  expect(lines).toEqual(expected);
});
