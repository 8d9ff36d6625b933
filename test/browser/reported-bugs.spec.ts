import type { Locator, Page } from '@playwright/test';
import { parseLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { fillTemplate } from '#texts/template.ts';
import { getOutcomeLabel } from '../decision-outcome.ts';
import { en } from '../english.ts';
import { ANY, patternOf, startingWith } from '../text-patterns.ts';
import { expect, test } from './fixture.ts';
import { openPage } from './raftlight.ts';
import { dragTo, listRowSentences, locateRow, ON_SENTENCE } from './story-pane.ts';

/** Bugs from public reports, each made by pointing: from a new cluster to a link with the bug beside the fix. */

const { menus, workbench, brokenRules } = en;

test.use({ viewport: { width: 1366, height: 768 } });

async function decodeScreen(url: string): Promise<unknown> {
  const link = await parseLink(new URL(url).hash, deflateCompression);
  return link.ok ? (link.value.screen ?? {}) : {};
}

/** Counts every click, key press and drag. Scrolling is free. */
class User {
  inputs = 1;
  private readonly page: Page;

  private constructor(page: Page) {
    this.page = page;
  }

  static async openDebugger(page: Page, servers: number): Promise<User> {
    await openPage(page, `#/run?servers=${servers}`);
    await page.keyboard.press('p');
    await page.locator('.story-row').first().waitFor();
    return new User(page);
  }

  async click(target: Locator, position?: { x: number; y: number }): Promise<void> {
    this.inputs++;
    await target.click(position && { position });
  }

  /** Chooses a menu item, through *Override decision* if it is in that submenu. */
  async choose(name: string | RegExp): Promise<void> {
    const find = (label: string | RegExp) => this.page.getByRole('menuitem', { name: label }).first();
    await this.page.getByRole('menu').waitFor();
    if ((await find(name).count()) === 0) await this.click(find(menus.groups.decide));
    await this.click(find(name));
  }

  /** Acts on a server at the end of the story, or at its start. */
  async onLane(server: string, item: string | RegExp, where: 'start' | 'end' = 'end'): Promise<void> {
    const lane = this.page.getByRole('button', { name: workbench.actHere(server) });
    await this.click(lane, { x: 2, y: where === 'start' ? 1 : ((await lane.boundingBox())?.height ?? 0) - 10 });
    await this.choose(item);
  }

  /** Clicks the mark on a server's lane in the last row that matches. */
  async onMark(sentence: string | RegExp, server: string, item: string | RegExp): Promise<void> {
    const row = locateRow(this.page, sentence).last();
    await row.evaluate((element) => element.scrollIntoView({ block: 'center' }));
    const box = await row.boundingBox();
    const lane = await this.page.getByRole('button', { name: workbench.actHere(server) }).boundingBox();
    for (const mark of await this.page.locator('.story-handle').all()) {
      const { x = 0, y = 0, width = 0, height = 0 } = (await mark.boundingBox()) ?? {};
      if (box === null || lane === null || Math.abs(x + width / 2 - lane.x - lane.width / 2) > 20) continue;
      if (y + height / 2 < box.y || y + height / 2 > box.y + box.height) continue;
      await this.click(mark);
      return this.choose(item);
    }
    throw new Error(`no mark of ${server} in “${sentence}”`);
  }

  listEveryEvent(): Promise<void> {
    return this.click(this.page.getByLabel(workbench.everyEvent));
  }

  grip(title: string): Locator {
    return this.page.locator('.story-lines li', { hasText: title }).locator('.story-grip');
  }

  /** Drags the first such event down by a screen, and by what is scrolled meanwhile. */
  async delay(title: string, scroll: number): Promise<void> {
    this.inputs++;
    const grip = this.grip(title).first();
    await grip.evaluate((element) => element.scrollIntoView({ block: 'start' }));
    await this.page.locator('.story-scroll').evaluate((element) => element.scrollBy(0, -70));
    const { y = 0, height = 0 } = (await this.page.locator('.story-scroll').boundingBox()) ?? {};
    await dragTo(this.page, grip, y + height - 10, scroll);
  }

  /** Opens the comparison, and returns the rows of the bug and of the fix as the link shows them. */
  async share(): Promise<readonly [bug: string, fix: string]> {
    await this.click(this.page.getByRole('button', { name: startingWith(en.branches.compare) }).last());
    await expect.poll(async () => (await listRowSentences(this.page.locator('.sides'))).length).toBeGreaterThan(0);
    // The address bar holds the link, once it has caught up with the comparison.
    await expect.poll(() => decodeScreen(this.page.url())).toHaveProperty('beside');
    const link = this.page.url();
    await this.page.goto('about:blank');
    await this.page.goto(link);
    await this.page.getByRole('button', { name: startingWith(en.branches.side.part(ANY, ANY)) }).waitFor();
    const read = async (side: string) => (await listRowSentences(this.page.locator(side))).join('\n');
    return [await read('.side[aria-current]'), await read('.side:not([aria-current])')];
  }
}

async function expectBug(user: User, symptom: RegExp, maxInputs: number): Promise<void> {
  const [bug, fix] = await user.share();
  expect(bug).toMatch(symptom);
  expect(fix).not.toMatch(symptom);
  expect(user.inputs).toBeLessThanOrEqual(maxInputs);
}

const SEND = /^Send (\w+=|command)/;

test('a late heartbeat makes a follower delete a committed entry', async ({ page }) => {
  const user = await User.openDebugger(page, 3);
  await user.onLane('S3', menus.crash);
  await user.onLane('S1', SEND);
  await user.listEveryEvent();
  await user.delay(fillTemplate(en.eventTitles.logsMatch, { who: 'S2', leader: 'S1' }), 200);
  await user.onMark('A late heartbeat', 'S2', brokenRules.alwaysTruncate);
  await expectBug(user, patternOf(en.story.logs.committedErased, { who: 'S2', entries: 'x=1' }), 12);
});

test('a deposed leader confirms a read by itself', { tag: '@release' }, async ({ page }) => {
  const user = await User.openDebugger(page, 3);
  await user.onLane('S1', SEND);
  await user.onLane('S1', menus.cutOff);
  await user.onLane('S3', SEND);
  await user.onLane('S1', menus.groups.read);
  await user.choose(menus.readBy.readIndex('y'));
  await user.onMark('C1 sends “get y”', 'S1', brokenRules.answerBeforeRound);
  await expectBug(user, patternOf(en.story.clients.readsNothing, { key: 'y' }), 13);
});

test('akka-raft 29: a follower refuses the same candidate a second time', { tag: '@release' }, async ({ page }) => {
  const user = await User.openDebugger(page, 3);
  await user.onMark('S1 wins', 'S2', menus.duplicate);
  await user.onMark('RequestVote to S2 again', 'S2', workbench.flipOnce(getOutcomeLabel('voteRule', 'no')));
  await expectBug(user, patternOf(en.story.deviations.refuses, { who: 'S2' }), 7);
});

test('nats-server 7955: a new leader commits an entry of an older term by counting', { tag: '@release' }, async ({
  page,
}) => {
  const user = await User.openDebugger(page, 3);
  await user.onLane('S1', SEND);
  await user.onLane('S1', menus.crash);
  await user.listEveryEvent();
  await user.click(locateRow(page, patternOf(en.story.logs.withholds.cannotKnow)), ON_SENTENCE);
  await user.click(page.getByRole('tab', { name: en.shell.code }));
  await user.click(page.locator('.code-path [data-row$="commit.checkTerm"] .code-text'));
  await user.click(page.getByRole('button', { name: workbench.flip }));
  await user.click(page.getByRole('tab', { name: en.shell.story }));
  await expectBug(user, patternOf(en.story.deviations.oldTerm, { entries: 'x=1' }), 12);
});

test('xraft 27: a duplicate vote makes a leader without a majority', { tag: '@release' }, async ({ page }) => {
  const user = await User.openDebugger(page, 5);
  for (const server of ['S3', 'S4', 'S5']) await user.onLane(server, menus.crash, 'start');
  await user.listEveryEvent();
  await user.click(user.grip('has 2 votes').first());
  await user.choose(menus.duplicate);
  await user.click(
    page
      .locator('.story-lines li', { hasText: /vote/ })
      .filter({ hasNotText: /RequestVote|votes for|duplicate/ })
      .nth(1)
      .locator('.story-grip'),
  );
  await user.choose(brokenRules.countRepeatedVotes);
  await expectBug(user, patternOf(en.story.elections.wins, { term: 1 }), 14);
});

test('copycat 265: an empty request makes a follower commit its stale entry', { tag: '@release' }, async ({ page }) => {
  const user = await User.openDebugger(page, 3);
  await user.onLane('S1', menus.cutOff);
  await user.onLane('S1', SEND);
  const leader =
    /S\d/.exec(
      (await locateRow(page, patternOf(en.story.elections.wins, { term: 2 })).getAttribute('aria-label')) ?? '',
    )?.[0] ?? '';
  await user.onLane(leader, SEND);
  await user.onLane('S1', menus.healServer);
  await user.onMark(/replaces/, 'S1', menus.shorten(0));
  await user.onMark(/steps down/, 'S1', brokenRules.commitToLastLogIndex);
  await expectBug(user, patternOf(en.invariants.stateMachineSafety.title), 15);
});

test('camunda 5356: a follower votes for a second candidate in one term', { tag: '@release' }, async ({ page }) => {
  const user = await User.openDebugger(page, 3);
  await user.onLane('S1', menus.timeOut, 'start');
  await user.onLane('S3', menus.timeOut, 'start');
  await user.onMark(/S2 refuses/, 'S2', workbench.flipOnce(getOutcomeLabel('voteRule', 'yes')));
  await expectBug(user, patternOf(en.invariants.electionSafety.title), 9);
});
