import { LIBRARY } from 'virtual:library';
import type { Page } from '@playwright/test';
import { at } from '#base/assert.ts';
import { labels as exportLabels } from '#features/export/texts/en/labels.ts';
import type { Point } from '#picture/layout/point.ts';
import { COURSE_CHAPTERS } from '#scenario/library/course.ts';
import { NAMED_PLAYLISTS } from '#scenario/library/playlist.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '../../english.ts';
import { atLevel, sampleCases, thinCases } from '../../level.ts';
import { expect, test } from '../fixture.ts';
import { waitUntilIdle } from '../idle.ts';
import { runPaletteCommand } from '../palette.ts';
import { getPageScenario, openPage } from '../raftlight.ts';
import { leaveApp } from '../restarting-page.ts';
import { auditScreen } from './audit.ts';
import { SIZES } from './catalogue.ts';
import { MEASURING_SCRIPTS, measure } from './still-page.ts';

/** Goes through every stop, question and answer of the scenes, and checks what moves. */

test.use({ restartsPage: true });

const TOLERANCE_PX = 2;
const MAX_MOMENTS = 60;
/** From this size up, not even a question may move the picture. */
const ONE_ARRANGEMENT_WINDOW = { width: 1200, height: 780 };

const LECTURES = [NAMED_PLAYLISTS.lecture, NAMED_PLAYLISTS['short-lecture'], NAMED_PLAYLISTS['short-lecture-2']];
const TAUGHT_SCENES = new Set([
  ...COURSE_CHAPTERS.flatMap(({ scene, sequel = scene }) => [scene, sequel]),
  ...LECTURES.flat().map(({ id }) => id),
]);

/** The two tightest stages show every scene, and the other two a third each. */
const STAGES = [
  { size: 'smallLaptop', query: '', stride: 1, sample: ['old-term-trap'] },
  { size: 'lowLaptop', query: '', stride: 3, sample: ['shared-voter'] },
  { size: 'wide', query: '?m=stage', stride: 3, sample: ['voting-from-a-snapshot', 'up-to-date-log'] },
  { size: 'phone', query: '', stride: 1, sample: ['old-and-new', 'asked-twice'] },
] as const;

interface Moment {
  readonly headline: string;
  /** What may move things: the members, a partition, and a stop's view or figure. */
  readonly causes: string;
  readonly hasQuestion: boolean;
  readonly places: Readonly<Record<string, readonly number[]>>;
  readonly isAsking: boolean;
  readonly isLast: boolean;
}

/** Runs in the page. A new size reaches the picture one frame after the text that has caused it. */
async function observe(): Promise<Moment> {
  do await new Promise(requestAnimationFrame);
  while (window.raftlight?.position().playing !== false);
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);

  const places: Record<string, readonly number[]> = {};
  const servers = [...document.querySelectorAll<SVGGElement>('.server-node')];
  for (const node of [...servers, ...document.querySelectorAll<SVGGElement>('.row-label')]) {
    const { x, y, height } = (node.querySelector('.halo, .log-light') ?? node).getBoundingClientRect();
    if (height > 0) places[`${node.classList[0]} ${node.dataset['server']}`] = [x, y, y + height];
  }

  const position = document.querySelector('.transport')?.textContent ?? '';
  const [, stop = 0, count = -1] = /(?:stop|第) (\d+) (?:of|\/) (\d+)/i.exec(position)?.map(Number) ?? [];
  const scenario = window.raftlight.scenario() as Scenario;
  const { view, table } = scenario.beats?.[stop - 1]?.focus ?? {};
  // In one arrangement, a stop's view counts only if it brings another pane or table, or the two-line heading of nextIndex.
  const parts = [
    ...document.querySelectorAll('[data-one-arrangement] :is(.region, .log-answer, .file-systems, .heading-nextIndex)'),
  ];
  const shown = parts.length > 0 ? parts.map(({ classList }) => classList.value) : [view, table];
  const dividers = [...document.querySelectorAll('.row-rules [stroke-dasharray]')];
  const listRowsAbove = (divider: Element): string[] =>
    Object.entries(places)
      .filter(([name, [, top = 0]]) => name.startsWith('row-label') && top < divider.getBoundingClientRect().y)
      .map(([name]) => name);
  const isAsking = document.documentElement.hasAttribute('data-asking');
  const hasQuestion = isAsking || document.querySelector('.answers, .asked-question, [data-answers]') !== null;
  return {
    headline: document.querySelector('.headline')?.textContent ?? '',
    causes: [
      shown,
      document.querySelector('.region-figure') !== null,
      servers.map(({ dataset }) => dataset['server']),
      dividers.map((divider) => [divider.getAttribute('d'), listRowsAbove(divider)]),
    ].join(),
    hasQuestion,
    places,
    isAsking,
    isLast: stop === count && !isAsking,
  };
}

