import type { TraceJsonObject } from './trace-writer.ts';

interface ScriptedServer {
  role: string;
  currentTerm: number;
  votedFor: number;
  commitIndex: number;
  log: { term: number; command: number }[];
  matchIndex?: number[];
}

/**
 * Writes a minimal trace step by step, with servers numbered from 0. Each step is Raft's, unless `patch` overrides a
 * part of the resulting state.
 */
export class ScriptedCluster {
  readonly lines: TraceJsonObject[] = [];
  private readonly servers: ScriptedServer[] = [];
  private atUs: number;

  constructor(size = 3, startUs = 1_000_000) {
    this.atUs = startUs;
    this.lines.push({ atUs: startUs, type: 'Cluster', name: 'lab', servers: size });
    for (let id = 0; id < size; id++) {
      this.servers.push({ role: 'follower', currentTerm: 0, votedFor: -1, commitIndex: 0, log: [] });
      this.write('Started', id);
    }
  }

  get(id: number): ScriptedServer {
    const server = this.servers[id];
    if (server === undefined) throw new Error(`no server ${id}`);
    return server;
  }

  wait(ms: number): this {
    this.atUs += ms * 1000;
    return this;
  }

  repeat(count: number, steps: (nth: number) => unknown): this {
    for (let index = 0; index < count; index++) steps(index);
    return this;
  }

  write(type: string, id: number, more: TraceJsonObject = {}, patch: Partial<ScriptedServer> = {}): this {
    const state = structuredClone(Object.assign(this.get(id), patch));
    this.lines.push({ atUs: ++this.atUs, type, server: id, run: 1, ...more, ...state });
    return this;
  }

  stopAll(): this {
    return this.repeat(this.servers.length, (id) => this.write('Crashed', id));
  }

  timeOut(id: number): this {
    return this.write(
      'TimerFired',
      id,
      {},
      { role: 'candidate', currentTerm: this.get(id).currentTerm + 1, votedFor: id },
    );
  }

  /** The voter handles the candidate's request, and the candidate the answer. */
  askVote(id: number, voter: number, voteGranted: boolean, patch: Partial<ScriptedServer> = {}): this {
    const { currentTerm: term, log } = this.get(id);
    const request = { term, candidateId: id, lastLogIndex: log.length, lastLogTerm: log.at(-1)?.term ?? 0 };
    this.adoptTerm(voter, term);
    const answer = { term, voteGranted };
    this.write('MessageReceived', voter, { from: id, message: request, answer }, voteGranted ? { votedFor: id } : {});
    return this.write('MessageReceived', id, { from: voter, message: answer, request }, patch);
  }

  /** An election that one vote decides. */
  elect(id: number, voter: number): this {
    return this.timeOut(id).askVote(id, voter, true, { role: 'leader' });
  }

  command(id: number, count = 1): this {
    const { log, currentTerm: term } = this.get(id);
    return this.repeat(count, () => {
      log.push({ term, command: log.length });
      this.write('CommandReceived', id);
    });
  }

  /** Sends the entries after `prevLogIndex`, unless `change` overrides them. `patch` applies to the leader. */
  append(
    id: number,
    to: number,
    prevLogIndex: number,
    patch: Partial<ScriptedServer> = {},
    change: { entries?: []; leaderCommit?: number; refuses?: true } = {},
  ): this {
    const { currentTerm: term, log, commitIndex } = this.get(id);
    const { entries = log.slice(prevLogIndex), leaderCommit = commitIndex, refuses } = change;
    const prevLogTerm = log[prevLogIndex - 1]?.term ?? 0;
    const request = { term, leaderId: id, prevLogIndex, prevLogTerm, entries, leaderCommit };
    const follower = this.adoptTerm(to, term);
    const success = !refuses && (follower.log[prevLogIndex - 1]?.term ?? 0) === prevLogTerm;
    if (success) {
      follower.log.splice(prevLogIndex, entries.length, ...entries);
      follower.commitIndex = Math.max(follower.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length));
    }
    const answer = { term, success };
    this.write('MessageReceived', to, { from: id, message: request, answer }, { role: 'follower' });
    return this.write('MessageReceived', id, { from: to, message: answer, request }, patch);
  }

  /** Heartbeats every 100 ms. */
  lead(id: number, followers: readonly number[], ms: number): this {
    return this.repeat(ms / 100, () => {
      this.wait(100);
      for (const to of followers) this.append(id, to, this.get(id).log.length);
    });
  }

  private adoptTerm(id: number, term: number): ScriptedServer {
    const server = this.get(id);
    return term > server.currentTerm
      ? Object.assign(server, { role: 'follower', currentTerm: term, votedFor: -1 })
      : server;
  }
}

/** S1 leads, commits an entry, and hangs. So does S2 after it. S0 starts elections until the test times out. */
export function scriptDeadlock(): ScriptedCluster {
  const run = new ScriptedCluster().wait(300).elect(1, 2).lead(1, [0, 2], 600).command(1);
  run.append(1, 2, 0, { commitIndex: 1 }).wait(400).elect(2, 0).append(2, 0, 0);
  return run.repeat(20, (nth) => run.wait(300 + 10 * nth).timeOut(0));
}
