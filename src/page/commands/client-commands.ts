import { weakMemoize } from '#base/memoize.ts';
import { fail, type Result } from '#base/result.ts';
import { isWaitingForReply } from '#engine/cluster/client.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState, listRaftStates } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import { COMMAND_FORMS, expandCommandLabel, MAX_WORD_LENGTH, parseOperation } from '#engine/cluster/parse-command.ts';
import type { ClusterAction, ClusterOrder, World } from '#engine/cluster/types.ts';
import { findUnconfirmedRequest } from '#engine/cluster/unconfirmed-request.ts';
import { listClients } from '#engine/safety/history.ts';
import type { Address } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Operation } from '#raft/command.ts';
import type { Log } from '#raft/log.ts';
import type { Scenario } from '#scenario/types.ts';
import type { Texts } from '#texts/texts.ts';
import type { CommandContext, UiCommand } from '../store/command.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import type { Selection } from '../store/view/view-types.ts';
import { createActionCommand } from './action-command.ts';

/** Returns the first client that waits for no reply or, if all are busy, the first client. */
export function pickClient(world: World): Address | null {
  const clients = listClients(world.hosts);
  return (clients.find(({ urgent }) => urgent === null) ?? clients[0])?.address ?? null;
}

/** Returns the running servers that consider themselves leader. After a partition there can be several. */
export function listLeaders({ hosts }: World): Address[] {
  return hosts.filter((host) => host.up && getRaftState(host)?.role === 'leader').map(({ address }) => address);
}

/** Returns the selected server if it leads, else the leader of the newest term. */
export function pickLeader(world: World, selection: Selection | null): Address | null {
  if (selection?.kind === 'server' && listLeaders(world).includes(selection.id)) return selection.id;
  return findCurrentLeader(world)?.host.address ?? null;
}

/** Parses a command that the user has typed. Besides the syntax of files, it reads `x=7` and `x+1`, as the picture writes them, and a verb in capitals. */
export function parseTypedOperation(text: string, { actionBar, betweenSentences }: Texts): Result<Operation, string> {
  if (text.trim() === '') return fail(actionBar.emptyCommand);

  const withVerb = expandCommandLabel(text.normalize('NFKC'));
  const parsed = parseOperation(withVerb.replace(/\w+/, (verb) => verb.toLowerCase()));
  if (parsed.ok) return parsed;

  const longest = Math.max(...text.split(/[\s=]+/).map((word) => word.length));
  if (longest > MAX_WORD_LENGTH) return fail(actionBar.wordTooLong(longest, MAX_WORD_LENGTH));
  return fail(actionBar.notACommand(text, `x=3, x+1, ${COMMAND_FORMS}`) + betweenSentences + actionBar.wordCharacters);
}

/** A suggestion differs from this many latest entries of each log, which is more than the table shows. */
const RECENT_ENTRIES = 48;

const listRecentLabels = weakMemoize((log: Log): string[] =>
  Array.from({ length: RECENT_ENTRIES }, (_, back) => log.entryAt(log.lastIndex - back)).flatMap((entry) =>
    entry?.command.kind === 'client' ? formatOperation(entry.command.operation) : [],
  ),
);

function formatOperation(operation: Operation): string {
  return formatCommandLabel({ kind: 'client', operation });
}

/** Returns the labels of the commands that are in a log or on their way to one. */
function collectUsedLabels(world: World): Set<string> {
  const stored = listRaftStates(world).flatMap(({ log }) => listRecentLabels(log));
  const requested = messagesInFlight(world).flatMap(({ message }) =>
    message.type === 'ClientRequest' ? formatOperation(message.operation) : [],
  );
  return new Set([...stored, ...requested]);
}

/** Suggests a write that is easy to follow: it differs from earlier suggestions, the script's writes and the logs. */
export function suggestOperation(world: World, script?: Scenario['script'], offset = 0): Operation {
  const sent = listClients(world.hosts).reduce((sum, { requestCount }) => sum + requestCount, 0);
  const written = Array.from(script?.text.matchAll(/\b[xy][ =]+(\d{1,6})\b/g) ?? [], ([, value]) => Number(value));
  const firstUnused = Math.max(-1, ...written) + 1;

  const used = collectUsedLabels(world);
  let toSkip = offset;
  for (let count = firstUnused + sent; ; count++) {
    const operation = { kind: 'set', key: count % 2 === 0 ? 'x' : 'y', value: Math.max(1, count) } as const;
    if (used.has(formatOperation(operation))) continue;
    if (toSkip === 0) return operation;
    toSkip--;
  }
}

