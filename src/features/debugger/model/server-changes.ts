import { groupBy } from '#base/arrays.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import type { ServerMember } from '#engine/cluster/types.ts';
import type { ServerId } from '#raft/configuration.ts';
import { flowOf } from '#raft/extensions/state.ts';
import { type Candidate, followersOf, type Leader, type PreCandidate, type Role, type Server } from '#raft/server.ts';
import { compareLogs, type LogChange } from '#story/story-step.ts';

/** How a server differs between two moments, as typed values. */

export type FieldValue =
  | number
  | string
  | boolean
  | { readonly role: Role }
  /** Empty stands for none. `old` are the old voters of a joint configuration. */
  | { readonly servers: readonly ServerId[]; readonly old?: readonly ServerId[] | null }
  | { readonly snapshot: { readonly lastIndex: number; readonly lastTerm: number } | null };

interface Variable {
  readonly name: string;
  /** The follower that an element of a leader's array is about. */
  readonly peer?: ServerId;
  /** The key of a value in the state machine. */
  readonly key?: string;
  /** Undefined while the variable does not exist, as a follower's `nextIndex`. */
  readonly value: FieldValue | undefined;
}

/** The net change of a variable, or of several elements of an array that change alike. */
export interface FieldChange {
  readonly name: string;
  readonly peers: readonly ServerId[];
  readonly key: string | undefined;
  readonly before: FieldValue | undefined;
  readonly after: FieldValue | undefined;
  /** Set if Raft would have left another value. `after` may then equal `before`. */
  readonly underRaft: { readonly value: FieldValue | undefined } | null;
}

export interface ServerChanges {
  readonly log: LogChange;
  /** Set if Raft would have changed the log in another way. */
  readonly logUnderRaft: LogChange | null;
  readonly fields: readonly FieldChange[];
  /** All followers, if the server leads after the step. */
  readonly followers: readonly ServerId[];
}

type FieldReader = (server: Server) => readonly Variable[];

const toServers = (server: ServerId | null): FieldValue => ({ servers: server === null ? [] : [server] });

function read(name: string, getValue: (server: Server) => FieldValue | undefined): FieldReader {
  return (server) => [{ name, value: getValue(server) }];
}

function readLeader(name: string, getValue: (leader: Leader) => FieldValue | undefined): FieldReader {
  return read(name, (server) => (server.role === 'leader' ? getValue(server) : undefined));
}

function readPerFollower(name: string, getValue: (leader: Leader, id: ServerId) => number | undefined): FieldReader {
  return (server) =>
    server.role === 'leader' ? followersOf(server).map((peer) => ({ name, peer, value: getValue(server, peer) })) : [];
}

function listRefusals(refused: readonly ServerId[]): Variable[] {
  return refused.length === 0 ? [] : [{ name: 'refusals', value: { servers: refused } }];
}

