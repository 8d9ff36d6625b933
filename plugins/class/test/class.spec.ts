import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { type Browser, firefox, type Locator, type Page } from '@playwright/test';
import { stateHash } from '#engine/cluster/encode.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { speaker as speakerTexts } from '#features/lecture/texts/en/speaker.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { fillTemplate } from '#texts/template.ts';
import { Timeline } from '#timeline/timeline.ts';
import { findAxeViolations } from '../../../test/browser/axe.ts';
import { MAKES_PICTURES } from '../../../test/browser/doc-picture.ts';
import { test as base, expect } from '../../../test/browser/fixture.ts';
import { pressUntil, waitUntilIdle } from '../../../test/browser/idle.ts';
import {
  advanceToQuestion,
  getCursorPosition,
  getPageScenario,
  getStateHash,
  openScenePage,
} from '../../../test/browser/raftlight.ts';
import { atLevel } from '../../../test/level.ts';
import { NO_OPTION, type ServerDecision, YES_OPTION } from '../src/model/decisions.ts';
import { ClassServerProcess, createSimulatedPhones, type SimulatedPhone } from './class-harness.ts';
import {
  CLASS_SCENE_END_US,
  CLASS_SCENE_MISTAKES,
  formatServerDecision,
  loadClassScene,
  simulateClassRounds,
} from './support.ts';
import { en, zhHans } from './texts.ts';

const words = en.theClass;
const PHONE = { width: 390, height: 844 };

const test = base.extend<{ server: ClassServerProcess }>({
  server: async ({ browser }, provide) => {
    const server = await new ClassServerProcess().start();
    const others = browser.contexts();
    await provide(server);
    for (const context of browser.contexts()) if (!others.includes(context)) await context.close();
    expect(await server.stop(), 'files that the server has written').toEqual([]);
  },
});

const headline = (page: Page) => page.locator('.headline');
const bars = (page: Page) => page.locator('.presentation-box .class-bars strong');
const status = (phone: Page) => phone.getByRole('status');
const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });

async function takeScreenshots(name: string, ...pages: readonly Page[]): Promise<void> {
  if (!MAKES_PICTURES) return;
  for (const [index, page] of pages.entries()) await page.screenshot({ path: `.cache/class/${name}-${index}.png` });
}

/** Opens a class for a scene, and returns its code. */
async function openClass(page: Page, server: ClassServerProcess, scene: string, mode: string): Promise<string> {
  await page.goto(`${server.page}#/scene/${scene}?p=class`);
  const code = (await page.locator('.class-invitation strong').innerText()).replace(/\D/g, '');
  await expect(page.getByRole('dialog')).toContainText(words.nobody);
  await takeScreenshots('window', page);
  await button(page.getByRole('dialog'), mode).click();
  await expect(page.locator('.class-large')).toBeVisible();
  return code;
}

async function openPhone(browser: Browser, url: string, viewport = PHONE): Promise<Page> {
  const phone = await (await browser.newContext({ viewport })).newPage();
  await phone.goto(url);
  return phone;
}

async function answer(phone: Page, ...places: readonly number[]): Promise<void> {
  await expect(status(phone)).toHaveText(new RegExp(`${words.phone.choose}|${words.phone.counted}`));
  for (const place of places) await phone.locator(`#option${place}`).click();
  await expect(status(phone)).toHaveText(words.phone.counted);
}

const headlineIncludes = (page: Page, text: string) => async () => (await headline(page).innerText()).includes(text);
const isRevealed = (page: Page) => async () => (await headline(page).getAttribute('data-kind')) === 'answer';

async function expectSameRun(page: Page, link: string, hash: string): Promise<void> {
  await page.goto(link);
  await waitUntilIdle(page);
  await expect.poll(() => getStateHash(page), 'the state that the link opens').toBe(hash);
}

/** A browser under test never hides a page, so this fakes a sleeping phone's visibility change and takes it offline. */
async function setAsleep(phone: Page, isAsleep: boolean): Promise<void> {
  await phone.context().setOffline(isAsleep);
  await phone.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  }, isAsleep);
}

async function getHomeLink(phone: Page): Promise<string> {
  return new URL((await phone.getByRole('link', { name: words.phone.home }).getAttribute('href')) ?? '', phone.url())
    .href;
}

