import { getRaftState } from '../../../engine/cluster/hosts.ts';
import type { ClusterEnvelope, ClusterSpec, World } from '../../../engine/cluster/types.ts';
import { isSameMessage } from '../../../engine/simulation/choice.ts';
import { isClient } from '../../../engine/simulation/types.ts';
import { isQuorum, type ServerId } from '../../../raft/configuration.ts';
import type { Server } from '../../../raft/server.ts';
import type { EntryReference, Instruction, PlannedInstruction } from '../../driver/instructions.ts';
import type { MessageFate } from '../../driver/message-fates.ts';
import { scenarioToSpec } from '../../scenario/spec.ts';
import { findScriptLine, isScaffoldingStep } from '../../timeline/source-map.ts';
import type { CompiledScript } from '../compile.ts';
import { parseLine } from '../parse.ts';
import { type LineEdit, replaceLine } from './edit-lines.ts';
import { formatLine } from './format-instructions.ts';
import { getMomentAfterLine } from './next-lines.ts';

/** Rewrites the line that sends a message, so that the message is lost or delayed. */

/** The exchange of one line that a message belongs to. */
interface Exchange {
  /** The leader or the candidate, before and after the line. */
  readonly before: Server;
  readonly after: Server;
  /** Those that get a request in the line, or would without a modifier. */
  readonly recipients: readonly ServerId[];
  /** The recipients that have voted for the sender after the line. */
  readonly voters: readonly ServerId[];
  /** The recipient whose request or reply is affected. */
  readonly peer: ServerId;
  readonly fate: MessageFate;
}

const REPLY_FATES = { lost: 'replyLost', delayed: 'replyDelayed' } as const;
const TRANSFER_MESSAGE = /^(?:AppendEntries|InstallSnapshot)/;
const VOTE_MESSAGE = /^(?:RequestVote|PreVote)/;

/** Returns null if no line can say what becomes of this message. */
export function writeMessageFate(
  script: CompiledScript,
  envelope: ClusterEnvelope,
  fate: 'lost' | 'delayed',
): LineEdit | null {
  const { type } = envelope.message;
  const isVote = VOTE_MESSAGE.test(type);
  if (!isVote && !TRANSFER_MESSAGE.test(type)) return null;

  // A vote request may wait for a later line.
  const spec = scenarioToSpec(script.scenario);
  const line = findScriptLine(spec, isVote ? findArrivalInstruction(spec, envelope) : envelope.sentStep);
  const played = script.lines.find((other) => other.line === line);
  if (played === undefined) return null;

  const isReply = type.endsWith('Response');
  const [sender, peer] = isReply ? [envelope.to, envelope.from] : [envelope.from, envelope.to];
  const start = getMomentAfterLine(script, played.line - 1).world;
  const before = findServer(start, sender);
  const after = findServer(played.world, sender);
  const recipients = listRecipients(spec, sender, start.step, played.lastStep);
  if (before === null || after === null || !recipients.includes(peer)) return null;

  const { clauses } = parseLine({ ...played, column: 1 }, script.writtenNames);
  const instructions = clauses.flatMap((clause) => clause.instructions);
  const voters = recipients.filter((other) => findServer(played.world, other)?.votedFor === sender);
  const exchange = { before, after, recipients, voters, peer, fate: isReply ? REPLY_FATES[fate] : fate };
  const rewritten = rewriteInstructions(instructions, (instruction) =>
    (isVote ? withoutVoter : withFate)(instruction, exchange),
  );
  if (rewritten === null) return null;

  const name = (server: ServerId): string => script.writtenNames[server - 1] ?? 'the leader';
  const lines = rewritten.map((instruction) => formatLine([instruction], name));
  const text = spec.script?.text ?? '';
  return replaceLine(text, played.line, lines.length > 0 ? lines : [`# ${played.text}`]);
}

function findServer({ hosts }: World, server: ServerId): Server | null {
  const host = hosts.find(({ address }) => address === server);
  return host === undefined ? null : getRaftState(host);
}

