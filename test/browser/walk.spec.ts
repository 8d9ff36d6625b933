import { writeFile } from 'node:fs/promises';
import { test } from '@playwright/test';
import type { Box } from '#picture/layout/point.ts';
import { encodeListLink } from '#scenario/links/link.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { en } from '../english.ts';
import { patternOf } from '../text-patterns.ts';
import { expect } from './fixture.ts';
import { type BrowserDriver, isWebKitInstalled, withWebKit } from './webkit.ts';

/** One short walk through the page, which runs in Chromium, Firefox and WebKit. */

const VIEWPORT = { width: 1920, height: 1080 };

test.use({ viewport: VIEWPORT });

/** Runs in the page. Returns the box of the first element whose label or text contains `name`. */
function findBox(selector: string, name: string): unknown {
  const isNamed = (element: Element): boolean => `${element.ariaLabel} ${element.textContent}`.includes(name);
  return [...document.querySelectorAll(selector)].find(isNamed)?.getBoundingClientRect().toJSON() ?? null;
}

class Walker {
  readonly driver: BrowserDriver;

  constructor(driver: BrowserDriver) {
    this.driver = driver;
  }

  poll(expression: string) {
    return expect.poll(() => this.driver.evaluate(expression), expression);
  }

  pollText(selector: string) {
    return this.poll(`document.querySelector('${selector}')?.textContent ?? ''`);
  }

  async open(link: string): Promise<void> {
    await this.driver.open('about:blank');
    await this.driver.open(new URL(link, test.info().project.use.baseURL).href);
    await this.poll(`'raftlight' in window && !('busy' in document.documentElement.dataset)`).toBe(true);
  }

  async locate(selector: string, name = ''): Promise<Box> {
    const expression = `(${findBox.toString()})(...${JSON.stringify([selector, name])})`;
    await this.poll(expression).not.toBeNull();
    return this.driver.evaluate(expression);
  }

  async press(name: string, selector = 'button'): Promise<void> {
    const { x, y, width, height } = await this.locate(selector, name);
    await this.driver.click({ x: Math.round(x + width / 2), y: Math.round(y + height / 2) });
  }
}

async function doMainJob(page: Walker): Promise<void> {
  await page.open('#/run?at=500ms');
  await page.press(en.actionBar.crash('S1'));
  await page.press(en.transport.play);
  await page.pollText('.headline').toMatch(patternOf(en.story.elections.wins, { term: 2 }));

  await page.press('', '.action-send button');
  await page.pollText('.headline').toMatch(patternOf(en.story.logs.commits, { entries: 'x=1' }));
  await page.press(en.transport.pause);
  await page.poll('raftlight.position().playing').toBe(false);
}

async function followSharedLink(page: Walker): Promise<void> {
  const link = `document.querySelector('.share-link')?.value ?? ''`;
  const stateHash = await page.driver.evaluate('raftlight.stateHash()');
  await page.press(en.topbar.share);
  await page.poll(link).toContain('#/run/');

  await page.open(await page.driver.evaluate(link));
  await page.poll('raftlight.stateHash()').toBe(stateHash);
}

async function openLecture(page: Walker): Promise<void> {
  const lecture = { list: [{ id: 'split-vote', variant: null }], title: 'Week 1' };
  await page.open(await encodeListLink({ ...lecture, index: 0, position: null, view: {} }, deflateCompression));
  await page.poll('raftlight.scenario().title').toBe('Split vote');
}

async function debug(page: Walker): Promise<void> {
  await page.open('#/run?at=500ms');
  const step = await page.driver.evaluate<number>('raftlight.position().step');
  await page.driver.type('p');
  await page.pollText('.story-scroll').toContain('S1');
  await page.press(en.transport.stepBack, '.transport button');
  await page.poll('raftlight.position().step').toBeLessThan(step);

  await page.press(en.shell.code, '[role="tab"]');
  await page.locate('.code-path .code-line[data-mark]');
}

async function present(page: Walker): Promise<void> {
  await page.open('#/scene/two-leaders?m=stage&stop=3');
  await page.locate('.scrub-stop');
  // The track is centred. Its own box cannot serve as the target, since a wrong box is what this looks for.
  await page.driver.click({ x: VIEWPORT.width / 2, y: VIEWPORT.height - 20 });
  const thumbX = `document.querySelector('.scrub-thumb').transform.baseVal.getItem(0).matrix.e`;
  await page.poll(`${thumbX} / document.querySelector('.track').clientWidth`).toBeCloseTo(0.5, 1);

  await page.open('#/run?at=500ms&m=stage');
  await page.press(en.actionBar.partition);
  await page.press(en.actionBar.custom, '[role="menuitem"]');
  const lastRow = await page.locate('.partition fieldset', 'S5');
  const footer = await page.locate('dialog footer');
  expect(lastRow.height, 'a row is enlarged').toBeGreaterThan(70);
  expect(lastRow.y + lastRow.height, 'all rows fit').toBeLessThan(footer.y);
  await page.press(en.dialogs.partition.apply, 'dialog button');
  await page.poll('raftlight.scenario().actions?.at(-1)?.do').toBe('partition');
}

async function walk(driver: BrowserDriver): Promise<void> {
  const page = new Walker(driver);
  try {
    await test.step('the main job', () => doMainJob(page));
    await test.step('a link', () => followSharedLink(page));
    await test.step('a lecture’s link', () => openLecture(page));
    await test.step('a presentation', () => present(page));
    await test.step('the debugger', () => debug(page));
  } catch (error) {
    await writeFile(test.info().outputPath('failure.png'), await driver.screenshot());
    throw error;
  }
}

test('the page does its job', { tag: '@release' }, async ({ page }) => {
  await walk({
    open: (url) => page.goto(url),
    evaluate: (expression) => page.evaluate(expression),
    click: ({ x, y }) => page.mouse.click(x, y),
    type: (character) => page.keyboard.press(character),
    screenshot: () => page.screenshot(),
  });
});

test('the page does its job in WebKit', { tag: '@release' }, async ({ browserName }) => {
  test.skip(browserName !== 'chromium', 'It starts its own browser, so once is enough.');
  test.skip(!isWebKitInstalled(), 'It needs WebKitWebDriver and xvfb-run.');
  await withWebKit(VIEWPORT, walk);
});
