import type { BrowserContext, Frame, Page } from '@playwright/test';
import { learn } from '#features/learn/texts/en/learn.ts';
import { author } from '#features/lecture/texts/en/author.ts';
import { speaker } from '#features/lecture/texts/en/speaker.ts';
import { en } from '#texts/en/index.ts';
import { texts as zhHans } from '#texts/zh-Hans/index.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';

// The browser logs every failed request.
test.use({
  viewport: { width: 1366, height: 768 },
  serviceWorkers: 'allow',
  expectedErrors: [/Failed to load resource|error occurred when fetching the script/],
});

/** Drives the page, or the iframe that embeds it, like a user. */
class User {
  readonly page: Page;
  readonly frame: Frame;

  constructor(page: Page, frame: Frame) {
    this.page = page;
    this.frame = frame;
  }

  async press(key: string): Promise<void> {
    await this.page.keyboard.press(key);
  }

  /** Finds a command in the palette by its label and runs it. */
  async command(words: string): Promise<void> {
    await this.press('Control+K');
    await this.frame.locator('.palette-input').fill(words);
    await this.press('Enter');
  }

  /** Opens a link in the page that is already loaded. */
  async follow(hash: string): Promise<void> {
    await this.frame.evaluate((to) => location.assign(to), hash);
  }

  /** Returns what must never be lost: the run, its actions, the branch and the cursor. */
  kept(): Promise<unknown> {
    return this.frame.evaluate(() => {
      const { raftlight } = window as unknown as { raftlight: Record<string, () => unknown> };
      return ['stateHash', 'position', 'scenario'].map((name) => raftlight[name]?.());
    });
  }
}

interface Moment {
  readonly name: string;
  readonly action: (user: User) => Promise<unknown>;
  /** The selector of what appears once the action has succeeded. */
  readonly shows: string;
  /** True if the page does not retry this action by itself, so that the user has to repeat it. */
  readonly isDoneAgain?: boolean;
  /** True if the action changes the cursor or the run. */
  readonly moves?: boolean;
  /** True if an embed does not offer this action. */
  readonly needsOwnPage?: boolean;
  /** Cleans up before the next case. */
  readonly end?: (user: User) => Promise<unknown>;
}

const { menus, pictures } = en;
const DIALOG_SELECTOR = 'dialog[open]:not(:has(.palette-input))';
async function close(user: User): Promise<void> {
  await user.press('Escape');
  await expect(user.frame.locator('dialog')).toHaveCount(0);
}

const leaveStage = (user: User) => user.press('q');

/** Creates a case for a dialog that a command opens. */
function dialogCase(words: string): Moment {
  return {
    name: `the window of “${words}”`,
    action: (user) => user.command(words),
    shows: DIALOG_SELECTOR,
    end: close,
  };
}

/** Creates a case for a tab of the workbench that a command opens. */
function paneCase(words: string): Moment {
  const shows = '.list-pane :is(form, ul, ol)';
  return { name: `the pane of “${words}”`, action: (user) => user.command(words), shows, end: leaveWorkbench };
}

async function leaveWorkbench(user: User): Promise<void> {
  await user.press('Escape');
  await user.press('p');
}

function titled(title: string): string {
  return `:is(.topbar-title, .shell-embed h1):text-is("${title}")`;
}

const pictureMoments = (['elections', 'vote', 'clocks'] as const).map((picture): Moment => {
  const words = pictures.show(pictures.names[picture]);
  const shows = { elections: '.elections', vote: '.vote-code', clocks: '.two-clocks' }[picture];
  return { name: `the picture “${words}”`, action: (user) => user.command(words), shows };
});

/**
 * Ordered so that each case's preconditions hold. An embedded page leaves embed mode once presentation mode is used.
 */
