import * as v from 'valibot';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import { type RuleId, rules } from '#raft/rules.ts';
import { FLAG_NAMES, type FlagName, SWITCH_NAMES, SWITCHES, type Switch, type Switches } from '#raft/switches.ts';
import { BROKEN_RULES_IN_CANONICAL_ORDER, SCENARIO_DEFAULTS } from './published.ts';
import {
  booleanSchema,
  clientRefSchema,
  codeSchema,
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
  patternSchema,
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
import { MAX_STEP, triggerFields } from './trigger-schema.ts';

/**
 * The scenario file format, version 1 (docs/reference/scenario-format.md). It covers everything that a run depends on
 * and is the single source for the types in src/scenario/types.ts, the validation and the canonical text. An absent
 * property has its documented default, which never changes. Times are milliseconds with at most three decimals.
 * Properties are declared in output order.
 */

const language = patternSchema(/^[a-z]{2,3}(-[A-Za-z0-9]{2,8})?$/, 'a language such as "en"');
/** A text keyed by language code. English is required. */
const translated = v.pipe(
  recordSchema(language, textSchema(2_000)),
  v.custom<{ en: string; [language: string]: string }>(
    (value) => typeof value === 'object' && value !== null && 'en' in value,
    'the English text "en" is missing',
  ),
);
const brokenRuleSchema = enumSchema(...BROKEN_RULES_IN_CANONICAL_ORDER);

/** A query about the run. Its syntax is checked later, by code that knows the query language. */
const querySchema = textSchema(400);
/**
 * A choice that makes a claim about the run, and is correct if the claim holds when the answer is revealed. `mistake`
 * is the broken rule under which it would hold. `reply` is the feedback for choosing it wrongly.
 */
const claim = objectSchema({
  says: translated,
  holds: querySchema,
  mistake: optionalSchema(brokenRuleSchema),
  reply: optionalSchema(translated),
  /** The terms of a log, which the page draws as cells in place of `says`. */
  log: optionalSchema(listSchema(16, integerSchema(0, MAX_STEP))),
});
const choice = eitherSchema(
  (input) => typeof input === 'object' && input !== null && ('says' in input || 'holds' in input),
  claim,
  translated,
);
/** Feedback for specific wrong answers. */
function replies<S extends v.GenericSchema>(answer: S) {
  return optionalSchema(listSchema(20, objectSchema({ to: answer, says: translated })));
}
/**
 * A question answered by tapping the picture: a log index, or the servers for which a condition holds. Both are given
 * as queries.
 */
const tap = eitherSchema(
  (input) => typeof input === 'object' && input !== null && 'servers' in input,
  objectSchema({ servers: querySchema, replies: replies(listSchema(9, serverRefSchema)) }),
  objectSchema({ index: querySchema, replies: replies(integerSchema(0, MAX_STEP)) }),
);
/** What to highlight: a host or message by name (`S3`, `S1>S2#5`), or a log entry. */
const light = eitherSchema(
  (input) => typeof input === 'string',
  textSchema(32),
  objectSchema({ index: integerSchema(1, MAX_STEP), term: integerSchema(0, MAX_STEP) }),
);
const DECIDING_RULES = Object.keys(rules) as [RuleId, ...RuleId[]];
/** Its real limit is checked when it is parsed, where the message can give the position. */
const ruleSource = optionalSchema(textSchema(100_000));
/** An optional column of the server table. `progress` is the leader's nextIndex and matchIndex. `sessions` also numbers the commands. */
const column = enumSchema('role', 'term', 'votedFor', 'state', 'lastApplied', 'disk', 'progress', 'sessions');
/** How the server table is shown. A scene sets these in `view`, and a stop overrides them in `focus`. */
const tableFields = {
  /** Whether the table is beside the cluster (the default), folded away, or shown without the cluster. */
  table: optionalSchema(enumSchema('beside', 'folded', 'alone')),
  /** Columns that are shown even when space is short. Those of a stop add to those of the scene. */
  columns: optionalSchema(listSchema(8, column)),
  /** Whether cells show what their server knows to be committed (the default) or only their term. */
  cells: optionalSchema(enumSchema('commitment', 'neutral')),
};
/** What the picture emphasizes at a stop, or at its answer. */
const emphasisFields = {
  /** What the stop is about. Other servers, entries and messages are dimmed. */
  servers: optionalSchema(listSchema(9, serverRefSchema)),
  entries: optionalSchema(
    listSchema(
      16,
      objectSchema({ index: integerSchema(1, MAX_STEP), term: optionalSchema(integerSchema(0, MAX_STEP)) }),
    ),
  ),
  messages: optionalSchema(listSchema(16, messageNameSchema)),
  /** The event that has decided what the stop or its answer tells, if the stop does not wait for it. */
  event: optionalSchema(objectSchema(triggerFields)),
  /** Two sets of servers that are outlined in the cluster, so that their overlap shows. */
  majorities: optionalSchema(
    listSchema(2, objectSchema({ servers: listSchema(9, serverRefSchema, 1), label: translated })),
  ),
  /** The tallies to show in place of the run's own: the copies of an entry, a server's election, both or none. */
  tally: optionalSchema(
    objectSchema({
      index: optionalSchema(integerSchema(1, MAX_STEP)),
      candidate: optionalSchema(serverRefSchema),
      /** The votes that these servers would get in a new election. */
      possible: optionalSchema(listSchema(2, serverRefSchema, 1)),
      /** The elections of this term, even if it is over. */
      term: optionalSchema(integerSchema(1, MAX_STEP)),
    }),
  ),
  /** Compares the last entries of two logs, as the vote rule does. */
  compare: optionalSchema(objectSchema({ candidate: serverRefSchema, voter: serverRefSchema })),
  /** Ranges of entries that are outlined in the table. */
  ranges: optionalSchema(
    listSchema(
      9,
      objectSchema({ server: serverRefSchema, first: integerSchema(1, MAX_STEP), last: integerSchema(1, MAX_STEP) }),
    ),
  ),
};
/** A captioned moment of the run, at or before its stop. */
const frame = objectSchema({
  ...triggerFields,
  caption: translated,
  focus: optionalSchema(
    objectSchema({
      servers: emphasisFields.servers,
      compare: emphasisFields.compare,
      ranges: emphasisFields.ranges,
      event: emphasisFields.event,
      majorities: emphasisFields.majorities,
    }),
  ),
});
/** Two or three moments that a stop shows side by side, in place of the live picture. */
const figure = objectSchema({
  view: enumSchema('logs', 'cluster'),
  /** The columns beside the logs, besides the name and the role. */
  columns: tableFields.columns,
  cells: tableFields.cells,
  /** The indexes that every frame highlights. With a `term`, every frame also counts that entry's copies. */
  entries: emphasisFields.entries,
  frames: listSchema(3, frame, 2),
});
/**
 * A stop of a scene. The correct answer is computed from the run, at `reveal` or else at the stop itself. `answer`, the
 * zero-based index of the correct choice, is for questions that the run does not decide.
 */
const stopSchema = objectSchema({
  ...triggerFields,
  text: translated,
  focus: optionalSchema(
    objectSchema({
      light: optionalSchema(light),
      view: optionalSchema(enumSchema('cluster', 'logs', 'spacetime', 'inspector')),
      ...emphasisFields,
      ...tableFields,
      /** What the picture hides while the stop's question is open. Defaults to everything that reveals commitment. */
      hides: optionalSchema(enumSchema('commitment', 'votedFor', 'logs', 'nothing')),
    }),
  ),
  figure: optionalSchema(figure),
  question: optionalSchema(translated),
  choices: optionalSchema(listSchema(9, choice, 2)),
  answer: optionalSchema(integerSchema(0, 8)),
  tap: optionalSchema(tap),
  reveal: optionalSchema(objectSchema(triggerFields)),
  because: optionalSchema(translated),
  /** Replaces the emphasis of `focus` once the answer is shown, so it may give the answer away. */
  answerFocus: optionalSchema(objectSchema(emphasisFields)),
  /** Speaker notes, shown only in the presenter's window. */
  notes: optionalSchema(translated),
  momentLost: optionalSchema(booleanSchema, false),
});

export const LIMITS = {
  servers: 9,
  clients: 9,
  actions: 20_000,
  beats: 200,
  logEntries: 10_000,
  messages: 1_000,
  scripted: 1_000,
  scriptLines: 1_000,
  scriptLineLength: 500,
  /** The most lines of the greatest length, with their line breaks. */
  scriptLength: 501_000,
  /** The events that all questions of a script may play in copies of the run. */
  trialEvents: 50_000,
  /** The events of the copies that run by themselves, for `will` and `time passes`. */
  freeRunEvents: 1_000_000,
  /** No further search for the verdicts on entries starts once they have generated this many states. */
  searchStates: 250_000,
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
/** A log entry. A bare term stands for a no-op entry of that term. */
const entry = withCanonicalForm(eitherSchema(isRecord, fullEntry, positive), (json) =>
  typeof json !== 'number' && json.command === 'no-op' ? json.term : json,
);
const entries = listSchema(LIMITS.logEntries, entry);

/** A snapshot replaces the log up to (lastIndex, lastTerm) with the contents of the state machine. */
const snapshotEnd = { lastIndex: positive, lastTerm: positive };
const contents = sortedRecordSchema(storeKeySchema, storeValueSchema);

const role = enumSchema('follower', 'pre-candidate', 'candidate', 'leader');
const votes = listSchema(LIMITS.servers, serverRefSchema);

/** The initial state of a server that does not start empty. */
const state = objectSchema({
  currentTerm: optionalSchema(term, 0),
  votedFor: optionalSchema(serverRefSchema),
  /** The entries after the snapshot, if there is one. */
  log: optionalSchema(entries, []),
  snapshot: optionalSchema(objectSchema({ ...snapshotEnd, contents: optionalSchema(contents, {}) })),
  commitIndex: optionalSchema(index),
  role: optionalSchema(role, 'follower'),
  leaderId: optionalSchema(serverRefSchema),
  /** Who voted for this candidate or leader, or pre-voted for this pre-candidate. */
  votes: optionalSchema(votes, []),
  /** A leader's nextIndex for each server. */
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
    /** This server's overrides of the boolean `raft` switches. */
    raft: optionalSchema(objectSchema(flagMembers())),
    state: optionalSchema(state, {}),
  }),
  1,
);
const serverCount = integerSchema(1, LIMITS.servers);

/** A non-empty list of servers. */
const someServers = listSchema(LIMITS.servers, serverRefSchema, 1);

const candidate = {
  candidateId: optionalSchema(serverRefSchema),
  lastLogIndex: optionalSchema(index, 0),
  lastLogTerm: optionalSchema(term, 0),
};
/** A message that is already in flight when the run starts. */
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
    /** A complete snapshot in a single message. */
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

/**
 * Overrides for one direction of a link. `scriptMs` gives fixed latencies for its first messages, before the range
 * applies.
 */
const link = objectSchema({
  ...ends,
  ...timing,
  scriptMs: optionalSchema(script, []),
  cut: optionalSchema(booleanSchema, false),
});
const network = objectSchema({
  /** The one-way latency. */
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
/** The disk write latency: one range, or a range for most writes and another for a share of slow ones. */
const write = withCanonicalForm(
  eitherSchema((input) => isRecord(input) && !Array.isArray(input), slowWrite, writeRange),
  (json) => (typeof json === 'object' && 'range' in json && json.slowPercent === 0 ? json.range : json),
);

/**
 * A clock rate; 1000000 is accurate. Limited to between a tenth and ten times that, so that times remain safe integers.
 */
const ratePpm = integerSchema(100_000, 10_000_000);
/** How far a clock is set forward or back. */
const jump = millisecondsSchema(-1_000_000);

const both = optionalSchema(booleanSchema, false);
const targets = { from: hostOrLeaderSchema, to: hostOrLeaderSchema };
const timer = enumSchema('election', 'heartbeat');

/** With these fields, a timed action repeats `every` so many milliseconds `until` the given time. */
const repeatFields = { every: optionalSchema(millisecondsSchema(0.001)), until: optionalSchema(millisecondsSchema()) };

/**
 * An action. `leader` in place of a server means whichever server leads when the action is taken. A message is named
 * `S1>S2#5` (the fifth from S1 to S2) or `S1>S2#5.1` (its first duplicate).
 */
const action = taggedUnionSchema(
  'do',
  {
    ...triggerFields,
    ...repeatFields,
    /** Disables the action while keeping it in the list. */
    off: optionalSchema(v.literal(true, 'expected true, or no "off" at all')),
    /** Names the steering command that the action is part of. It does not affect the run. */
    partOf: optionalSchema(
      patternSchema(
        /^(elect S[1-9]|replicate S[1-9]( to S[1-9])?)$/,
        '"elect S1", "replicate S1" or "replicate S1 to S2"',
      ),
    ),
  },
  {
    crash: { server: serverOrLeaderSchema },
    restart: { server: serverRefSchema },
    pause: { server: serverOrLeaderSchema },
    resume: { server: serverOrLeaderSchema },
    wipe: { server: serverOrLeaderSchema },
    /** Starts a new, empty server, which must have the next free id. */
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
    /**
     * With `message`, delivers it now and forces its receiver to accept or reject it. With `server` and `rule`, forces
     * the answer of that rule the next time that it would give the other one or, with `lasting`, every time.
     */
    decide: {
      message: optionalSchema(messageNameSchema),
      server: optionalSchema(serverOrLeaderSchema),
      rule: optionalSchema(enumSchema(...DECIDING_RULES)),
      answer: booleanSchema,
      lasting: optionalSchema(booleanSchema),
    },
    duplicate: { message: messageNameSchema },
    delay: { message: messageNameSchema, byMs: millisecondsSchema() },
    /** Leaves only the first `keep` entries in an AppendEntries request. */
    shorten: { message: messageNameSchema, keep: integerSchema(0, MAX_STEP) },
    fireTimer: { server: serverOrLeaderSchema, timer },
    freezeTimer: { server: serverOrLeaderSchema, timer },
    unfreezeTimer: { server: serverOrLeaderSchema, timer },
    /** Changes the rate of the server's clock, or makes it jump forward or back. */
    setClock: { server: serverOrLeaderSchema, ratePpm: optionalSchema(ratePpm), jumpMs: optionalSchema(jump) },
    /** Changes the write latency or makes the disk hang. With neither field, restores the initial latency. */
    setDisk: {
      server: serverOrLeaderSchema,
      writeMs: optionalSchema(write),
      hangs: optionalSchema(booleanSchema, false),
    },
    /** Turns boolean `raft` switches on or off at this server. */
    setSwitches: { server: serverOrLeaderSchema, ...flagMembers() },
    /** Submits a command. Without `server`, the client asks a random one (derived from the seed). */
    submit: {
      client: clientRefSchema,
      command: operationSchema,
      server: optionalSchema(serverOrLeaderSchema),
      read: optionalSchema(enumSchema(...SWITCHES.reads.options)),
    },
    /** Sends the client's latest unconfirmed request again. Without `server`, it asks a random other one. */
    retry: { client: clientRefSchema, server: optionalSchema(serverOrLeaderSchema) },
    /** Expires the client's latest pending attempt. The client retries if `clientRetries` allows it. */
    timeOut: { client: clientRefSchema },
    /**
     * The `take` actions choose the next step manually. `host` is a server or a client; `write` is the ordinal of a
     * write on the server's disk.
     */
    takeMessage: { message: messageNameSchema },
    takeTimer: { host: hostRefSchema, timer },
    takeWrite: { server: serverRefSchema, write: integerSchema(1, MAX_STEP) },
    /** Manually sets values of a server, in the order listed here. From then on the run does not follow Raft. */
    edit: {
      server: serverOrLeaderSchema,
      currentTerm: optionalSchema(term),
      votedFor: optionalSchema(v.nullable(serverRefSchema)),
      /** Sets the entry at an index, or appends one after the last. Null removes the entry and all that follow. */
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
    /** The configuration changes. `server` is the one that receives the order. */
    addServer: { server: serverOrLeaderSchema, add: serverRefSchema },
    removeServer: { server: serverOrLeaderSchema, remove: serverRefSchema },
    addLearner: { server: serverOrLeaderSchema, add: serverRefSchema },
    promote: { server: serverOrLeaderSchema, learner: serverRefSchema },
    demote: { server: serverOrLeaderSchema, voter: serverRefSchema },
    /** `voters` is the complete new set of voters. */
    changeConfiguration: { server: serverOrLeaderSchema, voters: someServers },
    /** The server is told to take a snapshot. */
    snapshot: { server: serverOrLeaderSchema },
    /** The server is told to hand its leadership over. */
    transfer: { server: serverOrLeaderSchema, to: serverRefSchema },
    /** Makes a small protocol process perform the action that its protocol knows by this name. */
    act: { server: serverRefSchema, what: textSchema(40), to: optionalSchema(serverRefSchema) },
  },
);

/** A small protocol. The servers are its processes, and their labels are its names for them. */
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
  /** The protocol's numeric parameters, by name. */
  numbers: optionalSchema(recordSchema(textSchema(40), integerSchema(-1_000_000, 1_000_000))),
  /** The initial value of each process. Defaults to 0. */
  start: optionalSchema(recordSchema(serverRefSchema, integerSchema(-1_000_000, 1_000_000))),
  /** Local events or, with `to`, events that send a message whose arrival has its own name. */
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

/** Returns a schema entry for every switch in `SWITCHES`. */
function switches(): SwitchMembers {
  const members = SWITCH_NAMES.map(
    (name) => [name, optionalSchema(switchSchema(SWITCHES[name]), SWITCHES[name].absent)] as const,
  );
  return Object.fromEntries(members) as unknown as SwitchMembers;
}

/** Returns a schema entry for every boolean switch. */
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
  /** The number of servers, or a list that describes each one. */
  servers: eitherSchema(Array.isArray, serverList, serverCount),
  /** The initial voters; the other servers wait to be added. Defaults to all servers. */
  configuration: optionalSchema(someServers),
  clients: optionalSchema(integerSchema(0, LIMITS.clients), SCENARIO_DEFAULTS.clients),
  messages: optionalSchema(listSchema(LIMITS.messages, message), []),
  raft: optionalSchema(
    objectSchema({
      electionTimeoutMs: optionalSchema(msRangeSchema(0.001), SCENARIO_DEFAULTS.electionTimeoutMs),
      /** The granularity of election timeouts: they exceed the minimum by a multiple of this. 0 means no rounding. */
      timeoutStepMs: optionalSchema(millisecondsSchema(), 0),
      heartbeatMs: optionalSchema(millisecondsSchema(0.001), SCENARIO_DEFAULTS.heartbeatMs),
      ...switches(),
      clientTimeoutMs: optionalSchema(millisecondsSchema(0.001), SCENARIO_DEFAULTS.clientTimeoutMs),
      /**
       * A server's processing time for each response to a client, and for each entry that it sends to another server.
       */
      commandWorkMs: optionalSchema(millisecondsSchema(), 0),
      entryWorkMs: optionalSchema(millisecondsSchema(), 0),
    }),
    {},
  ),
  /** The deliberately broken rules. With any of them, the run does not follow Raft. */
  broken: optionalSchema(
    withCanonicalForm(listSchema(BROKEN_RULES_IN_CANONICAL_ORDER.length, brokenRuleSchema), (names) =>
      BROKEN_RULES_IN_CANONICAL_ORDER.filter((name) => names.includes(name)),
    ),
    [],
  ),
  /** Rules in the condition language that replace Raft's own. With any of them, the run does not count as Raft. */
  rules: optionalSchema(
    objectSchema({
      stepDown: ruleSource,
      vote: ruleSource,
      win: ruleSource,
      accept: ruleSource,
      truncate: ruleSource,
      commit: ruleSource,
      followerCommit: ruleSource,
    }),
    {},
  ),
  /** A whole program that the servers run in place of Raft's code. With it, the run does not count as Raft. */
  code: optionalSchema(codeSchema(100_000)),
  /** Hides from the user which rules are broken. */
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
      /** Freezes all timers until an action unfreezes or fires one. */
      frozen: optionalSchema(booleanSchema, false),
      /** Fixed values for each server's first election timeouts. Later ones are random. */
      scriptMs: optionalSchema(sortedRecordSchema(serverRefSchema, script, []), {}),
    }),
    {},
  ),
  /** The clock rate of each server. */
  clocks: optionalSchema(
    sortedRecordSchema(serverRefSchema, objectSchema({ ratePpm }), { ratePpm: NOMINAL_CLOCK_RATE_PPM }),
    {},
  ),
  /** Holds every message when it is sent, so that a figure can be stepped through message by message. */
  holdMessages: optionalSchema(booleanSchema, false),
  /** The protocol that the servers run instead of Raft. */
  lesson: optionalSchema(lesson),
  actions: optionalSchema(listSchema(LIMITS.actions, action), []),
  beats: optionalSchema(listSchema(LIMITS.beats, stopSchema), []),
  /** The script that the actions were compiled from, and where each of its lines ends. It does not affect the run. */
  script: optionalSchema(
    objectSchema({
      text: textSchema(LIMITS.scriptLength),
      lines: listSchema(
        LIMITS.scriptLines,
        objectSchema({
          line: integerSchema(1, LIMITS.scriptLines),
          lastStep: integerSchema(0, LIMITS.actions),
          checksum: textSchema(16),
        }),
      ),
      losses: listSchema(LIMITS.actions, integerSchema(1, LIMITS.actions)),
    }),
  ),
  /** The page's initial view settings. They do not affect the run. */
  view: optionalSchema(
    objectSchema({
      /** Columns that the server table leaves out, because the scene has not introduced them. */
      omits: optionalSchema(listSchema(4, enumSchema('term', 'votedFor', 'commitIndex', 'state'))),
      panels: optionalSchema(listSchema(16, textSchema(32))),
      /** The logical timestamps shown on events in the space-time diagram. Defaults to none. */
      stamps: optionalSchema(enumSchema('none', 'lamport', 'vector')),
      /** The picture shown in place of the logs. The default, none, shows the logs. */
      picture: optionalSchema(enumSchema('none', 'elections', 'vote', 'clocks', 'roles')),
      ...tableFields,
      /** Whether a scene's scripted actions are pins on the timeline outside the debugger, too. */
      pins: optionalSchema(booleanSchema),
      /** How much virtual time the space-time diagram shows at first, in ms. */
      spanMs: optionalSchema(millisecondsSchema(1)),
      /** The playback speed, in virtual seconds per real second. */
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
