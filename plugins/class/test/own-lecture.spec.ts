import { readFileSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { figures } from '#features/export/texts/en/figures.ts';
import { learn } from '#features/learn/texts/en/learn.ts';
import { messages as lectureTexts } from '#features/lecture/texts/en/index.ts';
import { labels as lectureLabels } from '#features/lecture/texts/en/labels.ts';
import { expect, test } from '../../../test/browser/fixture.ts';
import { pressUntil } from '../../../test/browser/idle.ts';
import { getPageScenario, getStateHash } from '../../../test/browser/raftlight.ts';
import { startingWith } from '../../../test/text-patterns.ts';
import { labels as classLabels } from '../src/texts/en/labels.ts';
import { ClassServerProcess } from './class-harness.ts';
import { en } from './texts.ts';

/** A lecturer's whole journey, through visible controls only. */

const QUESTION = 'The leader has crashed. What happens next?';
const CHOICES = ['The client picks a new leader', 'A follower starts an election', 'The cluster waits for the leader'];
const NOTE = 'Point at the election timers.';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function openProfile(browser: Browser, url: string, viewport = { width: 1366, height: 768 }): Promise<Page> {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const context = await browser.newContext({ viewport, permissions, reducedMotion: 'reduce', serviceWorkers: 'block' });
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

/** Returns the list's link, and the state at the question. */
async function prepareLecture(page: Page): Promise<{ readonly link: string; readonly hash: string }> {
  await page.getByRole('link', { name: en.topbar.places.teach }).click();
  await button(page, 'Edit a copy: A 45-minute lecture').click();
  await page.locator('.filmstrip').getByRole('button', { name: 'Split vote' }).click();
  await expect(page.getByLabel(lectureTexts.author.sceneTitle)).toHaveValue('Split vote');
  await button(page, lectureTexts.author.itemMenu).click();
  await button(page, lectureTexts.author.removeItem).click();
  await page.locator('.filmstrip-add').click();
  await button(page, lectureTexts.author.add.run).click();
  await page
    .locator('.live-foot')
    .getByRole('button', { name: startingWith(en.actionBar.crash('S{any}')) })
    .click({ timeout: 60_000 });
  await page.locator('.transport-play').click();
  await button(page, lectureTexts.author.askHere).click();
  await expect(page.getByLabel(lectureTexts.author.question, { exact: true })).toBeFocused();
  await page.keyboard.type(`${QUESTION}\n${CHOICES[0]}\n${CHOICES[1]}`);
  await button(page, lectureTexts.author.addChoice).click();
  await page.keyboard.type(CHOICES[2] ?? '');
  await page.getByRole('radio', { name: lectureTexts.author.isRight('B') }).check();
  await page.getByLabel(lectureTexts.author.notes).fill(NOTE);
  await page.getByLabel(lectureTexts.author.sceneTitle).fill('My crash');
  const hash = await getStateHash(page);
  await page.locator('.filmstrip [aria-current]').press('Shift+Home');
  await page.locator('.filmstrip [aria-current]').press('Shift+ArrowRight');
  await button(page, en.topbar.share).click();
  await page.getByLabel(en.dialogs.share.withSpeakerNotes).check();
  await button(page, en.dialogs.share.copy).click();
  await expect(page.getByText(en.playlists.copied, { exact: true })).toBeVisible();
  return { link: await page.evaluate(() => navigator.clipboard.readText()), hash };
}

test('a copy of the 45-minute lecture gets an own question, travels as a link and is answered on two phones', {
  tag: '@release',
}, async ({ browser }) => {
  test.slow();
  const server = await new ClassServerProcess().start();
  const others = browser.contexts();
  try {
    const { link, hash } = await prepareLecture(await openProfile(browser, server.page));
    const speaker = await openProfile(browser, link);
    await expect(speaker.locator('.contents-item')).toHaveCount(10);
    await speaker.getByRole('button', { name: en.menus.present, exact: true }).click();
    const opening = speaker.context().waitForEvent('page');
    await button(speaker, en.present.speaker).click();
    const projector = await opening;
    await expect(projector.locator('.presentation-box .headline-main')).toHaveText('Same log, same state');
    const scenes = speaker.locator('.speaker-playlist option');
    await expect(scenes).toHaveCount(10);
    await expect(scenes.filter({ hasText: 'Split vote' })).toHaveCount(0);

    await speaker.getByRole('button', { name: en.theClass.title }).click();
    await button(speaker, en.theClass.open).click();
    const code = (await speaker.locator('dialog .class-invitation strong').innerText()).replace(/\D/g, '');
    await speaker.keyboard.press('Escape');
    const phones = await Promise.all(
      [0, 1].map(() => openProfile(browser, server.phones + code, { width: 390, height: 844 })),
    );
    await expect(projector.locator('.class-head')).toContainText('2 phones');

    await pressUntil(
      speaker,
      'PageDown',
      async () => (await speaker.locator('.headline-main').textContent()) === QUESTION,
    );
    await expect(projector.locator('.presentation-box .headline-main')).toHaveText(QUESTION);
    expect([await getStateHash(speaker), await getStateHash(projector)]).toEqual([hash, hash]);
    const { actions = [] } = await getPageScenario(projector);
    expect(actions.map((action) => action.do)).toEqual(['crash']);
    await expect(speaker.getByRole('region', { name: lectureTexts.speaker.notes })).toContainText(NOTE);
    await expect(projector.getByText(NOTE)).toHaveCount(0);

    for (const [index, phone] of phones.entries())
      await phone.getByRole('button', { name: CHOICES[index] ?? '' }).click();
    await expect(projector.locator('.class-head')).toContainText('2 answers');
    await expect(speaker.getByText(en.theClass.percentRight(50))).toBeVisible();
    await speaker.getByRole('button', { name: en.theClass.showBars }).click();
    await expect(projector.locator('.class-bars strong')).toHaveText([/1$/, /1$/, /0$/]);
    await button(speaker, lectureTexts.speaker.next).click();
    await expect(projector.locator('.class-bars .right')).toContainText(CHOICES[1] ?? '');
    for (const [index, phone] of phones.entries())
      await expect(phone.getByRole('status')).toContainText(
        index === 1 ? en.theClass.phone.right : en.theClass.phone.wrong,
      );
    await button(speaker, lectureTexts.speaker.next).click();
    await expect(projector.locator('.presentation-box .headline-main')).toHaveText('The first election');
  } finally {
    for (const context of browser.contexts()) if (!others.includes(context)) await context.close();
    await server.stop();
  }
});

const SCRIPT = `# Who takes over?
servers: 5
S1 becomes leader
S1 commits x=1 with S2, S3
say: Three servers have x=1, and the leader fails.
S1 crashes
note: ${NOTE}
who can win?
can S4 win?
S4 tries to become leader`;

test('a script goes into a lecture, is presented and polled, survives a live crash, and becomes a quiz', {
  tag: '@release',
}, async ({ browser }) => {
  test.slow();
  const server = await new ClassServerProcess().start();
  const others = browser.contexts();
  try {
    const page = await openProfile(browser, `${server.page}#/run?script=${encodeURIComponent(SCRIPT)}`);
    await button(page, en.topbar.more).click();
    await page.getByRole('menuitem', { name: classLabels.command }).click();
    await button(page, en.theClass.open).click();
    const code = (await page.locator('dialog .class-invitation strong').innerText()).replace(/\D/g, '');
    await page.keyboard.press('Escape');
    const phone = await openProfile(browser, server.phones + code, { width: 390, height: 844 });

    await button(page, lectureLabels.addToLecture).click();
    await expect(page.getByText(lectureTexts.lectures.added(1, lectureTexts.lectures.untitled))).toBeVisible();
    await page.getByRole('button', { name: en.menus.present, exact: true }).click();
    await page.getByRole('button', { name: en.present.presentation }).click();

    const headline = page.locator('.headline-main');
    const expectAfterPress = async (text: string | RegExp): Promise<void> => {
      await page.keyboard.press('ArrowRight');
      await expect(headline).toHaveText(text);
    };
    // The first press puts away the large join code.
    await expect(page.locator('.class-large')).toBeVisible();
    await expectAfterPress('Who takes over?');
    await expectAfterPress('S1 becomes leader');
    await expectAfterPress('S1 commits x=1 with S2, S3');
    await expectAfterPress('Three servers have x=1, and the leader fails.');

    // "What if S3 had crashed too?"
    await page.locator('.presentation [data-server="3"]').first().click();
    await page.getByRole('menuitem', { name: en.menus.crash }).click();
    await expect(button(page, en.scenePlayback.toScript)).toBeVisible();
    await pressUntil(page, 'ArrowRight', () => button(page, en.scenePlayback.toScript).isHidden());
    await expect(headline).toHaveText('Three servers have x=1, and the leader fails.');

    await expectAfterPress('Who can win?');
    await expect(phone.getByText('Who can win?')).toBeVisible();
    await expectAfterPress(/^S2 and S3 can win now/);
    await expect(page.locator('.log-answer')).toContainText(en.scriptTexts.logs.votesFrom);

    await expectAfterPress('Can S4 win?');
    await expect(phone.getByText('Can S4 win?')).toBeVisible();
    await phone.getByRole('button', { name: en.scriptTexts.stops.no }).last().click();
    await expect(page.locator('.class-head')).toContainText('1 answer');
    await page.keyboard.press('ArrowRight');
    await expect(page.locator('.class-bars strong')).toHaveText([/0$/, /1$/]);
    await expectAfterPress(/^S4 would not win now/);
    await expect(phone.getByRole('status')).toContainText(en.theClass.phone.right);
    await expectAfterPress('S4 tries to become leader');
    await expect(page.getByText(NOTE)).toHaveCount(0);
    expect((await getPageScenario(page)).script?.text).toBe(SCRIPT);

    const teach = await page.context().newPage();
    await teach.goto(`${server.page}#/teach`);
    await button(teach, learn.moreFor(lectureTexts.lectures.untitled)).click();
    await button(teach, 'Share: Untitled lecture').click();
    await teach.getByText(figures.course.files).click();
    await expect(teach.getByText(figures.course.noSecret)).toBeVisible();
    const saving = teach.waitForEvent('download');
    await button(teach, en.quiz.saveGift).click();
    const gift = readFileSync(await (await saving).path(), 'utf8');
    expect(gift.match(/~%\d+%S\d/g)).toEqual(['~%50%S2', '~%50%S3']);
    expect(gift).toMatch(/~Yes\s+=No/);

    const student = await openProfile(
      browser,
      await teach.getByRole('textbox', { name: figures.course.link }).inputValue(),
    );
    await student.locator('.contents-item').first().click();
    await expect(student.locator('.headline-main')).toHaveText('Who takes over?');
    expect((await getPageScenario(student)).script?.text).toBe(SCRIPT.replace(`note: ${NOTE}`, ''));
  } finally {
    for (const context of browser.contexts()) if (!others.includes(context)) await context.close();
    await server.stop();
  }
});
