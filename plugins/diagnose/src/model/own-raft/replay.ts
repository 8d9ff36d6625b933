import type { Job } from '#base/job.ts';
import { createServerMember } from '#engine/cluster/member.ts';
import {
  type ClusterMember,
  type ClusterNote,
  type ClusterOrder,
  type ClusterSpec,
  type Disk,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  type WireMessage,
} from '#engine/cluster/types.ts';
import { refsToFirstEvents, refToSendEvent } from '#engine/simulation/events.ts';
import { Simulation } from '#engine/simulation/simulation.ts';
import { StepKind } from '#engine/simulation/simulation-core.ts';
import { extractDurableState, restoreFromDisk, type Server } from '#raft/server.ts';
import { getRpcMatchKey } from './handled-requests.ts';
import { isPositiveResponse, type ParsedTraceLine, type RaftRpcMessage } from './line-parser.ts';
import { TRACE_LINES_PER_SLICE } from './read-trace.ts';
import { normalizeResponseTerm } from './steps.ts';

/** A trace line and the state of its server after it. */
export interface TraceLineWithState {
  readonly line: ParsedTraceLine;
  readonly server: Server;
}

type MessageInFlight = Record<'from' | 'to' | 'ordinal' | 'sentAtUs' | 'dueAtUs', number> & {
  message: RaftRpcMessage;
  doomed: boolean;
};

/** An event of the replayed run. If the message in `ends` is doomed, the event is the loss of that message. */
export interface TraceReplayEvent extends TraceLineWithState {
  readonly atUs: number;
  readonly sends: MessageInFlight[];
  readonly ends?: MessageInFlight | undefined;
}

/**
 * Requests sent within this time of an event belong to it. A message that never arrives is also displayed for this
 * long.
 */
const SEND_WINDOW_US = 3_000;

/**
 * Converts trace lines to replay events. Lines listed in `marked` get an event even if they change nothing. Times
 * count from `startUs`.
 */
export function* buildTraceReplayEvents(
  stateLines: readonly TraceLineWithState[],
  first: TraceReplaySimulation['first'],
  marked: readonly number[],
  startUs: number,
): Job<TraceReplayEvent[]> {
  const played: TraceReplayEvent[] = [];
  const latest = new Map<number, TraceReplayEvent>();
  const counts = new Map<string, number>();
  const inFlight = new Map<string, MessageInFlight[]>();

  const add = (event: TraceReplayEvent): TraceReplayEvent => {
    played.push(event);
    latest.set(event.server.id, event);
    return event;
  };

  const findMatchingFlights = (
    from: number,
    to: number,
    message: RaftRpcMessage,
    request: RaftRpcMessage | null,
  ): MessageInFlight[] => {
    const key = `${from} ${to} ${getRpcMatchKey(message)} ${isPositiveResponse(message)} ${request && getRpcMatchKey(request)}`;
    return inFlight.get(key) ?? inFlight.set(key, []).get(key) ?? [];
  };

  const send = (
    line: ParsedTraceLine,
    from: number,
    to: number,
    message: RaftRpcMessage,
    request: RaftRpcMessage | null,
  ): void => {
    const atUs = line.atUs - startUs;
    // A response may be logged twice: in its request's line and in its own.
    if (line.type === 'MessageSent' && request !== null && findMatchingFlights(from, to, message, request).length > 0)
      return;
    const last = latest.get(from);
    const server = last?.server ?? first[from - 1]?.server;
    if (server === undefined) return;

    const isPart = last !== undefined && (request !== null || atUs - last.atUs < SEND_WINDOW_US);
    const event = isPart ? last : add({ line: { ...line, type: 'MessageSent' }, server, atUs, sends: [] });
    const ordinal = (counts.get(`${from} ${to}`) ?? 0) + 1;
    counts.set(`${from} ${to}`, ordinal);
    const times = { sentAtUs: event.atUs, dueAtUs: atUs + SEND_WINDOW_US };
    const flight = { from, to, ordinal, ...times, message: normalizeResponseTerm(message, request), doomed: true };
    event.sends.push(flight);
    findMatchingFlights(from, to, message, request).push(flight);
  };

  for (const [index, { line, server }] of stateLines.entries()) {
    if (index % TRACE_LINES_PER_SLICE === 0) yield;
    const { type, peer, message, request, answer } = line;
    const atUs = line.atUs - startUs;
    const equal =
      type === 'MessageReceived' && message !== null ? findMatchingFlights(peer, server.id, message, request) : null;
    if (equal?.length === 0 && message !== null) send(line, peer, server.id, message, request);
    const ends = equal?.pop();
    if (ends !== undefined) Object.assign(ends, { doomed: false, dueAtUs: atUs });
    if (needsEvent(line, marked)) add({ line, server, atUs, sends: [], ends });
    if (type === 'MessageSent' && message !== null) send(line, server.id, peer, message, request);
    if (answer !== null) send(line, server.id, peer, answer, message);
  }

  const losses = played.flatMap((event) =>
    event.sends.filter(({ doomed }) => doomed).map((ends) => ({ ...event, atUs: ends.dueAtUs, sends: [], ends })),
  );
  return [...played, ...losses].sort((a, b) => a.atUs - b.atUs);
}

