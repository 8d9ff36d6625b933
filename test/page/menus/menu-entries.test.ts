import { LIBRARY } from 'virtual:library';
import { expect, it } from 'vitest';
import { isClient } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { labels as steeringLabels } from '#features/steering/texts/en/labels.ts';
import { listCommands } from '#page/commands/commands.ts';
import { listServerAddresses } from '#page/commands/topology.ts';
import { buildMenuEntries, type MenuEntry } from '#page/menus/menu-entries.ts';
import { createCommandContext } from '#page/store/command.ts';
import { isSelection } from '#page/store/view/open-menu.ts';
import { enterViewMode, resizeViewport } from '#page/store/view/page-actions.ts';
import { openRoute } from '#page/store/view/route.ts';
import type { MenuTarget } from '#page/store/view/view-types.ts';
import { en } from '#texts/en/index.ts';
import { app, applyActions, goToNextStop, openDefaultRun, openSceneAt, seekToMs, world } from '../page.tsx';

const { menus } = en;
const { makeLeader } = steeringLabels;
const IN_TOP_BAR = ['script', 'present', 'place.learn', 'place.teach', 'share'];
const context = () => createCommandContext(world(), app());
const small = (target: MenuTarget) => buildMenuEntries(target, context(), { isSmall: true });
const labels = (target: MenuTarget) => small(target).map(({ label }) => label);

/** Returns the ids of all commands, including those in submenus. A long submenu scrolls, and has no "More…". */
function collectIds(entries: readonly MenuEntry[], max = 15): string[] {
  expect(entries.length).toBeLessThanOrEqual(max);
  expect(entries.map(({ label }) => label)).not.toContain(menus.more);
  return entries.flatMap((entry) => ('entries' in entry ? collectIds(entry.entries, Infinity) : entry.id));
}

function expectShortAndComplete(): void {
  const refs = messagesInFlight(world());
  const targets: MenuTarget[] = [
    ...(['page', 'cluster', 'speed'] as const).map((kind) => ({ kind })),
    ...world().hosts.map(({ address: id }) => ({ kind: isClient(id) ? 'client' : 'server', id }) as const),
    ...refs.map((ref) => ({ kind: 'message', ref }) as const),
    { kind: 'link', from: 1, to: 2 },
    { kind: 'entry', index: 1, term: 1 },
    { kind: 'event', step: app().cursor.step, i: 0 },
  ];
  for (const target of targets) {
    const ids = collectIds(buildMenuEntries(target, context(), { inTopBar: IN_TOP_BAR }));
    if (isSelection(target) || target.kind === 'cluster')
      expect(small(target).length).toBeLessThanOrEqual({ event: 8, server: 6, client: 6 }[target.kind as string] ?? 5);
    if (isSelection(target)) for (const { id } of listCommands(target, context())) expect(ids).toContain(id);
  }
}

it('has at most fourteen entries in a menu and five in a small one (six for a server or a client, eight for an event), and loses no command, with all extensions on', () => {
  const raft = {
    membership: 'joint',
    leadershipTransfer: true,
    snapshotEntries: 2,
    reads: 'readIndex',
    preVote: true,
    pipelining: true,
  } as const;
  openDefaultRun({ servers: 9, raft }, 400);
  const order = { operation: { kind: 'set', key: 'x', value: 3 }, server: 1 } as const;
  applyActions({ do: 'cut', from: 1, to: 2 }, { do: 'crash', server: 4 }, { do: 'fireTimer', server: 3, timer: 0 });
  for (let index = 0; index < 30; index++) applyActions({ do: 'tell', address: 101, order });
  for (const atMs of [401, 420, 700]) {
    seekToMs(atMs);
    expectShortAndComplete();
  }
});

it('keeps those limits for the processes of every small protocol', async () => {
  for (const { id } of LIBRARY) {
    if ((await openSceneAt(id)).lesson === undefined) continue;
    goToNextStop(2);
    expectShortAndComplete();
  }
});

const MORE = { kind: 'actions', menu: 'improvise' } as const;
const listIds = (target: MenuTarget, inTopBar = IN_TOP_BAR) =>
  collectIds(buildMenuEntries(target, context(), { inTopBar }));

