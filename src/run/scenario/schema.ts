import * as v from 'valibot';
import { NOMINAL_CLOCK_RATE_PPM } from '../../engine/simulation/clock.ts';
import { FLAG_NAMES, type FlagName, SWITCH_NAMES, SWITCHES, type Switch, type Switches } from '../../raft/switches.ts';
import { BROKEN_RULES_IN_CANONICAL_ORDER, SCENARIO_DEFAULTS } from './published.ts';
import {
  booleanSchema,
  clientRefSchema,
  customSchema,
  eitherSchema,
  enumSchema,
  hostOrLeaderSchema,
  hostRefSchema,
  integerSchema,
  listSchema,
  logCommandSchema,
  messageNameSchema,
  millisecondsSchema,
  msRangeSchema,
  objectSchema,
  operationSchema,
  optionalSchema,
  percentSchema,
  recordSchema,
  serverIdSchema,
  serverOrLeaderSchema,
  serverRefSchema,
  sortedRecordSchema,
  storeKeySchema,
  storeValueSchema,
  taggedUnionSchema,
  textSchema,
  withCanonicalForm,
} from './schema-builders.ts';
import { brokenRuleSchema, MAX_STEP, stopSchema, triggerFields } from './stop-schema.ts';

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

const term = integerSchema(0, LIMITS.term);
const index = integerSchema(0, LIMITS.term);
const positive = integerSchema(1, LIMITS.term);

function isRecord(input: unknown): boolean {
  return typeof input === 'object' && input !== null;
}

const fullEntry = objectSchema({ term: positive, command: logCommandSchema });
/** A bare term is an entry of that term with a no-op. */
const entry = withCanonicalForm(eitherSchema(isRecord, fullEntry, positive), (json) =>
  typeof json !== 'number' && json.command === 'no-op' ? json.term : json,
);
const entries = listSchema(LIMITS.logEntries, entry);

/** A snapshot is everything up to (lastIndex, lastTerm) as the contents of the state machine. */
const snapshotEnd = { lastIndex: positive, lastTerm: positive };
const contents = sortedRecordSchema(storeKeySchema, storeValueSchema);

const role = enumSchema('follower', 'pre-candidate', 'candidate', 'leader');
const votes = listSchema(LIMITS.servers, serverRefSchema);

/** A server that does not start empty. */
const state = objectSchema({
  currentTerm: optionalSchema(term, 0),
  votedFor: optionalSchema(serverRefSchema),
  /** What follows the snapshot, where there is one. */
  log: optionalSchema(entries, []),
  snapshot: optionalSchema(objectSchema({ ...snapshotEnd, contents: optionalSchema(contents, {}) })),
  commitIndex: optionalSchema(index),
  role: optionalSchema(role, 'follower'),
  leaderId: optionalSchema(serverRefSchema),
  /** Who voted for this candidate or leader, or pre-voted for this pre-candidate. */
  votes: optionalSchema(votes, []),
  /** Of a leader, by server. */
  nextIndex: optionalSchema(sortedRecordSchema(serverRefSchema, index), {}),
  matchIndex: optionalSchema(sortedRecordSchema(serverRefSchema, index, 0), {}),
  down: optionalSchema(booleanSchema, false),
});

const serverList = listSchema(
  LIMITS.servers,
  objectSchema({
    id: serverIdSchema,
    /** Shown in the page instead of the id. */
    label: optionalSchema(textSchema(16), ''),
    /** Flags of `raft` that differ for this server. */
    raft: optionalSchema(objectSchema(flagMembers())),
    state: optionalSchema(state, {}),
  }),
  1,
);
const serverCount = integerSchema(1, LIMITS.servers);

/** Some of the servers, at least one. */
const someServers = listSchema(LIMITS.servers, serverRefSchema, 1);

const candidate = {
  candidateId: optionalSchema(serverRefSchema),
  lastLogIndex: optionalSchema(index, 0),
  lastLogTerm: optionalSchema(term, 0),
};
/** A message that is on its way when the run starts. */
const message = taggedUnionSchema(
  'type',
  { from: serverRefSchema, to: serverRefSchema },
  {
    /** `byTransfer`: the leader itself has told the candidate to start an election. */
    RequestVoteRequest: { term, ...candidate, byTransfer: optionalSchema(booleanSchema, false) },
    RequestVoteResponse: { term, voteGranted: booleanSchema },
    PreVoteRequest: { term, ...candidate },
    PreVoteResponse: { term, voteGranted: booleanSchema },
    AppendEntriesRequest: {
      term,
      leaderId: optionalSchema(serverRefSchema),
      prevLogIndex: optionalSchema(index, 0),
      prevLogTerm: optionalSchema(term, 0),
      entries: optionalSchema(entries, []),
      leaderCommit: optionalSchema(index, 0),
    },
    AppendEntriesResponse: {
      term,
      success: booleanSchema,
      matchIndex: optionalSchema(index, 0),
      prevLogIndex: optionalSchema(index, 0),
      conflict: optionalSchema(objectSchema({ term: optionalSchema(term), index })),
    },
    /** A snapshot as a whole, in one message. */
    InstallSnapshotRequest: {
      term,
      leaderId: optionalSchema(serverRefSchema),
      ...snapshotEnd,
      contents: optionalSchema(contents),
    },
    InstallSnapshotResponse: {
      term,
      lastIndex: positive,
      offset: optionalSchema(index, 0),
      received: optionalSchema(index, 0),
      matchIndex: optionalSchema(index, 0),
    },
    TimeoutNowRequest: { term, leaderId: optionalSchema(serverRefSchema), lastLogIndex: optionalSchema(index, 0) },
  },
);

