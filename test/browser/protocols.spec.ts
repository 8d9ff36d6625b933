import { SCENES } from 'virtual:scenes';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { en } from '#texts/en/index.ts';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { findAxeViolations } from './axe.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { createInputMethod } from './input-methods.ts';
import { advanceToQuestion, getCursorStep, openScenePage } from './raftlight.ts';
import { leaveApp } from './restarting-page.ts';
import { serverTarget } from './targets.ts';

test.use({ restartsPage: true });

/** The happens-before scene, at its question. */
const AT_QUESTION = '#/scene/happens-before';

test('a lesson steps in both directions, asks a question, and takes the answer from the run', async ({ page }) => {
  await openScenePage(page, AT_QUESTION);
  const headline = page.getByRole('region', { name: en.narration.region });
  for (const [key, step] of [
    ['Right', 1],
    ['Right', 2],
    ['Left', 1],
  ] as const) {
    await page.keyboard.press(`Shift+Arrow${key}`);
    await expect.poll(() => getCursorStep(page)).toBe(step);
  }
  await advanceToQuestion(page);
  await expect(headline).toContainText('Did e happen before c');
  const right = page.locator('.answer.right');
  await expect(right).toHaveCount(0);
  await page.getByRole('button', { name: 'No, because no message connects them' }).click();
  await expect(right).toContainText('No, because no message connects them');
  const step = await getCursorStep(page);
  await expect(page).toHaveURL(new RegExp(`s=${step}`));
  await openScenePage(page, new URL(page.url()).hash);
  await expect.poll(() => getCursorStep(page)).toBe(step);
});

test.describe('on a small phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true });

  test('the tabs of Paxos fit, and More has the rest', async ({ page }) => {
    await openScenePage(page, '#/scene/paxos-and-raft?stop=3');

    await expect(page.getByRole('tab')).toHaveCount(3);
    await expect(page.locator('.more-tabs')).toBeInViewport({ ratio: 0.99 });
    await page.locator('.more-tabs').click();
    await expect(page.getByRole('group', { name: en.shell.views }).getByRole('button')).toHaveCount(3);
  });
});

test('a Raft page loads no code of the small protocols', { tag: '@release' }, async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => {
    // The shared cluster drawing uses the accessors in `process-state` and the disc in `process-figure`.
    if (/\/(?:protocol|process(?!-state|-figure)|paxos|chord|clock-chart|cluster-marks)/.test(request.url()))
      loaded.push(request.url());
  });
  await openScenePage(page, '#/scene/figure-3-8');
  await advanceToQuestion(page);
  expect(loaded).toEqual([]);
  await page.goto(`/${AT_QUESTION}`);
  await expect.poll(() => loaded.length).toBeGreaterThan(2);
});

test('an event shows its vector, and its past and future', { tag: '@release' }, async ({ page }) => {
  await openScenePage(page, '#/scene/vector-clocks?s=3');
  await page.keyboard.press('Shift+ArrowRight');
  await page.getByRole('button', { name: 'Neither, because each has a larger number somewhere' }).click();
  await page.keyboard.press('Shift+ArrowRight');
  await expect(page.locator('.st-stamps')).toContainText('d (2,2,0)');
  await page.keyboard.press('l');
  await expect(page.locator('.st-cone')).toHaveCount(1);
  await expect(page.locator('.st-cone-future')).toHaveCount(1);
});

test('faults can be injected into a lesson as into a cluster', { tag: '@release' }, async ({ page }) => {
  await openScenePage(page, '#/scene/bully?s=17');
  await createInputMethod('pointer', page).choose(serverTarget(7), en.menus.crash);
  await createInputMethod('pointer', page).choose(serverTarget(1), protocolTexts.acts.notice);
  await page.keyboard.press('k');
  await expect(page.getByLabel(`P5: ${protocolTexts.coordinates}`)).toBeVisible();
});

test('axe finds nothing in a lesson', { tag: '@release' }, async ({ page }) => {
  await openScenePage(page, AT_QUESTION);
  await advanceToQuestion(page);
  expect(await findAxeViolations(page)).toEqual([]);
});

/** Runs in the page. Returns the texts of the picture, and the pairs of them that overlap. */
function readPicture(): { readonly texts: string; readonly overlaps: string[] } {
  const shown = [...document.querySelectorAll('.live .region :is(svg text, th, td)')]
    .map((element) => ({ text: element.textContent, box: element.getBoundingClientRect() }))
    .filter(({ text, box }) => text !== '' && box.width > 0 && box.bottom <= innerHeight);
  // A line's box is higher than its letters.
  const touch = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.35 * Math.min(a.height, b.height);
  const overlaps = shown.flatMap((a, index) =>
    shown.slice(0, index).flatMap((b) => (touch(a.box, b.box) ? `“${a.text}” covers “${b.text}”` : [])),
  );
  return { texts: shown.map(({ text }) => text).join(' '), overlaps };
}

const SCREENS = [
  { width: 390, height: 844, mode: '' },
  { width: 1366, height: 768, mode: '' },
  { width: 1366, height: 768, mode: '&mode=stage' },
];
const RUNS = SCENES.flatMap(({ id, variants = [] }) => [null, ...variants].map((variant) => ({ id, variant })));

for (const { width, height, mode } of SCREENS) {
  test(`each stop of a small protocol names its question and processes at ${width}x${height}${mode}`, {
    tag: '@release',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const scenes = await Promise.all(
      RUNS.map(async (run) => ({ ...run, found: await loadSceneScenario(run.id, run.variant) })),
    );
    const protocols = scenes.flatMap(({ found, ...run }) =>
      found.ok && found.value.lesson ? { ...run, ...found.value } : [],
    );
    test.setTimeout(60_000 * protocols.length);
    for (const { id, variant, about, beats = [] } of protocols) {
      const link = `#/scene/${id}${variant === null ? '' : `/${variant}`}`;
      await leaveApp(page);
      await openScenePage(page, `${link}?event=0${mode}`);
      const headline = page.getByRole('region', { name: en.narration.region });
      await expect(headline).toContainText(/^[^.]+\?/.exec(about ?? '')?.[0] ?? 'a question');
      for (const [index, { text }] of beats.entries()) {
        await page.evaluate((to) => location.assign(to), `${link}?stop=${index + 1}${mode}`);
        await expect(headline).toContainText(text.en.slice(0, 12));
        await waitUntilIdle(page);
        const names = text.en.match(/\b[PpNSR]\d\b/g) ?? [];
        const findProblems = async () => {
          const { texts, overlaps } = await page.evaluate(readPicture);
          return [...overlaps, ...names.filter((name) => !texts.includes(name))];
        };
        await expect.soft.poll(findProblems, { message: `${link}, stop ${index + 1}`, timeout: 3000 }).toEqual([]);
      }
    }
  });
}
