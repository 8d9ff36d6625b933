import { listRaftStates } from '#engine/cluster/hosts.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { NO_OP } from '#raft/command.ts';
import { isQuorum, type ServerId } from '#raft/configuration.ts';
import { latestConfiguration } from '#raft/log.ts';
import { type Durable, followersOf, type Server } from '#raft/server.ts';
import type { ClusterView } from '#timeline/cluster-view.ts';
import type { LogPrefix, PrefixTable } from './log-prefix.ts';

/** What can still change the logs of a live moment without a new election. */

/** A leader, a candidate that may yet lead an old term, or an AppendEntries whose sender does not lead any more. */
export interface Sender {
  readonly kind: 'leader' | 'candidate' | 'message';
  readonly server: ServerId;
  readonly term: number;
  readonly log: LogPrefix;
  /** The log with one more entry of that term. Null for a message. */
  readonly extended: LogPrefix | null;
  /** The servers whose term may still let them accept it. */
  readonly recipients: readonly ServerId[];
}

/** A log that a crash would bring back, because later changes are not on disk. */
export interface UnwrittenLog {
  readonly server: ServerId;
  readonly log: LogPrefix;
}

function listDiskStates(view: ClusterView, id: ServerId): Durable[] {
  const host = view.host(id);
  if (host?.up !== true) return [];
  return [host.disk, ...host.writes.map(({ disk }) => disk)].filter((disk) => disk !== null);
}

export function listUnwrittenLogs(view: ClusterView, prefixes: PrefixTable): UnwrittenLog[] {
  return listRaftStates(view.world).flatMap((server) => {
    const logs = new Set(listDiskStates(view, server.id).map((disk) => prefixes.get(disk)));
    logs.delete(prefixes.get(server));
    return [...logs].map((log) => ({ server: server.id, log }));
  });
}

function getLowestTerm(view: ClusterView, id: ServerId): number {
  const terms = listDiskStates(view, id).map(({ currentTerm }) => currentTerm);
  return Math.min(view.server(id)?.currentTerm ?? Infinity, ...terms);
}

/**
 * While all its voters are still in its term, a candidate can do nothing that a new election would not allow. It
 * matters only if it holds a vote that it might not get again.
 */
function mayWinWithOldVotes(view: ClusterView, candidate: Server): boolean {
  if (candidate.role !== 'candidate') return false;

  const { id, currentTerm: term, votesGranted, configuration } = candidate;
  const isGrantInFlight = (voter: ServerId): boolean =>
    view.findMessagesInFlight(
      voter,
      id,
      (message) => message.type === 'RequestVoteResponse' && message.term === term && message.voteGranted,
    ).length > 0;
  const granted = view.serverIds.filter((voter) => votesGranted.includes(voter) || isGrantInFlight(voter));
  const undecided = view.serverIds.filter((voter) => getLowestTerm(view, voter) <= term);

  const hasOldVote = granted.some((voter) => (view.server(voter)?.currentTerm ?? 0) > term);
  return hasOldVote && isQuorum(configuration, [...granted, ...undecided]);
}

/** Lists the senders, oldest term first. A server that has heard from a newer one accepts nothing from an older one. */
export function listSenders(view: ClusterView, prefixes: PrefixTable): Sender[] {
  const senders: Sender[] = [];

  for (const raft of listRaftStates(view.world)) {
    const { id: server, role, currentTerm: term, log, configuration, configurationIndex, baseConfiguration } = raft;
    if (view.host(server)?.up !== true || (role !== 'leader' && !mayWinWithOldVotes(view, raft))) continue;

    const source = { log: log.append({ term, command: NO_OP }), configuration, configurationIndex, baseConfiguration };
    const others = raft.role === 'leader' ? followersOf(raft) : view.serverIds.filter((id) => id !== server);
    senders.push({
      kind: role === 'leader' ? 'leader' : 'candidate',
      server,
      term,
      log: prefixes.get(raft),
      extended: prefixes.get(source),
      recipients: others.filter((id) => getLowestTerm(view, id) <= term),
    });
  }

  const leaderTerms = senders.map(({ term }) => term);
  for (const { from, to, message } of messagesInFlight(view.world)) {
    if (message.type !== 'AppendEntriesRequest' || message.entries.count === 0) continue;
    const { term, entries } = message;
    const baseConfiguration = view.server(from)?.baseConfiguration;
    if (leaderTerms.includes(term) || getLowestTerm(view, to) > term || baseConfiguration === undefined) continue;

    const lastIndex = entries.first + entries.count - 1;
    const { configuration, index: configurationIndex } = latestConfiguration(entries.log, lastIndex, baseConfiguration);
    const log = prefixes.get({ log: entries.log, configuration, configurationIndex, baseConfiguration }, lastIndex);
    senders.push({ kind: 'message', server: from, term, log, extended: null, recipients: [to] });
  }
  return senders.sort((a, b) => a.term - b.term || a.log.lastIndex - b.log.lastIndex);
}
