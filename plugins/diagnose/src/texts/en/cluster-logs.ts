/** Findings from the logs of a real cluster. `{from}` and `{to}` are times. */
const found = {
  started: '{servers} started.',
  led: '{leader} was the leader.',
  ledTerm: '{leader} was the leader in term {term}.',
  elected: '{leader} was elected leader.',
  electedInTerm: '{leader} was elected leader in term {term}.',
  electedWithVotes: '{leader} was elected leader in term {term} with {votes} of {voters} votes.',
  noLeader: 'No leader for {duration}, until {to}.',
  noneKnown: 'Requests were rejected because there was no leader, and these logs never show one.',
  before: 'Before that, {text}',
  noLeaderFor: 'No leader for {duration}.',
  endedFor: 'The {count:process|processes} on {servers} ended: {reason}.',
  failedStarts: '{servers} was started {count} more {count:time|times} and exited immediately: {reason}.',
  paused: '{servers} was paused.',
  refused: 'Connections were refused, so no process was listening there.',
  othersDown: 'No other server could win with {servers} also down.',
  othersAway: 'No other server could win, because {servers} could not take part either.',
  noLeaderToTheEnd: 'No leader for the rest of the logs.',
  neverLed: 'Elections were started, but these logs show no leader.',
  termRose: 'The term rose from {term} to {last}.',
  leadershipLost: '{server} reported that it had lost leadership.',
  peerSilent: '{server} got no response from {peer}.',
  peerRefuses: '{server} could not connect to {peer}: connections were refused, so no process was listening there.',
  initialized: '{server} initialized a new Vault cluster.',
  sealed: '{servers} {count:is|are} sealed and waiting to be unsealed. A sealed server is running but does not vote.',
  sealedUntil: '{servers} {count:was|were} sealed until {to}. A sealed server is running but does not vote.',
  wereSealed: '{servers} {count:was|were} running but sealed, and could not vote.',
  stopped: 'The {count:process|processes} on {servers} {count:was|were} told to stop.',
  failed: 'The {count:process|processes} on {servers} ended with an error.',
  diskFull: 'The {count:process|processes} on {servers} exited because the disk was full.',
  vanished:
    'The {count:process|processes} on {servers} ended, and {count:its log does|their logs do} not say why. {count:It|They} may have been killed, or the machine may have failed.',
  ended: 'The {count:process|processes} on {servers} {count:was|were} no longer running. These logs do not say why.',
  termWentBack:
    '{server}’s term went back from {term} to {lower}. It may have lost its data, or stopped before it had saved the term.',
  startedAgain: '{server} restarted.',
  startedAgainAt: '{servers} restarted at {to}.',
  frozen:
    '{servers} was inactive for {duration}, until {to}, and then resumed. Either the process or its machine was paused.',
  cutOff: '{servers} had no contact with {peers} until {to}.',
  cutOffToTheEnd: '{servers} had no contact with {peers} for the rest of the logs.',
  cutOffFromAll: '{servers} had no contact with any other server until {to}.',
  cutOffFromAllToTheEnd: '{servers} had no contact with any other server for the rest of the logs.',
  lostContact: '{servers} lost contact with {peers}.',
  unheard: '{peers} stopped hearing from {servers}.',
  lostAll: '{servers} lost contact with all other servers.',
  oneWay: 'Some messages still arrived, but only in one direction.',
  certificate: 'A certificate was not accepted.',
  snapshotSent: '{server} sent a snapshot to {peer}, because its log no longer had the entries that {peer} needed.',
  outsider: '{server} is running but is not a voter in the cluster, so it does not start elections.',
  neverSeen:
    '{servers} {count:is a voter|are voters} in the cluster, but nothing in the logs shows {count:it|them} running. The others could not reach {count:it|them}.',
  neverReached:
    '{servers} {count:is a voter|are voters} in the cluster, but nothing in the logs shows {count:it|them} running. {missing} could not reach {count:it|them}.',
  clockAhead: '{server}’s clock is about {by} ahead of the others. This report corrects its timestamps.',
  clockBehind: '{server}’s clock is about {by} behind the others. This report corrects its timestamps.',
  clocksDiffer:
    'The clocks on {server} and {peer} differ by at least {by}. These logs do not show which of them is right, so times may be off by that much.',
  clockMeasured: '{server} measured a difference of {by} between its clock and {peer}’s.',
} as const;

/** How long there was no leader, when the logs give only bounds. */
const lengths = {
  atLeast: 'at least {least}',
  atMost: 'up to {most}',
  between: '{least} to {most}',
  unknown: 'an unknown time',
  assuming: '{length} (if the election timeout is {timeout})',
} as const;

