import { formatFixedMs } from '#base/time.ts';
import { formatCommand, formatConfiguration, formatOperation } from '#engine/cluster/command-text.ts';
import { encodeMessage } from '#engine/cluster/encode.ts';
import { machineFromSnapshotData } from '#engine/cluster/machine.ts';
import { formatAddress, formatMessageRef } from '#engine/cluster/names.ts';
import type { ClusterEnvelope, ClusterHost, FinishedOperation, World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Durable, Server } from '#raft/server.ts';
import { formatAddressOrNull, machineContentsToJson, roleStateToJson } from '#scenario/json/state-json.ts';
import { getHostLabel, type Scenario } from '#scenario/types.ts';
import type { ClientCall } from '#story/commands/calls.ts';
import type { RequestOutcome } from '#story/commands/outcome.ts';
import { listFactPhrases } from '#texts/describe/story/requests.ts';
import { en as texts } from '#texts/en/index.ts';
import { protocolTexts } from '#texts/en/protocols/index.ts';
import { formatProcessFields } from '#texts/protocols/describe.ts';

/** Formats a message's fields, such as `term 1, prevLogIndex 0`. */
function messageFields(envelope: ClusterEnvelope): string {
  const { message } = envelope;
  const fields = Object.entries(message.type === 'Telling' ? message.values : encodeMessage(message)).filter(
    ([name, value]) => name !== 'type' && value !== undefined,
  );
  return fields
    .map(([name, value]) => `${name} ${typeof value === 'string' ? value : JSON.stringify(value)}`)
    .join(', ');
}

/**
 * Formats the output of `--state`: every server (with the Raft paper's names), every client and the in-flight messages.
 */
export function formatClusterState(
  scenario: Scenario,
  world: World,
  requests: readonly (ClientCall | RequestOutcome)[],
): string[] {
  const hosts = world.hosts.flatMap((host) => [
    ...serverLines(scenario, host),
    ...processLines(scenario, host),
    ...clientLines(host, requests),
  ]);
  const messages = messagesInFlight(world).map((envelope) => {
    const fate = envelope.doomed ? 'lost at' : 'arrives at';
    const when = envelope.held ? 'held' : `${fate} ${formatFixedMs(envelope.dueAtUs)} ms`;
    const { message } = envelope;
    const type = message.type === 'Telling' ? message.name : message.type;
    return `  ${formatMessageRef(envelope)} ${type} (${messageFields(envelope)}) ${when}`;
  });
  const title = messages.length === 0 ? 'no messages in flight' : 'messages in flight';
  return [...hosts, title, ...messages];
}

/** The most entries of a log that the outline shows. */
const MAX_OUTLINED_ENTRIES = 5;

/** Formats one line for each Raft server, with its role, its term and the end of its log. */
export function formatClusterOutline(scenario: Scenario, world: World): string[] {
  return world.hosts.flatMap((host) => {
    if (host.state.kind !== 'server') return [];
    const { raft } = host.state;
    const head = headLine(scenario, host, raft.role);
    return `${head}, term ${raft.currentTerm}, commitIndex ${raft.commitIndex}, log ${logText(raft, MAX_OUTLINED_ENTRIES)}`;
  });
}

function headLine(scenario: Scenario, { address, up, paused }: ClusterHost, role: string): string {
  const name = formatAddress(address);
  const label = getHostLabel(scenario, address);
  const statusIfUp = paused ? `${role} (paused)` : role;
  const status = up ? statusIfUp : 'down';
  return `${name}${label === name ? '' : ` "${label}"`} ${status}`;
}

/** Formats the state of a small protocol process, with the same labels as the page. */
function processLines(scenario: Scenario, host: ClusterHost): string[] {
  if (host.state.kind !== 'process') return [];
  const { leads, values } = host.state;
  const fields = formatProcessFields(values, { name: formatAddress, texts: { ...texts, protocolTexts } });
  return [
    headLine(scenario, host, leads ? 'coordinator' : 'up'),
    ...fields.map(([label, value]) => `  ${label}: ${value === '' ? '-' : value}`),
  ];
}

