import { act, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import ReaderWords from '#page/reader/reader-words.tsx';
import { appStore } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
import { buildMismatchedLinks, withEngine } from '../../scenario/links/mismatched-links.ts';
import { Tab } from '../tab.ts';

async function openAndReadNotice(hash: string) {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(hash);

  expect(appStore.getState().firstVisit, 'whether the default run opened instead').toBe(false);
  return appStore.getState().notice?.text;
}

const links = await buildMismatchedLinks();
const { differs, originalCorrected, badOriginal } = en.links;

it.each([
  ['a run', withEngine(links.run, 2), differs.correction(5)],
  ['a scene', links.scene, differs.correction(5)],
  ['a library scene in a list', links.listedScene, differs.correction(5)],
  ['an own scene in a list', links.ownScene, differs.correction(5)],
  ['the run beside', withEngine(links.beside, 2), differs.correction(5)],
  ['the original', withEngine(links.original, 2), originalCorrected],
])('names a correction if an older link does not match the fingerprint of %s', async (_, hash, notice) => {
  expect(await openAndReadNotice(hash)).toBe(notice);
});

it.each([
  ['a run', links.run, differs.unknown(5)],
  ['a run of a newer engine', withEngine(links.run, 99), differs.unknown(5)],
  ['the run beside', links.beside, differs.unknown(5)],
  ['the original', links.original, badOriginal],
])('names no correction if a link that is not older does not match the fingerprint of %s', async (_, hash, notice) => {
  expect(await openAndReadNotice(hash)).toBe(notice);
});

it.each([
  ['matches', withEngine(links.matching, 2)],
  ['is missing from a scene link', '#/scene/first-election?s=5'],
  ['is missing from a handwritten link', '#/run?servers=3&event=5'],
])('says nothing if the fingerprint %s', async (_, hash) => {
  expect(await openAndReadNotice(hash)).toBeUndefined();
});

it('marks a note whose moment a correction has changed, also after a reload', async () => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(withEngine(links.note, 2));
  await tab.reload();

  render(<ReaderWords />);
  await act(() => tab.settle());
  expect(screen.getByText(en.dialogs.share.notes.withoutMoment)).toBeInTheDocument();
});
