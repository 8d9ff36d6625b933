import type {
  EntryReference,
  InstructionArguments,
  PlannedInstruction,
  ScriptEdit,
} from '#analysis/questions/instructions.ts';
import { getFate, type MessageFate } from '#analysis/questions/message-fates.ts';
import { formatCommand, formatCommandLabel } from '#engine/cluster/command-text.ts';
import { LEADER_PLACEHOLDER } from '#engine/simulation/types.ts';
import type { Command } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';

/** Writes instructions as the text that the parser reads as the same instructions. */

const CHANGES: Record<InstructionArguments['changeMembers']['change'], (other: string) => string> = {
  addServer: (other) => `adds ${other}`,
  removeServer: (other) => `removes ${other}`,
  addLearner: (other) => `adds ${other} as a learner`,
  promote: (other) => `promotes ${other}`,
};

const FATES: Record<MessageFate, string> = {
  delayed: 'delayed',
  lost: 'lost',
  replyDelayed: 'reply delayed',
  duplicated: 'duplicated',
  replyLost: 'reply lost',
  replyDuplicated: 'reply duplicated',
  clientDelayed: "client's reply delayed",
  clientLost: "client's reply lost",
  clientDuplicated: "client's reply duplicated",
};

/** Instructions of one server in a row share their subject: "A crashes and restarts". */
export function formatLine(instructions: readonly PlannedInstruction[], name: (server: ServerId) => string): string {
  const clauses: string[] = [];
  let subject: ServerId | null = null;

  for (const instruction of instructions) {
    const server =
      'server' in instruction && instruction.kind !== 'set' && instruction.kind !== 'retry' ? instruction.server : null;
    const predicate = formatPredicate(instruction, name) + formatFate(getFate(instruction));
    clauses.push(server === null || server === subject ? predicate : `${name(server)} ${predicate}`);
    subject = server;
  }
  return clauses.join(' and ');
}

function formatPredicate(instruction: PlannedInstruction, name: (server: ServerId) => string): string {
  const list = (servers: readonly ServerId[], separator = ', '): string =>
    servers.map((server) => name(server)).join(separator);
  const phrase = (preposition: string, servers: readonly ServerId[]): string =>
    servers.length === 0 ? '' : ` ${preposition} ${list(servers)}`;

  switch (instruction.kind) {
    case 'elect':
      return `becomes leader${formatTerm(instruction.term)}${phrase('with', instruction.others)}`;
    case 'campaign':
      return instruction.stage === 'timeout' ? 'times out' : `becomes candidate${formatTerm(instruction.term)}`;
    case 'requestVotes':
      return `requests ${instruction.isPreVote === true ? 'pre-votes' : 'votes'}${phrase('from', instruction.others)}`;
    case 'vote':
      return `votes for ${name(instruction.other)}`;
    case 'refuse':
      return `refuses ${name(instruction.other)}`;
    case 'stepDown':
      return 'steps down';
    case 'append':
      return `appends${formatEntries(instruction.entries)}`;
    case 'replicate':
      return `replicates${formatEntries(instruction.entries)}${phrase('to', instruction.others)}`;
    case 'sendSnapshot':
      return `sends its snapshot${phrase('to', instruction.others)}`;
    case 'heartbeat':
      return `sends a heartbeat${phrase('to', instruction.others)}`;
    case 'arrive': {
      const noun = instruction.direction === 'reply' ? 'reply' : 'message';
      return `the delayed ${noun}${phrase('from', toList(instruction.from))} arrives${phrase('at', toList(instruction.to))}`;
    }
    case 'snapshot':
      return 'takes a snapshot';
    case 'read':
      return `reads ${instruction.key}`;
    case 'partition':
      return `partition ${instruction.groups.map((group) => list(group, ' ')).join(' | ')}`;
    case 'isolate':
      return `${list(instruction.servers)} ${formatIsolation(instruction)}${phrase('from', instruction.others)}`;
    case 'cutOneWay':
      return `${list(instruction.servers)} cannot reach ${list(instruction.others)}`;
    case 'setMembers':
      return `changes the members to ${list(instruction.others, ' ')}`;
    case 'commit':
      return `commits${formatEntries(instruction.entries)}${phrase('with', instruction.others)}`;
    case 'timeOutClient':
      return 'the client times out';
    case 'retry':
      return `the client retries${instruction.server === LEADER_PLACEHOLDER ? '' : ` at ${name(instruction.server)}`}`;
    case 'heal':
      return 'heal';
    case 'restartOrHeal':
      return `${list(instruction.servers)} ${instruction.servers.length > 1 ? 'come' : 'comes'} back`;
    case 'crash':
      return 'crashes';
    case 'restart':
      return 'restarts';
    case 'settle':
      return 'time passes';
    case 'pause':
      return 'pauses';
    case 'resume':
      return 'resumes';
    case 'loseDisk':
      return 'loses its disk';
    case 'handOver':
      return `hands over to ${name(instruction.other)}`;
    case 'changeMembers':
      return CHANGES[instruction.change](name(instruction.other));
    case 'voteAnyway':
      return `votes for ${name(instruction.other)} anyway`;
    case 'refuseAnyway':
      return `refuses ${name(instruction.other)} anyway`;
    case 'replicateAnyway':
      return `${formatPredicate({ ...instruction, kind: 'replicate' }, name)} anyway`;
    case 'commitAnyway':
      return `${formatPredicate({ ...instruction, kind: 'commit', appends: 'unknown' }, name)} anyway`;
    case 'timeOutAnyway':
      return 'times out anyway';
    case 'installAnyway':
      return `installs the snapshot${phrase('from', instruction.others)} anyway`;
    case 'set':
      return `set ${name(instruction.server)}.${formatEdit(instruction.edit, name)}`;
  }
}

