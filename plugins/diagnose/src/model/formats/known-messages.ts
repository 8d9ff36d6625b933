import { isWildcardAddress } from '../read/names.ts';
import type { LogObservationCollector } from '../read/observation-collector.ts';
import { parseGoDurationUs } from '../read/time.ts';
import type { LogFact, LogFileFormat, LoggedErrorKind, LoggedRaftRole, MembershipChangeKind } from '../recording.ts';
import { CONNECTION_ERROR_PATTERNS, DISK_FULL_PATTERN, parseKnownError, parseProcessExit } from './errors.ts';
import { ETCD_RAFT_MESSAGE_PATTERN, recordEtcdRaftMessage } from './etcd-raft.ts';
import {
  recordRaftStart,
  recordVaultInitialized,
  recordVaultSealed,
  recordVaultShutdown,
  recordVaultStart,
  recordVaultUninitialized,
} from './vault.ts';

/**
 * Returns the first of the named values that a line has, as a regex group or a structured field. Empty if it has none.
 */
export type LogFieldGetter = (...names: string[]) => string;

/**
 * A case-insensitive pattern for all versions of a log message, with its handler. Old versions put values in the text,
 * newer ones in fields. The handler gets the line from the match onwards, and returns false to reject it.
 */
type MessageRule = readonly [expression: RegExp, note: MessageHandler<LogFact | boolean> | MessageHandler<void>];
type MessageHandler<Outcome> = (value: LogFieldGetter, notes: LogObservationCollector, text: string) => Outcome;

const STOP_REQUESTED: LogFact = { type: 'stopped', ordered: true };
const SIGN_OF_LIFE: LogFact = { type: 'stateReported' };
const complaint = (what: LoggedErrorKind) => (): LogFact => ({ type: 'complaint', what });
const complaintAbout: MessageHandler<LogFact | false> = (value, _, text) =>
  parseKnownError(`${text} ${value('error')}`);

