import { getSpecLink } from '#engine/cluster/cluster.ts';
import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import { getRaftState } from '#engine/cluster/hosts.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import {
  type ClusterAction,
  type ClusterHost,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type World,
} from '#engine/cluster/types.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { findLink, isLinkCut } from '#engine/simulation/links.ts';
import { type Address, type DiskSpeed, isClient } from '#engine/simulation/types.ts';
import { type ConfigurationChange, isVoter } from '#raft/configuration.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import {
  type CommandContext,
  createCommand,
  getHostUnavailableReason,
  isEnabled,
  type MenuLabelKey,
  type UiCommand,
  withOptions,
} from '../store/command.ts';
import { currentTimeline } from '../store/selectors.ts';
import { openDialog } from '../store/view/open-dialog.ts';
import { createActionCommand, performActions } from './action-command.ts';
import { listProcessCommands } from './bar-commands.ts';
import {
  createSendCommand,
  findLastWrittenKey,
  listLeaders,
  listReadCommands,
  pickClient,
  suggestOperation,
} from './client-commands.ts';
import { listClientAddresses, listServerAddresses } from './topology.ts';

/** Returns the actions that cut or heal the given directed links, skipping those already in that state. */
export function buildLinkActions(
  world: World,
  what: 'cut' | 'heal',
  links: readonly (readonly [from: Address, to: Address])[],
): ClusterAction[] {
  return links
    .filter(([from, to]) => isLinkCut(world, from, to) === (what === 'heal'))
    .map(([from, to]) => ({ do: what, from, to }));
}

/** Returns the commands for a server or a small protocol process. */
export function listServerCommands(host: ClusterHost, context: CommandContext): readonly UiCommand[] {
  const { world, store, texts, item, why } = context;
  const server = host.address;
  const { toggle, others } = connectionCommands(host, context);
  if (host.state.kind === 'process') {
    const tell = withOptions({ group: 'tell' }, protocolCommands(host, context));
    return [
      ...withOptions({ contextMenu: 'compact' }, [...tell, ...listProcessCommands(host, context), toggle]),
      ...withOptions({ group: 'connections' }, others),
      ...withOptions({ group: 'clock' }, clockCommands(host, context)),
    ];
  }

  const operation = suggestOperation(world, store.scenario.script);
  const sendLabel = texts.actionBar.sendShort(formatCommandLabel({ kind: 'client', operation }));
  const send = listLeaders(world).includes(server)
    ? [createSendCommand(context, 'send', sendLabel, server, [operation])]
    : [];
  const { timeOut, freeze } = timerCommands(host, context);
  const reasonIfNot = getHostUnavailableReason(host, context);

  return [
    ...withOptions({ contextMenu: 'compact' }, [...send, ...listProcessCommands(host, context), toggle]),
    { ...timeOut, contextMenu: send.length > 0 ? 'full' : 'compact' },
    item('sendCommand', () => openDialog({ kind: 'command', client: null, server }), {
      reasonIfNot: listClientAddresses(world).length === 0 ? why.noClient : null,
    }),
    ...withOptions({ group: 'read' }, readCommands(host, context)),
    ...withOptions({ group: 'connections' }, others),
    ...withOptions({ group: 'clock' }, [freeze, ...clockCommands(host, context)]),
    ...withOptions({ group: 'disk' }, [
      createSnapshotCommand(host, context),
      ...diskCommands(host, context),
      item('edit', () => openDialog({ kind: 'edit', server }), { reasonIfNot, unsafe: true }),
      item('wipe', () => performActions({ do: 'wipe', server }), { unsafe: true }),
    ]),
    ...withOptions({ group: 'membership' }, [...transferCommands(host, context), ...membershipCommands(host, context)]),
  ];
}

function timerCommands(host: ClusterHost, context: CommandContext): Record<'timeOut' | 'freeze', UiCommand> {
  const { menus } = context.texts;
  const server = host.address;
  const leads = getRaftState(host)?.role === 'leader';
  const timer = leads ? HEARTBEAT_TIMER : ELECTION_TIMER;
  const frozen = host.frozen[timer] === true;
  const stopped = getHostUnavailableReason(host, context);

  const [freeze, unfreeze, now] = leads
    ? [menus.freezeHeartbeat, menus.unfreezeHeartbeat, menus.heartbeatNow]
    : [menus.freeze, menus.unfreeze, menus.timeOut];
  return {
    timeOut: createActionCommand(context, 'timeOut', now, [{ do: 'fireTimer', server, timer }], {
      reasonIfNot: stopped,
    }),
    freeze: frozen
      ? createCommand('unfreeze', unfreeze, () => performActions({ do: 'unfreezeTimer', server, timer }), {
          reasonIfNot: stopped,
        })
      : createCommand('freeze', freeze, () => performActions({ do: 'freezeTimer', server, timer }), {
          reasonIfNot: stopped,
        }),
  };
}

