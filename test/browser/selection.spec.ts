import type { Page } from '@playwright/test';
import { en } from '../english.ts';
import { sampleCases } from '../level.ts';
import { testWithInputMethod } from './each-input-method.ts';
import { expect, test } from './fixture.ts';
import { createMomentLink, defaultScenarioWith, LEADER_ELECTED_MS, THREE_CLIENT_COMMANDS } from './moments.ts';
import { runPaletteCommand } from './palette.ts';
import { openMoment } from './raftlight.ts';
import { entryTarget, findClickPoint, linkTarget, messageTarget, type PageTarget, serverTarget } from './targets.ts';

test.use({ restartsPage: true });

const { inspector } = en;

/** What the Details panel must show for each kind of selection. */
const SELECTIONS: readonly {
  what: string;
  atMs: number;
  thing: PageTarget;
  shows: readonly string[];
  noKeys?: true;
}[] = [
  {
    what: 'the leader, disk apart from memory',
    atMs: 400,
    thing: serverTarget(1),
    shows: [
      ...'currentTerm votedFor log commitIndex lastApplied'.split(' '),
      ...[inspector.disk, inspector.memory, inspector.keyValue, inspector.followers],
    ],
  },
  {
    what: 'a follower',
    atMs: 400,
    thing: serverTarget(4),
    shows: [...'currentTerm votedFor log role leaderId commitIndex lastApplied'.split(' '), inspector.electionTimer],
  },
  {
    what: 'a heartbeat',
    atMs: LEADER_ELECTED_MS,
    thing: messageTarget(1, 3),
    shows: [
      ...'AppendEntriesRequest term leaderId prevLogIndex prevLogTerm entries[] leaderCommit'.split(' '),
      ...[inspector.sent, inspector.arrives, inspector.latency],
    ],
  },
  {
    what: 'an entry',
    atMs: 400,
    thing: entryTarget(2, 2, 1),
    shows: [en.inspector.entry(2, 1), 'add x 2', inspector.committed, inspector.hasIt],
  },
  {
    what: 'a client',
    atMs: 400,
    thing: { kind: 'client', id: 101 },
    shows: ['x=1', 'x+2', 'y=7', inspector.finished],
  },
  {
    what: 'a link',
    atMs: LEADER_ELECTED_MS,
    thing: linkTarget(3, 4),
    shows: [inspector.latency, inspector.loss, inspector.duplicates, 'S3 → S4', 'S4 → S3'],
    noKeys: true,
  },
];

async function show(page: Page, name: string): Promise<void> {
  await runPaletteCommand(page, en.actionBar.showPanel(name));
}

testWithInputMethod('touch', 'whatever is selected shows every field in the inspector', async (hand, page) => {
  for (const { what, atMs, thing, shows, noKeys } of sampleCases(SELECTIONS, 2, 'release')) {
    // Links cannot be selected by keyboard; they are edited from the command palette.
    if (noKeys === true && hand.name === 'keys') continue;
    await test.step(what, async () => {
      await openMoment(page, await createMomentLink(defaultScenarioWith(THREE_CLIENT_COMMANDS), atMs));
      await hand.select(thing);
      await show(page, en.shell.details);
      const panel = page.locator('.inspector');
      for (const words of shows) await expect(panel).toContainText(words);
      await page.keyboard.press('Escape');
    });
  }
});

test('a click on a cut offers to restore it, even among a crowd of messages', async ({ page }) => {
  const groups = [
    ['S1', 'S2', 'S3'],
    ['S4', 'S5', 'S6', 'S7', 'S8', 'S9'],
  ];
  const raft = { electionTimeoutMs: [150, 155] } as const;
  await openMoment(
    page,
    await createMomentLink(defaultScenarioWith([{ at: 10, do: 'partition', groups }], { servers: 9, raft }), 156),
  );
  const { x, y } = await page
    .locator('.shore')
    .first()
    .evaluate((line: SVGPathElement) => {
      const point = line.getPointAtLength(10).matrixTransform(line.getScreenCTM() ?? undefined);
      return { x: point.x, y: point.y };
    });
  await page.mouse.click(x, y);
  await page.getByRole('menuitem', { name: en.menus.healAll }).click();
  await expect(page.locator('.shore')).toHaveCount(0);
});

test('the wheel zooms the cluster around the pointer, also in presentation mode', async ({ page }) => {
  await openMoment(page, await createMomentLink(defaultScenarioWith(), LEADER_ELECTED_MS, { mode: 'presentation' }));
  const before = await findClickPoint(page, serverTarget(3));
  await page.mouse.move(before.x, before.y);
  await page.mouse.wheel(0, -300);
  const reset = page.getByRole('button', { name: en.cluster.resetZoom });
  await expect(reset).toBeVisible();
  const after = await findClickPoint(page, serverTarget(3));
  expect(Math.hypot(after.x - before.x, after.y - before.y)).toBeLessThan(3);
  await reset.click();
  await expect(reset).toBeHidden();
});
