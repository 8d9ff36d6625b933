import { expect, it, onTestFinished } from 'vitest';
import { openLecture } from '#page/scene/playlist.ts';
import { openUrlHash } from '#page/sharing/open-link.ts';
import { appStore } from '#page/store/store.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { closeRoute, openRoute } from '#page/store/view/route.ts';
import { app, openRun } from '../page.tsx';
import { Tab } from '../tab.ts';

/** These have to load a scene, so they finish after those below. */
const SLOW = {
  link: (id: string) => openUrlHash(`#/scene/${id}`),
  playlist: (id: string) => openLecture({ list: [{ id, variant: null }] }),
};
const QUICK = {
  link: () => openUrlHash('#/run?servers=4&event=0'),
  cluster: () => {
    appStore.getState().openScenario({ raftlight: 1, servers: 4 }, { kind: 'custom' });
    return Promise.resolve();
  },
};

it.each([
  ['link', 'link', 'one-vote-per-term'],
  ['link', 'cluster', 'figure-8'],
  ['playlist', 'link', 'first-election'],
] as const)('a slow %s does not replace a later %s', async (slow, quick, scene) => {
  openRun({ raftlight: 1, servers: 3 });
  await Promise.all([SLOW[slow](scene), QUICK[quick]()]);
  const { scenario, linkOptions } = appStore.getState();
  expect([scenario.servers, linkOptions.list]).toEqual([4, undefined]);
});

it('names a language that a handwritten link asks for and the page lacks', async () => {
  expect(await openUrlHash('#/run?servers=3&event=0&language=fi')).toMatchObject({
    slips: [{ written: 'language=fi' }],
  });
});

it.each(['#/teach', '#/scene/first-election'])('closes a dialog when the browser goes back to %s', async (before) => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load(before);
  await tab.visit('#/scene/figure-8');
  openDialog({ kind: 'present' });

  await tab.go(-1);
  expect(app().dialog).toBeNull();
});

it('restores the name of a what-if when the browser goes forward from a page to its run', async () => {
  const tab = new Tab();
  onTestFinished(() => tab.close());
  await tab.load('#/run?servers=3&at=400ms');
  openRoute('learn');
  await tab.settle();
  closeRoute();
  await tab.settle();
  app().renameBranch(app().branchId, 'my run', 'push');
  await tab.settle();

  await tab.go(-1);
  expect(app().branches.map(({ name }) => name)).toEqual(['original']);
  await tab.go(1);
  expect(app().branches.map(({ name }) => name)).toEqual(['my run']);
});
