import type { Page } from '@playwright/test';
import type { Scenario } from '#scenario/types.ts';
import { fillTemplate } from '#texts/template.ts';
import { getOutcomeLabel } from '../decision-outcome.ts';
import { en } from '../english.ts';
import { ANY, patternOf, startingWith } from '../text-patterns.ts';
import { findAxeViolationsInBothThemes } from './axe.ts';
import { expect, test } from './fixture.ts';
import { pressUntil } from './idle.ts';
import { createMomentLink } from './moments.ts';
import { runPaletteCommand } from './palette.ts';
import {
  getCursorPosition,
  getCursorStep,
  getEventsBetween,
  getStateHash,
  openMoment,
  openPage,
  type TraceLine,
} from './raftlight.ts';
import { listRowSentences, locateMark, locateRow, ON_SENTENCE } from './story-pane.ts';

const { workbench } = en;

test.use({ restartsPage: true, viewport: { width: 1366, height: 768 } });

test.describe('on a low laptop', () => {
  test.use({ viewport: { width: 1366, height: 650 } });

  const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];
  const SIX_ENTRIES = `#/run?do=${KEYS.map((key, index) => `set-${key}-1@${400 + 50 * index}ms`).join()}&at=900ms`;

  async function expectWholeTable(page: Page): Promise<void> {
    const table = page.locator('.log-table');
    await expect(table).toBeInViewport({ ratio: 0.99 });
    for (const key of KEYS) await expect(table.locator('.log-cell text', { hasText: `${key}=1` })).toHaveCount(5);
    await expect(table.locator('.heading-commitIndex')).toHaveText('commitIndex');
    await expect(table.locator('.column-commitIndex')).toHaveText(['6', '6', '6', '6', '6']);
  }

  test('five servers show six entries, their commands and commitIndex, also while one is followed', async ({
    page,
  }) => {
    await openPage(page, SIX_ENTRIES);
    await page.keyboard.press('p');
    await page.locator('.workbench').waitFor();
    await expectWholeTable(page);

    await page.getByRole('button', { name: workbench.followAll }).click();
    await page.getByRole('checkbox', { name: 'S1' }).check();
    await expect(page.locator('.heading-nextIndex')).toBeVisible();
    await expectWholeTable(page);
  });

  for (const [run, hash] of [
    ['free play', SIX_ENTRIES],
    ['a scene', '#/scene/old-term-trap?stop=6'],
  ] as const)
    test(`the stepping buttons stand still in ${run}`, async ({ page }) => {
      await openPage(page, hash);
      await page.keyboard.press('p');
      const next = page.locator('.follow-bar').getByRole('button', { name: workbench.nextEvent });
      const place = await next.boundingBox();

      for (const control of [
        page.getByRole('tab', { name: en.shell.code }),
        next,
        next,
        page.getByRole('button', { name: en.shell.breakpoints }),
        page.locator('.row-name').first(),
        page.getByRole('tab', { name: en.shell.details }),
      ]) {
        await control.click();
        expect(await next.boundingBox()).toEqual(place);
      }
    });

  test('the story keeps its search, and finds the current row, after steps in Code', async ({ page }) => {
    await openInWorkbench(page, OLD_LEADER, 560);
    await page.getByLabel(en.events.search).fill('vote');
    await page.getByRole('tab', { name: en.shell.code }).click();
    await stepForward(page);
    await page.getByRole('tab', { name: en.shell.story }).click();

    await expect(page.getByLabel(en.events.search)).toHaveValue('vote');
    await expect(page.locator('.story-row[aria-current]')).toBeInViewport();
  });
});

async function openInWorkbench(page: Page, scenario: Scenario, atMs: number): Promise<void> {
  await openMoment(page, await createMomentLink(scenario, atMs));
  await page.keyboard.press('p');
  await page.locator('.story-row').first().waitFor({ state: 'attached' });
}

