import { formatCommandLabel, formatConfigurationLabel, formatOperation } from '#engine/cluster/command-text.ts';
import { encodeMessage } from '#engine/cluster/encode.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { ClientMember, ClusterEnvelope, ClusterHost, ServerMember, World } from '#engine/cluster/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import type { Log } from '#raft/log.ts';
import type { RunEvent, SceneRun } from './scene-run.ts';

/** Formats the states and events of a run for the reader of a transcript. README.md explains the notation. */

const MAX_LISTED_EVENTS = 30;
const MAX_LISTED_MESSAGES = 8;

export function formatSettings({ scenario }: SceneRun): string[] {
  const { raft, broken, lesson, network, disks, timers, clocks } = scenario;
  const settings = formatValue({ raft, broken, lesson, network, disks, timers, clocks });
  // Scripted timeouts repeat one value up to sixty times.
  return [settings.replace(/\b(\d+)(?:,\1\b){3,}/g, '$1,…')];
}

export function formatState(run: SceneRun, step: number): string[] {
  const world = run.worldAt(step);
  const hasMembership = run.scenario.raft?.membership !== undefined;
  const hosts = world.hosts.map((host) => [formatAddress(host.address), formatHost(host, hasMembership)] as const);
  const lines = groupByText(hosts.filter(([, text]) => text !== ''));

  const cuts = listCuts(world);
  if (cuts.length > 0) lines.push(`cut ${cuts.join(' ')}`);

  const messages = groupByText(messagesInFlight(world).map((sent) => [formatRoute(sent), formatMessage(sent)]));
  if (messages.length > 0) lines.push(`in flight ${shorten(messages, MAX_LISTED_MESSAGES).join('; ')}`);
  return lines;
}

/** Lists the actions and the decisive events after step `from`, up to and including step `to`. */
export function formatEvents(run: SceneRun, from: number, to: number): string[] {
  const told = run.events.flatMap((event) => {
    const text = event.step > from && event.step <= to ? formatEvent(event) : null;
    return text === null ? [] : { event, text };
  });

  const items = told.map(({ event, text }, position) => {
    const isSameTime = told[position - 1]?.event.atUs === event.atUs;
    const parts = [isSameTime ? null : event.atUs / 1000, event.server, text];
    return parts.filter((part) => part !== null).join(' ');
  });
  return items.length === 0 ? [] : [`events ${shorten(items, MAX_LISTED_EVENTS).join('; ')}`];
}

function formatHost(host: ClusterHost, hasMembership: boolean): string {
  const { state } = host;
  if (state.kind === 'client') return formatClient(state);

  const parts: string[] = [];
  if (!host.up) parts.push('down');
  if (host.paused) parts.push('frozen');
  if (state.kind === 'server') parts.push(...formatServer(host, state, hasMembership));
  else parts.push(`${state.leads ? 'leads ' : ''}${formatValue(state.values)}`);
  return parts.join(' ');
}

function formatServer({ disk, up }: ClusterHost, { raft, machine }: ServerMember, hasMembership: boolean): string[] {
  const parts = [`${raft.role} ${raft.currentTerm}`];
  if (raft.votedFor !== null) parts.push(`voted ${formatAddress(raft.votedFor)}`);
  parts.push(formatLog(raft.log), `commit ${raft.commitIndex}`);
  if (raft.lastApplied !== raft.commitIndex) parts.push(`applied ${raft.lastApplied}`);
  if (machine.contents.size > 0) parts.push(formatValue(Object.fromEntries(machine.contents)));
  if (machine.sessions.size > 0) parts.push(`sessions ${[...machine.sessions.keys()].join(',')}`);
  if (hasMembership) parts.push(`uses ${formatConfigurationLabel(raft.configuration)}`);

  if (raft.role === 'candidate') parts.push(`votes ${raft.votesGranted.map(formatAddress).join(',')}`);
  if (raft.role === 'leader' && up) {
    const followers = raft.configuration.voters.filter((id) => id !== raft.id);
    const progress = followers.map((id) => `${formatAddress(id)}:${raft.nextIndex[id]}/${raft.matchIndex[id]}`);
    parts.push(`next/match ${progress.join(',')}`);
  }

  const describeDisk = (durable: NonNullable<typeof disk>): string =>
    `${durable.currentTerm} voted ${durable.votedFor === null ? 'none' : formatAddress(durable.votedFor)} ${formatLog(durable.log)}`;
  if (disk !== null && describeDisk(disk) !== describeDisk(raft)) parts.push(`disk ${describeDisk(disk)}`);
  return parts;
}

function formatLog(log: Log): string {
  const entries = log.toArray().map(({ term, command }) => `${term}:${formatCommandLabel(command).replace(' ', '')}`);
  const snapshot = log.baseIndex === 0 ? '' : `snapshot ${log.baseIndex}/${log.baseTerm} `;
  return `${snapshot}[${entries.join(' ')}]`;
}

