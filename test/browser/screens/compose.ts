import type { Page } from '@playwright/test';
import { learn } from '#features/learn/texts/en/learn.ts';
import { author } from '#features/lecture/texts/en/author.ts';
import { lectures } from '#features/lecture/texts/en/lectures.ts';
import { LANGUAGE_NAMES } from '#texts/languages.ts';
import { texts as chinese } from '#texts/zh-Hans/index.ts';
import { en } from '../../../plugins/class/test/texts.ts';
import { expect } from '../fixture.ts';
import { waitUntilIdle } from '../idle.ts';
import { runPaletteCommand } from '../palette.ts';
import { leaveApp } from '../restarting-page.ts';
import type { Ingredients } from './ingredients.ts';

/** Puts the ingredients of a random screen together as a user would. It uses keys and the palette, which every size has. */

const MODE_PARAMETERS = { app: '', presentation: '&m=stage', speaker: '&m=speaker', embed: '&m=embed' };
const WATCHES = ['S1.currentTerm', 'S2.commitIndex', 'S3.role', 'S2.votedFor', 'S1.lastApplied'];

const LONG_TITLE = 'Week 3: elections, the log, and what a client may rely on';

async function press(page: Page, key: string): Promise<void> {
  // A field would take the key for itself.
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await page.keyboard.press(key);
  await waitUntilIdle(page);
}

async function runCommand(page: Page, label: string): Promise<void> {
  await runPaletteCommand(page, label);
  await waitUntilIdle(page);
}

async function open(page: Page, hash: string): Promise<void> {
  await leaveApp(page);
  await page.goto(`./${hash}`);
  await page.locator('#root .live').first().waitFor({ state: 'attached' });
  await waitUntilIdle(page);
}

/** Clicks a button wherever it is. Whether it can be reached is for the audit to say. */
async function clickIfPresent(page: Page, selector: string): Promise<void> {
  const button = page.locator(selector).first();
  if ((await button.count()) > 0) await button.dispatchEvent('click');
  await waitUntilIdle(page);
}

const isAsking = async (page: Page): Promise<boolean> => (await page.locator('html[data-asking]').count()) > 0;

async function countHands(page: Page): Promise<void> {
  await runCommand(page, en.theClass.command);
  await page.getByRole('button', { name: en.theClass.count, exact: true }).click();
  await page.keyboard.press('Escape');
  await waitUntilIdle(page);
}

async function pollTwice(page: Page): Promise<void> {
  for (const votes of [
    [1, 2, 2],
    [1, 1, 2],
  ]) {
    for (const row of votes) await clickIfPresent(page, `.answer:nth-child(${row}) .class-count > :last-child`);
    await press(page, 'PageDown');
  }
}

async function goToMoment(page: Page, { advances, answer }: Ingredients): Promise<void> {
  if (answer === 'poll') await countHands(page);
  for (let count = 0; count < advances && !(await isAsking(page)); count++) await press(page, 'ArrowRight');
  if (!(await isAsking(page))) return;

  if (answer === 'user') await clickIfPresent(page, 'button.answer');
  if (answer === 'poll') await pollTwice(page);
  // The scene plays to its answer. Whatever came sooner would depend on the machine's speed.
  await page.waitForFunction(() => window.raftlight?.position().playing === false);
}

async function startWhatIf(page: Page, { kind }: Ingredients): Promise<void> {
  if (kind === 'free') await press(page, 'ArrowLeft');
  await clickIfPresent(page, '.action-unfold');
  await clickIfPresent(
    page,
    ':is(.action-servers > :not([aria-haspopup]), .action-restart):not([aria-disabled="true"])',
  );
}

async function openDebugger(page: Page, { tab, list }: NonNullable<Ingredients['debugger']>): Promise<void> {
  await press(page, 'p');
  if (tab === 'spaceTime') await runCommand(page, en.actionBar.showPanel(en.shell.spaceTime));
  if (tab === 'code') await press(page, 's');
  // A small protocol has nothing to watch.
  if (list === null || (await page.locator('[data-small-protocol]').count()) > 0) return;

  await runCommand(page, en.menus[list]);
  for (const query of list === 'watches' ? WATCHES : ['event.type == "VoteDecided"']) {
    await page.keyboard.insertText(query);
    await page.keyboard.press('Enter');
  }
  await waitUntilIdle(page);
}

