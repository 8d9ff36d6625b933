import type { EntryReference, Instruction, PlannedInstruction } from '#analysis/questions/instructions.ts';
import { runToCompletion } from '#base/job.ts';
import { findRaftState } from '#engine/cluster/hosts.ts';
import type { ClusterEnvelope, ClusterSpec } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import type { Server } from '#raft/server.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { findScriptLine, isScriptScaffolding } from '#timeline/source-map.ts';
import { type CompiledScript, compileDraft, type PlayedLine } from '../compile.ts';
import { parseLine } from '../parse.ts';
import { type LineEdit, replaceLine } from './edit-lines.ts';
import { formatLine } from './format-instructions.ts';
import { getMomentAfterLine } from './next-lines.ts';

/** Rewrites a line so that one of its recipients gets a line of its own, in which something else can happen. */

/** The exchange of one line that a message belongs to. */
export interface Exchange {
  readonly envelope: ClusterEnvelope;
  /** The leader or the candidate, before and after the line. */
  readonly before: Server;
  readonly after: Server;
  /** The recipient whose request or reply the message is. */
  readonly peer: ServerId;
  /** The others that get a request in the line, or would without a modifier. */
  readonly others: readonly ServerId[];
  /** Those of them that have voted for the sender after the line. */
  readonly voters: readonly ServerId[];
}

/** Returns what replaces an instruction, or null if it is not the one in question. */
export type Rewrite = (instruction: Instruction) => PlannedInstruction[] | null;

export function findPlayedLine({ scenario, lines }: CompiledScript, step: number): PlayedLine | null {
  const line = findScriptLine(scenarioToSpec(scenario), step);
  return lines.find((played) => played.line === line) ?? null;
}

export function findExchange(script: CompiledScript, played: PlayedLine, envelope: ClusterEnvelope): Exchange | null {
  const isReply = envelope.message.type.endsWith('Response');
  const [sender, peer] = isReply ? [envelope.to, envelope.from] : [envelope.from, envelope.to];
  const start = getMomentAfterLine(script, played.line - 1).world;
  const before = findRaftState(start, sender);
  const after = findRaftState(played.world, sender);
  const recipients = listRecipients(scenarioToSpec(script.scenario), sender, start.step, played.lastStep);
  if (before === null || after === null || !recipients.includes(peer)) return null;

  const others = recipients.filter((other) => other !== peer);
  const voters = others.filter((other) => findRaftState(played.world, other)?.votedFor === sender);
  return { envelope, before, after, peer, others, voters };
}

function listRecipients(spec: ClusterSpec, sender: ServerId, afterStep: number, lastStep: number): ServerId[] {
  const recipients = new Set<ServerId>();
  for (const [offset, { action }] of spec.actions.slice(afterStep, lastStep).entries()) {
    if (!('message' in action) || isScriptScaffolding(spec, afterStep + offset + 1)) continue;
    if (action.message.from === sender && !isClient(action.message.to)) recipients.add(action.message.to);
  }
  return [...recipients].sort((a, b) => a - b);
}

/** Returns the edit if Raft plays the new lines. Later lines may be refused because of them. */
export function replaceIfPlayed(script: CompiledScript, line: number, lines: readonly string[]): LineEdit | null {
  const edit = replaceLine(script.scenario.script?.text ?? '', line, lines);
  const played = runToCompletion(compileDraft(edit.text, script.scenario.code)).script?.lines ?? [];
  return played.some((other) => other.line === edit.lastLine && other.status === 'done') ? edit : null;
}

/** Returns the edit of the first rewrite that applies, and that Raft plays. */
export function rewriteLine(script: CompiledScript, played: PlayedLine, ...rewrites: Rewrite[]): LineEdit | null {
  const { clauses } = parseLine({ ...played, column: 1 }, script.writtenNames);
  const instructions = clauses.flatMap((clause) => clause.instructions);
  const name = (server: ServerId): string => script.writtenNames[server - 1] ?? 'the leader';

  for (const rewrite of rewrites) {
    const lines = rewriteInstructions(instructions, rewrite)?.map((instruction) => formatLine([instruction], name));
    const edit = lines === undefined ? null : replaceIfPlayed(script, played.line, lines);
    if (edit !== null) return edit;
  }
  return null;
}

/** Rewrites the one instruction that sends the message. Null unless there is exactly one, and the others can be written. */
function rewriteInstructions(instructions: readonly Instruction[], rewrite: Rewrite): PlannedInstruction[] | null {
  const rewritten = instructions.map(rewrite);
  if (rewritten.filter((result) => result !== null).length !== 1) return null;

  const result: PlannedInstruction[] = [];
  for (const [index, instruction] of instructions.entries()) {
    const replacement = rewritten[index] ?? null;
    if (replacement !== null) result.push(...replacement);
    else if (keepsMeaningWhenWritten(instruction)) result.push(instruction);
    else return null;
  }
  return result;
}

