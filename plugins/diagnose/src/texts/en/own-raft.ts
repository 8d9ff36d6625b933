import { did } from '#languages/code/texts/en/deviations.ts';

/**
 * For each dangerous deviation, what the traced server did and what Raft does instead. The phrases have no subject: the
 * server's name or "Raft" is put in front.
 */
const dangers = {
  termFalls: { did: did.termFalls, raft: 'never lowers its term' },
  hidesTerm: {
    did: 'rejects an old leader without telling it the newer term',
    raft: 'replies with term {currentTerm}, so that the old leader steps down',
  },
  ignoresTerm: { did: did.ignoresTerm, raft: 'adopts the newer term and becomes a follower' },
  keepsRole: { did: did.keepsRole, raft: 'becomes a follower whenever it sees a newer term' },
  keepsVote: { did: did.keepsVote, raft: 'clears its vote in each new term' },
  obeysOldTerm: { did: did.obeysOldTerm, raft: 'rejects the request and changes nothing' },
  countsOldAnswer: { did: did.countsOldAnswer, raft: 'ignores replies to requests it sent in an older term' },
  startsBadly: { did: did.startsBadly, raft: 'increments its term and votes for itself in every election' },
  votesTwice: { did: did.votesTwice, raft: 'denies the second vote' },
  forgetsVote: { did: did.forgetsVote, raft: 'keeps its vote until the term changes' },
  votesForOlderLog: { did: did.votesForOlderLog, raft: 'denies the vote' },
  claimsNewerLog: {
    did: 'overstates how up to date its log is when requesting votes',
    raft: 'sends the index and term of its last entry',
  },
  leadsUnelected: { did: did.leadsUnelected, raft: 'waits for votes from a majority, and counts each voter once' },
  sendsUnelected: { did: did.sendsUnelected, raft: 'checks that it is still the leader when it builds a request' },
  restartsTimer: {
    did: 'restarts its election timer although it rejects {peer}’s request',
    raft: 'leaves the timer running',
  },
  keepsTimer: { did: did.keepsTimer, raft: 'restarts the timer, even if it rejects the entries' },
  preVoteChanges: {
    did: 'changes its term or its vote in response to a pre-vote',
    raft: 'leaves its state unchanged on a pre-vote',
  },
  preVotesForOlderLog: {
    did: 'grants a pre-vote to {peer}, whose log is less up to date than its own',
    raft: 'denies the pre-vote',
  },
  skipsPreVotes: {
    did: 'starts an election with {votes} of {voters} pre-votes',
    raft: 'waits for pre-votes from a majority',
  },
  acceptsMismatch: { did: did.acceptsMismatch, raft: 'rejects the request, even if it is a heartbeat' },
  cutsLog: { did: did.cutsLog, raft: 'keeps the entry, because a request can arrive late' },
  keepsConflict: { did: did.keepsConflict, raft: 'removes the first conflicting entry and all that follow it' },
  storesOther: { did: did.storesOther, raft: 'stores each new entry once, at the same index as in the leader’s log' },
  confirmsTooMuch: { did: did.confirmsTooMuch, raft: 'acknowledges only what the request covers' },
  matchesTooMuch: {
    did: did.matchesTooMuch,
    raft: 'uses {confirmed}: prevLogIndex plus the number of entries in a request that this follower has accepted',
  },
  sendsOtherLog: { did: did.sendsOtherLog, raft: 'sends the term at prevLogIndex, and the entries right after it' },
  sendsOtherCommit: { did: did.sendsOtherCommit, raft: 'sends its own commit index' },
  overwrites: { did: did.overwrites, raft: 'only appends while it is the leader' },
  appendsUnelected: { did: did.appendsUnelected, raft: 'rejects the command' },
  appendsOtherTerm: { did: did.appendsOtherTerm, raft: 'tags a new entry with its current term' },
  commitFalls: {
    did: 'lowers its commit index from {commitIndex} to {newCommitIndex}',
    raft: 'never lowers its commit index',
  },
  commitsUnchecked: {
    did: did.commitsUnchecked,
    raft: 'commits up to index {mayCommit}: only what the leader has committed and an accepted request covers',
  },
  commitsOlderTerm: { did: did.commitsOlderTerm, raft: 'waits until an entry from its own term is on a majority' },
  commitsMinority: { did: did.commitsMinority, raft: 'counts only the entries that each voter has acknowledged' },
  commitsUnsaved: { did: did.commitsUnsaved, raft: 'saves a new entry before it counts it' },
  voteUnsaved: { did: did.voteUnsaved, raft: 'saves the vote first, then replies' },
  ownVoteUnsaved: { did: did.ownVoteUnsaved, raft: 'saves its term and vote when it starts an election' },
  entriesUnsaved: { did: did.entriesUnsaved, raft: 'saves the entries first, then replies' },
  losesState: { did: did.losesState, raft: 'saves all three before it replies, and reads them when it starts' },
  startsAhead: { did: did.startsAhead, raft: 'starts as a follower, and learns from the leader what is committed' },
  appliesAgain: { did: 'applies the entry at index {index} again', raft: 'continues after index {lastApplied}' },
  skipsEntry: {
    did: 'applies the entry at index {index} right after index {lastApplied}',
    raft: 'applies every entry in log order',
  },
  appliesUncommitted: { did: did.appliesUncommitted, raft: 'applies up to index {commitIndex}' },
  appliesOther: {
    did: 'applies a command at index {index} that differs from the one in its log',
    raft: 'applies the command in that entry',
  },
  snapshotsUncommitted: { did: did.snapshotsUncommitted, raft: 'puts only applied entries into a snapshot' },
  snapshotsOtherTerm: { did: did.snapshotsOtherTerm, raft: 'records term {entryTerm}, the term of that entry' },
  installsOldSnapshot: {
    did: did.installsOldSnapshot,
    raft: 'ignores a snapshot that covers only entries it has already committed',
  },
  retainsOther: {
    did: did.retainsOther,
    raft: 'keeps the later entries if its log has the snapshot’s last entry, and otherwise discards the log',
  },
  stacksChanges: {
    did: 'changes the configuration before the last change is committed',
    raft: 'makes one change at a time',
  },
  changesTooMany: {
    did: 'changes several voters at once',
    raft: 'changes one voter, or goes through a joint configuration',
  },
  changesTooEarly: {
    did: 'changes the configuration before it has committed an entry from its own term',
    raft: 'first commits an entry from term {newTerm}',
  },
} as const;

