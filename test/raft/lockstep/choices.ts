interface Choice {
  /** The rule in docs/reference/raft.md that states the choice. */
  readonly rule: `P${number}`;
  readonly reference: string;
  readonly engine: string;
}

/**
 * Every way in which the engine may differ from the reference, or settle what the reference leaves open.
 * `ExpectedServer` counts a choice only in the steps where it changes the outcome.
 */
export const CHOICES = {
  messagesWaitForDisk: {
    rule: 'P5',
    reference: 'Writes take no time, so a message leaves at once.',
    engine: "A message leaves when all of its sender's earlier writes are durable.",
  },
  ownVoteCountsWhenDurable: {
    rule: 'P8',
    reference: 'A candidate counts its own vote at once.',
    engine: 'It counts the vote when the vote is durable.',
  },
  stepDownResetsTimer: {
    rule: 'P17',
    reference: 'A newer term alone does not reset the election timer.',
    engine: 'A leader has no election timer running, and starts it when it steps down.',
  },
  voteRequestsAreRepeated: {
    rule: 'P24',
    reference: 'A candidate may repeat its request at any time.',
    engine: 'It repeats the request in each heartbeat interval.',
  },
  batchesAreLimited: {
    rule: 'P41',
    reference: 'A request may carry any number of entries.',
    engine: 'It carries as many as `maxEntriesPerAppend` allows.',
  },
  outdatedRejectionIsIgnored: {
    rule: 'P43',
    reference: 'Every rejection lowers nextIndex.',
    engine: 'A rejection counts only if its request was sent for the current nextIndex.',
  },
  nextIndexStaysAboveMatchIndex: {
    rule: 'P43',
    reference: 'A rejection can lower nextIndex as far as 1.',
    engine: 'nextIndex stays above matchIndex.',
  },
  heartbeatRepeatsEntries: {
    rule: 'P45',
    reference: 'A leader may repeat a request at any time.',
    engine: 'It repeats unacknowledged entries in each heartbeat interval.',
  },
  idleHeartbeat: {
    rule: 'P46',
    reference: 'An idle leader sends heartbeats at some interval.',
    engine: 'It sends them to all followers whenever its heartbeat timer fires.',
  },
  oneBatchInFlight: {
    rule: 'P48',
    reference: 'A leader sends whenever a follower lacks entries.',
    engine: 'It waits for the response to the previous entries, or for the next heartbeat.',
  },
  ownEntriesCountWhenDurable: {
    rule: 'P51',
    reference: 'A leader counts its whole log as stored.',
    engine: 'It counts the entries that are on its disk.',
  },
  clientIsRedirected: {
    rule: 'P120',
    reference: 'Only a leader answers a client.',
    engine: 'Any other server names the leader of its term, if it has heard from one.',
  },
  clientIsRefused: {
    rule: 'P121',
    reference: 'Only a leader answers a client.',
    engine: 'A server that knows no leader refuses the command.',
  },
  deposedLeaderAnswersUnknown: {
    rule: 'P121',
    reference: 'A deposed leader leaves its clients waiting.',
    engine: 'It tells them that the outcome is unknown.',
  },
} as const satisfies Record<string, Choice>;

export type ChoiceName = keyof typeof CHOICES;
