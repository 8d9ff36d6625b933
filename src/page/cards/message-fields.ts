import type { HiddenValues } from '#analysis/questions/hidden-values.ts';
import { formatCommand, formatOperation } from '#engine/cluster/command-text.ts';
import { listChunkKeyValues } from '#engine/cluster/machine.ts';
import { MESSAGE_FIELDS } from '#engine/cluster/message-fields.ts';
import type { WireMessage } from '#engine/cluster/types.ts';
import type { SnapshotPart } from '#raft/extensions/state.ts';
import { type EntryRange, entriesOf } from '#raft/log.ts';
import { formatCommandResult } from '#texts/describe/events/message.ts';
import { getProtocolFormatters } from '#texts/protocols/formatters.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';

export type Field = readonly [name: string, value: string];

interface FieldValues {
  readonly [field: string]: string | number | boolean | null | undefined;
}

const ADDRESS_FIELDS: readonly string[] = ['candidateId', 'leaderId', 'leaderHint'];

/** Returns whether a field tells what is committed. Of a reply to a client, everything but the request's number does. */
function revealsCommitment({ type }: WireMessage, field: string): boolean {
  return type === 'ClientResponse' ? field !== 'request' : field === 'leaderCommit' || field === 'readIndex';
}

/** Lists a message's fields under their names in Figure 2 of the paper. Those that answer an open question are masked. */
export function listMessageFields(
  message: WireMessage,
  texts: Texts,
  name: HostNamer,
  hidden: HiddenValues,
): readonly Field[] {
  if (message.type === 'Telling') return getProtocolFormatters().formatProcessFields(message.values, { name, texts });

  const { none, yes, no } = texts.common;
  const values: FieldValues = {
    ...(message as object),
    ...formatCompositeFields(message, texts, name),
  };

  const format = (field: string, value: FieldValues[string]): string => {
    if (value === null) return none;
    if (typeof value === 'boolean') return value ? yes : no;
    return ADDRESS_FIELDS.includes(field) ? name(Number(value)) : String(value);
  };

  const fields: Field[] = [];
  for (const field of MESSAGE_FIELDS[message.type]) {
    const value = values[field];
    if (value === undefined) continue;

    const isHidden = hidden.commitment && revealsCommitment(message, field);
    // The other fields of a reply depend on its status, so even their names would give it away.
    if (isHidden && message.type === 'ClientResponse' && field !== 'status') continue;
    fields.push([field, isHidden ? '?' : format(field, value)]);
  }
  return fields;
}

/** Formats the fields that cannot be displayed as a single primitive value. */
function formatCompositeFields(message: WireMessage, texts: Texts, name: HostNamer): FieldValues {
  switch (message.type) {
    case 'RequestVoteRequest':
      return { byTransfer: message.byTransfer || undefined };
    case 'AppendEntriesRequest':
      return { 'entries[]': formatEntries(message.entries, message.prevLogIndex + 1, texts) };
    case 'AppendEntriesResponse':
      return { 'conflict term': message.conflict?.term, 'conflict index': message.conflict?.index };
    case 'ReadIndexRequest':
      return { read: `${name(message.read.client)} ${message.read.request}` };
    case 'InstallSnapshotRequest': {
      const { lastConfig, data } = message;
      return { lastConfig: lastConfig?.voters.map(name).join(' ') ?? null, 'data[]': formatSnapshotItems(data, texts) };
    }
    case 'ClientRequest':
      return { operation: formatOperation(message.operation) };
    case 'ClientResponse':
      if (message.status !== 'ok') return {};
      // `term` is that of the command's entry, and a read that bypasses the log has none.
      return { result: formatCommandResult(message.result, texts), term: message.term || undefined };
    default:
      return {};
  }
}

function formatSnapshotItems(part: SnapshotPart, { common }: Texts): string {
  if (part.count === 0) return common.none;
  return listChunkKeyValues(part)
    .map(([key, value]) => `${key} = ${value}`)
    .join('\n');
}

/** `range.first` need not be the index: a message written in a scenario keeps its entries in a log of their own. */
function formatEntries(range: EntryRange, firstIndex: number, { common, cluster }: Texts): string {
  if (range.count === 0) return common.none;
  return entriesOf(range)
    .map(({ term, command }, offset) => `${firstIndex + offset}: ${formatCommand(command)} (${cluster.term(term)})`)
    .join('\n');
}
