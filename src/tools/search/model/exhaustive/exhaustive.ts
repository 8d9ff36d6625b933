import { at } from '../../../../base/assert.ts';
import { isClient } from '../../../../engine/simulation/types.ts';
import type { ConfigurationChange } from '../../../../raft/configuration.ts';
import type { Message } from '../../../../raft/messages.ts';
import { cloneServer, type Server } from '../../../../raft/server.ts';
import { type FoundRun, Opening, playMoves, type Start, type Wanted } from '../moves.ts';
import type { Progress, Search } from '../search.ts';
import { type Renaming, renamingsOf, Sums } from './equal-states.ts';
import { extended, type History, NO_HISTORY } from './history.ts';
import { matters, type OnItsWay, receiverOf, type Standing } from './parts.ts';
import { type Event, Happens, movesOfPath, Steps } from './steps.ts';
import { NumberList, SeenStates } from './tables.ts';

/** What may happen in the runs that are tried, besides messages that arrive late, twice or never. */
export interface Bounds {
  /** By how much terms may grow. */
  readonly elections: number;
  readonly commands: number;
  readonly restarts: number;
  readonly heartbeats: number;
  readonly changes: readonly ConfigurationChange[];
  readonly changesInARun: number;
  /** Whether a message still arrives when its receiver is in a later term. Without such messages there are far fewer runs. */
  readonly lateMessages: boolean;
  /** Whether what is looked for can show in any state, and not only in what a server does or in what is committed. */
  readonly judgesStates?: boolean;
}

/** More servers can be named in too many ways. */
const MOST_RENAMED = 5;

/** How often something may happen is counted in five bits each. */
const Uses = { command: 1, restart: 1 << 5, heartbeat: 1 << 10, change: 1 << 15 } as const;
const MOST_USES = 31;

function hashOfUses(used: number): number {
  return Math.imul(used + 1, 0x9e3779b1);
}

/** In `states`: how long the state is, its history, what it has used of the bounds, then its servers and its messages. */
const HEADER = 3;

/**
 * Tries every run within the bounds, the short ones first. So the first one that breaks a rule is among the shortest. The
 * search looks at servers, messages and what is committed. Times do not matter in it, but for the switches that compare them.
 */
export class ExhaustiveSearch implements Search {
  private readonly opening: Opening;
  private readonly wanted: Wanted;
  private readonly bounds: Bounds;
  private readonly steps: Steps;
  private readonly servers: number;
  private readonly renamings: readonly Renaming[];
  private readonly lastTerm: number;
  private readonly seen = new SeenStates();
  /** The states whose next events are being tried, and those that come after. */
  private states = new NumberList();
  private next = new NumberList();
  private place = 0;
  /** By state in the order in which they were found: the state before it, and the event between them. */
  private readonly previous = new NumberList();
  private readonly events = new NumberList();
  private current = 0;
  private tried = 0;
  private depth = 0;
  private foundRun: FoundRun | null = null;
  private readonly sums: Sums;

  constructor(start: Start, wanted: Wanted, bounds: Bounds) {
    this.opening = new Opening(start);
    this.wanted = wanted;
    this.bounds = bounds;
    const first = firstState(this.opening);
    const { servers } = this.opening.spec;
    this.servers = first.standings.length;
    const isUniform = (this.opening.spec.serverFlags ?? []).every((flags) => flags === null) && servers <= MOST_RENAMED;
    const renamings = renamingsOf(isUniform ? servers : 1);
    this.renamings = isUniform ? renamings : [Array.from({ length: servers + 1 }, (_, id) => id)];
    this.sums = new Sums(this.renamings.length);
    this.steps = new Steps(this.opening.spec, bounds.changes, this.renamings);
    this.lastTerm = Math.max(...first.standings.map(({ server }) => server.currentTerm)) + bounds.elections;
    const { standings, messages, histories } = this.steps;
    const parts = [histories.numberOf(first.history), 0, ...first.standings.map((one) => standings.numberOf(one))];
    for (const message of first.messages) parts.push(messages.numberOf(message));
    for (const part of [parts.length + 1, ...parts]) this.next.push(part);
    this.states = this.next;
    this.next = new NumberList();
    this.sumUp(0, this.states.length);
    this.sums.addTo(this.seen);
    this.previous.push(-1);
    this.events.push(-1);
  }

