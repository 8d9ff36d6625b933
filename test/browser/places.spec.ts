import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { labels as buildLabels } from '#features/build-raft/texts/en/labels.ts';
import { labels as searchLabels } from '#features/find-run/texts/en/labels.ts';
import { labels as learnLabels } from '#features/learn/texts/en/labels.ts';
import { messages as practiseTexts } from '#features/practise/texts/en/index.ts';
import { labels as practiseLabels } from '#features/practise/texts/en/labels.ts';
import type { RouteName } from '#page/store/view/view-types.ts';
import { en } from '../english.ts';
import { sampleCases } from '../level.ts';
import { patternOf } from '../text-patterns.ts';
import { findAxeViolations, findAxeViolationsInBothThemes } from './axe.ts';
import { expect, test } from './fixture.ts';
import { getCursorPosition, getCursorStep, getStateHash } from './raftlight.ts';

test.use({ restartsPage: true, viewport: { width: 1366, height: 768 } });

const { topbar } = en;
const ROUTES = Object.keys(topbar.places) as RouteName[];
const linkTo = (page: Page, route: RouteName) => page.getByRole('link', { name: topbar.places[route], exact: true });

async function expectRoute(page: Page, route: RouteName): Promise<void> {
  await expect(page.getByRole('main', { name: topbar.places[route] }).locator('h1')).toBeVisible();
  await expect(page).toHaveURL(new RegExp(`#/${route}`));
}

for (const where of sampleCases(['served', 'from a disk'], 2, 'release')) {
  test(`routes have URLs, and the run pauses behind them, ${where}`, { tag: '@fresh' }, async ({
    browser,
    baseURL,
  }) => {
    const page = await browser.newPage();
    await page.goto(
      `${where === 'served' ? baseURL : pathToFileURL('dist/raftlight.html').href}#/scene/old-term-trap?s=75`,
    );
    await expect(page.locator('.topbar-title')).toHaveText('The old-term trap');
    await expect.poll(() => getCursorStep(page)).toBe(75);
    await page.keyboard.press('Shift+ArrowLeft');
    const state = await getStateHash(page);
    const expectMoment = async (): Promise<void> => {
      await expect(page.locator('.cluster-drawing')).toBeVisible();
      await expect(page).toHaveURL(/#\/scene\/old-term-trap\?s=74/);
      expect(await getStateHash(page)).toBe(state);
    };
    for (const route of ['learn', 'teach'] as const) {
      await linkTo(page, route).click();
      await expectRoute(page, route);
      await expect(linkTo(page, route)).toHaveAttribute('aria-current', 'page');
    }
    await page.reload();
    await expectRoute(page, 'teach');
    await page.goBack();
    await expectRoute(page, 'learn');
    await page.goBack();
    await expectMoment();
    await page.goForward();
    await expectRoute(page, 'learn');
    await page.evaluate(() => location.assign('#/practise'));
    await expectRoute(page, 'practise');
    await page.getByRole('button', { name: topbar.backTo('The old-term trap') }).click();
    await expectMoment();
    await page.close();
  });
}

test('the top bar shows Learn, Teach, Share and Menu from the first render, and replays an early click', {
  tag: '@release',
}, async ({ page }) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  // The first render needs the files that index.html names, and the two that its preload script starts.
  const html = await (await page.request.get('./')).text();
  const isLazy = ({ pathname }: URL) =>
    pathname.endsWith('.js') && !html.includes(pathname) && !/\/(index|core)-[\w-]{8}\.js$/.test(pathname);
  await page.route(isLazy, (route) => released.then(() => route.continue()));
  await page.goto('./', { waitUntil: 'commit' });
  const ways = page.getByRole('navigation', { name: topbar.region }).locator('> *');
  await expect(ways.filter({ hasText: /\w/, visible: true })).toHaveText([
    topbar.places.learn,
    topbar.places.teach,
    topbar.share,
    topbar.more,
  ]);
  await page.evaluate(() => document.fonts.load('500 15px "IBM Plex Sans Variable"'));
  const edges = () =>
    ways.filter({ visible: true }).evaluateAll((all) => all.map((way) => way.getBoundingClientRect().left));
  const before = await edges();
  await linkTo(page, 'learn').click();
  release();
  await expectRoute(page, 'learn');
  expect(await edges()).toEqual(before);
  expect((await getCursorPosition(page)).playing).toBe(false);
  await page.goBack();
  await expect(page.locator('.cluster-drawing')).toBeVisible();
});

test('the menu’s group of tools opens each of them', async ({ page }) => {
  await page.goto('./#/teach');
  for (const [item, shows] of [
    [searchLabels.page, '.place-experiment .place-sides'],
    [topbar.places.experiment, '.experiment-questions'],
    [topbar.places.diagnose, '.diagnose-opening'],
    [en.menus.editCode, '.cm-editor'],
  ] as const) {
    await page.getByRole('button', { name: topbar.more, exact: true }).click();
    await page.getByRole('menuitem', { name: topbar.tools }).click();
    await page.getByRole('menuitem', { name: item }).click();
    await expect(page.locator(shows).first()).toBeVisible();
  }
});

