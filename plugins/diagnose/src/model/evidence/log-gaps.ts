import type { LogFact, ParsedClusterLogs, ServerKey } from '../recording.ts';
import { isLeaderOnlyFact } from './contact-signals.ts';
import {
  type ClusterLogEvent,
  entersRole,
  hasItemInTimeRange,
  isEventType,
  type LogEventList,
  type LogEventsByServer,
} from './events.ts';

/** Lines within this time of a missing line are assumed to be possibly missing too. */
const GAP_MARGIN_US = 60_000_000;
/** A line that must follow another immediately is logged within this time. */
const MAX_LOGGING_DELAY_US = 2_000_000;

/** Facts that a log at the level of warnings lacks. */
const INFO_FACTS: readonly LogFact['type'][] = [
  'started',
  'role',
  'leaderKnown',
  'voteGranted',
  'stateReported',
  'configuration',
];

/**
 * Detects where lines are missing from the logs. A claim that something did not happen requires gap-free logs for that
 * time. What the existing lines prove holds regardless.
 */
export class LogGapDetector {
  private readonly gaps: readonly { readonly us: number }[];

  /** True if no part of the logs can be assumed complete. */
  private readonly hasGapsEverywhere: boolean;
  /** The time of the last line before a part that could not be read. */
  private readonly unreadFromUs: number;

  constructor({ files }: ParsedClusterLogs, logs: LogEventsByServer) {
    this.hasGapsEverywhere = [...logs.values()].some(hasOnlyWarnings);
    const findLastUs = (fileIndex: number): number =>
      Math.max(...[...logs.values()].map((log) => log.findLast(({ file }) => file === fileIndex)?.us ?? -Infinity));
    this.unreadFromUs = Math.min(...files.flatMap((file, index) => (file.isCutShort ? findLastUs(index) : [])));
    // Only for these formats is it known which lines are always logged.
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

  /** Whether there is no sign of missing lines in or near this time range. */
  noGapsNear(fromUs: number, toUs: number): boolean {
    if (this.hasGapsEverywhere || toUs + GAP_MARGIN_US > this.unreadFromUs) return false;
    return !hasItemInTimeRange(this.gaps, fromUs - GAP_MARGIN_US, toUs + GAP_MARGIN_US);
  }
}

/** Whether the log may be at a level that hides roles, starts and reconnections. Its silence then proves nothing. */
export function hasOnlyWarnings(log: readonly Pick<ClusterLogEvent, 'fact'>[]): boolean {
  return !log.some(({ fact }) => INFO_FACTS.includes(fact.type) || (fact.type === 'contactRestored' && !fact.isLate));
}

/**
 * Returns the lines that are inconsistent with the server's last logged role, which shows that a nearby line is
 * missing.
 */
function findGaps(log: LogEventList, isEtcd: boolean): ClusterLogEvent[] {
  let role: ClusterLogEvent<'role'> | undefined;
  let since: ClusterLogEvent[] = [];
  return log.filter((event) => {
    const before = role;
    const lines = since;
    if (isEventType(event, 'role', 'started', 'stateRead', 'stopped', 'sealed')) {
      role = isEventType(event, 'role') ? event : undefined;
      since = [];
    } else since.push(event);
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
  // A leader may log some lines after the one in which it steps down.
  const isOfLeader =
    isLeaderOnlyFact(event.fact) || (isEventType(event, 'contactRestored') && event.fact.isLate && role !== 'follower');
  return !isOfLeader || role === 'leader' || (role === 'follower' && event.us - us < MAX_LOGGING_DELAY_US);
}

/** Whether this role can follow the previous one, given the lines between them. */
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
  // A candidate increments the term by one; a pre-candidate keeps it.
  return before.term === null || term === null || term === (role === 'candidate' ? before.term + 1 : before.term);
}

/**
 * Whether a line is absent that etcd always logs: the reason for an election, its own vote, or recognising itself as
 * leader.
 */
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
