import * as v from 'valibot';
import { NOMINAL_CLOCK_RATE_PPM } from '../../engine/simulation/clock.ts';
import { FLAG_NAMES, type FlagName, SWITCH_NAMES, SWITCHES, type Switch, type Switches } from '../../raft/switches.ts';
import { beat, brokenRule, MAX_STEP, place } from './beat-schema.ts';
import {
  byName,
  byNameInOrder,
  client,
  command,
  either,
  family,
  flag,
  host,
  key,
  list,
  maybe,
  messageName,
  ms,
  msRange,
  object,
  oneOf,
  operation,
  percent,
  piece,
  server,
  serverId,
  target,
  targetHost,
  text,
  value,
  whole,
  writtenAs,
} from './pieces.ts';
import { BROKEN_RULES_IN_ORDER, STANDARD } from './published.ts';

/**
 * Scenario format, version 1, as it stands in a file (docs/scenario-format.md). Everything that a run depends on is in
 * here, and stands here only: the types of src/run/scenario/types.ts, the checks, and the canonical text follow from it.
 * An absent member has its documented default, which never changes. Times are milliseconds with at most three decimals.
 * Members stand in the order in which they are written out.
 */

const LIMITS = {
  servers: 9,
  clients: 9,
  actions: 20_000,
  beats: 200,
  logEntries: 10_000,
  messages: 1_000,
  scripted: 1_000,
  seed: 0xffffffff,
  term: 1_000_000_000,
} as const;

const term = whole(0, LIMITS.term);
const index = whole(0, LIMITS.term);
const fromOne = whole(1, LIMITS.term);

function isRecord(input: unknown): boolean {
  return typeof input === 'object' && input !== null;
}

const fullEntry = object({ term: fromOne, command });
/** A bare term is an entry of that term with a no-op. */
const entry = writtenAs(either(isRecord, fullEntry, fromOne), (json) =>
  typeof json !== 'number' && json.command === 'no-op' ? json.term : json,
);
const entries = list(LIMITS.logEntries, entry);

/** A snapshot is everything up to (lastIndex, lastTerm) as the contents of the state machine. */
const snapshotEnd = { lastIndex: fromOne, lastTerm: fromOne };
const contents = byNameInOrder(key, value);

const role = oneOf('follower', 'pre-candidate', 'candidate', 'leader');
const votes = list(LIMITS.servers, server);

/** A server that does not start empty. */
const state = object({
  currentTerm: maybe(term, 0),
  votedFor: maybe(server),
  /** What follows the snapshot, where there is one. */
  log: maybe(entries, []),
  snapshot: maybe(object({ ...snapshotEnd, contents: maybe(contents, {}) })),
  commitIndex: maybe(index),
  role: maybe(role, 'follower'),
  leaderId: maybe(server),
  /** Who voted for this candidate or leader, or pre-voted for this pre-candidate. */
  votes: maybe(votes, []),
  /** Of a leader, by server. */
  nextIndex: maybe(byNameInOrder(server, index), {}),
  matchIndex: maybe(byNameInOrder(server, index, 0), {}),
  down: maybe(flag, false),
});

const serverList = list(
  LIMITS.servers,
  object({
    id: serverId,
    /** Shown in the page instead of the id. */
    label: maybe(text(16), ''),
    /** Flags of `raft` that differ for this server. */
    raft: maybe(object(flagMembers())),
    state: maybe(state, {}),
  }),
  1,
);
const serverCount = whole(1, LIMITS.servers);

/** Some of the servers, at least one. */
const someServers = list(LIMITS.servers, server, 1);

