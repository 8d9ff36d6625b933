import { isQuorum, quorumIndex } from '#raft/configuration.ts';
import type { AppendEntriesRequest } from '#raft/messages.ts';
import { isAtLeastAsUpToDate } from '#raft/rules/votes.ts';
import type { Server } from '#raft/server.ts';
import type { StepCheckFinding } from './compare.ts';
import { compareByTraceLocation, type RunEnding, type Stall, type StallKind } from './findings.ts';
import { isPositiveResponse, type ParsedTraceLine } from './line-parser.ts';
import type { TraceLivenessChecker } from './liveness-checker.ts';
import type { TraceStepComparison } from './steps.ts';
import type { TracedServerTracker } from './traced-server.ts';

/** A server is silent after this time without a line, and after this many of the longest observed election timeouts. */
const MIN_SILENCE_US = 2_000_000;
const SILENT_TIMEOUTS = 4;
/** A symptom counts once it has lasted this long and has been seen this often. */
const MIN_STALL_US = 1_500_000;
const MIN_REPEATS = 5;
/** A correct Raft can split the vote several times in a row. */
const MIN_REPEATS_BY_KIND: { readonly [Kind in StallKind]?: number } = { noWinner: 10, blocks: 3 };
/** A request that takes longer than this is taken to have waited at its receiver. */
const MAX_DELAY_US = 1_000_000;
/** This many replaced leaders are enough if no heartbeat has ever come in time. */
const MIN_LEADERS_WITHOUT_HEARTBEATS = 2;
const RETAINED_ELECTIONS = 100;
/** A repair that gains fewer entries than this for each new prevLogIndex goes back one by one. Some requests get lost. */
const SLOW_REPAIR_STRIDE = 1.5;

const REPAIR_SYMPTOMS = ['slow', 'stuck', 'refusal'];

/** One sighting of a symptom. `server` is the one to look at, and `peer` the other one involved. */
interface Sighting {
  readonly kind: StallKind;
  readonly line: ParsedTraceLine;
  readonly server: number;
  readonly peer: number;
  readonly value: number;
}

/** Consecutive sightings, counted by kind and keeping the first of each. */
class Streak {
  readonly first: Sighting;
  last: Sighting;
  count = 0;
  private readonly kinds = new Map<StallKind, { readonly first: Sighting; count: number }>();

  constructor(first: Sighting) {
    this.first = first;
    this.last = first;
  }

  add(sighting: Sighting): this {
    const known = this.kinds.get(sighting.kind) ?? { first: sighting, count: 0 };
    this.kinds.set(sighting.kind, known);
    known.count++;
    this.count++;
    this.last = sighting;
    return this;
  }

  /** Reports the most frequent kind at its first sighting, or nothing if the streak is too short. */
  toStalls(startUs: number, hasHeartbeats: boolean): Stall[] {
    const [most] = [...this.kinds.values()].sort((a, b) => b.count - a.count);
    const forUs = this.last.line.atUs - this.first.line.atUs;
    if (most === undefined) return [];
    const { kind, line, server, peer, value } = most.first;
    const isLong = this.count >= (MIN_REPEATS_BY_KIND[kind] ?? MIN_REPEATS) && forUs >= MIN_STALL_US;
    if (!isLong && (kind !== 'noHeartbeats' || hasHeartbeats || this.count < MIN_LEADERS_WITHOUT_HEARTBEATS)) return [];
    const values = { atUs: line.atUs - startUs, forUs, count: this.count, value, lastValue: this.last.value };
    return [{ kind, place: line.place, server, peer, ...values }];
  }
}

/**
 * Finds what kept a cluster from working. A trace does not tell which connections a test has cut, so every symptom
 * rests on messages that did arrive, or on a timer that must fire anyway. A symptom from which the cluster recovers is
 * forgotten.
 */
