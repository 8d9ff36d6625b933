import { groupBy } from '#base/arrays.ts';
import { assertNever } from '#base/assert.ts';
import { US_PER_MS } from '#base/time.ts';
import type { TaggedUnion } from '#base/variants.ts';
import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import {
  type ClusterAction,
  type ClusterPlacedAction,
  type ClusterSpec,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  isClientOrder,
  TIMER_NAMES,
  type TimeRange,
  type World,
} from '#engine/cluster/types.ts';
import { CUSTOM_RULE_NAMES, type CustomRuleName } from '#engine/custom-rules/definitions.ts';
import { getClockRate, NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { isLinkCut } from '#engine/simulation/links.ts';
import { getActionPlan, listTakenActionsUnexpanded } from '#engine/simulation/plan.ts';
import { EventQueue } from '#engine/simulation/queue.ts';
import { type Address, isClient, LEADER_PLACEHOLDER, MutableHost, type NetworkLink } from '#engine/simulation/types.ts';
import { toMessageRef } from '#engine/simulation/world.ts';
import { type ServerId, votersOf } from '#raft/configuration.ts';
import type { RuleId } from '#raft/rules.ts';
import { DEFAULT_SWITCHES, FLAG_NAMES, type FlagName, SWITCH_NAMES, type SwitchName } from '#raft/switches.ts';
import { rangeFromJson } from '#scenario/json/units.ts';
import { SCENARIO_DEFAULTS } from '#scenario/schema/published.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import type { ServerPair } from './run-observation.ts';
import { PROBE_INTERVAL_UNITS, repeatAsProbe, withProbes } from './service.ts';
import {
  DEFAULT_LINK,
  getActionFamily,
  groupRecurringFaults,
  isClientCommand,
  isFault,
  withActions,
  withImmediateActions,
} from './steady-state.ts';
import type { TrialStartState } from './trial-start.ts';

/**
 * The candidates for the cause of an outage: everything in which a run differs from a healthy default cluster. They are
 * listed from the state and the settings, without a guess at what they do.
 */

/** Plain data that says what a factor is. */
export type Factor = TaggedUnion<'kind', Factors>;

interface Factors {
  crashed: { server: ServerId; wasStarted: boolean };
  frozen: { server: ServerId };
  timerFrozen: { server: ServerId; timer: number };
  /** `slowestUs` is null if the disks hang. */
  disk: { servers: readonly ServerId[]; slowestUs: number | null };
  clock: { server: ServerId; ratePpm: number };
  cut: { pair: ServerPair };
  /** All the links between the sides of a partition. */
  partition: { pairs: readonly ServerPair[] };
  /** The highest rate or latency, and the links that differ from the default. `isEven` if they are all alike. */
  loss: LinkFault;
  latency: LinkFault;
  duplicates: LinkFault;
  held: { isAll: boolean };
  forced: { server: ServerId; rules: readonly RuleId[] };
  serverSwitch: { server: ServerId; name: FlagName; value: boolean };
  scriptedTimeouts: { server: ServerId };
  /** An action of the scenario that comes again and again, as the first of its family. */
  recurring: { action: ClusterAction };
  /** The clients send a command every `everyUs`. */
  load: { everyUs: number };
  /** The client sends some or all of its commands to this server, whichever one leads. */
  clientTarget: { client: Address; server: ServerId };
  /** A switch that is off, as by default. */
  switchOff: { name: FlagName };
  /** `name` and the values are those of a scenario file. */
  setting: { name: SettingName; value: string; standard: string };
  /** `rule` is null if it is secret. */
  broken: { rule: BrokenRuleName | null };
  custom: { rule: CustomRuleName };
  /** An action whose effect no other action undoes, such as a wipe. */
  pastAction: { actions: readonly ClusterAction[] };
  /** A message that the scenario puts in flight at its start. */
  initialMessage: { from: ServerId; to: ServerId };
  /** The clients only read. */
  noWrites: object;
  /** Undoes nothing, but may get the cluster going. */
  nudge: object;
}

interface LinkFault {
  readonly worst: number;
  readonly pairs: readonly ServerPair[];
  readonly isEverywhere: boolean;
  readonly isEven: boolean;
}

type TimeSettingName = keyof ReturnType<typeof getTimeSettings>;
type SettingName = SwitchName | TimeSettingName | 'timers.frozen';

/** A factor, and how a trial undoes it. */
export interface Intervention {
  readonly factor: Factor;
  /** The actions by which a user can do the same. Null if it takes another scenario. */
  readonly actions: readonly ClusterAction[] | null;
  /** Changes a steady state. */
  readonly apply: (start: TrialStartState) => TrialStartState;
  /** Changes the scenario instead, for a factor that may have left its mark on the state. */
  readonly rewrite?: (spec: ClusterSpec) => ClusterSpec;
}

function byActions(factor: Factor, actions: readonly ClusterAction[]): Intervention {
  return { factor, actions, apply: (start) => withImmediateActions(start, actions) };
}

function bySpec(
  factor: Factor,
  rewrite: (spec: ClusterSpec) => ClusterSpec,
  adapt: (world: World, spec: ClusterSpec) => World = (world) => world,
): Intervention {
  const apply = ({ spec, world }: TrialStartState) => ({ spec: rewrite(spec), world: adapt(world, rewrite(spec)) });
  return { factor, actions: null, apply, rewrite };
}

/** Lists each fault in force, each rule that is not Raft's and each setting that is not the default. */
export function listUndoings(steady: TrialStartState, unitUs: number): Intervention[] {
  const view = new ClusterView(steady.spec, steady.world);
  return [
    ...view.serverIds.flatMap((server) => undoServerFaults(view, server)),
    ...undoSlowDisks(view),
    ...undoPartition(view),
    ...undoCuts(view),
    ...undoLinkFaults(view),
    ...undoHolding(steady),
    ...undoRecurringFaults(steady),
    ...undoLoad(steady, unitUs),
    ...undoClientTargets(steady),
    ...undoRules(steady.spec),
    ...undoSettings(steady.spec),
    ...view.serverIds.flatMap((server) => undoServerSettings(view, server)),
  ];
}

/** Lists the faults that a user can repair with actions. A partition stands for all its cut connections. */
export function listFaultRepairs({ spec, world }: TrialStartState): Intervention[] {
  const view = new ClusterView(spec, world);
  const partition = undoPartition(view);
  const isOwnFault = ({ factor }: Intervention): boolean =>
    partition.length === 0 || (factor.kind === 'cut' && isClient(factor.pair[1]));

  return [
    ...view.serverIds.flatMap((server) => undoServerFaults(view, server)),
    ...undoSlowDisks(view),
    ...partition,
    ...undoCuts(view).filter(isOwnFault),
    ...undoLinkFaults(view),
  ].filter(({ actions }) => actions !== null);
}

function undoServerFaults(view: ClusterView, server: ServerId): Intervention[] {
  const host = view.host(server);
  if (host?.state.kind !== 'server') return [];

  const { up, paused, frozen, clock, state } = host;
  const ratePpm = getClockRate(clock);
  const found: Intervention[] = [];
  if (!up)
    found.push(
      byActions({ kind: 'crashed', server, wasStarted: view.wasStarted(server) }, [{ do: 'restart', server }]),
    );
  if (paused) found.push(byActions({ kind: 'frozen', server }, [{ do: 'resume', server }]));
  for (const timer of view.spec.freezeTimers ? [] : [ELECTION_TIMER, HEARTBEAT_TIMER])
    if (frozen[timer] === true)
      found.push(byActions({ kind: 'timerFrozen', server, timer }, [{ do: 'unfreezeTimer', server, timer }]));
  if (ratePpm !== NOMINAL_CLOCK_RATE_PPM)
    found.push(
      byActions({ kind: 'clock', server, ratePpm }, [{ do: 'setClock', server, ratePpm: NOMINAL_CLOCK_RATE_PPM }]),
    );

  if (state.forced !== undefined) {
    const { forced, ...free } = state;
    const apply = ({ spec, world }: TrialStartState): TrialStartState => {
      const hosts = world.hosts.map((one) => (one.address === server ? new MutableHost({ ...one, state: free }) : one));
      return { spec, world: { ...world, hosts } };
    };
    const rules = [...new Set(forced.map(({ rule }) => rule))];
    found.push({ factor: { kind: 'forced', server, rules }, actions: null, apply });
  }
  return found;
}

/** A disk that an action has changed is a fault of its own. The slow disks of the settings count as one. */
function undoSlowDisks(view: ClusterView): Intervention[] {
  const { writeLatency, newcomer } = view.spec;
  const getSlowestUs = (server: ServerId): number | null => {
    const speed = view.host(server)?.diskSpeed ?? writeLatency[server - 1] ?? newcomer.writeLatency;
    return speed === 'hangs' ? null : Math.max(speed.highUs, speed.slow?.highUs ?? 0);
  };

  const slow = view.serverIds.filter((server) => getSlowestUs(server) !== 0);
  const changed = slow.filter((server) => view.host(server)?.diskSpeed !== null);
  const bySettings = slow.filter((server) => !changed.includes(server));
  const slowestUs = Math.max(0, ...bySettings.map((server) => getSlowestUs(server) ?? 0));
  const instant = bySettings.map((server) => ({ do: 'setDisk', server, speed: { lowUs: 0, highUs: 0 } }) as const);

  return [
    ...changed.map((server) =>
      byActions({ kind: 'disk', servers: [server], slowestUs: getSlowestUs(server) }, [
        { do: 'setDisk', server, speed: null },
      ]),
    ),
    ...(instant.length === 0 ? [] : [byActions({ kind: 'disk', servers: bySettings, slowestUs }, instant)]),
  ];
}

/** Lists the pairs of hosts that can exchange messages, which clients among each other cannot. */
function listPairs({ world }: ClusterView): ServerPair[] {
  const addresses = world.hosts.map(({ address }) => address);
  return addresses.flatMap((one) =>
    isClient(one) ? [] : addresses.filter((other) => other > one).map((other): ServerPair => [one, other]),
  );
}

function listDirections([one, other]: ServerPair): { readonly from: Address; readonly to: Address }[] {
  return [
    { from: one, to: other },
    { from: other, to: one },
  ];
}

/** A partition is one fault. Healing only a part of it may leave servers that keep deposing each other's leaders. */
function undoPartition(view: ClusterView): Intervention[] {
  const { serverIds } = view;
  const pairs = listPairs(view).filter(([one, other]) => !isClient(other) && isLinkCut(view.world, one, other));
  const getSide = (server: ServerId): string =>
    serverIds.filter((other) => other === server || !isLinkCut(view.world, server, other)).join();
  const hasSides = serverIds.every((one) =>
    serverIds.every(
      (other) => one === other || isLinkCut(view.world, one, other) === (getSide(one) !== getSide(other)),
    ),
  );
  const actions = pairs.flatMap(listDirections).map((ends) => ({ do: 'heal', ...ends }) as const);
  return hasSides && pairs.length > 1 ? [byActions({ kind: 'partition', pairs }, actions)] : [];
}

/** Both directions of a link count as one fault. */
function undoCuts(view: ClusterView): Intervention[] {
  return listPairs(view).flatMap((pair) => {
    const cut = listDirections(pair).filter(({ from, to }) => isLinkCut(view.world, from, to));
    const actions = cut.map((ends) => ({ do: 'heal', ...ends }) as const);
    return cut.length === 0 ? [] : [byActions({ kind: 'cut', pair }, actions)];
  });
}

const { lowUs: DEFAULT_LOW_US, highUs: DEFAULT_HIGH_US } = DEFAULT_LINK;

/** For each property of a link: whether it differs from the default, its size, and the change that restores it. */
const LINK_FAULTS = [
  ['loss', (link) => link.lossPpm > 0, (link) => link.lossPpm, { lossPpm: 0 }],
  ['duplicates', (link) => link.duplicatePpm > 0, (link) => link.duplicatePpm, { duplicatePpm: 0 }],
  [
    'latency',
    (link) => link.highUs > DEFAULT_HIGH_US,
    (link) => link.highUs,
    { lowUs: DEFAULT_LOW_US, highUs: DEFAULT_HIGH_US },
  ],
] as const satisfies readonly (readonly [
  kind: Factor['kind'],
  isFaulty: (link: NetworkLink) => boolean,
  getSize: (link: NetworkLink) => number,
  change: Partial<NetworkLink>,
])[];

/** The links that are at least half as bad as the worst one count as one fault, and the others as a second. */
function undoLinkFaults(view: ClusterView): Intervention[] {
  const pairs = listPairs(view);
  const between = pairs.filter(([, other]) => !isClient(other));
  return LINK_FAULTS.flatMap(([kind, isFaulty, getSize, change]) => {
    const listFaulty = (pair: ServerPair) =>
      listDirections(pair).filter(({ from, to }) => isFaulty(view.link(from, to)));
    const getSizes = (pair: ServerPair): number[] =>
      listDirections(pair).map(({ from, to }) => getSize(view.link(from, to)));

    const faulty = pairs.filter((pair) => listFaulty(pair).length > 0);
    const worstOfAll = Math.max(0, ...faulty.flatMap(getSizes));
    const severe = faulty.filter((pair) => 2 * Math.max(...getSizes(pair)) >= worstOfAll);

    return [severe, faulty.filter((pair) => !severe.includes(pair))].flatMap((group) => {
      if (group.length === 0) return [];
      const sizes = group.flatMap(getSizes);
      const isEverywhere = between.length > 0 && between.every((pair) => group.includes(pair));
      const factor = { kind, worst: Math.max(...sizes), pairs: group, isEverywhere, isEven: new Set(sizes).size === 1 };
      const actions = group.flatMap(listFaulty).map((ends) => ({ do: 'setLink', ...ends, change }) as const);
      return [byActions(factor, actions)];
    });
  });
}

function undoHolding({ spec, world }: TrialStartState): Intervention[] {
  const releases = world.held.map((envelope) => ({ do: 'release', message: toMessageRef(envelope) }) as const);
  if (!spec.holdMessages) return releases.length === 0 ? [] : [byActions({ kind: 'held', isAll: false }, releases)];
  const apply = (start: TrialStartState): TrialStartState =>
    withImmediateActions({ spec: { ...start.spec, holdMessages: false }, world: start.world }, releases);
  return [{ factor: { kind: 'held', isAll: true }, actions: null, apply }];
}

function undoRecurringFaults({ spec }: TrialStartState): Intervention[] {
  return groupRecurringFaults(spec.actions).map((group) => {
    const dropped = new Set(group);
    const apply = (start: TrialStartState): TrialStartState =>
      withActions(
        start,
        start.spec.actions.filter((placed) => !dropped.has(placed)),
      );
    return { factor: { kind: 'recurring', action: group[0].action }, actions: null, apply };
  });
}

/** Each client goes on with each kind of its commands, as rarely as probes come. */
function undoLoad({ spec, world }: TrialStartState, unitUs: number): Intervention[] {
  const commands = getActionPlan(spec.actions).byTime.filter(({ action }) => isClientCommand(action));
  const spanUs = (commands.at(-1)?.place.atUs ?? 0) - (commands[0]?.place.atUs ?? 0);
  const kinds = groupBy(commands, ({ action }) => {
    if (action.do !== 'tell' || !isClientOrder(action.order)) return '';
    const { operation, server, read } = action.order;
    return JSON.stringify([action.address, operation.kind, server, read]);
  });
  const everyUs = Math.round(spanUs / (commands.length - 1));
  if (!(everyUs > 0) || 2 * everyUs * kinds.length > PROBE_INTERVAL_UNITS * unitUs) return [];
  const rare = kinds.map(([{ action }]) => repeatAsProbe(action, world.nowUs, unitUs));
  const apply = (start: TrialStartState): TrialStartState =>
    withActions({ spec: start.spec, world: withoutBacklog(start.world) }, [
      ...start.spec.actions.filter(({ action }) => !isClientCommand(action)),
      ...rare,
    ]);
  return [{ factor: { kind: 'load', everyUs }, actions: null, apply }];
}

function undoClientTargets({ spec }: TrialStartState): Intervention[] {
  const getTarget = ({ action }: ClusterPlacedAction): ServerId =>
    action.do === 'tell' && isClientOrder(action.order)
      ? (action.order.server ?? LEADER_PLACEHOLDER)
      : LEADER_PLACEHOLDER;
  const getKey = (placed: ClusterPlacedAction): string =>
    `${placed.action.do === 'tell' && placed.action.address} ${getTarget(placed)}`;
  const aimed = spec.actions.filter((placed) => getTarget(placed) !== LEADER_PLACEHOLDER);
  return groupBy(aimed, getKey).flatMap(([first]) => {
    if (first.action.do !== 'tell') return [];
    const redirect = (placed: ClusterPlacedAction): ClusterPlacedAction => {
      const { action } = placed;
      if (action.do !== 'tell' || !isClientOrder(action.order) || getKey(placed) !== getKey(first)) return placed;
      return { ...placed, action: { ...action, order: { ...action.order, server: LEADER_PLACEHOLDER } } };
    };
    const factor = { kind: 'clientTarget', client: first.action.address, server: getTarget(first) } as const;
    return [{ factor, actions: null, apply: (start) => withActions(start, start.spec.actions.map(redirect)) }];
  });
}

/** A server's backlog is the messages that it has not sent yet. It would outlast the overload that built it. */
function withoutBacklog(world: World): World {
  const queue = new EventQueue(world.queue);
  queue.removeWhere((item) => item.kind === 'envelope' && item.sentAtUs > world.nowUs);
  return { ...world, queue: queue.items() };
}

function undoRules({ broken, secret, rules = {} }: ClusterSpec): Intervention[] {
  const mend = (rule: BrokenRuleName) =>
    bySpec({ kind: 'broken', rule: secret === true ? null : rule }, (spec) => ({
      ...spec,
      broken: spec.broken.filter((other) => other !== rule),
    }));
  const restore = (rule: CustomRuleName) =>
    bySpec({ kind: 'custom', rule }, (spec) => {
      const { [rule]: _, ...others } = spec.rules ?? {};
      return { ...spec, rules: others };
    });
  return [...broken.map(mend), ...CUSTOM_RULE_NAMES.filter((rule) => rule in rules).map(restore)];
}

const formatMsRange = ({ lowUs, highUs }: TimeRange): string =>
  lowUs === highUs ? String(lowUs / US_PER_MS) : `${lowUs / US_PER_MS}–${highUs / US_PER_MS}`;

/** The settings that are times, in microseconds. */
function getTimeSettings({ electionTimeout, timeoutStepUs = 0, heartbeatUs, clientTimeoutUs, work }: ClusterSpec) {
  const exactly = (us: number): TimeRange => ({ lowUs: us, highUs: us });
  return {
    electionTimeoutMs: electionTimeout,
    timeoutStepMs: exactly(timeoutStepUs),
    heartbeatMs: exactly(heartbeatUs),
    clientTimeoutMs: exactly(clientTimeoutUs),
    commandWorkMs: exactly(work?.commandUs ?? 0),
    entryWorkMs: exactly(work?.entryUs ?? 0),
  };
}

function withDefaultTime(spec: ClusterSpec, name: TimeSettingName): ClusterSpec {
  const { work: { commandUs, entryUs } = { commandUs: 0, entryUs: 0 }, ...withoutWork } = spec;
  switch (name) {
    case 'electionTimeoutMs':
      return { ...spec, electionTimeout: rangeFromJson(SCENARIO_DEFAULTS.electionTimeoutMs) };
    case 'timeoutStepMs':
      return { ...spec, timeoutStepUs: 0 };
    case 'heartbeatMs':
      return { ...spec, heartbeatUs: SCENARIO_DEFAULTS.heartbeatMs * US_PER_MS };
    case 'clientTimeoutMs':
      return { ...spec, clientTimeoutUs: SCENARIO_DEFAULTS.clientTimeoutMs * US_PER_MS };
    case 'commandWorkMs':
      return entryUs === 0 ? withoutWork : { ...spec, work: { commandUs: 0, entryUs } };
    case 'entryWorkMs':
      return commandUs === 0 ? withoutWork : { ...spec, work: { commandUs, entryUs: 0 } };
    default:
      return assertNever(name);
  }
}

/** Shortens the running timers that were set under longer delays than this spec allows. */
function withTimersWithin(world: World, { electionTimeout, heartbeatUs }: ClusterSpec): World {
  const timerDueUs = world.timerDueUs.map((dueUs, index) => {
    const host = world.hosts[Math.floor(index / TIMER_NAMES.length)];
    const longestUs = index % TIMER_NAMES.length === ELECTION_TIMER ? electionTimeout.highUs : heartbeatUs;
    if (host?.state.kind !== 'server' || dueUs === Infinity || dueUs <= world.nowUs + longestUs) return dueUs;
    // The remainder keeps the timers of different servers apart.
    const halfUs = Math.ceil(longestUs / 2);
    return world.nowUs + halfUs + (dueUs % halfUs);
  });
  return { ...world, timerDueUs };
}

const ADAPTATIONS: { readonly [N in TimeSettingName]?: (world: World, spec: ClusterSpec) => World } = {
  electionTimeoutMs: withTimersWithin,
  heartbeatMs: withTimersWithin,
  commandWorkMs: withoutBacklog,
  entryWorkMs: withoutBacklog,
};

/** These switches do nothing but permit actions, which are candidates of their own. */
const ONLY_PERMITTING: readonly SwitchName[] = ['membership', 'leadershipTransfer'];

function undoSettings(spec: ClusterSpec): Intervention[] {
  const times = getTimeSettings(spec);
  const ofTimes = (Object.keys(times) as TimeSettingName[]).flatMap((name) => {
    const value = formatMsRange(times[name]);
    const standard = formatMsRange(getTimeSettings(withDefaultTime(spec, name))[name]);
    const rewrite = (from: ClusterSpec): ClusterSpec => withDefaultTime(from, name);
    return value === standard ? [] : [bySpec({ kind: 'setting', name, value, standard }, rewrite, ADAPTATIONS[name])];
  });

  const changed = SWITCH_NAMES.filter(
    (name) => spec.raft[name] !== DEFAULT_SWITCHES[name] && !ONLY_PERMITTING.includes(name),
  );
  const ofSwitches = changed.map((name) =>
    bySpec(
      { kind: 'setting', name, value: String(spec.raft[name]), standard: String(DEFAULT_SWITCHES[name]) },
      (from) => ({
        ...from,
        raft: { ...from.raft, [name]: DEFAULT_SWITCHES[name] },
      }),
    ),
  );

  return [...ofTimes, ...ofSwitches, ...(spec.freezeTimers ? [undoFrozenTimers()] : [])];
}

function undoFrozenTimers(): Intervention {
  const apply = (start: TrialStartState): TrialStartState => {
    const actions = start.world.hosts.flatMap(({ address: server, frozen }) =>
      frozen.flatMap((isFrozen, timer) => (isFrozen ? [{ do: 'unfreezeTimer', server, timer } as const] : [])),
    );
    return withImmediateActions(start, actions);
  };
  return { factor: { kind: 'setting', name: 'timers.frozen', value: 'true', standard: 'false' }, actions: null, apply };
}

function undoServerSettings(view: ClusterView, server: ServerId): Intervention[] {
  const { raft, scriptedTimeouts } = view.spec;
  const own = view.config(server);
  const switches = FLAG_NAMES.filter((name) => own[name] !== raft[name]).map((name) =>
    byActions({ kind: 'serverSwitch', server, name, value: own[name] }, [
      { do: 'setSwitches', server, switches: { [name]: raft[name] } },
    ]),
  );
  const drawn = view.world.timerDraws[(server - 1) * TIMER_NAMES.length + ELECTION_TIMER] ?? 0;
  const script = scriptedTimeouts[server - 1] ?? [];
  const isInUse = script.length > drawn || (script[drawn - 1] ?? 0) > view.spec.electionTimeout.highUs;
  if (!isInUse) return switches;
  const rewrite = (spec: ClusterSpec): ClusterSpec => ({
    ...spec,
    scriptedTimeouts: spec.scriptedTimeouts.map((delays, index) => (index === server - 1 ? [] : delays)),
  });
  return [...switches, bySpec({ kind: 'scriptedTimeouts', server }, rewrite, withTimersWithin)];
}

/** The families of actions that leave no fault to undo, only a changed state. A clock's jump is one, too. */
const IRREVERSIBLE: readonly string[] = [
  ...['wipe', 'decide', 'drop', 'delay', 'duplicate', 'shorten'],
  ...['Edit', 'Decide', 'ChangeConfiguration', 'TransferLeadership', 'TakeSnapshot'],
];
const MAX_PAST_ACTIONS = 12;

/** Lists the latest irreversible actions and the initial messages, each to be left out of a replay. */
export function listPastActions({ spec, world }: TrialStartState): Intervention[] {
  const taken = listTakenActionsUnexpanded(getActionPlan(spec.actions), world.actionsDone).filter(({ action }) =>
    action.do === 'setClock' ? (action.jumpUs ?? 0) !== 0 : IRREVERSIBLE.includes(getActionFamily(action)),
  );
  // One that still repeats is a recurring fault.
  const over = taken.filter(({ place }) => !('atUs' in place) || (place.repeat?.untilUs ?? 0) <= world.nowUs);
  const messages = spec.messages.slice(-MAX_PAST_ACTIONS).map((initial) => {
    const { from, to } = initial;
    return bySpec({ kind: 'initialMessage', from, to }, (it) => ({
      ...it,
      messages: it.messages.filter((other) => other !== initial),
    }));
  });
  return [...leaveOut(over), ...messages];
}

/** Lists the single faults that a steady state plays until `untilUs`, each to be left out. */
export function listLeftOutActions({ spec }: TrialStartState, untilUs: number): Intervention[] {
  const recurring = new Set(groupRecurringFaults(spec.actions).flat());
  const single = spec.actions.filter((placed) => isFault(placed.action) && !recurring.has(placed));
  const played = single.filter(({ place }) => 'atUs' in place && place.atUs <= untilUs);
  // These actions are not the scenario's own objects, so they cannot be left out of a replay from the start.
  return leaveOut(played).map(({ factor, actions, apply }) => ({ factor, actions, apply }));
}

/** Alike actions with one trigger count as one. */
function leaveOut(all: readonly ClusterPlacedAction[]): Intervention[] {
  const groups = groupBy(all, ({ place, action }) => JSON.stringify([place, getActionFamily(action)]));
  return groups.slice(-MAX_PAST_ACTIONS).map((group) => {
    const actions = group.map(({ action }) => action);
    return bySpec({ kind: 'pastAction', actions }, (spec) => ({
      ...spec,
      actions: spec.actions.filter((placed) => !group.includes(placed)),
    }));
  });
}

/** For reads that fail only as long as nobody writes. */
export function undoLackOfWrites(unitUs: number): Intervention {
  return { factor: { kind: 'noWrites' }, actions: null, apply: (start) => withProbes(start, unitUs) };
}

/** Lists the workarounds that are tried if nothing else helps. */
export function listSwitchesToTurnOn({ spec, world }: TrialStartState): Intervention[] {
  const { serverIds } = new ClusterView(spec, world);
  return FLAG_NAMES.filter((name) => !spec.raft[name] && !ONLY_PERMITTING.includes(name)).map((name) =>
    byActions(
      { kind: 'switchOff', name },
      serverIds.map((server) => ({ do: 'setSwitches', server, switches: { [name]: true } })),
    ),
  );
}

/** Lists what an operator might try. `isAboutEntry` adds what makes a leader commit older entries. */
export function listNudges({ spec, world }: TrialStartState, isAboutEntry: boolean): Intervention[] {
  const view = new ClusterView(spec, world);
  const running = view.serverIds.filter((server) => view.isRunning(server));
  const leads = (server: ServerId): boolean => view.server(server)?.role === 'leader';
  const switchOn = (name: FlagName, servers: readonly ServerId[]): ClusterAction[] =>
    servers
      .filter((server) => !view.config(server)[name])
      .map((server) => ({ do: 'setSwitches', server, switches: { [name]: true } }));
  const others = running.filter((server) => !leads(server));
  return [
    ...running.map((server): ClusterAction => ({ do: 'crash', server })),
    ...switchOn('preVote', others),
    ...switchOn('checkQuorum', running.filter(leads)),
    ...others.map((server): ClusterAction => ({ do: 'fireTimer', server, timer: ELECTION_TIMER })),
    ...(isAboutEntry ? listLeaderNudges(spec, world) : []),
  ].map((action) => byActions({ kind: 'nudge' }, [action]));
}

/** A leader can append an entry of its own term, or remove a member that does not respond. */
export function listLeaderNudges({ raft }: ClusterSpec, world: World): ClusterAction[] {
  const leader = findCurrentLeader(world);
  if (leader === null) return [];
  const { address } = leader.host;
  const client = world.hosts.find((host) => isClient(host.address))?.address;
  const read = { operation: { kind: 'get', key: 'x' }, server: address, read: 'log' } as const;
  const others = raft.membership === 'off' ? [] : votersOf(leader.raft.configuration).filter((id) => id !== address);
  return [
    ...(client === undefined ? [] : [{ do: 'tell', address: client, order: read } as const]),
    ...others.map((server): ClusterAction => {
      const change = { kind: 'removeServer', server } as const;
      return { do: 'tell', address, order: { type: 'ChangeConfiguration', change } };
    }),
  ];
}