  get progress(): Progress {
    const { tried: events, depth, foundRun } = this;
    return { events, states: this.seen.size, depth, foundRun, isComplete: this.isComplete };
  }

  private get isComplete(): boolean {
    return this.place >= this.states.length && this.next.length === 0;
  }

  advance(events: number): void {
    const end = this.tried + events;
    while (this.tried < end && this.foundRun === null && !this.isComplete) {
      if (this.place >= this.states.length) this.goDeeper();
      const length = this.states.at(this.place);
      this.tryAll(this.place, length);
      this.place += length;
      this.current++;
    }
  }

  private goDeeper(): void {
    const { states } = this;
    this.states = this.next;
    this.next = states;
    this.next.length = 0;
    this.place = 0;
    this.depth++;
  }

  /** Tries all that can happen next. */
  private tryAll(state: number, length: number): void {
    const { bounds, servers, lastTerm } = this;
    const { standings, messages } = this.steps;
    const used = this.states.at(state + 2);
    this.sumUp(state, length);
    for (let place = state + HEADER + servers; place < state + length; place++) {
      const message = this.states.at(place);
      this.happens(state, length, receiverOf(messages.traits.at(message)) - 1, Happens.message + message, 0);
    }
    const has = (use: number, most: number): boolean => ((used / use) & MOST_USES) < most;
    for (let place = 0; place < servers; place++) {
      const { server, up } = at(standings.parts, this.states.at(state + HEADER + place));
      if (!up || has(Uses.restart, bounds.restarts)) {
        this.happens(state, length, place, Happens.restart, up ? Uses.restart : 0);
      }
      if (!up) continue;
      if (server.role !== 'leader') {
        if (server.currentTerm < lastTerm) this.happens(state, length, place, Happens.electionTimeout, 0);
        continue;
      }
      if (has(Uses.heartbeat, bounds.heartbeats)) this.happens(state, length, place, Happens.heartbeat, Uses.heartbeat);
      if (has(Uses.command, bounds.commands))
        this.happens(state, length, place, Happens.command + (used & MOST_USES), Uses.command);
      if (!has(Uses.change, bounds.changesInARun)) continue;
      for (let change = 0; change < bounds.changes.length; change++)
        this.happens(state, length, place, Happens.change + change, Uses.change);
    }
  }

  /** Something happens to a server. The state after it is kept if it is new. */
  private happens(state: number, length: number, place: number, what: number, uses: number): void {
    this.tried++;
    const { steps, states, next, servers, sums } = this;
    const standing = states.at(state + HEADER + place);
    const knownSteps = steps.after.length;
    const step = steps.take(standing, what);
    // Rules about a single server show in its steps, so each is judged once.
    if (step === knownSteps) this.play(what, place);
    const after = steps.after.at(step);
    const sent = steps.sentFrom.at(step + 1) - steps.sentFrom.at(step);
    if (after === standing && sent === 0) return;
    next.makeRoom(length + sent);
    const start = next.length;
    sums.comeBack();
    const used = states.at(state + 2);
    next.values[start + 1] = this.historyAfter(states.at(state + 1), step, what, place);
    next.values[start + 2] = used + uses;
    if (uses !== 0) sums.add(hashOfUses(used + uses) - hashOfUses(used));
    for (let other = 0; other < servers; other++) {
      const before = states.at(state + HEADER + other);
      const same = other === place ? after : before;
      const there = what === Happens.electionTimeout ? steps.later(same) : same;
      next.values[start + HEADER + other] = there;
      if (there !== before) sums.exchange(steps.standings.hashes.values, before, there);
    }
    const end = this.writeMessages(start, state, length, step);
    next.values[start] = end - start;
    if (!sums.addTo(this.seen)) return;
    if (this.bounds.judgesStates === true) this.play(what, place);
    next.length = end;
    this.previous.push(this.current);
    this.events.push(what * servers + place);
  }

