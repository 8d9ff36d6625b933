import { createSnapshotData } from '../../../../engine/cluster/machine.ts';
import { type Command, NO_OP } from '../../../../raft/command.ts';
import { type Configuration, configurationOfVoters, union } from '../../../../raft/configuration.ts';
import { type Entry, Log } from '../../../../raft/log.ts';
import type { Message } from '../../../../raft/messages.ts';
import type { Role } from '../../../../raft/server.ts';
import type { Json } from '../read/server-line.ts';
import type { Call, Place } from './findings.ts';
import { badMember, type Counting, commandText, listOf, membersOf, Unreadable, wholeIn } from './spelling.ts';

const STEPS = ['Started', 'TimerFired', 'CommandReceived', 'MessageReceived', 'StateChanged'] as const;
export const TYPES = [...STEPS, 'WriteCompleted', 'MessageSent', 'Applied', 'Crashed', 'Cluster'] as const;
const WITH_STATE: readonly string[] = [...STEPS, 'WriteCompleted'];
const ROLES: readonly Role[] = ['pre-candidate', 'candidate', 'leader', 'follower'];
/** Higher addresses are those of clients. */
const MOST_SERVERS = 99;
const MOST_SHARED_ENTRIES = 100_000;
/** A trace does not tell what is in a snapshot. */
export const NO_DATA = createSnapshotData(new Map());

export type Rpc = Extract<Message, { readonly type: Call }>;

export interface ToldState {
  readonly role: Role;
  readonly currentTerm: number;
  readonly votedFor: number | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly log: Log;
  /** Below this index, the log is as in the server's last step. */
  readonly changedFrom: number;
  readonly snapshotConfiguration: Configuration | null;
  /** By the server's own clock: when it set its election timer, and how long ago that is. */
  readonly timer: { readonly setUs: number; readonly ageUs: number } | null;
  readonly matchIndex: readonly (readonly [server: number, index: number])[];
}

/** A line of a trace in the engine's terms. */
export interface Line {
  readonly type: (typeof TYPES)[number];
  readonly place: Place;
  readonly atUs: number;
  readonly server: number;
  readonly run: number;
  /** The sender or the receiver of the message. 0 without one. */
  readonly peer: number;
  readonly message: Rpc | null;
  readonly request: Rpc | null;
  readonly answer: Rpc | null;
  readonly state: ToldState | null;
  readonly applied: { readonly index: number; readonly command: string } | null;
}

/** The list in which an implementation holds its log. `first` is the index of its first item. */
interface HeldLog {
  readonly items: Entry[];
  firstTold: number | null;
  first: number;
  log: Log;
  changedFrom: number;
}

export function isYes(answer: Message | null): boolean {
  if (answer?.type === 'InstallSnapshotResponse') return answer.matchIndex > 0;
  return (
    answer !== null && (('success' in answer && answer.success) || ('voteGranted' in answer && answer.voteGranted))
  );
}

/** `said` is the matchIndex in the answer, if it has one. */
function appendAnswer(term: number, success: unknown, said: number | null, request: Rpc | null): Rpc {
  const asked = request?.type === 'AppendEntriesRequest' ? request : null;
  const call = success === undefined ? 'InstallSnapshotResponse' : 'AppendEntriesResponse';
  if (asked === null && said === null) throw new Unreadable({ kind: 'noRequest', call });
  if (typeof success !== 'boolean') return badMember('success');
  const prevLogIndex = asked?.prevLogIndex ?? 0;
  const matchIndex = success ? (said ?? prevLogIndex + (asked?.entries.count ?? 0)) : 0;
  return { type: 'AppendEntriesResponse', term, success, matchIndex, prevLogIndex, conflict: null };
}

/** The index of the list's first item, and where the snapshot ends. */
function beginningOf(json: Json, { items, firstTold }: HeldLog, { shift, hasPlaceholder }: Counting) {
  const toldTerm = 'snapshotterm' in json ? wholeIn(json, 'snapshotTerm') : 0;
  const toldIndex = toldTerm > 0 || Number(json['snapshotindex']) > 0 ? wholeIn(json, 'snapshotIndex', shift) : 0;
  const after = Number(!hasPlaceholder);
  const first = 'firstindex' in json ? wholeIn(json, 'firstIndex', shift) : (firstTold ?? toldIndex + after);
  const base = toldIndex || (hasPlaceholder ? first : 0);
  const baseTerm = toldTerm || (items[base - first]?.term ?? 0);
  if (first > base + 1 || (base === 0 && baseTerm > 0 && !('snapshotindex' in json)))
    throw new Unreadable({ kind: 'noSnapshot' });
  return { first, base, baseTerm };
}

