import { SCENES } from 'virtual:scenes';
import type { Page } from '@playwright/test';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { stateHash } from '#engine/cluster/encode.ts';
import type { World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { formatSceneLink } from '#scenario/links/scene-link.ts';
import { getHostLabel, type Scenario, type StopJson } from '#scenario/types.ts';
import { en } from '#texts/en/index.ts';
import type { SceneStop } from '#timeline/stop-finder.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { sampleCases } from '../level.ts';
import { startingWith } from '../text-patterns.ts';
import { expect, test } from './fixture.ts';
import { waitUntilIdle } from './idle.ts';
import { listVisibleText, type VisibleText } from './low-contrast.ts';
import { getStateHash, openPage, openScenePage } from './raftlight.ts';
import { simulateSceneToLastStop } from './stops.ts';

/**
 * Checks every stop of every scene in presentation mode: whatever its text mentions is visible, large enough and
 * uncovered.
 */

const HEIGHT = 720;
/** In presentation mode, words must be at least 3 % of the height, and single letters 2.5 %. */
const getMinFontSize = (said: string): number => HEIGHT * (said.length > 1 ? 0.03 : 0.025) - 0.1;

test.use({ restartsPage: true, viewport: { width: 1280, height: HEIGHT } });

interface StopContext {
  readonly scenario: Scenario;
  readonly timeline: Timeline;
  readonly stop: SceneStop;
  readonly stopJson: StopJson;
}

/** Returns what the stop's text mentions: servers, log indexes, and commands that are in the logs. */
function namedIn({
  scenario,
  timeline,
  stop,
  stopJson,
}: StopContext): { readonly said: string; readonly in: RegExp }[] {
  const text = (stopJson.question ?? stopJson.text).en;
  const world = timeline.worldAt(stop.step);
  const words = new Set(text.match(/[\p{L}\p{N}_]+/gu));
  const servers = world.hosts
    .filter(({ state }) => state.kind !== 'client')
    .map(({ address }) => getHostLabel(scenario, address))
    .filter((name) => words.has(name));
  const logs = logsIn(world);
  const last = Math.max(0, ...logs.map(({ lastIndex }) => lastIndex));
  const first = Math.min(...logs.map(({ baseIndex }) => baseIndex)) + 1;
  const indexes = [...text.matchAll(/(?:entry|entries|index|indexes) (\d+)(?: (?:to|and) (\d+))?/g)]
    .flatMap(([, from, to]) => [from, to].filter((index) => index !== undefined).map(Number))
    .filter((index) => index >= first && index <= last);
  const commands = logs.flatMap((log) => log.toArray().map(({ command }) => formatCommandLabel(command)));
  const values = [...words].filter(
    (word) => /^[b-rt-z]$/i.test(word) && !servers.includes(word) && commands.some((label) => label.includes(word)),
  );
  const events = [...text.matchAll(/[Ee]vents? ([a-z])\b/g)].map(([, event = '']) => `${event} `);
  return [
    ...(scenario.view?.stamps === undefined ? [] : events.map((said) => ({ said, in: /^text/ }))),
    ...servers.map((said) => ({ said, in: /(server|row|lane|clock)-name|st-head|^(b|span)\S* in button/ })),
    ...indexes.map((index) => ({ said: String(index), in: /column-head/ })),
    ...values.map((said) => ({ said, in: /entry-command|column-state|st-bar-label|request-label/ })),
  ];
}

function logsIn(world: World) {
  return world.hosts.flatMap(({ state }) => (state.kind === 'server' ? [state.raft.log] : []));
}

/** Lists what the text mentions but the picture lacks, and what the picture shows incorrectly. */
async function findProblemsAtStop(page: Page, context: StopContext): Promise<string[]> {
  const picture = (await listVisibleText(page)).filter(({ ink }) => ink[3] > 0);
  const isThere = (said: string, place: RegExp): boolean =>
    picture.some((piece: VisibleText) => place.test(piece.where) && piece.said.includes(said));
  const missing = namedIn(context).filter((named) => !isThere(named.said, named.in));
  const small = picture.filter(({ said, size, where }) => where.startsWith('text') && size < getMinFontSize(said));
  return [
    ...missing.map(({ said, in: place }) => `${said} is not in sight (${place.source})`),
    ...small.map(({ said, size }) => `"${said}" is only ${size.toFixed(1)} px high`),
    ...(await findMisdrawnElements(page, context)),
    ...(await page.locator('.fitted, .logs-view').evaluateAll(cutTables)),
  ];
}

/** Runs in the page. */
function cutTables(boxes: readonly Element[]): string[] {
  return boxes.flatMap(({ className, scrollWidth, scrollHeight, clientWidth, clientHeight }) =>
    scrollWidth > clientWidth + 1 || scrollHeight > clientHeight + 1
      ? `${className} needs ${scrollWidth}x${scrollHeight} px, and has ${clientWidth}x${clientHeight}`
      : [],
  );
}

/** Checks that no uncommitted entry is drawn as committed, and no cut link as intact. */
async function findMisdrawnElements(page: Page, { timeline, stop }: StopContext): Promise<string[]> {
  const world = timeline.worldAt(stop.step);
  const safe = world.hosts.flatMap(({ state }) => {
    if (state.kind !== 'server') return [];
    const { log, commitIndex } = state.raft;
    return log
      .toArray()
      .slice(0, commitIndex - log.baseIndex)
      .map(({ term }, index) => `${log.baseIndex + index + 1} ${term}`);
  });
  const { hosts, links } = world;
  const between = messagesInFlight(world);
  const snapshots = logsIn(world).filter(({ baseIndex }) => baseIndex > 0);
  const isServer = hosts.map(({ state }) => state.kind !== 'client');
  const hasCut = links.some(
    ({ cut }, at) => cut && isServer[Math.floor(at / hosts.length)] && isServer[at % hosts.length],
  );
  return page.evaluate(
    ([entries, isCut, messages, cards]) => {
      const solid = [...document.querySelectorAll<SVGElement>('.log-cell.committed')].map(
        ({ dataset }) => dataset['entry'] ?? '',
      );
      const hasRing = document.querySelector('.presentation-enlarged .server-node')?.getClientRects().length === 1;
      const count = (parts: string): number => document.querySelectorAll(`.presentation-enlarged ${parts}`).length;
      const marks = count(':is(.shore, .cut-mark)');
      // Overlapping messages share one glyph.
      const shared = [...document.querySelectorAll<SVGElement>('.presentation-enlarged .message')];
      const drawn = shared.reduce(
        (sum, mark) => sum + Number.parseInt(mark.querySelector('.message-count')?.textContent ?? '1', 10),
        0,
      );
      return [
        ...solid
          .filter((entry) => !entries.includes(entry))
          .map((entry) => `entry ${entry} is solid, but not committed`),
        ...(hasRing && isCut && marks === 0 ? ['a connection is cut, and the picture does not show it'] : []),
        // A stop leaves out the messages that it is not about.
        ...(drawn > messages ? [`only ${messages} messages are under way`] : []),
        ...(count('.log-table') > 0 && count('.snapshot-card') !== cards
          ? [`${cards} logs begin with a snapshot`]
          : []),
        ...(!isCut && marks > 0 ? ['a connection is drawn as cut, and none is'] : []),
      ];
    },
    [safe, hasCut, between.length, snapshots.length] as const,
  );
}

/** Opens each stop by its link. */
async function findProblemsInScene(page: Page, id: string): Promise<string[]> {
  const problems: string[] = [];
  const { scenario, timeline, stops } = await simulateSceneToLastStop(id);
  for (const [itemIndex, stop] of stops.entries()) {
    const stopJson = scenario.beats?.[stop.stopIndex];
    if (stopJson === undefined) continue;
    const position = { step: stop.step, offsetUs: stop.atUs - timeline.index.atUs(stop.step) };
    const fingerprint = stateHash(timeline.worldAt(stop.step));
    const link = formatSceneLink({ scene: id, variant: null, position, fingerprint, view: { mode: 'presentation' } });
    const said = `${id}, stop ${itemIndex + 1}`;
    await page.evaluate((to) => location.assign(to), link);
    await expect.poll(() => getStateHash(page), said).toBe(fingerprint);
    const context = { scenario, timeline, stop, stopJson };
    await waitUntilIdle(page);
    const found = await findProblemsAtStop(page, context);
    problems.push(...found.map((problem) => `${said}: ${problem}`));
  }
  return problems;
}

/** Small enough to keep both cores busy until the end. */
const SCENES_PER_TEST = 13;

const SAMPLED_SCENES = sampleCases(SCENES, 12, 'release');

for (let first = 0; first < SAMPLED_SCENES.length; first += SCENES_PER_TEST) {
  const scenes = SAMPLED_SCENES.slice(first, first + SCENES_PER_TEST).map(({ id }) => id);
  test(`presentation mode shows what the narration mentions: ${scenes.join(', ')}`, { tag: '@fresh' }, async ({
    page,
  }) => {
    const problems: string[] = [];
    await openScenePage(page, `#/scene/${scenes[0]}?m=stage`);
    for (const id of scenes) problems.push(...(await findProblemsInScene(page, id)));
    expect(problems).toEqual([]);
  });
}

test('the menu of a server opens beside it, under its name', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('./#/run?servers=5&at=400ms&m=stage');
  for (const id of [1, 2, 3, 4, 5]) {
    const server = page.locator(`.cluster-drawing [data-server="${id}"]`);
    await server.click();
    await expect(page.locator('.card-heading')).toContainText(`S${id}: `);
    const [a, b] = [await server.boundingBox(), await page.getByRole('menu').boundingBox()];
    if (a === null || b === null) throw new Error('the server or its menu is not visible');
    const gap = Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);
    expect(gap).toBeGreaterThanOrEqual(0);
    expect(gap).toBeLessThan(40);
    const lastLine = await page.locator('.headline > p:visible').last().boundingBox();
    expect(b.y, 'below the headline').toBeGreaterThanOrEqual((lastLine?.y ?? 0) + (lastLine?.height ?? Infinity));
    await page.keyboard.press('Escape');
  }
});

