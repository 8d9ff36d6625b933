import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { encodeWorld } from '#engine/cluster/encode.ts';
import type { FactType } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { listCommands } from '#page/commands/commands.ts';
import { copyStateToClipboard } from '#page/commands/page-commands.ts';
import { describeMenuTarget } from '#page/menus/target-name.ts';
import type { UiCommand } from '#page/store/command.ts';
import { createCommandContext, isEnabled } from '#page/store/command.ts';
import { appStore } from '#page/store/store.ts';
import type { MenuTarget } from '#page/store/view/view-types.ts';
import { en } from '#texts/en/index.ts';
import { ANY, exactly } from '../../text-patterns.ts';
import { app, applyActions, factTypesAtCursor, openDefaultRun, seekStep, seekToMs, timeline, world } from '../page.tsx';

/** The time at which leader S1 has just sent heartbeats that are still in flight. */
const HEARTBEATS_MS = 286;

const commands = (target: MenuTarget): readonly UiCommand[] =>
  listCommands(target, createCommandContext(world(), app()));
const idsOf = (target: MenuTarget): string[] => commands(target).map(({ id }) => id);
const find = (target: MenuTarget, id: string): UiCommand => {
  const found = commands(target).find((command) => command.id === id);
  if (found === undefined) throw new Error(`there is no ${id} in ${idsOf(target).join()}`);
  return found;
};

function messageTarget(): MenuTarget {
  const [first] = messagesInFlight(world());
  if (first === undefined) throw new Error('no message is on its way');
  const { from, to, ordinal, copy } = first;
  return { kind: 'message', ref: { from, to, ordinal, copy } };
}

beforeEach(() => openDefaultRun({}, HEARTBEATS_MS));

describe('server commands', () => {
  const server: MenuTarget = { kind: 'server', id: 2 };
  const outcomes: readonly (readonly [id: string, fact: FactType])[] = [
    ['crash', 'Crashed'],
    ['pause', 'Paused'],
    ['wipe', 'DiskWiped'],
    ['timeOut', 'TimerFired'],
    ['freeze', 'TimerFrozen'],
    ['cutOff', 'Partitioned'],
    ['clockFast', 'ClockSet'],
    ['clockSlow', 'ClockSet'],
    ['cutIncoming', 'LinkCut'],
    ['cutOutgoing', 'LinkCut'],
  ];
  it.each(outcomes)('%s takes effect', (id, fact) => {
    find(server, id).run();
    expect(factTypesAtCursor()).toContain(fact);
  });

  it('is undone by its opposite, which replaces it in the menu', () => {
    find(server, 'crash').run();
    find(server, 'restart').run();
    expect(factTypesAtCursor()).toContain('Restarted');
    find(server, 'pause').run();
    find(server, 'resume').run();
    expect(factTypesAtCursor()).toContain('Resumed');
    find(server, 'freeze').run();
    find(server, 'unfreeze').run();
    expect(factTypesAtCursor()).toContain('TimerUnfrozen');
    find(server, 'clockFast').run();
    find(server, 'clockTrue').run();
    expect(factTypesAtCursor()).toContain('ClockSet');
    find(server, 'cutIncoming').run();
    find(server, 'healServer').run();
    expect(world().links.some((link) => link.cut)).toBe(false);
  });

  it('gives the reason when it is disabled', () => {
    find(server, 'crash').run();
    expect(find(server, 'timeOut')).toMatchObject({ reasonIfNot: en.menus.why.down });
    expect(find(server, 'healServer')).toMatchObject({ reasonIfNot: en.menus.why.notCut });
  });

  it('cuts off a server without healing what is cut elsewhere', () => {
    find({ kind: 'link', from: 4, to: 5 }, 'cutBoth').run();
    find(server, 'cutOff').run();
    expect(isEnabled(find({ kind: 'link', from: 4, to: 5 }, 'cutBoth'))).toBe(false);
    expect(isEnabled(find(server, 'cutOff'))).toBe(false);
  });

  it('makes the leader send a heartbeat instead of timing out', () => {
    expect(find({ kind: 'server', id: 1 }, 'timeOut').label).toBe(en.menus.heartbeatNow);
    find({ kind: 'server', id: 1 }, 'timeOut').run();
    expect(factTypesAtCursor()).toContain('MessageSent');
  });
});

describe('leadership transfer', () => {
  const target: MenuTarget = { kind: 'server', id: 3 };

  beforeEach(() => openDefaultRun({ raft: { leadershipTransfer: true } }, HEARTBEATS_MS));

  it('is offered on the target server, and names the leader that it asks', () => {
    expect(find(target, 'takeOver')).toMatchObject({ label: en.menus.takeOverFrom('S1'), reasonIfNot: null });
    find(target, 'takeOver').run();
    expect(factTypesAtCursor()).toContain('TransferStarted');
    expect(find(target, 'takeOver').reasonIfNot).toBe(en.menus.why.takesOverAlready);
    expect(isEnabled(find({ kind: 'server', id: 2 }, 'takeOver'))).toBe(true);
  });

  it('can be aborted on the leader', () => {
    const leader: MenuTarget = { kind: 'server', id: 1 };
    expect(idsOf(leader)).not.toContain('keepLeading');
    find(target, 'takeOver').run();
    expect(find(leader, 'keepLeading').label).toBe(en.menus.keepLeading('S3'));
    find(leader, 'keepLeading').run();
    expect(factTypesAtCursor()).toContain('TransferAborted');
  });

  it('needs a responsive leader', () => {
    find({ kind: 'server', id: 1 }, 'pause').run();
    expect(find(target, 'takeOver').reasonIfNot).toBe(en.menus.why.leaderPaused);
    find({ kind: 'server', id: 1 }, 'crash').run();
    expect(find(target, 'takeOver').reasonIfNot).toBe(en.menus.why.noLeader);
  });

  it('is not offered unless it is enabled', () => {
    openDefaultRun({}, HEARTBEATS_MS);
    expect(idsOf(target)).not.toContain('takeOver');
  });
});

