import type { Recording, ServerKey } from '../recording.ts';
import { type ClusterEvent, hasAny, is, type Lines, type ServerLogs, takes } from './events.ts';
import { isLeadersLine } from './signs.ts';

/** Where one line is missing, others near it probably are, too. */
const NEAR_US = 60_000_000;
/** Whoever has to write a line at once has written it after this time. */
const AT_ONCE_US = 2_000_000;

/**
 * Tells where lines of the logs are missing. A claim that something did not happen needs logs without gaps in that time:
 * the line that tells it may be one of the missing ones. What lines prove holds in any case.
 */
export class MissingLines {
  private readonly found: readonly { readonly us: number }[];

  /** Lines are missing everywhere. */
  private readonly isAnywhere: boolean;

  constructor({ files }: Recording, logs: ServerLogs) {
    // In a file with the lines of two servers, those that tell roles, starts and ends can be told apart.
    const writersIn = (nth: number): number =>
      [...logs.values()].filter((log) => log.some(({ file }) => file === nth)).length;
    this.isAnywhere = files.some((file, nth) => file.isMixed && writersIn(nth) > 2);
    // Only of these it is known what they always write.
    const gaps = ['etcd', 'hashicorp'].flatMap((format) =>
      [...logs.values()].flatMap((log) =>
        gapsIn(
          log.filter(({ file }) => files[file]?.format === format),
          format === 'etcd',
        ),
      ),
    );
    const counted = [...logs.values()].flatMap((log) => log.filter((event) => is(event, 'counted')));
    const ends = counted.map(({ us, fact }) => ({ us: us + fact.lengthUs }));
    this.found = [...gaps, ...counted, ...ends].sort((a, b) => a.us - b.us);
  }

  /** Whether nothing shows that lines are missing at this time, or near it. */
  noneNear(fromUs: number, toUs: number): boolean {
    return !this.isAnywhere && !hasAny(this.found, fromUs - NEAR_US, toUs + NEAR_US);
  }
}

/** The lines of a server near which another one must be missing: they do not fit the role that it has taken last. */
function gapsIn(log: Lines, isEtcd: boolean): ClusterEvent[] {
  let role: ClusterEvent<'role'> | undefined;
  let since: ClusterEvent[] = [];
  return log.filter((event) => {
    const [before, lines] = [role, since];
    if (is(event, 'role', 'started', 'stateRead', 'stopped'))
      [role, since] = [is(event, 'role') ? event : undefined, []];
    else since.push(event);
    if (before === undefined) return false;
    if (!is(event, 'role')) return !fits(event, before);
    return !follows(event, before, lines) || (isEtcd && lacksOwnLines(event, before, lines));
  });
}

function fits(event: ClusterEvent, { fact: { role }, us }: ClusterEvent<'role'>): boolean {
  if (is(event, 'electionTimeout')) return role !== 'leader';
  if (is(event, 'voteCounted', 'voteAsked')) return role.endsWith('candidate');
  if (is(event, 'leaderKnown'))
    return event.fact.term === null || (event.fact.peer === event.server ? role === 'leader' : role === 'follower');
  // Some lines of a leader come after the one in which it steps down.
  const isOfLeader =
    isLeadersLine(event.fact) || (is(event, 'contactRestored') && event.fact.isLate && role !== 'follower');
  return !isOfLeader || role === 'leader' || (role === 'follower' && event.us - us < AT_ONCE_US);
}

/** Whether a server can take this role after the one before, with these lines between. */
function follows(
  { fact: { role, term }, us }: ClusterEvent<'role'>,
  { fact: before }: ClusterEvent<'role'>,
  lines: Lines,
): boolean {
  const timeout = lines.find((line) => is(line, 'electionTimeout'));
  if (timeout !== undefined && (!role.endsWith('candidate') || us - timeout.us > AT_ONCE_US)) return false;
  if (role === 'leader') return before.role !== 'follower';
  if (role === 'follower')
    return before.role !== 'follower' || term === 1 || lines.some((line) => is(line, 'newerTerm'));
  if (before.role === 'leader' || (before.role === role && timeout === undefined)) return false;
  // A candidate raises the term by one; with PreVote, it asks before it does.
  return before.term === null || term === null || term === (role === 'candidate' ? before.term + 1 : before.term);
}

/** etcd always writes why it starts an election, its own vote, and that it knows itself as the leader. */
function lacksOwnLines(next: ClusterEvent, { fact: { role }, server }: ClusterEvent<'role'>, lines: Lines): boolean {
  const names = (type: 'voteCounted' | 'leaderKnown', peer: ServerKey): boolean =>
    lines.some((line) => is(line, type) && line.fact.peer === peer);
  const isStart = takes(next, 'pre-candidate') || (takes(next, 'candidate') && role !== 'pre-candidate');
  if (isStart && !lines.some((line) => is(line, 'electionTimeout', 'transferReceived'))) return true;
  return (
    (role === 'leader' && !names('leaderKnown', server)) || (role === 'candidate' && !names('voteCounted', server))
  );
}