const MOMENTS: readonly Moment[] = [
  { name: 'the list of commands', action: (user) => user.press('Control+K'), shows: '.palette-input', end: close },
  { ...dialogCase(menus.share), shows: '.share-form' },
  dialogCase(menus.settings),
  dialogCase(menus.branches),
  ...[menus.breakpoints, menus.watches, menus.properties].map(paneCase),
  ...[menus.help, menus.partition, menus.sendCommand, menus.present].map(dialogCase),
  {
    name: 'the scene editor',
    action: (user) => user.command(author.title),
    shows: '.editor-outline',
    needsOwnPage: true,
    end: (user) => user.frame.getByRole('button', { name: author.closeEditor, exact: true }).click(),
  },
  ...[`${menus.link('S1', 'S2')}: ${menus.editLink}`, `S1: ${menus.edit}`].map(dialogCase),
  { name: 'Practise', action: (user) => user.command(en.quiz.window), shows: '.place-list' },
  { name: 'the library', action: (user) => user.follow('#/teach/elections'), shows: '.learn-scenes' },
  {
    name: 'the code of a scene',
    // Use the keyboard, because late-loading styles can move the button away from the pointer.
    action: async ({ frame }) => {
      for (const name of [learn.moreFor('Split vote'), en.embed.qrOf('Split vote')])
        await frame.getByRole('button', { name, exact: true }).press('Enter');
    },
    shows: '.code-large',
    end: (user) => close(user).then(() => user.frame.locator('.topbar-back, .topbar-home').last().click()),
  },
  {
    name: 'a step',
    action: (user) => user.press('Shift+ArrowRight'),
    shows: '.transport :text("event 1,")',
    moves: true,
  },
  {
    name: 'the past is changed',
    action: async (user) => {
      await user.press('Home');
      await user.command(`S3: ${menus.crash}`);
    },
    shows: '[data-server="3"][aria-label*="crashed"]',
    moves: true,
  },
  {
    name: 'that is undone',
    action: (user) => user.press('Control+Z'),
    shows: '[data-server="3"]:not([aria-label*="crashed"])',
    moves: true,
  },
  {
    name: 'and done again',
    action: (user) => user.press('Control+Y'),
    shows: '[data-server="3"][aria-label*="crashed"]',
    moves: true,
  },
  { name: 'play', action: (user) => user.press('k'), shows: `[aria-label="${en.transport.pause}"]`, moves: true },
  { name: 'pause', action: (user) => user.press('k'), shows: `[aria-label="${en.transport.play}"]`, moves: true },
  {
    name: 'two branches side by side',
    action: async (user) => {
      await user.command(menus.branches);
      await user.frame.getByRole('button', { name: en.branches.compareName(en.shell.mainBranch) }).click();
    },
    shows: '.comparison',
    end: async (user) => {
      await user.frame.getByRole('button', { name: en.branches.side.close }).click();
      await leaveWorkbench(user);
    },
  },
  {
    name: 'a scene by its name',
    action: (user) => user.command('Figure 6.3: a lease'),
    shows: titled('Figure 6.3: a lease'),
    isDoneAgain: true,
    moves: true,
  },
  {
    name: 'a scene from the library',
    action: async (user) => {
      await user.follow('#/teach/elections');
      await user.frame.getByRole('button', { name: 'Split vote', exact: true }).click();
    },
    shows: titled('Split vote'),
    isDoneAgain: true,
    moves: true,
  },
  {
    name: 'a link to a small protocol',
    action: (user) => user.follow('#/scene/bully'),
    shows: titled('The bully algorithm'),
    moves: true,
  },
  {
    name: 'another language',
    action: (user) => user.command(menus.language('中文')),
    shows: `html[lang="zh-Hans"] :text-is("${zhHans.topbar.more}")`,
    isDoneAgain: true,
    end: async (user) => {
      await user.command(zhHans.menus.language('English'));
      await expect(user.frame.locator(`:text-is("${en.topbar.more}")`).first()).toBeVisible();
    },
  },
  { name: 'another theme', action: (user) => user.command(menus.theme), shows: 'html[data-theme="dark"]' },
  { name: 'the stage', action: (user) => user.press('f'), shows: '.presentation-enlarged .headline', end: leaveStage },
  {
    name: 'the speaker’s window',
    action: (user) => user.command(speaker.title),
    shows: '.shell-speaker .headline',
    end: leaveStage,
  },
  {
    name: 'a link to a moment',
    action: (user) => user.follow('#/scene/old-term-trap?s=75'),
    shows: titled('The old-term trap'),
    moves: true,
  },
  {
    name: 'the story',
    action: (user) => user.press('e'),
    shows: '.story-pane',
    end: (user) => user.frame.locator(':focus').blur(),
  },
  {
    name: 'the code',
    action: (user) => user.command(menus.code),
    shows: '.code-view',
  },
  ...pictureMoments,
  {
    name: 'what can happen next',
    action: (user) => user.press('n'),
    shows: '.choices',
    end: (user) => user.press('n'),
  },
  {
    name: 'a question why not',
    action: async (user) => {
      await user.frame.locator('.cluster-drawing [data-server="2"]').click();
      await user.press('w');
    },
    shows: '.whynot',
    end: close,
  },
];