const harmless = {
  refusesNewTerm: 'A server rejects the first AppendEntries from a newer term. The leader sends it again.',
  refusesEntries:
    'A follower rejects entries that match its log. Nothing is acknowledged, so the leader just tries again.',
  refusesVote: 'A server denies a vote that Raft would grant. That can cost an election, but no entries are lost.',
  ignoresCandidate:
    'A server ignores a candidate and its newer term. It does not vote, and learns the term from the next leader.',
  ignoresLateAnswer: 'A server drops a late reply that carries a newer term. This is equivalent to a lost reply.',
  answersOldTerm: 'A reply carries an older term than its sender’s. At worst the other side ignores it.',
  notesLeaderAsVote: 'A server sets votedFor to the sender of a message. That vote is never counted.',
  staysCandidate: 'A server remains a candidate although its term has a leader. It cannot win this term any more.',
  stepsDown: 'A server gives up its role without hearing of a newer term. That costs an election at most.',
  stepsDownUnseen:
    'A leader starts an election. If it stepped down first, the trace does not show what else that changes, such as its vote. Call StateChanged there, so that it can be checked.',
  leadsLate:
    'A candidate has a majority but is not the leader yet, which only costs time. If your code becomes leader immediately, it calls the logger too early.',
  commitsLate:
    'A server commits later than it could, so clients wait longer. If your code does commit immediately, it must be calling the logger too early.',
  cutsEarly:
    'A follower removes conflicting entries as soon as it rejects a request. The leader would replace them anyway.',
  installsLate:
    'A follower does not install a snapshot immediately. Everything in it is committed, so nothing is lost.',
  waitsLonger:
    'A server restarts its election timer on seeing a newer term or a pre-vote, without granting a vote. The next election may begin later.',
  waitsShorter:
    'A server does not reset its election timer when it votes, gets a snapshot or first hears from a leader. That can cost an election.',
  waitsEqually:
    'A server waits the same amount of time before each election. No entries are lost, but servers that split the vote once may do so again and again.',
  preVotesDespiteLeader:
    'A server grants a pre-vote although it has just heard from its leader. No entries are lost, but a working leader may be replaced.',
  ignoresOldLeader: 'A server does not answer the leader of an older term. This is equivalent to a lost reply.',
  neverGoesBack:
    'A leader hears that a follower has rejected its entries, and for over a second sends neither earlier entries nor a snapshot. No entries are lost, but the follower is kept waiting.',
} as const;