function needsEvent({ type, place }: TraceLineWithState['line'], marked: readonly number[]): boolean {
  const isQuiet = ['MessageSent', 'Applied', 'WriteCompleted'].includes(type);
  return !isQuiet || marked.includes(place.nth);
}

/** Whether an explanation from the built-in Raft's step also holds for the traced step. */
function isConsistentWithTrace(note: ClusterNote, { line, server }: TraceLineWithState): boolean {
  if (note.type === 'RoleChanged') return note.to === server.role;
  if (note.type === 'TermChanged') return note.to === server.currentTerm;
  if (note.type === 'CommitDecided') return note.to === server.commitIndex;
  if (note.type === 'Applied') return note.index <= server.commitIndex;
  if (note.type === 'EntriesAppended') return note.firstIndex + note.count - 1 === server.log.lastIndex;
  if (note.type === 'LogTruncated') return server.log.termAt(note.fromIndex) !== note.removed[0]?.term;
  if (note.type === 'SnapshotInstalled') return note.lastIndex === server.log.baseIndex;
  if (note.type === 'VoteDecided' && line.answer === null) return note.granted === (server.votedFor === line.peer);
  const agrees =
    'matched' in note ? note.matched : 'granted' in note ? note.granted : note.type === 'LeaderHeard' ? null : false;
  if (line.answer !== null && agrees !== null) return agrees === isPositiveResponse(line.answer);
  // Drop explanations of what a leader plans to send, because a trace does not show that.
  return !['BatchSent', 'NextIndexLowered', 'StaleRejectionIgnored', 'SnapshotSendingStarted'].includes(note.type);
}

/** A simulation that takes its steps from a trace. The built-in Raft takes over at the first user action. */
export class TraceReplaySimulation extends Simulation<ClusterMember, Disk, WireMessage, ClusterNote, ClusterOrder> {
  played: readonly TraceReplayEvent[] = [];
  first: readonly { readonly server: Server; readonly up: boolean }[] = [];
  timing: Pick<ClusterSpec, 'electionTimeout' | 'heartbeatUs'> | null = null;
  /**
   * Whether the built-in Raft has taken over. Replaying a trace sets no timers, so it has once any timeout has been
   * drawn.
   */
  private hasRaftTakenOver = this.timers.toTables().timerDraws.some((draws) => draws > 0);

  override start(): void {
    for (const { server, up } of this.first) {
      this.setServerState(createServerMember(server), server).up = up;
      if (up) this.emit(server.id, { type: 'Started' }, []);
    }
  }

  protected override nextItemAtUs(): number {
    return this.hasRaftTakenOver ? super.nextItemAtUs() : (this.played[this.step]?.atUs ?? Infinity);
  }

  override advance(limitUs = Infinity): boolean {
    if (this.nextAtUs() > limitUs) return false;
    if (!this.hasRaftTakenOver && this.nextAction() !== null) this.startTimers();
    if (this.hasRaftTakenOver) return super.advance(limitUs);
    const event = this.played[this.step];
    if (event !== undefined) this.play(event);
    return event !== undefined;
  }

