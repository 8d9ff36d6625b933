import { formatCommandLabel } from '../../engine/cluster/command-text.ts';
import type { ClusterHost } from '../../engine/cluster/types.ts';
import { type Address, isClient } from '../../engine/simulation/types.ts';
import type { Operation } from '../../raft/command.ts';
import { getDisplayedQuestion } from '../scene/quiz.ts';
import { type CommandContext, createCommand, type UiCommand, withOptions } from '../store/command.ts';
import { openDialog } from '../store/open-dialog.ts';
import { currentTimeline } from '../store/store.ts';
import { clearCommandDraft } from '../store/view-actions.ts';
import type { ActionMenuName } from '../store/view-types.ts';
import { createActionCommand, findActionRefusal } from './action-command.ts';
import {
  createSendCommand,
  listLeaders,
  parseTypedOperation,
  pickLeader,
  suggestOperation,
} from './client-commands.ts';
import { listProcessCommands, listServerCommands } from './server-commands.ts';
import { listServerAddresses } from './topology.ts';

/** The commands of the action bar's buttons and menus. */

const BURST_SIZE = 5;

function listServers({ world }: CommandContext): ClusterHost[] {
  return world.hosts.filter(({ address }) => !isClient(address));
}

function findSelectedServer(context: CommandContext): ClusterHost | undefined {
  const { selection } = context.store;
  return listServers(context).find(({ address }) => selection?.kind === 'server' && selection.id === address);
}

/** Returns the commands with these ids from a server's own menu. */
function pickServerCommands(host: ClusterHost, context: CommandContext, ids: readonly string[]): UiCommand[] {
  const commands = listServerCommands(host, context).filter(({ id }) => ids.includes(id));
  return commands.map(({ id, label, run, reasonIfNot }) => createCommand(id, label, run, { reasonIfNot }));
}

/** A server's command to crash or restart it, with the server's name in its label. */
function createCrashOrRestart(host: ClusterHost, context: CommandContext): UiCommand {
  const [command] = listProcessCommands(host, context);
  const label = context.text.actionBar[host.up ? 'crash' : 'restart'](context.name(host.address));
  return { ...command, id: `${command.id}.${host.address}`, label };
}

/** Sends the operation to the leader. The short label names the operation, for bars without a command field. */
export function getSendCommand(context: CommandContext, operation: Operation, isShort: boolean): UiCommand {
  const { world, store, name } = context;
  const text = context.text.actionBar;
  const leader = pickLeader(world, store.selection);
  const written = formatCommandLabel({ kind: 'client', operation });
  const getLabel = (): string => {
    if (leader !== null && listLeaders(world).length > 1) return text.sendTo(name(leader));
    if (isShort) return text.sendShort(written);
    if (leader !== null) return text.send;
    return currentTimeline(store).spec.raft.clientRetries > 0 ? text.waitsForLeader : text.withoutLeader;
  };
  return createSendCommand(context, 'send', getLabel(), leader ?? findFallbackServer(context), [operation]);
}

/** Without a leader the client picks a server at random, which is null here. It must not pick one that has crashed. */
function findFallbackServer(context: CommandContext): Address | null {
  const servers = listServers(context);
  if (servers.every(({ up }) => up)) return null;
  return servers.find(({ up }) => up)?.address ?? null;
}

/** Crashes the selected server, else the leader. Null if there is neither, so that the user has to choose. */
export function getCrashCommand(context: CommandContext): UiCommand | null {
  const selected = findSelectedServer(context);
  // The leader's name would give away a question that is answered by choosing servers.
  const question = getDisplayedQuestion(context.store);
  const asksForServers =
    question?.stage === 'asked' && question.json.tap !== undefined && 'servers' in question.json.tap;
  const leader = asksForServers ? null : pickLeader(context.world, null);
  const host = selected?.up === true ? selected : listServers(context).find(({ address }) => address === leader);
  return host === undefined ? null : createCrashOrRestart(host, context);
}

/** Restarts the selected server if it has crashed, else the first crashed one. Disabled if all are running. */
export function getRestartCommand(context: CommandContext): UiCommand {
  const selected = findSelectedServer(context);
  const host = selected?.up === false ? selected : listServers(context).find(({ up }) => !up);
  if (host !== undefined) return createCrashOrRestart(host, context);
  return context.item('restart', () => undefined, { reasonIfNot: context.text.actionBar.noneCrashed });
}

export function createHealAllCommand(context: CommandContext): UiCommand {
  const reasonIfNot = context.world.links.some(({ cut }) => cut) ? null : context.why.notCut;
  return createActionCommand(context, 'healAll', context.text.menus.healAll, [{ do: 'healAll' }], { reasonIfNot });
}

export function createPartitionCommand(context: CommandContext): UiCommand {
  const refusal = findActionRefusal(context, [{ do: 'partition', groups: [] }]);
  const reasonIfNot = listServers(context).length < 2 ? context.why.alone : refusal;
  return context.item('partition', () => openDialog({ kind: 'partition' }), { reasonIfNot });
}

export function listActionMenuCommands(
  menu: Exclude<ActionMenuName, 'improvise'>,
  context: CommandContext,
): readonly UiCommand[] {
  return { send: sendCommands, crash: serverCommands, partition: partitionCommands }[menu](context);
}

function sendCommands(context: CommandContext): readonly UiCommand[] {
  const { world, store, name } = context;
  const text = context.text.actionBar;
  const leader = pickLeader(world, store.selection);
  const leaders = listLeaders(world);
  const written = store.commandDraft;
  const typed = written === null ? null : parseTypedOperation(written, context.text);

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
  const { name, text } = context;
  const servers = listServers(context);

  const describeState = ({ up, paused, state }: ClusterHost): string | null => {
    if (!up) return text.common.down;
    if (paused) return text.common.paused;
    return state.kind === 'server' ? text.common.roles[state.raft.role] : null;
  };

  const crashes = servers.map((host) => {
    const command = createCrashOrRestart(host, context);
    const state = describeState(host);
    return state === null ? command : { ...command, label: text.actionBar.withState(command.label, state) };
  });

  const forEachServer = (ids: readonly string[]): UiCommand[] =>
    servers.flatMap((host) =>
      pickServerCommands(host, context, ids).map((command) => ({
        ...command,
        id: `${command.id}.${host.address}`,
        label: name(host.address) + text.common.signs.colon + command.label,
      })),
    );

  return [
    ...crashes,
    ...withOptions({ group: 'freezing' }, forEachServer(['pause', 'resume'])),
    ...withOptions({ group: 'timeouts' }, forEachServer(['timeOut'])),
  ];
}

function partitionCommands(context: CommandContext): readonly UiCommand[] {
  const { world, name } = context;
  const text = context.text.actionBar;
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

  // The largest minority, made of neighbours on the ring.
  const start = servers.indexOf(first);
  const minority = [...servers.slice(start), ...servers].slice(0, Math.floor((servers.length - 1) / 2));
  const groups = [minority.toSorted((a, b) => a - b), servers.filter((server) => !minority.includes(server))];
  const splitLabel = (leader === null ? text.split : text.minority)(minority.map(name));
  const split = createActionCommand(context, 'minority', splitLabel, [{ do: 'partition', groups }]);

  const commands = isolate(first);
  if (minority.length > 1) commands.push(split);
  if (selected !== undefined && selected !== first) commands.push(...isolate(selected));
  commands.push({ ...createPartitionCommand(context), label: text.custom });
  return commands;
}
