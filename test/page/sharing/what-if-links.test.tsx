import { render, screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { returnToOriginal } from '#page/commands/arrow-keys.ts';
import { Headline } from '#page/headline/headline.tsx';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { editActions } from '#page/store/branches/action-edit.ts';
import { openVariant } from '#page/store/branches/variants.ts';
import { findReceivedOriginal, getCurrentRun } from '#page/store/current-run.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { appendLinkOriginal, parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, openDefaultRun, openSceneAt, renderDialog, seekToMs, timeline, world } from '../page.tsx';
import { Tab } from '../tab.ts';
import { withoutLinkPart } from './link-parts.ts';

const { received } = en.branches;
const RUN = '#/run?servers=3&do=crash-S2@300ms,restart-S2@500ms&at=600ms';

const crashS3 = (): void => applyActions({ do: 'crash', server: 3 });
const getMoment = () => ({ kind: getCurrentRun(app()).kind, cursor: app().cursor, hash: stateHash(world()) });

async function actInThePast(): Promise<void> {
  await openUrlHash(RUN);
  seekToMs(400);
  crashS3();
}

async function moveCrash(): Promise<void> {
  await openUrlHash(RUN);
  const crashes = timeline().spec.actions.slice(0, 1);
  editActions(new Map(crashes.map((placed) => [placed, [{ ...placed, place: { atUs: 250_000 } }]])), 'moved');
}

async function changeSeedOfScene(): Promise<void> {
  await openSceneAt('first-election', null, 200);
  openVariant((scenario) => ({ ...scenario, seed: 77 }), 'seed');
}

async function actInScene(): Promise<void> {
  await openSceneAt('first-election', null, 200);
  crashS3();
}

async function actInScript(): Promise<void> {
  await openUrlHash(`#/run?script=${encodeURIComponent('servers: A B C\nA wins\nA commits k=1')}&mode=stage`);
  app().openAt(app().scenario.script?.lines[0]?.lastStep ?? 0, 0);
  crashS3();
}

it.each([
  [
    'an action in the past',
    actInThePast,
    `${received.added('crash S3 at 400 ms')} ${received.removed('restart S2 at 500 ms')}`,
  ],
  ['a moved action', moveCrash, received.moved('crash S2', 300, 250)],
  ['another setting', changeSeedOfScene, /^It runs with “[^“]*: 77”\.$/],
  ['an action in a scene', actInScene, `${received.added('crash S3 at 200 ms')} ${received.withoutRest.scene}`],
  ['an action in a script', actInScript, `${received.addedAtLine('crash C', 2)} ${received.withoutRest.script}`],
])('tells the recipient of %s, and leads back to where the sender would return', async (_, change, sentence) => {
  await change();
  const whatIf = getMoment();
  const hash = await buildLinkHash();
  returnToOriginal();
  const original = getMoment();

  openDefaultRun();
  expect(await openUrlHash(hash)).toEqual({ kind: 'fine' });
  expect(getMoment()).toEqual(whatIf);
  expect(await buildLinkHash()).toBe(hash);

  const { unmount } = render(<Headline />);
  expect(await screen.findByText(sentence)).toBeVisible();
  unmount();

  returnToOriginal();
  expect(getMoment()).toEqual(original);
});

it('carries the stops of an own scene, but not their notes', async () => {
  const stop = { at: 300, text: { en: 'Look at S1.' } };
  app().openScenario({ ...defaultScenario, beats: [{ ...stop, notes: { en: 'Ask Kim.' } }] }, { kind: 'link' });
  crashS3();

  const hash = await buildLinkHash();
  expect(JSON.stringify(await parseLink(hash, deflateCompression))).not.toContain('Kim');
  await openUrlHash(hash);
  returnToOriginal();
  expect(app().scenario.beats).toEqual([stop]);
});

it('leaves the way back out of QR codes and frames, and keeps the screen', async () => {
  await moveCrash();
  app().select({ kind: 'server', id: 1 });
  const hash = await buildLinkHash();
  expect(hash).toMatch(/^#\/run\/v7\.[\w.-]+\?original=[\w-]+&show=[\w-]+$/);
  expect(await buildLinkHash({ mode: 'embed' })).not.toContain('original=');
  expect(withoutLinkPart(hash, 'original')).toBe(hash.replace(/original=.*&/, ''));

  app().select(null);
  await renderDialog({ kind: 'share' }, en.dialogs.share.title);
  await screen.findByDisplayValue(/original=/);
  expect(screen.getByLabelText(en.embed.qrImage(`${location.origin}/${hash.replace(/\?.*/, '')}`))).toBeInTheDocument();
});

it('reads the way back from a link that a mail program has changed', async () => {
  await actInThePast();
  app().select({ kind: 'server', id: 1 });
  const hash = await buildLinkHash();

  const mailed = hash.replaceAll('=', '=3D').replace('original', 'orig=\r\ninal');
  for (const mangled of [mailed, `${hash.replace('&', '&amp;')}).`, `#${encodeURIComponent(hash.slice(1))}`])
    expect(await parseLink(mangled, deflateCompression)).toEqual(await parseLink(hash, deflateCompression));
});

it('opens the what-if alone if its original is cut off, unknown or runs differently', async () => {
  await actInScene();
  const { hash: expected } = getMoment();
  const hash = await buildLinkHash();
  const withScene = (scene: string): Promise<string> => {
    const original = { run: { scene, variant: null }, forkStep: 3, cursor: { step: 3, atUs: 0 }, fingerprint: '0' };
    return appendLinkOriginal(withoutLinkPart(hash, 'original'), original, deflateCompression);
  };

  for (const damaged of [hash.slice(0, -20), await withScene('of-tomorrow'), await withScene('first-election')]) {
    expect(await openUrlHash(damaged)).toEqual({ kind: 'badOriginal' });
    expect(getMoment()).toMatchObject({ kind: 'free', hash: expected });
  }
});

it('still knows after a reload that the what-if was received', async () => {
  await moveCrash();
  const hash = await buildLinkHash();
  const tab = new Tab();
  onTestFinished(() => tab.close());

  await tab.load(hash);
  await tab.reload();
  expect(findReceivedOriginal(app())).not.toBeNull();
});
