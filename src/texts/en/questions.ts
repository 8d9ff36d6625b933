/** Names of the value types in the query language. */
const kinds = {
  number: 'a number',
  text: 'a text',
  flag: 'a condition that is true or false',
  address: 'a server',
  server: 'a server',
  log: 'a log',
  entry: 'a log entry',
  byServer: 'a number for each server',
  disk: 'a disk',
  machine: 'a state machine',
  event: 'an event',
  client: 'a client',
  operation: 'an operation of a client',
  any: 'a value',
} as const;

/** Query parse errors. The position is highlighted in the query itself. */
export const queryTexts = {
  kinds,
  similar: '{problem} Did you mean “{near}”?',
  strayCharacter: '“{found}” means nothing here.',
  openText: 'This text has no closing quotation mark.',
  commentOrDivision: '“//” could divide or begin a comment. Write / to divide, or # for a comment.',
  chainedComparison: 'A comparison has only two sides.',
  statement: 'Write only the condition, without “if”.',
  roundsDown: '/ rounds down, so 2 / 3 is 0. Multiply instead, as in 2 * a > b.',
  operatorMissing: 'Add an operator, such as && or ||, before “{found}”.',
  unknownName: 'There is no “{name}”.',
  unknownField: 'This is {kind}, and it has no “{name}”.',
  wrongKind: 'Here {wanted} is needed, and this is {found}.',
  notComparable: 'It is not possible to compare {left} with {right} like this.',
  onlyInside: 'Say whose “{name}” you mean: write S1.{name}, or any({name} …), count({name} …).',
  tooLong: 'This is too long. The limit is {limit} characters.',
  needsTwo: '“{name}” takes two values, as in {name}(a, b).',
  needsOne: '“{name}” takes one value only.',
  tooDeep: 'This question has too many brackets inside each other.',
  unknownWord: 'This value can never be “{word}”.',
  unknownInvariant: 'There is no safety rule “{name}”: they are I1 to I20.',
  isClaim: '“{word}” is about the whole run, so it belongs into a property.',
  noClaim: 'A property begins with always, sometimes or eventually.',
  valueMissing: 'Add a value here.',
  fieldMissing: 'Add the name of a field after the dot.',
  endExpected: 'The question should end before “{found}”. Join two conditions by && or ||.',
  bracketMissing: 'Add a closing {what} here.',
} as const;

/** Phrases for the subject of a "why not?" question: first while it has not happened, then once it has. */
const notHappened = {
  commit: 'The entry at index {index}, term {term}, is not committed.',
  lead: '{server} does not lead.',
  anyLeader: 'No server leads.',
  stand: '{server} is not a candidate.',
  vote: '{candidate} does not have the vote of {voter}.',
  store: '{server} does not have the entry at index {index}, term {term}.',
  apply: '{server} has not applied index {index}.',
  answer: '{client} has no answer to its request {request}.',
} as const;

const happened = {
  commit: 'The entry at index {index}, term {term}, is committed.',
  lead: '{server} leads.',
  anyLeader: 'There is a leader.',
  stand: '{server} is a candidate.',
  vote: '{voter} has voted for {candidate}.',
  store: '{server} has the entry at index {index}, term {term}.',
  apply: '{server} has applied index {index}.',
  answer: '{client} has the answer to its request {request}.',
} as const;

