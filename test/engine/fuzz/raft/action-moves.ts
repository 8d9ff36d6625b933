import { getServerRaftConfig } from '#engine/cluster/cluster.ts';
import { findCurrentLeader } from '#engine/cluster/leader.ts';
import {
  type ClientOrder,
  type ClusterAction,
  type ClusterEnvelope,
  type ClusterOrder,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
} from '#engine/cluster/types.ts';
import type { ProcessOrder } from '#engine/protocols/process.ts';
import {
  faultActions,
  sampleClientCommand,
  sampleConfigurationChange,
  type WeightedFault,
} from '#engine/safety/swarm/faults.ts';
import { listStepChoices } from '#engine/simulation/choice.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { CLIENT_ADDRESS_BASE, type DiskSpeed, type MessageRef, type StepChoice } from '#engine/simulation/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import type { ServerId } from '#raft/configuration.ts';
import { type RuleId, rules } from '#raft/rules.ts';
import { FLAG_NAMES } from '#raft/switches.ts';
import { sampleEdit } from './edits.ts';
import { type ActionSampler, listServerIds, type Move, type MoveContext, pickAtMostOne } from './move.ts';

/** Every action of the simulator, with `tell` split into the kinds of orders that a Raft scenario can give. */
export type ActionKind =
  Exclude<ClusterAction['do'], 'tell'> | Exclude<ClusterOrder, ClientOrder | ProcessOrder>['type'] | 'Submit';

const MAX_SERVERS = 7;
const RULE_IDS = Object.keys(rules) as RuleId[];

const restart: ActionSampler = ({ run }, server) => (run.host(server).up ? [] : [{ do: 'restart', server }]);
const resume: ActionSampler = ({ run }, server) => (run.host(server).paused ? [{ do: 'resume', server }] : []);
const unfreezeTimers: ActionSampler = ({ run }, server) =>
  run.host(server).frozen.flatMap((isFrozen, timer) => (isFrozen ? [{ do: 'unfreezeTimer', server, timer }] : []));
export const healAll = swarmFault('healAll');

/** A move for each kind of action. Those that break an assumption are rare, because they end most checks. */
export const ACTION_MOVES: { readonly [Kind in ActionKind]: Move } = {
  // Servers
  crash: { percent: 35, sample: (_, server) => [{ do: 'crash', server }], undo: restart },
  restart: { percent: 30, sample: restart },
  pause: { percent: 25, sample: (_, server) => [{ do: 'pause', server }], undo: resume },
  resume: { percent: 20, sample: resume },
  wipe: { percent: 20, sample: (_, server) => [{ do: 'wipe', server }], undo: restart },
  join: { percent: 15, sample: joinServer },
  setClock: { percent: 15, sample: changeClock },
  setDisk: { percent: 35, sample: changeDisk, undo: (_, server) => [{ do: 'setDisk', server, speed: null }] },
  setSwitches: { percent: 30, sample: toggleFlag },

  // Links
  cut: { percent: 20, sample: swarmFault('oneWayCut'), undo: healAll },
  heal: { percent: 20, sample: healLinksFrom },
  partition: { percent: 20, sample: swarmFault('partition'), undo: healAll },
  healAll: { percent: 20, sample: healAll },
  setLink: {
    percent: 20,
    sample: swarmFault('storm'),
    undo: ({ run, spec, random }) => faultActions('calm', run, spec, random),
  },

  // Messages
  drop: { percent: 20, sample: onMessage((message) => ({ do: 'drop', message })) },
  hold: { percent: 10, sample: swarmFault('hold') },
  release: { percent: 20, sample: swarmFault('release') },
  deliver: { percent: 10, sample: swarmFault('deliverNow') },
  duplicate: { percent: 10, sample: swarmFault('duplicate') },
  delay: { percent: 15, sample: swarmFault('delay') },
  shorten: {
    percent: 15,
    sample: onMessage(
      (message, { random }) => ({ do: 'shorten', message, keep: random.between(0, 1) }),
      ({ message }) => message.type === 'AppendEntriesRequest' && message.entries.count > 0,
    ),
  },
  decide: {
    percent: 2,
    sample: onMessage((message, { random }) => ({ do: 'decide', message, answer: random.chance(50) })),
  },

  // Timers
  fireTimer: { percent: 30, sample: (context, server) => [{ do: 'fireTimer', server, timer: pickTimer(context) }] },
  freezeTimer: {
    percent: 10,
    sample: (context, server) => [{ do: 'freezeTimer', server, timer: pickTimer(context) }],
    undo: unfreezeTimers,
  },
  unfreezeTimer: { percent: 10, sample: unfreezeTimers },

  // Steps out of order
  takeMessage: { percent: 15, sample: takeStep('takeMessage') },
  takeTimer: { percent: 15, sample: takeStep('takeTimer') },
  takeWrite: { percent: 15, sample: takeStep('takeWrite') },

  // Orders
  Submit: {
    percent: 30,
    sample: (context) => [sampleClientCommand(context.run, withJoinedServers(context), context.random)],
  },
  Retry: { percent: 30, sample: retryRequest },
  TimeOut: { percent: 20, sample: timeOutClient },
  TransferLeadership: { percent: 50, sample: transferLeadership },
  ChangeConfiguration: { percent: 60, sample: changeConfiguration },
  TakeSnapshot: { percent: 15, sample: tell(() => ({ type: 'TakeSnapshot' })) },
  Edit: { percent: 4, sample: tell((context, server) => ({ type: 'Edit', edit: sampleEdit(context, server) })) },
  Decide: {
    percent: 4,
    sample: tell(({ random }) => ({
      type: 'Decide',
      rule: random.pick(RULE_IDS),
      answer: random.chance(50),
      ...(random.chance(20) && { isLasting: true }),
    })),
  },
};

