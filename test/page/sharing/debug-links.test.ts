import { assert, beforeEach, expect, it } from 'vitest';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { removeCodeLine } from '#features/debugger/code/editing/edit-actions.ts';
import { toggleLineBreakpoint } from '#features/debugger/code/line-breakpoints.ts';
import { navigateByArrowKey, returnToOriginal } from '#page/commands/arrow-keys.ts';
import { switchWorkspace } from '#page/commands/workspace.ts';
import { isPaneInView, openPane } from '#page/layout/panes.ts';
import { getLayout } from '#page/layout/use-layout.ts';
import { exitPresentationMode } from '#page/scene/presentation-exit.ts';
import { startPresenting } from '#page/scene/presenting.ts';
import { restoreTab } from '#page/sharing/history-entry.ts';
import { toLinkDebug } from '#page/sharing/link-debug.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { lineBreakpointsPort } from '#page/store/ports.ts';
import { resizeViewport } from '#page/store/view/page-actions.ts';
import { followServers } from '#page/store/view/view-actions.ts';
import { appendLinkDebug } from '#scenario/links/link.ts';
import type { LinkDebug } from '#scenario/links/link-screen.ts';
import type { LinkViewOptions } from '#scenario/links/scene-link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '../../english.ts';
import { app, timeline, world } from '../page.tsx';
import { Tab } from '../tab.ts';
import { withoutLinkPart } from './link-parts.ts';

beforeEach(async () => {
  await lineBreakpointsPort.load();
});

const RUN = '#/run?servers=3&do=set-k-7@400ms&at=500ms';
const DEBUG: LinkDebug = {
  follow: [1, 3],
  breakpoints: [
    { line: { id: 'append.delete', servers: [3] }, isOn: true, fromHit: 1 },
    { source: 'S2.commitIndex > 4', isOn: false, fromHit: 2 },
  ],
  watches: ['S3.currentTerm'],
};

let tab: Tab;
beforeEach(() => {
  tab = new Tab();
  return () => tab.close();
});

async function share(view: LinkViewOptions = {}): Promise<string> {
  const [{ url }] = await Promise.all([buildShareUrl('', view), tab.settle()]);
  return url;
}

async function startDebugging(address = RUN): Promise<void> {
  await tab.load(address);
  openPane('code');
  followServers(DEBUG.follow);
  await restoreTab({ breakpoints: DEBUG.breakpoints, watches: DEBUG.watches, claims: [] });
}

it.each([RUN, '#/scene/split-vote?stop=1'])(
  'keeps the setup of %s in a link, and through a reload',
  async (address) => {
    await startDebugging(address);
    await tab.load(await share());
    expect(toLinkDebug(app())).toEqual(DEBUG);
    expect(app().notice).toBeNull();

    await tab.reload();
    expect(toLinkDebug(app())).toEqual(DEBUG);
  },
);

it('puts the part before those of released versions, and keeps the way back', async () => {
  await startDebugging();
  removeCodeLine('vote.timer');
  await tab.settle();
  const link = await share();
  expect(link).toMatch(/[?&]debug=[\w-]+&original=[\w-]+&show=[\w-]+$/);
  expect(withoutLinkPart(link, 'original')).toMatch(/[?&]debug=[\w-]+&show=[\w-]+$/);

  await tab.load(`${link.replaceAll('&', '&amp;')}).`);
  returnToOriginal();
  expect(app().scenario.code).toBeUndefined();
  expect(toLinkDebug(app())).toEqual(DEBUG);
});

it('leaves the recipient’s own breakpoints alone, and keeps the link’s with their run', async () => {
  await startDebugging();
  const link = await share();
  await tab.load('#/run?at=10ms');
  toggleLineBreakpoint('vote.persist');
  const own = toLinkDebug(app());

  await tab.visit(link);
  await tab.reload();
  expect(app().breakpoints).toHaveLength(3);
  await tab.visit('#/scene/split-vote');
  expect(toLinkDebug(app())).toEqual(own);
  await tab.go(-1);
  expect(app().breakpoints).toHaveLength(3);
});

it('leaves the part out of a frame, a presentation and a run with a hidden rule', async () => {
  await startDebugging();
  expect(await share({ mode: 'embed' })).not.toContain('debug=');
  startPresenting('speaker');
  expect(await share()).not.toMatch(/debug=|show=/);
  expect(app().breakpoints.some(({ pausesPlayback }) => pausesPlayback(app()))).toBe(false);

  exitPresentationMode();
  app().openScenario({ raftlight: 1, servers: 3, broken: ['voteTwice'], secret: true }, { kind: 'custom' });
  expect(await share()).not.toContain('debug=');
});

it('names a watch that it cannot read, and reports a damaged part', async () => {
  const link = await appendLinkDebug('#/scene/split-vote', { ...DEBUG, watches: ['S1.colour'] }, deflateCompression);
  await tab.load(link);
  expect(app().notice?.text).toBe(en.links.badQueries('S1.colour'));
  expect(app().breakpoints).toHaveLength(2);

  await tab.load(link.slice(0, -3));
  expect(app().notice?.text).toBe(en.links.badScreen);
});

it('opens a link without the stored debugger, and without its empty lists', async () => {
  await tab.load(RUN);
  openPane('code');
  openPane('list-watches');
  await tab.load(await share());
  expect(app().tabs).toEqual(['code', 'story']);

  await tab.load('#/scene/split-vote');
  await tab.reload();
  expect(getLayout(app()).isDebugging).toBe(false);
  expect(app().savedPanes.isDebuggerOpen).toBe(true);
});

it('keeps the arrow keys on the followed server', async () => {
  await startDebugging();
  followServers([2]);
  for (let press = 0; press < 4; press++) {
    navigateByArrowKey(-1);
    await tab.settle();
    expect(timeline().index.server(app().cursor.step)).toBe(2);
  }
});

it('shows a phone the fields of the message that was shared from the debugger, one tap away', async () => {
  await tab.load('#/run?servers=3&do=set-k-7@400ms&at=402ms');
  openPane('story');
  const [envelope] = messagesInFlight(world());
  assert(envelope !== undefined);
  app().select({ kind: 'message', ref: toMessageRef(envelope) });
  const { url } = await buildShareUrl('');

  const { viewport } = app();
  resizeViewport({ ...viewport, screen: 'phone' });
  await tab.visit(url);
  switchWorkspace('debug');
  expect(isPaneInView(app(), 'details')).toBe(true);

  resizeViewport(viewport);
  await tab.visit(url);
  expect(isPaneInView(app(), 'story')).toBe(true);
});
