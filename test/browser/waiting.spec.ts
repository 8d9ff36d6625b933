import { en } from '#texts/en/index.ts';
import { expect, test } from './fixture.ts';
import { holdBack } from './hold-back.ts';
import { getCursorPosition, openScenePage } from './raftlight.ts';

/**
 * Checks that the page responds without waiting for the network, by delaying every requested file. Also prints each
 * response time, which is meaningful only with `--workers 1` on an idle machine.
 */

test.use({ viewport: { width: 1920, height: 1080 } });

/**
 * Runs in the page. Measures from the next key press or click to the frame after the selector matches or the text
 * changes.
 */
function untilShown(selector: string | null): { readonly ms: Promise<number> } {
  const before = document.body.textContent;
  let askedMs = 0;
  for (const type of ['keydown', 'pointerup']) addEventListener(type, (event) => (askedMs = event.timeStamp), true);
  const ms = new Promise<number>((resolve) => {
    const look = (): void => {
      const isThere = selector === null ? document.body.textContent !== before : document.querySelector(selector);
      requestAnimationFrame(isThere && askedMs > 0 ? () => resolve(performance.now() - askedMs) : look);
    };
    look();
  });
  return { ms };
}

type Action = () => Promise<void>;

test('keys, menus, panels and a practice question give immediate feedback', { tag: '@release' }, async ({ page }) => {
  const loadedAhead = page.waitForResponse(/practise-page.*\.js/);
  await openScenePage(page, '#/scene/split-vote');
  await loadedAhead;
  await page.waitForLoadState('networkidle');
  const letGo = await holdBack(page, '**/assets/*.js');
  const key = (name: string) => () => page.keyboard.press(name);
  const click = (what: string) => () => page.locator(what).first().click();
  const times: string[] = [];
  const measure = async (what: string, action: Action, selector: string | null, end?: Action): Promise<void> => {
    const seen = await page.evaluateHandle(untilShown, selector);
    await action();
    times.push(`${what}: ${Math.round(await seen.evaluate(({ ms }) => ms))} ms`);
    await end?.();
  };
  const atRest = () => expect.poll(async () => (await getCursorPosition(page)).playing).toBe(false);
  await measure('→ in a scene', key('ArrowRight'), null, atRest);
  await measure('← in a scene', key('ArrowLeft'), null);
  await measure('the menu of a server', click('[data-server="2"]'), '[role=menu]', key('Escape'));
  await measure('the menu More', click('.topbar nav [aria-haspopup]:last-child'), '[role=menu]', key('Escape'));
  await measure('Find or do', key('Control+k'), 'dialog[open] [role=option]', key('Escape'));
  await measure('the workbench', key('p'), '.story-pane, .story-hidden', key('p'));
  const toQuestions = click('.place a[href$="questions"]');
  const toTeach = click('.topbar a[href="#/teach"]');
  await measure(en.topbar.places.teach, toTeach, '.place h1', toQuestions);
  await measure('the sign that a question is on its way', click('.place .primary'), '[data-awaited]');
  letGo();
  await expect(page.locator('.headline')).toBeVisible();
  await expect(page.locator('[data-awaited]')).toHaveCount(0);
  for (const what of ['a question of a scene', 'a random question']) {
    await toTeach().then(toQuestions);
    await measure(what, click('.place .primary'), '.headline');
  }
  console.log(times.join('\n'));
});

test('a link shows its moment without the commands, and keys that are pressed meanwhile take effect in order', async ({
  page,
}) => {
  const letLinksGo = await holdBack(page, '**/assets/links-*.js');
  const letCommandsGo = await holdBack(page, '**/assets/commands-*.js');
  await page.goto('./#/run?do=crash-S2@300ms&at=400ms', { waitUntil: 'commit' });
  await page.locator('#root .shell').waitFor({ state: 'attached' });

  await page.keyboard.press('ArrowRight');
  letLinksGo();
  await expect(page.locator('.server-node[data-server="2"]')).toHaveAttribute('aria-label', /crashed/);
  for (const key of ['Home', 'Shift+ArrowRight', 'Shift+ArrowRight', 'Control+k']) await page.keyboard.press(key);
  await page.keyboard.type('heal');
  letCommandsGo();

  await expect(page.getByRole('dialog').getByRole('combobox')).toHaveValue('heal');
  expect((await getCursorPosition(page)).step).toBe(2);
});