function launchFirefox(): Promise<Browser> {
  const found = JSON.parse(readFileSync('.cache/browsers.json', 'utf8')) as { readonly firefox: object };
  return firefox.launch({ ...found.firefox, args: [] });
}

/** The link on the phone catches up with the lecturer's run within a few seconds. */
async function expectSameRunEverywhere(browser: Browser, phone: Page, hash: string): Promise<void> {
  const fox = await launchFirefox();
  for (const other of [browser, fox]) {
    const page = await openPhone(other, 'about:blank');
    await expect(async () => {
      await page.goto('about:blank');
      await page.goto(await getHomeLink(phone));
      await expect.poll(() => getStateHash(page).catch(() => ''), { timeout: 15_000 }).toBe(hash);
    }).toPass({ timeout: 60_000 });
  }
  await fox.close();
}

/**
 * Advances to the next round and has each group answer as Raft would, or the opposite. One phone in ten answers at
 * random.
 */
async function answerInGroups(
  projector: Page,
  phones: readonly SimulatedPhone[],
  dice: RandomStream,
  round: readonly ServerDecision[],
  wrong: readonly string[],
): Promise<void> {
  const answers = new Map(
    round.map((decision) => [
      words.youAre(`S${decision.message.to}`),
      decision.raft !== wrong.includes(formatServerDecision(decision)),
    ]),
  );
  let answered = 0;
  for (const phone of phones) {
    phone.onPoll = async (line) => {
      const meant = answers.get(line.screen?.view.title ?? '');
      if (line.screen?.isOpen !== true || meant === undefined) return;
      await line.choose((dice.chance(10) ? dice.chance(50) : meant) ? YES_OPTION : NO_OPTION);
      answered++;
    };
  }
  await pressUntil(projector, 'PageDown', headlineIncludes(projector, words.groupsDecide));
  await expect.poll(() => answered).toBeGreaterThanOrEqual(79 * round.length);
}

test('typed counts give bars for two rounds, and nothing is sent', async ({ page }) => {
  const sent: string[] = [];
  page.on('request', (request) => request.method() !== 'GET' && sent.push(request.url()));
  await page.addInitScript(() => Object.assign(window, { print: () => undefined }));
  await openScenePage(page, '#/scene/first-election');
  await button(page, en.topbar.more).click();
  await page.getByRole('menuitem', { name: words.command }).click();
  await button(page, words.count).click();
  expect(await findAxeViolations(page)).toEqual([]);
  await button(page, words.print).click();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.class-sheet b:visible')).toHaveText(['A 1', 'B 2', 'C 3', 'D 4', 'E 5']);
  if (MAKES_PICTURES) await page.pdf({ path: '.cache/class/cards.pdf' });
  await page.emulateMedia({ media: 'screen' });
  await button(page.getByRole('dialog'), en.menus.present).click();
  await advanceToQuestion(page);
  await page.getByLabel(words.countOf('B')).click();
  await page.keyboard.type('14\n16+');
  await takeScreenshots('typed', page);
  await page.keyboard.press('PageDown');
  await expect(headline(page)).toContainText(words.talk);
  await expect(bars(page)).toHaveCount(0);
  await button(page, words.more('B')).click();
  await page.getByLabel(words.countOf('C')).fill('30');
  await page.keyboard.press('ArrowRight');
  await expect(bars(page)).toHaveText([/ 0$/, / 0$/, /14/, / 1$/, /17/, /30/]);
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByLabel(words.countOf('C'))).toHaveValue('30');
  await page.keyboard.press('ArrowRight');
  await pressUntil(page, 'PageDown', isRevealed(page));
  await expect(page.locator('.class-bars .right')).toContainText('No: voting for S1');
  expect(await findAxeViolations(page)).toEqual([]);
  await takeScreenshots('typed-bars', page);
  expect(sent).toEqual([]);
});