/** Why a process ended. */
const reasons = {
  killed: 'it was killed',
  outOfMemory: 'it was killed because it ran out of memory',
  removed: 'the server had been removed from the cluster',
  dataLost: 'its disk is missing entries that it used to have',
  damaged: 'its data on disk is corrupt',
  shutDown: 'it shut itself down',
  booted: 'its machine went down and rebooted',
  exit: 'it failed with exit code {code}',
  error: 'it reported an error',
} as const;

/** Errors that the servers reported themselves. */
const complaints = {
  certificate: '{servers} reported that a certificate was not accepted.',
  certificateAddress: '{servers} reported a certificate that is valid only for other addresses.',
  certificateExpired: '{servers} reported a certificate that has expired, or is not valid yet.',
  wrongCluster:
    '{servers} reported that the cluster IDs differ: the servers belong to two clusters, or one has old data.',
  unknownHost: '{servers} could not resolve another server’s hostname.',
  quota: '{servers} reported that the database has reached its quota. Writes are rejected until the alarm is disarmed.',
  corrupt:
    '{servers} reported that the servers’ data is inconsistent. Writes are rejected until the alarm is disarmed.',
  removedPeer: '{servers} rejected a server that had been removed from the cluster but was still running.',
  pendingChange: '{servers} could not start an election, because a configuration change had not been applied yet.',
  noVoters:
    '{servers} started with an empty set of voters, so no election was possible there. Check controller.quorum.voters, or how the storage was formatted.',
} as const;

const members = {
  added: '{peer} was added to the cluster.',
  addedAsLearner: '{peer} was added to the cluster as a learner.',
  promoted: '{peer} was promoted from learner to voter.',
  demoted: '{peer} is no longer a voter.',
  removed: '{peer} was removed from the cluster.',
} as const;

/** Why a leader lost its leadership. */
const causes = {
  stopped: '{leader}, the leader, was told to stop.',
  failed: 'The leader process on {leader} ended with an error.',
  diskFull: 'The leader process on {leader} ended because its disk was full.',
  vanished: 'The leader process on {leader} ended, and its log does not say why.',
  ended: 'The leader process on {leader} ended.',
  endedTogether:
    'The processes on {leader} (the leader) and on {peers} ended together. None of them logged losing contact with the others, which is typical of a power failure.',
  frozen: '{leader}, the leader, was unresponsive: either its process or its machine was paused.',
  sealed: '{leader}, the leader, was sealed.',
  cutOff: '{leader}, the leader, had lost contact with {peers}.',
  cutOffAndLeft: '{leader}, the leader, lost its majority and stepped down. It had lost contact with {peers}.',
  quorumLost: '{leader}, the leader, stepped down, because it had stopped hearing from a majority.',
  endedFor: 'The leader process on {leader} ended: {reason}.',
  removed: '{leader}, the leader, was removed from the cluster.',
  removedAndLeft: '{leader}, the leader, was removed from the cluster and stepped down.',
  unheard: '{peer} stopped hearing from {leader}, the leader.',
  timeouts: '{leader} had to step down, because {peer} has a much shorter election timeout and started an election.',
  nobodyKnown: 'The logs do not show who the previous leader was.',
  slowDisk: 'The disk on {leader}, the leader, was so slow that its heartbeats came too late.',
  pausedOrHung: '{leader}, the leader, was paused, or its disk hung.',
  fullDisk: 'The disk on {leader}, the leader, was full, so it could not write new entries.',
  failedDisk: '{leader}, the leader, could not write new entries to its disk.',
  slowProcess: '{leader}, the leader, did not get enough CPU time, so its heartbeats came too late.',
  slowHeartbeat: '{leader}, the leader, sent its heartbeats too late.',
  majorityGone: '{leader}, the leader, lost its majority because {peers} did not respond.',
  majorityEnded: '{leader}, the leader, lost its majority because the {count:process|processes} on {peers} had ended.',
  someEnded: 'The {count:process|processes} on {peers} had ended.',
  shutdown: '{peers} {count:was|were} told to stop, so no majority was left.',
  ordered: '{leader} was told to transfer leadership.',
  handedOver: '{leader} transferred leadership.',
  stopping: '{leader} was told to stop and transferred leadership.',
  returned:
    '{peer} came back with a higher term, so {leader} had to step down. {peer} had raised its term with every election it failed to win. PreVote prevents this.',
  challenged: '{leader} had to step down, because {peer} had started an election.',
  replaced:
    '{leader}, the leader, stepped down when it learned of a later term. The logs do not say why that term began.',
  unknown: 'The logs do not say why {leader} stopped being the leader.',
} as const;