const candidate = { candidateId: maybe(server), lastLogIndex: maybe(index, 0), lastLogTerm: maybe(term, 0) };
/** A message that is on its way when the run starts. */
const message = family(
  'type',
  { from: server, to: server },
  {
    /** `byTransfer`: the leader itself has told the candidate to start an election. */
    RequestVoteRequest: { term, ...candidate, byTransfer: maybe(flag, false) },
    RequestVoteResponse: { term, voteGranted: flag },
    PreVoteRequest: { term, ...candidate },
    PreVoteResponse: { term, voteGranted: flag },
    AppendEntriesRequest: {
      term,
      leaderId: maybe(server),
      prevLogIndex: maybe(index, 0),
      prevLogTerm: maybe(term, 0),
      entries: maybe(entries, []),
      leaderCommit: maybe(index, 0),
    },
    AppendEntriesResponse: {
      term,
      success: flag,
      matchIndex: maybe(index, 0),
      prevLogIndex: maybe(index, 0),
      conflict: maybe(object({ term: maybe(term), index })),
    },
    /** A snapshot as a whole, in one message. */
    InstallSnapshotRequest: { term, leaderId: maybe(server), ...snapshotEnd, contents: maybe(contents) },
    InstallSnapshotResponse: {
      term,
      lastIndex: fromOne,
      offset: maybe(index, 0),
      received: maybe(index, 0),
      matchIndex: maybe(index, 0),
    },
    TimeoutNowRequest: { term, leaderId: maybe(server), lastLogIndex: maybe(index, 0) },
  },
);

const script = list(LIMITS.scripted, ms());
const ends = { from: host, to: host };
const timing = { latencyMs: maybe(msRange()), lossPercent: maybe(percent), duplicatePercent: maybe(percent) };

/** What differs on a connection, in one direction. `scriptMs`: latencies of its first messages, before the range counts. */
const link = object({ ...ends, ...timing, scriptMs: maybe(script, []), cut: maybe(flag, false) });
const network = object({
  /** One way. */
  latencyMs: maybe(msRange(), STANDARD.latencyMs),
  lossPercent: maybe(percent, 0),
  duplicatePercent: maybe(percent, 0),
  links: maybe(
    writtenAs(list(400, link), (links) =>
      links.filter(({ from: _, to: __, cut, scriptMs = [], ...own }) => {
        return cut === true || scriptMs.length > 0 || Object.keys(own).length > 0;
      }),
    ),
    [],
  ),
});

const writeRange = msRange();
const slowWrite = object({ range: writeRange, slowPercent: percent, slowMs: writeRange });
/** How long a write takes: a range, or one for most writes and another for the slow ones among them. */
const write = writtenAs(
  either((input) => isRecord(input) && !Array.isArray(input), slowWrite, writeRange),
  (json) => (typeof json === 'object' && 'range' in json && json.slowPercent === 0 ? json.range : json),
);

/** 1000000 is a clock that runs true. A tenth to ten times as fast: times stay far below what a number can count. */
const ratePpm = whole(100_000, 10_000_000);
/** How far a clock is set forward or back. */
const jump = ms(-1_000_000);

const both = maybe(flag, false);
const targets = { from: targetHost, to: targetHost };
const timer = oneOf('election', 'heartbeat');

/** With these, an action that is placed by time comes again `every` so many ms, until that time. */
const again = { every: maybe(ms(0.001)), until: maybe(ms()) };