export class TraceProgressChecker {
  private readonly servers: ReadonlyMap<number, TracedServerTracker>;
  private readonly timers: TraceLivenessChecker;
  private readonly streaks = new Map<string, Streak>();
  private readonly lastLines = new Map<number, ParsedTraceLine>();
  /** For each (pre-)candidate or leader, when each peer last answered it. Cleared when it starts an election. */
  private readonly answeredUs = new Map<number, Map<number, number>>();
  /** For each candidate, a mistake that costs it its current election. */
  private readonly electionFaults = new Map<number, Sighting>();
  /** For each server, its latest election that followed contact with a leader, and the symptom that this would be. */
  private readonly timeouts = new Map<number, Sighting & { readonly term: number }>();
  private led: { readonly leader: Server; readonly atUs: number; readonly sinceUs: number } | null = null;
  /** The number of elections that each server has started since a majority last followed a leader. */
  private readonly elections = new Map<number, number>();
  private recentElections: readonly ParsedTraceLine[] = [];
  /** For each server, its latest gap between two steps that is longer than any request takes. */
  private readonly pauses = new Map<number, { readonly from: ParsedTraceLine; readonly toUs: number }>();
  /** True once a heartbeat has followed another request of its leader in time. */
  private hasHeartbeats = false;
  private readonly lastAppends = new Map<number, ParsedTraceLine>();
  private leaderChangesUs: readonly [number, number] = [0, 0];
  private startUs: number | null = null;
  private lastLine: ParsedTraceLine | null = null;
  /** True if a server can end without a `Crashed` line: it is a process of its own, or one has restarted without. */
  hasUnloggedStops = false;

  constructor(servers: ReadonlyMap<number, TracedServerTracker>, timers: TraceLivenessChecker) {
    this.servers = servers;
    this.timers = timers;
  }

  /** Call it before the line is applied to its server. */
  noteLine(line: ParsedTraceLine): void {
    this.startUs ??= line.atUs;
    this.lastLine = line;
    if (line.type === 'Started') {
      this.hasUnloggedStops ||= this.servers.get(line.server)?.stoppedUs === null;
      this.forget(line.server, [...REPAIR_SYMPTOMS, 'commit', 'apply', 'entries', 'leaderCommit']);
    }
    if (line.state === null || line.type === 'WriteCompleted') return;
    const from = this.lastLines.get(line.server);
    if (line.type === 'MessageReceived' && from !== undefined && line.atUs - from.atUs > MAX_DELAY_US)
      this.pauses.set(line.server, { from, toUs: line.atUs });
    this.lastLines.set(line.server, line);
  }

  /** Call it before the timers see the step. */
  checkStep(step: TraceStepComparison, found: StepCheckFinding | null): void {
    const { line, message, before, own } = step;
    if (line.type === 'TimerFired' && own.role !== 'follower' && own.role !== 'leader') this.onElection(step);
    else if (message?.type.endsWith('Response')) this.onResponse(step);
    else if (message?.type === 'AppendEntriesRequest' && message.term === own.currentTerm) this.onAppend(step);
    else if (message?.type === 'RequestVoteRequest') this.onVoteRequest(step, message.term);
    this.noteElectionFault(step, found);
    if (before.role === 'leader' && own.currentTerm > before.currentTerm) this.onDeposed(step);
    if (own.role === 'leader') this.noteLeader(step);
    this.checkCommitAndApply(step);
  }

  private noteElectionFault(step: TraceStepComparison, found: StepCheckFinding | null): void {
    const { line, own, rights } = step;
    if (found === 'refusesVote' && !this.electionFaults.has(line.peer))
      this.electionFaults.set(line.peer, sight('refusesVotes', step));
    if (own.role === 'candidate' && rights.mayLead) this.electionFaults.set(own.id, sight('neverLeads', step));
  }

  private checkCommitAndApply(step: TraceStepComparison): void {
    const { own, raft, rights } = step;
    const mayCommit = own.role === 'leader' ? rights.mayCommit : raft.commitIndex;
    this.watch(`commit ${own.id}`, mayCommit > own.commitIndex ? sight('neverCommits', step, own.commitIndex) : null);
    const applied = this.servers.get(own.id)?.findUnapplied(own) ?? null;
    this.watch(`apply ${own.id}`, applied === null ? null : sight('neverApplies', step, applied));
  }

  private extend(key: string, sighting: Sighting): void {
    this.streaks.set(key, (this.streaks.get(key) ?? new Streak(sighting)).add(sighting));
  }

