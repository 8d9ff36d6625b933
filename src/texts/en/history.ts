/** Texts for the marks of what has just happened. */
export const trail = {
  rejected: (follower: string, indexes: string) => `${follower} rejected at index ${indexes}`,
  matched: (rejections: string, index: number) => `${rejections}, and accepted at ${index}`,
  catchUp: (follower: string, index: number, leader: string) =>
    `${follower} needed entry ${index}, which is in ${leader}’s snapshot`,
  needed: 'needed',
  deleted: 'deleted',
  snapshot: 'snapshot',
  refused: (message: string) => `${message} refused`,
  earlier: (message: string) => `earlier: ${message}`,
  hasSeen: (client: string, index: number) => `${client} has seen index ${index}`,
  hasApplied: (index: number) => `applied up to ${index}`,
  steppedDown: 'was leader, stepped down',
  deposed: (leader: string, term: number, senders: string) =>
    `${leader} stepped down when term ${term} reached it by way of ${senders}`,
  reset: 'timer restarted',
  resetByVote: 'voted, timer restarted',
  timeLeft: (ms: string) => `${ms} ms before its timeout`,
  outsider: (leader: string) => `not in ${leader}’s configuration`,
};

/** Texts for what a server remembers, or has forgotten. */
export const memory = {
  /** The entry that opens a session. */
  open: 'open',
  session: (id: number) => `session ${id}`,
  gave: (command: string, answer: string) => `${command} gave “${answer}”`,
  lastUsed: (session: string, index: number) => `${session}, used at ${index}`,
  expired: (session: string) => `${session} (expired)`,
  sessionsOf: (server: string, sessions: string) => `Sessions on ${server}: ${sessions}`,
  evicted: (limit: number, owner: string) => `Session limit ${limit}: ${owner} was the least recently used`,
  lastUse: (owner: string) => `${owner}’s last use`,
  newDisk: 'new disk',
  ranOnce: 'ran once',
  sameCommand: 'the same command, ran once',
  repeats: (server: string, index: number, original: number) =>
    `${server} skipped entry ${index}: the same command as entry ${original}`,
  refused: (server: string, index: number) => `${server} skipped entry ${index}: it cannot tell whether it has run`,
};