test('two rounds of results leave the picture its room on a 4:3 projector', { tag: '@release' }, async ({
  browser,
  server,
}) => {
  const viewport = { width: 1024, height: 768 };
  const page = await (await browser.newContext({ viewport, serviceWorkers: 'block' })).newPage();
  const code = await openClass(page, server, 'last-trap', en.menus.present);
  await advanceToQuestion(page);
  const phone = await openPhone(browser, server.phones + code);
  for (const choice of [0, 3]) {
    if (choice === 3) await expect(phone.getByText(words.secondRound)).toBeVisible();
    await answer(phone, choice);
    await expect(page.locator('.class-head')).toContainText(words.answers(1));
    await page.keyboard.press('PageDown');
  }
  await pressUntil(page, 'PageDown', isRevealed(page));
  await expect(page.locator('.class-bars[data-rounds="2"]')).toBeVisible();
  await takeScreenshots('two-rounds', page);

  const measure = (selector: string) =>
    page.locator(selector).evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON() as DOMRect));
  const discs = await measure('.cluster-drawing .server-disc');
  expect(discs).toHaveLength(5);
  const gaps = discs.flatMap((a, index) =>
    discs.slice(index + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y) - a.width),
  );
  expect(Math.min(...gaps)).toBeGreaterThan(10);
  const tableBottom = Math.max(...(await measure('.region-logs svg text')).map(({ bottom }) => bottom));
  expect(tableBottom).toBeLessThanOrEqual(Math.min(...(await measure('.class-option')).map(({ top }) => top)));
});

test('groups with cards play the servers, and the page names the decisions that broke a rule', {
  tag: '@release',
}, async ({ page }) => {
  await openScenePage(page, '#/scene/class-is-the-cluster');
  await button(page, en.topbar.more).click();
  await page.getByRole('menuitem', { name: words.command }).click();
  await button(page, words.count).click();
  await button(page.getByRole('dialog'), en.menus.present).click();
  await pressUntil(page, 'PageDown', headlineIncludes(page, words.deciding.vote('S5')));
  for (const server of ['S2', 'S3'])
    await page.locator('.class-groups .answer', { hasText: server }).getByText(words.yes).click();
  await takeScreenshots('groups-cards', page);
  await pressUntil(page, 'PageDown', headlineIncludes(page, words.unlikeRaft));
  await expect(headline(page)).toContainText(words.raftWould.vote.no('S1, S2, S3, S4'));
  await pressUntil(page, 'PageDown', headlineIncludes(page, en.invariants.electionSafety.title));
  await expect(headline(page)).toContainText(
    `${words.votedTwice('S2 and S3', 'S1', 'S5', 1)} ${en.theClass.outcome(fillTemplate(en.findings.electionSafety, { first: 'S5', second: 'S1', term: 1 }))}`,
  );
  await takeScreenshots('broken-cards', page);
});

test('a phone learns nothing before the reveal, and then takes the same run home', { tag: '@release' }, async ({
  browser,
  server,
}) => {
  const projector = await (await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })).newPage();
  let url = server.phones + (await openClass(projector, server, 'first-election', en.menus.present));
  if (atLevel('release')) {
    await projector.locator('.class-large .qr').screenshot({ path: '.cache/class/qr.png' });
    url = execFileSync('zbarimg', ['--quiet', '--raw', '--nodbus', '.cache/class/qr.png']).toString().trim();
  }
  await advanceToQuestion(projector);
  const phone = await openPhone(browser, 'about:blank', { width: 320, height: 568 });
  const received: Promise<string>[] = [];
  phone.on('response', (response) => received.push(response.text().catch(() => '')));
  const network = await phone.context().newCDPSession(phone);
  await network.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 150,
    downloadThroughput: 50_000,
    uploadThroughput: 50_000,
  });
  const startMs = performance.now();
  await phone.goto(url);
  await phone.locator('#option0').waitFor();
  if (atLevel('release'))
    console.log(`At 400 kbit/s the answers were there after ${Math.round(performance.now() - startMs)} ms.`);
  // A changed answer reaches the lecturer's page shortly afterwards, with no visible signal to wait for.
  await answer(phone, 2);
  for (const option of await phone.getByRole('button').all())
    expect((await option.boundingBox())?.height).toBeGreaterThanOrEqual(44);
  expect(await phone.evaluate(() => [document.documentElement.scrollWidth, document.cookie])).toEqual([320, '']);
  await expect(projector.locator('.class-head')).toContainText(words.answers(1));
  await projector.keyboard.press('PageDown');
  await expect(bars(projector)).toHaveText([/0$/, /0$/, /1$/]);
  await expect(status(phone)).toHaveText(words.phone.problems.closed);
  await takeScreenshots('narrow', phone);
  const before = (await Promise.all(received.slice(1))).join();
  expect(before).toContain('Will S3 start an election');
  expect(before).not.toMatch(/"right":\d|"home":"|counts|holds|time to win|first-election|first election/i);
  await pressUntil(projector, 'PageDown', isRevealed(projector));
  await expect(status(phone)).toHaveText(words.phone.right);
  await expectSameRun(await openPhone(browser, 'about:blank'), await getHomeLink(phone), await getStateHash(projector));
});