/** Performs an action in a page that the service worker has cached. */
async function runCase(user: User, moment: Moment): Promise<void> {
  const before = await user.kept();
  await moment.action(user);
  await expect(user.frame.locator(moment.shows).first()).toBeVisible();
  await moment.end?.(user);
  if (moment.moves !== true) expect(await user.kept()).toEqual(before);
}

/** Offline, the page must either have the files or report them missing. Back online, it must continue. */
async function runCaseOffline(user: User, context: BrowserContext, moment: Moment): Promise<void> {
  const { frame } = user;
  const shown = frame.locator(moment.shows);
  const notice = frame.locator('.notice-box, [role="alert"]');
  const act = async (): Promise<void> => {
    await context.setOffline(true);
    await moment.action(user);
    await expect(shown.or(notice).first()).toBeVisible();
    await expect(frame.locator('[data-server], .notice-box, .place').first()).toBeVisible();
    await context.setOffline(false);
    if (moment.isDoneAgain === true) await moment.action(user);
  };
  await runCase(user, { ...moment, action: act });
}

/** Blocks the worker, which is a separate file that the page must be able to do without. */
async function blockWorker(context: BrowserContext): Promise<void> {
  await context.route('**/service-worker.js', (route) => route.abort());
}

/** Waits until the service worker has cached the page and controls its requests. */
async function expectCachedOffline(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
}

const FIRST = '#/scene/split-vote';

/** A slow link shows the default cluster first, and any action taken before it opens would apply to that cluster. */
async function expectFirst(frame: Frame): Promise<void> {
  await expect(frame.locator(titled('Split vote'))).toBeVisible();
  await waitUntilIdle(frame);
}

for (const isKept of [false, true]) {
  for (const isFramed of [false, true]) {
    const where = `${isFramed ? 'in a frame' : 'served'}, ${isKept ? 'with' : 'without'} the offline worker`;
    test(`the page survives losing the network at any point: ${where}`, { tag: '@release' }, async ({
      page,
      context,
      baseURL,
    }) => {
      if (!isKept) await blockWorker(context);
      if (isKept || !isFramed) await page.goto(`./${FIRST}`);
      if (isKept) await expectCachedOffline(page);
      if (isFramed) await page.setContent(frameOf(baseURL));
      const frame = isFramed ? await frameIn(page) : page.mainFrame();
      await expectFirst(frame);
      const user = new User(page, frame);
      await context.setOffline(isKept);
      for (const moment of MOMENTS.filter(({ needsOwnPage }) => !(isFramed && needsOwnPage))) {
        await test.step(moment.name, () => (isKept ? runCase(user, moment) : runCaseOffline(user, context, moment)));
      }
    });
  }
}

function frameOf(home = ''): string {
  return `<iframe src="${home}${FIRST}?m=embed" style="border: 0; width: 1300px; height: 700px"></iframe>`;
}

async function frameIn(page: Page): Promise<Frame> {
  const element = await page.waitForSelector('iframe');
  const frame = await element.contentFrame();
  if (frame === null) throw new Error('the frame has no page');
  await frame.locator('.cluster-drawing').click({ position: { x: 8, y: 150 } });
  return frame;
}

/** Opens a scene, crashes a server in the past, and stays on the resulting branch. */
async function branchedIn(page: Page, frame: Frame): Promise<User> {
  const user = new User(page, frame);
  await expectFirst(frame);
  for (const key of ['End', 'Shift+ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowLeft']) await user.press(key);
  await user.command(`S3: ${menus.crash}`);
  await expect(frame.locator('[data-server="3"][aria-label*="crashed"]').first()).toBeVisible();
  expect(await user.kept()).toMatchObject([expect.anything(), { branch: 2 }, expect.anything()]);
  return user;
}