/** Reads the lines of one cluster. */
export class Lines {
  readonly names: string[] = [];
  readonly size: number;
  readonly configuration: Configuration;
  readonly counting: Counting;
  hasConfigurations = false;
  private readonly logs = new Map<string, HeldLog>();
  /** Requests repeat their entries again and again. */
  private readonly entries = new Map<string, Entry>();

  constructor(cluster: Json, counting: Counting) {
    this.counting = counting;
    const named = listOf(cluster['servers']);
    this.size = named.length || wholeIn(cluster, 'servers');
    if (this.size < 1 || this.size > MOST_SERVERS) badMember('servers');
    const all = Array.from({ length: this.size }, (_, place) => place + 1);
    const first = [0, 1].find((number) => counting.servers.includes(number));
    const areNumbered = first !== undefined && named.length === 0;
    // Server 0 comes last, so that the others have the same number here and in conditions such as `leader(S1)`.
    for (const name of areNumbered ? all.map((id) => id % (this.size + first)) : named) this.idOf(name, 'servers');
    this.configuration = this.configurationIn(cluster) ?? configurationOfVoters(all);
  }

  read(json: Json, place: Place, atUs: number): Line {
    const isDead = /^(dead|shutdown|stopped|killed)$/i.test(String(json['role']));
    const type = isDead ? 'Crashed' : (TYPES.find((known) => known === json['type']) ?? badMember('type'));
    const server = this.idOf(json['server'], 'server');
    const run = Number(json['run']) || 0;
    const { peer, message, request, answer } = this.messagesIn(json, server);
    const state = WITH_STATE.includes(type) ? this.stateIn(json, `${server} ${run}`) : null;
    const index = type === 'Applied' ? wholeIn(json, 'index', this.counting.applyShift) : 0;
    const applied = index > 0 ? { index, command: commandText(json['command']) } : null;
    return { type, place, atUs, server, run, peer, message, request, answer, state, applied };
  }

  idOf(name: unknown, member: string): number {
    if (typeof name !== 'number' && typeof name !== 'string') return badMember(member);
    const known = this.names.indexOf(String(name)) + 1;
    return known || (this.names.length < MOST_SERVERS ? this.names.push(String(name)) : badMember(member));
  }

  messagesIn(json: Json, server: number): Pick<Line, 'peer' | 'message' | 'request' | 'answer'> {
    const side = json['type'] === 'MessageSent' ? 'to' : json['type'] === 'MessageReceived' ? 'from' : null;
    if (side === null) return { peer: 0, message: null, request: null, answer: null };
    const peer = this.idOf(json[side], side);
    const [sender, receiver] = side === 'to' ? [server, peer] : [peer, server];
    const told = membersOf(json['message'] ?? badMember('message'));
    const message = this.requestIn(told, sender);
    if (message !== null) {
      const answer = json['answer'] ? this.answerIn(membersOf(json['answer']), message) : null;
      return { peer, message, request: null, answer };
    }
    const request = this.requestIn(membersOf(json['request']), receiver);
    return { peer, message: this.answerIn(told, request), request, answer: null };
  }

  private requestIn(told: Json, sender: number): Rpc | null {
    const { shift, commitShift } = this.counting;
    if ('success' in told || 'votegranted' in told) return null;
    if ('prevlogindex' in told || 'entries' in told) {
      const [prevLogIndex, prevLogTerm] = [wholeIn(told, 'prevLogIndex', shift), wholeIn(told, 'prevLogTerm')];
      const items = listOf(told['entries']).map((entry) => this.entryOf(entry));
      const entries = Log.after(prevLogIndex, prevLogTerm, items).range(prevLogIndex + 1, items.length);
      const [term, leaderCommit] = [wholeIn(told, 'term'), wholeIn(told, 'leaderCommit', commitShift)];
      return { type: 'AppendEntriesRequest', term, leaderId: sender, prevLogIndex, prevLogTerm, entries, leaderCommit };
    }
    if ('snapshotterm' in told) {
      const end = { lastIndex: wholeIn(told, 'snapshotIndex', shift), lastTerm: wholeIn(told, 'snapshotTerm') };
      const chunk = { offset: 0, data: { data: NO_DATA, offset: 0, count: 0 }, done: told['done'] !== false };
      const leader = { term: wholeIn(told, 'term'), leaderId: sender, lastConfig: this.configuration };
      return { type: 'InstallSnapshotRequest', ...leader, ...end, ...chunk };
    }
    if (!('lastlogterm' in told || 'candidateid' in told)) return null;
    const last = { lastLogIndex: wholeIn(told, 'lastLogIndex', shift), lastLogTerm: wholeIn(told, 'lastLogTerm') };
    const asked = { term: wholeIn(told, 'term'), candidateId: sender, ...last };
    if (told['prevote'] === true) return { type: 'PreVoteRequest', ...asked };
    return { type: 'RequestVoteRequest', ...asked, byTransfer: false };
  }

