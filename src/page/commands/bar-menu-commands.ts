import type { ClusterHost } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { listRemovedServers } from '#timeline/removed-servers.ts';
import { type CommandContext, createCommand, type UiCommand, withOptions } from '../store/command.ts';
import { currentTimeline } from '../store/selectors.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { clearCommandDraft } from '../store/view/view-actions.ts';
import type { ActionMenuName } from '../store/view/view-types.ts';
import { createActionCommand } from './action-command.ts';
import { createCrashOrRestart, createPartitionCommand, findSelectedServer, listServers } from './bar-commands.ts';
import {
  createSendCommand,
  listLeaders,
  parseTypedOperation,
  pickLeader,
  suggestOperation,
} from './client-commands.ts';
import { canOthersElect, chooseMinority } from './partition-groups.ts';
import { createSnapshotCommand, listServerCommands } from './server-commands.ts';
import { listServerAddresses } from './topology.ts';

const BURST_SIZE = 5;

export function listActionMenuCommands(
  menu: Exclude<ActionMenuName, 'improvise'>,
  context: CommandContext,
): readonly UiCommand[] {
  return { send: sendCommands, crash: serverCommands, partition: partitionCommands, snapshot: snapshotCommands }[menu](
    context,
  );
}

function sendCommands(context: CommandContext): readonly UiCommand[] {
  const { world, store, name } = context;
  const text = context.texts.actionBar;
  const leader = pickLeader(world, store.selection);
  const leaders = listLeaders(world);
  const written = store.commandDraft;
  const typed = written === null ? null : parseTypedOperation(written, context.texts);

  /** Sends the typed command `count` times or, if nothing is typed, that many suggestions. */
  const sendField = (id: string, label: string, server: Address | null, count: number): UiCommand => {
    const operations = Array.from({ length: count }, (_, offset) =>
      typed?.ok === true ? typed.value : suggestOperation(world, store.scenario.script, offset),
    );
    const command = createSendCommand(context, id, label, server, operations);
    const run = (): void => {
      if (typed?.ok === false) return store.setNotice({ kind: 'problem', text: typed.error });
      command.run();
      clearCommandDraft();
    };
    return { ...command, run };
  };

  const read = createSendCommand(context, 'read', text.read('x'), leader, [{ kind: 'get', key: 'x' }]);
  const choose = (): void =>
    openDialog({ kind: 'command', client: null, server: leader, ...(written !== null && { written }) });
  const rivalLeaders = leaders.length > 1 ? leaders : [];

  return [
    ...rivalLeaders.map((server) => sendField(`send.${server}`, text.sendTo(name(server)), server, 1)),
    read,
    sendField('burst', text.burst(BURST_SIZE), leader, BURST_SIZE),
    createCommand('sendCommand', text.chooseTarget, choose, { reasonIfNot: read.reasonIfNot }),
  ];
}

/** Crash or restart for every server, followed by freezing and timing out. */
function serverCommands(context: CommandContext): readonly UiCommand[] {
  const { name, texts } = context;
  const servers = listServers(context);

  const describeState = ({ address, up, paused, state }: ClusterHost): string | null => {
    if (listRemovedServers(context.world).includes(address)) return texts.marks.outside;
    if (!up) return texts.common.down;
    if (paused) return texts.common.paused;
    return state.kind === 'server' ? texts.common.roles[state.raft.role] : null;
  };

  const crashes = servers.map((host) => {
    const command = createCrashOrRestart(host, context);
    const state = describeState(host);
    return state === null ? command : { ...command, label: texts.actionBar.withState(command.label, state) };
  });

  const forEachServer = (ids: readonly string[]): UiCommand[] =>
    servers.flatMap((host) =>
      pickServerCommands(host, context, ids).map((command) => ({
        ...command,
        id: `${command.id}.${host.address}`,
        label: name(host.address) + texts.common.signs.colon + command.label,
      })),
    );

  return [
    ...crashes,
    ...withOptions({ group: 'freezing' }, forEachServer(['pause', 'resume'])),
    ...withOptions({ group: 'timeouts' }, forEachServer(['timeOut'])),
  ];
}

function snapshotCommands(context: CommandContext): readonly UiCommand[] {
  return listServers(context).map((host) => ({
    ...createSnapshotCommand(host, context),
    id: `snapshot.${host.address}`,
    label: context.texts.actionBar.improvise.snapshot(context.name(host.address)),
  }));
}

function partitionCommands(context: CommandContext): readonly UiCommand[] {
  const { world, name } = context;
  const text = context.texts.actionBar;
  const servers = listServerAddresses(world);
  const leader = pickLeader(world, null);
  const selected = findSelectedServer(context)?.address;
  const first = leader ?? selected ?? servers[0] ?? 0;

  const isolate = (server: Address): UiCommand[] =>
    listServers(context)
      .filter(({ address }) => address === server)
      .flatMap((host) => pickServerCommands(host, context, ['cutOff']))
      .map((command) => ({
        ...command,
        id: `isolate.${server}`,
        label: (server === leader ? text.isolateLeader : text.isolate)(name(server)),
      }));

  const view = new ClusterView(currentTimeline(context.store).spec, world);
  const minority = chooseMinority(view, first);
  const groups = [minority.toSorted((a, b) => a - b), servers.filter((server) => !minority.includes(server))];
  const splitLabel = (leader === null ? text.split : text.minority)(minority.map(name));
  const split = createActionCommand(context, 'minority', splitLabel, [{ do: 'partition', groups }], {
    reasonIfNot: canOthersElect(view, minority) ? null : text.othersLackMajority,
  });

  const commands = isolate(first);
  if (minority.length > 1) commands.push(split);
  if (selected !== undefined && selected !== first) commands.push(...isolate(selected));
  const description = matchMedia('(pointer: coarse)').matches ? text.dragHint : text.drawHint;
  commands.push({ ...createPartitionCommand(context), label: text.custom, description });
  return commands;
}

/** Returns the commands with these ids from a server's own menu. */
function pickServerCommands(host: ClusterHost, context: CommandContext, ids: readonly string[]): UiCommand[] {
  const commands = listServerCommands(host, context).filter(({ id }) => ids.includes(id));
  return commands.map(({ id, label, run, reasonIfNot }) => createCommand(id, label, run, { reasonIfNot }));
}