function formatClient({ finished, pending }: ClientMember): string {
  const ended = finished.toArray().map(({ operation, outcome, reason, result }) => {
    const detail = result?.ok === true ? result.value : reason;
    return `${formatOperation(operation)}: ${outcome}${detail === null ? '' : ` ${detail}`}`;
  });
  const waiting = [...pending].map(({ operation }) => `${formatOperation(operation)}: waiting`);
  return shorten([...ended, ...waiting], MAX_LISTED_MESSAGES).join('; ');
}

/** `S1|S2` is cut in both directions, and `S1>S2` in one. */
function listCuts({ hosts, links }: World): string[] {
  const isCut = (from: number, to: number): boolean => links[from * hosts.length + to]?.cut === true;
  const cuts: string[] = [];
  for (const [from, sender] of hosts.entries()) {
    for (const [to, receiver] of hosts.entries()) {
      const isMutual = isCut(to, from);
      if (from === to || !isCut(from, to) || (isMutual && from > to)) continue;
      cuts.push(`${formatAddress(sender.address)}${isMutual ? '|' : '>'}${formatAddress(receiver.address)}`);
    }
  }
  return cuts;
}

function formatRoute({ from, to }: ClusterEnvelope): string {
  return `${formatAddress(from)}>${formatAddress(to)}`;
}

function formatMessage({ message, held, doomed }: ClusterEnvelope): string {
  const fate = `${held ? ' (held)' : ''}${doomed ? ' (will be lost)' : ''}`;
  switch (message.type) {
    case 'AppendEntriesRequest': {
      const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
      return `append ${term} after ${prevLogIndex}/${prevLogTerm} +${entries.count} commit ${leaderCommit}${fate}`;
    }
    case 'AppendEntriesResponse':
      return `${message.success ? `matches ${message.matchIndex}` : 'rejects'} in ${message.term}${fate}`;
    case 'RequestVoteRequest':
      return `asks for a vote in ${message.term}${fate}`;
    case 'RequestVoteResponse':
      return `votes ${message.voteGranted ? 'yes' : 'no'} in ${message.term}${fate}`;
    default: {
      const { type, ...fields } = encodeMessage(message);
      return `${formatValue(type)} ${formatValue(fields)}${fate}`;
    }
  }
}

/** The events that are listed by their type and their simple fields. */
const LISTED_TYPES =
  /^(?:Link|Partitioned|NetworkHealed|Crashed|Restarted|Paused|Resumed|Disk|Edited|Switches|Timer(?:F|Unf)rozen|LogTruncated|Snapshot(?:Taken|Installed|Ignored)|StaleRequest|Transfer|ChangeAnswered|Read(?:Served|Refused)|CandidateIgnored|VoteWithheld|Duplicate|Session(?:Opened|Expired)|Command|CopyFound)/;

function formatEvent(event: RunEvent): string | null {
  const { step: _, i: __, atUs: ___, causes: ____, server: _____, decision: ______, type, ...fields } = event;
  const field = (name: string): string => formatValue(fields[name]);
  const messageName = (): string => formatValue((fields['message'] as { readonly name: string }).name);

  switch (type) {
    case 'RoleChanged':
      return `${field('to')} ${field('term')}`;
    case 'VoteDecided':
    case 'PreVoteDecided':
      return `${type === 'VoteDecided' ? '' : 'pre-'}${fields['granted'] ? 'votes for' : 'refuses'} ${field('candidate')}`;
    case 'EntriesAppended':
      return `appends ${field('firstIndex')}${fields['count'] === 1 ? '' : `+${Number(fields['count']) - 1}`}`;
    case 'CommitDecided':
      return fields['from'] === fields['to'] ? null : `commits ${field('to')}`;
    case 'ConsistencyChecked':
      return fields['matched'] ? null : `rejects ${field('leader')}`;
    case 'TimerFired':
      return fields['byHand'] ? 'timer fired early' : null;
    case 'MessageLost':
      return fields['reason'] === 'dropped' ? `drop ${messageName()}` : null;
    case 'MessageHeld':
    case 'MessageReleased':
      return `${type} ${messageName()}`;
    case 'OrderGiven':
      return `is told ${field('order')}`;
    case 'OperationFinished':
      return `ends ${formatValue((fields['operation'] as { readonly outcome: string }).outcome)}`;
    case 'Did':
      return `${field('deed')} ${field('event')}${field('values')}`;
    default:
      return LISTED_TYPES.test(type) ? `${type} ${formatValue(fields)}`.replace(/ \{\}$/, '') : null;
  }
}

function formatValue(value: unknown): string {
  return JSON.stringify(value).replaceAll('"', '');
}

/** Joins the names that have the same text: `S2 S3 follower 1`. */
function groupByText(items: readonly (readonly [name: string, text: string])[]): string[] {
  const names = new Map<string, string[]>();
  for (const [name, text] of items) names.set(text, [...(names.get(text) ?? []), name]);
  return [...names].map(([text, group]) => `${group.join(' ')} ${text}`);
}

function shorten(items: readonly string[], limit: number): readonly string[] {
  if (items.length <= limit) return items;
  const half = limit / 2;
  return [...items.slice(0, half), `… ${items.length - limit} more …`, ...items.slice(-half)];
}