  /** Extends a streak as long as the same server is stuck at the same value. Null ends it. */
  private watch(key: string, sighting: Sighting | null): void {
    const last = this.streaks.get(key)?.last;
    if (last?.value !== sighting?.value || last?.server !== sighting?.server) this.streaks.delete(key);
    if (sighting !== null) this.extend(key, sighting);
  }

  private onElection(step: TraceStepComparison): void {
    const { line, before, own } = step;
    const count = this.elections.get(own.id) ?? 0;
    // An election that a server with a newer log refuses is rightly lost.
    const answered = [own.id, ...(this.answeredUs.get(own.id)?.keys() ?? [])].filter((id) =>
      isAtLeastAsUpToDate(own.log, (this.servers.get(id)?.now ?? own).log),
    );
    if (count > 0 && before.role !== 'pre-candidate' && isQuorum(before.configuration, answered))
      this.extend('elections', this.electionFaults.get(own.id) ?? sight('noWinner', step));

    this.elections.set(own.id, count + 1);
    this.answeredUs.delete(own.id);
    this.electionFaults.delete(own.id);
    this.recentElections = [...this.recentElections.slice(-RETAINED_ELECTIONS), line];

    const quietUs = this.timers.getSilenceUs(own.id, line.atUs);
    const leader = this.led?.leader;
    if (quietUs === null || before.role !== 'follower' || leader?.currentTerm !== before.currentTerm) return;
    const symptom =
      quietUs < this.timers.shortestIdleUs / 2
        ? { ...sight('ignoresHeartbeats', step, quietUs), peer: leader.id }
        : { ...sight('noHeartbeats', step, quietUs), server: leader.id, peer: own.id };
    this.timeouts.set(own.id, { ...symptom, term: own.currentTerm });
  }

  /** A server was blocked if it handles a request after a pause, although the request was sent long before its end. */
  private onVoteRequest({ line }: TraceStepComparison, term: number): void {
    const pause = this.pauses.get(line.server);
    const sent = this.recentElections.findLast(
      (election) => election.server === line.peer && election.state?.currentTerm === term,
    );
    if (pause === undefined || sent === undefined || sent.atUs < pause.from.atUs) return;
    if (pause.toUs - sent.atUs < MAX_DELAY_US) return;
    this.pauses.delete(line.server);
    const value = pause.toUs - pause.from.atUs;
    this.extend('blocks', { kind: 'blocks', line: pause.from, server: line.server, peer: line.peer, value });
  }

  /** A leader that is replaced although its connections work: it gets the first request of the next election at once. */
  private onDeposed(step: TraceStepComparison): void {
    const { line, message, before, own } = step;
    const timeout = message?.type === 'RequestVoteRequest' ? this.timeouts.get(line.peer) : undefined;
    const isFollowed = this.led?.leader.id === own.id && line.atUs - this.led.atUs < this.timers.shortestIdleUs;
    if (line.type === 'TimerFired' && isFollowed) this.extend('leaders', sight('leaderTimesOut', step));
    else if (timeout?.term === before.currentTerm + 1 && timeout.term === own.currentTerm)
      this.extend('leaders', timeout);
    else if (line.type !== 'TimerFired' && own.currentTerm > before.currentTerm + 1) this.streaks.delete('leaders');
  }

  private onResponse(step: TraceStepComparison): void {
    const { line, message, own, rights } = step;
    // A failed RPC leaves an empty response.
    if (message === null || message.term === 0 || (line.request ?? message).term !== own.currentTerm) return;
    const answered = this.answeredUs.get(own.id) ?? new Map<number, number>();
    this.answeredUs.set(own.id, answered.set(line.peer, line.atUs));
    if (own.role !== 'leader' || message.type !== 'AppendEntriesResponse' || !message.success) return;
    const confirmed = rights.confirmed[line.peer] ?? 0;
    this.watch(`entries ${line.peer}`, confirmed < own.log.lastIndex ? sight('sendsNoEntries', step, confirmed) : null);
  }