function serverLines(scenario: Scenario, host: ClusterHost): string[] {
  if (host.state.kind !== 'server') return [];
  const { raft, machine } = host.state;
  const contents = itemsText(machineContentsToJson(machine));
  return [
    headLine(scenario, host, raft.role),
    `  ${durableText(raft)}, commitIndex ${raft.commitIndex}, lastApplied ${raft.lastApplied}, leaderId ${formatAddressOrNull(raft.leaderId) ?? 'none'}`,
    ...roleLines(raft),
    `  log ${logText(raft)}`,
    `  kv ${contents}`,
    `  ${formatConfiguration(raft.configuration)}`,
    ...snapshotLines(raft),
    ...diskLines(raft, host),
  ];
}

function itemsText(contents: object): string {
  const items = Object.entries(contents).map(([key, value]) => `${key}=${value}`);
  return items.length === 0 ? '(empty)' : items.join(' ');
}

function snapshotLines({ snapshot }: Server): string[] {
  if (snapshot === null) return [];
  const { lastIndex, lastTerm, data } = snapshot;
  return [
    `  snapshot up to ${lastIndex}:${lastTerm}, kv ${itemsText(machineContentsToJson(machineFromSnapshotData(data)))}`,
  ];
}

/** Formats what each request of a client was told, and what has become of it in fact. */
function clientLines({ address }: ClusterHost, requests: readonly (ClientCall | RequestOutcome)[]): string[] {
  const own = requests.filter(({ client }) => client === address);
  const lines = own.map((call) => {
    const fact = 'fact' in call ? `; in fact ${listFactPhrases(call, { name: formatAddress, texts })[0]}` : '';
    return `  ${call.request}: ${formatOperation(call.operation)}, ${formatEnding(call.finished)}${fact}`;
  });
  return lines.length === 0 ? [] : [formatAddress(address), ...lines];
}

function formatEnding(finished: FinishedOperation | null): string {
  if (finished === null) return 'no reply yet';
  const { outcome, result, finishedAtUs } = finished;
  const value = result === null ? '' : ` ${JSON.stringify(result.ok ? result.value : result.error)}`;
  return `${outcome}${value} at ${formatFixedMs(finishedAtUs)} ms`;
}

function durableText({ currentTerm, votedFor }: Durable): string {
  return `currentTerm ${currentTerm}, votedFor ${formatAddressOrNull(votedFor) ?? 'none'}`;
}

/** Formats a log, or its last entries. `1:1 set x 3` is the entry at index 1 with term 1. */
function logText({ log }: Durable, maxEntries = Infinity): string {
  const entries = log
    .toArray()
    .map(({ term, command }, offset) => `${log.baseIndex + offset + 1}:${term} ${formatCommand(command)}`);
  if (entries.length === 0) return '(empty)';
  return (entries.length > maxEntries ? ['…', ...entries.slice(-maxEntries)] : entries).join(' | ');
}

function roleLines(server: Server): string[] {
  return Object.entries(roleStateToJson(server)).map(([name, value]) => {
    const values = Array.isArray(value) ? value : Object.entries(value ?? {}).map(([id, index]) => `${id}=${index}`);
    return `  ${name} ${values.join(' ') || 'none'}`;
  });
}

/** Prints the disk only if it differs from memory or has pending writes. */
function diskLines(raft: Server, { disk, writes }: ClusterHost): string[] {
  if (disk === null) return [];
  const same =
    disk.currentTerm === raft.currentTerm && disk.votedFor === raft.votedFor && logText(disk) === logText(raft);
  const pending = writes.length === 0 ? '' : `, ${writes.length} writes in progress`;
  return same && pending === '' ? [] : [`  disk ${durableText(disk)}, log ${logText(disk)}${pending}`];
}
