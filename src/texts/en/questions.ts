import { leadership } from './leadership.ts';

/** Names of the value types in the query language. */
const kinds = {
  number: 'a number',
  text: 'a string',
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
  operation: 'a client operation',
  any: 'a value',
} as const;

/** Query parse errors. The position is highlighted in the query itself. */
export const queryTexts = {
  kinds,
  similar: '{problem} Did you mean “{near}”?',
  strayCharacter: '“{found}” is not valid here.',
  openText: 'This string has no closing quotation mark.',
  commentOrDivision: '“//” is ambiguous. Use / to divide, or # for a comment.',
  chainedComparison: 'A comparison has only two sides.',
  statement: 'Write only the condition, without “if”.',
  roundsDown: '/ rounds down, so 2 / 3 is 0. Multiply instead, as in 2 * a > b.',
  operatorMissing: 'Add an operator, such as && or ||, before “{found}”.',
  unknownName: 'Unknown name “{name}”.',
  termsCompared:
    'Leave out “{name}”. The terms have been compared before this rule is asked, so the request is from the server’s current term.',
  unknownField: 'This is {kind}, which has no field “{name}”.',
  wrongKind: 'Expected {wanted} here, but found {found}.',
  notComparable: 'You cannot compare {left} with {right} this way.',
  onlyInside: 'Specify whose “{name}” you mean: write S1.{name}, or any({name} …), count({name} …).',
  tooLong: 'This is too long. The limit is {limit} characters.',
  needsTwo: '“{name}” takes two values, as in {name}(a, b).',
  needsState: '“{name}” takes one value of a server or client, such as S1.commitIndex.',
  needsOne: '“{name}” takes only one value.',
  tooDeep: 'This expression has too many operators or nested brackets.',
  unknownWord: 'This value can never be “{word}”.',
  unknownInvariant: 'There is no safety rule “{name}”. The rules are I1 to I20.',
  isClaim: '“{word}” applies to the whole run, so it belongs in a property.',
  noClaim: 'A property must begin with always, sometimes or eventually.',
  valueMissing: 'Add a value here.',
  fieldMissing: 'Add a field name after the dot.',
  endExpected: 'The expression should end before “{found}”. Join two conditions with && or ||.',
  bracketMissing: 'Add a closing {what} here.',
} as const;

/** Phrases for the subject of a "why not?" question: first while it has not happened, then once it has. */
const notHappened = {
  commit: 'The entry at index {index}, term {term}, is not committed.',
  lead: '{server} is not the leader.',
  anyLeader: leadership.none,
  stand: '{server} is not a candidate.',
  vote: '{candidate} does not have {voter}’s vote.',
  store: '{server} does not have the entry at index {index}, term {term}.',
  apply: '{server} has not applied index {index}.',
  answer: '{client} has no result for request {request}.',
} as const;

const happened = {
  commit: 'The entry at index {index}, term {term}, is committed.',
  lead: '{server} is the leader.',
  anyLeader: 'There is a leader.',
  stand: '{server} is a candidate.',
  vote: '{voter} has voted for {candidate}.',
  store: '{server} has the entry at index {index}, term {term}.',
  apply: '{server} has applied index {index}.',
  answer: '{client} has received the reply to request {request}.',
} as const;