const script = listSchema(LIMITS.scripted, millisecondsSchema());
const ends = { from: hostRefSchema, to: hostRefSchema };
const timing = {
  latencyMs: optionalSchema(msRangeSchema()),
  lossPercent: optionalSchema(percentSchema),
  duplicatePercent: optionalSchema(percentSchema),
};

/** What differs on a connection, in one direction. `scriptMs`: latencies of its first messages, before the range counts. */
const link = objectSchema({
  ...ends,
  ...timing,
  scriptMs: optionalSchema(script, []),
  cut: optionalSchema(booleanSchema, false),
});
const network = objectSchema({
  /** One way. */
  latencyMs: optionalSchema(msRangeSchema(), SCENARIO_DEFAULTS.latencyMs),
  lossPercent: optionalSchema(percentSchema, 0),
  duplicatePercent: optionalSchema(percentSchema, 0),
  links: optionalSchema(
    withCanonicalForm(listSchema(400, link), (links) =>
      links.filter(({ from: _, to: __, cut, scriptMs = [], ...own }) => {
        return cut === true || scriptMs.length > 0 || Object.keys(own).length > 0;
      }),
    ),
    [],
  ),
});

const writeRange = msRangeSchema();
const slowWrite = objectSchema({ range: writeRange, slowPercent: percentSchema, slowMs: writeRange });
/** How long a write takes: a range, or one for most writes and another for the slow ones among them. */
const write = withCanonicalForm(
  eitherSchema((input) => isRecord(input) && !Array.isArray(input), slowWrite, writeRange),
  (json) => (typeof json === 'object' && 'range' in json && json.slowPercent === 0 ? json.range : json),
);

/** 1000000 is a clock that runs true. A tenth to ten times as fast: times stay far below what a number can count. */
const ratePpm = integerSchema(100_000, 10_000_000);
/** How far a clock is set forward or back. */
const jump = millisecondsSchema(-1_000_000);

const both = optionalSchema(booleanSchema, false);
const targets = { from: hostOrLeaderSchema, to: hostOrLeaderSchema };
const timer = enumSchema('election', 'heartbeat');

/** With these, an action that is placed by time comes again `every` so many ms, until that time. */
const repeatFields = { every: optionalSchema(millisecondsSchema(0.001)), until: optionalSchema(millisecondsSchema()) };