test('after rewinding, the pointer goes straight from the line to the action bar', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto('./#/run?servers=5&at=400ms&m=stage');
  await page.locator('.scrubber').click({ position: { x: 300, y: 30 } });
  await page.locator('.transport-play').hover();
  await page.locator('.transport-speed').hover();
  await page.locator('.scrubber').hover();
  const crash = await page.getByRole('button', { name: startingWith(en.actionBar.crash('S{any}')) }).boundingBox();
  if (crash === null) throw new Error('the action bar is not visible');
  await page.mouse.click(crash.x + crash.width / 2, crash.y + crash.height / 2);
  await expect(page.getByRole('button', { name: startingWith(en.actionBar.restart('S{any}')) })).toBeVisible();
});

test('Play appears with the action bar, and hides while the pointer rests', { tag: '@release' }, async ({ page }) => {
  await page.goto('./#/run?servers=5&at=400ms&m=stage');
  const play = page
    .locator('.transport')
    .getByRole('button', { name: startingWith(en.transport.play) })
    .first();
  await page.getByRole('button', { name: startingWith(en.actionBar.crash('S{any}')) }).click();
  await expect(play).toHaveCSS('opacity', '1');
  await expect(play).toHaveCSS('opacity', '0');
});

test('a long what-if headline does not shift the picture on a 4:3 projector', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openScenePage(page, '#/scene/one-at-a-time?m=stage');
  const head = page.locator('.live-head');
  await page.getByRole('button', { name: en.actionBar.unfold }).click();
  await page.getByRole('button', { name: /^Send/ }).click();
  const before = await head.boundingBox();

  await page.getByRole('button', { name: startingWith(en.actionBar.partition) }).click();
  await page.getByRole('menuitem').first().click();
  await expect(page.locator('.headline-above')).toContainText(en.actions.partition.name);
  expect(await head.boundingBox()).toEqual(before);
});