/** What can be done. `leader` in place of a server is whichever leads when the action is taken. A message is named `S1>S2#5` (the fifth from S1 to S2) or `S1>S2#5.1` (its first duplicate). */
const action = family(
  'do',
  /** `off`: it stands in the list and is not done. */
  { ...place, ...again, off: maybe(v.literal(true, 'expected true, or no "off" at all')) },
  {
    crash: { server: target },
    restart: { server },
    pause: { server: target },
    resume: { server: target },
    wipe: { server: target },
    /** A server that was not there before starts, empty; the next number after the last one. */
    join: { server },
    cut: { ...targets, both },
    heal: { ...targets, both },
    partition: { groups: list(LIMITS.servers, list(LIMITS.servers + 1, target)) },
    healAll: {},
    setLink: { ...targets, both, ...timing, scriptMs: maybe(script) },
    drop: { message: messageName },
    hold: { message: messageName },
    release: { message: messageName },
    deliver: { message: messageName },
    /** The message arrives now, and its receiver says yes or no to it, whatever Raft says. */
    decide: { message: messageName, answer: flag },
    duplicate: { message: messageName },
    delay: { message: messageName, byMs: ms() },
    fireTimer: { server: target, timer },
    freezeTimer: { server: target, timer },
    unfreezeTimer: { server: target, timer },
    /** From then on the server's clock runs at this rate, or says so much more or less. */
    setClock: { server: target, ratePpm: maybe(ratePpm), jumpMs: maybe(jump) },
    /** From then on writes take so long, or none ends. Without either, the disk works as at the start. */
    setDisk: { server: target, writeMs: maybe(write), hangs: maybe(flag, false) },
    /** From then on these switches of `raft` are on or off at the server. */
    setSwitches: { server: target, ...flagMembers() },
    /** Without `server` the client asks one at random (a keyed draw). */
    submit: { client, command: operation, server: maybe(target), read: maybe(oneOf(...SWITCHES.reads.options)) },
    /** The next step, chosen by hand. `host` is a server or a client; `write` counts the writes of a server's disk. */
    takeMessage: { message: messageName },
    takeTimer: { host, timer },
    takeWrite: { server, write: whole(1, MAX_STEP) },
    /** Values of a server set by hand, one after the other in this order; from there on it is not Raft. */
    edit: {
      server: target,
      currentTerm: maybe(term),
      votedFor: maybe(v.nullable(server)),
      /** The entry at an index, also the first after the end; null removes it and all that follow. */
      log: maybe(object({ index: fromOne, entry: v.nullable(entry) })),
      commitIndex: maybe(index),
      lastApplied: maybe(index),
      role: maybe(role),
      leaderId: maybe(v.nullable(server)),
      votes: maybe(votes),
      nextIndex: maybe(byName(server, index), {}),
      matchIndex: maybe(byName(server, index), {}),
      /** Keys of the state machine; null removes one. */
      contents: maybe(byName(key, v.nullable(value)), {}),
    },
    /** A server is told to change the configuration. `server` is the one that is told. */
    addServer: { server: target, add: server },
    removeServer: { server: target, remove: server },
    addLearner: { server: target, add: server },
    promote: { server: target, learner: server },
    demote: { server: target, voter: server },
    /** `voters`: everybody who shall vote. */
    changeConfiguration: { server: target, voters: someServers },
    /** The server is told to take a snapshot. */
    snapshot: { server: target },
    /** The server is told to hand its leadership over. */
    transfer: { server: target, to: server },
    /** A process of a lesson does something that its protocol knows by this name. */
    act: { server, what: text(40), to: maybe(server) },
  },
);

/** A small protocol of a lesson. Servers are its processes; their labels are what it calls them. */
const lesson = object({
  protocol: oneOf(
    'events',
    'bully',
    'ring',
    'drifting-clocks',
    'averaging-clocks',
    'lock-server',
    'accounts',
    'replicas',
    'paxos',
    'chord',
    'file-search',
    'file-parts',
  ),
  /** Numbers that the protocol knows by name. */
  numbers: maybe(byName(text(40), whole(-1_000_000, 1_000_000))),
  /** What a process starts with. Default 0. */
  start: maybe(byName(server, whole(-1_000_000, 1_000_000))),
  /** Events of one process or, with `to`, events that send a message, whose arrival has a name of its own. */
  events: maybe(
    list(100, object({ name: text(12), to: maybe(server), message: maybe(text(12)), arrival: maybe(text(12)) })),
  ),
});

type SwitchMembers = {
  [K in keyof Switches]: v.ExactOptionalSchema<v.GenericSchema<unknown, Switches[K]>, undefined>;
};

/** A member for every switch of the table. */
function switches(): SwitchMembers {
  const members = SWITCH_NAMES.map((name) => [name, maybe(shapeOf(SWITCHES[name]), SWITCHES[name].absent)] as const);
  return Object.fromEntries(members) as unknown as SwitchMembers;
}