const values = {
  messageTerm: 'term in the message',
  answerTerm: 'term in the reply',
  currentTerm: 'its previous term',
  newTerm: 'its term afterwards',
  votedFor: 'its previous vote',
  newVote: 'its vote afterwards',
  lastLogTerm: 'lastLogTerm in the request',
  lastLogIndex: 'lastLogIndex in the request',
  lastTerm: 'term of its last entry',
  lastIndex: 'its last index beforehand',
  newLastIndex: 'its last index afterwards',
  voters: 'voters',
  votes: 'votes, including its own',
  prevLogIndex: 'prevLogIndex in the request',
  prevLogTerm: 'prevLogTerm in the request',
  termThere: 'term of its own entry there',
  entries: 'entries in the request',
  leaderCommit: 'leaderCommit in the request',
  commitIndex: 'its previous commit index',
  newCommitIndex: 'its commit index afterwards',
  mayCommit: 'highest index it may commit',
  majorityHas: 'last index confirmed by a majority',
  confirmed: 'last index confirmed by the follower',
  index: 'index in this step',
  entryTerm: 'term of the entry',
  lastApplied: 'last index previously applied',
  savedTerm: 'term on its disk',
  savedVote: 'vote on its disk',
  savedIndex: 'last index on its disk',
  snapshotIndex: 'previous end of its snapshot',
  newSnapshotIndex: 'end of its snapshot afterwards',
  snapshotTerm: 'last term of its snapshot',
  configurationIndex: 'index of the last change',
} as const;

const calls = {
  RequestVoteRequest: 'MessageReceived in the RequestVote handler',
  RequestVoteResponse: 'MessageReceived for replies to RequestVote',
  PreVoteRequest: 'MessageReceived in the PreVote handler',
  PreVoteResponse: 'MessageReceived for replies to PreVote',
  AppendEntriesRequest: 'MessageReceived in the AppendEntries handler',
  AppendEntriesResponse: 'MessageReceived for replies to AppendEntries',
  InstallSnapshotRequest: 'MessageReceived in the InstallSnapshot handler',
  InstallSnapshotResponse: 'MessageReceived for replies to InstallSnapshot',
  Cluster: 'Cluster, before a test starts its servers',
  Started: 'Started, after a server has read its disk',
  TimerFired: 'TimerFired, where a server starts an election',
  CommandReceived: 'CommandReceived, where a leader appends a command',
  WriteCompleted: 'WriteCompleted, wherever a server saves its state',
} as const;

const mistakes = {
  missing:
    'A call is missing: {call}. This line shows that the code ran, but no line records it. Add the call on every exit path of that code.',
  unheard:
    'A call seems to be missing: {call}. The server acts on replies that were sent, but no line records their arrival. Add the call on every exit path of that code. If it is there, the server acts too early.',
  early:
    'A call is made before the work is done: {call}. The change appears only in the server’s next line. Move the call to the end, before the lock is released.',
  otherAnswer:
    'A call is made before the work is done: {call}. The other server receives a different reply from the one in this line. Move the call to the end; with defer in Go, pass a pointer to the reply.',
  noRequest:
    'A reply is logged without its request, so it is unclear what it acknowledges. Add "request" to this call: {call}.',
  badMember:
    '"{name}" is missing or cannot be read. Expected: the names from figure 2, whole numbers for terms and indexes, a role as a word, and at most 99 servers. In Go, only exported (capitalized) fields are written.',
  unexplained:
    '{name} has changed, but the event on this line cannot be the cause. Call the logger wherever your code changes it, before the lock is released.',
  silentServer:
    'Server {name} replies, but no line records that it started. Open the files from all servers together, and log Started on each server.',
  stranger:
    'Server {name} takes part, but the Cluster line does not include it. Put the total number of servers, or their names, on that line.',
  notJson:
    'This line is not a single JSON object of at most 4 MB. If several processes write to one file, copy the current logger.',
  noSnapshot:
    'The start of the log is missing, but the state has no snapshot that covers it. Add snapshotIndex and snapshotTerm to the state.',
  overtaken:
    'This line shows a change that is not logged until later, at line {laterLine}. So two handlers on this server are running at the same time: a lock seems to be missing. Hold one lock in every handler and timer, and call the logger before you release it.',
  overwritten:
    'The beginning of the trace is lost: several processes seem to have overwritten each other in this file. Copy the current logger and write Cluster only in the test, or give each process its own file with RAFT_TRACE=trace-%p.jsonl.',
  noFields:
    '"{name}" has no named fields. An older raftlog.py wrote protobuf messages, classes with __slots__ and tuples that way. Copy the current logger. A message must be an object, a dict or a named tuple.',
  noSteps:
    'None of the servers does anything. Add the TimerFired and MessageReceived calls, and run a test with an election. If the calls are there, the election timer never fires: check that it is started, and that no lock stays held.',
} as const;

