import { formatCommandLabel } from '#engine/cluster/command-text.ts';
import type { StateMachine } from '#engine/cluster/machine.ts';
import type { Configuration, ServerId } from '#raft/configuration.ts';
import { flowOf } from '#raft/extensions/state.ts';
import type { Log } from '#raft/log.ts';
import { type Candidate, followersOf, type Leader, type PreCandidate, type Server } from '#raft/server.ts';
import type { HostNamer } from '#texts/types.ts';
import type { DebuggerTexts } from '../texts/index.ts';

/** Describes how a server's state differs between two moments, for the event pane. */

/** Formatted values by the names of their variables. A variable that does not exist at present is left out. */
type Variables = Readonly<Record<string, string | number | undefined>>;

type Field = keyof Leader | keyof Candidate | keyof PreCandidate;
type FieldReader = (server: Server, texts: DebuggerTexts, name: HostNamer) => Variables;

function formatServers(servers: readonly ServerId[], { common }: DebuggerTexts, name: HostNamer): string {
  return servers.length === 0 ? common.none : servers.map(name).join(' ');
}

function formatServer(server: ServerId | null, texts: DebuggerTexts, name: HostNamer): string {
  return formatServers(server === null ? [] : [server], texts, name);
}

function formatConfiguration({ voters, old }: Configuration, texts: DebuggerTexts, name: HostNamer): string {
  const names = formatServers(voters, texts, name);
  return old === null ? names : texts.workbench.joint(formatServers(old, texts, name), names);
}

function readLeader(read: (leader: Leader, texts: DebuggerTexts, name: HostNamer) => Variables): FieldReader {
  return (server, texts, name) => (server.role === 'leader' ? read(server, texts, name) : {});
}

/** Reads an array that a leader indexes by follower, such as `nextIndex[S2]`. */
function readPerFollower(label: string, read: (leader: Leader, id: ServerId) => Variables[string]): FieldReader {
  return readLeader((leader, _, name) =>
    Object.fromEntries(followersOf(leader).map((id) => [`${label}[${name(id)}]`, read(leader, id)])),
  );
}

/** How each field of a server is shown. Null if that happens elsewhere, and for constants, clock readings and bookkeeping. */
const FIELD_READERS: Readonly<Record<Field, FieldReader | null>> = {
  currentTerm: ({ currentTerm }) => ({ currentTerm }),
  role: ({ role }, { common }) => ({ role: common.roles[role] }),
  votedFor: ({ votedFor }, texts, name) => ({ votedFor: formatServer(votedFor, texts, name) }),
  leaderId: ({ leaderId }, texts, name) => ({ leaderId: formatServer(leaderId, texts, name) }),
  votesGranted: (server, texts, name) =>
    server.role === 'candidate' ? { votes: formatServers(server.votesGranted, texts, name) } : {},
  votesRefused: (server, texts, name) =>
    server.role === 'candidate' && server.votesRefused.length > 0
      ? { refusals: formatServers(server.votesRefused, texts, name) }
      : {},
  preVotesGranted: (server, texts, name) =>
    server.role === 'pre-candidate' ? { preVotes: formatServers(server.preVotesGranted, texts, name) } : {},
  preVotesRefused: (server, texts, name) =>
    server.role === 'pre-candidate' && server.preVotesRefused.length > 0
      ? { refusals: formatServers(server.preVotesRefused, texts, name) }
      : {},
  mayVote: ({ mayVote }, { common }) => ({ mayVote: mayVote === 'onceCaughtUp' ? common.no : common.yes }),

  partial: ({ partial }) => ({ received: partial?.received }),
  snapshot: ({ snapshot }, { common, inspector }) => ({
    snapshot: snapshot === null ? common.none : inspector.snapshotEnd(snapshot.lastIndex, snapshot.lastTerm),
  }),
  // `diffLogs` lists the entries, and the configuration that follows from them.
  log: ({ log }) => ({ firstLogIndex: log.baseIndex + 1 }),
  configuration: null,
  // `diffDisks` reads it for the whole step.
  durableIndex: null,

  matchIndex: readPerFollower('matchIndex', (leader, id) => leader.matchIndex[id]),
  nextIndex: readPerFollower('nextIndex', (leader, id) => leader.nextIndex[id]),
  inFlight: readPerFollower('inFlight', (leader, id) => leader.inFlight[id]?.length),
  installing: readPerFollower('snapshotOffset', (leader, id) =>
    flowOf(leader, id) === 'snapshot' ? leader.installing[id]?.offset : undefined,
  ),
  commitIndex: ({ commitIndex }) => ({ commitIndex }),
  lastApplied: ({ lastApplied }) => ({ lastApplied }),

  reads: ({ reads }) => ({ waitingReads: reads.length }),
  rounds: readLeader(({ rounds }) =>
    rounds.started === 0 ? {} : { round: rounds.started, confirmedRound: rounds.confirmed },
  ),
  change: readLeader(({ change }) => ({ catchUpRound: change?.catchUp?.round })),
  transfer: readLeader(({ transfer }, _, name) => (transfer === null ? {} : { transferTo: name(transfer.to) })),

  id: null,
  configurationIndex: null,
  baseConfiguration: null,
  byTransfer: null,
  heardLeaderUs: null,
  heardUs: null,
  awaiting: null,
  superseded: null,
  obeysBelow: null,
};

