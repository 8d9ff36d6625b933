import { expect, it } from 'vitest';
import { parseTypedOperation } from '#page/commands/client-commands.ts';
import { getTexts, listLanguages, loadTexts } from '#texts/index.ts';
import { en } from '../../english.ts';

it.each([
  ['SET x 5', { kind: 'set', key: 'x', value: 5 }],
  [' Set Door Open', { kind: 'set', key: 'Door', value: 'Open' }],
  ['X=5', { kind: 'set', key: 'X', value: 5 }],
  ['x+1', { kind: 'add', key: 'x', amount: 1 }],
  ['x - 2', { kind: 'add', key: 'x', amount: -2 }],
  ['Get x', { kind: 'get', key: 'x' }],
])('reads the command “%s”, and keeps the case of its key and value', (text, value) => {
  expect(parseTypedOperation(text, en)).toEqual({ ok: true, value });
});

it.each(listLanguages())('points from an unknown scene to the list of scenes, in %s', async (language) => {
  await loadTexts(language);
  const { links, topbar } = getTexts(language);

  for (const meant of [null, 'lease']) expect(links.noScene('nope', meant)).toContain(`“${topbar.scenes}”`);
});
