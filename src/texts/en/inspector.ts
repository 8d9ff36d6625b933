import type { DirectRead } from '#raft/command.ts';
import type { QueryScalar } from '#scenario/conditions/values.ts';
import { fillTemplate } from '../template.ts';
import { eventWords } from './event-words.ts';

/** Texts for the Details panel, which shows the selection or the current event. */
export const inspector = {
  region: 'Details',
  message: 'message',
  eventNumber: (step: number, when: string) => `event ${step}, ${when}`,
  startHint: 'Step forward or press play to see why each event happens.',
  disk: 'Disk',
  memory: 'Memory',
  more: 'More…',
  back: 'Back to current event',
  outdated: 'This message is not in flight at this moment.',
  entries: (first: number, last: number) => (last < first ? 'empty' : first === last ? `${first}` : `${first}–${last}`),
  roleIn: (role: string, term: number) => `${role} in term ${term}`,
  pendingWrite: (count: number) => fillTemplate('{count} {count:write|writes} in progress', { count }),
  diskQueue: 'Pending disk writes',
  write: (ordinal: number) => `write ${ordinal}`,
  writeOf: (ordinal: number, term: number, lastIndex: number) =>
    `write ${ordinal}: term ${term}, log ${lastIndex === 0 ? 'empty' : `up to ${lastIndex}`}`,
  waitsForDisk: (message: string, to: string) => `${message} to ${to} is waiting for the disk`,
  flows: 'Flow control',
  durableAt: (ms: string) => `durable at ${ms} ms`,
  ahead: 'not on disk yet',
  electionTimer: 'election timer',
  retryTimer: 'retry timer',
  heartbeatTimer: 'heartbeat timer',
  clock: 'local clock',
  clockReads: (rate: string, ms: string) => `${rate}, reads ${ms} ms`,
  left: (ms: string) => `${ms} ms left`,
  frozen: 'frozen',
  stopped: 'not running',
  keyValue: 'State machine',
  noKeys: 'No keys are set.',
  followers: 'Follower progress',
  transfer: 'Leadership transfer',
  transferTo: 'to',
  transferTarget: 'target',
  transferReady: 'has all entries and has been told to start an election',
  transferProgress: (has: number, last: number) => `has entries up to index ${has} (of ${last})`,
  transferStarted: 'started (local clock)',
  transferCommands: 'commands',
  transferRefused: 'rejected during the transfer',
  configuration: 'Current configuration',
  voters: 'voters',
  oldVoters: 'old voters',
  newVoters: 'new voters',
  learners: 'learners',
  from: 'from',
  initially: 'the start',
  fromIndex: (index: number, committed: boolean) =>
    committed ? `index ${index}, committed` : `index ${index}, not known to be committed`,
  catchesUp: (name: string) => `${name} is catching up`,
  round: (round: number, has: number, end: number) => `round ${round}: index ${has} of ${end}`,
  storedBoth: 'stored by',
  storedOld: 'stored by old voters',
  storedNew: 'stored by new voters',
  storedOf: (stored: number, all: number, needed: number | null) =>
    needed === null ? `${stored} of ${all}` : `${stored} of ${all}, ${needed} needed`,
  votes: 'Votes',
  preVotes: 'Pre-votes',
  votesFor: 'granted',
  votesAgainst: 'refused',
  votesOpen: 'no reply yet',
  waiting: (count: number) => fillTemplate('{count} {count:message|messages} queued until it resumes', { count }),

  sent: 'sent',
  arrives: 'arrives',
  latency: 'latency',
  progress: 'On the network',
  fate: 'status',
  fates: {
    moving: 'will arrive',
    working: 'waiting for its sender to finish processing',
    doomed: 'will be lost',
    held: 'held',
    waiting: 'waiting for the receiver',
  },
  copy: (copy: number) => `duplicate ${copy}`,

  link: (a: string, b: string) => `Connection ${a}–${b}`,
  cut: 'cut',
  open: 'open',
  loss: 'loss',
  duplicates: 'duplicates',

  entry: (index: number, term: number) => `Entry ${index}, term ${term}`,
  committed: 'Committed: no election can remove it.',
  uncommitted: 'Not committed.',
  mayBeCommitted: 'It was safe at the start, which does not say whether a leader had committed it.',
  hasIt: 'Who has it',
  hasOther: (term: number) => `has a different entry, from term ${term}`,
  hasNone: 'has no entry at this index',
  knows: 'knows it is committed',
  applied: 'applied',
  onDisk: 'on disk',
  storedBy: (count: number, all: number) => `${count} of ${all} servers hold it`,

  snapshot: 'Snapshot',
  snapshotEnd: (index: number, term: number) => `up to index ${index}, term ${term}`,
  snapshotPart: (received: number, size: number) => `${received} of ${size} items`,
  partialSnapshot: (leader: string) => `arriving from ${leader}`,
  sendingSnapshot: (follower: string) => `on its way to ${follower}`,
  logGauge: 'applied entries in the log',
  logGaugeValue: (applied: number, limit: number) => `${applied} of ${limit} needed for a snapshot`,
  pending: 'Waiting for a reply',
  finished: 'Finished',
  nothingPending: 'The client is not waiting for anything.',
  nothingFinished: 'Nothing has finished yet.',
  asks: (server: string) => `asking ${server}`,
  attempt: (retries: number) => `attempt ${retries + 1}`,
  rests: 'waiting to retry',
  waitsForSession: 'waiting for a session',
  session: (id: number) => `session ${id}`,
  sessionExpired: (id: number) => `session ${id}, expired`,
  sessions: 'Client sessions',
  lastUsed: 'last used',
  responses: 'cached responses',
  response: (sequence: number, index: number, result: string) => `#${sequence} at ${index}: ${result}`,
  history: 'What clients saw',
  stale: 'Stale, but allowed',
  linearizable: 'Linearizable: so far, a single ordering of the operations explains every result.',
  span: (client: string, operation: string, outcome: string) => `${client}: ${operation}, ${outcome}`,
  outcomes: { ok: 'ok', failed: 'failed', unknown: 'unknown' },
  at: (index: number, term: number) => `index ${index}, term ${term}`,
  readAt: (index: number, mode: DirectRead) => `index ${index}, ${eventWords.readModes[mode]}`,
  reads: 'Reads',
  lease: 'lease',
  leaseLeft: (ms: string) => `valid for ${ms} ms`,
  leaseOver: 'expired',
  leaseNone: 'none yet',
  leaseVoid: 'not valid during a leadership transfer',
  readRound: 'round',
  roundOf: (confirmed: number, started: number) =>
    confirmed < started ? `${started} is in progress, ${confirmed} is confirmed` : `${confirmed} is confirmed`,
  readWaits: {
    commit: 'waiting for the first commit of this term',
    round: (round: number) => `waiting for round ${round}`,
    leader: (leader: string) => `waiting for a readIndex from ${leader}`,
    apply: (index: number) => `waiting until index ${index} is applied`,
  },
  took: (ms: string) => `${ms} ms`,
  withheld: 'The explanation is hidden until you answer the question.',
};

