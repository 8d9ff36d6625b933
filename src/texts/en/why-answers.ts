/** What a server needs a majority for, and why the others do not count. */
const quorum = {
  votes: '{server} needs votes from {share} to win, but {absences}.',
  preVotes: '{server} needs pre-votes from {share} to start an election, but {absences}.',
  copies: '{server} needs copies on {share} to commit an entry, but {absences}.',
  laterCopies:
    'An entry from an older term is committed only along with a current one, so {server} needs index {index} on {share}, but {absences}.',
  confirmations: '{server} needs replies from {share} to answer a read, but {absences}.',
  share: '{needed} of {all} servers',
  jointShare: '{oldNeeded} of {oldAll} old and {needed} of {all} new servers',
  betweenAbsences: ', and ',
  absences: {
    newerLog: '{names} {count:has a more up-to-date log|have more up-to-date logs} than {server}',
    overruled: '{names} {count:refuses|refuse} {server} where Raft would not',
    crashed: '{names} {count:has|have} crashed',
    neverStarted: '{names} {count:was|were} never started',
    frozen: '{names} {count:is|are} frozen',
    cutOff: '{names} cannot exchange messages with {server}',
    hanging: '{names} {count:has a stalled disk|have stalled disks}',
    emptied: '{names} lost {count:its disk|their disks} and may not vote yet',
    leads: '{names} {count:is|are} still acting as leader',
    hearsLeader: '{names} recently heard from a leader and {count:ignores|ignore} candidates',
    restarted: '{names} {count:has|have} just restarted and {count:ignores|ignore} candidates for one election timeout',
    held: 'the messages to or from {names} are held',
    snapshot: '{names} {count:is|are} still receiving a snapshot',
    behind: '{names} {count:is|are} still catching up on earlier entries',
    newerTerm: '{names} {count:is|are} in a newer term than {server}',
    voted: '{names} already voted for a candidate other than {server} in this term',
    writing: '{names} {count:has|have} yet to write it to disk',
    awaited: '{server} is still waiting for {count:a reply|replies} from {names}',
  },
} as const;

/** A rule of Raft with its values, for the conditions whose own sentence states only a fact. */
const rules = {
  timerRuns: '{server} starts an election only when its election timer runs out[[, at {dueAtUs}]].',
  timerReset:
    '{server} starts an election only when its election timer runs out[[, at {dueAtUs}]], and each heartbeat that it accepts resets that timer.',
  timerStopped: '{server} starts an election only when its election timer runs out, but that timer is stopped.',
  noLeader:
    'Only a leader can commit an entry, and there will be no leader until an election timer runs out and a candidate wins.',
  leaderFirst:
    'A leader has to be elected first, and {server} starts an election only when its election timer runs out[[, at {dueAtUs}]].',
  upToDate:
    '{voter} will not vote for a less up-to-date log: its own ends at index {lastIndex} in term {lastTerm}, and {candidate}’s at index {candidateLastIndex} in term {candidateLastTerm}.',
  emptyLog: '{voter} will not vote for a less up-to-date log, and {candidate}’s log is empty.',
  voteFree: 'A server votes once per term, and {voter} voted for {votedFor} in term {term}.',
  holdsEntry: 'A leader replicates only its own log, and the leader {server} does not have the entry.',
  ownTermEntry:
    '{server} is the leader of term {currentTerm}, and may commit an entry from term {entryTerm} only together with one from its own term.',
  termCommitted:
    '{server} may answer a read only after committing an entry in its own term {term}, and it has not done so yet.',
  told: '{server} applies only what it knows to be committed, and {leader} has yet to tell it about index {index}.',
  askedCrashed: 'The request has to go through {server}, but {server} has crashed.',
  askedFrozen: 'The request has to go through {server}, but {server} is frozen.',
  leaderDisk: '{server} cannot commit an entry without writing it to disk, but its disk has stalled.',
  silentLeaderDisk:
    '{server} cannot commit an entry without writing it to disk, but its disk has stalled, and none of its heartbeats has arrived since {time}.',
} as const;

