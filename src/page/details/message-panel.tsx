import { formatMs } from '../../base/time.ts';
import { formatCommand, formatOperation } from '../../engine/cluster/command-text.ts';
import { listChunkKeyValues } from '../../engine/cluster/machine.ts';
import { MESSAGE_FIELDS } from '../../engine/cluster/message-fields.ts';
import type { ClusterEnvelope, WireMessage, World } from '../../engine/cluster/types.ts';
import type { Address, MessageRef } from '../../engine/simulation/types.ts';
import { formatMessageName } from '../../engine/simulation/world.ts';
import type { SnapshotPart } from '../../raft/extensions/state.ts';
import { type EntryRange, entriesOf } from '../../raft/log.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { findMessageInFlight } from '../menus/commands.ts';
import { findLink } from '../menus/topology.ts';
import { useWorldAtCursor } from '../state/hooks.ts';
import { useHostNamer, useText } from '../state/text.ts';
import { InspectorHeader, NameValueSection } from './inspector-components.tsx';

type Field = readonly [name: string, value: string];

/** Details panel for a message: its RPC fields and its delivery status. */
export function MessagePanel({ messageRef }: { readonly messageRef: MessageRef }) {
  const text = useText();
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const { inspector } = text;
  const envelope = findMessageInFlight(world, messageRef);
  if (envelope === null) {
    return (
      <>
        <InspectorHeader title={formatMessageName(messageRef, name)} />
        <p className="insp-why">{inspector.outdated}</p>
      </>
    );
  }
  const { message, from, to } = envelope;
  return (
    <>
      <InspectorHeader
        title={text.menus.message(text.nounOf(message), name(from), name(to)).replace(/^the /, '')}
        about={formatMessageName(envelope, name)}
      />
      <NameValueSection title={message.type} rows={listMessageFields(message, text, name)} />
      <NameValueSection title={inspector.progress} rows={listDeliveryFields(envelope, world, text)} />
    </>
  );
}

function listDeliveryFields(envelope: ClusterEnvelope, world: World, { inspector }: Messages): readonly Field[] {
  const waiting = world.hosts.some((host) => host.inbox.some((item) => item === envelope));
  const { fates } = inspector;
  const working = envelope.sentAtUs > world.nowUs;
  const moving = working ? fates.working : envelope.doomed ? fates.doomed : fates.moving;
  const fate = waiting ? fates.waiting : envelope.held ? fates.held : moving;
  const ms = (us: number): string => `${formatMs(us)} ms`;
  return [
    [inspector.fate, fate],
    [inspector.sent, `${ms(envelope.sentAtUs)}, #${envelope.sentStep}`],
    ...(envelope.held || waiting ? [] : [[inspector.arrives, ms(envelope.arriveAtUs)] as const]),
    [inspector.latency, ms(envelope.roadUs)],
    ...(envelope.copy === 0 ? [] : [['copy', inspector.copy(envelope.copy)] as const]),
  ];
}

interface FieldValues {
  readonly [field: string]: string | number | boolean | null | undefined;
}

const ADDRESS_FIELDS: readonly string[] = ['candidateId', 'leaderId', 'leaderHint'];

function listMessageFields(message: WireMessage, text: Messages, name: HostNamer): readonly Field[] {
  if (message.type === 'Telling') return text.fieldsOf(message.values, name);
  const { none, yes, no } = text.common;
  const values: FieldValues = {
    ...(message as object),
    ...formatCompositeFields(message, text, name),
  };
  return MESSAGE_FIELDS[message.type].flatMap((field): readonly Field[] => {
    const value = values[field];
    if (value === undefined) return [];
    if (value === null) return [[field, none]];
    if (typeof value === 'boolean') return [[field, value ? yes : no]];
    return [[field, ADDRESS_FIELDS.includes(field) ? name(Number(value)) : String(value)]];
  });
}

/** Formats the fields that cannot be displayed as a single primitive value. */
function formatCompositeFields(message: WireMessage, text: Messages, name: HostNamer): FieldValues {
  switch (message.type) {
    case 'RequestVoteRequest':
      return { byTransfer: message.byTransfer || undefined };
    case 'AppendEntriesRequest':
      return { 'entries[]': formatEntries(message.entries, text) };
    case 'AppendEntriesResponse':
      return { 'conflict term': message.conflict?.term, 'conflict index': message.conflict?.index };
    case 'ReadIndexRequest':
      return { read: `${name(message.read.client)} ${message.read.request}` };
    case 'InstallSnapshotRequest': {
      const { lastConfig, data } = message;
      return { lastConfig: lastConfig?.voters.map(name).join(' ') ?? null, 'data[]': formatSnapshotItems(data, text) };
    }
    case 'ClientRequest':
      return { operation: formatOperation(message.operation) };
    case 'ClientResponse':
      return message.status === 'ok' ? { result: text.resultOf(message.result) } : {};
    default:
      return {};
  }
}

function formatSnapshotItems(part: SnapshotPart, { common }: Messages): string {
  if (part.count === 0) return common.none;
  return listChunkKeyValues(part)
    .map(([key, value]) => `${key} = ${value}`)
    .join('\n');
}

function formatEntries(range: EntryRange, { common }: Messages): string {
  if (range.count === 0) return common.none;
  return entriesOf(range)
    .map(({ term, command }, offset) => `${range.first + offset}: ${formatCommand(command)} (${term})`)
    .join('\n');
}

/** Details panel for both directions of a network link. */
export function LinkPanel({ from, to }: { readonly from: Address; readonly to: Address }) {
  const { inspector } = useText();
  const name = useHostNamer();
  return (
    <>
      <InspectorHeader title={inspector.link(name(from), name(to))} />
      <Direction from={from} to={to} />
      <Direction from={to} to={from} />
    </>
  );
}

function Direction({ from, to }: { readonly from: Address; readonly to: Address }) {
  const { inspector, dialogs } = useText();
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const link = findLink(world, from, to);
  if (link === null) return null;
  const range =
    link.lowUs === link.highUs ? formatMs(link.lowUs) : `${formatMs(link.lowUs)} – ${formatMs(link.highUs)}`;
  return (
    <NameValueSection
      title={dialogs.link.direction(name(from), name(to))}
      end={link.cut ? inspector.cut : inspector.open}
      rows={[
        [inspector.latency, `${range} ms`],
        [inspector.loss, `${link.lossPpm / 10_000} %`],
        [inspector.duplicates, `${link.duplicatePpm / 10_000} %`],
      ]}
    />
  );
}