/** Texts for the event list. */
export const events = {
  search: 'Search events',
  find: 'Find…',
  searchExample: 'Words such as vote S3, or a condition such as event.term > 2',
  found: (count: number) => (count === 0 ? 'Nothing found' : `${count} found`),
  previous: 'Previous match',
  next: 'Next match',
};

/** Texts for properties, which are claims about the whole run. */
export const claims = {
  title: 'Properties',
  about:
    'A property is a claim about the whole run: always, sometimes or eventually, followed by a condition. Properties stay in this browser and are not part of links.',
  condition: 'Claim',
  example: 'always count(role == "leader") <= 1',
  /** Label of the button that seeks to the step of the verdict. */
  toVerdict: (source: string, said: string) => `${source}: ${said}. Go there`,
  /** Text alternative of the strip for screen readers. */
  strip: (source: string, pieces: number, holds: boolean) =>
    `${source}: ${fillTemplate('{pieces} {pieces:stretch|stretches}', { pieces })} of the run in which the condition ${holds ? 'holds' : 'does not hold'}`,
  next: (source: string) => `Next matching event for ${source}`,
  previous: (source: string) => `Previous matching event for ${source}`,
  row: (place: number) => `p${place}`,
};

/** Texts for watch expressions. */
export const watches = {
  title: 'Watches',
  about:
    'A watch shows a value at this moment and how it has changed during the run. Watches stay in this browser and are not part of links.',
  condition: 'Watch',
  example: 'S3.commitIndex',
  noEvents: 'A watch can refer only to the state, not to an event.',
  value: (value: QueryScalar) => (value === null ? 'none' : String(value)),
  /** Text alternative of the plot for screen readers. */
  history: (source: string, changes: number, last: string) =>
    changes === 0
      ? `${source} has not changed`
      : `${source} changed ${fillTemplate('{changes:once|# times}', { changes })}, ${last}`,
  since: (step: number) => `since event ${step}`,
  toLast: (source: string) => `Go to the last change to ${source}`,
};