const CLOCK_RATES = [
  ['clockFast', 1_100_000],
  ['clockSlow', 900_000],
  ['clockTrue', NOMINAL_CLOCK_RATE_PPM],
] as const;

const JUMP_US = -5_000_000;

/**
 * Returns the commands that change a server's clock. They are always enabled, because the clock keeps running while the
 * server is down.
 */
function clockCommands({ address: server, clock }: ClusterHost, { item }: CommandContext): readonly UiCommand[] {
  const rates = CLOCK_RATES.filter(([, ratePpm]) => ratePpm !== getClockRate(clock));
  return [
    ...rates.map(([id, ratePpm]) => item(id, () => performActions({ do: 'setClock', server, ratePpm }))),
    item('clockBack', () => performActions({ do: 'setClock', server, jumpUs: JUMP_US })),
  ];
}

const SLOW_DISK = { lowUs: 100_000, highUs: 100_000 };

function diskCommands({ address: server, diskSpeed }: ClusterHost, { item }: CommandContext): UiCommand[] {
  const set = (id: 'diskHangs' | 'diskSlow' | 'diskWorks', speed: DiskSpeed | null): UiCommand =>
    item(id, () => performActions({ do: 'setDisk', server, speed }));
  if (diskSpeed !== null) return [set('diskWorks', null)];
  return [set('diskSlow', SLOW_DISK), set('diskHangs', 'hangs')];
}

/**
 * Commands to transfer leadership to this server or, on the leader, to abort a transfer. Empty if the feature is off.
 */
function transferCommands(
  host: ClusterHost,
  { world, store, texts, name, item, why }: CommandContext,
): readonly UiCommand[] {
  const { menus } = texts;
  if (store.scenario.raft?.leadershipTransfer !== true) return [];

  const to = host.address;
  const leader = findCurrentLeader(world);
  if (leader === null) return [item('takeOver', () => undefined, { reasonIfNot: why.noLeader })];

  const { address } = leader.host;
  const order = (): void => performActions({ do: 'tell', address, order: { type: 'TransferLeadership', to } });
  const paused = leader.host.paused ? why.leaderPaused : null;
  const { transfer } = leader.raft;
  if (address === to) {
    return transfer === null
      ? []
      : [createCommand('keepLeading', menus.keepLeading(name(transfer.to)), order, { reasonIfNot: paused })];
  }

  const already = transfer?.to === to ? why.takesOverAlready : null;
  return [createCommand('takeOver', menus.takeOverFrom(name(address)), order, { reasonIfNot: paused ?? already })];
}

export function createSnapshotCommand(host: ClusterHost, context: CommandContext): UiCommand {
  const { address, state } = host;
  const hasApplied = state.kind === 'server' && state.raft.lastApplied > (state.raft.snapshot?.lastIndex ?? 0);
  const order: ClusterAction = { do: 'tell', address, order: { type: 'TakeSnapshot' } };
  return createActionCommand(context, 'snapshot', context.texts.menus.snapshot, [order], {
    reasonIfNot: getHostUnavailableReason(host, context) ?? (hasApplied ? null : context.why.nothingApplied),
  });
}

function readCommands({ address: server }: ClusterHost, context: CommandContext): readonly UiCommand[] {
  const { world, item } = context;
  const key = findLastWrittenKey(world) ?? 'x';
  const reads = listReadCommands(context, pickClient(world), server);
  const open = (): void => openDialog({ kind: 'command', client: 'further', server, written: `get ${key}` });
  return [...reads, item('readFromOtherClient', open)];
}

/**
 * Returns the commands for a server's connections. `toggle` cuts the server off or, if it is cut off already, restores
 * its connections.
 */
