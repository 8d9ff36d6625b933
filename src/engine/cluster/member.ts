import { rememberStart } from '../../raft/extensions/contact.ts';
import type { Effect, Input } from '../../raft/inputs-and-effects.ts';
import type { Message } from '../../raft/messages.ts';
import type { Role, Server } from '../../raft/server.ts';
import { needsPersist } from '../../raft/step.ts';
import { createReadInput, findCachedResponse, isRequestFromClient, requestToCommand } from './client-requests.ts';
import { applyEdit, editAffectsMajority, type ServerEdit, validateEdit } from './edit.ts';
import { EMPTY_STATE_MACHINE, machineFromSnapshotData, machineToSnapshotData } from './machine.ts';
import { MemberTurn, NO_STEPS } from './member-turn.ts';
import { type ServerContext, STOP_ELECTION_TIMER, STOP_HEARTBEAT_TIMER, toTimerEffect } from './server-context.ts';
import {
  type ClusterEffect,
  type ClusterInput,
  type ClusterNote,
  ELECTION_TIMER,
  isClientOrder,
  isEditOrder,
  type ServerMember,
  type ServerOutcome,
} from './types.ts';

const NO_EFFECTS: readonly ClusterEffect[] = [];

/**
 * Wraps a Raft server with a state machine restored from its snapshot. Entries are reapplied as commitIndex advances.
 */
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
    return checkGivenMajority({ state, effects: [timer] }, input, context);
  }
  if (input.type === 'Told' && isEditOrder(input.order)) {
    const { edit } = input.order;
    const done = applyManualEdit(member, edit, input.localUs, context);
    return done.state !== member && editAffectsMajority(edit) ? checkGivenMajority(done, input, context) : done;
  }
  const cached = context.repeated.find(member, input);
  if (cached !== null) return cached;
  const raftInput = toRaftInput(input, context);
  if (context.behaviour.service.filtersCopies === 'whenProposed' && input.type === 'Received') {
    const answer = findCachedResponse(member, input.message);
    if (answer !== null) return { state: member, effects: [{ type: 'Send', to: input.from, message: answer }] };
  }
  return raftInput === null ? { state: member, effects: NO_EFFECTS } : stepRaft(member, raftInput, input, context);
}

/** Applies a user's edit to a server. Persistent values are written to disk, and a role change restarts the timers. */
function applyManualEdit(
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
      const done = { state: member, effects };
      if (outcome.readsClock === false) context.repeated.store(member, input, done);
      return done;
    }
  }
  const work = new MemberTurn(member, outcome.server, input, context);
  for (const effect of outcome.effects) work.handleEffect(effect);
  const done = work.finish();
  return work.snapshotIndex === 0 ? done : takeSnapshot(done, work.snapshotIndex, input, context);
}

/** Lets Raft act immediately on any majority in a state that was set by the scenario or by a user's edit. */
function checkGivenMajority(done: ServerOutcome, input: ClusterInput, context: ServerContext): ServerOutcome {
  if (done.state.raft.role === 'follower') return done;
  return mergeOutcomes(done, stepRaft(done.state, { type: 'StateGiven', localUs: input.localUs }, input, context));
}

/** Combines two consecutive outcomes, keeping a single Persist effect. */
function mergeOutcomes(first: ServerOutcome, { state, effects }: ServerOutcome): ServerOutcome {
  const persists = first.effects.some((effect) => effect.type === 'Persist');
  const rest = persists ? effects.filter((effect) => effect.type !== 'Persist') : effects;
  return { state, effects: [...first.effects, ...rest] };
}

/**
 * Fast path for steps that change no state and only send messages and set timers, such as heartbeats. Returns null if
 * there is any other effect.
 */
function toSendAndTimerEffects(effects: readonly Effect[], context: ServerContext): readonly ClusterEffect[] | null {
  const orders: ClusterEffect[] = [];
  for (const effect of effects) {
    const order = effect.type === 'Send' ? effect : toTimerEffect(effect, context);
    if (order === null) return null;
    orders.push(order);
  }
  return orders;
}

/** Hands Raft a snapshot of the state machine, which has applied the entries up to `index`. */
function takeSnapshot(done: ServerOutcome, index: number, input: ClusterInput, context: ServerContext): ServerOutcome {
  const data = machineToSnapshotData(done.state.machine);
  const raftInput: Input = { type: 'SnapshotTaken', index, data, localUs: input.localUs };
  const outcome = context.behaviour.step(done.state.raft, raftInput, context.config);
  const work = new MemberTurn(done.state, outcome.server, input, context);
  for (const effect of outcome.effects) work.handleEffect(effect);
  return mergeOutcomes(done, work.finish());
}

function toRaftInput(input: ClusterInput, { config }: ServerContext): Input | null {
  const { localUs } = input;
  switch (input.type) {
    case 'Received': {
      const { from, message } = input;
      if (message.type === 'ClientResponse') return null;
      // Lesson protocols never share a run with Raft, so every other message is a Raft message.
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
    case 'Told':
      return isClientOrder(input.order) || input.order.type === 'Act' || input.order.type === 'Edit'
        ? null
        : { type: 'OrderReceived', order: input.order, localUs };
    case 'Started':
      return null;
  }
}