/** Returns the key of the newest leader's last entry, which is the one that a stale read would miss. */
export function findLastWrittenKey(world: World): string | null {
  const log = findCurrentLeader(world)?.raft.log;
  const command = log?.entryAt(log.lastIndex)?.command;
  return command?.kind === 'client' && 'key' in command.operation ? command.operation.key : null;
}

/** Returns the actions with which a free client sends the operations. Empty if the cluster has no client. */
export function buildSendActions(
  world: World,
  server: Address | null,
  operations: readonly Operation[],
): ClusterAction[] {
  const address = pickClient(world);
  return address === null ? [] : operations.map((operation) => ({ do: 'tell', address, order: { operation, server } }));
}

/** Creates a command that sends the operations to a server, or to a random one if `server` is null. */
export function createSendCommand(
  context: CommandContext,
  id: string,
  label: string,
  server: Address | null,
  operations: readonly Operation[],
): UiCommand {
  const actions = buildSendActions(context.world, server, operations);
  const command = createActionCommand(context, id, label, actions, {
    reasonIfNot: actions.length === 0 ? context.why.noClient : null,
  });
  const run = (): void => {
    waitForEarlierRequests(pickClient(context.world), server);
    command.run();
  };
  return { ...command, run };
}

/**
 * In slow motion, clicks are microseconds apart, so random latency would shuffle them. This advances the run, by at most
 * the spread of the latency, until a new request cannot overtake the client's earlier ones.
 */
function waitForEarlierRequests(client: Address | null, server: Address | null): void {
  const cursor = appStore.playhead.settle();
  const state = appStore.getState();
  const world = currentTimeline(state).worldAt(cursor.step);
  const earlier = messagesInFlight(world).filter(({ from, to, held }) => from === client && to === server && !held);
  const findIndex = (address: Address | null): number => world.hosts.findIndex((host) => host.address === address);
  const link = world.links[findIndex(client) * world.hosts.length + findIndex(server)];
  if (link === undefined || earlier.length === 0 || cursor === state.insertionPoint) return;

  // A request that was delayed on purpose may be overtaken.
  const arrivals = earlier.map(({ sentAtUs, arriveAtUs }) => Math.min(arriveAtUs, sentAtUs + link.highUs));
  const safeUs = Math.max(...arrivals) - link.lowUs;
  if (safeUs <= cursor.atUs) return;
  state.seekTime(safeUs);
  if (state.playing) state.play();
}

/** Reads the last written key, in each mode. Lease reads are available only if they are the cluster's default. */
export function listReadCommands(context: CommandContext, client: Address | null, server: Address | null): UiCommand[] {
  const { world, store, texts, why } = context;
  const key = findLastWrittenKey(world) ?? 'x';
  const { reads: defaultMode = 'log' } = store.scenario.raft ?? {};
  const modes = ['log', defaultMode === 'lease' ? 'lease' : 'readIndex', 'local'] as const;

  return modes.map((read) => {
    const byDefault = { operation: { kind: 'get', key }, server } as const;
    const order = read === defaultMode ? byDefault : { ...byDefault, read };
    const actions: ClusterAction[] = client === null ? [] : [{ do: 'tell', address: client, order }];
    return createActionCommand(context, `read.${read}`, texts.menus.readBy[read](key), actions, {
      reasonIfNot: client === null ? why.noClient : null,
    });
  });
}

export function openAllRequests(): void {
  appStore.getState().pause();
  openDialog({ kind: 'requests' });
}

/** The commands of a client's card. */
export function listClientCommands(address: Address, context: CommandContext): readonly UiCommand[] {
  const { world, texts, item, why } = context;
  const client = listClients(world.hosts).find((other) => other.address === address);
  if (client === undefined) return [];

  const createOrderCommand = (id: 'timeOutClient' | 'retryRequest', order: ClusterOrder, reasonIfNot: string | null) =>
    createActionCommand(context, id, texts.menus[id], [{ do: 'tell', address, order }], {
      reasonIfNot,
      contextMenu: 'compact',
    });
  const canRetry = findUnconfirmedRequest(client) !== null;
  const reads = listReadCommands(context, address, pickLeader(world, null));

  return [
    item('sendCommand', () => openDialog({ kind: 'command', client: address, server: null }), {
      contextMenu: 'compact',
    }),
    createOrderCommand('timeOutClient', { type: 'TimeOut' }, isWaitingForReply(client) ? null : why.notWaiting),
    createOrderCommand('retryRequest', { type: 'Retry', server: null }, canRetry ? null : why.nothingToRetry),
    ...reads.map((read): UiCommand => ({ ...read, contextMenu: 'compact', group: 'readModes' })),
    item('showRequests', openAllRequests, {
      contextMenu: 'compact',
      reasonIfNot: client.requestCount === 0 ? why.nothingSent : null,
    }),
  ];
}