function connectionCommands(host: ClusterHost, context: CommandContext): { toggle: UiCommand; others: UiCommand[] } {
  const { world, why } = context;
  const create = (id: MenuLabelKey, actions: readonly ClusterAction[], reason: string | null): UiCommand =>
    createActionCommand(context, id, context.texts.menus[id], actions, { reasonIfNot: reason });

  const server = host.address;
  const others = listServerAddresses(world).filter((other) => other !== server);
  const incoming = others.map((other) => [other, server] as const);
  const outgoing = others.map((other) => [server, other] as const);
  const links = [...outgoing, ...incoming];
  const cutOutgoing = buildLinkActions(world, 'cut', outgoing);
  const cutIncoming = buildLinkActions(world, 'cut', incoming);
  const healed = buildLinkActions(world, 'heal', [...incoming, ...outgoing]);

  const alone = others.length === 0 ? why.alone : null;
  const already = (...cuts: readonly ClusterAction[]): string | null =>
    alone ?? (cuts.length === 0 ? why.cutAlready : null);
  const cutOff = create('cutOff', buildCutOffActions(world, server), already(...cutIncoming, ...cutOutgoing));
  const heal = create('healServer', healed, alone ?? (healed.length === 0 ? why.notCut : null));
  const oneWay = [
    create('cutIncoming', cutIncoming, already(...cutIncoming)),
    create('cutOutgoing', cutOutgoing, already(...cutOutgoing)),
  ];

  const slowed = links.flatMap(([from, to]) => buildSlowLinkActions(world, from, to));
  const restored = links.flatMap(([from, to]) => buildLatencyResetActions(context, from, to));
  const speeds = [
    create('slowLinks', slowed, alone ?? (slowed.length === 0 ? why.slowAlready : null)),
    create('resetLinkSpeed', restored, alone ?? (restored.length === 0 ? why.usualSpeed : null)),
  ];

  if (!isEnabled(cutOff) && isEnabled(heal)) return { toggle: heal, others: [cutOff, ...oneWay, ...speeds] };
  return { toggle: cutOff, others: [...oneWay, heal, ...speeds] };
}

const SLOW_LATENCY = { lowUs: 100_000, highUs: 100_000 };

function buildSlowLinkActions(world: World, from: Address, to: Address): ClusterAction[] {
  const isFaster = (findLink(world, from, to)?.highUs ?? Infinity) < SLOW_LATENCY.highUs;
  return isFaster ? [{ do: 'setLink', from, to, change: SLOW_LATENCY }] : [];
}

/** Returns the action that gives a link the latency of the scenario, unless it has it. */
function buildLatencyResetActions({ world, store }: CommandContext, from: Address, to: Address): ClusterAction[] {
  const { lowUs, highUs } = getSpecLink(currentTimeline(store).spec, from, to);
  const link = findLink(world, from, to);
  const isChanged = link?.lowUs !== lowUs || link.highUs !== highUs;
  return isChanged ? [{ do: 'setLink', from, to, change: { lowUs, highUs } }] : [];
}

/**
 * Isolates a server. Uses one partition action if the links among the others are intact, else cuts only this server's
 * links.
 */
function buildCutOffActions(world: World, server: Address): ClusterAction[] {
  const others = listServerAddresses(world).filter((other) => other !== server);
  const isIntact = others.every((from) => others.every((to) => from === to || !isLinkCut(world, from, to)));
  if (isIntact) return [{ do: 'partition', groups: [[server], others] }];
  const links = others.flatMap((other) => [[server, other] as const, [other, server] as const]);
  return buildLinkActions(world, 'cut', links);
}

export function isMembershipChangeEnabled({ store }: CommandContext): boolean {
  return (store.scenario.raft?.membership ?? 'off') !== 'off';
}

/** Returns why the leader cannot take a request right now, or null if it can. */
export function getLeaderUnavailableReason({ world, why }: CommandContext): string | null {
  const leader = findCurrentLeader(world);
  if (leader === null) return why.noLeaderToAsk;
  return leader.host.paused ? why.leaderPaused : null;
}

export function requestChange({ world }: CommandContext, change: ConfigurationChange): ClusterAction[] {
  const leader = findCurrentLeader(world);
  if (leader === null) return [];
  return [{ do: 'tell', address: leader.host.address, order: { type: 'ChangeConfiguration', change } }];
}

