import { type Configuration, isQuorum } from '../../../../raft/configuration.ts';
import { cloneServer, createDurableState, restoreFromDisk, type Server } from '../../../../raft/server.ts';
import { Answers, type Handled, keyOf } from './answers.ts';
import { Calls } from './calls.ts';
import { compare, compareSent, type Found, isHarmless } from './compare.ts';
import {
  byPlace,
  type Call,
  type ClusterResult,
  type Counted,
  type Difference,
  type Flaw,
  isDanger,
  type Kind,
  tally,
  type Values,
} from './findings.ts';
import { isYes, type Line, type Lines, type Rpc, type ToldState } from './lines.ts';
import { Progress } from './progress.ts';
import { inRole, majorityHas, NO_RIGHTS, type Step, stepOf, toldServer, valuesOf } from './steps.ts';
import { isAlike, TracedServer } from './traced-server.ts';

/** A correct server looks like this if the line of an answer is missing. */
const NEED_ANSWERS: readonly Kind[] = [
  'leadsUnelected',
  'sendsUnelected',
  'skipsPreVotes',
  'countsOldAnswer',
  'commitsMinority',
  'commitsUnchecked',
];
const MOST_DOUBTS = 100;
const MOST_PUT_OFF = 2;
const MOST_WAITING = 10_000;
/** A write that follows an answer so soon was made by the same handler, before the answer left. */
const SAME_HANDLER_US = 1_000;

/** These hold for all that the code writes. The others are gaps, and what came before a gap can be judged. */
export function spoilsAll({ kind }: Flaw): boolean {
  return !['unexplained', 'unheard', 'notJson', 'noSteps'].includes(kind);
}

function differenceOf(kind: Kind, step: Step, values: Values = {}): Difference {
  const { line, own, raft } = step;
  return { kind, place: line.place, server: own.id, values: { ...valuesOf(step), ...values }, own, raft };
}

function answering(step: Step, answer: Rpc): Step {
  return { ...step, line: { ...step.line, answer } };
}

function unsavedKind(request: Rpc | null): Kind {
  return request?.type === 'RequestVoteRequest' ? 'voteUnsaved' : 'entriesUnsaved';
}

/** For a line that changes nothing in Raft. */
function standing(line: Line, before: Server, own = before): Step {
  return {
    line,
    message: line.message,
    before,
    own,
    raft: before,
    raftAnswer: null,
    had: NO_RIGHTS,
    rights: NO_RIGHTS,
  };
}

/** Checks the lines of one cluster. After each line it goes on from what the line tells, so that a bug is told once. */
export class ClusterCheck {
  readonly lines: Lines;
  readonly servers = new Map<number, TracedServer>();
  readonly answers = new Answers();
  private readonly snapshots = new Map<number, Configuration>();
  private readonly found = new Map<Kind, Counted>();
  readonly calls = new Calls();
  private readonly progress = new Progress((kind, step) => this.note(kind, step));
  private readonly doubts: { readonly difference: Difference; readonly excuse: () => Call | null }[] = [];
  /** The first yes that was given before it was saved. It counts once such an answer has arrived. */
  private readonly unsaved = new Map<Kind, { readonly difference: Difference; readonly line: Line }>();
  private firstPutOff: Difference | null = null;
  private outlived = 0;
  private mostCommitted = 0;

  constructor(lines: Lines) {
    this.lines = lines;
  }

  /** Gives the server after the line, or null if the line does not count. */
  take(line: Line): Server | null {
    const { type, state, message, place } = line;
    this.calls.seen.add(type === 'MessageReceived' && message !== null ? message.type : type);
    if (type === 'Started' && state !== null) return this.start(line, state);
    const server = this.servers.get(line.server);
    if (server === undefined || line.run > server.run) {
      // A server may save its first state before it says that it has started.
      if (state !== null && type !== 'WriteCompleted') this.calls.flaw({ kind: 'missing', call: 'Started' }, place);
      return null;
    }
    if (line.run < server.run || server.stoppedUs !== null) return this.outlive(server, line);
    if (type === 'Crashed') [server.stoppedUs, server.wasStopped] = [line.atUs, true];
    else if (state === null) this.tellLater(server, line);
    else if (type === 'WriteCompleted') this.write(server, line, state);
    else this.step(server, line, state);
    return server.now;
  }