/** Elections that a server did not win, and why. */
const elections = {
  one: '{server} started an election for term {term} and lost it.',
  two: '{server} started two elections, for term {term} and for term {last}, and lost both.',
  many: '{server} started {count} elections, from term {term} to term {last}, and lost all of them.',
  some: '{server} started {count:an election|elections} and did not win.',
  pre: '{server} asked {count} {count:time|times} whether it could win an election, but never got a majority.',
} as const;

/** What logs that name no leader show about a server's elections. */
const candidacy = {
  pre: '{server} asked whether it could win an election.',
  some: '{server} asked for votes {count:once|several times}.',
  one: '{server} started an election for term {term}.',
  many: '{server} started at least {count} elections, from term {term} to term {last}.',
  votes: 'At its last count, {server} had {count} {count:vote|votes}, including its own.',
  preVotes: 'At its last count, {server} had {count} {count:pre-vote|pre-votes}, including its own.',
  granted: '{voters} agreed.',
  loop: '{server} is in a loop: it cannot win while the others have a leader, and each new election raises its term.',
} as const;

const refusals = {
  unknown: '{voters} refused.',
  olderLog: '{voters} refused, because {server}’s log was behind.',
  votedForOther: '{voters} refused, having already voted for another candidate.',
  hasLeader: '{voters} refused, having recently heard from a leader.',
  olderTerm: '{voters} refused, because {server}’s term was out of date.',
  notMember: '{voters} refused, because {server} was not a known voter.',
} as const;

const losses = {
  noAnswer: 'Too few servers responded.',
  otherWon: 'Another candidate won.',
  olderLog: 'Others refused to vote for {server} because its log was behind theirs.',
  votedForOther: 'Others had already voted for another candidate in this term.',
  hasLeader: 'Others refused to vote for it because they had recently heard from a leader.',
  olderTerm: 'Others had already seen a higher term.',
  notMember: 'Others refused to vote for {server} because it was not a voter in their configuration.',
} as const;

/**
 * Findings about slow or failing servers. They say "the log reports", because the log may lack lines and the true count
 * may be higher.
 */
const slow = {
  disk: '{server}’s disk was slow: the log reports {count} {count:write|writes} that took too long.',
  diskFull: '{server}’s disk was full: the log reports {count} {count:write|writes} that failed.',
  diskFailed: '{server} could not write to its disk: the log reports {count} {count:write|writes} that failed.',
  apply: '{server} was slow: the log reports {count} {count:request|requests} that took too long.',
  process: '{server} did not get enough CPU time: the log reports {count} {count:delay|delays}.',
  heartbeat:
    '{server}’s log reports {count} {count:heartbeat that was|heartbeats that were} sent too late. {server}’s disk or CPU may be overloaded.',
  silent: '{server} logged nothing during one write that took {worst}. It was paused, or its disk hung.',
  worst: 'The longest took {worst}.',
  latest: 'The longest gap between heartbeats was {worst}.',
} as const;

/** Violations of Raft's rules. `{peer}` is another server. */
const violations = {
  twoLeaders: '{server} and {peer} were both leaders of term {term}. A term has at most one leader.',
  twoVotes: '{server} voted for {candidate} and for {peer} in term {term}. A server has one vote per term.',
  voteForgotten: '{server} forgot its vote for {peer} in term {term}, so it could vote again.',
  olderLogElected: '{server} voted for {peer} in term {term}, although {peer}’s log was behind its own.',
  termFell: '{server}’s term fell from {from} to {to}. A server keeps its term even across restarts.',
  commitFell: '{server}’s commit index fell from {from} to {to}, although the server did not restart.',
  commitBeyondLog: '{server}’s commit index was {index}, but its log ended at index {last}.',
  leaderRemovedEntries:
    '{server} removed entries from its log while it was the leader: the log ended at index {from}, and then at {to}.',
  committedRemoved: '{server} removed the entry at index {index}, which had been committed.',
  entriesDiffer:
    'Two logs have an entry with index {index} and term {term}, but differ there or just before. The consistency check should prevent this.',
  twoCommitted:
    'Two different entries were committed at index {index}: one from term {term} and one from term {other}.',
  committedMissing:
    '{server} was the leader of term {term} but was missing the entry at index {index}, which had already been committed.',
  olderTermCommitted:
    '{server}, the leader of term {term}, committed the entry at index {index}, which is from an older term. A leader may commit such an entry only together with one from its own term.',
  noMajority: '{server} was the leader of term {term} although it could not have had votes from a majority.',
  twoChanges:
    '{server}, the leader, appended a configuration at index {next} before the one at index {index} was committed. A cluster makes one change at a time.',
  answerLost:
    '{server} told a client that its command had been committed at index {index} with term {term}. A different entry was committed there.',
  saidTerm: '{server} sent a message with term {said}, but its own term was {had}.',
  saidLastIndex: '{server} sent a message about its log up to index {said}, but its log ended at index {had}.',
  saidCommitIndex: '{server} sent a message with commit index {said}, but its own was {had}.',
  futureEntry: '{server} sent a message about a term {term} entry at index {index}, but had not reached that term yet.',
  wrongRole: '{server} acted as a leader or as a candidate in term {term}, without holding that role.',
  gaps: 'Lines in this trace are missing or were changed: it is inconsistent in {count} {count:place|places}.',
} as const;

