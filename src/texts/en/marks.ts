/** The words in the drawing of the cluster. */
export const marks = {
  legend: 'Legend',
  client: 'client',
  newServer: 'new server',
  waiting: 'waiting',
  /** Two short words, which fit beside a client in a corner. */
  unknown: 'not known',
  learner: 'learner',
  outside: 'non-member',
  removed: 'removed',
  slowConnections: 'slow connections',
  slow: 'slow',
  timerFrozen: 'timer frozen',
  electionTimeout: 'election timeout',
  majority: 'majority',
  votes: (got: number, voters: number) => `${got} of ${voters} votes`,
  preVotes: (got: number, voters: number) => `${got} of ${voters} pre-votes`,
  needs: (count: string, needed: number) => `${count}, needs ${needed}`,
  /** Stands before a short count, to tell the two halves of a joint configuration apart. */
  voters: { all: '', old: 'old ', new: 'new ' },
  entries: (count: number) => `${count} entries`,
  /** The names of messages. RPCs keep their names from the paper in all languages. */
  names: {
    heartbeat: 'heartbeat',
    voteGranted: 'vote granted',
    voteRefused: 'vote refused',
    preVoteGranted: 'pre-vote granted',
    preVoteRefused: 'pre-vote refused',
    success: 'success',
    rejected: 'rejected',
    request: 'request',
    reply: 'reply',
    redirect: 'redirect',
  },
};