/** The swarm's samplers choose among the first `servers` hosts. */
function withJoinedServers({ spec, run }: MoveContext): MoveContext['spec'] {
  return run.serverCount === spec.servers ? spec : { ...spec, servers: run.serverCount };
}

function swarmFault(fault: WeightedFault): ActionSampler {
  return (context) => faultActions(fault, context.run, withJoinedServers(context), context.random);
}

function tell(sampleOrder: (context: MoveContext, server: ServerId) => ClusterOrder): ActionSampler {
  return (context, server) => [{ do: 'tell', address: server, order: sampleOrder(context, server) }];
}

/** Acts on a message that travels to or from the server or, in an idle network, on any other. */
function onMessage(
  createAction: (message: MessageRef, context: MoveContext) => ClusterAction,
  matches: (envelope: ClusterEnvelope) => boolean = () => true,
): ActionSampler {
  return (context, server) => {
    const all = messagesInFlight(context.run.world()).filter(matches);
    const nearby = all.filter(({ from, to, held }) => !held && (from === server || to === server));
    const candidates = nearby.length > 0 ? nearby : all;
    return pickAtMostOne(candidates, context.random).map((envelope) => createAction(toMessageRef(envelope), context));
  };
}

function takeStep(kind: StepChoice['do']): ActionSampler {
  return ({ run, random }) => {
    const choices = listStepChoices(run.world()).filter((choice) => choice.do === kind);
    return pickAtMostOne(choices, random);
  };
}

function pickTimer({ random }: MoveContext): number {
  return random.chance(80) ? ELECTION_TIMER : HEARTBEAT_TIMER;
}

function healLinksFrom({ run }: MoveContext, from: ServerId): ClusterAction[] {
  const unreachable = listServerIds(run).filter((to) => run.links[run.linkIndex(from, to)]?.cut === true);
  return unreachable.map((to) => ({ do: 'heal', from, to }));
}

/** Starts a new server, and asks the leader to add it. */
function joinServer({ run }: MoveContext): ClusterAction[] {
  const server = run.serverCount + 1;
  if (server > MAX_SERVERS) return [];

  const leader = findCurrentLeader(run)?.raft.id;
  if (leader === undefined) return [{ do: 'join', server }];

  const order = { type: 'ChangeConfiguration', change: { kind: 'addServer', server } } as const;
  return [
    { do: 'join', server },
    { do: 'tell', address: leader, order },
  ];
}

function changeClock({ random, timeoutUs }: MoveContext, server: ServerId): ClusterAction[] {
  if (random.chance(50)) {
    const distanceUs = random.between(1, timeoutUs * random.pick([1, 5, 100]));
    return [{ do: 'setClock', server, jumpUs: random.chance(50) ? distanceUs : -distanceUs }];
  }

  const percent = random.pick([25, 70, 96, 100, 100, 104, 150, 400]);
  return [{ do: 'setClock', server, ratePpm: (NOMINAL_CLOCK_RATE_PPM * percent) / 100 }];
}

function changeDisk({ random, timeoutUs }: MoveContext, server: ServerId): ClusterAction[] {
  const speed = random.pick<DiskSpeed>([
    'hangs',
    { lowUs: 0, highUs: 0 },
    { lowUs: 0, highUs: timeoutUs / 2 },
    { lowUs: timeoutUs / 10, highUs: timeoutUs / 5 },
  ]);
  return [{ do: 'setDisk', server, speed }];
}

/** Inverts a flag of the server, and sometimes gives all other servers the same value. */
function toggleFlag({ run, spec, random, changingFlags }: MoveContext, target: ServerId): ClusterAction[] {
  const flag = random.pick(random.chance(80) ? changingFlags : FLAG_NAMES);
  const wasOn = getServerRaftConfig(spec, target, false, run.host(target).switches)[flag];

  const servers = random.chance(40) ? listServerIds(run) : [target];
  return servers.map((server) => ({ do: 'setSwitches', server, switches: { [flag]: !wasOn } }));
}

/** Hands the leadership to the server or, if it is the leader, to a random one. */
function transferLeadership({ run, random }: MoveContext, server: ServerId): ClusterAction[] {
  const address = findCurrentLeader(run)?.raft.id ?? server;
  const to = address === server ? random.pick(listServerIds(run)) : server;
  return [{ do: 'tell', address, order: { type: 'TransferLeadership', to } }];
}

function timeOutClient({ spec, random }: MoveContext): ClusterAction[] {
  return [{ do: 'tell', address: CLIENT_ADDRESS_BASE + random.between(1, spec.clients), order: { type: 'TimeOut' } }];
}

/** Retries at the server, at the leader or at one of the client's choice. */
function retryRequest({ run, spec, random }: MoveContext, target: ServerId): ClusterAction[] {
  const address = CLIENT_ADDRESS_BASE + random.between(1, spec.clients);
  const server = random.pick([target, findCurrentLeader(run)?.raft.id ?? null, null]);
  return [{ do: 'tell', address, order: { type: 'Retry', server } }];
}

function changeConfiguration(context: MoveContext): ClusterAction[] {
  const action = sampleConfigurationChange(context.run, withJoinedServers(context), context.random);
  return action === null ? [] : [action];
}