async function sendAndReceive(page: Page, { title, notes }: NonNullable<Ingredients['received']>): Promise<void> {
  const { share } = en.dialogs;
  for (const text of notes) {
    await press(page, 'Shift+ArrowRight');
    await runCommand(page, en.menus.share);
    await page.getByPlaceholder(share.notes.example).fill(text);
    await page.keyboard.press('Escape');
  }

  await runCommand(page, en.menus.share);
  if (title !== '') await page.getByLabel(share.momentTitle, { exact: true }).fill(title);
  await waitUntilIdle(page);
  const link = page.getByLabel(share.link, { exact: true });
  await expect(link).toHaveValue(/#/);
  const { hash } = new URL(await link.inputValue());

  await page.evaluate(() => localStorage.clear());
  await open(page, hash);
}

async function openRequest(page: Page, where: NonNullable<Ingredients['openRequest']>): Promise<void> {
  if (where === 'list') await clickIfPresent(page, '.request-rows > .drawn-button:not([aria-expanded])');
  await clickIfPresent(page, `${where === 'list' ? '.request-list ' : ''}.drawn-button[aria-expanded]`);
}

/** Adds the run to a stored lecture with kept and waiting what-ifs, or opens its scene there. */
async function openInLecture(page: Page, { lecture, advances, address, kind }: Ingredients): Promise<void> {
  const click = async (name: string): Promise<void> => {
    await page.getByRole('button', { name, exact: true }).first().click();
    await waitUntilIdle(page);
  };
  const id = kind === 'scene' ? /scene\/([\w-]+)/.exec(address)?.[1] : 'when-it-is-done';
  const whatIf = { id: 'a', stop: 1, title: LONG_TITLE, outcome: LONG_TITLE, startStep: 0, endStep: 20 };
  const entries = [id, 'same-log', { slide: { title: LONG_TITLE, text: '' } }, 'split-vote'].map((item, index) => {
    const whatIfs = [{ ...whatIf, scenario: { raftlight: 1, servers: 3 } }];
    const waiting = [{ ...whatIfs[0], id: 'b' }];
    return { key: String(index), item: index === 0 ? { scene: item, whatIfs } : item, waiting };
  });
  const stored = JSON.stringify({ lectures: [{ id: 'a', title: LONG_TITLE, entries }] });
  await page.evaluate((text) => localStorage.setItem('raftlight.lectures', text), stored);

  if (lecture === 'editor' && kind !== 'scene') {
    await runCommand(page, en.menus.author);
    await click(author.askHere);
    await click(author.addToLecture);
    return click(LONG_TITLE);
  }

  await runCommand(page, en.topbar.places.teach);
  if (lecture === 'contents') await click(learn.moreFor(LONG_TITLE));
  await click(lecture === 'editor' ? `${lectures.edit}: ${LONG_TITLE}` : lectures.read);
  for (let count = 0; count < advances; count++) await press(page, 'ArrowRight');
}

async function openTools(page: Page, { isChinese }: Ingredients): Promise<void> {
  const { topbar } = isChinese ? chinese : en;
  await clickIfPresent(page, '.topbar > nav > [aria-haspopup="menu"]');
  await clickIfPresent(page, `.menu-item:has-text("${topbar.tools}")`);
}

export async function composeScreen(page: Page, ingredients: Ingredients): Promise<void> {
  const { address, mode, kind, received } = ingredients;
  await open(page, address + MODE_PARAMETERS[mode]);
  await goToMoment(page, ingredients);
  if (ingredients.unfoldsActions) await clickIfPresent(page, '.action-unfold');
  if (ingredients.hasWhatIf && kind !== 'script') await startWhatIf(page, ingredients);
  if (ingredients.debugger !== null) await openDebugger(page, ingredients.debugger);
  if (received !== null) await sendAndReceive(page, received);

  if (ingredients.lecture !== null) await openInLecture(page, ingredients);

  const { detour } = ingredients;
  if (detour === 'course' || detour === 'scenes')
    await runCommand(page, detour === 'course' ? en.topbar.places.learn : en.topbar.scenes);

  if (ingredients.isSharing && ingredients.lecture !== 'editor') await runCommand(page, en.menus.share);
  if (ingredients.isChinese) await runCommand(page, en.menus.language(LANGUAGE_NAMES['zh-Hans']));
  // A command that cannot run says why.
  if (ingredients.hasNotice) await press(page, 'Control+y');
  if (ingredients.openRequest !== null) await openRequest(page, ingredients.openRequest);
  if (detour === 'tools') await openTools(page, ingredients);
}
