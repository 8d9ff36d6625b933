import type { Locator, Page } from '@playwright/test';
import html from '#texts/en/html.json' with { type: 'json' };
import { en } from '#texts/en/index.ts';
import { atLevel } from '../level.ts';
import { expect, test } from './fixture.ts';
import { holdBack } from './hold-back.ts';
import { waitUntilIdle } from './idle.ts';
import { getCursorPosition, getPageScenario, openFirstVisit, openPage } from './raftlight.ts';
import { findClickPoint, messageTarget } from './targets.ts';

/** What a first visit shows without a click, how few clicks each action takes, and what shows before the app runs. */

const { actionBar } = en;
const PHONE = { width: 390, height: 844 };
const LAPTOP = { width: 1366, height: 768 };
const WIDE = { width: 1920, height: 1080 };
/** Not 1, because the ratio of a scaled element has rounding errors. */
const WHOLLY = { ratio: 0.999 };

test.use({ viewport: LAPTOP });

/** Gives every animation frame the same time, so that the run plays but stays at its first moment. */
async function stopTheClock(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const request = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => request(() => callback(0));
  });
}

function barButton(page: Page, name: string | RegExp): Locator {
  return page.getByRole('group', { name: actionBar.region }).getByRole('button', { name });
}

async function expectRaftInPlainSight(page: Page): Promise<void> {
  const table = page.locator('.log-table');
  for (const id of [1, 2, 3, 4, 5]) {
    // Where the ring is too small for both words, the table has them.
    const server = page.locator(`.cluster-drawing [data-server="${id}"]`);
    await expect(server).toBeInViewport(WHOLLY);
    const written = `${await server.textContent()} ${await table.textContent()}`;
    expect(written).toContain(id === 1 ? 'leader' : 'follower');
    expect(written).toContain('term');
    for (const index of [1, 2]) await expect(page.locator(`[data-cell="${id - 1} ${index}"]`)).toBeInViewport(WHOLLY);
  }
  const column = table.getByText('commitIndex', { exact: true });
  await expect(column).toBeInViewport(WHOLLY);
  expect((await column.evaluate(readTextsBelow)).slice(0, 5)).toEqual(['2', '2', '2', '2', '2']);
  await expect(
    page.locator('.headline, .cluster-drawing text, .event-card').filter({ hasText: 'AppendEntries' }).last(),
  ).toBeInViewport();
  for (const name of [/^Send/, actionBar.crash('S1'), new RegExp(`^${actionBar.partition}$`)])
    await expect(barButton(page, name)).toBeInViewport(WHOLLY);
}

/** Runs in the page. Returns the texts of a drawing that stand below a column's title, from top to bottom. */
function readTextsBelow(title: Element): string[] {
  const { left, right, bottom } = title.getBoundingClientRect();
  return [...(title.closest('svg')?.querySelectorAll('text') ?? [])]
    .map((text) => ({ text: text.textContent, box: text.getBoundingClientRect() }))
    .filter(({ box }) => box.left >= left && box.right <= right && box.bottom > bottom && box.bottom <= innerHeight)
    .sort((a, b) => a.box.top - b.box.top)
    .map(({ text }) => text);
}

for (const viewport of atLevel('release') ? [PHONE, LAPTOP, WIDE] : [PHONE, LAPTOP]) {
  test.describe(`at ${viewport.width}x${viewport.height}`, () => {
    test.use({ viewport, hasTouch: viewport === PHONE, isMobile: viewport === PHONE });

    test('roles, terms, logs, commit indexes, an RPC and the three actions show without a click', async ({ page }) => {
      await stopTheClock(page);
      await openFirstVisit(page);
      await expectRaftInPlainSight(page);
    });

    test('the static frame shows before the script, and the app takes over without a jump', async ({ page }) => {
      await stopTheClock(page);
      const letGo = await holdBack(page, '**/assets/*.js');
      await page.goto('./', { waitUntil: 'commit' });
      await expect(page.locator('#first-frame .headline-main:visible')).toContainText('AppendEntries');
      await expect(page.locator('#first-frame .action-bar:visible button').first()).toHaveCSS('opacity', '0.45');
      await page.evaluate(() => document.fonts.ready);
      const measure = (): Promise<number[]> =>
        page.locator(':is(.server-node, .log-table, .action-bar, .first-steps, .scrubber):visible').evaluateAll((all) =>
          all.flatMap((element) => {
            const { x, y, width, height } = element.getBoundingClientRect();
            return [x + width / 2, y + height / 2];
          }),
        );
      const before = await measure();
      letGo();
      await expect(page.locator('#first-frame')).toHaveCount(0);
      const after = await measure();
      expect(after).toHaveLength(before.length);
      const shift = Math.max(...after.map((value, index) => Math.abs(value - (before[index] ?? 0))));
      expect(shift, 'the largest shift in px: update the sizes in scripts/vite/first-frame.ts').toBeLessThan(6);
    });
  });
}