/** A member for every switch that is only on or off. */
function flagMembers() {
  const members = FLAG_NAMES.map((name) => [name, maybe(flag)] as const);
  return Object.fromEntries(members) as unknown as Pick<SwitchMembers, FlagName>;
}

function shapeOf(choice: Switch): v.GenericSchema {
  switch (choice.kind) {
    case 'flag':
      return flag;
    case 'whole':
      return whole(choice.least, choice.most);
    case 'choice':
      return oneOf(...choice.options);
  }
}

export const scenarioSchema = object({
  raftlight: oneOf(1),
  title: maybe(text(200), ''),
  about: maybe(text(4_000), ''),
  seed: maybe(whole(0, LIMITS.seed), STANDARD.seed),
  /** How many servers, or each of them in order. */
  servers: either(Array.isArray, serverList, serverCount),
  /** Who votes at first; the others wait to be added. Default: all servers. */
  configuration: maybe(someServers),
  clients: maybe(whole(0, LIMITS.clients), STANDARD.clients),
  messages: maybe(list(LIMITS.messages, message), []),
  raft: maybe(
    object({
      electionTimeoutMs: maybe(msRange(0.001), STANDARD.electionTimeoutMs),
      /** Timeouts are longer than the shortest one by a multiple of this. 0: by any time. */
      timeoutStepMs: maybe(ms(), 0),
      heartbeatMs: maybe(ms(0.001), STANDARD.heartbeatMs),
      ...switches(),
      clientTimeoutMs: maybe(ms(0.001), STANDARD.clientTimeoutMs),
      /** How long a server works for each answer to a client, and for each entry that it sends to another server. */
      commandWorkMs: maybe(ms(), 0),
      entryWorkMs: maybe(ms(), 0),
    }),
    {},
  ),
  /** Rules broken on purpose: what follows is not Raft. */
  broken: maybe(
    writtenAs(list(BROKEN_RULES_IN_ORDER.length, brokenRule), (names) =>
      BROKEN_RULES_IN_ORDER.filter((name) => names.includes(name)),
    ),
    [],
  ),
  /** Nobody is told which rules are broken. */
  secret: maybe(flag, false),
  network: maybe(network, {}),
  disks: maybe(
    object({ writeMs: maybe(write, STANDARD.writeMs), servers: maybe(byNameInOrder(server, write), {}) }),
    {},
  ),
  timers: maybe(
    object({
      /** All timers stand still until an action lets one run or fires it. */
      frozen: maybe(flag, false),
      /** The first delays of a server's election timer, by its nth arming; after them it is drawn. */
      scriptMs: maybe(byNameInOrder(server, script, []), {}),
    }),
    {},
  ),
  /** By server: how its clock runs. */
  clocks: maybe(byNameInOrder(server, object({ ratePpm }), { ratePpm: NOMINAL_CLOCK_RATE_PPM }), {}),
  /** Every message is held when it is sent, so that a figure can be played message by message. */
  holdMessages: maybe(flag, false),
  /** What the servers run instead of Raft. */
  lesson: maybe(lesson),
  actions: maybe(list(LIMITS.actions, action), []),
  beats: maybe(list(LIMITS.beats, beat), []),
  /** What the page shows at first. Has no influence on the run. */
  view: maybe(
    object({
      panels: maybe(list(16, text(32))),
      /** The stamps on the events of the space-time diagram. Default none. */
      stamps: maybe(oneOf('none', 'lamport', 'vector')),
      /** What stands where the logs are. Default none: the logs. */
      picture: maybe(oneOf('none', 'elections', 'vote', 'clocks', 'roles')),
      /** How much virtual time the space-time diagram shows at first, in ms. */
      spanMs: maybe(ms(1)),
      /** Virtual seconds per second of watching. */
      speed: maybe(
        piece<number>(
          (value) => typeof value === 'number' && value >= 0.0001 && value <= 100,
          'a number from 0.0001 to 100',
          { type: 'number', minimum: 0.0001, maximum: 100 },
        ),
      ),
    }),
    {},
  ),
});