  /** A thread of a stopped server may still answer, and save. */
  private outlive(server: TracedServer, line: Line): null {
    if (line.type !== 'Crashed') this.outlived++;
    if (line.type === 'MessageReceived') this.answers.add(line, null);
    if (line.type === 'WriteCompleted' && line.state !== null && line.run === server.run)
      this.write(server, line, line.state);
    return null;
  }

  private note(found: Found | null, step: Step): void {
    if (found === null) return;
    if (typeof found === 'object' && 'flaw' in found) return this.calls.flaw(found.flaw, step.line.place);
    const difference = typeof found === 'string' ? differenceOf(found, step) : differenceOf(found[0], step, found[1]);
    tally(this.found, difference);
    if (NEED_ANSWERS.includes(difference.kind) && this.doubts.length < MOST_DOUBTS)
      this.doubts.push({ difference, excuse: this.answers.excuseFor(difference, step) });
  }

  private start(line: Line, state: ToldState): Server {
    const blank = restoreFromDisk(line.server, createDurableState(this.lines.configuration));
    const own = inRole(toldServer(blank, { ...state, changedFrom: 1 }, this.snapshots), state.role, NO_RIGHTS);
    const server = this.servers.get(own.id) ?? new TracedServer(own);
    const lost = server.lostBy(own, line.atUs);
    const { currentTerm, votedFor, log } = lost ?? own;
    const raft = toldServer(blank, { ...state, currentTerm, votedFor, log, commitIndex: 0 }, this.snapshots);
    const isAhead = own.role === 'leader' || own.commitIndex > Math.max(this.mostCommitted, own.log.baseIndex);
    if (lost !== null) this.note('losesState', standing(line, raft, own));
    else if (isAhead && this.servers.has(own.id)) this.note('startsAhead', standing(line, raft, own));
    this.note(server.otherSnapshotTerm(own), standing(line, server.now, own));
    const isAccused = this.found.has('voteUnsaved') || this.found.has('entriesUnsaved');
    if (isAccused && server.owed.size > 0 && lost === null && isAlike(own, server.now) && !isAlike(own, server.disk))
      this.calls.flaw({ kind: 'missing', call: 'WriteCompleted' }, line.place);
    server.undone = lost === null ? null : { call: 'Started', line, raft };
    server.start(own, line);
    this.progress.forget(own.id);
    this.servers.set(own.id, server);
    this.mostCommitted = Math.max(this.mostCommitted, own.commitIndex);
    return own;
  }

  private write(server: TracedServer, line: Line, state: ToldState): void {
    server.disk = state;
    if (state.timer?.setUs === server.timerSetUs) server.termBeforeTimer = state.currentTerm;
    for (const request of server.owed) if (server.hasSaved(request)) server.owed.delete(request);
    server.keep(state, line.atUs);
    for (const [kind, { line: answered }] of this.unsaved) {
      const isSoon = answered.server === line.server && line.atUs - answered.atUs < SAME_HANDLER_US;
      if (isSoon && answered.message !== null && server.hasSaved(answered.message)) this.unsaved.delete(kind);
    }
  }

  private tellLater(server: TracedServer, line: Line): void {
    const { applied, request } = line;
    const isDue =
      applied !== null && applied.index <= server.now.commitIndex && !server.waiting.some((one) => one.applied);
    if (isDue) this.note(server.apply(applied), standing(line, server.now));
    else if (request !== null) {
      // An answer that has its own line may have waited for the disk until now.
      const isOwed = isYes(line.message) && [...server.owed].some((one) => keyOf(one) === keyOf(request));
      this.unsaved.clear();
      if (isOwed && this.calls.seen.has('WriteCompleted'))
        this.note([unsavedKind(request), server.savedValues()], standing({ ...line, message: request }, server.now));
    } else if (applied !== null || server.waiting.length < MOST_WAITING) server.waiting.push(line);
  }

