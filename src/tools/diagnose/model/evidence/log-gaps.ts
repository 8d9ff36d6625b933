import type { ParsedClusterLogs, ServerKey } from '../recording.ts';
import { isLeaderOnlyFact } from './contact-signals.ts';
import {
  type ClusterLogEvent,
  entersRole,
  hasItemInTimeRange,
  isEventType,
  type LogEventList,
  type LogEventsByServer,
} from './events.ts';

/** Where one line is missing, others near it probably are, too. */
const GAP_MARGIN_US = 60_000_000;
/** Whoever has to write a line at once has written it after this time. */
const MAX_LOGGING_DELAY_US = 2_000_000;

/**
 * Tells where lines of the logs are missing. A claim that something did not happen needs logs without gaps in that time:
 * the line that tells it may be one of the missing ones. What lines prove holds in any case.
 */
export class LogGapDetector {
  private readonly gaps: readonly { readonly us: number }[];

  /** Lines are missing everywhere. */
  private readonly hasGapsEverywhere: boolean;

  constructor({ files }: ParsedClusterLogs, logs: LogEventsByServer) {
    // In a file with the lines of two servers, those that tell roles, starts and ends can be told apart.
    const countWriters = (nth: number): number =>
      [...logs.values()].filter((log) => log.some(({ file }) => file === nth)).length;
    this.hasGapsEverywhere = files.some((file, nth) => file.isMixed && countWriters(nth) > 2);
    // Only of these it is known what they always write.
    const gaps = ['etcd', 'hashicorp'].flatMap((format) =>
      [...logs.values()].flatMap((log) =>
        findGaps(
          log.filter(({ file }) => files[file]?.format === format),
          format === 'etcd',
        ),
      ),
    );
    const counted = [...logs.values()].flatMap((log) => log.filter((event) => isEventType(event, 'counted')));
    const ends = counted.map(({ us, fact }) => ({ us: us + fact.lengthUs }));
    this.gaps = [...gaps, ...counted, ...ends].sort((a, b) => a.us - b.us);
  }

  /** Whether nothing shows that lines are missing at this time, or near it. */
  noGapsNear(fromUs: number, toUs: number): boolean {
    return !this.hasGapsEverywhere && !hasItemInTimeRange(this.gaps, fromUs - GAP_MARGIN_US, toUs + GAP_MARGIN_US);
  }
}

/** The lines of a server near which another one must be missing: they do not fit the role that it has taken last. */
function findGaps(log: LogEventList, isEtcd: boolean): ClusterLogEvent[] {
  let role: ClusterLogEvent<'role'> | undefined;
  let since: ClusterLogEvent[] = [];
  return log.filter((event) => {
    const [before, lines] = [role, since];
    if (isEventType(event, 'role', 'started', 'stateRead', 'stopped'))
      [role, since] = [isEventType(event, 'role') ? event : undefined, []];
    else since.push(event);
    if (before === undefined) return false;
    if (!isEventType(event, 'role')) return !fitsRole(event, before);
    return !isValidTransition(event, before, lines) || (isEtcd && lacksMandatoryEtcdLines(event, before, lines));
  });
}

function fitsRole(event: ClusterLogEvent, { fact: { role }, us }: ClusterLogEvent<'role'>): boolean {
  if (isEventType(event, 'electionTimeout')) return role !== 'leader';
  if (isEventType(event, 'voteCounted', 'voteAsked')) return role.endsWith('candidate');
  if (isEventType(event, 'leaderKnown'))
    return event.fact.term === null || (event.fact.peer === event.server ? role === 'leader' : role === 'follower');
  // Some lines of a leader come after the one in which it steps down.
  const isOfLeader =
    isLeaderOnlyFact(event.fact) || (isEventType(event, 'contactRestored') && event.fact.isLate && role !== 'follower');
  return !isOfLeader || role === 'leader' || (role === 'follower' && event.us - us < MAX_LOGGING_DELAY_US);
}

/** Whether a server can take this role after the one before, with these lines between. */
function isValidTransition(
  { fact: { role, term }, us }: ClusterLogEvent<'role'>,
  { fact: before }: ClusterLogEvent<'role'>,
  lines: LogEventList,
): boolean {
  const timeout = lines.find((line) => isEventType(line, 'electionTimeout'));
  if (timeout !== undefined && (!role.endsWith('candidate') || us - timeout.us > MAX_LOGGING_DELAY_US)) return false;
  if (role === 'leader') return before.role !== 'follower';
  if (role === 'follower')
    return before.role !== 'follower' || term === 1 || lines.some((line) => isEventType(line, 'newerTerm'));
  if (before.role === 'leader' || (before.role === role && timeout === undefined)) return false;
  // A candidate raises the term by one; with PreVote, it asks before it does.
  return before.term === null || term === null || term === (role === 'candidate' ? before.term + 1 : before.term);
}

/** etcd always writes why it starts an election, its own vote, and that it knows itself as the leader. */
function lacksMandatoryEtcdLines(
  next: ClusterLogEvent,
  { fact: { role }, server }: ClusterLogEvent<'role'>,
  lines: LogEventList,
): boolean {
  const names = (type: 'voteCounted' | 'leaderKnown', peer: ServerKey): boolean =>
    lines.some((line) => isEventType(line, type) && line.fact.peer === peer);
  const isStart = entersRole(next, 'pre-candidate') || (entersRole(next, 'candidate') && role !== 'pre-candidate');
  if (isStart && !lines.some((line) => isEventType(line, 'electionTimeout', 'transferReceived'))) return true;
  return (
    (role === 'leader' && !names('leaderKnown', server)) || (role === 'candidate' && !names('voteCounted', server))
  );
}
