import { at } from '#base/assert.ts';
import { listServerHosts } from '#engine/cluster/hosts.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { ConfigurationChange } from '#raft/configuration.ts';
import type { Message } from '#raft/messages.ts';
import { cloneServer, type Server } from '#raft/server.ts';
import {
  type FoundRun,
  replayMovesUntilGoal,
  type SearchGoalPredicate,
  SearchStartCheckpoint,
  type SearchStartPoint,
} from '../moves.ts';
import type { IncrementalSearch, SearchProgress } from '../search.ts';
import { EMPTY_LEADER_AND_COMMIT_HISTORY, extendHistory, type LeaderAndCommitHistory } from './history.ts';
import {
  canMessageAffectReceiver,
  type InFlightMessage,
  type ServerWithStatus,
  unpackMessageReceiver,
} from './state-parts.ts';
import { listServerPermutations, type ServerPermutation, SymmetricStateHash } from './symmetry.ts';
import { GrowableInt32Array, StateFingerprintSet } from './tables.ts';
import { convertPathToMoves, type ServerEvent, ServerEventCode, ServerTransitionCache } from './transition-cache.ts';

/** Limits on what may happen in the explored runs. Messages may always be delayed, duplicated or lost. */
export interface ExhaustiveSearchBounds {
  /** The maximum increase of the term. */
  readonly elections: number;
  readonly commands: number;
  readonly restarts: number;
  readonly heartbeats: number;
  readonly changes: readonly ConfigurationChange[];
  readonly changesInARun: number;
  /** Whether messages are still delivered to a receiver in a later term. Without them there are far fewer runs. */
  readonly lateMessages: boolean;
  /**
   * Whether to check the goal in every new state. Otherwise it is checked only for each new transition of a single
   * server, and when a transition contradicts the recorded leaders or commits.
   */
  readonly judgesStates?: boolean;
}

/** With more servers, there are too many permutations for symmetry reduction. */
const MAX_PERMUTED_SERVERS = 5;

/**
 * How many commands, restarts, heartbeats and configuration changes a run has used is packed into one number, five bits
 * each. These are the increments.
 */
const Usage = { command: 1, restart: 1 << 5, heartbeat: 1 << 10, change: 1 << 15 } as const;
const USAGE_MASK = 31;

function hashUsage(used: number): number {
  return Math.imul(used + 1, 0x9e3779b1);
}

/**
 * Each state in `states` starts with three numbers: its length, the ID of its leader and commit history, and its packed
 * `Usage` counts. The IDs of its servers and messages follow.
 */
const HEADER_LENGTH = 3;

/**
 * Explores all runs within the bounds breadth-first, so the first counterexample is among the shortest. A state
 * consists of the servers, the messages and what is committed. Time is ignored, except by the switches that compare
 * times.
 */
export class ExhaustiveSearch implements IncrementalSearch {
  private readonly origin: SearchStartCheckpoint;
  private readonly wanted: SearchGoalPredicate;
  private readonly bounds: ExhaustiveSearchBounds;
  private readonly transitions: ServerTransitionCache;
  private readonly servers: number;
  private readonly renamings: readonly ServerPermutation[];
  private readonly lastTerm: number;
  private readonly seen = new StateFingerprintSet();
  /** The frontier of the search: the states at the current depth, and those at the next. */
  private states = new GrowableInt32Array();
  private next = new GrowableInt32Array();
  private offset = 0;
  /** For each state in discovery order, its predecessor and the event that led to it. */
  private readonly previous = new GrowableInt32Array();
  private readonly events = new GrowableInt32Array();
  private current = 0;
  private tried = 0;
  private depth = 0;
  private foundRun: FoundRun | null = null;
  private readonly sums: SymmetricStateHash;

  constructor(start: SearchStartPoint, wanted: SearchGoalPredicate, bounds: ExhaustiveSearchBounds) {
    this.origin = new SearchStartCheckpoint(start);
    this.wanted = wanted;
    this.bounds = bounds;
    const first = getInitialState(this.origin);
    const { servers } = this.origin.spec;
    this.servers = first.standings.length;

    const isUniform =
      (this.origin.spec.serverFlags ?? []).every((flags) => flags === null) && servers <= MAX_PERMUTED_SERVERS;
    const renamings = listServerPermutations(isUniform ? servers : 1);
    this.renamings = isUniform ? renamings : [Array.from({ length: servers + 1 }, (_, id) => id)];
    this.sums = new SymmetricStateHash(this.renamings.length);
    this.transitions = new ServerTransitionCache(this.origin.spec, bounds.changes, this.renamings);
    this.lastTerm = Math.max(...first.standings.map(({ server }) => server.currentTerm)) + bounds.elections;

    const { standings, messages, histories } = this.transitions;
    const parts = [
      histories.intern(first.history),
      0,
      ...first.standings.map((standing) => standings.intern(standing)),
    ];
    for (const message of first.messages) parts.push(messages.intern(message));
    for (const part of [parts.length + 1, ...parts]) this.next.push(part);

    this.states = this.next;
    this.next = new GrowableInt32Array();
    this.computeHash(0, this.states.length);
    this.sums.addTo(this.seen);
    this.previous.push(-1);
    this.events.push(-1);
  }