for (const [where, key, sign] of [
  ['a presentation', 'f', '.live-projector'],
  ['the debugger', 'p', '.story-pane'],
] as const) {
  test(`${where} shows the same`, async ({ page }) => {
    await stopTheClock(page);
    await openFirstVisit(page);
    await page.keyboard.press(key);
    await expect(page.locator(sign)).toBeVisible();
    await waitUntilIdle(page);
    await expectRaftInPlainSight(page);
  });
}

test('a command, a crash and healing take one click; a partition and a drop take two', async ({ page }) => {
  await stopTheClock(page);
  await openFirstVisit(page);
  const expectLastAction = async (action: Record<string, unknown>): Promise<void> => {
    await expect.poll(async () => (await getPageScenario(page)).actions?.at(-1)).toMatchObject(action);
    expect((await getCursorPosition(page)).playing, 'whether the run still plays').toBe(true);
  };
  const { x, y } = await findClickPoint(page, messageTarget(1, 3));
  await page.mouse.click(x, y);
  await page.locator('button', { hasText: en.menus.drop }).click();
  await expectLastAction({ do: 'drop' });
  await barButton(page, actionBar.send).click();
  await expectLastAction({ do: 'submit', command: 'set y 3', server: 'S1' });
  await barButton(page, new RegExp(`^${actionBar.partition}$`)).click();
  await page.getByRole('menuitem', { name: actionBar.isolateLeader('S1') }).click();
  await expectLastAction({ do: 'partition', groups: [['S1'], ['S2', 'S3', 'S4', 'S5']] });
  await barButton(page, actionBar.healShort).click();
  await expectLastAction({ do: 'healAll' });
  await barButton(page, actionBar.crash('S1')).click();
  await expectLastAction({ do: 'crash', server: 'S1' });
});