/** The texts of the conditions. Each has one form for when it holds and one for when it does not. */
const conditions = {
  running: '{server} is running.',
  down: '{server} has crashed.',
  paused: '{server} is frozen.',
  linked: 'Messages from {from} reach {to}.',
  linkCut: 'The connection from {from} to {to} is cut.',
  linkLosesAll: 'Every message from {from} to {to} is lost.',

  leads: '{server} is the leader.',
  noneCanLead: 'There is no leader, and as things stand, no server can win an election.',
  noneLeads: 'There is no leader. {server} is closest to becoming leader.',
  deposed: '{deposed} cannot remain the leader.',
  holderMustLead: 'There is no leader, and only one that has the entry can replicate and commit it.',
  holderMustSucceed:
    '{deposed} cannot remain the leader, and only a successor that has the entry can replicate and commit it.',
  leaderMustGo: '{deposed} cannot remain the leader. {server} is closest to becoming leader.',
  undisputed: 'No majority has moved past {server}’s term.',
  disputed: '{newer} {count:is|are} in a newer term than {server}, so {server} has to step down.',
  quorumContact: 'A majority has replied to {server} within an election timeout.',
  quorumLost:
    '{server} has not heard from a majority for [[{sinceContactUs}||an election timeout]], so it will step down at its next heartbeat.',
  confirmed: '{server} knows for certain that it is still the leader.',
  unconfirmed: '{server} needs a majority to confirm that it is still the leader.',

  mayStand: '{server} may start an election.',
  leaderNeverStands: '{server} is already the leader, and leaders do not start elections.',
  hasNoVote: '{server} is not a voter, so it does not start an election.',
  timerOut: '{server}’s election timer has run out.',
  timerOverdue: '{server}’s election timer is overdue.',
  timerRuns: '{server}’s election timer [[runs until {dueAtUs}||has not run out]].',
  timerStopped: '{server}’s election timer is stopped.',
  nextElection:
    'This election has failed. {server} can start another one when its election timer runs out[[, at {dueAtUs}]].',
  asksAgain: '{server} can ask again in another election, when its election timer runs out[[ at {dueAtUs}]].',
  lastElection: 'A broken rule prevents {server} from starting another election.',
  noNextElection: 'This election has failed, and {server}’s election timer is stopped.',
  votesNeeded: '{server} would need {needed} of {all} {votes}.',
  bothVotesNeeded: '{server} would need {oldNeeded} of {oldAll} old and {needed} of {all} new {votes}.',
  votesHeld: '{server} has {held} of {all} {votes}, and it needs {needed}.',
  bothVotesHeld:
    '{server} has {oldHeld} of {oldAll} old and {held} of {all} new {votes}. It needs {oldNeeded} and {needed}.',
  ballot: '{voter} has given {candidate} its {vote}.',
  ballotRefused: '{voter} has refused to give {candidate} its {vote} in this election.',
  ballotSent: '{voter}’s {vote} is on its way to {candidate}.',
  ballotOnItsWay: '{voter} would grant its {vote}, but {candidate} has not received its reply yet.',
  ballotPossible: '{voter} would grant its {vote}.',
  ballotImpossible: '{voter} cannot grant its {vote}.',
  ownVote: '{server} has written its own vote to its disk.',
  ownVoteUnwritten: '{server}’s own vote is not on its disk yet.',
  noContact: '{voter} has not heard from a leader for the minimum election timeout.',
  contact:
    '{voter} heard from a leader [[{sinceContactUs} ago||recently]], so it ignores candidates until an election timeout[[ ({electionTimeoutUs})]] has passed.',
  restartContact:
    'After a restart, {voter} ignores candidates for one election timeout[[ ({electionTimeoutUs})]], because a lease may rely on it.',
  leaderContact:
    '{voter} is the leader and heard from a majority [[{sinceContactUs} ago||recently]], so it ignores candidates. It will do so as long as a majority keeps replying within an election timeout[[ ({electionTimeoutUs})]].',
  termNotOlder: '{server} is not in a newer term than {asker}.',
  voterInNewerTerm:
    '{server} is in term {currentTerm}, and {asker} would ask in term {askedTerm}, so {asker} has to learn of the newer term and start another election.',
  followerInNewerTerm:
    '{server} is in term {currentTerm}, which is newer than {asker}’s term {askedTerm}, so {server} rejects its requests.',
  voteFree: '{voter} has not voted in term {term} and can vote for {candidate}.',
  voteRepeated: '{voter} has voted for {candidate} before and would give the same answer again.',
  voteGone: '{voter} voted for {votedFor} in term {term}.',
  upToDate: '{candidate}’s log is at least as up to date as {voter}’s.',
  outdated:
    '{candidate}’s log ends at index {candidateLastIndex} in term {candidateLastTerm}, and {voter}’s at index {lastIndex} in term {lastTerm}. So {candidate}’s log is less up to date.',
  candidateLogIsEmpty: '{candidate}’s log is empty, but {voter}’s is not.',
  voteArrived: '{candidate} has not heard back from {voter} yet.',

  holdsEntry: '{server} has the entry.',
  entryMissing: '{server} does not have the entry. A leader can send only entries from its own log.',
  otherEntry:
    '{server} has an entry from term {termThere} at index {index} instead. A leader can send only entries from its own log.',
  ownTermEntry: '{server} has an entry from its own term at or after index {index}.',
  oldTermEntry:
    'Index {index} is from term {entryTerm}, and {server} is the leader of term {currentTerm}. It can commit older entries only together with one from its own term.',
  stored: 'Enough servers store index {index}.',
  notStored: 'As far as {server} knows, {held} of {all} voters store index {index}, and {needed} are needed.',
  notStoredByBoth:
    'As far as {server} knows, {oldHeld} of {oldAll} old and {held} of {all} new voters store index {index}. It needs {oldNeeded} and {needed}.',
  acknowledged: '{server} stores index {index}.',
  nothingAcknowledged: '{leader} does not yet know what {server} stores.',
  lessAcknowledged: '{leader} knows only that {server} stores everything up to index {matchIndex}.',
  written: 'Index {index} is on {server}’s disk.',
  notWritten: 'Index {index} is not on {server}’s disk yet.',
  notAppended: '{server} has to append a new entry at index {index} and write it to disk.',
  isSentTo: '{leader} sends its entries to {server}.',
  isOutside: '{server} is not in {leader}’s configuration, so it does not receive entries.',
  arrived: '{leader}’s next request has to reach {server} and get a reply.',
  committed: '{server} has committed index {index}.',
  lessCommitted: '{server} does not yet know that index {index} is committed.',
  stores: '{server} has the entry.',
  lacks: '{server} does not have the entry at index {index} yet.',
  told: '{server} knows that index {index} is committed.',
  notTold: '{server} knows only that everything up to index {commitIndex} is committed.',

  hasDisk: '{voter} lost its disk, and does not vote in this term.',
  reconsidered:
    '{server} knows of enough copies of index {index}, but has not committed it and will check again when a server stores another entry.',
  voteOverruled: '{server} refuses to vote for {other} because of {cause}. Under Raft, the vote would be granted.',
  acceptOverruled:
    '{server} rejects {other}’s next request because of {cause}. Under Raft, the request would be accepted.',
  commitOverruled: '{server} does not commit because of {cause}, although under Raft it would.',
  followerCommitOverruled:
    '{server} does not commit what {other} has committed, because of {cause}, although under Raft it would.',
  neverEnoughVotes: 'Under the custom rule, {server} cannot win, however many votes it gets.',
  neverEnoughCopies: 'Under the rule in use, index {index} cannot be committed, however many servers store it.',

  waiting: '{client} is still waiting.',
  requestFailed: '{client} has stopped waiting because its request failed.',
  outcomeUnknown: '{client} has stopped waiting. It does not know whether its request took effect.',
  notRequested: '{client} has not sent this request yet.',
  hasSession: '{client} needs a session before it can send its request.',
  underWay: '{client}’s request is on its way to {server}.',
  again: '{client}’s request got no reply, so it will try {server} after its timeout.',
  never: 'Neither the request to {server} nor a reply is on its way, and {client} does not retry.',
  replyLost:
    '{client}’s command is at index {index}. {server} committed it[[ at {atUs}]] and replied, but the reply was lost.',
  knowsLeader: '{server} knows that {leader} is the leader.',
  leaderUnknown: '{server} does not know that {leader} is the leader.',
  otherLeaderKnown: '{server} still thinks that {known} is the leader.',
  takesCommands: '{server} accepts commands.',
  handsOver: '{server} is handing over to {transferTo}, and does not accept commands until the transfer ends.',
  termCommitted: '{server} has committed an entry from its own term {term}.',
  termNotCommitted: '{server} has not committed an entry from its own term {term} yet.',
  answers: '{server} has not confirmed for this read that {leader} leads.',
  forwarded: '{server} has asked {leader} for a readIndex.',
  questionLost: '{server} asked {leader} for a readIndex, but no reply is on its way.',
  hasAnswered: '{server} has confirmed that {leader} leads.',
  notForwarded: '{server} has to ask {leader} for a readIndex.',
  indexGiven: '{server} has not received a readIndex from {leader} yet.',
  applied: '{server} has applied everything that the client has seen.',
  lessApplied: '{server} has applied up to index {lastApplied}, but the client has seen index {index}.',
  readIndexNotApplied:
    '{server} must apply index {index} before it answers, and has applied only up to index {lastApplied}.',
  replied: '{client} has no reply from {server} yet.',
  unserved: '{server} could not serve the request, and its reply has not reached {client}.',
} as const;

