import type { TableColumn } from '#scenario/types.ts';

/** Texts for the server table. */
export const table = {
  log: 'log',
  columns: {
    role: 'role',
    term: 'term',
    votedFor: 'votedFor',
    state: 'state',
    lastApplied: 'lastApplied',
    disk: 'on disk',
    sessions: 'sessions',
    progress: 'nextIndex and matchIndex',
  } satisfies Record<TableColumn, string>,
  commitShort: 'commit',
  appliedShort: 'applied',
  voteOnDisk: (term: number, vote: string) => `term ${term}, vote ${vote}`,
  onDisk: (term: number, lastIndex: number) => `term ${term}, log ${lastIndex}`,
  unwritten: 'not on disk yet',
  replaces: (term: number) => `replaces an entry of term ${term}`,
  storedBy: 'stored by',
  /** How many of all voters, or of one half of a joint configuration, are counted. */
  counts: {
    all: (counted: number | '?', voters: number) => `${counted} of ${voters}`,
    old: (counted: number | '?', voters: number) => `${counted} of ${voters} old`,
    new: (counted: number | '?', voters: number) => `${counted} of ${voters} new`,
  },
  /** What a configuration entry changes, unless it simply adds or removes voters. */
  changes: { joint: 'old+new', final: 'new', learner: (names: string) => `learner ${names}` },
  progressShort: { nextIndex: 'next', matchIndex: 'match' },
  /** Stands above the columns of nextIndex and matchIndex. */
  progressOf: (leader: string) => `kept by ${leader}`,
  /** Stands for the commitIndex of a crashed server. */
  forgotten: 'forgotten',
  /** These follow a count that leaves out some copies, because their servers are not voters. */
  besides: (server: string) => `besides ${server}`,
  votersOnly: 'voters only',
  configurationAtCommit: 'voters then',
  olderTerm: 'older term',
  /** The accessible name of a count. */
  stored: (index: number, term: number, count: string, isCommitted: boolean) =>
    `Entry ${index} from term ${term} is stored by ${count}${isCommitted ? ', committed' : ''}`,
  lockNotKnown: 'committed, even if no server knows it',
  /** Stands on an entry whose command was not run. */
  skipped: 'skipped',
  menu: 'Columns',
  automatic: 'Choose automatically',
  fold: 'Hide the table',
  unfold: 'Show the server table',
};