/** The texts of the conditions. Each has one form for when it holds and one for when it does not. */
const conditions = {
  running: '{server} is running.',
  down: '{server} has crashed.',
  paused: '{server} is frozen.',
  linked: 'Messages get from {from} to {to}.',
  linkCut: 'The connection from {from} to {to} is cut.',

  leads: '{server} leads.',
  noneCanLead: 'No server leads, and as things are, none can win an election.',
  noneLeads: 'No server leads. {server} needs the least to become leader.',
  leaderMustGo: '{deposed} cannot go on leading. {server} needs the least to become leader.',
  undisputed: 'No majority is in a newer term than {server}.',
  disputed: '{newer} {count:is|are} in a newer term than {server}, so {server} has to step down.',
  quorumContact: 'A majority has answered {server} within an election timeout.',
  quorumLost: 'No majority has answered {server} for {sinceContactUs}, so it steps down with its next heartbeat.',
  confirmed: '{server} knows for certain that it still leads.',
  unconfirmed: '{server} has to hear from a majority before it answers.',

  mayStand: '{server} may start an election.',
  leaderNeverStands: '{server} leads already, and a leader starts no election.',
  hasNoVote: '{server} has no vote, so it starts no election.',
  timerOut: 'The election timer of {server} has run out.',
  timerRuns: 'The election timer of {server} runs until {dueAtUs}.',
  timerStopped: 'The election timer of {server} does not run.',
  nextElection: 'This election is lost. {server} can start another one when its election timer runs out, at {dueAtUs}.',
  noNextElection: 'This election is lost, and the election timer of {server} does not run.',
  votesNeeded: '{server} would need {needed} of {all} {votes}.',
  bothVotesNeeded: '{server} would need {oldNeeded} of {oldAll} old and {needed} of {all} new {votes}.',
  votesHeld: '{server} has {held} of {all} {votes}, and it needs {needed}.',
  bothVotesHeld:
    '{server} has {oldHeld} of {oldAll} old and {held} of {all} new {votes}. It needs {oldNeeded} and {needed}.',
  ballot: '{voter} has given {candidate} its {vote}.',
  ballotRefused: '{voter} has refused {candidate} its {vote} in this election.',
  ballotOnItsWay: '{voter} would give its {vote}, but {candidate} has no answer from it yet.',
  ballotPossible: '{voter} would give its {vote}.',
  ballotImpossible: '{voter} cannot give its {vote}.',
  ownVote: '{server}’s own vote is on its disk.',
  ownVoteUnwritten: '{server}’s own vote is not on its disk yet.',
  noContact: '{voter} has not heard from a leader for an election timeout.',
  contact:
    '{voter} heard from a leader {sinceContactUs} ago. It ignores candidates until an election timeout ({electionTimeoutUs}) has passed.',
  leaderContact:
    '{voter} leads, and heard from a majority {sinceContactUs} ago. It ignores candidates as long as a majority answers it within an election timeout ({electionTimeoutUs}).',
  termNotOlder: '{server} is not in a newer term than {asker}.',
  voterInNewerTerm:
    '{server} is in term {currentTerm}, and {asker} would ask in term {askedTerm}. {asker} has to learn of the newer term and start another election.',
  followerInNewerTerm:
    '{server} is in term {currentTerm}, which is newer than term {askedTerm} of {asker}. So {server} accepts nothing from it.',
  voteFree: '{voter} has not voted in term {term} and can vote for {candidate}.',
  voteRepeated: '{voter} has voted for {candidate} before and would give the same answer again.',
  voteGone: '{voter} voted for {votedFor} in term {term}.',
  upToDate: 'The log of {candidate} is at least as up to date as the log of {voter}.',
  outdated:
    'The last entry of {candidate} is index {candidateLastIndex} of term {candidateLastTerm}, that of {voter} is index {lastIndex} of term {lastTerm}. So {candidate} lacks something.',
  candidateLogIsEmpty: 'The log of {candidate} is empty, and the log of {voter} is not.',
  voteArrived: '{candidate} has no answer from {voter} yet.',

  holdsEntry: '{server} has the entry.',
  entryMissing: '{server} does not have the entry. A leader sends only what it has.',
  otherEntry: '{server} has an entry of term {termThere} at index {index} instead. A leader sends only what it has.',
  ownTermEntry: 'At index {index} or after it is an entry of {server}’s own term.',
  oldTermEntry:
    'Index {index} is of term {entryTerm}, and {server} leads term {currentTerm}. It can commit older entries only together with one of its own term.',
  stored: 'Enough servers store index {index}.',
  notStored: 'As far as {server} knows, {held} of {all} voters store index {index}, and {needed} are needed.',
  notStoredByBoth:
    'As far as {server} knows, {oldHeld} of {oldAll} old and {held} of {all} new voters store index {index}. {oldNeeded} and {needed} are needed.',
  acknowledged: '{server} stores index {index}.',
  nothingAcknowledged: '{leader} does not know yet what {server} stores.',
  lessAcknowledged: '{leader} knows only that {server} stores everything up to index {matchIndex}.',
  written: 'Index {index} is on the disk of {server}.',
  notWritten: 'Index {index} is not on the disk of {server} yet.',
  isSentTo: '{leader} sends its entries to {server}.',
  isOutside: '{server} is not in the configuration of {leader}, so it gets no entries.',
  arrived: 'What {leader} sends {server} next has to arrive and to be answered.',
  committed: '{server} has committed index {index}.',
  lessCommitted: '{server} does not know yet that index {index} is committed.',
  stores: '{server} has the entry.',
  lacks: '{server} does not have the entry at index {index} yet.',
  told: '{server} knows that index {index} is committed.',
  notTold: '{server} knows only that everything up to index {commitIndex} is committed.',

  hasDisk: '{voter} lost its disk, and does not vote in this term.',
  reconsidered:
    '{server} has enough copies of index {index}, but has not committed it. It decides again when a server stores a further entry.',
  voteOverruled: '{server} refuses {other} its vote because of {cause}. Under Raft it would give it.',
  acceptOverruled: '{server} rejects the next request of {other} because of {cause}. Under Raft it would accept it.',
  commitOverruled: '{server} does not commit because of {cause}. Under Raft it would.',
  followerCommitOverruled:
    '{server} does not commit what {other} has committed, because of {cause}. Under Raft it would.',
  neverEnoughVotes: 'Under the custom rule, no number of votes makes {server} the leader.',
  neverEnoughCopies: 'Under the rule in use, no number of copies commits index {index}.',

  waiting: '{client} still waits.',
  requestFailed: '{client} no longer waits, because its request failed.',
  outcomeUnknown: '{client} no longer waits. It does not know whether its request took effect.',
  hasSession: '{client} waits for a session before it asks.',
  underWay: 'The request of {client} is on its way to {server}.',
  again: 'The request of {client} got no answer. It asks {server} next, when its waiting time is over.',
  never: 'The request of {client} got no answer, and {client} does not ask again.',
  replyLost:
    'The command of {client} is index {index}. {server} committed it at {atUs} and replied, but the reply was lost.',
  knowsLeader: '{server} knows that {leader} leads.',
  leaderUnknown: '{server} has not heard yet that {leader} leads.',
  otherLeaderKnown: '{server} still takes {known} for the leader.',
  takesCommands: '{server} takes commands.',
  handsOver: '{server} is handing over to {transferTo}, and takes no commands until that has ended.',
  termCommitted: '{server} has committed an entry of its own term {term}.',
  termNotCommitted: '{server} has not committed an entry of its own term {term} yet.',
  answers: '{server} has not answered {leader} since the question.',
  forwarded: '{server} has asked {leader} up to which index it has to apply.',
  questionLost: '{server} asked {leader} up to which index it has to apply, but that question was lost.',
  notForwarded: '{server} has to ask {leader} up to which index it has to apply.',
  indexGiven: '{leader} has not told {server} yet up to which index it has to apply.',
  applied: '{server} has applied everything that the client has seen.',
  lessApplied: '{server} has applied up to index {lastApplied}, but the client has seen index {index}.',
  replied: 'The answer of {server} has not reached {client} yet.',
} as const;