test('a dialog is large enough for the room, and fits the projector', async ({ page }) => {
  await openScenePage(page, '#/scene/first-election?m=stage');
  await page.keyboard.press('Control+k');

  const palette = page.getByRole('dialog', { name: en.palette.title });
  await expect(palette).toBeInViewport({ ratio: 0.99 });
  const getFontSize = (element: Element) => Number.parseFloat(getComputedStyle(element).fontSize);
  expect(await palette.getByRole('combobox').evaluate(getFontSize)).toBeGreaterThanOrEqual(getMinFontSize('words'));
});

test('a server’s card keeps clear of the logs, and the class is not told what follows', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openPage(page, '#/run?do=set-x-1@400ms,crash-S2@450ms,set-y-1@900ms&at=600ms&m=stage');
  await expect(page.locator('.headline-main')).toBeVisible();
  await expect(page.locator('.headline')).not.toContainText(en.narration.ahead(1));

  await page.locator('.cluster-drawing [data-server="2"]').click();
  const overlapsLogs = (): Promise<boolean> =>
    page.getByRole('menu').evaluate((menu) => {
      const card = menu.getBoundingClientRect();
      const logs = document.querySelector('.log-table')?.getBoundingClientRect() ?? card;
      return card.right > logs.left && card.bottom > logs.top && card.top < logs.bottom;
    });
  expect(await overlapsLogs()).toBe(false);

  await page.getByRole('menuitem', { name: en.menus.more }).click();
  await expect.poll(overlapsLogs).toBe(false);
});