/** Runs in the page. Lists what a reader must see together, and would have to scroll the reading column for. */
function listTextsOutOfSight(): string[] {
  const column = document.querySelector('.reading-column');
  if (column === null) return [];

  const { top, bottom } = column.getBoundingClientRect();
  const buttons = column.querySelector('.headline-buttons:not(:empty)');
  const needed = column.querySelectorAll(
    '.headline, .asked-question, .answer, .answers-taps, .answers-reply, .headline-next',
  );

  const isHidden = (element: Element): boolean => {
    // The buttons stick to the column's foot, where they cover what scrolls.
    const limit = buttons === null || buttons.contains(element) ? bottom : buttons.getBoundingClientRect().top;
    const box = element.getBoundingClientRect();
    return box.height > 0 && (box.top < top - 1 || box.bottom > limit + 1);
  };
  return [...needed].filter(isHidden).map(({ textContent }) => textContent);
}

function describeMove(before: Moment, after: Moment): string | null {
  if (before.causes !== after.causes) return null;
  for (const [name, place] of Object.entries(before.places)) {
    const newPlace = after.places[name];
    if (newPlace === undefined) return `${name} vanishes at "${after.headline}"`;

    const distance = Math.max(...place.map((value, axis) => Math.abs(value - at(newPlace, axis))));
    if (distance > TOLERANCE_PX) return `${name} moves by ${Math.round(distance)} px at "${after.headline}"`;
  }
  return null;
}

/** A reader takes the first choice, which is mostly wrong, and so gets feedback too. */
async function goOn(page: Page, { isAsking }: Moment, isPresented: boolean): Promise<void> {
  const guesses = isAsking && !isPresented && (await page.locator('button.answer').count()) > 0;
  await page.keyboard.press(guesses ? '1' : 'PageDown');
}

/** Returns what moves at each transition of the open scene, or null where nothing does. */
async function walkScene(
  page: Page,
  isPresented: boolean,
  visit?: (moment: Moment) => Promise<void>,
): Promise<(string | null)[]> {
  const { width = 0, height = 0 } = page.viewportSize() ?? {};
  const hasOneArrangement =
    !isPresented && width >= ONE_ARRANGEMENT_WINDOW.width && height >= ONE_ARRANGEMENT_WINDOW.height;

  const moves: (string | null)[] = [];
  let before = await page.evaluate(observe);
  while (!before.isLast) {
    expect(moves.length, `presses up to "${before.headline}"`).toBeLessThan(MAX_MOMENTS);
    await goOn(page, before, isPresented);
    const after = await page.evaluate(observe);
    const isRearranged = before.hasQuestion !== after.hasQuestion || after.isAsking;
    moves.push(isRearranged && !hasOneArrangement ? null : describeMove(before, after));
    await visit?.(after);
    before = after;
  }
  return moves;
}

test('a row that vanishes counts as a move', async ({ page }) => {
  await openPage(page, '#/run?servers=3&at=100ms');
  const before = await page.evaluate(observe);
  await page.locator('.row-label[data-server="2"]').evaluate((row) => row.setAttribute('display', 'none'));
  expect(describeMove(before, await page.evaluate(observe))).toContain('row-label 2 vanishes');
});

for (const [offset, { size, query, stride, sample }] of STAGES.entries()) {
  test.describe(() => {
    test.use(SIZES[size]);

    test(`the stage stands still, and its texts are in sight, on ${size}`, async ({ page }) => {
      test.slow(atLevel('release'));
      await openPage(page, '#/run?servers=3');

      let transitions = 0;
      const faults: string[] = [];
      for (const id of atLevel('release') ? thinCases([...TAUGHT_SCENES], stride, offset) : sample) {
        const { title } = await getPageScenario(page);
        await page.goto(`./#/scene/${id}${query}`);
        await expect.poll(async () => (await getPageScenario(page)).title).not.toBe(title);
        await waitUntilIdle(page);

        const moves = await walkScene(page, query !== '', async () => {
          expect.soft(await page.evaluate(listTextsOutOfSight), `out of sight in ${id}`).toEqual([]);
        });
        transitions += moves.length;
        faults.push(...moves.filter((move) => move !== null).map((move) => `${id}: ${move}`));
      }

      console.log(`${size}: something moves in ${faults.length} of ${transitions} transitions`);
      expect(faults).toEqual([]);
    });
  });
}

/** Runs in the page. Returns which control a click at this point would reach. */
function findControlAt({ x, y }: Point): 'continue' | 'other' | 'none' {
  // Boxes are compared, because new answers ignore the pointer for a moment.
  const control = [...document.querySelectorAll('.live button')].find((button) => {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    return x >= left && x <= right && y >= top && y <= bottom;
  });
  if (control === undefined) return 'none';
  return control.matches('.headline-next') ? 'continue' : 'other';
}

