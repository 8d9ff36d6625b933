import type { Job } from '#base/job.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { FinishedOperation, World } from '#engine/cluster/types.ts';
import { type CompiledScript, compileDraft, type PlayedLine } from '#languages/script/model/compile.ts';
import { entriesOf } from '#raft/log.ts';
import type { Server } from '#raft/server.ts';

/** The parts of a server's state that are compared, the most telling first. */
const FIELDS = ['log', 'commitIndex', 'role', 'currentTerm', 'votedFor', 'leaderId'] as const;

export interface ServerDifference {
  readonly field: (typeof FIELDS)[number];
  readonly own: Server;
  readonly raft: Server;
}

/** Where a script with wrong rules first parts from the same lines under Raft. */
export interface RaftDifference {
  /** The first line after which the two runs differ. */
  readonly line: number;
  /** The same lines under Raft, up to the first that cannot happen there. */
  readonly raft: CompiledScript;
  /** The most telling difference after the line. Null if no server differs. */
  readonly server: ServerDifference | null;
  /** What the client has heard under Raft, if that is the only difference. */
  readonly reply: FinishedOperation['outcome'] | 'none' | null;
}

/** Plays a script without its broken and custom rules. Null if it has none, or if they change nothing. */
export function* findRaftDifference(own: CompiledScript): Job<RaftDifference | null> {
  const ruleLines = own.setup.filter(({ kind }) => kind === 'break' || kind === 'rule').map(({ line }) => line);
  if (ruleLines.length === 0) return null;

  // Empty lines keep the numbers of the others.
  const lines = (own.scenario.script?.text ?? '').split('\n');
  const text = lines.map((line, index) => (ruleLines.includes(index + 1) ? '' : line)).join('\n');
  const { script: raft } = yield* compileDraft(text);
  if (raft === null) return null;

  for (const [position, played] of own.lines.entries()) {
    const underRaft = raft.lines[position];
    if (underRaft === undefined) return { line: played.line, raft, server: null, reply: null };

    const server = findServerDifference(played.world, underRaft.world);
    if (server !== null || summarizeVerdict(played) !== summarizeVerdict(underRaft))
      return { line: played.line, raft, server, reply: null };

    const reply = findReplyDifference(played.world, underRaft.world);
    if (reply !== null) return { line: played.line, raft, server, reply };
  }
  return null;
}

/**
 * Returns a line's verdict in a form that can be compared. A read changes no server, and differs only in its answer.
 */
function summarizeVerdict({ status, remarks }: PlayedLine): string {
  return JSON.stringify([status, remarks.map((remark) => ('value' in remark ? remark.value : remark.key))]);
}

/** Returns Raft's outcome of the first request that has ended differently. */
function findReplyDifference(world: World, raftWorld: World): RaftDifference['reply'] {
  const underRaft = listFinishedOperations(raftWorld);
  for (const { request, outcome } of listFinishedOperations(world)) {
    const raftOutcome = underRaft.find((other) => other.request === request)?.outcome ?? 'none';
    if (raftOutcome !== outcome) return raftOutcome;
  }
  return null;
}

/** Returns the finished operations of all clients in one list, since a script has a single client. */
function listFinishedOperations({ hosts }: World): FinishedOperation[] {
  return hosts.flatMap(({ state }) => (state.kind === 'client' ? state.finished.toArray() : []));
}

function findServerDifference(world: World, raftWorld: World): ServerDifference | null {
  const raftServers = listRaftStates(raftWorld);
  for (const field of FIELDS) {
    for (const own of listRaftStates(world)) {
      const raft = raftServers[own.id - 1] ?? own;
      if (readField(own, field) !== readField(raft, field)) return { field, own, raft };
    }
  }
  return null;
}

function readField(server: Server, field: ServerDifference['field']): unknown {
  if (field !== 'log') return server[field];
  const { log } = server;
  return JSON.stringify([log.baseIndex, entriesOf(log.range(log.baseIndex + 1, log.lastIndex))]);
}