test('Learn opens the exam checker, the symptoms and the lab', async ({ page }) => {
  for (const [control, shows] of [
    [page.getByRole('button', { name: learnLabels.typeLogs }), '.log-answer'],
    [page.getByRole('link', { name: learnLabels.symptoms }), '.learn-symptom-list'],
    [page.getByRole('region', { name: buildLabels.title }).getByRole('button'), '.build-card'],
  ] as const) {
    await page.goto('./#/learn');
    await control.click();
    await expect(page.locator(shows).first()).toBeVisible();
  }
});

test('a small phone reaches Learn from the menu, and the library from there', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('./#/run?at=500ms');
  await page.getByRole('button', { name: topbar.more, exact: true }).click();
  await page.getByRole('menuitem', { name: topbar.places.learn }).click();
  await page.getByRole('link', { name: topbar.scenes, exact: true }).click();
  await expect(page.getByRole('searchbox')).toBeInViewport();
});

test('the library shows thumbnails, and votedFor leads to a scene about votes', { tag: '@fresh' }, async ({ page }) => {
  await page.goto('./#/learn/scenes');
  await page.getByRole('searchbox').pressSequentially('votedFor');
  await expect(page.locator('.place-picture > svg').first()).toBeVisible();
  await page.getByRole('button', { name: /^One vote per term[^:]*$/ }).click();
  await expect(page).toHaveURL(/#\/scene\/one-vote-per-term/);
  await page.goBack();
  await expectRoute(page, 'learn');
});

test('on a phone no route is wider than the screen, and axe finds nothing serious', { tag: '@release' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const pages = [
    ['learn', '/clients'],
    ['practise', '/questions'],
    ...ROUTES.map((route) => [route, ''] as const),
  ] as const;
  for (const [route, part] of pages) {
    await page.goto(`./#/${route}${part}`);
    await expectRoute(page, route);
    if (route === 'experiment') {
      await page.locator('.experiment-plot').waitFor();
      await page.getByRole('button', { name: 'Stop' }).click();
    }
    const widths = await page
      .locator('html, main, .topbar')
      .evaluateAll((all) => all.map((element) => element.scrollWidth));
    expect(Math.max(...widths), route + part).toBe(390);
    expect(await findAxeViolationsInBothThemes(page, '.shell-place')).toEqual([]);
  }
});

test('on a phone, the route for possible logs opens the script editor, which fits the screen', {
  tag: '@release',
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/practise/logs');
  await expect(page.locator('.script-pane')).toContainText(en.scriptEditor.logs.possible);
  expect(await page.locator('html').evaluate((element) => element.scrollWidth)).toBe(390);
  expect(await findAxeViolationsInBothThemes(page, '.script-pane')).toEqual([]);
});

test('a random question is answered by a key, and the next one follows', { tag: '@release' }, async ({ page }) => {
  const { randomQuestions: words } = { ...en, ...practiseTexts };
  await page.goto('./#/practise/questions');
  await page.getByLabel(practiseTexts.practise.subject, { exact: true }).selectOption(words.legalLog.title);
  await page.getByRole('button', { name: words.start }).click();
  await expect(page.locator('.live')).toContainText(patternOf(words.legalLog.question));
  expect(await findAxeViolations(page)).toEqual([]);
  await page.keyboard.press('2');
  await expect(page.locator('.answer.right')).toBeVisible();
  const before = page.url();
  await page.getByRole('button', { name: practiseLabels.nextQuestion }).click();
  await expect(page.locator('.answer').first()).toBeVisible();
  await expect(page).not.toHaveURL(before);
});

test('on a laptop, the answer control of a long question is visible as soon as an index is chosen', async ({
  page,
}) => {
  const { randomQuestions: words } = { ...en, ...practiseTexts };
  await page.goto('./#/practise/questions');
  await page.getByLabel(practiseTexts.practise.subject, { exact: true }).selectOption(words.safeIndex.title);
  await page.getByLabel(words.level, { exact: true }).selectOption(words.levels[3]);
  await page.getByRole('button', { name: words.start }).click();
  await page.getByRole('button', { name: en.quiz.index(1), exact: true }).click();
  await expect(page.getByRole('button', { name: en.quiz.commit })).toBeInViewport({ ratio: 1 });
});

test('the logo leads home, Back returns to the scene, and a phone has Learn in its menu', {
  tag: '@release',
}, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/scene/two-leaders?list=course');
  await expect(page.locator('.topbar-title')).toHaveText('Two leaders at once');
  await page.getByRole('link', { name: topbar.home }).click();
  await expect(page.getByRole('group', { name: en.firstSteps.region })).toBeVisible();
  await expect(page).toHaveURL(/#\/$/);
  await page.goBack();
  await expect(page.locator('.topbar-title')).toHaveText('Two leaders at once');
  await page.getByRole('button', { name: topbar.more, exact: true }).click();
  await page.getByRole('menuitem', { name: topbar.places.learn }).click();
  await expectRoute(page, 'learn');
});

test('a long title takes one line on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/scene/figure-4-6');
  const title = page.locator('.topbar-title', { hasText: 'Figure 4.6' });
  // The subtitle is a second line.
  await expect.poll(async () => (await title.boundingBox())?.height ?? Infinity).toBeLessThan(36);
});