/** Zero if the script never delivers the message. */
function findArrivalInstruction({ actions }: ClusterSpec, envelope: ClusterEnvelope): number {
  return actions.findIndex(({ action }) => action.do === 'takeMessage' && isSameMessage(envelope, action.message)) + 1;
}

function listRecipients(spec: ClusterSpec, sender: ServerId, afterStep: number, lastStep: number): ServerId[] {
  const recipients = new Set<ServerId>();
  for (const [offset, { action }] of spec.actions.slice(afterStep, lastStep).entries()) {
    if (!('message' in action) || isScaffoldingStep(spec, afterStep + offset + 1)) continue;
    if (action.message.from === sender && !isClient(action.message.to)) recipients.add(action.message.to);
  }
  return [...recipients].sort((a, b) => a - b);
}

/** Rewrites the one instruction that sends the message. Null unless there is exactly one, and the others can be written. */
function rewriteInstructions(
  instructions: readonly Instruction[],
  rewrite: (instruction: Instruction) => PlannedInstruction[] | null,
): PlannedInstruction[] | null {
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

/** Gives the peer an instruction of its own, with the fate. */
function withFate(instruction: Instruction, exchange: Exchange): PlannedInstruction[] | null {
  const { after, recipients, peer, fate } = exchange;
  if (instruction.kind === 'commit') return splitCommit(instruction, exchange);
  if (instruction.kind !== 'replicate' && instruction.kind !== 'heartbeat' && instruction.kind !== 'sendSnapshot')
    return null;

  const others = recipients.filter((other) => other !== peer);
  const affected = { ...instruction, server: after.id, others: [peer], fate };
  return others.length === 0 ? [affected] : [{ ...instruction, server: after.id, others }, affected];
}

function splitCommit(instruction: Instruction<'commit'>, exchange: Exchange): PlannedInstruction[] {
  const { before, after } = exchange;
  const server = after.id;

  const appended: EntryReference[] = [];
  for (let index = before.log.lastIndex + 1; index <= after.log.lastIndex; index++) {
    const reference = referToEntry(after, index);
    if (reference.by === 'command') appended.push(reference);
  }

  // An inherited entry is committed along with a later one, so the line may have sent more than it names.
  const hasCommitted = after.commitIndex > before.commitIndex;
  const sent = hasCommitted ? [referToEntry(after, after.commitIndex)] : instruction.entries;
  const entries = appended.length > 0 ? appended.slice(-1) : sent;
  const copies = withFate({ kind: 'replicate', server, entries, others: [], fate: null }, exchange) ?? [];
  return appended.length === 0 ? copies : [{ kind: 'append', server, entries: appended, term: null }, ...copies];
}

function referToEntry({ log }: Server, index: number): EntryReference {
  const command = log.entryAt(index)?.command;
  const isNamed = command?.kind === 'client' && ['set', 'run'].includes(command.operation.kind);
  return isNamed ? { by: 'command', operation: command.operation } : { by: 'index', index, term: null };
}

/** The lines of an election have no modifiers. They name the voters whose votes arrive. */
function withoutVoter(
  instruction: Instruction,
  { after, recipients, voters, peer }: Exchange,
): PlannedInstruction[] | null {
  if (instruction.kind === 'vote' || instruction.kind === 'refuse') return instruction.server === peer ? [] : null;
  if (instruction.kind !== 'elect' && instruction.kind !== 'requestVotes') return null;

  const server = after.id;
  const others = recipients.filter((other) => other !== peer);
  const requests: PlannedInstruction[] = others.length === 0 ? [] : [{ kind: 'requestVotes', server, others }];
  if (instruction.kind === 'requestVotes') return requests;

  const remaining = voters.filter((other) => other !== peer);
  if (isQuorum(after.configuration, [server, ...remaining])) return [{ ...instruction, server, others: remaining }];
  return [{ kind: 'campaign', server, term: instruction.term, stage: 'candidate' }, ...requests];
}
