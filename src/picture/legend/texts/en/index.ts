import { tallies } from '#texts/en/tallies.ts';
import { messageCard } from './message-card.ts';

/**
 * Every kind of mark. The legend lists its `name`. A card shows its `title`, or else its name, and its `sentence`.
 * A title may use any value of `Meaning`. A sentence may use only `{server}`, which is "the server" where none is meant.
 */
export const markKinds = {
  leader: {
    name: 'Leader',
    title: '{server}: leader of term {term}',
    sentence: 'A leader takes commands and copies its log to the others. The colour shows the term.',
  },
  follower: {
    name: 'Follower',
    title: '{server}: follower in term {term}',
    sentence: 'A follower answers leaders and candidates. The colour shows the term.',
  },
  candidate: {
    name: 'Candidate',
    title: '{server}: candidate in term {term}',
    sentence: '{server} has started an election, and needs the votes of a majority.',
  },
  preCandidate: {
    name: 'Pre-candidate',
    title: '{server}: pre-candidate in term {term}',
    sentence: '{server} asks whether it could win, before it starts an election.',
  },
  learner: {
    name: 'Learner',
    title: '{server}: learner in term {term}',
    sentence: '{server} copies the log. Raft does not count it towards a majority.',
  },
  outside: {
    name: 'Not a member',
    title: '{server}: not a member',
    sentence: '{server} is not in its own configuration, or has no configuration yet.',
  },
  removed: {
    name: 'Removed',
    title: '{server}: no longer a member',
    sentence: '{server} is shut down, and the other servers have removed it from the configuration.',
  },
  crashed: {
    name: 'Crashed',
    title: '{server} has crashed',
    sentence: '{server} does nothing until it restarts. It keeps only what is on its disk.',
  },
  frozen: {
    name: 'Frozen',
    title: '{server} is frozen',
    sentence: '{server} keeps its memory, but does nothing until it resumes.',
  },
  timer: {
    name: 'Election timer',
    title: '{server}’s election timer',
    sentence:
      'The strong part of the outline is the time that is left. A voter whose timer runs out tries to become leader.',
  },
  frozenTimer: {
    name: 'Frozen timer',
    title: '{server}’s election timer is frozen',
    sentence: 'The timer does not run out until it is unfrozen.',
  },
  votes: {
    name: 'Votes so far',
    title: '{server} has counted {count} of {total} voters',
    sentence: 'The votes or pre-votes that {server} has counted. Its own counts too. Raft needs a majority.',
  },
  configuration: {
    name: 'Configuration',
    title: '{server}’s configuration',
    sentence:
      'The members, as {server} sees them. A bar separates old from new members, and learners follow a plus. Dashed means not known to be committed.',
  },
  transfer: {
    name: 'Leadership transfer',
    title: '{server} is handing over to {to}',
    sentence: 'In Raft, a leader takes no commands while its successor catches up and starts an election.',
  },
  pendingWrite: {
    name: 'Pending write',
    title: '{server} is writing to its disk',
    sentence: 'A message beside the disk waits for a write. Each dash is another write in the queue.',
  },
  client: {
    name: 'Client',
    title: 'Client {server}',
    sentence: 'A client sends commands to the cluster and waits for the replies.',
  },
  request: {
    name: 'Request',
    title: 'The request {value}',
    sentence: 'What a client has sent. It looks like its entry in the logs. Click its row to see what decided it.',
  },
  told: { name: 'Was told', sentence: 'The answer that the client has. The client knows nothing else.' },
  inFact: {
    name: 'In fact',
    sentence: 'What has really become of the request so far. Red means that a guarantee to the client is broken.',
  },
  answered: { name: 'Answered request', sentence: 'The time from sending a request to its answer.' },
  uncertain: {
    name: 'Client does not know',
    sentence: 'The client has no definite answer. The line ends with a stroke once the client has stopped waiting.',
  },
  requestDecided: {
    name: 'Write decided',
    sentence:
      'This event commits the write, often before any server knows. Or it commits a rival that rules the write out.',
  },
  requestRun: { name: 'Request runs', sentence: 'The first server runs the command here, or answers the read.' },
  requestErased: { name: 'Request erased', sentence: 'The last copy of the command is removed from the logs here.' },
  missedWrite: {
    name: 'Missed write',
    sentence: 'This request had its answer before the read was sent, so the read should have seen its value.',
  },
  clientStatus: {
    name: 'Client’s status',
    title: '{server}: {value}',
    sentence: 'What this client is waiting for, or else how its last command ended.',
  },
  awaited: {
    name: 'Awaited reply',
    title: '{from} is waiting for {to}',
    sentence: 'The client has sent a request to this server, and has no reply yet.',
  },
  partition: {
    name: 'Partition',
    sentence:
      'Servers on different sides cannot reach each other. The cluster shows each side as an island. A partition does not stop clients.',
  },
  cut: {
    name: 'Cut connection',
    title: 'The connection between {from} and {to} is cut',
    sentence: 'No message gets through in either direction.',
  },
  slowConnections: {
    name: 'Slow connections',
    title: '{server}’s connections are slow',
    sentence: 'Messages between {server} and the other servers take longer than usual.',
  },
  oneWayCut: {
    name: 'One-way cut',
    title: 'Messages from {from} do not reach {to}',
    sentence: 'The connection still works in the other direction.',
  },

  appendEntries: { name: 'AppendEntries', sentence: 'A leader sends log entries to a follower.' },
  heartbeat: {
    name: 'Heartbeat',
    sentence: 'An AppendEntries without entries. It tells a follower that the leader is still there.',
  },
  requestVote: { name: 'RequestVote', sentence: 'A candidate asks a server for its vote.' },
  preVote: { name: 'PreVote', sentence: 'A server asks another whether it would get its vote.' },
  installSnapshot: {
    name: 'InstallSnapshot',
    sentence:
      'A leader sends its snapshot, because it has discarded entries that the follower needs. The bar shows the progress.',
  },
  timeoutNow: { name: 'TimeoutNow', sentence: 'A leader tells its successor to start an election at once.' },
  positiveReply: { name: 'Positive reply', sentence: 'The sender of this reply has accepted the request.' },
  negativeReply: { name: 'Negative reply', sentence: 'The sender of this reply has rejected the request.' },
  reply: { name: 'Reply', sentence: 'The answer to a request.' },
  clientRequest: { name: 'Client’s request', sentence: 'A request from a client, or on behalf of one.' },
  redirect: { name: 'Redirect', sentence: 'The server is not the leader, and tells the client to ask another one.' },
  unknownOutcome: { name: 'Unknown outcome', sentence: 'The client cannot be told whether its command took effect.' },
  messagePath: {
    name: 'Path of a message',
    title: 'A message from {from} to {to}',
    sentence: 'The receiver has not handled the message yet. The thick part of the line shows how far it has come.',
  },
  stack: { name: 'Several messages', title: '{count} messages', sentence: 'These messages share one mark.' },
  held: { name: 'Held message', sentence: 'The message does not arrive until it is released.' },
  stopped: { name: 'Blocked message', sentence: 'A cut connection is in this message’s way.' },
  duplicate: { name: 'Duplicate', sentence: 'The network has made a second copy of this message.' },
  lost: { name: 'Lost message', sentence: 'The message does not reach its receiver.' },

  log: {
    name: 'Log index',
    sentence: 'An index is a position in the logs. Each entry shows its term and, if there is space, its command.',
  },
  committedEntry: {
    name: 'Entry, known to be committed',
    title: 'Entry {index} (term {term}) at {server}',
    sentence: 'Solid and tinted: {server} treats this entry as committed.',
  },
  uncommittedEntry: {
    name: 'Entry, not known to be committed',
    title: 'Entry {index} (term {term}) at {server}',
    sentence: 'Dashed: {server} does not know whether this entry is committed.',
  },
  neutralEntry: {
    name: 'Entry',
    title: 'Entry {index} (term {term}) at {server}',
    sentence: 'The number and the colour are its term. Whether it is committed is not shown.',
  },
  unwrittenEntry: {
    name: 'Entry, not on disk yet',
    title: 'Entry {index} (term {term}) at {server}',
    sentence: 'Dotted: {server} has this entry only in memory. A crash would lose this copy.',
  },
  removedEntry: {
    name: 'Removed entry',
    title: 'Entry {index} (term {term}) at {server}',
    sentence: 'Struck out, or behind its replacement: {server} had this entry, and it is gone from that log.',
  },
  configurationEntry: { name: 'Configuration entry', sentence: 'A round entry changes the members of the cluster.' },
  foldedEntries: {
    name: 'Folded entries',
    sentence: 'There is no space to show these entries. A grey part is a snapshot.',
  },
  snapshot: {
    name: 'Snapshot',
    title: 'Snapshot up to index {index}',
    sentence: 'A saved copy of the state machine has replaced these entries.',
  },
  commitBar: {
    name: 'Commit bar',
    title: '{server}’s commitIndex is {value}',
    sentence: '{server} treats the entries to the left of this bar as committed.',
  },
  storedCount: {
    name: 'Copies',
    title: 'Entry {index} is stored by {value}',
    sentence: 'This many voters have the entry on disk. The line has the colour of the entry’s term.',
  },
  olderTerm: {
    name: 'Older term',
    sentence: 'A majority has the entry, but it is from an older term, so that does not commit it.',
  },
  lock: {
    name: 'Committed',
    title: 'Entry {index} is committed',
    sentence:
      'A lock marks committed entries, even if some servers do not know it yet. On a lane, it marks the leader’s commit.',
  },
  hidden: { name: 'Hidden', sentence: 'This would give away the answer to the open question.' },

  currentTerm: {
    name: 'Term',
    title: '{server}’s term is {value}',
    sentence: 'The latest term that {server} has seen.',
  },
  votedFor: {
    name: 'votedFor',
    title: '{server}’s votedFor is {value}',
    sentence: 'The candidate that has {server}’s vote in its current term.',
  },
  commitIndex: {
    name: 'commitIndex',
    title: '{server}’s commitIndex is {value}',
    sentence: 'The last entry that {server} treats as committed. It is not saved on disk, so a crash resets it.',
  },
  lastApplied: {
    name: 'lastApplied',
    title: '{server}’s lastApplied is {value}',
    sentence: 'The last entry that {server} has applied to its state machine.',
  },
  nextIndex: {
    name: 'nextIndex',
    title: '{server}’s nextIndex for {to} is {value}',
    sentence: 'The next entry that the leader will send to this follower.',
  },
  matchIndex: {
    name: 'matchIndex',
    title: '{server}’s matchIndex for {to} is {value}',
    sentence: 'The leader believes that this follower’s log matches its own up to this index.',
  },
  stateMachine: {
    name: 'State machine',
    title: '{server}’s state machine',
    sentence: 'The result of the commands that {server} has applied.',
  },
  disk: {
    name: 'On disk',
    title: '{server}’s disk: {value}',
    sentence: 'What {server} would still have after a crash.',
  },
  flow: {
    name: 'Flow control',
    title: 'From {from} to {to}: {value}',
    sentence: 'The leader probes with one request at a time, or has several in flight, up to a limit.',
  },
  sessions: {
    name: 'Sessions',
    title: '{server}’s sessions',
    sentence:
      'Each has a client, the number of its last command, and the stored answer. A struck-out session has expired.',
  },
  skipped: {
    name: 'Skipped entry',
    title: '{server} has skipped entry {index}',
    sentence: 'Its command had already run, or its session or stored answer had expired.',
  },

  votesTally: {
    name: 'Tally of votes',
    title: '{server}’s election in term {term}',
    sentence: 'This column counts votes, with a seat for each voter.',
  },
  preVotesTally: {
    name: 'Tally of pre-votes',
    title: '{server}’s pre-votes',
    sentence: 'This column counts the voters that say they would give their vote.',
  },
  copiesTally: {
    name: 'Tally of copies',
    title: 'Copies of entry {index}',
    sentence: 'This column counts the voters that have the entry, or those that were counted when it was committed.',
  },
  confirmationsTally: {
    name: 'Tally of a read',
    title: 'A read at {server}',
    sentence: 'This column counts the voters that have confirmed the leader since the read arrived.',
  },
  possibleTally: {
    name: 'Possible election',
    title: 'If {server} asked for votes',
    sentence:
      'This column counts the votes of an election that has not happened: in a new term, with all servers running and connected.',
  },
  countedMarker: {
    name: tallies.markers.counted,
    title: '{server} is counted ({value})',
    sentence: 'A tick on a filled circle: {server} counts towards the majority.',
  },
  uncountedMarker: {
    name: tallies.markers.uncounted,
    title: '{server} is not counted ({value})',
    sentence:
      'A tick in a dashed circle: {server} has said yes, but is not counted, for example because its reply is late or lost.',
  },
  uncountedCopy: {
    name: 'Stored, but not counted',
    title: '{server} is not counted ({value})',
    sentence:
      'A tick in a dashed circle: {server} has the entry, but is not counted, for example because its reply is late or lost.',
  },
  openMarker: {
    name: tallies.markers.open,
    title: '{server} is not counted ({value})',
    sentence: 'A dot: no answer from {server} has been counted.',
  },
  missingCopy: {
    name: 'No copy',
    title: '{server} is not counted ({value})',
    sentence: 'A dot: {server} has no copy of the entry that counts here.',
  },
  refusedMarker: {
    name: tallies.markers.refused,
    title: '{server} says no ({value})',
    sentence: 'A cross: {server} does not give its vote.',
  },
  repeatedMarker: {
    name: tallies.markers.repeated,
    title: '{server} is counted more than once ({value})',
    sentence: 'The number says how often. Raft counts each voter once.',
  },
  countedWithoutEvidenceMarker: {
    name: tallies.markers.countedWithoutEvidence,
    title: '{server} is wrongly counted ({value})',
    sentence: '{server} is not a voter, did not give this vote, or had not stored the entry.',
  },
  hiddenMarker: {
    name: tallies.markers.hidden,
    title: '{server} is a voter ({value})',
    sentence: 'The count is hidden while the question is open.',
  },
  connector: {
    name: 'Shared server',
    title: 'Both counts depend on {server}',
    sentence: 'Two majorities of the same voters always share a server.',
  },
  majority: {
    name: 'Group of servers',
    title: '{value}',
    sentence: 'The servers inside this outline have this in common.',
  },

  subject: { name: 'Subject', sentence: 'Violet marks what this moment is about.' },
  selected: { name: 'Selected', sentence: 'A server that you select is highlighted in every view.' },
  faded: {
    name: 'Faded',
    sentence:
      'Faded servers and entries are not the subject now. An old term fades once all members have its committed entries.',
  },
  remark: { name: 'Remark', sentence: 'It says what has happened here, or what follows from it.' },
  arrived: {
    name: 'Earlier message',
    title: 'A message from {from} to {to}',
    sentence: 'This message is no longer in flight. It is drawn because it led to this moment.',
  },
  compared: {
    name: 'Comparison',
    title: '{value}',
    sentence: 'The outcome depends on the framed entries. The label compares their terms or indexes.',
  },
  rejectedIndex: {
    name: 'Rejected here',
    title: '{server} rejected a request at index {index}',
    sentence: '{server} did not have the leader’s entry at this index. An arrow leads to the leader’s next try.',
  },
  matchedIndex: {
    name: 'Matched here',
    title: '{server}’s log matched at index {index}',
    sentence: '{server}’s consistency check passed at this index, so it accepted what follows.',
  },
  catchUp: {
    name: 'Reason for a snapshot',
    title: '{server} needed entry {index}',
    sentence: 'The leader had already discarded that entry, so it sent its snapshot.',
  },
  timerReset: {
    name: 'Timer reset',
    title: '{server}’s election timer was reset',
    sentence: 'The short line shows where the timer stood when a vote or a new leader restarted it.',
  },
  timedOut: {
    name: 'Timed out',
    title: '{server}’s election timer ran out',
    sentence: 'The arrow shows the timer running down to zero. A vote or a message from a leader would have reset it.',
  },
  changed: {
    name: 'Old → new',
    title: '{server}: {value}',
    sentence: 'The term, vote or role that {server} had before this event, and the one that it has now.',
  },
  usedSessions: {
    name: 'Sessions in use',
    title: '{server} has just used its sessions',
    sentence: '{server} has opened a session, dropped one, or looked up a command to see whether it has already run.',
  },
  violation: { name: 'Violation', sentence: 'This is involved in the violation of a safety rule.' },
  againstRaft: { name: 'Against Raft', sentence: 'Red marks what goes against Raft or violates a safety rule.' },

  leaderLane: {
    name: 'Leader’s lane',
    title: '{server} as leader of term {term}',
    sentence: 'A lane shows one server over time, in the colour of its term. It is thick for a leader.',
  },
  candidateLane: {
    name: 'Candidate’s lane',
    title: '{server} as candidate or pre-candidate in term {term}',
    sentence:
      'A lane shows one server over time, in the colour of its term. It is dashed for a candidate or pre-candidate.',
  },
  followerLane: {
    name: 'Follower’s lane',
    title: '{server} as follower in term {term}',
    sentence: 'A lane shows one server over time, in the colour of its term. It is thin for a follower.',
  },
  crashedLane: {
    name: 'While crashed',
    title: '{server}, while crashed',
    sentence: 'A lane is hatched from a crash until the restart.',
  },
  frozenLane: {
    name: 'While frozen',
    title: '{server}, while frozen',
    sentence: 'A lane is hollow or pale while its server is frozen.',
  },
  lane: { name: 'Lane', title: '{server}’s lane', sentence: 'A lane shows what happens to one participant over time.' },
  election: {
    name: 'Election starts',
    title: '{server} starts an election for term {term}',
    sentence: 'The diamond has the colour of the new term. If the lanes show logs, it also shows the term’s number.',
  },
  preElection: {
    name: 'Pre-vote starts',
    title: '{server} asks for pre-votes for term {term}',
    sentence: 'The diamond is pale, because {server} has not entered that term.',
  },
  sender: {
    name: 'Sender',
    title: '{server} sends',
    sentence: '{server} sends a message to each server that an arrow of this row points at.',
  },
  arrow: {
    name: 'Message',
    title: 'A message from {from} to {to}',
    sentence: 'A tick or cross at its end shows the answer. Raft’s ordinary replies are not drawn.',
  },
  lateArrow: {
    name: 'Late message',
    title: 'A late message from {from} to {to}',
    sentence: 'It arrives late, or after its sender has stopped or stepped down. The curve starts where it was sent.',
  },
  accepted: {
    name: 'Accepted',
    title: '{to} accepts {from}’s request',
    sentence: 'A tick: the receiver says yes, for example with its vote or by storing entries.',
  },
  refused: {
    name: 'Rejected',
    title: '{to} rejects {from}’s message',
    sentence: 'A cross: the receiver says no, or ignores the message.',
  },
  unanswered: {
    name: 'Received',
    title: '{to} receives {from}’s message',
    sentence: 'The message has arrived. This circle does not show an answer.',
  },
  laneLabel: {
    name: 'Label on a lane',
    title: '{server}: {value}',
    sentence:
      '{server}’s state or decision at this point. A red label says what goes wrong, and a dashed one what happens under Raft.',
  },
  action: {
    name: 'Action or request',
    title: '{value}',
    sentence: 'Something from outside the cluster: a fault, a repair, an instruction or a client’s request.',
  },

  messageLine: {
    name: 'Message over time',
    sentence: 'It leaves one lane when it is sent, and reaches the other when it arrives.',
  },
  voteLine: {
    name: 'Vote or vote request',
    sentence: 'A dashed line is a request for a vote or pre-vote, or the reply to one.',
  },
  heartbeatLine: {
    name: 'Heartbeat or its reply',
    sentence: 'A dotted line is a heartbeat, its reply, or an acknowledgement in another protocol.',
  },
  newTerm: {
    name: 'New term',
    title: '{server} is in term {term} from here',
    sentence: 'The lane takes the colour of this term.',
  },
  restart: { name: 'Restart', title: '{server} restarts', sentence: '{server} starts again with what is on its disk.' },
  commitDot: { name: 'Commit', sentence: 'This server is the first to know that more entries are committed.' },
  eventDot: {
    name: 'Event',
    sentence: 'Something happens on this lane. A label gives the event’s name or its logical time.',
  },
  density: { name: 'Many events', sentence: 'There are too many events to draw. A taller bar means more of them.' },
  causalPast: { name: 'Causal past', sentence: 'The events in this area can have influenced the marked event.' },
  causalFuture: { name: 'Causal future', sentence: 'The marked event can influence the events in this outline.' },
  leaseBar: {
    name: 'Lease',
    title: '{server}: {value}',
    sentence: 'The leader may answer reads without asking the others only inside this bar.',
  },
  roundBar: {
    name: 'Start of a lease',
    sentence: 'The lease counts from this heartbeat, but holds only once a majority has answered.',
  },
  promiseBar: {
    name: 'Will not vote',
    title: '{server}: {value}',
    sentence: '{server} ignores vote requests during this time, except in a leadership transfer.',
  },
  overlapBar: {
    name: 'Lease of a replaced leader',
    title: '{server}: {value}',
    sentence: '{server}’s lease still lasts while another server leads a later term.',
  },
  writeBar: { name: 'Disk write', title: '{server}: {value}', sentence: '{server}’s disk is busy with one write.' },
  timeoutBar: {
    name: 'Election timeout',
    title: '{server}: {value}',
    sentence: 'This election timer ran out while the leader was writing to its disk.',
  },
  clockBar: {
    name: 'Clock',
    title: '{server}: {value}',
    sentence: '{server}’s own clock. Closer ticks mean a faster clock.',
  },

  safeEntry: { name: 'Safe', sentence: 'No future leader can overwrite a safe entry.' },
  openEntry: {
    name: 'Could go either way',
    sentence: 'Such an entry can still be committed, and can still be overwritten.',
  },
  doomedEntry: { name: 'Doomed', sentence: 'This entry can never be committed.' },
  undecidedEntry: { name: 'Not determined', sentence: 'The search could not determine what becomes of this entry.' },
  outlook: {
    name: 'Who can win',
    sentence: 'Whether this server could win an election, and whose votes it could get.',
  },

  process: { name: 'Process', title: '{server}', sentence: 'One of the participants in this protocol.' },
  coordinator: {
    name: 'Leading process',
    title: '{server}',
    sentence: 'A filled disc has the leading role, such as the coordinator.',
  },
  processState: {
    name: 'State of a process',
    title: '{server}’s state',
    sentence: 'What this process knows, has or is doing.',
  },
  clockLine: {
    name: 'Clock over time',
    sentence: 'Each line is one process’s clock. The higher it is, the further that clock is ahead of the true time.',
  },
  trueTime: { name: 'True time', sentence: 'A clock on this line is exactly right.' },
  processReason: { name: 'Reason', sentence: 'Violet marks the values or events that decide this moment.' },
  lostState: { name: 'Lost in a crash', sentence: '{server} lost this in a crash, because it was only in memory.' },
  hop: { name: 'Hop', sentence: 'The numbers give the order in which a request was passed on.' },
  storedKey: {
    name: 'Stored key',
    sentence: 'The key stands at its position on the ring, and {server} stores its value.',
  },
  keyRange: {
    name: 'Range of keys',
    sentence: 'These keys belong to {server}, the first running node at or after them.',
  },
  fileParts: {
    name: 'Parts of the file',
    sentence: '{server} has the filled parts. A name below a part says who sent it.',
  },
  promisesTally: {
    name: 'Tally of promises',
    sentence: '{server} needs promises from a majority before it may propose a value.',
  },
  acceptancesTally: {
    name: 'Tally of acceptances',
    sentence: 'A value is chosen once a majority has accepted it in the same attempt.',
  },
  pendingPromise: {
    name: 'Promised, but not counted',
    sentence: 'A tick in a dashed circle: {server} has promised, but its reply has not reached the proposer.',
  },
  outbidMarker: {
    name: 'Attempt rejected',
    sentence: 'A cross: {server} had already made a promise for a higher attempt.',
  },
  silentMarker: { name: 'No reply', sentence: 'A dot: {server} has not answered this request.' },
  reportedValue: {
    name: 'Reported value',
    sentence:
      '{server} is in both counts. Its promise must report what it has accepted, and the proposer adopts the value of the highest attempt.',
  },
  processMessage: { name: 'Message of a process', sentence: 'Its label says what it is or what it carries.' },
  routineMessage: {
    name: 'Acknowledgement',
    sentence: 'A process confirms a message, or reports what it has or knows.',
  },
  peer: {
    name: 'Known peer',
    title: '{from} knows {to}',
    sentence: 'A process can send messages to the peers that it knows.',
  },
  successor: {
    name: 'Successor',
    title: '{from}’s successor is {to}',
    sentence: 'The next node on the ring, as far as this node knows.',
  },
  finger: {
    name: 'Finger',
    title: '{from} has a finger to {to}',
    sentence: 'A shortcut across the ring, which saves hops in a lookup.',
  },
  vacantPosition: {
    name: 'Free position',
    title: 'Position {server}',
    sentence: 'No node is at this position of the ring.',
  },
  ring: { name: 'Ring', sentence: 'The processes are ordered clockwise along this ring.' },

  termBand: {
    name: 'Terms over time',
    title: 'Term {term}',
    sentence:
      'The newest term in the cluster at each moment. The band is hollow while that term has no leader. The pale part of the timeline is still to come.',
  },
  violationTime: { name: 'Moment of a violation', sentence: 'A safety rule is violated at this moment.' },
  fork: {
    name: 'Start of a what-if',
    title: '{value}',
    sentence: 'A what-if begins here. Changing the past starts one, and the original run is kept.',
  },
} as const;

export const messages = { markKinds, messageCard };