test('the take-home page of a lecture in Chinese is complete, and in Chinese', { tag: '@release' }, async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ locale: 'zh-CN', reducedMotion: 'reduce', serviceWorkers: 'block' });
  const projector = await context.newPage();
  await projector.goto(`${server.page}#/scene/first-election?p=class`);
  const code = (await projector.locator('.class-invitation strong').innerText()).replace(/\D/g, '');
  await button(projector.getByRole('dialog'), zhHans.menus.present).click();
  await advanceToQuestion(projector);
  const phone = await (await browser.newContext({ locale: 'zh-CN', viewport: PHONE })).newPage();
  const failed: string[] = [];
  phone.on('response', (response) => response.status() >= 400 && failed.push(response.url()));
  await phone.goto(`${server.phones}${code}/`);
  await phone.locator('#option0').click();
  await expect(projector.locator('.class-head')).toContainText(zhHans.theClass.answers(1));
  await pressUntil(projector, 'PageDown', isRevealed(projector));
  await phone.goto(new URL((await phone.getByRole('link').getAttribute('href')) ?? '', phone.url()).href);
  await expect.poll(async () => (await getPageScenario(phone).catch(() => null))?.title).toBe('第一次选举');
  expect(JSON.stringify(await getPageScenario(phone))).toContain('这让候选人有时间胜出');
  await expect(phone.getByRole('button', { name: zhHans.topbar.share })).toBeVisible();
  expect(failed).toEqual([]);
});

