import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { hash64 } from '#base/hash.ts';
import { buildLinkHash } from '#page/sharing/share.ts';
import { appStore } from '#page/store/store.ts';
import { en } from '#texts/en/index.ts';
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

function withEngine(hash: string, engine: number): string {
  const [prefix, packed = ''] = hash.split('.');
  const payload = JSON.parse(inflateRawSync(Buffer.from(packed, 'base64url')).toString()) as object;
  const changed = deflateRawSync(JSON.stringify({ ...payload, engine })).toString('base64url');
  return `${prefix}.${changed}.${hash64(changed).slice(0, 8)}`;
}

it('warns about a shared link only if an older engine may have made it', async () => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(linkToRemoval('P Q', 'readIndex'));
  const [shared] = await Promise.all([buildLinkHash(), tab.settle()]);

  await tab.visit(withEngine(shared, 1));
  expect(appStore.getState().notice?.text).toBe(en.links.runCorrected);

  appStore.getState().setNotice(null);
  await tab.visit(shared);
  expect(appStore.getState().notice).toBeNull();
});