  private historyAfter(history: number, step: number, what: number, place: number): number {
    const { steps, sums } = this;
    if (steps.historic.at(step) === 0) return history;
    const after = steps.historyAfter(history, step);
    if (after < 0) {
      this.play(what, place);
      return history;
    }
    if (after !== history) sums.exchange(steps.histories.hashes.values, history, after);
    return after;
  }

  /** The messages of the state before, and those that the step has sent, each once. Returns where the new state ends. */
  private writeMessages(start: number, state: number, length: number, step: number): number {
    const { steps, states, servers, sums } = this;
    const { values } = this.next;
    const hashes = steps.messages.hashes.values;
    const first = start + HEADER + servers;
    let end = first;
    for (let old = state + HEADER + servers; old < state + length; old++) {
      const message = states.at(old);
      if (this.matters(message, start)) values[end++] = message;
      else sums.exchange(hashes, message, -1);
    }
    for (let nth = steps.sentFrom.at(step); nth < steps.sentFrom.at(step + 1); nth++) {
      const message = steps.sent.at(nth);
      if (!this.matters(message, start)) continue;
      let known = first;
      while (known < end && values[known] !== message) known++;
      if (known < end) continue;
      values[end++] = message;
      sums.exchange(hashes, -1, message);
    }
    return end;
  }

  private matters(message: number, state: number): boolean {
    const { messages, standings } = this.steps;
    const trait = messages.traits.at(message);
    const to = receiverOf(trait);
    if (to > this.servers) return false;
    const receiver = this.next.values[state + HEADER + to - 1] as number;
    return matters(trait, standings.traits.at(receiver), this.bounds.lateMessages);
  }

  private sumUp(state: number, length: number): void {
    const { sums, states, steps, servers } = this;
    sums.clear();
    sums.add(hashOfUses(states.at(state + 2)));
    sums.exchange(steps.histories.hashes.values, -1, states.at(state + 1));
    for (let place = state + HEADER; place < state + length; place++) {
      const { hashes } = place < state + HEADER + servers ? steps.standings : steps.messages;
      sums.exchange(hashes.values, -1, states.at(place));
    }
    sums.keep();
  }

  /** Plays the run in which this happens as the page does, and judges it as the page does. */
  private play(what: number, place: number): void {
    if (this.foundRun !== null) return;
    const events: Event[] = [{ what, place }];
    for (let state = this.current; this.previous.at(state) >= 0; state = this.previous.at(state)) {
      const event = this.events.at(state);
      events.push({ what: Math.floor(event / this.servers), place: event % this.servers });
    }
    const moves = movesOfPath(events.reverse(), this.steps, this.bounds.changes);
    this.foundRun = playMoves(this.opening, moves, this.wanted);
  }
}

interface FirstState {
  readonly standings: readonly Standing[];
  readonly messages: readonly OnItsWay[];
  readonly history: History;
}

/** The moment from which the search starts. Clients and what is between them and servers are left out. */
function firstState(opening: Opening): FirstState {
  const { run } = opening.open();
  const standings = run.hosts.flatMap(({ state, up }): Standing[] =>
    state.kind === 'server' ? [{ server: state.raft, up }] : [],
  );
  const messages = [...run.queue.items(), ...run.held].flatMap((item): OnItsWay[] => {
    if (item.kind !== 'envelope' || isClient(item.from) || isClient(item.to)) return [];
    return [{ from: item.from, to: item.to, message: item.message as Message }];
  });
  let history = NO_HISTORY;
  for (const { server } of standings) history = extended(history, blank(server), server) ?? history;
  return { standings, messages, history };
}

/** The same server before it was elected and had committed anything. */
function blank(server: Server): Server {
  const draft = cloneServer(server);
  draft.currentTerm = 0;
  draft.commitIndex = 0;
  return draft;
}
