import { runToCompletionAsync } from '#base/job.ts';
import { createEngine, openClusterRun } from '#engine/cluster/cluster.ts';
import { formatCommand } from '#engine/cluster/command-text.ts';
import {
  type ClusterHost,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  type Fact,
  type WireMessage,
} from '#engine/cluster/types.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import { type Entry, entriesOf } from '#raft/log.ts';
import type { Durable, Server } from '#raft/server.ts';
import { checkTraces, TraceFileReader } from '../../src/model/own-raft/read-trace.ts';

export type TraceJsonObject = { [member: string]: unknown };

/** A line of a trace. `event` is the simulation step that wrote it; the trace parser ignores it. */
export interface WrittenTraceLine extends TraceJsonObject {
  type: string;
  event: number;
  atUs: number;
  server?: number;
  message?: TraceJsonObject | undefined;
}

function entryJson({ term, command }: Entry): TraceJsonObject {
  if (command.kind !== 'configuration') return { term, command: formatCommand(command) };
  const { voters, learners, old: oldVoters } = command.configuration;
  return { term, voters, learners, oldVoters };
}

/** Returns undefined for message types that the trace format does not support. */
function messageJson(message: WireMessage | undefined): TraceJsonObject | undefined {
  if (message === undefined || !/^(RequestVote|PreVote|AppendEntries|InstallSnapshot)/.test(message.type))
    return undefined;
  if (message.type === 'AppendEntriesRequest')
    return { ...message, entries: entriesOf(message.entries).map(entryJson) };
  if (message.type !== 'InstallSnapshotRequest') return { ...message, preVote: message.type.startsWith('PreVote') };
  const { type, term, lastIndex, lastTerm, done } = message;
  return { type, term, lastIncludedIndex: lastIndex, lastIncludedTerm: lastTerm, done };
}

/** Writes a run of the engine as a trace, the way a user's own Raft implementation would. */
class TraceWriter {
  readonly lines: WrittenTraceLine[] = [];
  private readonly run: ClusterRun;
  private readonly logs: Map<string, readonly Entry[]>;
  private readonly requests: WeakMap<WireMessage, WireMessage>;
  private readonly timers: Map<number, number>;

  /** If `other` is given, continues from that writer's state. */
  constructor(run: ClusterRun, other?: TraceWriter) {
    this.run = run;
    this.logs = new Map(other?.logs);
    this.requests = other?.requests ?? new WeakMap();
    this.timers = new Map(other?.timers);
  }

  write(type: string, { address, life }: ClusterHost, more: TraceJsonObject = {}): void {
    this.lines.push({ atUs: this.run.nowUs, type, event: this.run.step, server: address, run: life, ...more });
  }

  snapshotState(
    { address, life }: ClusterHost,
    server: Server,
    { currentTerm, votedFor, log, baseConfiguration: base }: Durable = server,
  ): TraceJsonObject {
    const previous = this.logs.get(`${address} ${life}`) ?? [];
    const entries = log.toArray();
    this.logs.set(`${address} ${life}`, entries);
    let same = 0;
    while (same < previous.length && previous[same] === entries[same]) same++;
    return {
      role: server.role,
      currentTerm,
      votedFor,
      commitIndex: server.commitIndex,
      snapshotIndex: log.baseIndex,
      snapshotTerm: log.baseTerm,
      ...(log.baseIndex > 0 && { snapshotConfiguration: { ...base, oldVoters: base.old } }),
      timerSetUs: this.timers.get(address) ?? 0,
      ...(server.role === 'leader' && { matchIndex: server.matchIndex }),
      ...(same < Math.max(previous.length, entries.length) && {
        logFrom: same,
        log: entries.slice(same).map(entryJson),
      }),
    };
  }

  step(): void {
    const { record, events, nowUs } = this.run;
    const { before, after: host } = record;
    if (host?.state.kind !== 'server' || before?.state.kind !== 'server') return;
    const { raft } = host.state;
    const facts = events.map(({ fact }) => fact);
    if (facts.some((fact) => fact.type === 'TimerSet' && fact.timer === ELECTION_TIMER))
      this.timers.set(raft.id, nowUs);
    if (host.up !== before.up)
      return this.write(host.up ? 'Started' : 'Crashed', host, host.up ? this.snapshotState(host, raft) : {});
    if (host.disk !== before.disk && host.disk !== null)
      this.write('WriteCompleted', host, this.snapshotState(host, raft, host.disk));
    this.writeStep(before, host, before.state.raft, raft);
    this.writeEffects(host, facts);
  }

