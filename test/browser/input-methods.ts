import type { CDPSession, Locator, Page } from '@playwright/test';
import { en } from '#texts/en/index.ts';
import { expect } from './fixture.ts';
import { runPaletteCommand } from './palette.ts';
import { getCursorStep } from './raftlight.ts';
import {
  findClickPoint,
  locateMenuItem,
  locateTarget,
  type MenuSubject,
  type PageTarget,
  serverTarget,
} from './targets.ts';

export type InputMethodName = 'pointer' | 'touch' | 'keys';

/**
 * Performs the same user actions by mouse, touch or keyboard. Waits only for visible conditions, never for a fixed
 * time.
 */
export interface InputMethod {
  readonly name: InputMethodName;
  /** Clicks, taps, or tabs to the target and presses Enter. */
  press(target: Locator): Promise<void>;
  /** Opens the target's menu and chooses an item. */
  choose(subject: MenuSubject, item: string): Promise<void>;
  select(subject: PageTarget): Promise<void>;
  /** Focuses a field and replaces its text. */
  write(field: Locator, text: string): Promise<void>;
  /** Drags a server to a point on the page. Not available by keyboard. */
  drag(subject: PageTarget, to: { readonly x: number; readonly y: number }): Promise<void>;
}

export function createInputMethod(name: InputMethodName, page: Page): InputMethod {
  switch (name) {
    case 'pointer':
      return new MouseInput(page);
    case 'touch':
      return new TouchInput(page);
    case 'keys':
      return new KeyboardInput(page);
  }
}

/** The items in the background's menu. All other cluster-wide commands are run from the command palette. */
const BACKGROUND_MENU_ITEMS = [en.menus.partition, en.menus.healAll, en.menus.sendCommand];

/** Chooses an item from the open menu, opening each submenu in turn until it is found. */
async function chooseMenuItem(page: Page, item: string, press: (entry: Locator) => Promise<void>): Promise<void> {
  await page.locator('.menu, .message-card').waitFor();
  if (await page.locator('.message-card').isVisible()) return chooseCardAction(page, item, press);
  const wanted = locateMenuItem(page, item);
  const more = locateMenuItem(page, en.menus.more);
  if (!(await wanted.isVisible()) && (await more.isVisible())) await press(more);
  for (const group of await page.locator('.menu [aria-haspopup]').all()) {
    if (await wanted.isVisible()) break;
    await press(group);
    if (!(await wanted.isVisible())) await press(page.getByRole('menuitem').first());
  }
  await press(wanted);
}

async function chooseCardAction(page: Page, item: string, press: (entry: Locator) => Promise<void>): Promise<void> {
  const locate = (name: string): Locator => page.locator('.message-card').getByRole('button', { name, exact: true });
  if (!(await locate(item).isVisible())) await press(locate(en.menus.more));
  await press(locate(item));
}

class MouseInput implements InputMethod {
  readonly name = 'pointer';
  readonly page: Page;
  constructor(page: Page) {
    this.page = page;
  }

  async press(target: Locator): Promise<void> {
    await target.click();
  }

  async choose(subject: MenuSubject, item: string): Promise<void> {
    if (subject === 'cluster' && !BACKGROUND_MENU_ITEMS.includes(item)) return runPaletteCommand(this.page, item);
    const { x, y } = await findClickPoint(this.page, subject);
    await this.page.mouse.click(x, y, { button: 'right' });
    await chooseMenuItem(this.page, item, (entry) => entry.click());
  }

  async select(subject: PageTarget): Promise<void> {
    const { x, y } = await findClickPoint(this.page, subject);
    await this.page.mouse.click(x, y);
  }

  async write(field: Locator, text: string): Promise<void> {
    await field.click({ clickCount: 3 });
    await this.page.keyboard.type(text);
  }

  async drag(subject: PageTarget, to: { readonly x: number; readonly y: number }): Promise<void> {
    const from = await findClickPoint(this.page, subject);
    await this.page.mouse.move(from.x, from.y);
    await this.page.mouse.down();
    await this.page.mouse.move(to.x, to.y, { steps: 4 });
    await this.page.mouse.up();
  }
}

class TouchInput implements InputMethod {
  readonly name = 'touch';
  readonly page: Page;
  private cdp: CDPSession | null = null;
  constructor(page: Page) {
    this.page = page;
  }

  async press(target: Locator): Promise<void> {
    await target.tap();
  }

  async choose(subject: MenuSubject, item: string): Promise<void> {
    if (subject === 'cluster') return runPaletteCommand(this.page, item);
    const spot = await findClickPoint(this.page, subject);
    await this.dispatchTouch('touchStart', spot);
    await this.page.locator('.menu, .message-card').waitFor();
    await this.dispatchTouch('touchEnd');
    await chooseMenuItem(this.page, item, (entry) => entry.tap());
  }

