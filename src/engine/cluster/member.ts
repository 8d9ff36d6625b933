import { appended, replacedAt } from '#base/arrays.ts';
import type { RequestTag } from '#raft/command.ts';
import { membersOf } from '#raft/configuration.ts';
import { rememberStart } from '#raft/extensions/lease.ts';
import type { Effect, Input } from '#raft/inputs-and-effects.ts';
import type { Message } from '#raft/messages.ts';
import type { Note } from '#raft/notes.ts';
import type { Role, Server } from '#raft/server.ts';
import { needsPersist } from '#raft/step.ts';
import type { ServiceBehaviour } from '../broken-rules/broken-rule.ts';
import {
  createReadInput,
  findCachedResponse,
  isRequestFromClient,
  replayResultAt,
  requestToCommand,
} from './client-requests.ts';
import { applyEdit, editAffectsMajority, type ServerEdit, validateEdit } from './edit.ts';
import {
  EMPTY_STATE_MACHINE,
  machineFromSnapshotData,
  machineToSnapshotData,
  type StateMachine,
  StateMachineDraft,
} from './machine.ts';
import { STOP_ELECTION_TIMER, STOP_HEARTBEAT_TIMER, toTimerEffect } from './server-context.ts';
import type { CommandResult } from './sessions.ts';
import type { ClientResponse, ServerContext, TrackedRequest } from './types.ts';
import {
  type ClusterEffect,
  type ClusterInput,
  type ClusterNote,
  ELECTION_TIMER,
  isClientOrder,
  isDecideOrder,
  isEditOrder,
  type ServerMember,
  type ServerOutcome,
} from './types.ts';

const NO_EFFECTS: readonly ClusterEffect[] = [];

/** Wraps a Raft server with a state machine restored from its snapshot. Later entries are reapplied once committed. */
export function createServerMember(raft: Server): ServerMember {
  const machine = raft.snapshot === null ? EMPTY_STATE_MACHINE : machineFromSnapshotData(raft.snapshot.data);
  return { kind: 'server', raft, machine, requests: [], ackSteps: NO_STEPS, voteSteps: NO_STEPS };
}

/** Handles one input at a server: runs the Raft step, applies committed entries and responds to clients. */
export function stepServer(member: ServerMember, input: ClusterInput, context: ServerContext): ServerOutcome {
  if (input.type === 'Started') {
    const raft = rememberStart(member.raft, input.localUs, context.config);
    const state = raft === member.raft ? member : { ...member, raft };
    const timer = raft.role === 'leader' ? context.resetHeartbeat : context.resetElection;
    return checkPresetMajority({ state, effects: [timer] }, input, context);
  }

  if (input.type === 'OrderReceived' && isEditOrder(input.order)) {
    const { edit } = input.order;
    const result = applyManualEdit(member, edit, input.localUs, context);
    return result.state !== member && editAffectsMajority(edit) ? checkPresetMajority(result, input, context) : result;
  }
  if (input.type === 'OrderReceived' && isDecideOrder(input.order))
    return { state: { ...member, forced: [input.order] }, effects: NO_EFFECTS };

  const cached = context.idleSteps.find(member, input);
  if (cached !== null) return cached;

  const raftInput = toRaftInput(input, context);
  if (context.behaviour.service.filtersCopies === 'whenProposed' && input.type === 'Received') {
    const answer = findCachedResponse(member, input.message);
    if (answer !== null) return { state: member, effects: [{ type: 'Send', to: input.from, message: answer }] };
  }
  return raftInput === null ? { state: member, effects: NO_EFFECTS } : stepRaft(member, raftInput, input, context);
}

/** Applies a user's edit to a server. Persistent values are written to disk, and a role change restarts the timers. */
export function applyManualEdit(
  member: ServerMember,
  edit: ServerEdit,
  localUs: number,
  context: ServerContext,
): ServerOutcome {
  const toNoteEffect = (note: ClusterNote): ClusterEffect => ({ type: 'Note', note, causes: [] });
  const problem = validateEdit(member, edit);
  if (problem !== null) return { state: member, effects: [toNoteEffect({ type: 'EditRefused', edit, problem })] };

  const state = applyEdit(member, edit, localUs);
  const effects: ClusterEffect[] = needsPersist(member.raft, state.raft) ? [{ type: 'Persist' }] : [];
  if (state.raft.role !== member.raft.role) effects.push(...timerEffectsForRole(state.raft.role, context));
  return { state, effects: [...effects, toNoteEffect({ type: 'EditedByHand', edit })] };
}

function timerEffectsForRole(role: Role, { resetElection, resetHeartbeat }: ServerContext): ClusterEffect[] {
  if (role === 'leader') return [STOP_ELECTION_TIMER, resetHeartbeat];
  return [resetElection, role === 'follower' ? STOP_HEARTBEAT_TIMER : resetHeartbeat];
}