  private writeStep(before: ClusterHost, host: ClusterHost, was: Server, raft: Server): void {
    const { record, events } = this.run;
    const { sent } = record;
    const facts = events.map(({ fact }) => fact);
    const arrived = facts.find((fact) => fact.type === 'MessageReceived')?.envelope;
    const message = messageJson(arrived?.message);
    if (arrived !== undefined && message !== undefined) {
      const held = ({ writes }: ClusterHost) => writes.flatMap(({ sends }) => sends);
      const answer = [...sent, ...held(host).slice(held(before).length)].find(
        (envelope) =>
          envelope.to === arrived.from &&
          envelope.message.type === arrived.message.type.replace(/Request$/, 'Response'),
      )?.message;
      if (answer !== undefined) this.requests.set(answer, arrived.message);
      const call = { message, answer: messageJson(answer), request: messageJson(this.requests.get(arrived.message)) };
      this.write('MessageReceived', host, { from: arrived.from, ...call, ...this.snapshotState(host, raft) });
    } else {
      const timesOut =
        raft.role !== 'follower' && facts.some((fact) => fact.type === 'TimerFired' && fact.timer === ELECTION_TIMER);
      const appends = record.kind !== StepKind.write && was.role === 'leader' && raft.log !== was.log;
      const type = timesOut ? 'TimerFired' : appends ? 'CommandReceived' : 'StateChanged';
      if (timesOut || raft !== was) this.write(type, host, this.snapshotState(host, raft));
    }
  }

  private writeEffects(host: ClusterHost, facts: readonly Fact[]): void {
    const { sent } = this.run.record;
    for (const fact of facts)
      if (fact.type === 'Applied')
        this.write('Applied', host, { index: fact.index, command: formatCommand(fact.command) });
    for (const { to, copy, message: leaving } of sent) {
      const call = { message: messageJson(leaving), request: messageJson(this.requests.get(leaving)) };
      if (call.message !== undefined && copy === 0) this.write('MessageSent', host, { to, ...call });
    }
  }
}

function startTracedRun(spec: ClusterSpec): { readonly run: ClusterRun; readonly writer: TraceWriter } {
  const run = openClusterRun(spec, null, true);
  const writer = new TraceWriter(run);
  const voters = spec.raft.membership === 'off' ? undefined : spec.configuration;
  writer.lines.push({ atUs: 0, type: 'Cluster', event: 0, name: `seed ${spec.seed}`, servers: spec.servers, voters });
  for (const host of run.hosts)
    if (host.state.kind === 'server') writer.write('Started', host, writer.snapshotState(host, host.state.raft));
  return { run, writer };
}

export function simulateToTraceLines(spec: ClusterSpec, steps: number): WrittenTraceLine[] {
  const { run, writer } = startTracedRun(spec);
  while (run.step < steps && run.advance()) writer.step();
  return writer.lines;
}

/**
 * For each event from `first` on, yields its trace lines and the lines that correct Raft writes from the same state.
 */
export function* traceAlongsideCorrectRaft(spec: ClusterSpec, first: number, steps: number) {
  const raft = createEngine({ ...spec, broken: [] });
  const { run, writer } = startTracedRun(spec);
  while (run.step < first - 1 && run.advance()) writer.step();
  while (run.step < steps) {
    const other = raft.open(run.world(), true);
    const right = new TraceWriter(other, writer);
    const { length } = writer.lines;
    if (!run.advance()) return;
    writer.step();
    if (other.advance()) right.step();
    yield { event: run.step, own: writer.lines.slice(length), raft: right.lines };
  }
}

export function toJsonLines(lines: readonly TraceJsonObject[]): string {
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}

export async function* streamInChunks(content: string | Uint8Array): AsyncIterable<Uint8Array> {
  const bytes = await Promise.resolve(typeof content === 'string' ? new TextEncoder().encode(content) : content);
  for (let from = 0; from < bytes.length; from += 9_999) yield bytes.subarray(from, from + 9_999);
}

export async function createTraceSources(
  ...files: readonly (readonly TraceJsonObject[])[]
): Promise<TraceFileReader[]> {
  const sources = files.map(
    (lines, index) => new TraceFileReader(`${index}.jsonl`, streamInChunks(toJsonLines(lines))),
  );
  for (const source of sources) await runToCompletionAsync(source.begin());
  return sources;
}

/** Runs the trace checker on these files and returns the result for the first cluster. */
export async function checkTraceLines(...files: readonly (readonly TraceJsonObject[])[]) {
  const [cluster] = await runToCompletionAsync(checkTraces(await createTraceSources(...files)));
  if (cluster === undefined) throw new Error('the files have no cluster');
  return cluster;
}
