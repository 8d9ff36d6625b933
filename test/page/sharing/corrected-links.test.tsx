import { act, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import NoteStrip from '#page/sharing/note-strip.tsx';
import { buildLinkHash } from '#page/sharing/share.ts';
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

function linkToRemoval(servers: string, reads: string): string {
  const script = `servers: ${servers}\nwith: reads=${reads}\nP wins\nP commits k=1\nQ crashes\nP tries to read k\nP removes Q`;
  return `#/run?event=0&script=${encodeURIComponent(script)}`;
}

it('says that a link ran differently if a removal completes a round, even after the link’s moment', async () => {
  expect(await openAndReadNotice(linkToRemoval('P Q', 'readIndex'))).toBe(en.links.runCorrected);
});

it.each([
  ['P Q R', 'readIndex'],
  ['P Q', 'log'],
])('says nothing if no round waited for the removal: servers %s, reads=%s', async (servers, reads) => {
  expect(await openAndReadNotice(linkToRemoval(servers, reads))).toBeUndefined();
});

it('says so if the leader gives up a learner that is up to date but down', async () => {
  const script =
    'with: catchUpRounds=2\nS1 wins\nS1 commits k=1\nS1 adds S4 as a learner\ntime passes\nS4 crashes\nS1 tries to promote S4';
  expect(await openAndReadNotice(`#/run?script=${encodeURIComponent(script)}`)).toBe(en.links.runCorrected);
});

it('warns about a shared link only if an older engine may have made it', async () => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(linkToRemoval('P Q', 'readIndex'));
  const [shared] = await Promise.all([buildLinkHash(), tab.settle()]);

  await tab.visit(withEngine(shared, 1));
  expect(appStore.getState().notice?.text).toBe(en.links.runCorrected);

  for (const hash of [withEngine(shared, 2), shared]) {
    appStore.getState().setNotice(null);
    await tab.visit(hash);
    expect(appStore.getState().notice).toBeNull();
  }
});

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

  render(<NoteStrip />);
  await act(() => tab.settle());
  expect(screen.getByText(en.dialogs.share.notes.elsewhere)).toBeInTheDocument();
});
