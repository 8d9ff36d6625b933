import type { Json } from '#base/canonical.ts';
import { editAffectsMajority, type ServerEdit } from '#engine/cluster/edit.ts';
import { applyManualEdit, stepServer, withRaftState } from '#engine/cluster/member.ts';
import {
  type ClusterEffect,
  ELECTION_TIMER,
  isEditOrder,
  type ServerDisk,
  type ServerMember,
  type ServerOutcome,
  type ServerTask,
} from '#engine/cluster/types.ts';
import { extractDurableState } from '#raft/server.ts';
import type { PathRecorder } from '../language/interpreter.ts';
import { CodeError } from '../language/problems.ts';
import type { Listing } from '../listing.ts';
import { findDisagreement } from './agreement.ts';
import { findDiskChange, getLatestDisk } from './disk.ts';
import { toHandlerCall } from './messages.ts';
import { projectRequests, projectServer } from './projection.ts';
import { ServerEnvironment } from './server-environment.ts';
import type { Memory, ServerTurn } from './server-turn.ts';
import { encodeVariables } from './variables.ts';

/** Handles one input by a program. The program alone decides; Raft's own step only lends its trace events. */
export function stepProgram(listing: Listing, task: ServerTask, recorder?: PathRecorder): ServerOutcome {
  const { before, input, context } = task;
  if (input.type === 'OrderReceived' && isEditOrder(input.order)) return applyEdit(listing, task, input.order.edit);

  const call = toHandlerCall(task);
  if (call === null) return { state: before, effects: [] };

  const server = new ServerEnvironment(listing, task);
  return crashOnError(server, () => {
    server.handle(call, recorder);
    const { state, effects, disk } = finishTurn(server);
    if (!context.config.explain) return { state, effects };

    const raft = stepServer(before, input, context);
    const endsAsRaft = findDisagreement(server, disk, raft) === null;
    return { state, effects: endsAsRaft ? borrowNotes(effects, raft.effects) : [...server.notes, ...effects] };
  });
}

/** An input that fails has no effect but the crash: its messages are not sent, and its write does not start. */
function crashOnError(turn: ServerTurn, run: () => ServerOutcome): ServerOutcome {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof CodeError)) throw error;

    const { line, message, kind, values } = error.toProblem(turn.line?.origin?.firstRow ?? 1);
    const note = {
      type: 'CodeFailed',
      line,
      source: turn.line?.code ?? '',
      failure: { kind, values, message },
    } as const;
    return { state: turn.task.before, effects: [{ type: 'Note', note, causes: [] }, { type: 'Crash' }] };
  }
}

/** Sets a value by hand, as the engine does, and lets the program act on a majority that this completes. */
function applyEdit(listing: Listing, task: ServerTask, edit: ServerEdit): ServerOutcome {
  const edited = applyManualEdit(task.before, edit, task.input.localUs, task.context);
  if (edited.state === task.before) return edited;

  const server = new ServerEnvironment(listing, { ...task, before: edited.state });
  return crashOnError(server, () => {
    if (editAffectsMajority(edit)) server.actOnMajority();
    server.offerSnapshot();
    const { state, effects, disk } = finishTurn(server);

    const editEffects: ClusterEffect[] = edited.effects.filter(({ type }) => type !== 'Persist');
    if (disk === null && editEffects.length < edited.effects.length)
      editEffects.unshift({
        type: 'Persist',
        disk: { ...getLatestDisk(task), ...extractDurableState(edited.state.raft) },
      });
    return { state, effects: [...editEffects, ...server.notes, ...effects] };
  });
}

function finishTurn(turn: ServerTurn): ServerOutcome & { readonly disk: ServerDisk | null } {
  const { task, memory } = turn;
  const member = projectMember(turn);
  const disk = findDiskChange(turn, getLatestDisk(task));

  const effects: ClusterEffect[] = [];
  const writesFirst = disk !== null && !turn.writesLast;
  if (writesFirst) effects.push({ type: 'Persist', disk });
  if (turn.drawnUs.length > 0)
    effects.push({ type: 'ConsumeDelays', timer: ELECTION_TIMER, count: turn.drawnUs.length });
  for (const timer of turn.timers) effects.push(timer);

  // Until the program holds its messages again, they wait only for the write at which it last did so.
  let ignoredWrites = Math.min(memory?.ignoredWrites ?? 0, task.host.writes.length) + (writesFirst ? 1 : 0);
  for (const { to, message, isHeld } of turn.sent) {
    if (isHeld || ignoredWrites === 0) effects.push({ type: 'Send', to, message });
    else effects.push({ type: 'Send', to, message, leaves: { ignoredWrites } });
  }

  if (disk !== null && turn.writesLast) {
    effects.push({ type: 'Persist', disk });
    ignoredWrites++;
  }

  const state = withMemory(member, turn, turn.holdsMessages ? 0 : ignoredWrites, disk !== null);
  return { state, effects, disk };
}

function projectMember(turn: ServerTurn): ServerMember {
  const { before, input, context } = turn.task;
  const member = withRaftState(before, projectServer(turn), input, context);
  const requests = projectRequests(turn);
  const machine = turn.finishMachine();
  return requests === before.requests && machine === before.machine ? member : { ...member, requests, machine };
}

/** Returns the server's previous state itself if nothing has changed. */
function withMemory(member: ServerMember, turn: ServerTurn, ignoredWrites: number, hasWritten: boolean): ServerMember {
  const { variables, firstValues, memory, earlierUsage, task } = turn;
  const isSameMemory = memory?.variables === variables && memory.ignoredWrites === ignoredWrites;
  if (member === task.before && isSameMemory && !hasWritten) return member;

  const messages = earlierUsage.messages + turn.sent.length;
  const usage = hasWritten
    ? { step: task.input.step, steps: turn.budget.steps, messages, writes: earlierUsage.writes + 1 }
    : null;

  const ledAtStep = turn.hasLed ? task.input.step : memory?.ledAtStep;

  const { kind, raft, machine, requests, ackSteps, voteSteps } = member;
  const program: Memory = { variables, firstValues, raft, ignoredWrites, usage, ledAtStep, encode: encodeMemory };
  return { kind, raft, machine, requests, ackSteps, voteSteps, program };
}

function encodeMemory(this: Memory): Json {
  return { variables: encodeVariables(this.variables), ignoredWrites: this.ignoredWrites };
}

/**
 * Inserts Raft's trace events among the program's effects, so that each message and timer follows the decision that
 * caused it. The write keeps its place, and the messages and each timer's orders keep their order, so the run cannot change.
 */
function borrowNotes(own: readonly ClusterEffect[], raft: readonly ClusterEffect[]): ClusterEffect[] {
  const writesFirst = own.length > 1 && own[0]?.type === 'Persist';
  const isLeading = ({ type }: ClusterEffect): boolean =>
    (type === 'Persist' && writesFirst) || type === 'ConsumeDelays';
  const getChannel = (effect: ClusterEffect): string | number => ('timer' in effect ? effect.timer : effect.type);
  const merged = own.filter(isLeading);
  const pending = own.filter((effect) => !isLeading(effect));

  for (const effect of raft) {
    if (effect.type === 'Note') {
      merged.push(effect);
      continue;
    }
    const position = pending.findIndex((other) => getChannel(other) === getChannel(effect));
    const wouldWriteEarly = effect.type === 'Persist' && position > 0;
    if (position >= 0 && !wouldWriteEarly) merged.push(...pending.splice(position, 1));
  }
  return [...merged, ...pending];
}