test.describe('a whole lecture', { tag: '@release' }, () => {
  test('an audience window, a speaker and four phones go through three questions', async ({ browser, server }) => {
    const laptop = await browser.newContext({
      viewport: { width: 1366, height: 768 },
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    const speaker = await laptop.newPage();
    const code = await openClass(speaker, server, 'snapshot', en.menus.speaker);
    const opening = laptop.waitForEvent('page');
    await button(speaker, speakerTexts.open).click();
    const projector = await opening;
    await projector.setViewportSize({ width: 1920, height: 1080 });
    await expect(projector.locator('.class-large')).toContainText(words.nobody);
    const fox = await launchFirefox();
    const phones = await Promise.all(
      [browser, browser, browser, fox].map((phoneBrowser, index) =>
        openPhone(phoneBrowser, server.phones + (index === 0 ? '' : code)),
      ),
    );
    const [typing, reloading, sleeping] = phones as [Page, Page, Page];
    await reloading.emulateMedia({ colorScheme: 'dark' });
    await takeScreenshots('start', projector, typing);
    for (const digit of code) await button(typing, digit).click();
    await expect(projector.locator('.class-large')).toContainText(words.here(4));
    for (const question of [1, 2, 3]) {
      await advanceToQuestion(projector);
      const asked = (await projector.locator('.headline-main').innerText()).slice(0, 20);
      for (const [index, phone] of phones.entries()) {
        await expect(phone.getByRole('heading')).toContainText(asked);
        await answer(phone, index % 2);
      }
      await expect(projector.locator('.class-head')).toContainText(words.answers(4));
      await expect(bars(projector)).toHaveCount(0);
      if (question === 1) await reloading.reload();
      if (question === 2) {
        await setAsleep(sleeping, true);
        await server.kill();
        await expect(speaker.getByRole('alert')).toHaveText(words.lost);
        await takeScreenshots('lost', speaker, reloading);
        await server.start();
        await expect(projector.locator('.class-head')).toContainText(words.answers(4));
        // The page has kept the vote of the sleeping phone, which must not count twice when that wakes up.
        await setAsleep(sleeping, false);
        await expect(projector.locator('.class-head')).toContainText(words.answers(4));
      }
      for (const [index, phone] of phones.entries())
        await expect(phone.locator(`#option${index % 2}`)).toHaveAttribute('aria-pressed', 'true');
      await takeScreenshots(`asked-${question}`, projector, speaker, ...phones);
      await projector.keyboard.press('PageDown');
      await expect(headline(speaker)).toContainText(words.talk);
      for (const phone of phones) {
        await expect(phone.locator('header')).toContainText(words.secondRound);
        await answer(phone, 1);
      }
      await expect(projector.locator('.class-head')).toContainText(words.answers(4));
      await speaker.keyboard.press('PageDown');
      await expect(bars(projector).nth(3)).toHaveText(/4$/);
      await pressUntil(speaker, 'PageDown', isRevealed(speaker));
      for (const phone of phones) await expect(phone.getByRole('link', { name: words.phone.home })).toBeVisible();
      expect(await getStateHash(projector)).toBe(await getStateHash(speaker));
      await takeScreenshots(`revealed-${question}`, projector, speaker, ...phones);
    }
    await fox.close();
  });

  const runs = [['one answer in ten at random', null] as const, ...Object.entries(CLASS_SCENE_MISTAKES).slice(0, 3)];
  for (const [name, mistake] of runs) {
    test(`400 phones play the servers: ${name}`, async ({ browser, server }) => {
      test.setTimeout(400_000);
      const scene = await loadClassScene();
      const { wrong, by, breaks } = mistake ?? { wrong: [] as readonly string[], by: [], breaks: null };
      const planned = await simulateClassRounds(scene, (round) =>
        round.map((choice) => choice.raft !== wrong.includes(formatServerDecision(choice))),
      );
      const broken = planned.timeline.violations.find(({ invariant }) => invariant === breaks);
      const projector = await (
        await browser.newContext({
          viewport: { width: 1920, height: 1080 },
          reducedMotion: 'reduce',
          serviceWorkers: 'block',
        })
      ).newPage();
      const code = await openClass(projector, server, 'class-is-the-cluster', en.menus.present);
      const phones = createSimulatedPhones(server, code, 400);
      const seen = await openPhone(browser, server.phones + code);
      const dice = new RandomStream(1);
      try {
        await expect(projector.locator('.class-large')).toContainText(words.here(401));
        for (const [index, round] of planned.rounds.entries()) {
          if ((round[0]?.step ?? 0) > (broken?.step ?? Infinity)) break;
          await answerInGroups(projector, phones, dice, round, wrong);
          await takeScreenshots(`${name} ${index}-asked`, projector, seen);
          // In one round, the lecturer lets the timer run out instead of advancing.
          if (mistake !== null || index > 0) await projector.keyboard.press('PageDown');
          const isLikeRaft = round.every((choice) => !wrong.includes(formatServerDecision(choice)));
          await expect(headline(projector)).toContainText(isLikeRaft ? words.likeRaft : words.unlikeRaft);
          await takeScreenshots(`${name} ${index}-decided`, projector);
        }
        await pressUntil(projector, 'PageDown', async () => {
          const { atUs, step } = await getCursorPosition(projector);
          return broken === undefined ? atUs >= CLASS_SCENE_END_US : step >= broken.step;
        });
        const hash = await getStateHash(projector);
        const { step } = await getCursorPosition(projector);
        const expected = mistake === null ? Timeline.of(scenarioToSpec(scene)) : planned.timeline;
        expected.extendTo({ steps: step });
        expect(hash).toBe(stateHash(expected.worldAt(step)));
        expect((await getPageScenario(projector)).actions?.filter((action) => action.do === 'decide')).toHaveLength(
          wrong.length,
        );
        for (const culprit of by) await expect(headline(projector)).toContainText(culprit.slice(0, 2));
        await takeScreenshots(`${name} end`, projector, seen);
        await expectSameRunEverywhere(browser, seen, hash);
      } finally {
        for (const phone of phones) phone.state = 'gone';
      }
    });
  }
});