function stepRaft(member: ServerMember, raftInput: Input, input: ClusterInput, context: ServerContext): ServerOutcome {
  const outcome = context.behaviour.step(member.raft, raftInput, context.config);
  if (outcome.server === member.raft) {
    const effects = toSendAndTimerEffects(outcome.effects, context);
    if (effects !== null) {
      const result = { state: member, effects };
      if (outcome.readsClock === false) context.idleSteps.store(member, input, result);
      return result;
    }
  }

  const turn = new MemberTurn(member, outcome.server, input, context);
  for (const effect of outcome.effects) turn.handleEffect(effect);
  const result = turn.finish();
  return turn.snapshotIndex === 0 ? result : takeSnapshot(result, turn.snapshotIndex, input, context);
}

/** Lets Raft act on a majority of votes or acknowledgements that came from the initial state or a user's edit. */
function checkPresetMajority(result: ServerOutcome, input: ClusterInput, context: ServerContext): ServerOutcome {
  if (result.state.raft.role === 'follower') return result;
  return mergeOutcomes(result, stepRaft(result.state, { type: 'StateGiven', localUs: input.localUs }, input, context));
}

/** Combines two consecutive outcomes, keeping a single Persist effect. */
function mergeOutcomes(first: ServerOutcome, { state, effects }: ServerOutcome): ServerOutcome {
  const persists = first.effects.some((effect) => effect.type === 'Persist');
  const rest = persists ? effects.filter((effect) => effect.type !== 'Persist') : effects;
  return { state, effects: [...first.effects, ...rest] };
}

/** Fast path for steps that only send messages and set timers, such as heartbeats. Returns null for other steps. */
function toSendAndTimerEffects(effects: readonly Effect[], context: ServerContext): readonly ClusterEffect[] | null {
  const simEffects: ClusterEffect[] = [];
  for (const effect of effects) {
    const simEffect = effect.type === 'Send' ? effect : toTimerEffect(effect, context);
    if (simEffect === null) return null;
    simEffects.push(simEffect);
  }
  return simEffects;
}

/** Hands Raft a snapshot of the state machine, which has applied the entries up to `index`. */
function takeSnapshot(prior: ServerOutcome, index: number, input: ClusterInput, context: ServerContext): ServerOutcome {
  const data = machineToSnapshotData(prior.state.machine);
  const raftInput: Input = { type: 'SnapshotTaken', index, data, localUs: input.localUs };
  const outcome = context.behaviour.step(prior.state.raft, raftInput, context.config);
  const turn = new MemberTurn(prior.state, outcome.server, input, context);
  for (const effect of outcome.effects) turn.handleEffect(effect);
  return mergeOutcomes(prior, turn.finish());
}

function toRaftInput(input: ClusterInput, { config }: ServerContext): Input | null {
  const { localUs } = input;
  switch (input.type) {
    case 'Received': {
      const { from, message } = input;
      if (message.type === 'ClientResponse') return null;
      // The cast to a Raft message is safe, because a run never mixes Raft with a small protocol.
      if (!isRequestFromClient(message)) return { type: 'MessageReceived', from, message: message as Message, localUs };
      if (message.type === 'ClientRequest' && message.read !== undefined) {
        return createReadInput(message, message.read, from, localUs);
      }
      const command = requestToCommand(message, from, localUs, config);
      return { type: 'CommandReceived', command, tag: { client: from, request: message.request }, localUs };
    }
    case 'TimerFired':
      return input.timer === ELECTION_TIMER
        ? { type: 'ElectionTimerFired', localUs }
        : { type: 'HeartbeatTimerFired', localUs };
    case 'Written': {
      const { disk } = input;
      if (disk === null) return null;
      const { currentTerm, votedFor, log } = disk;
      const { lastIndex, lastTerm } = log;
      const snapshotIndex = disk.snapshot?.lastIndex ?? 0;
      return { type: 'WriteCompleted', term: currentTerm, votedFor, lastIndex, lastTerm, snapshotIndex, localUs };
    }
    case 'OrderReceived': {
      const { order } = input;
      if (isClientOrder(order) || order.type === 'Retry' || order.type === 'TimeOut' || order.type === 'Act')
        return null;
      if (isEditOrder(order) || isDecideOrder(order)) return null;
      return { type: 'OrderReceived', order, localUs };
    }
    case 'Started':
      return null;
  }
}

/** Returns the member with a Raft state that edited code has computed from this input. */
export function withRaftState(
  member: ServerMember,
  raft: Server,
  input: ClusterInput,
  context: ServerContext,
): ServerMember {
  return raft === member.raft ? member : new MemberTurn(member, raft, input, context).finish().state;
}

