import { beforeEach, expect, it } from 'vitest';
import { stateHash } from '#engine/cluster/encode.ts';
import { capturePlace } from '#page/store/store.ts';
import GOLDEN_LINKS from '../golden/links.json' with { type: 'json' };
import { GOLDEN_LINK_SOURCES } from '../golden/links.ts';
import { app } from '../page/page.tsx';
import { Tab } from '../page/tab.ts';
import LINKS_OF_0_15 from './records/0760ba453-links.json' with { type: 'json' };

/** A released link opens in the page as it did. The records hold what the release itself showed on a laptop. */

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

function getShownHash(branchId = app().branchId): string | undefined {
  const { timeline } = app().branches.find(({ id }) => id === branchId) ?? {};
  return timeline && stateHash(timeline.worldAt(app().cursor.step));
}

it.each(LINKS_OF_0_15)('opens the place that version 0.15.0 did: $name', async (record) => {
  await tab.load(record.hash);

  expect(app().notice).toBeNull();
  expect(getShownHash()).toBe(record.stateHash);
  expect(app().branches.map(({ name }) => name)).toEqual(record.branchNames);
  expect(capturePlace()).toMatchObject(record.place);
});

it.each(GOLDEN_LINKS)('opens a published link at its moment, with its notes: $name', async (link) => {
  const { notes = [] } = GOLDEN_LINK_SOURCES.find(({ name }) => name === link.name) ?? {};
  await tab.load(link.hash);

  expect(app().cursor.step).toBe(link.step);
  // In a comparison, the link's own run is the first.
  expect(getShownHash(1)).toBe(link.stateHash);
  expect(app().notes.map(({ text }) => text)).toEqual(notes);
});
