import type { LogObservationCollector } from '../read/observation-collector.ts';
import { isRecord, type UnknownJsonObject } from '../read/server-line.ts';
import type {
  LogFact,
  LoggedRaftRole,
  LoggedVoteDecision,
  SelfReportedState,
  TracedLogEntry,
  TracedMessage,
  TracedMessageKind,
} from '../recording.ts';
import { getOrCreate } from '../recording.ts';

/** Parses the traces that Raftlight itself writes (docs/reference/traces.md). */

/** Every line of a Raftlight trace starts with this text. */
export const RAFTLIGHT_TRACE_LINE_PREFIX = '{"step":';

const ROLES: readonly LoggedRaftRole[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

const KIND_BY_MESSAGE_TYPE: { readonly [type: string]: TracedMessageKind } = {
  AppendEntriesRequest: 'appendRequest',
  AppendEntriesResponse: 'appendResponse',
  RequestVoteRequest: 'voteRequest',
  RequestVoteResponse: 'voteResponse',
  PreVoteRequest: 'preVoteRequest',
  PreVoteResponse: 'preVoteResponse',
  InstallSnapshotRequest: 'snapshot',
  TimeoutNowRequest: 'timeoutNow',
};

/** What earlier lines revealed about a server. Cleared when a line is missing. */
interface ServerContext {
  term?: number;
  role?: LoggedRaftRole;
  /** The entries of the request that the server is currently handling. */
  entries?: readonly TracedLogEntry[];
}

export class RaftlightTraceParser {
  private readonly notes: LogObservationCollector;
  private readonly before = new Map<string, ServerContext>();
  private readonly wiped = new Set<string>();
  private last = { step: 0, i: -1 };

  constructor(notes: LogObservationCollector) {
    this.notes = notes;
  }

  /** Records one trace event. Events of clients and of the network are ignored. */
  read(event: UnknownJsonObject): void {
    const { step, i, server, type } = event;
    if (typeof step !== 'number' || typeof i !== 'number') return;

    const isNext =
      i === 0 ? step === this.last.step + 1 || step === 0 : step === this.last.step && i === this.last.i + 1;
    if (!isNext) this.before.clear();
    if (i === 0) for (const before of this.before.values()) delete before.entries;
    this.last = { step, i };

    if (typeof server !== 'string' || !server.startsWith('S') || typeof type !== 'string') return;
    const before = getOrCreate(this.before, server, () => ({}));
    if (Object.hasOwn(EVENT_HANDLERS, type)) {
      if (START_EVENT_TYPES.includes(type)) {
        this.notes.startProcess();
        this.before.set(server, {});
      }
      this.notes.setWriter(server);
      EVENT_HANDLERS[type]?.(event, before, (fact, own) => this.notes.record(fact, own));
    }
    this.trackDiskWipe(type, server);
  }

  /** Reports a wiped disk when the server next starts from it. */
  private trackDiskWipe(type: string, server: string): void {
    if (type === 'DiskWiped') this.wiped.add(server);
    if (type !== 'Restarted' || !this.wiped.delete(server)) return;
    this.notes.record({ type: 'stateRead' }, { term: 0, votedFor: null, commitIndex: 0, lastIndex: 0 });
  }
}

const START_EVENT_TYPES = ['Started', 'Restarted', 'Joined'];

type RecordFact = (fact: LogFact, own?: SelfReportedState) => void;

const ignore = (): void => undefined;

const EVENT_HANDLERS: {
  readonly [type: string]: (event: UnknownJsonObject, before: ServerContext, record: RecordFact) => void;
} = {
  Started: ignore,
  Joined: ignore,
  Restarted: ignore,
  Crashed: (_, __, record) => record({ type: 'stopped', ordered: false }),
  TermChanged: (event, before, record) => {
    const term = asNumber(event['to']);
    if (term === null) return;
    before.term = term;
    record({ type: 'stateReported' }, { term });
  },
  RoleChanged: (event, before, record) => {
    const term = asNumber(event['term']);
    const role = ROLES.find((known) => known === event['to']);
    if (term === null || role === undefined) return;
    if (event['edge'] === 'timesOut') record({ type: 'electionTimeout', lastLeader: null });
    Object.assign(before, { term, role });
    record({ type: 'role', role, term }, { role, term });
  },
  LeaderHeard: (event, _, record) =>
    record({ type: 'leaderKnown', peer: String(event['leader']), term: asNumber(event['term']) }),
  VoteDecided: (event, _, record) => recordVote(event, false, record),
  PreVoteDecided: (event, _, record) => recordVote(event, true, record),
  VoteCounted: (event, { term = null }, record) => {
    const vote = { peer: String(event['voter']), isGranted: event['granted'] === true };
    record({ type: 'voteCounted', term, isPre: false, ...vote });
  },
  EntriesAppended: (event, before, record) => {
    const first = asNumber(event['firstIndex']);
    const count = asNumber(event['count']);
    if (first === null || count === null) return;
    const brought = before.entries?.filter(({ index }) => index >= first && index < first + count);
    const term = before.role === 'leader' ? (before.term ?? null) : null;
    const entries = brought?.length === count ? brought : count === 1 ? [{ index: first, term }] : [];
    if (entries.length > 0) record({ type: 'appended', entries }, toOwnState(before));
  },
  LogTruncated: (event, before, record) =>
    record({ type: 'truncated', fromIndex: Number(event['fromIndex']) }, toOwnState(before)),
  CommitDecided: (event, before, record) => {
    const from = asNumber(event['from']);
    const index = asNumber(event['to']);
    const own = toOwnState(before);
    if (from === null || index === null || from === index) return;
    record({ type: 'stateReported' }, { ...own, commitIndex: from });
    record(index > from ? { type: 'committed', index } : { type: 'stateReported' }, { ...own, commitIndex: index });
  },
  Applied: (event, _, record) => {
    const index = asNumber(event['index']);
    const term = asNumber(event['term']);
    if (index !== null && term !== null) record({ type: 'committed', index, term });
  },
  SnapshotTaken: (_, __, record) => record({ type: 'stateReported' }),
  SnapshotSendingStarted: (event, _, record) => record({ type: 'snapshotSent', peer: String(event['follower']) }),
  SnapshotInstalled: (_, __, record) => record({ type: 'snapshotReceived', peer: null }),
  TransferStarted: (event, _, record) => record({ type: 'transferStarted', peer: String(event['to']) }),
  TransferAborted: (_, __, record) => record({ type: 'stateReported' }),
  ConfigurationAdopted: recordConfiguration,
  ConfigurationRestored: recordConfiguration,
  MessageSent: (event, _, record) => {
    const message = parseMessage(event['message']);
    if (message !== null) record({ type: 'sent', message });
    else if (isRecord(event['message'])) recordClientResponse(event['message'], record);
  },
  MessageReceived: (event, before, record) => {
    const message = parseMessage(event['message']);
    if (message === null) return;
    if (isRecord(event['message'])) before.entries = parseEntries(event['message']);
    record({ type: 'received', message });
    if (message.kind === 'timeoutNow') record({ type: 'transferReceived', peer: message.from });
  },
};

/** Records a successful client write. Responses to reads have no term, as they belong to no entry. */
function recordClientResponse({ type, status, index, term }: UnknownJsonObject, record: RecordFact): void {
  const isDone = type === 'ClientResponse' && status === 'ok';
  if (isDone && typeof index === 'number' && typeof term === 'number' && term > 0)
    record({ type: 'answered', index, term });
}

function toOwnState({ term, role }: ServerContext): SelfReportedState {
  return { ...(term !== undefined && { term }), ...(role !== undefined && { role }) };
}

/** Records a vote decision. The values that the vote rule compared describe both logs. */
function recordVote(event: UnknownJsonObject, isPre: boolean, record: RecordFact): void {
  const values = isRecord(event['decision']) ? event['decision']['values'] : null;
  const value = (name: string): number | null => (isRecord(values) ? asNumber(values[name]) : null);
  const decision: LoggedVoteDecision = {
    peer: String(event['candidate']),
    term: value('requestTerm'),
    isPre,
    lastIndex: value('candidateLastLogIndex'),
    lastTerm: value('candidateLastLogTerm'),
  };

  const term = value('currentTerm');
  const lastIndex = value('lastLogIndex');
  const lastTerm = value('lastLogTerm');
  const votedFor = value('votedFor');
  const own: { -readonly [Field in keyof SelfReportedState]: SelfReportedState[Field] } = {};
  if (term !== null) own.term = term;
  if (lastIndex !== null) own.lastIndex = lastIndex;
  if (lastTerm !== null) own.lastTerm = lastTerm;
  if (votedFor !== null) own.votedFor = `S${votedFor}`;

  if (event['granted'] === true) record({ type: 'voteGranted', ...decision }, own);
  else record({ type: 'voteRefused', reason: null, ...decision }, own);
}

/** Parses text such as `configuration S1,S2>S2,S3 learners S4`. During a joint change, the old voters come first. */
function recordConfiguration(event: UnknownJsonObject, before: ServerContext, record: RecordFact): void {
  const [, old = '', voters = '', learners = ''] =
    /^configuration (?:([\w,]+)>)?([\w,]+)(?: learners ([\w,]+))?$/.exec(String(event['configuration'])) ?? [];
  const splitNames = (names: string): string[] => names.split(',').filter((name) => name !== '');
  if (voters === '') return;
  const index = event['type'] === 'ConfigurationAdopted' ? asNumber(event['index']) : null;
  const configuration = { voters: splitNames(voters), learners: splitNames(learners), outgoing: splitNames(old) };
  record({ type: 'configuration', ...configuration, ...(index !== null && { index }) }, toOwnState(before));
}

function parseMessage(message: unknown): TracedMessage | null {
  if (!isRecord(message)) return null;
  const { name, type } = message;
  const from = String(message['from']);
  const to = String(message['to']);
  if (typeof name !== 'string' || !from.startsWith('S') || !to.startsWith('S')) return null;
  const kind = KIND_BY_MESSAGE_TYPE[String(type)] ?? 'other';
  // Copies of a duplicated message have its name with a numeric suffix.
  const common = { kind, from, to, term: asNumber(message['term']), id: name.replace(/\.\d+$/, '') };
  const isGranted = message['success'] ?? message['voteGranted'];
  const commitIndex = asNumber(message['leaderCommit']);
  return {
    ...common,
    ...parseLogPosition(message),
    ...(commitIndex !== null && { commitIndex }),
    ...(kind === 'appendRequest' && { entryCount: parseEntries(message).length }),
    ...(typeof isGranted === 'boolean' && { isRejected: !isGranted }),
  };
}

/** Reads a message's log index and term, which the Raft paper names differently for each message type. */
function parseLogPosition(message: UnknownJsonObject): Pick<TracedMessage, 'index' | 'logTerm'> {
  const findFirstNumber = (names: readonly string[]): number | null =>
    names.map((name) => asNumber(message[name])).find((value) => value !== null) ?? null;
  const index = findFirstNumber(['matchIndex', 'prevLogIndex', 'lastLogIndex', 'lastIndex']);
  const logTerm = findFirstNumber(['prevLogTerm', 'lastLogTerm', 'lastTerm']);
  return { ...(index !== null && { index }), ...(logTerm !== null && { logTerm }) };
}

/** Parses a request's entries. Each is written as its term, or as a pair of term and command. */
function parseEntries({ entries, prevLogIndex }: UnknownJsonObject): readonly TracedLogEntry[] {
  const before = asNumber(prevLogIndex);
  if (!Array.isArray(entries) || before === null) return [];
  return entries.map((entry: unknown, position): TracedLogEntry => {
    const [term, content] = Array.isArray(entry) ? (entry as unknown[]) : [entry, ''];
    return { index: before + 1 + position, term: asNumber(term), content: String(content) };
  });
}

function asNumber(value: unknown): number | null {
  return typeof value === 'number' ? value : null;
}
