import type { Page } from '@playwright/test';
import { messageCard } from '#picture/legend/texts/en/message-card.ts';
import { en } from '#texts/en/index.ts';
import { atLevel, sampleSize, thinCases } from '../../level.ts';
import { expect, test } from '../fixture.ts';
import { waitUntilIdle } from '../idle.ts';
import { createMomentLink, defaultScenarioWith } from '../moments.ts';
import { getCursorPosition, openPage } from '../raftlight.ts';
import { filmFrames, stopClock } from './camera.ts';
import { type Frame, listBackwardMoves, listFleetingNames, listJumps, listNames } from './jumps.ts';

test.use({ contextOptions: { reducedMotion: 'no-preference' } });

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const FRAMES_PER_SECOND = 60;

test('a contested election, a command and a regrouping play without a jump', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  const actions = 'time-out-S1@20ms,time-out-S4@21ms,set-a-1@50ms,partition-S1-S4/S2-S3-S5@70ms';
  await openPage(page, `#/run?do=${actions}&at=21ms`);
  await stopClock(page);
  await page.keyboard.press('Space');
  const frames = await filmFrames(page, 12 * FRAMES_PER_SECOND);

  expect([...listJumps(frames), ...listFleetingNames(frames), ...listBackwardMoves(frames)]).toEqual([]);
  expect(listNames(frames).length).toBeGreaterThan(2);
  expect(frames.at(-1)?.['server 4']).not.toEqual(frames[0]?.['server 4']);
});

/** Goes on through a scene until the page has `count` groups of answers, and the picture has settled. */
async function filmUntilAnswers(page: Page, count: number): Promise<Frame[]> {
  const frames: Frame[] = [];
  while ((await page.locator('.answers').count()) !== count) {
    if (!(await getCursorPosition(page)).playing) await page.keyboard.press('PageDown');
    frames.push(...(await filmFrames(page, FRAMES_PER_SECOND)));
  }
  frames.push(...(await filmFrames(page, FRAMES_PER_SECOND / 2)));
  return frames;
}

for (const [name, viewport, query] of [
  ['laptop', LAPTOP, ''],
  ['phone', PHONE, ''],
  ['projector', LAPTOP, '&m=stage'],
] as const) {
  test(`the picture glides into and out of a question on a ${name}`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, `#/scene/consistency-check?stop=2${query}`);
    await waitUntilIdle(page);
    await stopClock(page);
    const frames = await filmFrames(page, 2);

    for (const answers of [1, 0]) {
      const before = frames.at(-1)?.['server 2'];
      frames.push(...(await filmUntilAnswers(page, answers)));
      expect(frames.at(-1)?.['server 2']).not.toEqual(before);
    }
    expect(listJumps(frames)).toEqual([]);
  });
}

test('in a tall window, no server or entry moves in any frame of a question', { tag: '@release' }, async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 790 });
  await openPage(page, '#/scene/consistency-check?stop=2');
  await stopClock(page);
  const frames = await filmFrames(page, 2);

  for (const answers of [1, 0]) frames.push(...(await filmUntilAnswers(page, answers)));

  for (const mark of ['server 1', 'server 2', 'cell 0,1 1']) {
    expect(frames[0]?.[mark], mark).toBeDefined();
    expect(new Set(frames.map((frame) => JSON.stringify(frame[mark]))).size, mark).toBe(1);
  }
});

test('the arrow keys play a step in both directions', async ({ page }) => {
  await openPage(page, '#/run?at=157ms');
  await stopClock(page);
  const countPlaces = async (key: string): Promise<number> => {
    await page.keyboard.press(key);
    const frames = await filmFrames(page, 2 * FRAMES_PER_SECOND);
    return new Set(frames.map((frame) => frame['message 1 3 1 0']?.y)).size;
  };

  expect(await countPlaces('ArrowRight')).toBeGreaterThan(20);
  expect(await countPlaces('ArrowLeft')).toBeGreaterThan(10);
});