/** What becomes of an entry, and the evidence for that. */
const fate = {
  named: '{label} at index {index}',
  unnamed: 'Entry {index} from term {term}',
  onNone: 'no log has it',
  onOne: 'only {names} has it',
  onSome: 'it is on {count} of {all} servers ({names})',
  uncommitted: '{entry} is not committed: {holders}.',
  verdicts: {
    safe: '{entry} is safe, so it can never be lost: {reason}.',
    open: '{entry} could go either way: {holders}.',
    doomed: '{entry} is doomed, so it can never be committed: {reason}.',
    lost: '{entry} is lost: no server has it.',
    unknown: 'What becomes of {entry} is unknown: {holders}.',
  },
  /** Where the members can change. */
  conditionalVerdicts: {
    safe: '{entry} is safe as long as the members do not change: {reason}.',
    doomed: '{entry} is doomed unless the members change: {reason}.',
  },
  needsCommitBeforeChange:
    'Without commitBeforeChange, two single-server changes by different leaders can lose even a committed entry.',
  unprovable: 'Nothing can be proved here, because a disk was lost or a rule of Raft does not hold.',
  inFlight: 'no log has it, but a message in flight or a disk does',
  alreadyCommitted: 'It is committed already.',
  alreadyReplaced: 'A conflicting entry is committed already.',
  /** Why an entry is safe or doomed. The number of its copies decides neither. */
  reasons: {
    everyWinnerHasIt: 'no server without it can win a new term',
    noWinnerHasIt: 'no server with it can win a new term',
    committedRival: 'it conflicts with {rival}, which is committed',
    safeRival: 'it conflicts with {rival}, which is safe',
  },
  refusals: '{refusing} would refuse to vote for {refused}.',
  copies: 'At present, {holders}.',
  safeProspect: 'It is safe, so the next leader will commit it along with its own first entry.',
  doomedProspect: 'It can never be committed, because no server that has it can win a new term.',
  eitherWay: 'It survives after “{kept}”, and is lost after “{lost}”.',
  onlyKept: 'It survives after “{kept}”.',
  onlyLost: 'It is lost after “{lost}”.',
  noLoss: 'No ending that loses it was found, but only a few were tried.',
  noRescue: 'No ending that commits it was found, but only a few were tried.',
  noEnding: 'A few endings were tried, and none of them worked.',
  commitment: {
    yes: '{entry} is committed.',
    no: '{entry} is not committed.',
    unknown: '{entry} is safe. The setup does not say whether a leader has committed it.',
  },
  /** As a name inside a sentence. */
  unnamedInside: 'entry {index} from term {term}',
  titles: { kept: 'It survives if', lost: 'It is lost if' },
  outcomes: { kept: 'It survives', lost: 'It is lost' },
  show: 'Show this ending',
  trying: 'Trying both endings…',
} as const;

/** The short answer to a "why not?" question. Each text is at most one sentence. */
export const whyAnswers = {
  violated: 'The safety rule “{rule}” was violated [[at {time}||in line {line}]]: {finding}',
  unserved: '{server} is the leader of term {term}, but {client} has not received a result for “{operation}”.',
  or: '{others} or {last}',
  quorum,
  rules,
  fate,
  help: {
    repairs: 'In trial runs, it helps to {repairs}.',
    repairsForLater: 'In trial runs, new commands fare better if you {repairs}.',
    firstStep: 'The first step is to {repair}.',
    newEntry: '{server} needs a new entry: a client write, or the no-op that a leader can append when it is elected.',
    newerLeader: 'The client has to contact the newer leader, {server}.',
    catchUp: 'To win those votes, its log first has to catch up with a leader’s.',
  },
  past: {
    noMajority:
      'From [[{fromUs} to {untilUs}||line {fromLine} to line {untilLine}]] there was no majority: fewer than {needed} of {all} {voters} were available.',
    voters: { all: 'voters', old: 'old voters', new: 'new voters' },
    noLeader:
      'From [[{fromUs} to {untilUs}||line {fromLine} to line {untilLine}]] there was no leader that a majority could follow.',
    beganAndEnded: 'That began with {actions}, and ended {end}.',
    ended: 'That ended {end}.',
    byActions: 'with {actions}',
    byLeader: 'when {server} had a majority',
  },
  details: 'Facts and forecast',
} as const;