/** The summary shown above the findings. */
const summary = {
  title: 'What happened to the cluster',
  span: 'The logs for {servers} run from {from} to {to}.',
  inferredFrom: 'inferred from',
  utc: 'Times are in UTC.',
  asWritten: 'Times are shown as logged. Some have no time zone.',
  undated: 'Times are shown as logged, without a date.',
  unknownClocks:
    'The logs do not show whether the servers’ clocks agree. If the clocks differ, times in this report are wrong.',
  mixed:
    '{file} was not read, because it mixes the lines of several servers and some do not say who wrote them. Save each server’s log in a separate file, or export them with the machine’s name in every line.',
  noOutage: 'There was no outage.',
  alwaysLed: 'These logs do not show any period without a leader.',
  perhapsLed: 'These logs do not show whether there was a leader throughout.',
  leaderless: 'The cluster was without a leader {count} {count:time|times}, for {total} in total.',
  leaderlessAtLeast: 'The cluster was without a leader at least {count} {count:time|times}.',
  leaderlessOnce: 'There was no leader for {duration}, starting at {from}.',
  orEarlier: '{time} or earlier',
  more: 'There may have been more such periods.',
  longest: 'The longest of these periods lasted {duration}, starting at {from}.',
  lasting: 'The last failure began at {from} and is still ongoing when the logs end.',
  sameCause: 'This was the cause {count} times.',
  leads: 'When the logs end, {leader} is the leader.',
  leadsInTerm: 'When the logs end, {leader} is the leader in term {term}.',
  nobodyLeads: 'When the logs end, there is no leader.',
  shutDown: 'When the logs end, there is no leader, because {peers} {count:was|were} told to stop.',
  follows: 'When the logs end, {server} still takes {leader} for the leader.',
  unknownLeader: 'The logs do not show who the leader is.',
  legal: 'Nothing in these logs contradicts the rules of Raft.',
  illegal: 'These logs show {count} {count:violation|violations} of Raft’s rules.',
  noTimes: 'These files have no timestamps, so this report only says whether the cluster followed Raft.',
  timeless: 'These lines have no timestamps, so the report only repeats what they state explicitly.',
  nothing: 'The logs show no events that affect leadership.',
  cutShort:
    '{file} is damaged or cut short: only {lines} {lines:line|lines} could be read. The report may miss what happened after that.',
  unknownFile:
    '{file}: none of its {lines} {lines:line|lines} says anything about Raft. Logs from etcd, Consul, Nomad, Vault, rqlite and Kafka (KRaft) are supported.',
  packed: '{file} is an archive that Raftlight cannot read. Unpack it, and open the logs in it.',
  shortLog: '{server}’s log ends at {time}, so it does not show what {server} did after that.',
  severalClusters:
    'These logs seem to come from {count} clusters, because they never mention each other’s servers. This report is about {servers}. For {others}, open their logs separately.',
} as const;

const counted = {
  times:
    'These logs are too long to list every event. For {duration} of the period covered, the report gives only event counts.',
  elections: 'In that time the servers started {elections} {elections:election|elections} and won {won}.',
  noneWon: 'In that time the servers started {elections} {elections:election|elections} and won none.',
  starts: 'A server was started {starts} {starts:time|times}.',
  longest: 'In that time, a server took up to {duration} to find a leader.',
} as const;

/** Texts of the report on a real cluster's logs. */
export const clusterLogs = {
  found,
  lengths,
  reasons,
  complaints,
  members,
  causes,
  elections,
  candidacy,
  refusals,
  losses,
  slow,
  counted,
  violations,
  summary,
} as const;