const OLD_LEADER: Scenario = {
  raftlight: 1,
  servers: 5,
  clients: 2,
  network: { latencyMs: [10, 10] },
  timers: { scriptMs: { S1: [10], S5: [290, 290, 150] } },
  actions: [
    {
      at: 60,
      do: 'partition',
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
    { at: 70, do: 'submit', client: 'C1', server: 'S1', command: 'set a 1' },
    { at: 420, do: 'submit', client: 'C2', server: 'S5', command: 'set a 2' },
    { at: 500, do: 'healAll' },
  ],
};

test('the current row, the ring, the table and the event are in sight together', async ({ page }) => {
  await openInWorkbench(page, OLD_LEADER, 500);
  await locateRow(page, patternOf(en.story.logs.replaces, { removed: 'a=1', entries: 'a=2' })).click({
    position: ON_SENTENCE,
  });
  for (const part of await page.locator('.story-row[aria-current], .cluster-drawing, .log-table, .event-card').all())
    await expect(part).toBeInViewport({ ratio: 0.99 });
  expect(await findAxeViolationsInBothThemes(page, '.workbench')).toEqual([]);
});

test('dragging a tag retells the story under the pointer, as one what-if that Escape cancels', async ({ page }) => {
  await openInWorkbench(page, OLD_LEADER, 700);
  const before = await listRowSentences(page);
  const target = (await locateRow(page, 'C1 sends a=1').boundingBox())?.y ?? 0;
  await page
    .locator('.story-handle')
    .and(page.getByRole('button', { name: /Change: .*(restored|heals)/ }))
    .hover();
  await page.mouse.down();
  await page.mouse.move(450, target + 3, { steps: 5 });
  await expect(locateRow(page, /a=1 to .* and commits it/)).toBeVisible();
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expect.poll(() => listRowSentences(page)).toEqual(before);
  expect((await getCursorPosition(page)).branch).toBe(1);
});

test.describe('by touch', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('a short line of an event leaves the lanes beside it free', async ({ page }) => {
    await openPage(page, '#/run?servers=3&do=crash-S1@0ms&at=1ms');
    await page.keyboard.press('p');
    await page.getByLabel(workbench.everyEvent).check();

    const lines = page.getByRole('list', { name: en.shell.events }).getByRole('listitem');
    const line = lines.filter({ hasText: fillTemplate(en.eventTitles.Crashed, { who: 'S1' }) }).first();
    const measureSlack = (button: Element): number => {
      const text = document.createRange();
      text.selectNodeContents(button);
      return button.getBoundingClientRect().right - text.getBoundingClientRect().right;
    };
    expect(await line.getByRole('button').first().evaluate(measureSlack)).toBeLessThan(20);
  });

  test('a lane opens its menu, and a tag is dragged', { tag: '@fresh' }, async ({ page, context }) => {
    await openMoment(
      page,
      await createMomentLink({ ...OLD_LEADER, actions: [{ at: 90, do: 'crash', server: 'S5' }] }, 100),
    );
    await page.keyboard.press('p');
    const lane = page.getByRole('button', { name: workbench.actHere('S2') });
    await lane.tap({ position: { x: 14, y: ((await lane.boundingBox())?.height ?? 0) - 10 } });
    await page.getByRole('menuitem', { name: en.menus.crash }).tap();
    await expect(locateRow(page, fillTemplate(en.story.faults.Crashed, { who: 'S2', count: 1 }))).toBeVisible();
    await locateMark(page, fillTemplate(en.eventTitles.Crashed, { who: 'S5' })).click({ trial: true });
    const { x = 0, y = 0 } =
      (await locateMark(page, fillTemplate(en.eventTitles.Crashed, { who: 'S5' })).boundingBox()) ?? {};
    const top = (await locateRow(page, 'S1 wins').boundingBox())?.y ?? 0;
    const session = await context.newCDPSession(page);
    for (const [type, at] of [
      ['touchStart', y + 10],
      ['touchMove', y - 20],
      ['touchMove', top + 2],
      ['touchEnd', null],
    ] as const)
      await session.send('Input.dispatchTouchEvent', { type, touchPoints: at === null ? [] : [{ x: x + 10, y: at }] });
    await expect
      .poll(async () => (await listRowSentences(page))[0])
      .toBe(fillTemplate(en.story.faults.Crashed, { who: 'S5', count: 1 }));
  });
});

for (const [width, height] of [
  [1280, 600],
  [911, 512],
] as const)
  test(`at ${width}x${height}, the picture stands beside the tabs`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openMoment(page, await createMomentLink(OLD_LEADER, 560));
    await page.keyboard.press('p');
    for (const part of ['.story-row[aria-current]', '.cluster-drawing', '.log-table'])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.9 });
    await page.getByRole('tab', { name: en.shell.code }).click();
    await expect(page.locator('.code-view')).toBeInViewport();
  });

test('T shows the story so far in a presentation, and → goes on by rows', async ({ page }) => {
  await openMoment(page, await createMomentLink(OLD_LEADER, 65));
  await page.keyboard.press('f');
  await page.keyboard.press('t');
  await expect
    .poll(() => listRowSentences(page))
    .toEqual([
      fillTemplate(en.story.elections.wins, { candidate: 'S1', term: 1 }),
      expect.stringMatching(startingWith(patternOf(en.story.faults.split))),
    ]);
  await page.keyboard.press('ArrowRight');
  await expect(locateRow(page, 'C1 sends a=1')).toHaveAttribute('aria-current', 'step');
  await page.keyboard.press('t');
  await expect(page.locator('.cluster-drawing')).toBeVisible();
});

/** Steps forward until Code shows this outcome of a check, and clicks "Override decision" beside it. */
async function flipNext(page: Page, outcome: string): Promise<void> {
  await page.getByRole('tab', { name: en.shell.code }).click();
  const check = page.locator('.handler li').filter({ hasText: outcome });
  await pressUntil(page, 'Shift+ArrowRight', async () => (await check.count()) > 0);
  await check.getByRole('button', { name: workbench.flip }).click();
  await expect(page.locator('.handler-wrong')).toContainText(workbench.againstRaft);
}