/** What can be done. `leader` in place of a server is whichever leads when the action is taken. A message is named `S1>S2#5` (the fifth from S1 to S2) or `S1>S2#5.1` (its first duplicate). */
const action = taggedUnionSchema(
  'do',
  /** `off`: it stands in the list and is not done. */
  { ...triggerFields, ...repeatFields, off: optionalSchema(v.literal(true, 'expected true, or no "off" at all')) },
  {
    crash: { server: serverOrLeaderSchema },
    restart: { server: serverRefSchema },
    pause: { server: serverOrLeaderSchema },
    resume: { server: serverOrLeaderSchema },
    wipe: { server: serverOrLeaderSchema },
    /** A server that was not there before starts, empty; the next number after the last one. */
    join: { server: serverRefSchema },
    cut: { ...targets, both },
    heal: { ...targets, both },
    partition: { groups: listSchema(LIMITS.servers, listSchema(LIMITS.servers + 1, serverOrLeaderSchema)) },
    healAll: {},
    setLink: { ...targets, both, ...timing, scriptMs: optionalSchema(script) },
    drop: { message: messageNameSchema },
    hold: { message: messageNameSchema },
    release: { message: messageNameSchema },
    deliver: { message: messageNameSchema },
    /** The message arrives now, and its receiver says yes or no to it, whatever Raft says. */
    decide: { message: messageNameSchema, answer: booleanSchema },
    duplicate: { message: messageNameSchema },
    delay: { message: messageNameSchema, byMs: millisecondsSchema() },
    fireTimer: { server: serverOrLeaderSchema, timer },
    freezeTimer: { server: serverOrLeaderSchema, timer },
    unfreezeTimer: { server: serverOrLeaderSchema, timer },
    /** From then on the server's clock runs at this rate, or says so much more or less. */
    setClock: { server: serverOrLeaderSchema, ratePpm: optionalSchema(ratePpm), jumpMs: optionalSchema(jump) },
    /** From then on writes take so long, or none ends. Without either, the disk works as at the start. */
    setDisk: {
      server: serverOrLeaderSchema,
      writeMs: optionalSchema(write),
      hangs: optionalSchema(booleanSchema, false),
    },
    /** From then on these switches of `raft` are on or off at the server. */
    setSwitches: { server: serverOrLeaderSchema, ...flagMembers() },
    /** Without `server` the client asks one at random (a keyed draw). */
    submit: {
      client: clientRefSchema,
      command: operationSchema,
      server: optionalSchema(serverOrLeaderSchema),
      read: optionalSchema(enumSchema(...SWITCHES.reads.options)),
    },
    /** The next step, chosen by hand. `host` is a server or a client; `write` counts the writes of a server's disk. */
    takeMessage: { message: messageNameSchema },
    takeTimer: { host: hostRefSchema, timer },
    takeWrite: { server: serverRefSchema, write: integerSchema(1, MAX_STEP) },
    /** Values of a server set by hand, one after the other in this order; from there on it is not Raft. */
    edit: {
      server: serverOrLeaderSchema,
      currentTerm: optionalSchema(term),
      votedFor: optionalSchema(v.nullable(serverRefSchema)),
      /** The entry at an index, also the first after the end; null removes it and all that follow. */
      log: optionalSchema(objectSchema({ index: positive, entry: v.nullable(entry) })),
      commitIndex: optionalSchema(index),
      lastApplied: optionalSchema(index),
      role: optionalSchema(role),
      leaderId: optionalSchema(v.nullable(serverRefSchema)),
      votes: optionalSchema(votes),
      nextIndex: optionalSchema(recordSchema(serverRefSchema, index), {}),
      matchIndex: optionalSchema(recordSchema(serverRefSchema, index), {}),
      /** Keys of the state machine; null removes one. */
      contents: optionalSchema(recordSchema(storeKeySchema, v.nullable(storeValueSchema)), {}),
    },
    /** A server is told to change the configuration. `server` is the one that is told. */
    addServer: { server: serverOrLeaderSchema, add: serverRefSchema },
    removeServer: { server: serverOrLeaderSchema, remove: serverRefSchema },
    addLearner: { server: serverOrLeaderSchema, add: serverRefSchema },
    promote: { server: serverOrLeaderSchema, learner: serverRefSchema },
    demote: { server: serverOrLeaderSchema, voter: serverRefSchema },
    /** `voters`: everybody who shall vote. */
    changeConfiguration: { server: serverOrLeaderSchema, voters: someServers },
    /** The server is told to take a snapshot. */
    snapshot: { server: serverOrLeaderSchema },
    /** The server is told to hand its leadership over. */
    transfer: { server: serverOrLeaderSchema, to: serverRefSchema },
    /** A process of a lesson does something that its protocol knows by this name. */
    act: { server: serverRefSchema, what: textSchema(40), to: optionalSchema(serverRefSchema) },
  },
);