  private step(server: TracedServer, line: Line, state: ToldState): void {
    const from = (before: Server): Step =>
      stepOf(line, before, toldServer(before, state, this.snapshots), state.role, server.rights);
    const step = from(server.now);
    const { own, rights } = step;
    const found = compare(step, server.timerSetUs);
    this.calls.checkLast(server, step, found, from);
    this.calls.checkOrder(server, step, found);
    this.note(found, step);
    this.checkTimer(server, step, found);
    this.progress.take(step);
    server.now = own;
    server.rights = rights;
    server.timerSetUs = state.timer?.setUs;
    this.mostCommitted = Math.max(this.mostCommitted, own.commitIndex, rights.mayCommit);
    if (rights.mayLead || own.role === 'leader') server.ledTerms.add(own.currentTerm);
    for (const waited of server.waiting.splice(0)) {
      const { applied, message } = waited;
      const sent = message && compareSent(message, step, server.ledTerms.has(message.term));
      this.note(applied === null ? sent : server.apply(applied), { ...step, line: waited, message, raft: own });
    }
    this.checkDisk(server, step);
    this.calls.checkNeeded(step, this.lines);
    if (!this.calls.seen.has('MessageSent')) this.tellSender(line);
    this.answers.add(line, step);
    if (line.message !== null && line.request !== null) this.hear(line, line.message, line.request);
  }

  /**
   * To restart the timer for a newer term is harmless, and for every candidate is not. One refused candidate of a newer term
   * does not tell which it is. It counts once a server does it within a term, or is kept from its own election.
   */
  private checkTimer(server: TracedServer, step: Step, found: Found | null): void {
    if (step.message?.type !== 'RequestVoteRequest') server.putOff = 0;
    else if (found === 'waitsLonger' && server.termBeforeTimer < step.own.currentTerm) {
      this.firstPutOff ??= differenceOf('restartsTimer', step);
      if (++server.putOff > MOST_PUT_OFF) tally(this.found, this.firstPutOff);
    } else if (found === 'restartsTimer' && this.firstPutOff !== null) tally(this.found, this.firstPutOff, 0);
    if (this.found.has('restartsTimer')) this.found.delete('waitsLonger');
  }

  private promise(server: TracedServer, step: Step): void {
    const { message, line } = step;
    const kind = unsavedKind(message);
    if (message === null || this.unsaved.has(kind) || server.hasSaved(message)) return;
    this.unsaved.set(kind, { line, difference: differenceOf(kind, step, server.savedValues()) });
  }

  private checkDisk(server: TracedServer, step: Step): void {
    const { line, message, before, own, raftAnswer } = step;
    const promises = message !== null && message.type !== 'PreVoteRequest' && isYes(line.answer ?? raftAnswer);
    if (own.role !== 'follower' && own.currentTerm > before.currentTerm) server.election = step;
    if (isYes(line.answer)) this.promise(server, step);
    if (promises && !server.hasSaved(message) && server.owed.size < MOST_DOUBTS) server.owed.add(message);
    if (promises && !this.calls.seen.has('WriteCompleted')) server.keep(own, line.atUs);
    if (own.role === 'leader') this.checkLeadersDisk(server, step);
  }

  private checkLeadersDisk(server: TracedServer, step: Step): void {
    const { line, before, own, rights } = step;
    const [wins, commits] = [before.role !== 'leader', own.commitIndex > before.commitIndex];
    if (!wins && !commits) return;
    if (!this.calls.seen.has('WriteCompleted')) return server.keep(own, line.atUs);
    // A server that decides alone may save a moment after its line.
    if (isQuorum(own.configuration, [own.id])) return;
    const { currentTerm, votedFor, log } = server.disk;
    if (wins && rights.mayLead && (currentTerm < own.currentTerm || votedFor !== own.id))
      this.note(['ownVoteUnsaved', server.savedValues()], server.election ?? step);
    if (!commits || own.commitIndex > rights.mayCommit || own.commitIndex <= log.lastIndex) return;
    if ([before, own].some((one) => majorityHas(one, rights, log.lastIndex) >= own.commitIndex)) return;
    const raft = Object.assign(cloneServer(own), { commitIndex: before.commitIndex });
    this.note(['commitsUnsaved', server.savedValues()], { ...step, raft });
  }