/** The variables that each field of a server is shown as. Null for constants, clock readings and bookkeeping. */
const FIELD_READERS: Readonly<Record<keyof Leader | keyof Candidate | keyof PreCandidate, FieldReader | null>> = {
  role: read('role', ({ role }) => ({ role })),
  currentTerm: read('currentTerm', ({ currentTerm }) => currentTerm),
  votedFor: read('votedFor', ({ votedFor }) => toServers(votedFor)),
  commitIndex: read('commitIndex', ({ commitIndex }) => commitIndex),
  matchIndex: readPerFollower('matchIndex', (leader, id) => leader.matchIndex[id]),
  nextIndex: readPerFollower('nextIndex', (leader, id) => leader.nextIndex[id]),
  votesGranted: read('votes', (server) => (server.role === 'candidate' ? { servers: server.votesGranted } : undefined)),
  votesRefused: (server) => listRefusals(server.role === 'candidate' ? server.votesRefused : []),
  preVotesGranted: read('preVotes', (server) =>
    server.role === 'pre-candidate' ? { servers: server.preVotesGranted } : undefined,
  ),
  preVotesRefused: (server) => listRefusals(server.role === 'pre-candidate' ? server.preVotesRefused : []),
  leaderId: read('leaderId', ({ leaderId }) => toServers(leaderId)),
  lastApplied: read('lastApplied', ({ lastApplied }) => lastApplied),
  mayVote: read('mayVote', ({ mayVote }) => mayVote !== 'onceCaughtUp'),

  configuration: ({ configuration: { voters, old, learners } }) => [
    { name: 'voters', value: { servers: voters, old } },
    { name: 'learners', value: { servers: learners } },
  ],
  snapshot: read('snapshot', ({ snapshot }) => ({
    snapshot: snapshot && { lastIndex: snapshot.lastIndex, lastTerm: snapshot.lastTerm },
  })),
  // The entries are compared separately.
  log: read('firstLogIndex', ({ log }) => log.baseIndex + 1),
  partial: read('received', ({ partial }) => partial?.received),
  durableIndex: read('durableIndex', ({ durableIndex }) => durableIndex),
  inFlight: readPerFollower('inFlight', (leader, id) => leader.inFlight[id]?.length),
  installing: readPerFollower('snapshotOffset', (leader, id) =>
    flowOf(leader, id) === 'snapshot' ? leader.installing[id]?.offset : undefined,
  ),
  reads: read('waitingReads', ({ reads }) => reads.length),
  rounds: (server) =>
    server.role === 'leader' && server.rounds.started > 0
      ? [
          { name: 'round', value: server.rounds.started },
          { name: 'confirmedRound', value: server.rounds.confirmed },
        ]
      : [],
  change: readLeader('catchUpRound', ({ change }) => change?.catchUp?.round),
  transfer: readLeader('transferTo', ({ transfer }) => (transfer === null ? undefined : toServers(transfer.to))),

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

/** The name of the variables that are the keys of the state machine. */
export const MACHINE = 'stateMachine';

/** Returns the variables that exist at present, by their IDs. A state machine may be large, so it is read on request. */
function readVariables({ raft, machine }: ServerMember, readsMachine: boolean): Map<string, Variable> {
  const variables = Object.values(FIELD_READERS).flatMap((reader) => reader?.(raft) ?? []);
  variables.push({ name: 'sessions', value: machine.sessions.size });
  if (readsMachine) for (const [key, value] of machine.contents) variables.push({ name: MACHINE, key, value });

  const existing = variables.filter(({ value }) => value !== undefined);
  return new Map(existing.map((variable) => [`${variable.name} ${variable.peer ?? variable.key}`, variable]));
}

/** These end with a role, which goes without saying. */
const ROLE_VARIABLES: ReadonlySet<string> = new Set([
  ...['votes', 'preVotes', 'refusals', 'matchIndex', 'nextIndex', 'inFlight', 'snapshotOffset'],
  ...['round', 'confirmedRound', 'catchUpRound', 'transferTo'],
]);

/** `underRaft` is the server as Raft would have left it, or null if that is not to be compared. */
export function compareServers(was: ServerMember, is: ServerMember, underRaft: ServerMember | null): ServerChanges {
  const expected = underRaft ?? is;
  const readsMachine = [is, expected].some(({ machine }) => machine.contents !== was.machine.contents);
  const before = readVariables(was, readsMachine);
  const after = readVariables(is, readsMachine);
  const raft = underRaft === null ? after : readVariables(underRaft, readsMachine);
  const hasDiskKeptUp = [was, is].every(({ raft: server }) => server.durableIndex === server.log.lastIndex);

  const changes: FieldChange[] = [];
  for (const [id, { name, peer, key }] of new Map([...after, ...before, ...raft])) {
    const [old, value, raftValue] = [before, after, raft].map((variables) => variables.get(id)?.value);
    const belongsToRole = ROLE_VARIABLES.has(name);
    const endsWithRole = belongsToRole && value === undefined && was.raft.role !== is.raft.role;
    const differsByRole = belongsToRole && expected.raft.role !== is.raft.role;
    const departs = !differsByRole && !isDeepEqual(value, raftValue);
    if (endsWithRole || (name === 'durableIndex' && hasDiskKeptUp) || (isDeepEqual(old, value) && !departs)) continue;

    const peers = peer === undefined ? [] : [peer];
    changes.push({ name, peers, key, before: old, after: value, underRaft: departs ? { value: raftValue } : null });
  }

  const logDifference = compareLogs(is.raft.log, expected.raft.log);
  const isLogAsInRaft = logDifference.added === null && logDifference.removed === null;
  return {
    log: compareLogs(was.raft.log, is.raft.log),
    logUnderRaft: isLogAsInRaft ? null : compareLogs(was.raft.log, expected.raft.log),
    fields: mergePeers(changes),
    followers: is.raft.role === 'leader' ? followersOf(is.raft) : [],
  };
}

function mergePeers(changes: readonly FieldChange[]): FieldChange[] {
  return groupBy(changes, ({ peers: _, ...change }) => JSON.stringify(change)).map((alike) => ({
    ...alike[0],
    peers: alike.flatMap(({ peers }) => peers),
  }));
}