/** What keeps a cluster from working, and where to look in the code. */
const stalls = {
  silent: {
    what: '{who} logs nothing after {at}, although it has not been stopped.',
    hint: 'That is likely a deadlock: even a server that is cut off starts elections. After this line, look for a lock that is not released, a channel or an RPC that waits while the lock is held, or a timer that is not set again. If your test stopped it, write Crashed there.',
  },
  silentLeader: {
    what: '{who} is the leader, but logs nothing after {at}, although it has not been stopped.',
    hint: 'Unless your test has cut it off for good, that is likely a deadlock. After this line, look for a lock that is not released, or a channel or an RPC that waits while the lock is held.',
  },
  blocks: {
    what: '{who} does nothing for {quiet}, while a vote request from {peer} is waiting. Servers are blocked like this {count} times in {for}.',
    hint: 'Release the lock before an RPC, a sleep or a send on a channel. An RPC to a server that is cut off can take seconds.',
  },
  noWinner: {
    what: '{count} elections in {for} end without a winner, although a majority responds. {who} loses the first.',
    hint: 'The votes are split. Draw a new random timeout for each election, from a range much wider than an RPC’s round-trip time.',
  },
  neverLeads: {
    what: '{who} has votes from a majority, but does not become leader. {count} elections in {for} end without a winner.',
    hint: 'Check how a candidate tallies votes: its own vote counts, a majority is enough, and it must not wait for all replies.',
  },
  refusesVotes: {
    what: '{who} denies {peer} a vote that Raft would grant. {count} elections in {for} end without a winner.',
    hint: 'Check the vote rule: a newer term clears the vote, and a log that is equally up to date is good enough.',
  },
  noHeartbeats: {
    what: '{who} is the leader, but {peer} gets no heartbeat for {quiet} and starts an election. {count} leaders are replaced like this.',
    hint: 'A leader must send to every follower immediately and then periodically, well within the shortest election timeout. If it has discarded the entries a follower needs, it must send a snapshot.',
  },
  ignoresHeartbeats: {
    what: '{who} starts an election only {quiet} after it heard from its leader {peer}. {count} leaders are replaced in {for}.',
    hint: 'Restart the election timer on every AppendEntries from the current leader, and when granting a vote.',
  },
  leaderTimesOut: {
    what: '{who} starts an election while it is the leader and a majority follows it. {count} leaders are replaced in {for}.',
    hint: 'A leader must ignore its election timer.',
  },
  slowRepair: {
    what: '{who} repairs {peer}’s log too slowly: it backs up only one entry per reply ({value} to {lastValue} in {for}).',
    hint: 'Have the follower return the conflicting term and its first index, so that the leader can skip a whole term. Send the next request at once.',
  },
  stuckRepair: {
    what: '{who} does not repair {peer}’s log: {count} requests in {for} are rejected, and none goes back beyond index {lastValue}.',
    hint: 'After a rejection, a leader must lower nextIndex, or send its snapshot if it has discarded those entries.',
  },
  refusesFitting: {
    what: '{who} rejects entries from {peer} that match its log. It rejects {count} requests in {for}, and accepts none.',
    hint: 'Check how a follower compares prevLogIndex and prevLogTerm with its log, and that it sets success.',
  },
  sendsNoEntries: {
    what: '{who} has entries after index {value}, but does not send them to {peer}, which answers {count} requests in {for}.',
    hint: 'Every request, including heartbeats, should carry the entries from nextIndex on.',
  },
  neverCommits: {
    what: '{who} could commit more, but its commit index stays at {value} for {for}.',
    hint: 'A leader commits an entry from its own term once a majority (counting the leader) has it. A follower takes leaderCommit from every request that it accepts, including heartbeats.',
  },
  hidesCommit: {
    what: '{who} has committed more, but keeps sending leaderCommit {value} to {peer} for {for}.',
    hint: 'Every AppendEntries, including heartbeats, must carry the current commit index.',
  },
  neverApplies: {
    what: '{who} has committed the entry at index {value}, but does not apply it for {for}.',
    hint: 'Wake the code that applies entries whenever the commit index advances, on leaders and on followers.',
  },
} as const;