  get progress(): SearchProgress {
    const { tried: events, depth, foundRun } = this;
    return { events, states: this.seen.size, depth, foundRun, isComplete: this.isComplete };
  }

  private get isComplete(): boolean {
    return this.offset >= this.states.length && this.next.length === 0;
  }

  advance(events: number): void {
    const end = this.tried + events;
    while (this.tried < end && this.foundRun === null && !this.isComplete) {
      if (this.offset >= this.states.length) this.advanceToNextDepth();
      const length = this.states.at(this.offset);
      this.expandState(this.offset, length);
      this.offset += length;
      this.current++;
    }
  }

  private advanceToNextDepth(): void {
    const { states } = this;
    this.states = this.next;
    this.next = states;
    this.next.length = 0;
    this.offset = 0;
    this.depth++;
  }

  /** Tries every event that is possible in a state. */
  private expandState(state: number, length: number): void {
    const { bounds, servers, lastTerm } = this;
    const { standings, messages } = this.transitions;
    const used = this.states.at(state + 2);
    this.computeHash(state, length);

    for (let offset = state + HEADER_LENGTH + servers; offset < state + length; offset++) {
      const message = this.states.at(offset);
      this.applyEvent(
        state,
        length,
        unpackMessageReceiver(messages.traits.at(message)) - 1,
        ServerEventCode.message + message,
        0,
      );
    }

    const has = (use: number, max: number): boolean => ((used / use) & USAGE_MASK) < max;
    for (let serverIndex = 0; serverIndex < servers; serverIndex++) {
      const { server, up } = at(standings.parts, this.states.at(state + HEADER_LENGTH + serverIndex));
      if (!up || has(Usage.restart, bounds.restarts)) {
        this.applyEvent(state, length, serverIndex, ServerEventCode.restart, up ? Usage.restart : 0);
      }
      if (!up) continue;
      if (server.role !== 'leader') {
        if (server.currentTerm < lastTerm)
          this.applyEvent(state, length, serverIndex, ServerEventCode.electionTimeout, 0);
        continue;
      }

      if (has(Usage.heartbeat, bounds.heartbeats))
        this.applyEvent(state, length, serverIndex, ServerEventCode.heartbeat, Usage.heartbeat);
      if (has(Usage.command, bounds.commands))
        this.applyEvent(state, length, serverIndex, ServerEventCode.command + (used & USAGE_MASK), Usage.command);
      if (!has(Usage.change, bounds.changesInARun)) continue;
      for (let change = 0; change < bounds.changes.length; change++)
        this.applyEvent(state, length, serverIndex, ServerEventCode.change + change, Usage.change);
    }
  }

  /** Applies an event to one server, and enqueues the resulting state if it is new. */
  private applyEvent(state: number, length: number, serverIndex: number, eventCode: number, uses: number): void {
    this.tried++;
    const { transitions, states, next, servers, sums } = this;
    const standing = states.at(state + HEADER_LENGTH + serverIndex);
    const knownSteps = transitions.after.length;
    const step = transitions.getTransition(standing, eventCode);
    // Check a transition in the simulator only the first time it occurs. That suffices for invariants about a single
    // server, which do not depend on the rest of the state.
    if (step === knownSteps) this.verifyInSimulator(eventCode, serverIndex);

    const after = transitions.after.at(step);
    const sent = transitions.sentFrom.at(step + 1) - transitions.sentFrom.at(step);
    if (after === standing && sent === 0) return;

    next.reserve(length + sent);
    const start = next.length;
    sums.restore();
    const used = states.at(state + 2);
    next.values[start + 1] = this.historyAfter(states.at(state + 1), step, eventCode, serverIndex);
    next.values[start + 2] = used + uses;
    if (uses !== 0) sums.add(hashUsage(used + uses) - hashUsage(used));

    for (let other = 0; other < servers; other++) {
      const before = states.at(state + HEADER_LENGTH + other);
      const same = other === serverIndex ? after : before;
      const there = eventCode === ServerEventCode.electionTimeout ? transitions.afterElectionTimeout(same) : same;
      next.values[start + HEADER_LENGTH + other] = there;
      if (there !== before) sums.replacePart(transitions.standings.hashes.values, before, there);
    }

    const end = this.writeMessages(start, state, length, step);
    next.values[start] = end - start;
    if (!sums.addTo(this.seen)) return;

    if (this.bounds.judgesStates === true) this.verifyInSimulator(eventCode, serverIndex);
    next.length = end;
    this.previous.push(this.current);
    this.events.push(eventCode * servers + serverIndex);
  }