export const whyNotTexts = {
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
  questions: {
    commit: 'Why is it not committed?',
    lose: 'Can this entry still be lost?',
    winners: 'Who can win?',
    lead: 'Why is it not the leader?',
    anyLeader: 'Why is there no leader?',
    stand: 'Why is it not a candidate?',
    vote: (voter: string) => `Why doesn’t it have ${voter}’s vote?`,
    voteFor: (candidate: string) => `Why hasn’t it voted for ${candidate}?`,
    storeOn: (server: string) => `Why doesn’t ${server} have it?`,
    apply: (index: number) => `Why hasn’t it applied index ${index}?`,
    applyOn: (server: string) => `Why hasn’t ${server} applied it?`,
    knowsCommit: (leader: string, index: number) => `Why doesn’t ${leader} know yet that index ${index} is committed?`,
    commitAt: (index: number) => `Why is index ${index} not committed?`,
    answer: (operation: string) => `Why is there no reply to ${operation}?`,
  },
  nothingOpen: 'There is nothing to ask here: everything that could happen has happened.',
};

/** The verdicts on a property, given the run so far. */
export const verdicts = {
  holds: 'holds so far',
  broken: 'first violated at event {step}',
  seen: 'first seen at event {step}',
  notSeen: 'not seen yet',
  reached: 'holds so far: the condition is true at event {step}',
  awaited: 'pending since event {step}',
} as const;