const ending = {
  led: 'The trace ends after {end}. A majority last followed a leader at {at}: {who}, in term {term}, with commit index {commitIndex}.',
  neverLed: 'The trace ends after {end}, and no server ever became leader.',
  elections: 'Since then, {who} has started {count} {count:election|elections}.',
  waiting:
    'No line says that the servers were stopped. If your test hung, look for a deadlock after the last line of {servers}: any server other than the leader would have started an election.',
  lastLine: '{who} (line {line} of {file})',
  quiet:
    '{who} logs nothing after {at} ({place}). If your test has not cut it off or stopped it, look for a deadlock there.',
} as const;

/** Texts for checking a trace from the user's own Raft implementation. */
export const ownRaft = {
  dangers,
  harmless,
  values,
  calls,
  mistakes,
  stalls,
  ending,
  line: 'Line {line} of {file}',
  first: '{place} is the first step that Raft would not take.',
  later: '{place} is a later step that Raft would not take. It may be a consequence of the first.',
  stalled: 'No dangerous steps, but the cluster stops working.',
  stalledAt: '{place} shows what keeps the cluster from working.',
  stallsTitle: 'Signs that the cluster is not working',
  breaksFigure2: 'This violates Figure 2 of the Raft paper.',
  breaksRule: 'This breaks a rule of Raft.',
  noLoss: 'In this trace the cluster as a whole loses no committed entry, but in another run it might.',
  loss: 'This run loses data ({place}): {who} leads or commits without having the entry that was committed at index {index}.',
  alsoFlawed: 'The trace also has an error. The steps after it were not checked.',
  sentence: '{who} {does}.',
  fine: 'No dangerous steps in {lines} {lines:line|lines}.',
  flawed: 'Fix the trace first: as it stands, it cannot show whether your Raft is correct.',
  unjudged: 'Not checked, because the trace has an error.',
  cluster: 'Cluster {nth}',
  clusters: 'Clusters in the trace',
  harmlessTitle: 'Harmless differences',
  dangersTitle: 'Dangerous steps',
  times: '{count} {count:time|times}, first at line {line} of {file}',
  outlived: '{count} {count:line|lines} from stopped servers {count:was|were} left out.',
  fromZero: 'in your trace, which counts from 0',
  inPage: 'To see it in the picture, run "raftlight" and drop the trace on the page.',
  noTrace: '{file} is not a trace of your own Raft, or cannot be read. Open traces and other logs separately.',
  cutOff: 'Only the first part of {file} could be read.',
  yours: 'Your {who}',
  state: '{role}, term {term}, vote: {vote}, committed up to {commitIndex}',
  playOn: 'Continue with Raft',
  window: 'All lines were checked. The picture covers line {line} of {file} to line {lastLine} of {lastFile}.',
  share:
    'A trace cannot be included in a link or a scenario. Send its files too: the link asks for them, and then opens this moment of the recorded run.',
  wanted: 'This link points to a moment in a trace. Open the trace files to go there.',
  title: 'Your own Raft',
  about: 'Raftlight finds the first step that Raft would not take.',
  logger: 'Add this logger to your project.',
  call: 'Call it at the end of every event handler.',
  run: 'Run your test, and drop my.jsonl on this page.',
  byHand: 'Copy it manually',
  traceLimits: 'A trace does not record timeouts or cut connections, so its replay shows no running timers or cuts.',
  takesOver: 'Raft takes over from here.',
  copy: 'Copy',
  copied: 'Copied',
} as const;