describe('link commands', () => {
  const link: MenuTarget = { kind: 'link', from: 1, to: 3 };

  it('cuts one direction, then the other, then heals both', () => {
    expect(find(link, 'cutThere').label).toBe(en.menus.cutOneWay('S1', 'S3'));
    find(link, 'cutThere').run();
    expect(isEnabled(find(link, 'cutThere'))).toBe(false);
    expect(isEnabled(find(link, 'cutBack'))).toBe(true);
    find(link, 'cutBoth').run();
    expect(isEnabled(find(link, 'cutBoth'))).toBe(false);
    find(link, 'healBoth').run();
    expect(isEnabled(find(link, 'healBoth'))).toBe(false);
  });
});

describe('message commands', () => {
  const outcomes: readonly (readonly [id: string, fact: FactType])[] = [
    ['drop', 'MessageLost'],
    ['hold', 'MessageHeld'],
    ['deliver', 'MessageReceived'],
    ['duplicate', 'MessageDuplicated'],
  ];
  it.each(outcomes)('%s takes effect', (id, fact) => {
    const message = messageTarget();
    expect(describeMenuTarget(message, createCommandContext(world(), app()))).toMatch(
      exactly(en.menus.message(en.nouns.heartbeat, 'S1', ANY)),
    );
    find(message, id).run();
    expect(factTypesAtCursor()).toContain(fact);
  });

  it('releases a held message', () => {
    const message = messageTarget();
    find(message, 'hold').run();
    find(message, 'release').run();
    expect(factTypesAtCursor()).toContain('MessageReleased');
  });

  it('are unavailable once the message has arrived', () => {
    const message = messageTarget();
    find(message, 'deliver').run();
    for (const command of commands(message).filter(({ id }) => id !== 'details'))
      expect(command.reasonIfNot).toBe(en.menus.why.arrived);
  });
});

describe('entry and cluster commands', () => {
  it('finds the first event of an entry', () => {
    const order = { operation: { kind: 'set', key: 'x', value: 3 }, server: 1 } as const;
    applyActions({ do: 'tell', address: 101, order });
    seekToMs(500);
    find({ kind: 'entry', index: 1, term: 1 }, 'firstEvent').run();
    while (app().progress !== null) appStore.playhead.frame(0);
    expect(factTypesAtCursor()).toContain('EntriesAppended');
    const { hosts } = world();
    const holders = hosts.filter(({ state }) => state.kind === 'server' && state.raft.log.lastIndex === 1);
    expect(holders.map((host) => host.address)).toEqual([1]);
  });

  it('undoes, redoes and restarts', () => {
    find({ kind: 'server', id: 2 }, 'crash').run();
    find({ kind: 'cluster' }, 'undo').run();
    expect(world().hosts[1]?.up).toBe(true);
    find({ kind: 'cluster' }, 'redo').run();
    expect(world().hosts[1]?.up).toBe(false);
    find({ kind: 'cluster' }, 'startAgain').run();
    expect(app().cursor.step).toBe(0);
  });
});

describe('a link', () => {
  it('can be shown from its menu, so that the palette reaches it by keyboard', () => {
    const target: MenuTarget = { kind: 'link', from: 1, to: 3 };
    find(target, 'details').run();
    expect(app().selection).toEqual(target);
  });
});

describe('reading at a server', () => {
  const target: MenuTarget = { kind: 'server', id: 3 };

  it.each(['log', 'readIndex', 'local'])('reads by %s, whatever the cluster’s setting is', (read) => {
    openDefaultRun({ raft: { reads: read === 'log' ? 'local' : 'log' } });
    find(target, `read.${read}`).run();
    expect(timeline().spec.actions.at(-1)?.action).toMatchObject({
      order: { operation: { kind: 'get', key: 'x' }, server: 3, read },
    });
  });

  it('offers a lease only where leaders keep one, and needs a client', () => {
    expect(idsOf(target)).not.toContain('read.lease');
    openDefaultRun({ clients: 0, actions: [], raft: { reads: 'lease' } });
    expect(find(target, 'read.lease')).toMatchObject({ reasonIfNot: en.menus.why.noClient });
  });
});

describe('copying the state', () => {
  const copy = (): Promise<void> => copyStateToClipboard(createCommandContext(world(), app()));

  beforeEach(() => {
    openDefaultRun();
    seekStep(40);
  });

  afterEach(() => {
    vi.unstubAllGlobals();
  });

  it('copies the displayed state in the encoding used for its hash', async () => {
    const writeText = vi.fn((_: string) => Promise.resolve());
    vi.stubGlobal('navigator', { clipboard: { writeText } });
    await copy();
    const copied = writeText.mock.calls[0]?.[0] ?? '';
    expect(JSON.parse(copied)).toEqual(JSON.parse(JSON.stringify(encodeWorld(world()))));
    expect(app().notice?.text).toBe(en.menus.stateCopied(40));
  });

  it('reports when the browser denies clipboard access', async () => {
    vi.stubGlobal('navigator', { clipboard: { writeText: () => Promise.reject(new Error('no')) } });
    await copy();
    expect(app().notice?.kind).toBe('problem');
  });
});