/** Blocks the matching files until the returned function is called. */
async function blockFiles(page: Page, files: string | RegExp): Promise<() => Promise<void>> {
  await page.route(files, (route) => route.fulfill({ status: 404 }));
  return () => page.unroute(files);
}

test('a page that fails to load shows an error, and works after a reload', { tag: '@release' }, async ({ page }) => {
  const release = await blockFiles(page, '**/assets/*');
  await page.goto(`./${FIRST}`);
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.finish();
  });
  await expect(page.getByText(/^Raftlight has not loaded yet/)).toBeVisible();
  await release();
  await page.reload();
  await expect(page.locator(titled('Split vote'))).toBeVisible();
});

test('a first visit can be acted on while the rest of the page fails to load', async ({ page }) => {
  const release = await blockFiles(page, '**/links-*');
  await page.goto('./');
  await expect(page.getByText(en.missing.again)).toBeVisible();
  await page.getByRole('button', { name: en.actionBar.crash('S1') }).click();
  await expect(page.locator('.cluster-drawing [data-server="1"][aria-label*="crashed"]')).toBeVisible();
  await release();
  await page.getByRole('button', { name: en.missing.tryNow }).first().click();
  await waitUntilIdle(page.mainFrame());
});

test('a user action supersedes a link that fails to load, which stays one history entry back', {
  tag: '@release',
}, async ({ page }) => {
  const release = await blockFiles(page, '**/lease-*.js');
  await page.goto('./#/scene/lease');
  const notice = page.getByText(en.missing.things.link);
  await expect(notice).toBeVisible();
  await page.getByRole('button', { name: en.actionBar.withoutLeader }).click();
  await expect.poll(() => page.url()).toContain('#/run/');
  await expect(notice).toBeHidden();
  await release();
  await page.goBack();
  await expect(page.locator(titled('Figure 6.3: a lease'))).toBeVisible();
});

for (const isFramed of [false, true]) {
  test(`a reload offered by the page restores the same moment and branches, ${isFramed ? 'in a frame' : 'served'}`, {
    tag: '@release',
  }, async ({ page, context, baseURL }) => {
    await blockWorker(context);
    await page.goto(`./${FIRST}`);
    if (isFramed) await page.setContent(frameOf(baseURL));
    const frame = isFramed ? await frameIn(page) : page.mainFrame();
    const user = await branchedIn(page, frame);
    await user.command(menus.breakpoints);
    const breakpoints = frame.getByRole('region', { name: en.shell.breakpoints });
    const condition = breakpoints.getByRole('textbox');
    await condition.fill('any(role == "leader")');
    await condition.press('Enter');
    await expect(breakpoints.getByText('any(role == "leader")')).toBeVisible();
    await leaveWorkbench(user);
    const before = await user.kept();
    const expectSame = async (): Promise<void> => {
      await waitUntilIdle(frame);
      await expect.poll(() => user.kept()).toEqual(before);
      await user.command(menus.breakpoints);
      await expect(breakpoints).toContainText('any(role == "leader")');
      await leaveWorkbench(user);
    };
    const reload = frame.getByRole('button', { name: en.missing.reload }).first();
    await test.step('a file of the old version is gone', async () => {
      await blockFiles(page, '**/settings-dialog-*.js');
      await user.command(menus.settings);
      await reload.click();
      await expect(reload).toBeHidden();
      await expectSame();
    });
    if (isFramed) return;
    await test.step('the code that restores a session fails to load too', async () => {
      const release = await blockFiles(page, '**/links-*.js');
      await page.reload();
      await expect(page.getByText(en.missing.things.rest)).toBeVisible();
      await release();
      await reload.click();
      await expectSame();
    });
    await test.step('the page is unreachable for a while, and the run is too long for a link', async () => {
      await page.evaluate(() => {
        history.replaceState(null, '', '#/');
        // Closing the workbench has scheduled a URL update, which would put the link back.
        history.replaceState = () => undefined;
      });
      await context.setOffline(true);
      await expect(page.reload()).rejects.toThrow('ERR_INTERNET_DISCONNECTED');
      await context.setOffline(false);
      await page.reload();
      await expectSame();
    });
  });
}