const NO_STEPS: readonly number[] = [];

/** Translates the effects of one Raft step into simulator effects and the member's next state. */
class MemberTurn {
  private readonly before: ServerMember;
  private readonly raft: Server;
  /** Created lazily, because most steps do not touch the state machine. */
  private draft: StateMachineDraft | null = null;
  /** The index at which Raft requested a snapshot, or 0 if it did not. */
  snapshotIndex = 0;
  private requests: readonly TrackedRequest[];
  private ackSteps: readonly number[];
  private voteSteps: readonly number[];
  private readonly effects: ClusterEffect[] = [];
  private readonly context: ServerContext;
  private readonly localUs: number;

  constructor(before: ServerMember, raft: Server, input: ClusterInput, context: ServerContext) {
    this.before = before;
    this.raft = raft;
    this.requests = before.requests;
    this.ackSteps = before.ackSteps;
    this.voteSteps = before.voteSteps;
    this.context = context;
    this.localUs = input.localUs;
    if (raft !== before.raft) this.recordCauseSteps(input);
  }

  private get machine(): StateMachineDraft {
    this.draft ??= this.createDraft(this.before.machine);
    return this.draft;
  }

  private createDraft(machine: StateMachine): StateMachineDraft {
    const { config, machineRules } = this.context;
    return new StateMachineDraft(
      machine,
      machineRules,
      this.localUs,
      config.explain ? (note) => this.emitNote(note) : null,
    );
  }

  finish(): ServerOutcome {
    const { before, raft, requests, ackSteps, voteSteps, effects } = this;
    const machine = this.draft === null ? before.machine : this.draft.finish();
    const isUnchanged = raft === before.raft && machine === before.machine && requests === before.requests;
    const state: ServerMember = isUnchanged ? before : { kind: 'server', raft, machine, requests, ackSteps, voteSteps };
    return { state, effects };
  }

  /** Records the step in which each vote and acknowledgement arrived, for `findCauseSteps`. */
  private recordCauseSteps(input: ClusterInput): void {
    const { raft } = this;
    const previous = this.before.raft;
    if (raft.role === 'leader' && previous.role === 'leader') {
      if (input.type === 'Received' && raft.matchIndex !== previous.matchIndex) {
        this.ackSteps = replacedAt(this.ackSteps, input.from, input.step);
      }
    } else if (raft.role === 'follower') {
      this.ackSteps = NO_STEPS;
      this.voteSteps = NO_STEPS;
    } else if (raft.role === 'pre-candidate' && previous.role !== 'pre-candidate') this.voteSteps = NO_STEPS;
    else if (raft.role === 'candidate' && previous.role === 'pre-candidate') this.voteSteps = NO_STEPS;
    else if (input.type === 'Received') this.voteSteps = replacedAt(this.voteSteps, input.from, input.step);
    else if (raft.currentTerm !== previous.currentTerm) this.voteSteps = NO_STEPS;
  }

  handleEffect(effect: Effect): void {
    switch (effect.type) {
      case 'Send':
        this.effects.push(effect);
        return;
      case 'Persist':
        this.effects.push(
          this.context.config.groupCommit && this.isTermAndVoteUnchanged() ? { type: 'Persist', joins: true } : effect,
        );
        return;
      case 'ResetElectionTimer':
      case 'StopElectionTimer':
      case 'ResetHeartbeatTimer':
      case 'StopHeartbeatTimer': {
        const timer = toTimerEffect(effect, this.context);
        if (timer !== null) this.effects.push(timer);
        return;
      }
      case 'Apply':
        this.apply(effect);
        return;
      case 'TakeSnapshot':
        this.snapshotIndex = effect.index;
        return;
      case 'RestoreMachine':
        this.draft = this.createDraft(machineFromSnapshotData(effect.data));
        // A request whose entry the snapshot covers is never applied, and would hold up all later ones.
        if (this.requests.length > 0)
          this.requests = this.requests.filter(({ index }) => index > this.raft.lastApplied);
        return;
      case 'Track':
        this.track(effect);
        return;
      case 'ServeRead':
        this.serveRead(effect);
        return;
      case 'Repeat':
        this.answerDuplicate(effect);
        return;
      case 'Refuse':
        this.refuse(effect);
        return;
      case 'Abandon':
        this.abandon();
        return;
      case 'Note':
        this.effects.push({ type: 'Note', note: effect.note, causes: this.findCauseSteps(effect.note) });
        return;
    }
  }

  /**
   * A write that changes the term or vote is never merged with others, so every granted vote reaches the disk even if a
   * newer term follows.
   */
  private isTermAndVoteUnchanged(): boolean {
    const previous = this.before.raft;
    return this.raft.currentTerm === previous.currentTerm && this.raft.votedFor === previous.votedFor;
  }