  private onAppend(step: TraceStepComparison): void {
    const { line, message, own, raftAnswer } = step;
    if (message?.type !== 'AppendEntriesRequest') return;
    this.noteHeartbeat(line, message);
    const leader = this.servers.get(line.peer)?.now;
    const ofLeader = (kind: StallKind, value: number) => ({ kind, line, server: line.peer, peer: own.id, value });
    if (isPositiveResponse(line.answer ?? raftAnswer)) {
      this.forget(own.id, REPAIR_SYMPTOMS);
      const isBehind = message.leaderCommit < Math.min(leader?.commitIndex ?? 0, own.log.lastIndex);
      this.watch(`leaderCommit ${own.id}`, isBehind ? ofLeader('hidesCommit', message.leaderCommit) : null);
    } else if (isPositiveResponse(raftAnswer)) this.extend(`refusal ${own.id}`, sight('refusesFitting', step));
    // A leader can go back only if it hears of the refusal.
    else if (this.answeredUs.get(line.peer)?.has(own.id))
      this.onMismatch(ofLeader('stuckRepair', message.prevLogIndex));
  }

  private noteHeartbeat(line: ParsedTraceLine, { entries, term }: AppendEntriesRequest): void {
    const last = this.lastAppends.get(line.server);
    this.lastAppends.set(line.server, line);
    this.hasHeartbeats ||=
      entries.count === 0 && last?.message?.term === term && line.atUs - last.atUs < this.timers.shortestIdleUs;
  }

  /** Follows the lowest prevLogIndex of a repair. Requests may arrive out of order. */
  private onMismatch(sighting: Sighting): void {
    const { line, peer, value } = sighting;
    const getLast = () => this.streaks.get(`stuck ${peer}`)?.last;
    if (getLast()?.line.message?.term !== line.message?.term) this.forget(peer, REPAIR_SYMPTOMS);
    const lowest = getLast()?.value ?? Infinity;
    if (value < lowest) this.extend(`slow ${peer}`, { ...sighting, kind: 'slowRepair' });
    this.watch(`stuck ${peer}`, { ...sighting, value: Math.min(value, lowest) });
  }

  private forget(server: number, symptoms: readonly string[]): void {
    for (const symptom of symptoms) this.streaks.delete(`${symptom} ${server}`);
  }

  private noteLeader({ line, own }: TraceStepComparison): void {
    const answered = this.answeredUs.get(own.id);
    const atUs = quorumIndex(own.configuration, (id) => (id === own.id ? line.atUs : (answered?.get(id) ?? 0)));
    const { led } = this;
    const isSame = led?.leader.currentTerm === own.currentTerm;
    if (led !== null && (own.currentTerm < led.leader.currentTerm || atUs < led.atUs)) return;
    if (led === null || atUs > led.atUs) {
      this.elections.clear();
      this.streaks.delete('elections');
    }
    if (!isSame) this.onNewLeader(atUs);
    this.led = { leader: own, atUs, sinceUs: isSame ? led.sinceUs : atUs };
    if (atUs - this.led.sinceUs > this.silenceUs) for (const key of ['leaders', 'blocks']) this.streaks.delete(key);
  }

  /** A test that drops messages also loses heartbeats, so two leader changes of another kind end that streak. */
  private onNewLeader(atUs: number): void {
    const [beforeLastUs, lastUs] = this.leaderChangesUs;
    const last = this.streaks.get('leaders')?.last;
    if (last?.kind === 'noHeartbeats' && last.line.atUs < beforeLastUs) this.streaks.delete('leaders');
    this.leaderChangesUs = [lastUs, atUs];
  }

  private get silenceUs(): number {
    return Math.max(MIN_SILENCE_US, SILENT_TIMEOUTS * this.timers.longestUs);
  }

  private findSilentServers(startUs: number, endUs: number): Stall[] {
    return [...this.servers].flatMap(([server, { now, stoppedUs, sentUs }]) => {
      const line = this.lastLines.get(server);
      if (line === undefined || !now.configuration.voters.includes(server)) return [];
      const leads = now.role === 'leader';
      const forUs = (stoppedUs ?? endUs) - Math.max(line.atUs, leads ? sentUs : 0);
      const values = { peer: 0, atUs: line.atUs - startUs, forUs, count: 1, value: 0, lastValue: 0 };
      return forUs < this.silenceUs
        ? []
        : { kind: leads ? 'silentLeader' : 'silent', place: line.place, server, ...values };
    });
  }

