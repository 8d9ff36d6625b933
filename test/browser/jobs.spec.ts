import { pathToFileURL } from 'node:url';
import type { FrameLocator, Page } from '@playwright/test';
import { getSolution } from '#features/build-raft/model/solution.ts';
import { messages as findRun } from '#features/find-run/texts/en/index.ts';
import { messages as grading } from '#features/grading/texts/en/index.ts';
import { labels as gradingLabels } from '#features/grading/texts/en/labels.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { interpreterPort } from '#scenario/code.ts';
import { en } from '../english.ts';
import { editCode } from '../languages/code/programs.ts';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith } from './moments.ts';
import { expectControlled, serveStaticFiles } from './serve.ts';

/** A job whose worker fails runs on the page instead, so only the worker's own events show whether it works. */

type Root = Page | FrameLocator;
type Open = (hash: string) => Promise<Root>;

const HARMLESS_EDIT = defaultScenarioWith([], { code: editCode({ 'vote.persist': 'persist()\npersist()' }) });
const ETCD_LINE = 'raft2024/01/02 10:00:00 INFO: 8e9e05c52164694d became leader at term 2\n';

const press = (root: Root, name: string) => root.getByRole('button', { name, exact: true }).click();

const STARTERS: Readonly<Record<string, (open: Open, page: Page) => Promise<unknown>>> = {
  search: async (open) => press(await open('#/experiment/bug-commitOldTerm'), findRun.findRun.demonstration.search),
  verdict: async (open) => {
    await interpreterPort.load();
    const root = await open((await createMomentLink(HARMLESS_EDIT, 175)).hash);
    await press(root, en.topbar.debug);
    await root.getByRole('tab', { name: en.shell.code }).click();
  },
  grading: async (open, page) => {
    const root = await open('#/teach');
    await press(root, lectures.homework.set);
    await press(root, gradingLabels.grade);
    const choosing = page.waitForEvent('filechooser');
    await press(root, grading.grading.chooseFiles);
    await (await choosing).setFiles({ name: 'ada.py', mimeType: 'text/plain', buffer: Buffer.from(getSolution(1)) });
  },
  experiment: (open) => open('#/experiment'),
  logs: async (open) => {
    const root = await open('#/diagnose');
    await root.getByRole('main', { name: en.topbar.places.diagnose }).evaluate((main, text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], 'etcd.log'));
      main.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    }, ETCD_LINE);
  },
};

async function expectEveryJobToAnswer(page: Page, open: Open): Promise<void> {
  const events = new Set<string>();
  await page.exposeFunction('onWorkerEvent', (event: string) => events.add(event));
  await page.addInitScript(`
    window.Worker = class extends Worker {
      constructor(url, options) {
        super(url, options);
        for (const type of ['message', 'error']) this.addEventListener(type, () => onWorkerEvent(options.name + ' ' + type));
      }
    };
  `);

  for (const [name, start] of Object.entries(STARTERS)) {
    await page.goto('about:blank');
    await start(open, page);
    await expect.poll(() => [...events]).toContain(`${name} message`);
  }
  expect([...events].filter((event) => event.endsWith(' error'))).toEqual([]);
}

const openAt =
  (page: Page, base: string): Open =>
  async (hash) => {
    await page.goto(base + hash);
    return page;
  };

test.use({ viewport: { width: 1366, height: 768 }, expectedErrors: [/request to another origin/] });

test('every job answers from its worker in the served page', async ({ page }) => {
  await expectEveryJobToAnswer(page, openAt(page, './'));
});

test('every job answers from its worker in the single file', { tag: '@release' }, async ({ page }) => {
  await expectEveryJobToAnswer(page, openAt(page, pathToFileURL('dist/raftlight.html').href));
});

test('every job answers from its worker in a sandboxed frame', { tag: '@release' }, async ({ page, baseURL }) => {
  const host = await serveStaticFiles(null, { 'index.html': '<!doctype html><title>Host</title>' });
  await expectEveryJobToAnswer(page, async (hash) => {
    await page.goto(host.url);
    await page.setContent(
      `<iframe src="${baseURL ?? ''}${hash}" width="1340" height="740" sandbox="allow-scripts"></iframe>`,
    );
    return page.frameLocator('iframe');
  });
  host.close();
});

test.describe('offline', () => {
  test.use({ serviceWorkers: 'allow' });

  test('every job answers from its worker', { tag: '@release' }, async ({ page, context }) => {
    await page.goto('./');
    await expectControlled(page);
    await context.setOffline(true);
    await expectEveryJobToAnswer(page, openAt(page, './'));
  });
});