function readVariables(server: Server, texts: DebuggerTexts, name: HostNamer): Variables {
  const readers = Object.values(FIELD_READERS).filter((read) => read !== null);
  return Object.fromEntries(readers.flatMap((read) => Object.entries(read(server, texts, name))));
}

/** Lists the changes as `commitIndex 2 → 3`, and a new variable as `nextIndex[S2] = 4`. */
function diff(before: Variables, after: Variables, none: string, listsRemoved: boolean): string[] {
  const changes: string[] = [];
  for (const label of new Set([...Object.keys(after), ...Object.keys(before)])) {
    const was = before[label];
    const now = after[label];
    if (was === now || (now === undefined && !listsRemoved)) continue;
    changes.push(was === undefined ? `${label} = ${now}` : `${label} ${was} → ${now ?? none}`);
  }
  return changes;
}

/** Lists every variable that differs. Those that end with a role, such as a leader's `nextIndex`, go without saying. */
export function diffVariables(before: Server, after: Server, texts: DebuggerTexts, name: HostNamer): string[] {
  const isSameRole = before.role === after.role;
  return diff(readVariables(before, texts, name), readVariables(after, texts, name), texts.common.none, isSameRole);
}

/** Lists what has changed between `first` and `last`, apart from the changes within the `explained` spans. */
export function diffOtherVariables(
  first: Server,
  last: Server,
  explained: readonly (readonly [before: Server, after: Server])[],
  texts: DebuggerTexts,
  name: HostNamer,
): string[] {
  const known = { ...readVariables(first, texts, name) };
  for (const span of explained) {
    const before = readVariables(span[0], texts, name);
    const after = readVariables(span[1], texts, name);
    for (const label of Object.keys({ ...before, ...after }))
      if (before[label] !== after[label]) known[label] = after[label];
  }
  return diff(known, readVariables(last, texts, name), texts.common.none, first.role === last.role);
}

/** Lists how much of the log has reached the disk, unless the disk has kept up with the log anyway. */
export function diffDisks(before: Server, after: Server, { common }: DebuggerTexts): string[] {
  if ([before, after].every(({ durableIndex, log }) => durableIndex === log.lastIndex)) return [];
  return diff({ durableIndex: before.durableIndex }, { durableIndex: after.durableIndex }, common.none, true);
}

export function diffStateMachines(before: StateMachine, after: StateMachine, { common }: DebuggerTexts): string[] {
  if (before === after) return [];
  const read = ({ contents }: StateMachine): Variables => Object.fromEntries(contents);
  const readSessions = ({ sessions }: StateMachine): Variables => ({ sessions: sessions.size });
  return [read, readSessions].flatMap((from) => diff(from(before), from(after), common.none, true));
}

const MAX_NAMED_ENTRIES = 3;

/**
 * Lists the entries that were removed and added, as `+ log[4] x=1`, and the configuration that results from that.
 * Entries that a snapshot covers are neither removed nor added.
 */
export function diffLogs(
  before: Server,
  after: Server,
  texts: DebuggerTexts,
  name: HostNamer,
): Record<'removed' | 'added', string[]> {
  const { log: old } = before;
  const { log } = after;
  const base = Math.max(old.baseIndex, log.baseIndex);
  let shared = Math.min(old.lastIndex, log.lastIndex);
  while (shared > base && old.termAt(shared) !== log.termAt(shared)) shared--;
  const from = Math.max(shared, base) + 1;

  const describe = (sign: string, of: Log): string[] => {
    const count = Math.max(0, of.lastIndex - from + 1);
    if (count > MAX_NAMED_ENTRIES) return [`${sign} log[${from}…${of.lastIndex}]`];

    const lines: string[] = [];
    for (let index = from; index <= of.lastIndex; index++) {
      const entry = of.entryAt(index);
      if (entry === undefined) continue;
      const { term, command } = entry;
      const label = command.kind === 'configuration' ? texts.workbench.configuration : formatCommandLabel(command);
      lines.push(`${sign} log[${index}] ${label} (${texts.cluster.term(term)})`);
    }
    return lines;
  };

  const removed = describe('−', old);
  const added = describe('+', log);
  const readMembers = ({ configuration }: Server): Variables => ({
    voters: formatConfiguration(configuration, texts, name),
    learners: formatServers(configuration.learners, texts, name),
  });
  const members = diff(readMembers(before), readMembers(after), texts.common.none, true);
  return added.length > 0 ? { removed, added: [...added, ...members] } : { removed: [...removed, ...members], added };
}
