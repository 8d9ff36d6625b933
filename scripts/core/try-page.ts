import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type BrowserContext, expect as expectSoon, type Page } from '@playwright/test';
import sirv from 'sirv';
import { NO_INTERPRETER_PROBLEM } from '#scenario/code.ts';
import { en } from '#texts/en/index.ts';
import { startChromium } from '../lib/chromium.mjs';

/** Uses a page that was built from the core alone. */

const expect = expectSoon.configure({ timeout: 60_000 });

interface ConsoleApi {
  readonly raftlight?: {
    position(): { readonly step: number };
    stateHash(): string;
    events(step: number): { readonly type: string }[];
  };
}

/** Returns the hash of the state at the cursor, and the types of the events up to there. */
function readRun(page: Page): Promise<{ readonly hash?: string; readonly types?: readonly string[] }> {
  return page.evaluate(() => {
    const { raftlight } = window as ConsoleApi;
    if (raftlight === undefined) return {};

    const steps = Array.from({ length: raftlight.position().step }, (_, index) => index + 1);
    return {
      hash: raftlight.stateHash(),
      types: steps.flatMap((step) => raftlight.events(step).map(({ type }) => type)),
    };
  });
}

async function open(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

async function tryMainJob(context: BrowserContext, base: string): Promise<void> {
  const page = await open(context, `${base}#/run?at=400ms`);
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const listEvents = async (): Promise<readonly string[]> => (await readRun(page)).types ?? [];
  await expect.poll(listEvents).toContain('RoleChanged');

  await page.getByRole('textbox').fill('x=7');
  await page.keyboard.press('Enter');
  await expect.poll(listEvents).toContain('OperationStarted');

  await press(en.actionBar.partition);
  await page
    .getByRole('menuitem', { name: /minority/ })
    .first()
    .click();
  await expect.poll(listEvents).toContain('Partitioned');

  await press(en.actionBar.crash('S1'));
  await expect.poll(listEvents).toContain('Crashed');

  // The command's field has kept the focus, and would take the keys.
  await page.getByRole('textbox').blur();
  await page.keyboard.press('Home');
  await expect.poll(listEvents).not.toContain('Crashed');
  await page.keyboard.press('End');
  await expect.poll(listEvents).toContain('Crashed');

  await press(en.topbar.share);
  const link = page.getByRole('textbox', { name: en.dialogs.share.link });
  await expect(link).toHaveValue(/#\/run\/v/);
  const received = await open(context, await link.inputValue());
  await expect.poll(() => readRun(received)).toEqual(await readRun(page));

  const positions = received.getByRole('group', { name: en.topbar.workspace }).getByRole('button');
  await expect(positions).toHaveText([en.topbar.watch, en.menus.present]);
}

/** What needs a language is refused, with the reason. */
async function tryRefusals(context: BrowserContext, base: string): Promise<void> {
  const linkWithCode = /#\/run\/v4[^"]+/.exec(readFileSync('test/golden/links.json', 'utf8'))?.[0];
  const refusals = [
    ['#/run?script=A+becomes+leader', en.missing.scripts],
    ['#/scene/rival-changes', en.missing.scripts],
    [linkWithCode, NO_INTERPRETER_PROBLEM.message],
  ];

  for (const [hash, reason = ''] of refusals) {
    const page = await open(context, `${base}${hash}`);
    await expect(page.getByText(reason)).toBeVisible();
    await page.close();
  }
}

export async function tryPage(folder: string): Promise<void> {
  const server = createServer(sirv(folder)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

  const browser = await startChromium();
  try {
    const context = await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' });
    const errors: Error[] = [];
    context.on('weberror', (event) => errors.push(event.error()));

    await tryMainJob(context, base);
    await tryRefusals(context, base);
    expect(errors).toEqual([]);
  } finally {
    await browser.close();
    server.close();
  }
}