const ETCD_RULES: readonly MessageRule[] = [
  [ETCD_RAFT_MESSAGE_PATTERN, (_, notes, text) => recordEtcdRaftMessage(text, notes)],
  [/starting an etcd server|etcd Version: /, recordStart],
  [/^name = (?<name>\S+)|initial cluster = (?<list>\S+)|^election = (?<timeout>\d+ms)/, recordSettings],
  [/^advertise client URLs = (?<host>\S+):2379/, recordSettings],
  [/published (?:local member to cluster|\{Name:(?<name>\S*) (?:\w+:\[(?<host>\S+):2379)?)/, recordSettings],
  [/(?:re)?start(?:ing)? member (?<id>[0-9a-f]+) in cluster/, (value, notes) => notes.setWriter(value('id'))],
  [
    /recovered\/added member from store/,
    (value, { names }) =>
      names.registerId(value('recovered-remote-peer-id'), { address: value('recovered-remote-peer-urls') }),
  ],
  [
    /(?<verb>added|removed|promote) (?:local )?member(?: (?<id>[0-9a-f]+) (?:\[(?<url>[^\] ]*)[\] ])?)?/,
    parseMemberChange,
  ],
  [/peer (?:(?<id>[0-9a-f]+) )?became active/, (value) => ({ type: 'contactRestored', peer: value('id', 'peer-id') })],
  [/peer (?:(?<peer>[0-9a-f]+) )?became inactive/, parseContactLoss],
  [/failed to (?:read|dial|write|heartbeat|post) (?<peer>[0-9a-f]+) on (?<error>.*)/, parseContactLoss],
  [/lost (?:the )?TCP streaming connection with (?:remote peer|peer (?<peer>[0-9a-f]+) )/, parseContactLoss],
  [/failed to reach the peer ?URL(?:\(\S*\) of member (?<peer>[0-9a-f]+) (?<error>.*))?/, parseContactLoss],
  [
    /prober detected unhealthy status|health check for peer (?<peer>[0-9a-f]+) could not connect: (?<error>.*)/,
    (value, notes) => ({ ...parseContactLoss(value, notes), isLate: true }),
  ],
  [
    /prober found high clock drift|the clock difference against peer (?<id>[0-9a-f]+) is too high \[(?<by>\S+)/,
    (value) => {
      const byUs = parseGoDurationUs(value('by', 'clock-drift'));
      return byUs !== null && { type: 'clockDiffers', peer: value('id', 'remote-peer-id'), byUs };
    },
  ],
  [
    /failed to send out heartbeat on time(?: \((?:exceeded the (?<every>\S+) timeout|deadline exceeded) for (?<by>[^,)\s]+))?/,
    (value, notes) => {
      // etcd logs by how much the pause exceeded two heartbeat intervals.
      const byUs = parseGoDurationUs(value('by', 'exceeded-duration'));
      const everyUs = parseGoDurationUs(value('every', 'heartbeat-interval')) ?? undefined;
      notes.recordSlowness('heartbeat', byUs === null ? null : byUs + 2 * (everyUs ?? 0), everyUs);
    },
  ],
  [
    /slow fdatasync|sync duration of (?<took>[^,\s]+)/,
    (value, notes) => notes.recordSlowness('disk', parseGoDurationUs(value('took'))),
  ],
  [
    /apply request took too long|request "/,
    (value, notes, text) => {
      const tookUs = parseGoDurationUs(/\((\S+)\) to execute/.exec(text.slice(-80))?.[1] ?? value('took'));
      if (tookUs !== null) notes.recordSlowness('apply', tookUs);
      return tookUs !== null;
    },
  ],
  [/saved snapshot/, () => SIGN_OF_LIFE],
  [
    /(?:sending|start to send) database snapshot(?: \[index: \d+, to (?<id>[0-9a-f]+))?/,
    (value) => ({ type: 'snapshotSent', peer: value('id', 'remote-peer-id') }),
  ],
  [
    /received and saved database snapshot(?: \[index: \d+, from: (?<id>[0-9a-f]+))?/,
    (value) => ({ type: 'snapshotReceived', peer: value('id', 'remote-snapshot-sender-id') }),
  ],
  [/received (?:\w+ )?signal(?: "\w+")?[;,] shutting down/, () => STOP_REQUESTED],
  [/^server error/, (value) => value('error').includes('permanently removed') && parseProcessExit(value('error'))],
  [
    /^(?:panic|fatal error): |^the member has been permanently removed|tocommit\(\d+\) is out of range/,
    (_, __, text) => parseProcessExit(text),
  ],
  [/health (?:false|error); no leader/, () => ({ type: 'noLeader' })],
  [/exceeded backend quota|database space exceeded|alarm NOSPACE raised/, complaint('quota')],
  [/alarm raised/, (value) => complaint(value('alarm') === 'CORRUPT' ? 'corrupt' : 'quota')()],
  [/cluster ID mismatch|INCONSISTENT_CLUSTER_ID/, complaint('wrongCluster')],
  [/rejected (?:the )?stream from (?:remote )?peer (?:\w+ since|because) it was removed/, complaint('removedPeer')],
  [/rejected connection(?! on client)|failed to apply request/, complaintAbout],
];

/** The configuration commands by their name in text logs. The index is their number in JSON logs. */
const COMMANDS = ['AddVoter', 'AddNonvoter', 'DemoteVoter', 'RemoveServer', 'Promote', 'AddStaging'];
const CHANGES: readonly MembershipChangeKind[] = ['added', 'addedAsLearner', 'demoted', 'removed', 'promoted', 'added'];

/** The messages of hashicorp/raft and of Consul, Nomad, Vault and rqlite, which embed it. */
const HASHICORP_RULES: readonly MessageRule[] = [
  [
    /initial configuration(?: \(index=\d+\): (?<servers>.*)|: |$)/,
    (value, notes) => {
      recordRaftStart(notes);
      return parseConfiguration(value, notes);
    },
  ],
  [
    /updating configuration(?: with (?<command>\w+) \((?<id>[^,)]*),[^)]*\) to (?<servers>.*))?/,
    (value, notes) => {
      const change = CHANGES[parseNumber(value('command')) ?? COMMANDS.indexOf(value('command'))];
      if (change === undefined) return false;

      // Only the leader logs a change, when it appends the entry.
      notes.record({ type: 'hasLed', peer: null, isStillLeader: true });
      notes.record({ type: 'memberChanged', change, peer: value('id', 'server-id') });
      return parseConfiguration(value, notes);
    },
  ],
  [
    /(?<node>Node at \S+ \[\w+\] )?entering (?<role>follower|candidate|leader) state(?: in term (?<term>\d+))?(?: \(Leader: "(?<leader>[^"]*)")?/,
    recordRole,
  ],
  [
    /election won/,
    (value, notes) => notes.record({ type: 'role', role: 'leader', term: parseTerm(value) }, { role: 'leader' }),
  ],
  [
    /pre-vote (?:(?<won>successful)|campaign failed)/,
    (value, notes) => notes.endPreVote(value('won') ? parseTerm(value) : null),
  ],
  [
    /(?:heartbeat|election) timeout(?: from "(?<last>[^"]*)")? reached, (?:re)?starting election/,
    (value) => ({
      type: 'electionTimeout',
      lastLeader: value('last', 'last-leader-id', 'last-leader-addr', 'last-leader') || null,
    }),
  ],
  [/not part of (?:a )?stable configuration|no known peers, aborting election/, () => ({ type: 'mayNotElect' })],
  [/newer term discovered|pre-vote denied: found newer term/, (value) => newerTerm(null, parseTerm(value), true)],
  [
    /lost leadership because received a requestVote|new leader elected, stepping down/,
    () => newerTerm(null, null, false),
  ],
  [
    /peer (?:(?<peer>\{[^}]+\}|\S+) )?has newer term, stopping replication/,
    (value, notes) => {
      const peer = parsePeer(value, notes);
      if (peer !== '') notes.record({ type: 'contactRestored', peer, isLate: true });
      return newerTerm(peer, null, true);
    },
  ],
  [
    /(?<pre>pre-)?vote (?:(?<yes>granted)|denied)(?: from (?<from>\S+)(?: in term (?<term>\d+))?\. )?/,
    (value) => ({ type: 'voteCounted', ...parseVote(value), isGranted: value('yes') !== '' }),
  ],
  [/asking for (?<pre>pre-)?vote/, (value) => ({ type: 'voteAsked', ...parseVote(value) })],
  [/duplicate requestVote for same term(?:: (?<term>\d+))?/, parseVoteRefusal],
  [
    /rejecting (?<pre>pre-)?vote request (?:from (?<from>\S+) )?since (?<why>we|our|node) (?:have a leader: (?<leader>[^\s=]+:\d+))?/,
    parseVoteRefusal,
  ],
  [/failed to contact quorum of nodes/, () => ({ type: 'quorumLost' })],
  [
    /failed to contact(?: (?<peer>\S+) in (?<time>\S+))?/,
    (value, notes) => {
      // JSON logs give durations in nanoseconds.
      const silentUs = parseGoDurationUs(value('time').replace(/^\d+$/, '$&ns'));
      return { ...parseContactLoss(value, notes), ...(silentUs !== null && { silentUs }) };
    },
  ],
  [
    /(?:(?<vote>request(?:Pre)?Vote) RPC(?=:| to|$)|failed to (?:heartbeat|(?:pipeline )?appendEntries))(?: to (?<peer>\{[^}]+\}|\S+): (?<error>.*))?/,
    (value, notes) => {
      const lost = parseContactLoss(value, notes);
      // A candidate reuses old connections, which may have been closed long ago, so a failed vote request is marked as
      // a late report.
      return value('vote') !== '' && lost.why === 'closed' ? { ...lost, isLate: true } : lost;
    },
  ],
  [
    /failed to (?:(?:commit|append to) logs|persist vote)(?!: error="[^"]*$)/,
    (value, notes, text) =>
      notes.recordSlowness(DISK_FULL_PATTERN.test(text + value('error')) ? 'diskFull' : 'diskFailed', null),
  ],
  [
    /pipelining replication(?: to peer (?<peer>\{[^}]+\}|\S+))?/,
    (value, notes) => ({ type: 'contactRestored', peer: parsePeer(value, notes), isLate: true }),
  ],
  [/added peer(?: \S+)?, starting replication/, () => ({ type: 'hasLed', peer: null, isStillLeader: true })],
  [
    /starting leadership transfer/,
    (value) => ({ type: 'transferStarted', peer: /^(?!0x|<nil>).+/.exec(value('id'))?.[0] ?? null }),
  ],
  [/removed ourself, shutting down/, (_, __, text) => parseProcessExit(text)],
  [/snapshot (?:complete up to|to \d+ complete)/, () => SIGN_OF_LIFE],
  [/installing snapshot on/, (value) => ({ type: 'snapshotSent', peer: value('peer') })],
  [/installed remote snapshot/, () => ({ type: 'snapshotReceived', peer: null })],
  [/clearing log suffix(?: from (?<from>\d+))?/, (value) => ({ type: 'truncated', fromIndex: Number(value('from')) })],
  [
    /adding (?:LAN )?server/,
    (value, { names }, text) => {
      const [, name, address] = /([^\s"]{1,255}) \(Addr: (?:tcp\/)?([^)\s]+)\)/.exec(value('server') || text) ?? [];
      names.registerAddress(address ?? value('addr'), name ?? value('name'));
    },
  ],
  // Consul spreads this by gossip, which repeats it to servers that join long after that leader has gone.
  [/new leader elected/, () => SIGN_OF_LIFE],
  [/node \S+ at (?<at>\S+) is now Leader/, (value) => ({ type: 'leaderKnown', peer: value('at'), term: null })],
  [/cluster leadership lost/, () => ({ type: 'hasLed', peer: null, hasLost: true })],
  [/cluster leadership acquired|acquired lock, enabling active operation/, () => ({ type: 'hasLed', peer: null })],
  [/failed to (?:read byte|decode incoming command)/, complaintAbout],
  [/no cluster leader/, () => ({ type: 'noLeader' })],
  [
    /caught(?: signal: +(?<signal>\w+)|: |$)/,
    (value) => /^(?:terminated|interrupt|15|2)$/.test(value('signal')) && STOP_REQUESTED,
  ],
  [
    /(?<banner>Vault server started)|proxy environment(?=: +http_proxy|$)/,
    (value, notes) => recordVaultStart(value('banner'), notes),
  ],
  [/Vault shutdown triggered/, (_, notes) => recordVaultShutdown(notes)],
  [/marked as sealed/, (_, notes) => recordVaultSealed(notes)],
  [/security barrier not initialized/, (_, notes) => recordVaultUninitialized(notes)],
  [/security barrier initialized/, (_, notes) => recordVaultInitialized(notes)],
  [/stepping down from active operation to standby/, () => ({ type: 'transferStarted', peer: null })],
  [
    /creating Raft/,
    (value) => {
      // Vault triples its election timeout until it has started, but the lease is always half of the normal one.
      const [, leaseNs] = /LeaderLeaseTimeout:(\d+)/.exec(value('config')) ?? [];
      return leaseNs !== undefined && { type: 'timeoutSet', timeoutUs: Number(leaseNs) / 500 };
    },
  ],
  [/^(?:shutting down server|requesting shutdown)$/, () => ({ type: 'stopped', ordered: false, why: 'shutDown' })],
  [
    /failed to start(?! etcd)|error (?:starting|initializing)/,
    (value, notes, text) => {
      const end = parseProcessExit(text + value('error'));
      if (end.why !== undefined) notes.startProcess();
      return end.why !== undefined && end;
    },
  ],
];

/** The messages of Kafka (KRaft), which calls a term an epoch and a server a node. */
const KAFKA_RULES: readonly MessageRule[] = [
  [/Completed transition to (?<state>\w+?)(?:State)?\(/, recordKafkaTransition],
  [/Election (?:has )?timed out|.{0,40}due to fetch timeout/, () => ({ type: 'electionTimeout', lastLeader: null })],
  [/Did not receive fetch request from the majority/, () => ({ type: 'quorumLost' })],
  [/Reading KRaft snapshot and log as part of the initialization/, (_, notes) => notes.startProcess()],
  [/Starting voters are VoterSet\(voters=\{\}\)/, complaint('noVoters')],
  [
    /Insufficient remaining votes to (?:become leader|win election) \(rejected by \[(?<by>[\d, ]+)\]/,
    (value, notes) => recordKafkaRefusals(value('by').split(', '), null, notes),
  ],
  [/Beginning graceful shutdown/, () => STOP_REQUESTED],
  [/Received user request to resign/, () => ({ type: 'transferStarted', peer: null })],
  [/Becoming the active controller/, () => ({ type: 'hasLed', peer: null })],
  [
    /Vote request .*?(?:candidate|replica)Id=(?<from>\d+).* with epoch (?<term>\d+) is (?:(?<yes>granted)|rejected)/,
    (value, _, text) => {
      const vote = { ...parseVote(value), isPre: text.includes('preVote=true'), lastIndex: null, lastTerm: null };
      return value('yes') === '' ? { type: 'voteRefused', reason: null, ...vote } : { type: 'voteGranted', ...vote };
    },
  ],
  // A starting server also fails to connect to itself, which is ignored.
  [
    /(?:Connection|Error connecting) to node (?:\S+ \(id: )?(?<peer>\d+) (?:rack|\(\S*\) could not be established)/,
    (value, notes, text) =>
      value('peer') !== value('node') && {
        ...parseContactLoss(value, notes, text),
        peer: registerKafkaNode(value('peer'), notes),
      },
  ],
];

function withKafkaNodePrefix([{ source }, handle]: MessageRule): MessageRule {
  const handleWithNode = (value: LogFieldGetter, notes: LogObservationCollector, text: string) => {
    notes.setWriter(registerKafkaNode(value('node'), notes));
    return handle(value, notes, text);
  };
  return [new RegExp(`(?:RaftManager|QuorumController) (?:node)?id=(?<node>\\d+)\\] (?:${source})`), handleWithNode];
}

export const LOG_MESSAGE_RULES_BY_FORMAT: readonly (readonly [LogFileFormat, readonly MessageRule[]])[] = [
  ['etcd', ETCD_RULES],
  ['hashicorp', HASHICORP_RULES],
  ['kafka', KAFKA_RULES.map(withKafkaNodePrefix)],
];

/** Parses a failed connection. Java logs the exception on the next line, which is included in `text`. */
function parseContactLoss(
  value: LogFieldGetter,
  notes: LogObservationCollector,
  text = '',
): LogFact & { readonly type: 'contactLost' } {
  const error = value('error') || (/\bjava\.\w+\..*/.exec(text)?.[0] ?? '');
  const more = parseKnownError(error);
  if (more !== false) notes.record(more);
  const why = CONNECTION_ERROR_PATTERNS.find(([pattern]) => pattern.test(error))?.[1] ?? null;
  const isRead = /stream .{0,20}read tcp/.test(`${value('stream-reader-type')} ${error}`);
  return { type: 'contactLost', peer: parsePeer(value, notes), why, ...(isRead && { isRead }) };
}

/** Parses a peer written as `{Voter server-3 10.77.0.3:8300}`, or as just an ID or address. */
function parsePeer(value: LogFieldGetter, { names }: LogObservationCollector): string {
  const peer = value('peer', 'target', 'server-id', 'peer-id', 'remote-peer-id', 'remote-member-id');
  const [, id, address = ''] = /^\{\w+ (\S+) (\S+)\}$/.exec(peer) ?? [];
  if (id !== undefined) names.registerId(id, { address });
  return id ?? peer;
}

const parseNumber = (text = ''): number | null => (/^\d+$/.test(text) ? Number(text) : null);
const parseTerm = (value: LogFieldGetter) => parseNumber(value('term'));
const parseVote = (value: LogFieldGetter) => ({
  peer: value('from'),
  term: parseTerm(value),
  isPre: value('pre') !== '',
});

function newerTerm(peer: string | null, term: number | null, isAnswer: boolean): LogFact {
  return { type: 'newerTerm', peer, term, isAnswer };
}

function recordStart(value: LogFieldGetter, notes: LogObservationCollector): void {
  notes.startProcess();
  recordSettings(value, notes);
}

function recordSettings(value: LogFieldGetter, notes: LogObservationCollector): void {
  const own = /^\{Name:(.*) ClientURLs:/.exec(value('local-member-attributes'))?.[1] ?? value('name');
  if (own !== '') notes.setWriterName(own);
  for (const [name = '', address] of value('list', 'initial-cluster')
    .split(',')
    .map((member) => member.split('=')))
    if (address !== undefined) notes.names.registerAddress(address, name);
  // If the line gives only the host, assume etcd's default peer port. The address is not taken from the initial cluster
  // list, because that list may be the very thing that is misconfigured.
  const address = value('host') ? `${value('host')}:2380` : value('initial-advertise-peer-urls');
  if (address !== '') notes.setWriterAddress(address, own || undefined);
  const timeoutUs = parseGoDurationUs(value('timeout', 'election-timeout'));
  if (timeoutUs !== null) notes.record({ type: 'timeoutSet', timeoutUs });
}

function parseMemberChange(value: LogFieldGetter, { names }: LogObservationCollector): LogFact {
  const peer = value('id', 'added-peer-id', 'removed-remote-peer-id', 'promoted-member-id');
  if (peer !== '') names.registerId(peer, { address: value('url', 'added-peer-peer-urls') });
  const verb = value('verb');
  const added = value('added-peer-is-learner') === 'true' ? 'addedAsLearner' : 'added';
  return { type: 'memberChanged', change: verb === 'removed' ? verb : verb === 'promote' ? 'promoted' : added, peer };
}

/** Parses a server list such as `[{Suffrage:Voter ID:server-1 Address:10.77.0.1:8300} ...]`. */
function parseConfiguration(value: LogFieldGetter, { names }: LogObservationCollector): LogFact | true {
  const voters: string[] = [];
  const learners: string[] = [];
  const servers = value('servers').matchAll(/\{(?:Suffrage:)?(\w+) (?:ID:)?(\S+) (?:Address:)?([^}\s]*)\}/g);
  for (const [, suffrage, id = '', address = ''] of servers) {
    names.registerId(id, { address });
    (suffrage === 'Voter' ? voters : learners).push(id);
  }
  return !value('servers').includes('}]') || { type: 'configuration', voters, learners, outgoing: [] };
}

function recordRole(value: LogFieldGetter, notes: LogObservationCollector): void {
  const role = value('role').toLowerCase() as LoggedRaftRole;
  const [, address] = /^Node at (\S+) \[/.exec(value('node', role)) ?? [];
  if (address !== undefined && !isWildcardAddress(address)) notes.setWriter(address);
  notes.record({ type: 'role', role, term: parseTerm(value) }, { role });
  const peer = role === 'follower' ? value('leader-id', 'leader-address', 'leader') : '';
  if (peer !== '') notes.record({ type: 'leaderKnown', peer, term: null });
}

function parseVoteRefusal(value: LogFieldGetter, notes: LogObservationCollector): LogFact {
  const why = value('why');
  const leader = value('leader');
  if (leader !== '') notes.record({ type: 'hasLed', peer: leader });
  return {
    type: 'voteRefused',
    reason: why === 'we' ? 'hasLeader' : why === 'our' ? 'olderLog' : why === '' ? 'votedForOther' : 'notMember',
    ...parseVote(value),
    peer: value('from', 'candidate') || null,
    lastIndex: parseNumber(value('last-candidate-index')),
    lastTerm: parseNumber(value('last-candidate-term')),
  };
}

function registerKafkaNode(id: string, { names }: LogObservationCollector): string {
  names.registerId(id, { name: `node ${id}` });
  return id;
}

function recordKafkaRefusals(ids: readonly string[], term: number | null, notes: LogObservationCollector): void {
  for (const id of ids)
    notes.record({ type: 'voteCounted', peer: registerKafkaNode(id, notes), term, isPre: false, isGranted: false });
}

const KAFKA_ROLES = new Map<string, LoggedRaftRole>([
  ['Prospective', 'pre-candidate'],
  ['Candidate', 'candidate'],
  ['Leader', 'leader'],
]);

/** Records what the state that a Kafka node leaves reveals: that it led, who refused it, or that it has just started. */
function recordKafkaOldState(old: string, state: string, notes: LogObservationCollector): void {
  if (old.startsWith('Leader(')) notes.record({ type: 'hasLed', peer: null });
  if (old.startsWith('Candidate'))
    recordKafkaRefusals(old.match(/\b\d+(?==REJECTED)/g) ?? [], parseNumber(/\bepoch=(\d+)/.exec(old)?.[1]), notes);
  if (old.startsWith('null') && /\bvoters=\[\]/.test(state)) notes.record({ type: 'complaint', what: 'noVoters' });
}

/**
 * Handles a Kafka state transition, which logs the new state and then the old one. Without an old state, the new one
 * was read from disk.
 */
function recordKafkaTransition(value: LogFieldGetter, notes: LogObservationCollector, text: string): void {
  const [state = text, old = ''] = text.split(') from ');
  recordKafkaOldState(old, state, notes);

  const role = KAFKA_ROLES.get(value('state')) ?? 'follower';
  const term = parseNumber(/\bepoch=(\d+)/.exec(state)?.[1]);
  if (old.startsWith('null')) notes.recordInitialState(term === null ? {} : { term });
  else notes.record({ type: 'role', role, term }, term === null ? { role } : { role, term });

  const ids = /\bvoters=\[([\d, ]+)\]/.exec(state)?.[1]?.split(', ') ?? state.match(/\b\d+(?==VoterState)/g);
  if (ids)
    notes.record({
      type: 'configuration',
      voters: ids.map((id) => registerKafkaNode(id, notes)),
      learners: [],
      outgoing: [],
    });

  const leader = /\bleader(?:Id)?=(?:\S+ \(id: )?(\d+)/.exec(state)?.[1];
  // The leader named here is no news if it was read from disk, or if the server returns to it after a failed PreVote.
  // In neither case has the server heard from it.
  const isBack = ['null', `ProspectiveState(epoch=${term},`].some((start) => old.startsWith(start));
  if (leader !== undefined && !isBack)
    notes.record({ type: 'leaderKnown', peer: registerKafkaNode(leader, notes), term });
}