  private startTimers(): void {
    this.nowUs = this.nextAtUs();
    this.hasRaftTakenOver = true;
    if (this.timing === null) return;
    const { electionTimeout, heartbeatUs } = this.timing;
    for (const { address, state, up } of this.hosts) {
      if (state.kind !== 'server') continue;
      if (state.raft.role === 'leader') this.setTimer(address, HEARTBEAT_TIMER, heartbeatUs, heartbeatUs);
      else this.setTimer(address, ELECTION_TIMER, electionTimeout.lowUs, electionTimeout.highUs);
      if (!up) this.timers.stop(this.timerIndex(address, ELECTION_TIMER));
    }
  }

  private setServerState(member: ClusterMember, raft: Server) {
    return Object.assign(this.replace(this.host(raft.id)), {
      state: { ...member, raft },
      disk: extractDurableState(raft),
    });
  }

  private play(event: TraceReplayEvent): void {
    const { line, server, atUs, ends } = event;
    const { id } = server;
    const [envelope] = this.queue.removeWhere(
      (item) =>
        item.kind === 'envelope' && item.from === ends?.from && item.to === ends.to && item.ordinal === ends.ordinal,
    );
    if (envelope !== undefined && ends?.doomed) return this.takeItem(envelope, atUs);

    const kind = ['TimerFired', 'MessageSent'].includes(line.type) ? StepKind.timer : StepKind.action;
    this.beginStep(envelope === undefined ? kind : StepKind.delivery, atUs, this.step + 1);
    this.record.address = id;
    if (envelope?.kind === 'envelope') {
      this.record.envelope = envelope;
      this.emit(id, { type: 'MessageReceived', envelope, byHand: false }, [refToSendEvent(envelope)]);
    }

    if (line.type === 'Crashed' || line.type === 'Started') {
      const host = this.setServerState(
        createServerMember(server),
        line.type === 'Started' ? server : restoreFromDisk(id, server),
      );
      host.up = line.type === 'Started';
      host.life = host.life + Number(line.type === 'Started');
      this.emit(id, host.up ? { type: 'Restarted' } : { type: 'Crashed', lostWrites: 0 }, []);
    } else if (line.type !== 'MessageSent') this.setServerState(this.emitExplanations(event), server);

    for (const flight of event.sends) {
      const roadUs = (flight.dueAtUs - atUs) * (flight.doomed ? 2 : 1);
      const sent = { sentStep: this.step, sentI: this.explaining ? this.events.length : -1, held: false };
      this.sentCounts[this.linkIndex(id, flight.to)] = flight.ordinal;
      this.dispatch({ kind: 'envelope', copy: 0, ...flight, ...sent, roadUs, arriveAtUs: atUs + roadUs });
    }
  }

  /** Dry-runs the step in the built-in Raft and emits the explanation events that also hold for the trace. */
  private emitExplanations(event: TraceReplayEvent): ClusterMember {
    const { line, server, ends } = event;
    const { state: before } = this.host(server.id);
    const fired =
      line.type === 'TimerFired' ? ({ type: line.type, timer: ELECTION_TIMER, byHand: false } as const) : null;
    if (fired !== null) this.emit(server.id, fired, []);

    const trigger =
      fired ?? (ends === undefined ? { type: 'Started' as const } : { type: 'Received' as const, ...ends });
    const input = { ...trigger, localUs: this.nowUs, step: this.step };
    const switches = { preVote: server.role === 'pre-candidate' };
    const { state, effects } = this.protocol.step(before, input, this.explaining, switches, this);
    for (const effect of effects)
      if (effect.type === 'Note' && isConsistentWithTrace(effect.note, event))
        this.emit(server.id, effect.note, refsToFirstEvents(effect.causes));

    const { log } = before.kind === 'server' ? before.raft : server;
    const count = server.role === 'leader' ? server.log.lastIndex - log.lastIndex : 0;
    if (count > 0) this.emit(server.id, { type: 'EntriesAppended', firstIndex: log.lastIndex + 1, count }, []);
    const { index = 0 } = line.applied ?? {};
    const entry = server.log.entryAt(index);
    if (entry) this.emit(server.id, { type: 'Applied', index, ...entry, result: { ok: true, value: null } }, []);
    const { baseIndex: toIndex } = server.log;
    if (toIndex > log.baseIndex)
      this.emit(server.id, { type: 'LogDiscarded', toIndex, count: toIndex - log.baseIndex }, []);
    return state;
  }
}
