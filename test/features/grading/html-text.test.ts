import { expect, it } from 'vitest';
import { htmlToText } from '#features/grading/model/html-text.ts';

it.each([
  ['<p>Zo&euml; &mdash; late</p>', 'Zoë — late\n'],
  ['<!-- <p>draft</p> --><p title="a > b">on start():</p>\n  <p>  x = 1</p>', 'on start():\n  x = 1\n'],
  ['<pre>a\n\n  b</pre>', 'a\n\n  b\n'],
  ['<style>p > b {}</style><a href=#/run?a=1&amp;b=2><b>Ada</b></a>', 'Ada #/run?a=1&b=2 '],
  ['<table><tr><td>Ada<br>King<td><p>7</p><tr><td>Bo<td>8</table>', 'Ada King\t 7\nBo\t8\n'],
])('reads %j', (html, text) => {
  expect(htmlToText(html)).toBe(text);
});
