import type { Page } from '@playwright/test';
import type { FactType } from '#engine/cluster/types.ts';
import type { Scenario } from '#scenario/types.ts';
import { en } from '../english.ts';
import type { InputMethod, InputMethodName } from './input-methods.ts';
import { defaultScenarioWith, LEADER_ELECTED_MS } from './moments.ts';
import { linkTarget, locateTarget, type MenuSubject, messageTarget, serverTarget } from './targets.ts';

/** An event that must occur, with some of its fields in the trace format. */
interface ExpectedEvent {
  readonly type: FactType;
  readonly [field: string]: unknown;
}

/** One user action on the cluster, and the events that it must cause. */
export interface UserActionCase {
  readonly name: string;
  readonly thing: MenuSubject;
  /** The menu item to choose. */
  readonly item: string;
  /** Fills in the dialog that the item opens. */
  readonly fill?: (input: InputMethod, page: Page) => Promise<void>;
  readonly expect: readonly ExpectedEvent[];
  /** Overrides for the input methods that perform the action differently, or that alone can perform it. */
  readonly by?: { readonly [H in InputMethodName]?: (input: InputMethod, page: Page) => Promise<void> };
}

/** Actions performed in sequence, each in the state left by the previous one. */
export interface UserActionSequence {
  readonly about: string;
  readonly inputMethod: InputMethodName;
  readonly scenario: Scenario;
  readonly atMs: number;
  readonly actions: readonly UserActionCase[];
}

const { menus, dialogs } = en;

function field(page: Page, name: string) {
  return page.getByRole('dialog').getByLabel(name, { exact: true });
}

function button(page: Page, name: string) {
  return page.getByRole('dialog').getByRole('button', { name, exact: true });
}

function actionCase(name: string, thing: MenuSubject, item: string, ...expected: ExpectedEvent[]): UserActionCase {
  return { name, thing, item, expect: expected };
}

/** Types a command into the command dialog and sends it. */
const command = (text: string) => async (input: InputMethod, page: Page) => {
  await input.write(field(page, dialogs.command.text), text);
  await input.press(button(page, dialogs.command.send));
};

const s3 = serverTarget(3);
const others = ['S1', 'S2', 'S4', 'S5'];
const electionTimer = { server: 'S3', timer: 'election' } as const;
const firedByHand = { type: 'TimerFired', byHand: true } as const;

/** S3 is a follower; S1 leads. */
const onServers: UserActionSequence = {
  about: 'servers',
  inputMethod: 'pointer',
  scenario: defaultScenarioWith(),
  atMs: LEADER_ELECTED_MS,
  actions: [
    actionCase('crash', s3, menus.crash, { type: 'Crashed', server: 'S3' }),
    actionCase('restart', s3, menus.restart, { type: 'Restarted', server: 'S3' }),
    actionCase('pause', s3, menus.pause, { type: 'Paused', server: 'S3' }),
    actionCase('resume', s3, menus.resume, { type: 'Resumed', server: 'S3' }),
    actionCase('freeze its timer', s3, menus.freeze, { type: 'TimerFrozen', ...electionTimer }),
    actionCase('let its timer run', s3, menus.unfreeze, { type: 'TimerUnfrozen', ...electionTimer }),
    actionCase('send heartbeats now', serverTarget(1), menus.heartbeatNow, {
      ...firedByHand,
      server: 'S1',
      timer: 'heartbeat',
    }),
    actionCase(
      'time out now',
      s3,
      menus.timeOut,
      { ...firedByHand, ...electionTimer },
      { type: 'RoleChanged', server: 'S3' },
    ),
    {
      ...actionCase(
        'submit a command',
        serverTarget(1),
        menus.sendCommand,
        { type: 'OrderGiven', server: 'C1', order: { command: 'set colour 3', server: 'S1' } },
        { type: 'OperationStarted', server: 'C1' },
      ),
      fill: command('set colour 3'),
    },
    actionCase('cut off', s3, menus.cutOff, { type: 'Partitioned', groups: [['S3'], others] }),
    actionCase(
      'heal its links',
      s3,
      menus.healServer,
      ...others.flatMap((other) => bothWays('LinkHealed', 'S3', other)),
    ),
    actionCase(
      'cut off one way: it receives nothing',
      s3,
      menus.cutIncoming,
      ...others.map((from): ExpectedEvent => ({ type: 'LinkCut', from, to: 'S3' })),
    ),
    actionCase(
      'cut off one way: nobody receives its messages',
      s3,
      menus.cutOutgoing,
      ...others.map((to): ExpectedEvent => ({ type: 'LinkCut', from: 'S3', to })),
    ),
    actionCase('wipe its disk', s3, `${menus.wipe} ${menus.unsafe}`, { type: 'DiskWiped', server: 'S3' }),
  ],
};

function bothWays(type: FactType, a: string, b: string): ExpectedEvent[] {
  return [
    { type, from: a, to: b },
    { type, from: b, to: a },
  ];
}

const s3ToS4 = { from: 'S3', to: 'S4' } as const;
const worse = { latencyMs: [20, 35.5], lossPercent: 12.5, duplicatePercent: 3, cut: true };

