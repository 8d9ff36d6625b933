import type { Page } from '@playwright/test';
import { speaker as speakerTexts } from '#features/lecture/texts/en/speaker.ts';
import { messages } from '#features/rules/texts/en/index.ts';
import { labels } from '#features/rules/texts/en/labels.ts';
import { expect, test } from '../../../test/browser/fixture.ts';
import { getCursorPosition } from '../../../test/browser/raftlight.ts';
import { patternOf } from '../../../test/text-patterns.ts';
import { ClassServerProcess } from './class-harness.ts';
import { en } from './texts.ts';

const { rules } = messages;
const LONGER_LOG_WINS = '(votedFor == none or votedFor == candidateId) and lastLogIndex >= myLastLogIndex';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const pane = (page: Page) => page.getByRole('complementary', { name: rules.title });

test('a lecturer answers “why not let the longer log win?” from the speaker’s window, and goes on', {
  tag: '@release',
}, async ({ browser }) => {
  const server = await new ClassServerProcess().start();
  const laptop = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  });
  const pockets = await Promise.all([1, 2].map(() => browser.newContext({ viewport: { width: 390, height: 844 } })));
  try {
    const speaker = await laptop.newPage();
    await speaker.goto(`${server.page}#/scene/tempting-vote-rule?p=class`);
    const code = (await speaker.locator('.class-invitation strong').innerText()).replace(/\D/g, '');
    await button(speaker, en.menus.speaker).click();
    const opening = laptop.waitForEvent('page');
    await button(speaker, speakerTexts.open).click();
    const projector = await opening;
    await projector.setViewportSize({ width: 1920, height: 1080 });
    const phones = await Promise.all(pockets.map((pocket) => pocket.newPage()));
    for (const phone of phones) await phone.goto(server.phones + code);
    await speaker.locator('.class-large').click();
    await speaker.getByRole('button', { name: /^2 Can S5 win/ }).click();
    await expect(projector.locator('.headline')).toContainText('win this election?');
    const stop = await getCursorPosition(speaker);

    await button(speaker, labels.changeThis(labels.rules.vote)).click();
    const field = speaker.getByLabel(rules.questions.vote);
    await field.fill(LONGER_LOG_WINS);
    await expect(projector.getByLabel(rules.questions.vote)).toHaveValue(LONGER_LOG_WINS);

    await field.press('Enter');
    await expect(pane(projector)).toContainText(rules.predict);
    for (const [index, phone] of phones.entries()) {
      await expect(phone.getByText(LONGER_LOG_WINS)).toBeVisible();
      await phone.locator(`#option${2 * index}`).click();
      await expect(phone.getByRole('status')).toHaveText(en.theClass.phone.counted);
    }
    await expect(speaker.locator('.class-notes')).toContainText(en.theClass.percentRight(50));
    await speaker.getByRole('button', { name: en.theClass.showBars }).click();
    await expect(pane(projector).locator('.class-bars strong')).toHaveText([/1$/, /0$/, /1$/]);
    await expect(projector.locator('.counterexample')).toBeHidden();

    await speaker.keyboard.press('PageDown');
    await expect(pane(projector)).toContainText(rules.verdicts.unsafe(rules.verdicts.harms.leaderCompleteness));
    await expect(projector.locator('.counterexample-names')).toBeInViewport();

    // Each press moves the script up by a line, until its last step stands at the top.
    for (let press = 0; press < 4; press++) await speaker.keyboard.press('PageDown');
    await expect(projector.getByText(/lastLogIndex \(2\) >= myLastLogIndex \(1\)/)).toBeInViewport();
    await speaker.keyboard.press('PageDown');
    await expect(projector.locator('.counterexample-harm')).toBeInViewport();
    await expect(projector.locator('.counterexample-raft')).toBeInViewport();
    await expect(projector.locator('.counterexample-raft')).toContainText(
      patternOf(en.story.objections.olderLog, { sender: 'S1', theirs: 1 }),
    );
    await speaker.keyboard.press('PageDown');
    await expect(projector.locator('.counterexample-picture')).toBeInViewport({ ratio: 0.95 });

    // Playing the counterexample replaces the scene in both windows.
    await button(speaker, rules.play).click();
    await expect(pane(projector)).toBeHidden();
    await expect(projector.locator('.headline')).not.toContainText('win this election?');

    await button(speaker, rules.backToLecture).click();
    await expect(projector.locator('.headline')).toContainText('win this election?');
    expect([await getCursorPosition(speaker), await getCursorPosition(projector)]).toEqual([stop, stop]);
    for (const phone of phones) await expect(phone.getByText('Can S5 win this election?')).toBeVisible();
    await button(speaker, speakerTexts.next).click();
    await expect(projector.locator('.headline')).toHaveAttribute('data-kind', 'answer');
  } finally {
    for (const context of [laptop, ...pockets]) await context.close();
    await server.stop();
  }
});