  private historyAfter(history: number, step: number, eventCode: number, serverIndex: number): number {
    const { transitions, sums } = this;
    if (transitions.historic.at(step) === 0) return history;
    const after = transitions.historyAfter(history, step);
    if (after < 0) {
      this.verifyInSimulator(eventCode, serverIndex);
      return history;
    }
    if (after !== history) sums.replacePart(transitions.histories.hashes.values, history, after);
    return after;
  }

  /**
   * Writes the new state's messages: the previous ones plus those just sent, without duplicates. Returns the end
   * offset.
   */
  private writeMessages(start: number, state: number, length: number, step: number): number {
    const { transitions, states, servers, sums } = this;
    const { values } = this.next;
    const hashes = transitions.messages.hashes.values;
    const first = start + HEADER_LENGTH + servers;
    let end = first;

    for (let old = state + HEADER_LENGTH + servers; old < state + length; old++) {
      const message = states.at(old);
      if (this.isRelevant(message, start)) values[end++] = message;
      else sums.replacePart(hashes, message, -1);
    }

    for (let index = transitions.sentFrom.at(step); index < transitions.sentFrom.at(step + 1); index++) {
      const message = transitions.sent.at(index);
      if (!this.isRelevant(message, start)) continue;
      let known = first;
      while (known < end && values[known] !== message) known++;
      if (known < end) continue;
      values[end++] = message;
      sums.replacePart(hashes, -1, message);
    }
    return end;
  }

  private isRelevant(message: number, state: number): boolean {
    const { messages, standings } = this.transitions;
    const trait = messages.traits.at(message);
    const to = unpackMessageReceiver(trait);
    if (to > this.servers) return false;
    const receiver = this.next.values[state + HEADER_LENGTH + to - 1] as number;
    return canMessageAffectReceiver(trait, standings.traits.at(receiver), this.bounds.lateMessages);
  }

  private computeHash(state: number, length: number): void {
    const { sums, states, transitions, servers } = this;
    sums.clear();
    sums.add(hashUsage(states.at(state + 2)));
    sums.replacePart(transitions.histories.hashes.values, -1, states.at(state + 1));
    for (let offset = state + HEADER_LENGTH; offset < state + length; offset++) {
      const { hashes } = offset < state + HEADER_LENGTH + servers ? transitions.standings : transitions.messages;
      sums.replacePart(hashes.values, -1, states.at(offset));
    }
    sums.save();
  }

  /** Replays the path to this event in the real simulator, and checks the goal there. */
  private verifyInSimulator(eventCode: number, serverIndex: number): void {
    if (this.foundRun !== null) return;
    const events: ServerEvent[] = [{ eventCode, serverIndex }];
    for (let state = this.current; this.previous.at(state) >= 0; state = this.previous.at(state)) {
      const event = this.events.at(state);
      events.push({ eventCode: Math.floor(event / this.servers), serverIndex: event % this.servers });
    }
    const moves = convertPathToMoves(events.reverse(), this.transitions, this.bounds.changes);
    this.foundRun = replayMovesUntilGoal(this.origin, moves, this.wanted);
  }
}

interface InitialState {
  readonly standings: readonly ServerWithStatus[];
  readonly messages: readonly InFlightMessage[];
  readonly history: LeaderAndCommitHistory;
}

/** Returns the state from which the search starts. Clients and their messages are left out. */
function getInitialState(origin: SearchStartCheckpoint): InitialState {
  const { run } = origin.open();
  const standings = listServerHosts(run).map(({ state, up }): ServerWithStatus => ({ server: state.raft, up }));
  const messages = [...run.queue.items(), ...run.held].flatMap((item): InFlightMessage[] => {
    if (item.kind !== 'envelope' || isClient(item.from) || isClient(item.to)) return [];
    return [{ from: item.from, to: item.to, message: item.message as Message }];
  });
  let history = EMPTY_LEADER_AND_COMMIT_HISTORY;
  for (const { server } of standings) history = extendHistory(history, withoutHistory(server), server) ?? history;
  return { standings, messages, history };
}

/** Returns the server as it was before being elected or committing anything. */
function withoutHistory(server: Server): Server {
  const draft = cloneServer(server);
  draft.currentTerm = 0;
  draft.commitIndex = 0;
  return draft;
}