/** Commands that ask the leader to add, remove, promote or demote a server. Empty if membership changes are off. */
function membershipCommands(host: ClusterHost, context: CommandContext): readonly UiCommand[] {
  if (!isMembershipChangeEnabled(context)) return [];
  const { menus } = context.texts;
  const server = host.address;
  const configuration = findCurrentLeader(context.world)?.raft.configuration;
  const reason = getLeaderUnavailableReason(context);
  const ask = (kind: Exclude<ConfigurationChange['kind'], 'setVoters'>, label: string): UiCommand =>
    createCommand(kind, label, () => performActions(...requestChange(context, { kind, server })), {
      reasonIfNot: reason,
    });
  if (configuration !== undefined && isVoter(configuration, server)) {
    return [ask('removeServer', menus.removeServer), ask('demote', menus.demote)];
  }
  if (configuration?.learners.includes(server) === true) {
    return [ask('promote', menus.promote), ask('removeServer', menus.removeServer)];
  }
  return [ask('addServer', menus.addServer), ask('addLearner', menus.addLearner)];
}

/**
 * An action that a small protocol process can be told to perform. `what` is its name in the protocol, and `toOthers`
 * means that it needs a target process.
 */
interface ProtocolAction {
  readonly what: string;
  readonly toOthers?: boolean;
  /** If set, only this process offers the action. */
  readonly only?: Address;
}

type Protocol = NonNullable<CommandContext['store']['scenario']['lesson']>['protocol'];

/** Actions of the small protocols that do not provide `offers` themselves. */
const PROTOCOL_ACTIONS: { readonly [P in Protocol]?: readonly ProtocolAction[] } = {
  events: [{ what: 'event' }, { what: 'event', toOthers: true }],
  'drifting-clocks': [{ what: 'event' }, { what: 'event', toOthers: true }],
  'averaging-clocks': [{ what: 'poll', only: 1 }, { what: 'lie' }],
  bully: [{ what: 'notice' }],
  ring: [{ what: 'notice' }],
  'lock-server': [{ what: 'enter' }, { what: 'leave' }],
  accounts: [{ what: 'pay', toOthers: true }, { what: 'record' }, { what: 'snapshot' }],
  replicas: [
    { what: 'add 2', only: 1 },
    { what: 'times 3', only: 1 },
    { what: 'random', only: 1 },
  ],
  paxos: [{ what: 'propose x=1' }, { what: 'propose x=2' }, { what: 'lead' }, { what: 'forget' }],
};

/** Returns the actions that a small protocol process can perform now. Empty for Raft servers. */
function protocolCommands(host: ClusterHost, context: CommandContext): readonly UiCommand[] {
  const { world, store, texts, name } = context;
  const { lesson } = store.scenario;
  if (lesson === undefined) return [];

  const server = host.address;
  const others = world.hosts.map(({ address }) => address).filter((other) => other !== server && !isClient(other));
  const tell = (what: string, to: Address | null): UiCommand => {
    const label = getProtocolFormatters().getProtocolActionLabel(what, to === null ? null : name(to), texts);
    const run = (): void => {
      const named = what === 'event' ? nextEventName(store) : what;
      performActions({ do: 'tell', address: server, order: { type: 'Act', what: named, to } });
    };
    return createCommand(`tell.${what}.${to ?? ''}`, label, run, {
      reasonIfNot: getHostUnavailableReason(host, context),
    });
  };

  const running = world.hosts
    .filter(({ up }) => up)
    .map(({ state }) => state)
    .filter((state) => state.kind === 'process');
  const self = running.find(({ address }) => address === server);
  const { offers } = currentTimeline(store).spec.smallProtocol ?? {};
  if (offers !== undefined) {
    if (self === undefined) return [];
    return offers(self, running).map(({ what, to = null }) => tell(what, to));
  }

  const commands: UiCommand[] = [];
  for (const { what, only = server, toOthers = false } of PROTOCOL_ACTIONS[lesson.protocol] ?? []) {
    if (only !== server) continue;
    if (toOthers) commands.push(...others.map((other) => tell(what, other)));
    else commands.push(tell(what, null));
  }
  return commands;
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** Returns the first letter that is not yet used as an event name, such as g after a to f. */
function nextEventName(store: CommandContext['store']): string {
  const timeline = currentTimeline(store);
  const used = new Set<string>();
  timeline.visitEvents(0, timeline.steps, (_, events) => {
    for (const { fact } of events) if (fact.type === 'Did') used.add(fact.event);
  });
  for (let index = 0; index < LETTERS.length; index++) {
    const letter = LETTERS.charAt(index);
    if (!used.has(letter)) return letter;
  }
  return `e${used.size}`;
}