const QUIZ_SCENES = LIBRARY.filter(({ questions }) => questions.length > 0).map(({ id }) => id);
const ONE_ARRANGEMENT_STAGES = [
  { size: 'tallLaptop', sample: ['leader-leaves', 'log-consistency', 'lagging-commit'] },
  { size: 'desktop', sample: ['asked-twice', 'state-transfer'] },
] as const;

for (const { size, sample } of ONE_ARRANGEMENT_STAGES) {
  test.describe(() => {
    test.use(SIZES[size]);

    for (const id of atLevel('release') ? QUIZ_SCENES : sample) {
      test(`${id} keeps one arrangement, and one place for Continue, on ${size}`, async ({ page }) => {
        await openPage(page, `#/scene/${id}`);
        const column = await page.locator('.reading-column').evaluate((element) => element.getBoundingClientRect());
        const corner = { x: column.left + 30, y: column.bottom - 25 };

        const moves = await walkScene(page, false, async ({ headline, isAsking, isLast }) => {
          expect.soft(await page.evaluate(listTextsOutOfSight), headline).toEqual([]);
          if (isLast) return;

          expect.soft(await page.evaluate(findControlAt, corner), headline).toBe(isAsking ? 'none' : 'continue');
          if (!isAsking) return;

          await page.mouse.click(corner.x, corner.y);
          expect(await page.evaluate(observe)).toMatchObject({ headline, isAsking });
        });
        expect(moves.filter((move) => move !== null)).toEqual([]);
      });
    }
  });
}

const HOMEWORK = 'servers: A B C\nA wins\nA appends x=1\nis x=1 committed?\nA replicates x=1 to B\ncan C win?';

for (const size of ['phone', 'lowLaptop', 'tallLaptop'] as const) {
  test.describe(() => {
    test.use(SIZES[size]);

    test(`homework stands still from its task to its result on ${size}`, async ({ page }) => {
      await openPage(page, `#/run?script=${encodeURIComponent(HOMEWORK)}`);
      await runPaletteCommand(page, en.menus.share);
      await page.getByRole('button', { name: exportLabels.students }).click();
      const field = page.locator('dialog input.share-link');
      await expect(field).toHaveValue(/#\/list\//);
      const [hash] = /#\/list\/\S+/.exec(await field.inputValue()) ?? [];

      await leaveApp(page);
      await page.goto(`./${hash}`);
      await expect(page.locator('.headline')).toContainText(en.quiz.homework.task(2));
      expect(auditScreen(await measure(page))).toEqual([]);

      expect((await walkScene(page, false)).filter((move) => move !== null)).toEqual([]);
      await expect(page.locator('.headline')).toContainText(en.quiz.homework.wrong([1, 2]));
      expect(auditScreen(await measure(page))).toEqual([]);
    });
  });
}

/** Has an election, a pair with a missing entry, a question, and a joint configuration, for any odd number of servers. */
function writeTallyScript(size: number): string {
  const servers = Array.from({ length: size }, (_, index) => `S${index + 1}`);
  return [
    `servers: ${size}`,
    'S1 wins',
    `S1 commits x=1 with ${servers.slice(1, (size + 1) / 2).join(', ')}`,
    `S1 changes the members to ${servers.slice(0, -2).join(' ')}`,
    `S${size} tries to win`,
    'can S2 win?',
  ].join('\n');
}

const TALLY_STAGES = (['phone', 'projector'] as const).flatMap((size) =>
  [5, 9, 3].flatMap((servers) => [
    { size, servers, language: 'en', theme: size === 'phone' ? 'light' : 'dark' },
    { size, servers, language: 'zh', theme: size === 'phone' ? 'dark' : 'light' },
  ]),
);

for (const { size, servers, language, theme } of sampleCases(thinCases(TALLY_STAGES, 3), 3, 'release')) {
  test.describe(() => {
    test.use({ ...SIZES[size], initScripts: MEASURING_SCRIPTS });

    test(`tallies of ${servers} servers are in order and move nothing: ${size}, ${language}, ${theme}`, async ({
      page,
    }) => {
      const script = encodeURIComponent(writeTallyScript(servers));
      const mode = size === 'phone' ? 'embed' : 'stage';
      await page.goto(`./#/run?script=${script}&event=0&mode=${mode}&language=${language}&theme=${theme}`);
      await page.locator('.log-table:not([data-fit])').waitFor();
      await waitUntilIdle(page);

      let pairs = 0;
      const moves = await walkScene(page, mode === 'stage', async ({ headline }) => {
        expect.soft(auditScreen(await measure(page)), headline).toEqual([]);
        pairs += await page.locator('.tally-pair').count();
      });
      expect(moves).toEqual(Array(6).fill(null));
      expect(pairs).toBeGreaterThan(0);
    });
  });
}