/** Reasons why no server can become leader, however long the run continues. */
const causes = {
  tooFewRun: 'There is no majority: {needed} of {all} {all:server|servers} {needed:is|are} needed.',
  joint: 'The configuration is joint, so it takes a majority of {old}, and also one of {voters}.',
  tooFewNew: 'The configuration is joint, and its new half ({voters}) has no majority: it takes {needed} of {all}.',
  tooFewOld: 'The configuration is joint, and its old half ({voters}) has no majority: it takes {needed} of {all}.',
  crashed: '{names} {count:has|have} crashed.',
  frozen: '{names} {count:is|are} frozen.',
  neverStarted: '{names} {count:was|were} never started.',
  hanging: 'The {count:disk|disks} of {names} {count:hangs|hang}, and a server answers only when its disk has written.',
  emptied: '{names} lost {count:its disk|their disks}, and {count:votes|vote} only after catching up with a leader.',
  split: 'No server gets answers from a majority.',
  reaches: '{server} gets answers only from {others}.',
  reachesNobody: '{server} gets no answer from any server.',
  reachesOneWay: '{server} reaches {unheard}, but does not hear {count:it|them}.',
  outdated:
    'Only {able} {count:gets|get} answers from a majority, and {newer} {others:has|have} a newer log. So {newer} {others:does|do} not vote for {able}.',
  heldBack:
    '{leader} leads, but only {answers} can answer, which is no majority. Its heartbeats still reach {hears}, so {hears} {count:does|do} not help to elect another leader.',
  heldBackAlone:
    '{leader} leads, but no answer reaches it. Its heartbeats still reach {hears}, so {hears} {count:does|do} not help to elect another leader.',
  timersStopped: 'No election begins, because the election {count:timer|timers} of {names} {count:does|do} not run.',
  leaderHangs:
    'The disk of {leader} hangs, so {leader} can store no command. As long as its heartbeats arrive, no other leader is elected.',
} as const;

