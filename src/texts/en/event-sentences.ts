/** Describes each event in one or two full sentences. Events not listed here are described by their title alone. */
export const eventSentences = {
  MessageSent: '{from} sends {to} {thing}.',
  MessageReceived: '{to} receives {thing} from {from}.',
  deliveredByHand: '{to} receives {thing} from {from}.[[ It was delivered by hand.]]',
  loss: 'The network drops the {message} from {from} to {to}.',
  cut: 'The connection from {from} to {to} is cut, so the {message} is lost.',
  down: '{to} has crashed, so it does not receive the {message} from {from}.',
  unsent: '{from} crashed before it could send the {message} to {to}.',
  dropped: 'The {message} from {from} to {to} [[was dropped by hand||is lost]].',
  MessageWaits: '{to} is frozen. The {message} from {from} waits until {to} resumes.',
  MessageHeld: 'The {message} from {from} to {to} [[will not arrive until it is released||is delayed]].',
  MessageReleased: 'The {message} from {from} to {to} is in flight again.',
  MessageDelayed: 'The {message} from {from} to {to} is delayed by {duration}.',
  MessageDuplicated: 'Two copies of the {message} from {from} to {to} are now in flight.',
  MessageShortened:
    'The request from {from} to {to} now carries only its first {keep:entry|# entries}. A Raft leader does not have to send all the missing entries at once.',
  shortenedToNothing:
    'The request from {from} to {to} now carries no entries. A Raft leader does not have to send all the missing entries at once.',

  startsAsFollower: '{who} starts as a follower.',
  clientStarts: '{who} is ready to send commands.',
  TimerSet: '{who} [[sets its {timer} to {duration}||starts its {timer}]].',
  timerFiredByHand: '{who}’s {timer} [[was fired by hand||runs out]].',
  resendsRequests: '{who} still lacks replies, so it resends its {message} to {receivers}.',
  TimerFrozen: '{who}’s {timer} is stopped until it is unfrozen.',
  TimerUnfrozen: '{who}’s {timer} resumes where it left off.',
  ClockSet: '{who}’s clock {rate} from now on, and so do its timers.',
  clockForward: '{who}’s clock is {duration} ahead. Its timers are not affected.',
  clockBack: '{who}’s clock is {duration} behind. Its timers are not affected.',
  diskHangs: '{who}’s disk has stalled. Writes never complete, so {who} cannot send any message that depends on one.',
  WriteStarted: '{who} writes to its disk. Messages that depend on this write wait until it completes.',
  WriteJoined: '{who}’s disk is busy. This change is added to the next queued write.',
  WriteCompleted: '{who}’s write is on disk, so a crash can no longer undo it.',
  WriteWaits: 'The write has completed, but {who} is frozen. It will find out when it resumes.',
  MessagesHeldBack:
    '{count} {count:message|messages} from {who} {count:depends|depend} on a write. {who} sends {count:it|them} when the write is on disk.',
  Crashed: '{who} crashes and loses its volatile state. It keeps what is on its disk.',
  crashedWhileWriting:
    '{who} crashes and loses its volatile state and {count} unfinished {count:write|writes}. It keeps what is on its disk.',
  processCrashed: '{who} crashes and loses its volatile state.',
  Joined: '{who} starts for the first time. Its log is empty, and it is not in any configuration yet.',
  Restarted: '{who} restarts as a follower and knows only what is on its disk.',
  processRestarted: '{who} restarts with nothing in memory.',
  Paused: '{who} is frozen, as in a long garbage collection pause. It keeps its memory, and its timers keep running.',
  Resumed: '{who} resumes and immediately handles everything that arrived in the meantime.',
  DiskWiped:
    '{who}’s disk is now empty, so its term, its vote and its log are lost. Raft is not designed for this: committed entries may be lost.',

  Partitioned: 'The network splits: {sides}. Messages cannot get from one side to another.',
  LinkChanged:
    'A message from {from} to {to} now takes {duration}. {loss}% of the messages are lost, and {duplicates}% arrive twice.',
  linkNowRanges:
    'A message from {from} to {to} now takes {shortest} to {longest}. {loss}% of the messages are lost, and {duplicates}% arrive twice.',
  OrderGiven: '{who} is told to {order}.',
  ActionIgnored: '“{action}” does nothing: {reason}.',
  orderIgnored: 'The instruction to {who} has no effect: {reason}.',
  ignoredOnServer: '“{action}” on {who} does nothing: {reason}.',
  EditedByHand: 'You set {who}’s {edit}. A server would never do this on its own, so what follows is not Raft.',
  CodeFailed: '{who} crashes at line {line}, “{source}”. {problem}',
  EditRefused: 'Nothing was changed. {problem}',

  asksForPreVotes:
    '{who} asks for pre-votes for term {nextTerm}. It has not heard from a leader in time, and stays in term {term} for now.',
  asksForPreVotesAgain:
    '{who} asks for pre-votes for term {nextTerm}. It has neither won nor heard from a leader in time, and stays in term {term}.',
  timesOut: '{who} starts an election for term {term}. It has not heard from a leader in time.',
  timesOutAgain: '{who} starts an election for term {term}. It has neither won nor heard from a winner in time.',
  timesOutByHand: '{who} starts an election for term {term}. Its election timer [[was fired by hand||has run out]].',
  asksForPreVotesByHand:
    '{who} asks for pre-votes for term {nextTerm}. Its election timer [[was fired by hand||has run out]].',
  winsPreVotes:
    '{who} starts an election for term {term}. A majority would vote for it, but pre-votes do not count as votes.',
  toldToStand: '{who} starts an election for term {term}. The leader has told it to take over at once.',
  wins: '{who} wins term {term}. It has votes from a majority, and becomes the leader.',
  discoversLeader: 'Term {term} has a leader, so {who} abandons its election and follows that leader.',
  discoversNewTerm: '{who} learns of the newer term {term}, so it stops being {a role} and becomes a follower.',
  voteCounted: '{who} counts {voter}’s vote. It has {share} votes.',
  ownVoteCounted: '{who} counts its own vote. It has {share} votes.',
  refusalCounted: '{voter} does not vote for {who}, which has {share} votes.',
  preVoteCounted: '{who} counts {voter}’s pre-vote. It has {share} pre-votes.',
  ownPreVoteCounted: '{who} counts its own pre-vote. It has {share} pre-votes.',
  preVoteRefusalCounted: '{voter} would not vote for {who}, which has {share} pre-votes.',
  CandidateIgnored:
    '{candidate} asks for a vote. {who} assumes that there is a leader, so it neither replies nor changes its term.',
  VoteWithheld: '{candidate} asks for a vote. {who} lost its disk and may have voted before, so it refuses.',
  LogRegained:
    '{who} lost its disk. It has now recovered everything that {leader} has committed, up to index {lastIndex}, and can vote again from the next term.',
  FollowerLostLog:
    '{follower} lost its disk. {who} thought the follower had entries up to index {matchIndex}, and now resends everything.',
  StaleRequestRefused: '{from}’s request is from an older term. {who} rejects it and replies with its newer term.',
  StaleResponseIgnored: '{from}’s reply arrives too late to matter, so {who} ignores it.',

  logsMatch: '{who} hears from its leader {leader}. Their logs match up to index {prevLogIndex}.',
  logsMatchWithEntries:
    '{who} hears from its leader {leader}. With the request’s entries, their logs match up to index {lastIndex}.',
  hearsFromLeader: '{who} hears from its leader {leader}.',
  logsDiffer: '{who}’s log differs from {leader}’s at index {prevLogIndex}, so {who} appends nothing.',
  LogTruncated:
    '{who} removes {count} {count:entry|entries} from index {fromIndex} on: its entry {fromIndex} is from term {existingTerm}, and the leader’s is from term {newTerm}.',
  WriteSuperseded:
    'A write up to index {lastIndex} has completed, but {who} has since replaced those entries. The new ones may not be on disk yet.',
  LeaderHeard: '{leader} is the leader of term {term}. {who} now follows this leader and redirects clients there.',
  EntriesDurable: 'A write up to index {lastIndex} has completed. {who} keeps these entries even if it crashes.',
  notCommitted: 'A majority stores index {index}, but {who} may not commit it yet.',
  committed: '{who} commits {indexes}: index {to} is from {who}’s own term, and a majority stores it.',
  commitLearnt: '{who} learns from the leader that {indexes} {count:is|are} committed.',
  MatchAdvanced: '{who} now knows that {follower}’s log matches its own up to index {to}.',
  MatchKept: '{follower}’s reply adds nothing new. {who} already knew that their logs match up to index {to}.',
  BatchSent: '{who} sends {indexes} to {follower} as soon as everything that the message depends on is on disk.',
  NextIndexLowered: '{follower}’s log differs before index {from}, so {who} tries again from index {to}.',
  replicates: '{who} knows where {follower}’s log ends, so it keeps sending without waiting for replies.',
  probes: '{who} sends {follower} one request at a time until it knows which entries have arrived.',
  WindowFull:
    'The limit on in-flight requests to {follower} has been reached. {who} sends the next request once {follower} acknowledges an earlier one.',
  StaleRejectionIgnored:
    '{from}’s rejection is about index {prevLogIndex}. {who} has moved on to index {checkedIndex}, so it ignores the reply.',
  confirmedEntryRejected:
    '{from}’s rejection is about index {prevLogIndex}. {who} believes that {from} has this entry, so it ignores the reply.',
  refusedInTransfer: '{who} is transferring leadership and does not accept commands until the transfer ends.',
  refusedWithoutLeader: '{who} is not the leader and does not know who is, so it rejects the command.',
  refusedByFollower: '{who} is not the leader, so it redirects the client to {leader}.',
  OrderRefused: '{who} does not {order}.',
  appliedNoop: '{who} applies index {index}, the no-op. Nothing changes.',
  appliedConfiguration: '{who} applies index {index}, {command}. It was already in use and is now committed.',
  Applied: '{who} applies index {index}, {command}: {result}.',

  OperationRedirected: '{who} was told that {to} is the leader, so it asks {to}.',
  OperationRetried:
    '{who} has no result yet, so it now tries {to} (retry {retries}). If an earlier attempt was appended, that one may still take effect.',
  OperationRests: 'The attempt failed: {reason}. {who} waits briefly and retries.',
  operationFailed: '{operation} did not take effect: {reason}.',
  operationUnknown: 'The outcome of {operation} is unknown: {reason}.',
  earlierAttemptUnknown:
    'The outcome of {operation} is unknown, because an earlier attempt may have taken effect. The last attempt failed: {reason}.',

  ReadForwarded:
    '{who} may be behind, so it asks its leader {leader} how much of the log must be applied before the read can be answered.',
  ReadStarted:
    '{who} records its commitIndex. It will answer once a majority has acknowledged round {round} of AppendEntries, which begins after the read arrives.',
  readAwaitsCommit:
    'The read has to wait: {who} has not committed anything in its own term yet, so its commitIndex may be out of date.',
  RoundBegun:
    'The messages that {who} sends from now on belong to round {round}. Each reply shows that {who} was still the leader when the round began.',
  RoundAnswered: 'Too few voters have acknowledged round {round} so far, so {who} keeps waiting.',
  roundConfirmed: 'Enough voters have acknowledged round {round}. So {who} was still the leader when the round began.',
  ReadIndexKnown:
    'The reads waiting at {who} can be answered once index {readIndex} is applied. That index covers everything that was committed when they arrived.',
  ReadWaits: 'The client has seen more than {who} has applied. {who} will answer once it has caught up.',
  ReadIndexGiven: '{who} tells {to} that index {readIndex} covers everything that was committed when the read arrived.',
  readIndex:
    '{who} answers the read from its state machine at index {index}. A majority has confirmed who the leader is.',
  lease:
    '{who} answers the read from its state machine at index {index}. Its lease is valid, so it does not contact the other servers.',
  local:
    '{who} answers the read from its state machine at index {index}. It did not ask a majority, so the answer may be stale.',
  readSentOn: '{who} can no longer confirm the read, so it rejects it. As far as it knows, {leader} is the leader.',
  readWithoutLeader: '{who} does not know of a leader that could confirm a read, so it rejects the read.',
  readTooLate: '{who} rejects the read, because the leader can no longer confirm it.',
  LeaseGained:
    'A majority has acknowledged round {round}. These servers will not vote for another candidate for a while, so {who} may answer reads on its own.',
  leaseHolds: '{who}’s lease is still valid, so it does not have to ask a majority.',
  noLease: '{who} has no lease at the moment, so it has to ask a majority first.',

  CopyFound: '{who} finds {client}’s request {request} in its log, at index {index}, and does not append it again.',
  sessionAsked: '{who} asks {to} for a session, so that each of its commands runs only once.',
  keepAliveAsked: '{who} asks {to} to keep its session open.',
  SessionGranted: '{who} has a session. Its ID, {session}, is the index of the entry that opened it.',
  noSessionId: '{who} gets the reply “ok” without a session ID, so it has no session.',
  SessionKept: '{who} is told that session {session} is still open, because its keep-alive has been applied.',
  SessionLost: '{who} is told that session {session} has expired. The servers have forgotten that session’s requests.',
  sessionMissed: '{who} could not get a session, so it does not send the commands that were waiting for one.',
  keepAliveMissed: '{who} does not know whether its session was renewed.',
  SessionExpired:
    '{who}’s state machine forgets session {session} and its responses. Every server does the same when it applies this entry.',
  CopyFiltered:
    'Request {sequence} of session {session} has already run. {who} returns the stored response and changes nothing.',
  CommandExpired:
    '{who} can no longer tell whether request {sequence} of session {session} has run. It therefore skips the request and replies that the session has expired.',

  SnapshotTaken:
    '{who} has a snapshot of its state machine with {size} {size:item|items}. It ends at index {lastIndex}, term {lastTerm}.',
  LogDiscarded:
    'The snapshot is on disk, so {who} no longer needs {count} {count:entry|entries}. Its log begins after index {toIndex}.',
  SnapshotSendingStarted:
    '{who} no longer has the entries that {follower} needs, so it sends the snapshot up to index {lastIndex}.',
  SnapshotChunkReceived: '{who} has {received} of the {size} {size:item|items} of {leader}’s snapshot.',
  SnapshotChunkAnswered:
    '{follower} has {received} of the {size} {size:item|items} of the snapshot. {who} sends the next ones.',
  PartialSnapshotDropped: '{who} drops {received} {received:item|items} of a snapshot that will never be complete.',
  SnapshotInstalled: 'The snapshot replaces {who}’s state machine and its whole log up to index {lastIndex}.',
  entriesKept:
    'The snapshot replaces {who}’s state machine. {who} keeps {count} {count:entry|entries} that {count:follows|follow} it in the log.',
  SnapshotIgnored: '{leader}’s snapshot ends at index {lastIndex} and tells {who} nothing new.',

  TransferStarted: '{who} stops accepting commands and brings {to} up to date, so that {to} can take over.',
  TargetCaughtUp: '{to} stores everything that {who} has, so {who} tells it to start an election at once.',
  timeout: '{to} did not take over in time, so {who} aborts the transfer and accepts commands again.',
  replaced: '{who} is told to hand over to another server, so the transfer to {to} ends.',
  ordered: '{who} is told to remain the leader, so the transfer to {to} ends and {who} accepts commands again.',
  targetRemoved: '{to} is no longer a voter and cannot be elected, so {who} aborts the transfer.',
  TransferDone: 'The transfer is done. {who} is the leader of term {term}, and no server had to wait for a timeout.',
  TimeoutNowIgnored: '{from} told {who} to start an election, but {who} does not.',

  ConfigurationAdopted:
    '{who} switches to the configuration at index {index} without waiting for it to be committed: {configuration}.',
  ConfigurationRestored:
    'The entry with {who}’s configuration was removed, so {who} reverts to the previous one: {configuration}.',
  CatchUpStarted:
    '{who} sends its log to {servers}. The first round goes up to index {endIndex}. New servers cannot vote until they have caught up.',
  CatchUpRoundEnded: 'Round {round} of {rounds} [[took {duration}||is over]].',
  OK: '{who} replies OK: the new configuration is committed.',
  NOT_LEADER: '{who} replies NOT_LEADER: only a leader can change the configuration. Nothing was changed.',
  notLeaderButKnown:
    '{who} replies NOT_LEADER: only a leader can change the configuration, and {who} believes that {leader} is the leader. Nothing was changed.',
  TIMEOUT: '{who} replies TIMEOUT: the new server did not catch up in time. Nothing was changed.',
  RETRY: '{who} replies RETRY: the configuration cannot be changed at the moment. Nothing was changed.',
  REFUSED: '{who} replies REFUSED: the change is redundant, invalid or ruled out by the settings.',
  UNKNOWN: '{who} replies UNKNOWN: it has been replaced as leader, and the new leader may still complete the change.',
} as const;
