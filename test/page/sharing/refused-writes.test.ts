import { expect, it, onTestFinished, vi } from 'vitest';
import { buildLinkHash } from '#page/sharing/share.ts';
import { app } from '../page.tsx';
import { Tab } from '../tab.ts';

async function openTab(): Promise<Tab> {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load('#/run?servers=3&at=1s');
  return tab;
}

/** Imitates Safari's rate limit. */
function refuseWrites() {
  return (['pushState', 'replaceState'] as const).map((method) =>
    vi.spyOn(history, method).mockImplementation(() => {
      throw new DOMException('too many calls', 'SecurityError');
    }),
  );
}

it('catches up with the address once the browser accepts writes again, and Back still undoes the edit', async () => {
  const tab = await openTab();
  const before = location.hash;
  const spies = refuseWrites();

  app().openScenario({ raftlight: 1, servers: 4 }, { kind: 'custom' });
  await vi.advanceTimersByTimeAsync(30_000);
  expect(location.hash).toBe(before);

  for (const spy of spies) spy.mockRestore();
  await tab.settle();
  expect(location.hash).toBe(await buildLinkHash());

  await tab.go(-1);
  expect(app().scenario.servers).toBe(3);
});

it('gives up in a frame that refuses every write', async () => {
  const tab = await openTab();
  const spies = refuseWrites();

  app().seekTime(500_000);
  await tab.settle();
  for (const spy of spies) spy.mockRestore();

  expect(vi.getTimerCount()).toBe(0);
});