test.describe(() => {
  test.use({ viewport: PHONE, hasTouch: true });

  for (const servers of atLevel('release') ? thinCases([3, 4, 5, 6, 7, 8, 9], 5, 1) : [4]) {
    test(`each request of ${servers} simultaneous candidates can be selected and dropped on a phone`, async ({
      page,
    }) => {
      const ids = Array.from({ length: servers }, (_, index) => index + 1);
      await openPage(page, `#/run?servers=${servers}&do=${ids.map((id) => `time-out-S${id}@20ms`).join()}&at=26ms`);
      await expect(page.locator('.message')).toHaveCount(servers * (servers - 1));

      // The first element is the lowest, so others may cover it.
      const lowest = page.locator('.message').first();
      const card = page.locator('.message-card');
      for (let left = servers * (servers - 1); left > 0; left--) {
        const box = await lowest.locator('.message-body').boundingBox();
        if (box !== null) await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
        await card.waitFor();

        const isSelected = () => lowest.evaluate((message) => message.matches('.selected'));
        for (let turns = 0; turns < left && !(await isSelected()); turns++)
          await card.getByRole('button', { name: messageCard.next }).tap();
        expect(await isSelected()).toBe(true);

        await card.getByRole('button', { name: en.menus.drop }).tap();
        await expect(page.locator('.message')).toHaveCount(left - 1);
      }
    });
  }
});

const FAILOVER = [
  { at: 380, do: 'submit', client: 'C1', command: 'set a 1' },
  { at: 520, do: 'submit', client: 'C1', command: 'set total 250' },
  { at: 545, do: 'crash', server: 'leader' },
  { at: 1050, do: 'submit', client: 'C1', command: 'add a 2' },
  {
    at: 1250,
    do: 'partition',
    groups: [
      ['S2', 'S5'],
      ['S1', 'S3', 'S4'],
    ],
  },
  { at: 1750, do: 'healAll' },
] as const;

/** `others` are the servers after S5. They are on the larger side of the partition. */
async function linkTo(changes: Parameters<typeof defaultScenarioWith>[1], others: string[] = []): Promise<string> {
  const actions = FAILOVER.map((action) =>
    action.do === 'partition' ? { ...action, groups: [action.groups[0], [...action.groups[1], ...others]] } : action,
  );
  return (await createMomentLink(defaultScenarioWith(actions, changes), 100)).hash;
}

const FILM_SECONDS = sampleSize(6, 60);

const FILMS = [
  { name: 'nine servers', viewport: LAPTOP, getLink: () => linkTo({ servers: 9, seed: 4 }, ['S6', 'S7', 'S8', 'S9']) },
  {
    name: 'a lossy network',
    viewport: LAPTOP,
    getLink: () => linkTo({ seed: 5, network: { latencyMs: [5, 25], lossPercent: 20, duplicatePercent: 5 } }),
  },
  { name: 'a phone', viewport: PHONE, getLink: () => linkTo({ seed: 6, raft: { preVote: true } }) },
  { name: 'Paxos', viewport: LAPTOP, getLink: () => '#/scene/paxos' },
  { name: 'a repair of logs', viewport: LAPTOP, getLink: () => '#/scene/repairing-logs' },
];

for (const { name, viewport, getLink } of FILMS) {
  test(`${FILM_SECONDS} seconds with ${name} are calm`, { tag: '@release' }, async ({ page }) => {
    test.slow();
    await page.setViewportSize(viewport);
    await openPage(page, await getLink());
    await stopClock(page);

    const frames: Frame[] = [];
    while (frames.length < FILM_SECONDS * FRAMES_PER_SECOND) {
      // A scene pauses at its stops, and a viewer takes at least half a second to go on.
      if (!(await getCursorPosition(page)).playing) {
        frames.push(...(await filmFrames(page, FRAMES_PER_SECOND / 2)));
        await page.getByRole('button', { name: en.transport.play, exact: true }).click();
      }
      frames.push(...(await filmFrames(page, FRAMES_PER_SECOND)));
    }

    const jumps = listJumps(frames);
    const fleeting = listFleetingNames(frames);
    console.log(name, { jumps, fleeting, names: listNames(frames).length });
    expect(jumps.length).toBeLessThanOrEqual(5);
    expect(fleeting.length).toBeLessThanOrEqual(2);
    expect(listBackwardMoves(frames)).toEqual([]);
  });
}