it('has no command in both More and Menu', () => {
  openDefaultRun({}, 500);
  const ids = ([MORE, { kind: 'page' }] as const).flatMap((target) => listIds(target));
  expect(ids).toEqual([...new Set(ids)]);
  expect(listIds(MORE)).toContain('settings');
});

it('has the tools and the scenes in Menu, and drops entries only on a phone', () => {
  openDefaultRun({}, 500);
  expect(listIds({ kind: 'page' })).toEqual(expect.arrayContaining(['scenes', 'editCode', 'searchPage', 'manual']));

  resizeViewport({ ...app().viewport, screen: 'phone' });
  expect(listIds({ kind: 'page' })).toContain('editCode');
  expect(listIds({ kind: 'page' })).not.toContain('manual');
});

it('keeps the released keys of More, and offers its commands on the background too', () => {
  openDefaultRun({}, 500);
  const keys = listCommands(MORE, context()).flatMap((command) => command.keys?.map((key) => [key, command.id]) ?? []);
  expect(Object.fromEntries(keys)).toEqual({
    F: 'randomFaults',
    V: 'splitVote',
    R: 'restartAll',
    S: 'snapshot',
    A: 'newServer',
    X: 'removeServer',
    L: 'messyLogs',
    3: 'cluster.3',
    5: 'cluster.5',
    7: 'cluster.7',
  });
  expect(listIds({ kind: 'cluster' })).toEqual(expect.arrayContaining(listIds(MORE)));
});

it('has in Menu what has no button on the screen', async () => {
  const listStandIns = () =>
    listIds({ kind: 'page' }).filter((id) => ['improvise', 'settings', 'newCluster'].includes(id));
  openDefaultRun({}, 500);
  expect(listStandIns()).toEqual([]);

  for (const screen of ['phone', 'sideways'] as const) {
    resizeViewport({ ...app().viewport, screen });
    expect(listStandIns()).toEqual(['improvise']);
  }

  resizeViewport({ ...app().viewport, screen: 'laptop' });
  openRoute('experiment');
  expect(listStandIns()).toEqual(['settings']);

  await openSceneAt('bully');
  expect(listStandIns()).toEqual(['newCluster']);
});

it('replaces a command with its opposite in the same position', () => {
  openDefaultRun({}, 300);
  const server = { kind: 'server', id: 3 } as const;
  const link = { kind: 'link', from: 1, to: 3 } as const;
  expect(labels(server)).toEqual([menus.crash, menus.pause, menus.cutOff, menus.timeOut, makeLeader, menus.more]);
  expect(labels(link)).toEqual([menus.cutBoth, menus.groups.oneWay, menus.editLink, menus.more]);
  applyActions({ do: 'crash', server: 3 }, { do: 'partition', groups: [[3], [1, 2, 4, 5]] });
  expect(labels(server)).toEqual([menus.restart, menus.pause, menus.healServer, menus.timeOut, makeLeader, menus.more]);
  expect(labels(link).slice(0, 2)).toEqual([menus.healBoth, menus.healAll]);
});

it.each(['off', 'single'] as const)(
  'adds a server from the background menu, with membership changes %s',
  (membership) => {
    openDefaultRun({ raft: { membership } }, 300);
    const add = small({ kind: 'cluster' })[2];
    if (add !== undefined && 'run' in add) add.run();
    expect(listServerAddresses(world())).toHaveLength(6);
    expect([app().cursor.atUs, app().scenario.raft?.membership]).toEqual([
      300_000,
      membership === 'off' ? 'joint' : 'single',
    ]);
  },
);

it('lists only what can be done in front of a class', () => {
  openDefaultRun({}, 300);
  applyActions({ do: 'crash', server: 3 });
  enterViewMode('presentation');
  expect(labels({ kind: 'server', id: 3 })).toEqual([menus.restart, menus.cutOff, menus.more]);
  expect(buildMenuEntries(MORE, context()).filter((entry) => 'run' in entry && entry.reasonIfNot !== null)).toEqual([]);
});