async function stepForward(page: Page): Promise<void> {
  const next = (await getCursorStep(page)) + 1;
  await page.keyboard.press('Shift+ArrowRight');
  await expect(page.locator('.event-number')).toHaveText(workbench.event(next));
}

async function listEventsOfNext(page: Page, after: number, steps: number): Promise<TraceLine[]> {
  for (let step = 0; step < steps; step++) await stepForward(page);
  return getEventsBetween(page, after, await getCursorStep(page));
}

/** Puts the original run, which follows Raft, beside the bug, and opens the page's link in a fresh profile. */
async function expectLinkShowsFixBeside(page: Page): Promise<void> {
  await page.locator('.transport-runs').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: en.branches.compareName(en.shell.mainBranch) })
    .click();
  const difference = (on: Page) => on.getByRole('button', { name: startingWith(en.branches.side.part(ANY, ANY)) });
  const expected = await difference(page).innerText();
  await runPaletteCommand(page, en.menus.share);
  const field = page.getByLabel(en.dialogs.share.link, { exact: true });
  await expect(field).toHaveValue(/show=/);
  const other = await page.context().browser()?.newPage({ viewport: page.viewportSize() });
  if (other === undefined) throw new Error('The page has no browser.');
  await other.goto(await field.inputValue());
  await expect(difference(other)).toHaveText(expected);
  expect(await getStateHash(other)).toBe(await getStateHash(page));
  await other.close();
}

const listNewLeaders = (events: readonly TraceLine[]) =>
  events.filter(({ type, to }) => type === 'RoleChanged' && to === 'leader').map(({ server }) => server);

/** S2 never gets the configuration without S1, and S1 restarts before it is committed. Only S1 can still win. */
const REMOVED_LEADER_RESTARTS: Scenario = {
  raftlight: 1,
  seed: 3,
  servers: 2,
  raft: { membership: 'single', noOpOnElection: true },
  actions: [
    { at: 600, do: 'cut', from: 'S1', to: 'S2' },
    { at: 601, do: 'removeServer', server: 'S1', remove: 'S1' },
    { at: 620, do: 'crash', server: 'S1' },
    { at: 630, do: 'healAll' },
    { at: 640, do: 'restart', server: 'S1' },
  ],
  timers: { scriptMs: { S1: [150] } },
};

test('openraft 2091: nobody leads while a removed leader that has restarted starts no election', {
  tag: '@release',
}, async ({ page }) => {
  await openInWorkbench(page, REMOVED_LEADER_RESTARTS, 641);
  const restart = await getCursorStep(page);
  await flipNext(page, getOutcomeLabel('removedServerElectionRule', 'yes'));
  const events = await listEventsOfNext(page, restart, 20);
  expect(listNewLeaders(events)).toEqual([]);
  const votes = events.filter(({ type }) => type === 'VoteDecided');
  expect(votes.map(({ candidate, granted }) => [candidate, granted]).slice(0, 3)).toEqual(Array(3).fill(['S2', false]));
  await expectLinkShowsFixBeside(page);
});

/** The target of the transfer is behind, because commands keep coming and its link is slow. */
const HAND_OVER_UNDER_LOAD: Scenario = {
  raftlight: 1,
  seed: 3,
  servers: 3,
  raft: { leadershipTransfer: true },
  actions: [
    { at: 400, do: 'setLink', from: 'S1', to: 'S2', latencyMs: 50, lossPercent: 0, duplicatePercent: 0 },
    { at: 400, do: 'submit', client: 'C1', server: 'S1', command: 'add n 1', every: 25, until: 700 },
    { at: 603, do: 'transfer', server: 'S1', to: 'S2' },
  ],
  timers: { scriptMs: { S1: [150] } },
};

test('redpanda 2606: a TimeoutNow that leaves before the target has caught up fails the transfer', {
  tag: '@release',
}, async ({ page }) => {
  await openInWorkbench(page, HAND_OVER_UNDER_LOAD, 603);
  const ordered = await getCursorStep(page);
  await flipNext(page, getOutcomeLabel('transferReadyRule', 'no'));
  await expect(page.locator('.event-consequences')).toContainText(`TimeoutNow ${en.card.sentTo('S2')}`);
  // Raftlight's target compares its log with the leader's before it obeys. That check has to go, too.
  await flipNext(page, getOutcomeLabel('staleTimeoutNowRule', 'yes'));
  const events = await listEventsOfNext(page, ordered, 15);
  const votes = events.filter(({ type, candidate }) => type === 'VoteDecided' && candidate === 'S2');
  expect(new Set(votes.map(({ server, granted }) => `${server} ${String(granted)}`))).toEqual(
    new Set(['S1 false', 'S3 false']),
  );
  expect(listNewLeaders(events)).toEqual([]);
  await expectLinkShowsFixBeside(page);
});