  async select(subject: PageTarget): Promise<void> {
    const { x, y } = await findClickPoint(this.page, subject);
    await this.page.touchscreen.tap(x, y);
  }

  async write(field: Locator, text: string): Promise<void> {
    await field.tap();
    await expect(field).toBeFocused();
    // Like an on-screen keyboard, replace the text of the focused field.
    await field.selectText();
    await this.page.keyboard.insertText(text);
  }

  async drag(subject: PageTarget, to: { readonly x: number; readonly y: number }): Promise<void> {
    const from = await findClickPoint(this.page, subject);
    const start = Date.now() / 1000;
    await this.dispatchTouch('touchStart', from, start);
    // Hold the finger still before lifting it, because a fling would swallow the next tap. Uses timestamps instead of
    // waiting.
    for (const [index, fraction] of [0.3, 0.6, 0.9, 1, 1, 1].entries()) {
      const point = { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
      await this.dispatchTouch('touchMove', point, start + 0.1 * (index + 1));
    }
    await this.dispatchTouch('touchEnd', undefined, start + 1);
  }

  private async dispatchTouch(
    type: 'touchStart' | 'touchMove' | 'touchEnd',
    point?: { readonly x: number; readonly y: number },
    timestamp = Date.now() / 1000,
  ): Promise<void> {
    this.cdp ??= await this.page.context().newCDPSession(this.page);
    const touchPoints = point === undefined ? [] : [point];
    await this.cdp.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp });
  }
}

const MAX_KEY_PRESSES = 250;

class KeyboardInput implements InputMethod {
  readonly name = 'keys';
  readonly page: Page;
  constructor(page: Page) {
    this.page = page;
  }

  async press(target: Locator): Promise<void> {
    await this.tabTo(target);
    await this.page.keyboard.press((await target.getAttribute('type')) === 'checkbox' ? 'Space' : 'Enter');
  }

  /** Links are not in the tab order, so their commands are run from the command palette. */
  async choose(subject: MenuSubject, item: string): Promise<void> {
    if (subject === 'cluster') return runPaletteCommand(this.page, item);
    if (subject.kind === 'link')
      return runPaletteCommand(
        this.page,
        en.palette.onThing(item, en.menus.link(`S${subject.from}`, `S${subject.to}`)),
      );
    await this.focusTarget(subject);
    await this.page.keyboard.press('Shift+F10');
    await chooseMenuItem(this.page, item, async (entry) => {
      await this.pressUntilFocused('ArrowDown', entry);
      await this.page.keyboard.press('Enter');
    });
  }

  async select(subject: PageTarget): Promise<void> {
    await this.focusTarget(subject);
    await this.page.keyboard.press('Enter');
  }

  async write(field: Locator, text: string): Promise<void> {
    await this.tabTo(field);
    await this.page.keyboard.press('Control+a');
    await this.page.keyboard.type(text);
  }

  drag(): Promise<void> {
    throw new Error('keys do not drag: they have the palette and the menus');
  }

  /**
   * Tabs into the cluster or the logs, moves within them by arrow keys, and tabs again to reach a server's messages.
   */
  private async focusTarget(subject: PageTarget): Promise<void> {
    const node = locateTarget(this.page, subject);
    if (subject.kind === 'message') {
      await this.focusTarget(serverTarget(subject.from));
      await this.pressUntilFocused('Tab', node);
    } else if (subject.kind === 'entry') {
      await this.tabTo(this.page.locator('.log-table [data-cell][tabindex="0"]').first());
      for (let row = 1; row < subject.row; row++) await this.page.keyboard.press('ArrowDown');
      await this.pressUntilFocused('ArrowRight', node);
    } else if (subject.kind === 'event') {
      await this.tabTo(this.page.locator('.story-scroll'));
      const distance = subject.step - (await getCursorStep(this.page));
      const key = distance < 0 ? 'ArrowUp' : 'ArrowDown';
      for (let index = 0; index < Math.abs(distance); index++) await this.page.keyboard.press(key);
    } else {
      const inRing = await this.page.evaluate(() => document.activeElement?.matches('[data-server],[data-client]'));
      if (inRing !== true) await this.tabTo(this.page.locator('.cluster-drawing [data-server][tabindex="0"]'));
      await this.pressUntilFocused('ArrowRight', node);
    }
  }

  private tabTo(target: Locator): Promise<void> {
    return this.pressUntilFocused('Tab', target);
  }

  private async pressUntilFocused(key: string, target: Locator): Promise<void> {
    await target.waitFor({ state: 'attached' });
    for (let tries = 0; tries < MAX_KEY_PRESSES; tries++) {
      if (await hasFocus(target)) return;
      await this.page.keyboard.press(key);
    }
    throw new Error(`${key} does not lead to ${String(target)}`);
  }
}

function hasFocus(target: Locator): Promise<boolean> {
  return target.evaluate((element) => element === document.activeElement);
}