  private answerIn(told: Json, request: Rpc | null): Rpc {
    const term = wholeIn(told, 'term');
    const { success, votegranted: voteGranted } = told;
    const said = 'matchindex' in told ? wholeIn(told, 'matchIndex', this.counting.shift) : null;
    if (request?.type === 'InstallSnapshotRequest') {
      const { lastIndex, done } = request;
      const matchIndex = said ?? (done && term <= request.term && success !== false ? lastIndex : 0);
      return { type: 'InstallSnapshotResponse', term, lastIndex, offset: 0, received: 0, matchIndex };
    }
    if (request === null ? voteGranted !== undefined : request.type !== 'AppendEntriesRequest') {
      if (typeof voteGranted !== 'boolean') return badMember('voteGranted');
      const isPre = request?.type === 'PreVoteRequest' || told['prevote'] === true;
      return { type: isPre ? 'PreVoteResponse' : 'RequestVoteResponse', term, voteGranted };
    }
    return appendAnswer(term, success, said, request);
  }

  private configurationIn(told: Json): Configuration | null {
    if (listOf(told['voters']).length === 0) return null;
    this.hasConfigurations = true;
    const [voters = [], learners = [], old = []] = ['voters', 'learners', 'oldvoters']
      .map((member) => listOf(told[member]).map((name) => this.idOf(name, member)))
      .map((ids) => union([], ids));
    return { voters, learners, old: old.length === 0 ? null : old };
  }

  private entryOf(json: unknown): Entry {
    const told = membersOf(json);
    const term = wholeIn(told, 'term');
    const configuration = this.configurationIn(told) ?? this.configurationIn(membersOf(told['command']));
    const name = configuration === null ? commandText(told['command']) : JSON.stringify(configuration);
    const known = this.entries.get(`${term} ${name}`);
    if (known !== undefined) return known;
    const command: Command = name === '' ? NO_OP : { kind: 'client', operation: { kind: 'run', name } };
    const entry: Entry = { term, command: configuration === null ? command : { kind: 'configuration', configuration } };
    if (this.entries.size >= MOST_SHARED_ENTRIES) this.entries.clear();
    this.entries.set(`${term} ${name}`, entry);
    return entry;
  }

  private stateIn(json: Json, owner: string): ToldState {
    const { shift, commitShift } = this.counting;
    const role = String(json['role'])
      .toLowerCase()
      .replace(/pre.?c/, 'pre-c');
    const known = json['type'] === 'Started' && !json['run'] ? undefined : this.logs.get(owner);
    const held = known ?? { items: [], firstTold: null, first: 1, log: Log.empty, changedFrom: 1 };
    this.logs.set(owner, held);
    this.readLog(json, held);
    const { log, changedFrom } = held;
    if (json['type'] !== 'WriteCompleted') held.changedFrom = log.lastIndex + 1;
    const { timersetus: setUs, matchindex: matches, votedfor: vote } = json;
    return {
      role: ROLES.find((word) => role.includes(word)) ?? badMember('role'),
      currentTerm: wholeIn(json, 'currentTerm'),
      votedFor: this.names.indexOf(String(vote)) + 1 || (vote === undefined ? badMember('votedFor') : null),
      commitIndex: wholeIn(json, 'commitIndex', commitShift),
      lastApplied: 'lastapplied' in json ? wholeIn(json, 'lastApplied', commitShift) : 0,
      log,
      changedFrom,
      snapshotConfiguration: this.configurationIn(membersOf(json['snapshotconfiguration'])),
      timer: typeof setUs === 'number' ? { setUs, ageUs: Number(json['atus']) - setUs } : null,
      matchIndex: Object.entries(matches ?? {}).map(([name, to]) => [this.names.indexOf(name) + 1, Number(to) + shift]),
    };
  }

  private readLog(json: Json, held: HeldLog): void {
    const { shift } = this.counting;
    const { items } = held;
    const from = 'logfrom' in json ? wholeIn(json, 'logFrom') : 'log' in json ? 0 : items.length;
    if (from > items.length) badMember('logFrom');
    const added = listOf(json['log']);
    items.length = from;
    for (const entry of added) items.push(this.entryOf(entry));
    if (from === 0) held.firstTold = Number(membersOf(added[0])['index']) + shift || null;
    const { first, base, baseTerm } = beginningOf(json, held, this.counting);
    const isMoved = first !== held.first || base !== held.log.baseIndex || baseTerm !== held.log.baseTerm;
    const changed = Math.max(base + 1, isMoved ? 0 : first + from);
    if (isMoved) held.log = Log.after(base, baseTerm, []);
    else if (changed <= held.log.lastIndex) held.log = held.log.truncateFrom(changed);
    for (const entry of items.slice(changed - first)) held.log = held.log.append(entry);
    held.first = first;
    held.changedFrom = Math.min(held.changedFrom, changed);
  }
}