test('a link, another language and a restored session never show the home cluster first', { tag: '@release' }, async ({
  page,
}) => {
  await page.addInitScript(() => {
    new MutationObserver(() => {
      if (document.querySelector('#root .first-steps') !== null) document.documentElement.dataset['sawHome'] = '';
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto('./#/scene/split-vote');
  await page.waitForFunction(() => history.state !== null || document.querySelector('#root .headline') !== null);
  await expect(page.locator('html')).not.toHaveAttribute('data-saw-home');
  const letGo = await holdBack(page, '**/assets/links-*.js');
  await page.reload({ waitUntil: 'commit' });
  await expect(page.locator('.shell-opening')).toBeVisible();
  await expect(page.locator('.cluster-drawing:visible')).toHaveCount(0);
  letGo();
  await expect(page.locator('#root .headline')).toBeVisible();
  await expect(page.locator('html')).not.toHaveAttribute('data-saw-home');
  await holdBack(page, '**/assets/*.js');
  for (const address of ['./?l=zh-Hans', './#/learn', './#/scene/lease']) {
    await page.goto('about:blank');
    await page.goto(address, { waitUntil: 'commit' });
    await expect(page.locator('html')).toHaveAttribute('data-theme');
    await expect(page.locator('#first-frame')).toHaveCSS('display', 'none');
  }
});

for (const [hash, shows] of [
  ['#/learn', '.place h1'],
  ['#/scene/split-vote', '.topbar-title:text-is("Split vote")'],
] as const) {
  test(`a change of the hash to ${hash} right after the first picture is followed`, { tag: '@release' }, async ({
    page,
  }) => {
    const letGo = await holdBack(page, '**/assets/links-*.js');
    await page.goto('./', { waitUntil: 'commit' });
    await expect(page.locator('#root .first-steps')).toBeVisible();
    await page.evaluate((to) => location.assign(to), hash);
    letGo();
    await expect(page.locator(shows)).toBeVisible();
    expect(page.url()).toContain(hash);
  });
}

test('neither fonts nor optional code compete with the scripts that the page waits for', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const releaseFirst = await holdBack(page, '**/assets/index-*.js');
  const releaseLinks = await holdBack(page, '**/assets/links-*.js');
  const optionalCode = /\/(menus|panels|zoom)-/;

  await page.goto('./', { waitUntil: 'commit' });
  await expect(page.locator('#first-frame .headline-main:visible')).toBeVisible();
  expect(requested.join()).not.toContain('.woff');

  releaseFirst();
  await expect(page.locator('#first-frame')).toHaveCount(0);
  expect(requested.join()).not.toMatch(optionalCode);

  releaseLinks();
  await expect.poll(() => requested.join()).toMatch(optionalCode);
});

test.describe('before the app runs', () => {
  test.use({ viewport: PHONE });

  for (const [kind, hash, ...files] of [
    ['scene', '#/scene/split-vote', /\/scenes\/split-vote-.{8}\.js/],
    ['run', '#/run?do=crash-S2@300ms&at=400ms', /\/links-.{8}\.js/],
    ['script', '#/run?script=S1%20wins', /\/script-pane-.{8}\.js/],
    ['demonstration', '#/experiment/bug-voteTwice', /\/demonstration-page-.{8}\.js/, /\/mistake-diff-.{8}\.js/],
  ] as const) {
    test(`a link to a ${kind} says what is opening, and requests its files but no panels`, async ({ page }) => {
      const requested: string[] = [];
      page.on('request', (request) => requested.push(request.url()));
      const letGo = await holdBack(page, '**/assets/index-*.js');
      await page.goto(`./${hash}`, { waitUntil: 'commit' });
      await expect(page.getByText(html.opening[kind]).filter({ visible: true })).toHaveCount(1);
      for (const file of [...files, /\/commands-.{8}\.js/]) await expect.poll(() => requested.join(' ')).toMatch(file);
      expect(requested.join()).not.toMatch(/\/(menus|panels)-/);

      letGo();
      await waitUntilIdle(page);
      await expect(page.locator('#opening')).toHaveCount(0);
      if (kind === 'run')
        await expect(page.locator('.topbar-title')).toHaveAttribute('data-tagline', en.topbar.subtitle);
    });
  }
});

test('on a phone, the "not Raft" warning replaces the tagline', async ({ page }) => {
  const readTagline = () =>
    page.locator('.topbar-title').evaluate((title) => getComputedStyle(title, '::after').content);
  await page.setViewportSize({ width: 360, height: 740 });

  await openPage(page, '#/run?at=1s');
  await expect.poll(readTagline).toContain(en.topbar.subtitle);

  await openPage(page, '#/run?break=voteTwice&at=1s');
  await expect(page.locator('.topbar-not-raft')).toBeVisible();
  expect(await readTagline()).toBe('none');
});

test('the script’s pane says that it is loading until its editor has arrived', async ({ page }) => {
  const release = await holdBack(page, '**/assets/script-pane-*.js');
  await page.goto('./');
  await page.getByRole('button', { name: en.actionBar.script, exact: true }).click();

  await expect(page.locator('.script-pane')).toHaveText(en.missing.loading);
  release();
  await expect(page.locator('.script-pane .cm-editor')).toBeVisible();
});

test.describe('a phone on its side', () => {
  test.use({ hasTouch: true });
  test('shows every row of the table while two servers lead', async ({ page }) => {
    await page.setViewportSize({ width: 667, height: 375 });
    await openFirstVisit(page);
    await expect(page.locator('.log-table .log-cell').first()).toBeVisible();
    await barButton(page, /^Partition/).click();
    await page.getByRole('menuitem').first().click();
    await expect(page.locator('.live-head')).toContainText('can reach a majority');

    await expect(page.locator('[data-cell="4 1"]')).toBeInViewport({ ...WHOLLY, timeout: 2000 });
  });
});