  private emitNote(note: ClusterNote): void {
    this.effects.push({ type: 'Note', note, causes: [] });
  }

  /**
   * Applies an entry and sends its result to the waiting client. If a different entry ended up at that index, or an
   * edit of lastApplied has skipped it, the outcome is reported as unknown.
   */
  private apply({ index, entry }: Extract<Effect, { type: 'Apply' }>): void {
    const result = this.machine.apply(index, entry.command);
    const { term, command } = entry;
    if (this.context.config.explain) this.emitNote({ type: 'Applied', index, term, command, result });

    while (this.requests[0] !== undefined && this.requests[0].index <= index) {
      const { tag, index: requestIndex, term: requestTerm } = this.requests[0];
      this.requests = this.requests.slice(1);
      if (requestIndex === index && (requestTerm === term || this.service.answersFor === 'anyCommand'))
        this.answer(tag, result, index, requestTerm);
      else this.respond(tag, { type: 'ClientResponse', request: tag.request, status: 'unknown' });
    }
  }

  private get service(): ServiceBehaviour {
    return this.context.behaviour.service;
  }

  private answer(tag: RequestTag, result: CommandResult, index: number, term: number): void {
    this.respond(tag, { type: 'ClientResponse', request: tag.request, status: 'ok', result, index, term });
  }

  /** Keeps the requests sorted by index, because a duplicate may wait for an older entry than the last request. */
  private track({ index, term, tag }: TrackedRequest): void {
    if (this.service.answersWhen === 'appended') {
      this.answer(tag, { ok: true, value: null }, index, term);
      return;
    }
    const tracked = appended(this.requests, { index, term, tag });
    const isLast = (this.requests[this.requests.length - 1]?.index ?? 0) <= index;
    this.requests = isLast ? tracked : [...tracked].sort((a, b) => a.index - b.index);
  }

  /** Answers a duplicate request by replaying the log up to its entry. */
  private answerDuplicate({ index, term, tag }: Extract<Effect, { type: 'Repeat' }>): void {
    this.answer(tag, replayResultAt(this.raft, index), index, term);
  }

  private serveRead({ tag, command, mode, index }: Extract<Effect, { type: 'ServeRead' }>): void {
    const result = this.machine.apply(index, command);
    const { request } = tag;
    this.respond(tag, { type: 'ClientResponse', request, status: 'ok', result, index, term: 0, read: mode });
  }

  private refuse({ tag, leaderHint, reason }: Extract<Effect, { type: 'Refuse' }>): void {
    const { request } = tag;
    if (reason === 'transferInProgress') this.respond(tag, { type: 'ClientResponse', request, status: 'transferring' });
    else if (leaderHint === null) this.respond(tag, { type: 'ClientResponse', request, status: 'refused' });
    else this.respond(tag, { type: 'ClientResponse', request, status: 'redirect', leaderHint });
  }

  /** Answers all waiting requests when the leader steps down. A later leader may still commit their entries. */
  private abandon(): void {
    if (this.service.answersFor === 'anyCommand') return;
    const status = this.service.openCommandsAre;
    for (const { tag } of this.requests) {
      this.respond(tag, { type: 'ClientResponse', request: tag.request, status });
    }
    if (this.requests.length > 0) this.requests = [];
  }

  private respond(tag: RequestTag, message: ClientResponse): void {
    const { parallelLeaderWrite } = this.context.config;
    // A committed entry is already on a majority of disks, so the response need not wait for this server's disk.
    const to = tag.client;
    this.effects.push(
      parallelLeaderWrite ? { type: 'Send', to, message, leaves: 'atOnce' } : { type: 'Send', to, message },
    );
  }

  /** Returns the steps that caused an event: the acknowledgements for a commit, or the votes for an election. */
  private findCauseSteps(note: Note): readonly number[] {
    const { raft, ackSteps, voteSteps } = this;
    if (note.type === 'RoleChanged' && note.to === 'leader' && raft.role === 'leader') {
      return raft.votesGranted.map((id) => voteSteps[id] ?? 0).filter((step) => step > 0);
    }

    if (note.type === 'RoleChanged' && note.edge === 'winsPreVotes') {
      const previous = this.before.raft;
      const granted = previous.role === 'pre-candidate' ? previous.preVotesGranted : [];
      return granted.map((id) => this.before.voteSteps[id] ?? 0).filter((step) => step > 0);
    }

    if (note.type !== 'CommitDecided' || note.decision.rule !== 'commitRule' || raft.role !== 'leader') return NO_STEPS;
    const { index } = note.decision.values;
    return membersOf(raft.configuration)
      .filter((id) => (raft.matchIndex[id] ?? 0) >= index)
      .map((id) => ackSteps[id] ?? 0)
      .filter((step) => step > 0);
  }
}
