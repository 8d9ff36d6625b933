import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { ClusterHost, World } from '#engine/cluster/types.ts';
import { type Address, isClient } from '#engine/simulation/types.ts';
import type { Operation } from '#raft/command.ts';
import { listRemovedServers } from '#timeline/removed-servers.ts';
import { getHiddenValues } from '../scene/focus.ts';
import { getDisplayedQuestion } from '../scene/quiz.ts';
import type { CommandContext, UiCommand } from '../store/command.ts';
import { currentTimeline } from '../store/selectors.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { createActionCommand, findActionRefusal } from './action-command.ts';
import { createSendCommand, listLeaders, pickLeader } from './client-commands.ts';

/** The commands of the action bar's buttons. Those of its menus load later, from bar-menu-commands.ts. */

export function listServers({ world }: CommandContext): ClusterHost[] {
  return world.hosts.filter(({ address }) => !isClient(address));
}

/**
 * Returns the crashed servers, without those that were shut down and removed. Those have not crashed, and nothing
 * offers to restart them.
 */
export function listCrashedMembers(world: World): ClusterHost[] {
  return world.hosts.filter(({ address, up }) => !up && !listRemovedServers(world).includes(address));
}

export function findSelectedServer(context: CommandContext): ClusterHost | undefined {
  const { selection } = context.store;
  return listServers(context).find(({ address }) => selection?.kind === 'server' && selection.id === address);
}

/** Returns crash or restart, and pause or resume. */
export function listProcessCommands(host: ClusterHost, context: CommandContext): readonly [UiCommand, UiCommand] {
  const create = (what: 'crash' | 'restart' | 'pause' | 'resume', reason: string | null = null): UiCommand =>
    createActionCommand(context, what, context.texts.menus[what], [{ do: what, server: host.address }], {
      reasonIfNot: reason,
    });
  return [
    create(host.up ? 'crash' : 'restart'),
    host.paused ? create('resume') : create('pause', host.up ? null : context.why.down),
  ];
}

/** A server's command to crash or restart it, with the server's name in its label. */
export function createCrashOrRestart(host: ClusterHost, context: CommandContext): UiCommand {
  const [command] = listProcessCommands(host, context);
  const label = context.texts.actionBar[host.up ? 'crash' : 'restart'](context.name(host.address));
  return { ...command, id: `${command.id}.${host.address}`, label };
}

/** Sends the operation to the leader. The short label names the operation, for bars without a command field. */
export function getSendCommand(context: CommandContext, operation: Operation, isShort: boolean): UiCommand {
  const { world, store, name } = context;
  const text = context.texts.actionBar;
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

/**
 * Returns the server that gets a command while there is no leader. Null lets the client pick one at random, which it
 * may do only while none has crashed.
 */
function findFallbackServer(context: CommandContext): Address | null {
  const servers = listServers(context);
  if (servers.every(({ up }) => up)) return null;
  return servers.find(({ up }) => up)?.address ?? null;
}

/** Crashes the selected server, else the leader. Null if there is neither, so that the user has to choose. */
export function getCrashCommand(context: CommandContext): UiCommand | null {
  const selected = findSelectedServer(context);
  // The leader's name would give away a question that is answered by choosing servers, or that hides the roles.
  const question = getDisplayedQuestion(context.store);
  const asksForServers =
    question?.stage === 'asked' && question.json.tap !== undefined && 'servers' in question.json.tap;
  const hidesRoles = getHiddenValues(context.store).role.length > 0;
  const leader = asksForServers || hidesRoles ? null : pickLeader(context.world, null);
  const host = selected?.up === true ? selected : listServers(context).find(({ address }) => address === leader);
  return host === undefined ? null : createCrashOrRestart(host, context);
}

/** Restarts the selected server if it has crashed, else the first crashed member. Disabled if all are running. */
export function getRestartCommand(context: CommandContext): UiCommand {
  const selected = findSelectedServer(context);
  const host = selected?.up === false ? selected : listCrashedMembers(context.world)[0];
  if (host !== undefined) return createCrashOrRestart(host, context);
  return context.item('restart', () => undefined, { reasonIfNot: context.texts.actionBar.noneCrashed });
}

export function createHealAllCommand(context: CommandContext): UiCommand {
  const reasonIfNot = context.world.links.some(({ cut }) => cut) ? null : context.why.notCut;
  return createActionCommand(context, 'healAll', context.texts.menus.healAll, [{ do: 'healAll' }], { reasonIfNot });
}

export function createPartitionCommand(context: CommandContext): UiCommand {
  const refusal = findActionRefusal(context, [{ do: 'partition', groups: [] }]);
  const reasonIfNot = listServers(context).length < 2 ? context.why.alone : refusal;
  return context.item('partition', () => openDialog({ kind: 'partition' }), { reasonIfNot });
}