export const whyNotTexts = {
  leaders: {
    followed: '{server} leads term {term} and reaches a majority.',
    replaced: '{server} has not yet heard that its term {term} is over.',
    outnumbered: '{server} leads term {term}, and no majority can answer it.',
    minority: '{server} leads term {term} but cannot commit: only {answers} can answer it.',
    alone: '{server} leads term {term} but cannot commit: no server can answer it.',
    frozen: '{server}, the leader of term {term}, is frozen.',
    hanging: '{server} leads term {term}, but its disk hangs.',
  },
  causes,
  notHappened,
  happened,
  conditions,
  onceLeader: 'Once {server} is elected: {sentence}',
  overruledBy: { custom: 'a custom rule', told: 'a forced decision', broken: 'a broken rule' },
  votes: { votes: 'votes', preVotes: 'pre-votes' },
  vote: { votes: 'vote', preVotes: 'pre-vote' },
} as const;

/** Texts for the "why not?" questions and their answer panel. */
export const whyNot = {
  title: 'Why not?',
  region: 'Why it has not happened',
  close: 'Close the answer',
  holds: 'holds:',
  missing: 'missing:',
  notYet: 'not yet:',
  conditions: 'What has to be true',
  count: (holding: number, all: number) => `${holding} of ${all} hold`,
  nothingMissing:
    'You do not have to do anything: it happens when the messages and writes that are under way have arrived.',
  since: 'since',
  start: 'the start of the run',
  searching: 'looking back…',
  next: 'What would make it happen',
  enough: (servers: string) => `${servers} would be enough.`,
  arrives: (ms: string) => `arrives at ${ms} ms`,
  durable: (ms: string) => `Go on to ${ms} ms, when it is on the disk`,
  fires: (ms: string) => `Go on to ${ms} ms, when it comes by itself`,
  waits: (ms: string) => `Go on to ${ms} ms, if no leader is heard until then`,
  isHeld: 'is held',
  isDoomed: 'gets lost on its way',
  /** Texts for the forecast and the suggested repairs, which come from simulating ahead. */
  outlook: {
    goThere: (ms: string) => `Go on to ${ms} ms, when that happens`,
    playing: 'Checking what happens if you just wait…',
    searching: (trials: number) => `Looking for the cause: ${trials} trial runs so far`,
  },
  acts: {
    timeOut: (who: string) => `Time out ${who} now`,
    heartbeat: (who: string) => `Heartbeat of ${who} now`,
    askAgain: (who: string) => `Let ${who} ask again`,
    keepLeading: (who: string) => `Let ${who} keep leading`,
    deliver: (message: string) => `Deliver the ${message} now`,
    command: 'Send a command…',
  },
  questions: {
    commit: 'Why is it not committed?',
    lead: 'Why does it not lead?',
    anyLeader: 'Why does nobody lead?',
    stand: 'Why is it not a candidate?',
    vote: (voter: string) => `Why does it not have the vote of ${voter}?`,
    voteFor: (candidate: string) => `Why has it not voted for ${candidate}?`,
    storeOn: (server: string) => `Why does ${server} not have it?`,
    apply: (index: number) => `Why has it not applied index ${index}?`,
    applyOn: (server: string) => `Why has ${server} not applied it?`,
    commitAt: (index: number) => `Why is index ${index} not committed?`,
    answer: (operation: string) => `Why is there no answer to ${operation}?`,
  },
  nothingOpen: 'There is no open question here: what could happen has happened.',
};

/** The verdicts on a property, given the run so far. */
export const verdicts = {
  holds: 'holds so far',
  broken: 'first broken at event {step}',
  seen: 'first seen at event {step}',
  notSeen: 'not seen yet',
  reached: 'holds so far: the condition is true at event {step}',
  awaited: 'awaited since event {step}',
} as const;