/** A small protocol of a lesson. Servers are its processes; their labels are what it calls them. */
const lesson = objectSchema({
  protocol: enumSchema(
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
  numbers: optionalSchema(recordSchema(textSchema(40), integerSchema(-1_000_000, 1_000_000))),
  /** What a process starts with. Default 0. */
  start: optionalSchema(recordSchema(serverRefSchema, integerSchema(-1_000_000, 1_000_000))),
  /** Events of one process or, with `to`, events that send a message, whose arrival has a name of its own. */
  events: optionalSchema(
    listSchema(
      100,
      objectSchema({
        name: textSchema(12),
        to: optionalSchema(serverRefSchema),
        message: optionalSchema(textSchema(12)),
        arrival: optionalSchema(textSchema(12)),
      }),
    ),
  ),
});

type SwitchMembers = {
  [K in keyof Switches]: v.ExactOptionalSchema<v.GenericSchema<unknown, Switches[K]>, undefined>;
};

/** A member for every switch of the table. */
function switches(): SwitchMembers {
  const members = SWITCH_NAMES.map(
    (name) => [name, optionalSchema(switchSchema(SWITCHES[name]), SWITCHES[name].absent)] as const,
  );
  return Object.fromEntries(members) as unknown as SwitchMembers;
}

/** A member for every switch that is only on or off. */
function flagMembers() {
  const members = FLAG_NAMES.map((name) => [name, optionalSchema(booleanSchema)] as const);
  return Object.fromEntries(members) as unknown as Pick<SwitchMembers, FlagName>;
}

function switchSchema(choice: Switch): v.GenericSchema {
  switch (choice.kind) {
    case 'flag':
      return booleanSchema;
    case 'whole':
      return integerSchema(choice.least, choice.most);
    case 'choice':
      return enumSchema(...choice.options);
  }
}

export const scenarioSchema = objectSchema({
  raftlight: enumSchema(1),
  title: optionalSchema(textSchema(200), ''),
  about: optionalSchema(textSchema(4_000), ''),
  seed: optionalSchema(integerSchema(0, LIMITS.seed), SCENARIO_DEFAULTS.seed),
  /** How many servers, or each of them in order. */
  servers: eitherSchema(Array.isArray, serverList, serverCount),
  /** Who votes at first; the others wait to be added. Default: all servers. */
  configuration: optionalSchema(someServers),
  clients: optionalSchema(integerSchema(0, LIMITS.clients), SCENARIO_DEFAULTS.clients),
  messages: optionalSchema(listSchema(LIMITS.messages, message), []),
  raft: optionalSchema(
    objectSchema({
      electionTimeoutMs: optionalSchema(msRangeSchema(0.001), SCENARIO_DEFAULTS.electionTimeoutMs),
      /** Timeouts are longer than the shortest one by a multiple of this. 0: by any time. */
      timeoutStepMs: optionalSchema(millisecondsSchema(), 0),
      heartbeatMs: optionalSchema(millisecondsSchema(0.001), SCENARIO_DEFAULTS.heartbeatMs),
      ...switches(),
      clientTimeoutMs: optionalSchema(millisecondsSchema(0.001), SCENARIO_DEFAULTS.clientTimeoutMs),
      /** How long a server works for each answer to a client, and for each entry that it sends to another server. */
      commandWorkMs: optionalSchema(millisecondsSchema(), 0),
      entryWorkMs: optionalSchema(millisecondsSchema(), 0),
    }),
    {},
  ),
  /** Rules broken on purpose: what follows is not Raft. */
  broken: optionalSchema(
    withCanonicalForm(listSchema(BROKEN_RULES_IN_CANONICAL_ORDER.length, brokenRuleSchema), (names) =>
      BROKEN_RULES_IN_CANONICAL_ORDER.filter((name) => names.includes(name)),
    ),
    [],
  ),
  /** Nobody is told which rules are broken. */
  secret: optionalSchema(booleanSchema, false),
  network: optionalSchema(network, {}),
  disks: optionalSchema(
    objectSchema({
      writeMs: optionalSchema(write, SCENARIO_DEFAULTS.writeMs),
      servers: optionalSchema(sortedRecordSchema(serverRefSchema, write), {}),
    }),
    {},
  ),
  timers: optionalSchema(
    objectSchema({
      /** All timers stand still until an action lets one run or fires it. */
      frozen: optionalSchema(booleanSchema, false),
      /** The first delays of a server's election timer, by its nth arming; after them it is drawn. */
      scriptMs: optionalSchema(sortedRecordSchema(serverRefSchema, script, []), {}),
    }),
    {},
  ),
  /** By server: how its clock runs. */
  clocks: optionalSchema(
    sortedRecordSchema(serverRefSchema, objectSchema({ ratePpm }), { ratePpm: NOMINAL_CLOCK_RATE_PPM }),
    {},
  ),
  /** Every message is held when it is sent, so that a figure can be played message by message. */
  holdMessages: optionalSchema(booleanSchema, false),
  /** What the servers run instead of Raft. */
  lesson: optionalSchema(lesson),
  actions: optionalSchema(listSchema(LIMITS.actions, action), []),
  beats: optionalSchema(listSchema(LIMITS.beats, stopSchema), []),
  /** What the page shows at first. Has no influence on the run. */
  view: optionalSchema(
    objectSchema({
      panels: optionalSchema(listSchema(16, textSchema(32))),
      /** The stamps on the events of the space-time diagram. Default none. */
      stamps: optionalSchema(enumSchema('none', 'lamport', 'vector')),
      /** What stands where the logs are. Default none: the logs. */
      picture: optionalSchema(enumSchema('none', 'elections', 'vote', 'clocks', 'roles')),
      /** How much virtual time the space-time diagram shows at first, in ms. */
      spanMs: optionalSchema(millisecondsSchema(1)),
      /** Virtual seconds per second of watching. */
      speed: optionalSchema(
        customSchema<number>(
          (value) => typeof value === 'number' && value >= 0.0001 && value <= 100,
          'a number from 0.0001 to 100',
          { type: 'number', minimum: 0.0001, maximum: 100 },
        ),
      ),
    }),
    {},
  ),
});