  /** Where no line tells that a request leaves, its arrival does. A stopped server may still send. */
  private tellSender(line: Line): void {
    const sender = this.servers.get(line.peer);
    if (line.message?.type.endsWith('Request') && sender?.wasStopped === false)
      this.tellLater(sender, { ...line, peer: line.server });
  }

  private hear(line: Line, answer: Rpc, request: Rpc): void {
    const peer = this.servers.get(line.peer);

    const fits = ({ line: { answer: told }, step }: Handled): boolean => {
      if (told !== null) return told.term === answer.term && isYes(told) === isYes(answer);
      const found = step && compare(answering(step, answer));
      return found === null || isHarmless(found);
    };
    const handled = this.answers.find(line, (one) => !one.isHeard && fits(one)) ?? this.answers.find(line, fits);
    if (handled === undefined) return this.hearUntold(line, answer, request);
    handled.isHeard = true;
    if (peer === undefined || handled.step === null || handled.line.run !== peer.run || !isYes(answer)) return;
    peer.heardUs = Math.max(peer.heardUs, handled.line.atUs);
    if (!this.calls.seen.has('WriteCompleted') || !peer.owed.has(handled.step.message ?? request)) return;
    this.promise(peer, handled.step);
    const first = this.unsaved.get(unsavedKind(request));
    if (first !== undefined) tally(this.found, first.difference);
  }

  /** An answer arrives that no line of its sender fits. */
  private hearUntold(line: Line, answer: Rpc, request: Rpc): void {
    const peer = this.servers.get(line.peer);
    // A call that failed leaves an empty answer, and so does a server that has been stopped.
    if (answer.term === 0 || request.term <= this.answers.forgottenTerm || (peer?.wasStopped && !isYes(answer))) return;
    const other = this.answers.find(line, ({ isHeard }) => !isHeard);
    const { type: call } = request;
    if (peer === undefined)
      this.calls.flaw({ kind: 'silentServer', name: this.lines.names[line.peer - 1] ?? '' }, line.place);
    else if (other?.line.answer || (other?.step && answer.term > other.step.own.currentTerm))
      this.calls.flaw({ kind: 'otherAnswer', call }, other.line.place);
    else if (other?.step) this.note(compare(answering(other.step, answer)), answering(other.step, answer));
    else if (peer.stoppedUs === null) this.calls.flaw({ kind: 'missing', call }, line.place);
  }

  finish(): Pick<ClusterResult, 'dangers' | 'harmless' | 'mistakes' | 'outlived'> {
    const excuses = this.doubts.map(({ difference, excuse }) => ({ ...difference, call: excuse() }));
    const all = this.calls.finish();
    for (const { kind, call, place } of excuses) {
      const isAlways = excuses.every((other) => other.kind !== kind || other.call !== null);
      if (call !== null && isAlways) all.push({ kind: 'unheard', call, place });
    }
    const unread = all.sort(byPlace).filter(({ kind }) => ['badMember', 'noRequest', 'noSnapshot'].includes(kind));
    // After a line that could not be read, calls only seem to be missing.
    const spoiling = all[0]?.kind === 'notJson' ? [] : unread.length > 0 ? unread.slice(0, 1) : all.filter(spoilsAll);
    const end = spoiling.length > 0 ? 0 : (all[0]?.place.nth ?? Infinity);
    const found = [...this.found.values()].filter(({ place }) => place.nth < end).sort(byPlace);
    const dangers = found.filter(({ kind }) => isDanger(kind));
    const mistakes = spoiling.length > 0 || dangers.length > 0 ? spoiling : all.slice(0, 1);
    return { dangers, harmless: found.filter(({ kind }) => !isDanger(kind)), mistakes, outlived: this.outlived };
  }
}