function keepsMeaningWhenWritten(instruction: Instruction): instruction is Instruction & PlannedInstruction {
  if (instruction.kind === 'elect' || instruction.kind === 'commit' || instruction.kind === 'replicate')
    return instruction.others.every((other) => other > 0);
  if (instruction.kind === 'restart') return !instruction.crashesFirst;
  return ['append', 'crash', 'heal', 'partition', 'isolate'].includes(instruction.kind);
}

type Transfer = Instruction<'replicate' | 'heartbeat' | 'sendSnapshot'>;

/**
 * Returns a rewrite that gives the transfer to the peer an instruction of its own, which `change` gets. The other
 * followers come first.
 */
export function splitTransfer(exchange: Exchange, change: (transfer: Transfer) => PlannedInstruction | null): Rewrite {
  const { after, others, peer } = exchange;
  const split: Rewrite = (instruction) => {
    if (instruction.kind === 'commit') {
      const { appends, entries } = expandCommit(instruction, exchange);
      const copies = split({ kind: 'replicate', server: after.id, entries, others: [], fate: null });
      return copies && [...appends, ...copies];
    }
    if (instruction.kind !== 'replicate' && instruction.kind !== 'heartbeat' && instruction.kind !== 'sendSnapshot')
      return null;

    const changed = change({ ...instruction, server: after.id, others: [peer] });
    if (changed === null) return null;
    return others.length === 0 ? [changed] : [{ ...instruction, server: after.id, others }, changed];
  };
  return split;
}

/** Returns what a commit has appended, and the entries that it has sent. */
function expandCommit(
  instruction: Instruction<'commit'>,
  { before, after }: Exchange,
): { appends: PlannedInstruction[]; entries: readonly EntryReference[] } {
  const appended: EntryReference[] = [];
  for (let index = before.log.lastIndex + 1; index <= after.log.lastIndex; index++) {
    const reference = referToEntry(after, index);
    if (reference.by === 'command') appended.push(reference);
  }
  if (appended.length > 0)
    return {
      appends: [{ kind: 'append', server: after.id, entries: appended, term: null }],
      entries: appended.slice(-1),
    };

  // An inherited entry is committed along with a later one, so the line may have sent more than it names.
  const hasCommitted = after.commitIndex > before.commitIndex;
  return { appends: [], entries: hasCommitted ? [referToEntry(after, after.commitIndex)] : instruction.entries };
}

export function referToEntry({ log }: Server, index: number): EntryReference {
  const command = log.entryAt(index)?.command;
  const isNamed = command?.kind === 'client' && ['set', 'run'].includes(command.operation.kind);
  return isNamed ? { by: 'command', operation: command.operation } : { by: 'index', index, term: null };
}

/**
 * Splits an election so that the peer comes first, with the instruction `changed`. Returns two rewrites: in the first
 * the candidate wins with the other voters, and in the second it only asks them.
 */
export function splitElection(exchange: Exchange, changed: PlannedInstruction): Rewrite[] {
  const { envelope, after, peer, others, voters } = exchange;
  const server = after.id;
  const isPreVote = envelope.message.type.startsWith('PreVote');

  const win: Rewrite = (instruction) => {
    if (instruction.kind !== 'elect' || !isQuorum(after.configuration, [server, ...voters])) return null;
    return [...startElection(exchange), changed, { ...instruction, server, others: voters, fate: null }];
  };

  const ask: Rewrite = (instruction) => {
    const isVote = 'startsElection' in instruction;
    if (isVote && !isPreVote) return instruction.server === peer ? [changed] : null;
    if (!isVote && !['elect', 'requestVotes', 'campaign'].includes(instruction.kind)) return null;

    const instructions: PlannedInstruction[] = [...startElection(exchange), changed];
    if (others.length > 0) instructions.push({ kind: 'requestVotes', server, others, isPreVote });
    return instructions;
  };
  return [win, ask];
}

/** Returns the instruction that starts the message's election, unless an earlier line has done that. */
function startElection({ envelope: { message }, before }: Exchange): PlannedInstruction[] {
  const campaign = { kind: 'campaign', server: before.id, term: null } as const;
  if (message.type.startsWith('PreVote'))
    return before.role === 'pre-candidate' ? [] : [{ ...campaign, stage: 'timeout' }];

  // A refusal has the voter's term.
  const hasOwnTerm =
    message.type === 'RequestVoteRequest' || (message.type === 'RequestVoteResponse' && message.voteGranted);
  const term = hasOwnTerm ? message.term : before.currentTerm;
  if (before.role === 'candidate' && term === before.currentTerm) return [];
  return [{ ...campaign, stage: 'candidate', term: term > before.currentTerm + 1 ? term : null }];
}