  /** A killed process cannot log its end, and a leader that is cut off has nothing to log but its sends. */
  private isSilenceExcused({ kind, server }: Stall, endUs: number, logsSends: boolean): boolean {
    const isStopped = this.servers.get(server)?.stoppedUs !== null;
    if (!isStopped && this.hasUnloggedStops) return true;
    const isLeaderless = endUs - (this.led?.atUs ?? 0) > 2 * this.silenceUs;
    return kind === 'silentLeader' && !logsSends && (isStopped || !isLeaderless);
  }

  /** If the test never stopped its servers, returns those whose election timers should have gone on firing. */
  private findWaitingServers(quiet: readonly Stall[]): RunEnding['waiting'] {
    if (this.hasUnloggedStops) return [];
    return [...this.lastLines.values()].flatMap(({ server, place, state }) => {
      const isRunning = this.servers.get(server)?.stoppedUs === null && !quiet.some((stall) => stall.server === server);
      return isRunning && state?.role !== 'leader' ? [{ server, place }] : [];
    });
  }

  /** `calls` are the logger calls that wrote a line. */
  finish(calls: ReadonlyMap<string, unknown>): { stalls: Stall[]; ending: RunEnding | null } {
    const { led, lastLine, startUs } = this;
    if (lastLine === null || startUs === null) return { stalls: [], ending: null };

    const silent = this.findSilentServers(startUs, lastLine.atUs);
    const isExcused = (stall: Stall): boolean => this.isSilenceExcused(stall, lastLine.atUs, calls.has('MessageSent'));
    const stalls = silent.filter((stall) => !isExcused(stall));
    const quiet = silent.filter((stall) => isExcused(stall) && this.servers.get(stall.server)?.stoppedUs === null);

    const symptoms = [...this.streaks.values()]
      .filter(
        ({ last }) =>
          lastLine.atUs - last.line.atUs < (last.kind === 'blocks' ? last.value + 3 * this.silenceUs : this.silenceUs),
      )
      .flatMap((streak) => streak.toStalls(startUs, this.hasHeartbeats))
      .filter(({ kind }) => kind !== 'neverApplies' || calls.has('Applied'))
      .filter(isBestExplanation)
      .sort(compareByTraceLocation)
      .filter(
        (stall, index, all) =>
          all.findIndex((earlier) => earlier.kind === stall.kind && earlier.server === stall.server) === index,
      );

    const [[candidate, elections] = [0, 0]] = [...this.elections].sort((a, b) => b[1] - a[1]);
    const ending = {
      atUs: lastLine.atUs - startUs,
      led: led && { server: led.leader, atUs: led.atUs - startUs },
      candidate,
      elections,
      quiet,
      waiting: stalls.length + symptoms.length === 0 ? this.findWaitingServers(quiet) : [],
    };
    return { stalls: [...stalls.sort(compareByTraceLocation), ...symptoms], ending };
  }
}

function sight(kind: StallKind, { line }: TraceStepComparison, value = 0): Sighting {
  return { kind, line, server: line.server, peer: line.peer, value };
}

function isBestExplanation(stall: Stall, _: number, all: readonly Stall[]): boolean {
  // A blocked leader sends no heartbeats either.
  if (stall.kind === 'noHeartbeats') return !all.some(({ kind }) => kind === 'blocks');
  // A repair is slow only if it goes back one by one. If it is both slow and stuck, the longer symptom counts.
  const isRepair = ({ kind, count, value, lastValue }: Stall): boolean =>
    kind === 'stuckRepair' || (kind === 'slowRepair' && value - lastValue < SLOW_REPAIR_STRIDE * count);
  if (stall.kind !== 'slowRepair' && stall.kind !== 'stuckRepair') return true;
  return (
    isRepair(stall) &&
    !all.some((candidate) => isRepair(candidate) && candidate.peer === stall.peer && candidate.forUs > stall.forUs)
  );
}