function formatEdit(edit: ScriptEdit, name: (server: ServerId) => string): string {
  switch (edit.field) {
    case 'votedFor':
    case 'leaderId':
      return `${edit.field} = ${edit.value === null ? 'none' : name(edit.value)}`;
    case 'votes':
      return `votes = ${edit.value.map((voter) => name(voter)).join(', ') || 'none'}`;
    case 'nextIndex':
    case 'matchIndex':
      return `${edit.field}[${name(edit.of)}] = ${edit.value}`;
    case 'contents':
      return `machine["${edit.key}"] = ${edit.value === null ? 'none' : JSON.stringify(edit.value)}`;
    case 'log':
      if (edit.value === null) return `log[${edit.index}] = none`;
      return formatEdit({ field: 'entry', index: edit.index, ...edit.value }, name);
    case 'entry': {
      if (edit.command === null) return `log[${edit.index}].term = ${edit.term}`;
      const term = edit.term === null ? '' : ` of term ${edit.term}`;
      return `log[${edit.index}] = ${formatEntryCommand(edit.command)}${term}`;
    }
    default:
      return `${edit.field} = ${edit.value}`;
  }
}

function formatEntryCommand(command: Command): string {
  const isWrite = command.kind === 'client' && command.operation.kind === 'set';
  return isWrite || command.kind === 'noop' ? formatCommandLabel(command) : `"${formatCommand(command)}"`;
}

function toList(server: ServerId | null): ServerId[] {
  return server === null ? [] : [server];
}

export function formatTerm(term: number | null): string {
  return term === null ? '' : ` in term ${term}`;
}

export function formatFate(fate: MessageFate | null): string {
  return fate === null ? '' : `, ${FATES[fate]}`;
}

function formatIsolation({ servers, others }: InstructionArguments['isolate']): string {
  return `${servers.length > 1 ? 'are' : 'is'} ${others.length === 0 ? 'isolated' : 'cut off'}`;
}

function formatEntries(entries: readonly EntryReference[]): string {
  return entries.length === 0 ? '' : ` ${entries.map(formatEntryReference).join(', ')}`;
}

export function formatEntryReference(entry: EntryReference): string {
  switch (entry.by) {
    case 'command':
      return formatCommandLabel({ kind: 'client', operation: entry.operation });
    case 'index':
      return entry.term === null ? `entry ${entry.index}` : `entry ${entry.index} of term ${entry.term}`;
    case 'noop':
      return entry.isOwn ? 'a no-op' : 'the no-op';
    case 'lastMention':
      return 'it';
    case 'new':
      return 'an entry';
    case 'configuration':
      return 'the change';
  }
}
