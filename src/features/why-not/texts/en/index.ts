import { outages } from './outages.ts';

const whyNot = {
  title: 'Why not?',
  region: 'Why it has not happened',
  close: 'Close the answer',
  editedCode:
    'There is no answer for edited code, because “Why not?” reasons from Raft’s rules. The story shows where the code differs from Raft.',
  holds: 'holds:',
  missing: 'missing:',
  notYet: 'not yet:',
  conditions: 'What has to be true',
  count: (unmet: number, all: number) => (unmet === 0 ? 'all met' : `${unmet} of ${all} not met`),
  nothingMissing: 'You do not have to do anything: it will happen once the pending messages and writes complete.',
  since: 'since',
  next: 'What would make it happen',
  enough: (servers: string) => `${servers} would be enough.`,
  arrives: (ms: string) => `arrives at ${ms} ms`,
  durable: (ms: string) => `Skip to ${ms} ms, when it is on disk`,
  fires: (ms: string) => `Skip to ${ms} ms, when it happens on its own`,
  waits: (ms: string) => `Skip to ${ms} ms, assuming no leader makes contact first`,
  isHeld: 'is held',
  isDoomed: 'will be lost',
  /** Texts for the forecast and the suggested repairs, which come from simulating ahead. */
  outlook: {
    goThere: (ms: string) => `Wait until ${ms} ms`,
    playing: 'Checking what happens if you just wait…',
    stopped: (trials: number) => `Stopped after ${trials} trial runs. This answer is incomplete.`,
    searching: (trials: number) => `Looking for the cause: ${trials} trial runs so far`,
  },
  acts: {
    timeOut: (who: string) => `Time out ${who} now`,
    heartbeat: (who: string) => `Send ${who}’s heartbeat now`,
    askAgain: (who: string) => `Have ${who} retry`,
    keepLeading: (who: string) => `Keep ${who} as the leader`,
    deliver: (message: string, from: string, to: string) => `Deliver ${from}’s ${message} to ${to} now`,
  },
};

/** What a server needs a majority for, and why the others do not count. */
const quorum = {
  votes: '{server} needs votes from {share} to win, but {absences}.',
  preVotes: '{server} starts an election only after a timeout and with pre-votes from {share}, but {absences}.',
  copies: '{server} needs copies on {share} to commit an entry, but {absences}.',
  knownCopies: '{server} has to know of copies on {share} to mark the entry as committed, but {absences}.',
  laterCopies:
    'A leader marks an entry from an older term as committed only along with a current one, so {server} needs index {index} on {share}, but {absences}.',
  confirmations: '{server} needs replies from {share} to answer a read, but {absences}.',
  share: '{needed} of {all} servers',
  jointShare: '{oldNeeded} of {oldAll} old and {needed} of {all} new servers',
  betweenAbsences: ', and ',
  absences: {
    cutOffWithNewerLog:
      '{server} has no two-way connection to {names}, whose {count:log is|logs are} also more up to date',
    newerLog: '{names} {count:has a more up-to-date log|have more up-to-date logs} than {server}',
    overruled: '{names} {count:refuses|refuse} {server} where Raft would not',
    crashed: '{names} {count:has|have} crashed',
    neverStarted: '{names} {count:was|were} never started',
    frozen: '{names} {count:is|are} frozen',
    cutOff: '{names} {count:has|have} no two-way connection to {server}',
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
    refused: '{names} refused {server}’s last request',
    writing: '{names} {count:has|have} yet to write it to disk',
    awaited: '{server} is still waiting for {count:a reply|replies} from {names}',
  },
} as const;

/** A rule of Raft with its values, for the conditions whose own sentence states only a fact. */
const rules = {
  timerRuns: '{server} starts an election only when its election timer runs out[[, at {dueAtUs}]].',
  timerReset:
    '{server} starts an election only when its election timer runs out[[, at {dueAtUs}]], and each heartbeat that it accepts resets that timer.',
  timerOverdue: '{server}’s election timer is overdue, so it runs out as soon as the run continues.',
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
  committedRival: 'Entry {index} from term {term} is already committed, and this entry conflicts with it.',
  nonMember: '{server} is not in the configuration of any server that has the entry.',
  stoppedHolders: 'The entry is only on {names}, which {count:is|are} not running.',
  appliesAgain: '{server} has crashed, so even if it applied the entry before, it has to do so again after a restart.',
  askedCrashed: 'The request has to go through {server}, but {server} has crashed.',
  askedCrashedOnce: 'The request went to {server}, which has crashed, and the client does not retry.',
  askedFrozen: 'The request has to go through {server}, but {server} is frozen.',
  leaderDisk: '{server} cannot commit an entry without writing it to disk, but its disk has stalled.',
  silentLeaderDisk:
    '{server} cannot commit an entry without writing it to disk, but its disk has stalled, and none of its heartbeats has arrived since {time}.',
} as const;

const whyAnswers = {
  unserved: '{server} is the leader of term {term}, but {client} has not received a result for {operation}.',
  quorum,
  rules,
  help: {
    repairs: 'In trial runs, it helps to {repairs}.',
    repairsForLater: 'In trial runs, new commands fare better if you {repairs}.',
    plan: 'In a trial run, it was enough to {steps}.',
    noPlan: 'No trial run got there by repairing faults, waiting and timing out servers.',
    stillBlocked: 'Repairing every fault is not enough: {obstacle}',
    newEntry: '{server} needs a new entry: a client write, or the no-op that a leader can append when it is elected.',
    newerLeader: 'The client has to contact the newer leader, {server}.',
  },
  /** The steps of a plan. */
  steps: {
    label: 'Steps that lead there',
    between: ', then ',
    addLine: 'Add the line “{line}”',
    letTimePass: 'Let time pass',
    catchUp: '{wait} while {server} catches up',
    timeOut: 'Time out {server}',
    timeOutRepeatedly: 'Time out {server} {count} times',
    deliver: 'Deliver the held messages',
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

export const messages = { whyNot, whyAnswers, outages };
