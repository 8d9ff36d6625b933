import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, onTestFinished } from 'vitest';
import { hash64 } from '#base/hash.ts';
import { getCurrentAndNextStep, listCourseSteps, openCourseStep } from '#features/learn/course.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { buildShareUrl } from '#page/sharing/share.ts';
import { offerResultLink, openRoute, parseRouteHash, setRouteQuery } from '#page/store/view/route.ts';
import { defaultScenario } from '#scenario/defaults.ts';
import { en } from '#texts/en/index.ts';
import { app, openSceneAt, renderDialog, renderRoute } from '../page.tsx';
import { Tab } from '../tab.ts';

const { share } = en.dialogs;

async function openTab(hash: string): Promise<Tab> {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(hash);
  return tab;
}

it('shares a demonstration as a link and a QR code, and nothing of the run behind it', async () => {
  await openSceneAt('split-vote');
  act(() => openRoute('experiment', 'bug-commitOldTerm'));
  const dialog = within(await renderDialog({ kind: 'share' }, share.page.title));

  const link = `${location.origin}/#/experiment/bug-commitOldTerm`;
  expect(await dialog.findByDisplayValue(link)).toBeVisible();
  expect(dialog.getByLabelText(en.embed.qrImage(link))).toBeInTheDocument();
  expect(dialog.queryByText(share.file)).toBeNull();
  expect(dialog.queryByText(en.embed.frame)).toBeNull();
});

it.each(['language=zh', 'Lang=zh-CN', 'l=zh-Hans'])('sets the language of a demonstration with %s', async (param) => {
  const tab = await openTab('#/learn');
  await tab.visit(`#/experiment/bug-longerLogWins?${param}`);
  expect(app()).toMatchObject({ language: 'zh-Hans', route: { part: 'bug-longerLogWins' } });
});

it('shares a search in the library', async () => {
  await renderRoute('learn', 'leader-election');
  await userEvent.click(screen.getByRole('searchbox'));
  await userEvent.paste('50% a/b & 快照?');
  const { url } = await buildShareUrl('', { language: 'zh-Hans' });
  expect(parseRouteHash(url)?.query).toBe('50% a/b & 快照?');
  expect(url).toContain('&l=zh-Hans');
  expect(screen.getByRole('searchbox')).toHaveFocus();
});

it('keeps a search in the address, without a history entry for each key', async () => {
  const tab = await openTab('#/learn/scenes');
  for (const query of ['v', 'vote']) {
    setRouteQuery(query);
    await tab.settle();
  }
  expect([location.hash, tab.historyLength]).toEqual(['#/learn/scenes?q=vote', 1]);
});

it('opens a page’s result for the recipient, and the page after a reload', async () => {
  const tab = await openTab('#/experiment/search');
  offerResultLink('#/run?script=S1+wins%0AS1+appends+k%3D1');
  await tab.settle();
  const { url } = await buildShareUrl('');
  expect(location.hash).toBe(url);

  await tab.reload();
  expect(app().route?.part).toBe('search');

  await tab.visit(url);
  expect([app().route, app().scriptDraft]).toEqual([null, 'S1 wins\nS1 appends k=1']);
  await tab.load(url);
  expect([app().route, app().scriptDraft]).toEqual([null, 'S1 wins\nS1 appends k=1']);
});

it('keeps a scene in its chapter, except in a frame', async () => {
  await openUrlHash('#/scene/last-trap?list=course');
  expect((await buildShareUrl('')).url).toContain('list=course');
  expect((await buildShareUrl('', { mode: 'embed' })).url).not.toContain('list=');
});

it.each([
  ['learn', 'of-tomorrow', 'scenes'],
  ['learn', 'bugs-of-tomorrow', 'bugs-lost-write'],
  ['teach', 'of-tomorrow', 'elections'],
  ['practise', 'of-tomorrow', ''],
  ['experiment', 'bug-ofTomorrow', 'search'],
] as const)('says that there is no page %s/%s', async (route, unknown, known) => {
  await renderRoute(route, unknown);
  expect(await screen.findByText(en.links.noPage(unknown))).toBeVisible();
  act(() => openRoute(route, known));
  expect(screen.queryByText(en.links.noPage(known))).toBeNull();
});

it('keeps a task’s place in the course in its address', async () => {
  const task = listCourseSteps().findLast(({ kind }) => kind === 'task');
  await openCourseStep(task);
  const { url } = await buildShareUrl('');

  await openTab(url);
  expect(getCurrentAndNextStep(app())[0]).toEqual(task);
  expect(app().notice).toBeNull();
});

/** Opens a run whose link has about 300 characters for each stop. */
function openRunWithStops(count: number): void {
  const beats = Array.from({ length: count }, (_, at) => {
    const words = Array.from({ length: 25 }, (_word, index) => hash64(hash64(`${at} ${index}`)));
    return { at, text: { en: words.join(' ') } };
  });
  app().openScenario({ ...defaultScenario, beats }, { kind: 'link' });
}

it('keeps a long link in the address, and says when a browser could not', async () => {
  const tab = await openTab('#/');
  openRunWithStops(20);
  await tab.settle();
  expect(location.hash.length).toBeGreaterThan(4000);
  expect(app().notice).toBeNull();

  openRunWithStops(300);
  await tab.settle();
  expect([location.hash, app().notice?.text]).toEqual(['#/', en.links.tooLongForAddress]);
});