/** Uses a link between two followers, where no message covers it. */
const onLinks: UserActionSequence = {
  about: 'links',
  inputMethod: 'touch',
  scenario: defaultScenarioWith(),
  atMs: LEADER_ELECTED_MS,
  actions: [
    actionCase('cut one direction', linkTarget(3, 4), menus.cutOneWay('S3', 'S4'), { type: 'LinkCut', ...s3ToS4 }),
    actionCase('cut the other direction', linkTarget(3, 4), menus.cutOneWay('S4', 'S3'), {
      type: 'LinkCut',
      from: 'S4',
      to: 'S3',
    }),
    actionCase('heal both', linkTarget(3, 4), menus.healBoth, ...bothWays('LinkHealed', 'S3', 'S4')),
    actionCase('cut both', linkTarget(3, 4), menus.cutBoth, ...bothWays('LinkCut', 'S3', 'S4')),
    {
      ...actionCase('change one direction', linkTarget(3, 4), menus.editLink, {
        type: 'LinkChanged',
        ...s3ToS4,
        link: worse,
      }),
      fill: async (input, page) => {
        const side = page.getByRole('group', { name: dialogs.link.direction('S3', 'S4'), exact: true });
        const { settings, link: labels } = dialogs;
        await input.write(side.getByLabel(settings.low(settings.latency), { exact: true }), '20');
        await input.write(side.getByLabel(settings.high(settings.latency), { exact: true }), '35.5');
        await input.write(side.getByLabel(labels.loss, { exact: true }), '12.5');
        await input.write(side.getByLabel(labels.duplicates, { exact: true }), '3');
        await input.press(button(page, labels.apply));
      },
    },
  ],
};

/** S1's heartbeats are halfway to their receivers. */
const onMessages: UserActionSequence = {
  about: 'messages',
  inputMethod: 'touch',
  scenario: defaultScenarioWith(),
  atMs: LEADER_ELECTED_MS,
  actions: [
    actionCase('drop', messageTarget(1, 2), menus.drop, { type: 'MessageLost', reason: 'dropped' }),
    actionCase('hold', messageTarget(1, 3), menus.hold, { type: 'MessageHeld' }),
    actionCase('release', messageTarget(1, 3), menus.release, { type: 'MessageReleased' }),
    {
      ...actionCase('delay', messageTarget(1, 4), menus.delay, { type: 'MessageDelayed', byUs: 40_500 }),
      fill: async (input, page) => {
        await input.write(field(page, dialogs.delay.by), '40.5');
        await input.press(button(page, dialogs.delay.apply));
      },
    },
    actionCase('duplicate', messageTarget(1, 5), menus.duplicate, { type: 'MessageDuplicated' }),
    actionCase('deliver now', messageTarget(1, 3), menus.deliver, {
      type: 'MessageReceived',
      server: 'S3',
      byHand: true,
    }),
  ],
};

/** Drags S5 to the top left corner of the drawing, away from all other servers. */
async function dragAway(input: InputMethod, page: Page): Promise<void> {
  const box = await page.locator('.cluster-drawing').boundingBox();
  if (box === null) throw new Error('the ring is not on the screen');
  await input.drag(serverTarget(5), { x: box.x + 30, y: box.y + 30 });
}

/** Drags S5 back onto S4. */
async function dragBack(input: InputMethod, page: Page): Promise<void> {
  const box = await locateTarget(page, serverTarget(4)).boundingBox();
  if (box === null) throw new Error('S4 is not on the screen');
  await input.drag(serverTarget(5), { x: box.x + box.width / 2, y: box.y + box.height / 2 });
}

const toPalette = (query: string) => async (_: InputMethod, page: Page) => {
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(query);
  await page.keyboard.press('Enter');
};

const halves = [
  ['S1', 'S2'],
  ['S3', 'S4', 'S5'],
];

const onCluster: UserActionSequence = {
  about: 'the cluster',
  inputMethod: 'keys',
  scenario: defaultScenarioWith(),
  atMs: LEADER_ELECTED_MS,
  actions: [
    {
      ...actionCase('partition by dragging a server', 'cluster', menus.partition, { type: 'Partitioned' }),
      by: { pointer: dragAway, touch: dragAway, keys: toPalette('S5: cut off') },
    },
    {
      ...actionCase('join by dragging it back', 'cluster', menus.partition, { type: 'NetworkHealed' }),
      by: { pointer: dragBack, touch: dragBack, keys: toPalette('heal all') },
    },
    {
      ...actionCase('partition from the menu', 'cluster', menus.partition, { type: 'Partitioned', groups: halves }),
      fill: (input, page) => input.press(button(page, dialogs.partition.apply)),
    },
    actionCase('heal all', 'cluster', menus.healAll, { type: 'NetworkHealed' }),
    {
      ...actionCase('submit a command', 'cluster', menus.sendCommand, {
        type: 'OrderGiven',
        order: { command: 'get x' },
      }),
      fill: command('get x'),
    },
  ],
};

export const USER_ACTION_SEQUENCES: readonly UserActionSequence[] = [onServers, onLinks, onMessages, onCluster];
