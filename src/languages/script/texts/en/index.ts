/** The verdicts on the lines of a script, and the mistakes in its text. Its keywords are English in every language. */
const scriptTexts = {
  /** Why a run cannot be written as a script. */
  unwritable: {
    otherKind:
      'This run cannot be written as a script: it is another protocol, a recording, or an exercise with a hidden rule.',
    editedCode: 'This run cannot be written as a script: a script does not hold edited code. Save it as a scenario.',
    tooLong: 'This run is too long to be written as a script. An earlier moment may work.',
    sessions: 'This run cannot be written as a script: its clients use sessions, and scripts have none.',
    command: 'This run cannot be written as a script: it has a command other than a write or a read.',
    byHand: 'This run cannot be written as a script: a value or a decision in it was set by hand.',
    startingState: 'This run cannot be written as a script: it starts in a state that scripts cannot describe.',
    timing: 'This run cannot be written as a script: it depends on something that scripts cannot say, such as timing.',
    lateMessage: 'This run cannot be written as a script: no line can send one of its delayed or duplicated messages.',
  },
  /** What a script has not kept of the run that it was written from. */
  differences: {
    missingCommit: 'In the script, {subjects} {count:commits|commit} fewer entries as leader.',
    missingAnswer: 'The script leaves out what the client was told about {subjects}.',
    refusedCommand: 'The script leaves out {subjects}, which no leader accepted.',
    addedElection:
      'In the script, {subjects} {count:starts or wins|start or win} an election that {count:it|they} did not in the run.',
    otherClients: 'A script has only one client, so C1 also stands for {subjects}.',
    startingCommands: 'A script’s starting logs have only terms, so their commands have become no-ops.',
    role: 'In the script, {subjects} {count:ends|end} in a different role.',
    votes: 'In the script, {subjects} {count:ends|end} with different votes or pre-votes.',
    termOrder: 'The script does not keep which servers end in newer terms.',
    commitIndex: 'In the script, {subjects} {count:ends|end} with a different commit index.',
  },
  moreCommands: '{count} more',
  remarks: {
    notLeader: '{server} is not the leader.',
    stillLeads:
      '{server} is still the leader of term {value}. It will not start an election until it hears of a newer term.',
    alreadyLeads: '{server} has already won term {value}.',
    electedLater: '{server} needs another election, and wins term {value}.',
    otherTerm: '{server} is now in term {value}.',
    tooFewVotes: '{server} does not get a majority.',
    jointVotes: '{server} counts {oldHeld} of {oldAll} old and {held} of {all} new {votes}.',
    noElection: '{server} may not start an election.',
    preCandidate: '{server} asks for pre-votes first, so its term stays the same.',
    notAsked: '{server} has not received a vote request from {others}.',
    votesFor: '{server} votes for {others}.',
    lacksEntry: '{server} does not have {value}.',
    notCopied: '{server} does not get an acknowledgement from {others}.',
    noHoles: '{server} needs {value} first, because a log has no holes.',
    commitsEarlier: '{server} would commit {value} too, because entries are committed in order.',
    inNewerTerm: '{others} {count:is|are} already in term {value}, and would refuse {server}’s requests.',
    reachesNobody: '{server} cannot reach any server that would follow it.',
    reachesOnly: '{server} sends this only to {others}.',
    notFollower: '{server}’s configuration does not include {others}.',
    needsSnapshot: '{server} has to send {others} its snapshot instead.',
    noReply: '{server} gets no reply from {others}.',
    steppedDown: '{server} steps down.',
    alreadyCommitted: '{server} has already committed {value}.',
    committed: '{value} is committed.',
    commitIsUnknown: 'No server knows this yet: no commitIndex has reached the entry.',
    safeAnyway:
      'It is safe all the same: the winner of any new term will have it, and will commit it along with a new entry.',
    votesFrom: '{others} would vote for it.',
    canWinInSilence: '{others} can win once {server} has been silent for an election timeout.',
    refusesAsLeader: '{server} refuses: it is still the leader.',
    refusesAsFollower: '{server} refuses: it believes that a leader is still active.',
    wasCommitted: 'Having been committed protects it only while all servers follow Raft and keep their disks.',
    hasNamesake: 'Another entry has the same index and term, and servers cannot tell the two apart.',
    nobodyRuns: 'No member of the cluster is running.',
    nothingDelayed: 'There is no such delayed message.',
    noSuchRequest: 'This step does not send the request that the line is about.',
    noSuchReply: 'This step does not send the reply that the line is about.',
    noClientReply: 'No server replies to the client in this step.',
    replyIsCut: '{others} cannot reach {server}, so {count:its reply is|their replies are} lost.',
    grantsPreVote: '{server} grants {others} its pre-vote.',
    pastPreVote: '{server} is no longer collecting pre-votes.',
    setByHand: 'This is not Raft: the value was set by hand.',
    notInstalled: '{server} cannot install the snapshot: it lacks earlier chunks, or it leads this term itself.',
    isRunning: '{server} has not crashed.',
    noClient: 'This cluster has no client.',
    value: 'The answer is {value}.',
    noValue: 'The answer is that {value} has no value.',
    unanswered: 'The client gets no reply.',
    readUncommitted: 'The read goes into the log at index {value}, and has to be committed first.',
    isFalse: 'This condition is false here.',
    notDone: 'This step was attempted but failed.',
    isLeader: '{server} is the leader of term {value}.',
    isFollower: '{server} is a follower in term {value}.',
    isCandidate: '{server} is a candidate in term {value}.',
    isPreCandidate: '{server} is in term {value} and asks for pre-votes.',
    isDown: '{server} has crashed.',
    nobodyLeads: 'There is no leader.',
    termIs: '{server} is in term {value}.',
    variable: '{expression} is {value}.',
    onlyOnLeader: 'A server keeps {value} only while it is the leader.',
    onlyForFollowers: '{server} keeps a {value} only for other servers.',
    commitIndexIs: '{server}’s commit index is {value}.',
    logIs: '{server}’s log, with terms: {value}.',
    logIsEmpty: '{server}’s log is empty.',
    compactedUpTo: '{server} has compacted its log up to index {value}.',
    inLog: '{server} has {value} in its log.',
    inSnapshot: '{server}’s snapshot covers {value}.',
    storedOn: '{value} is stored on {others}.',
    nobodyHas: 'No server has {value}.',
    lost: 'Yes.',
    notLost: 'No.',
    redirects: 'It redirects the client to {server}.',
    noRedirect: 'It does not know of a leader to redirect the client to.',
    trialWorks: 'Yes, it works in a trial run.',
    trialFails: 'No, it fails in a trial run from this point.',
    alsoCommitsOwnEntry:
      'But {server} also has to commit entry {value} from its own term, because copies of an older term’s entry do not count.',
    alsoCommitsEarlier: '{server} also commits everything before that, from index {value}.',
    alsoCopiesEarlier: 'For this, {server} also has to send earlier entries to {others}.',
    alsoDeletes: '{others} also {count:deletes entries from its log|delete entries from their logs}.',
    changeStaysUncommitted: 'But the change cannot be committed.',
    countsOwnEntry:
      'Copies of an older term’s entry do not count, so {server} has to commit entry {value} from its own term.',
    timesOutFirst: '{server} times out first.',
    contactLapses: 'By then, {server} has heard from no leader for an election timeout.',
    requestsWait:
      'The requests have not arrived yet: each one stays in flight until you add a line such as “… votes for {server}”.',
    alreadyFollows: '{server} is already a follower.',
    noNewerTerm: '{server} is still the leader of term {value}: it cannot reach any server with a newer term.',
    learnsTerm: '{server} contacts another server, and learns of term {value} from the reply.',
    noSnapshot: '{server} has no snapshot.',
    snapshotNotNeeded: 'There is no need to send the snapshot to {others}.',
    inNoGroup: 'This also cuts off {others}, even after a restart.',
    hasNoOp: '{server} appended the no-op when elected.',
    noOpCommand: 'A client command that changes nothing serves as the no-op.',
    outsideOwnConfiguration: 'As far as {server} knows, it is not a voter.',
    unawareOfSuccessor: 'But {server} has not heard of that term, and still believes that it leads.',
    advice: 'Write “{lines}” first.',
    haveCrashed: '{others} {count:has|have} crashed.',
    areFrozen: '{others} {count:is|are} frozen.',
    cannotReach: 'The {count:connection|connections} from {server} to {others} {count:is|are} cut.',
    requestsAreLost: 'The network loses every message from {server} to {others}.',
    repliesAreLost: 'The network loses every message from {others} to {server}.',
    appendsFirst: 'The command {value} is on its way, and reaches {server}’s log first.',
    cannotReply: 'The {count:connection|connections} from {others} to {server} {count:is|are} cut.',
    asksForReadIndex: '{server} asks {others} for a readIndex.',
    leaseRanOut: '{server}’s lease has run out.',
    leaseSuspended: '{server} cannot use a lease, because the server that it asked to take over may do so at any time.',
    noLease: '{server} has no lease.',
    finalConfigurationOpen:
      '{server} then appends the final configuration at index {value}, which is not committed yet.',
    changeIsStuck: '{server} lacks a majority to commit the open change.',
    dropsRequest: '{server} is already in term {value}, and drops the request without a reply.',
    keepsLaterEntries: '{server} installs the snapshot, and keeps its entries after index {value}.',
    discardsLog: '{server} discards its whole log, because its entry {value} conflicts with the snapshot.',
    ignoresMajority: '{server} gets enough votes for Raft, but counts them differently.',
    brokenRule: 'The broken rule {value} decides this: under Raft’s rule, the step would work from here.',
    editedCode: 'The edited code decides this: under Raft, the step would work from here.',
    refusesByCode: '{server} refuses.',
    noElectionTimer: '{server}’s election timer is not running.',
    noHeartbeatTimer: '{server}’s heartbeat timer is not running, so it does not send this.',
    withoutReason: '{others} {count:stays|stay} without a leader.',
    howToDisrupt: 'To give it that term, write “{server} becomes candidate in term {value}” before this line.',
    howToTimeOut: 'To play one, write “{server} times out”.',
    tookRequests: 'This plays {value} requests from {server} to {others}.',
    howToSendOne: 'To play a single one without entries, write “{server} sends a heartbeat to {others}” instead.',
    howToRestart: 'Only a frozen server can resume. Write “{server} restarts” instead.',
    winsWithDelayed: '{server} can win if it gets the delayed messages from {others}.',
    inDelayedMessage: 'But {server}’s delayed message to {others} still carries {value}.',
    onlyKnownCommits:
      'Under Raft, its copies would make it committed. Under an unsafe or custom rule, only what a server has committed counts.',
    unnoticedCommit:
      'No server knew that {value} was committed, and the safety rules count only what a server has committed.',
    isPausedLeader: '{server} is frozen, and still believes that it leads term {value}.',
    notPaused: '{server} is not frozen.',
    diskLost: '{server} has crashed and lost its log, term and vote.',
    lostAcknowledged:
      '{others} {count:has|have} lost acknowledged entries, and {server} does not send those again in this term.',
    mustCatchUp:
      '{server} has lost its disk. It may not vote until it has caught up with a leader that has committed an entry in its own term.',
    isLearner: '{server} is a learner, and has no vote.',
    notLearner: '{server} is not a learner.',
    notVoter: '{server} is not one of the latest voters, so it cannot take over.',
    alreadyMember: '{server} is already in the cluster.',
    learnersDoNotCount: '{others} {count:is a learner, and does|are learners, and do} not count.',
    forced: 'This is not Raft. Under Raft, the step fails:',
    forcedRefusal: 'This is not Raft. Under Raft, {server} would vote for {others}.',
    nothingForced: 'No rule had to be overruled for this.',
    commitsLater: '{server} also commits the entries up to {value}.',
    deposed: '{server} learns of a newer term and steps down.',
    losesQuorum: '{server} has not heard from a majority for an election timeout, and steps down.',
    leavesCluster: '{server} commits its own removal and steps down.',
    wins: '{server} wins term {value}.',
    couldHaveWon: '{others} could have won instead.',
    staysLeader: '{server} remains the leader of term {value}.',
    haveLog: '{others} {count:has|have} all of {server}’s entries.',
    stayBehind: '{others} {count:does|do} not catch up with {server}.',
    committedUpTo: '{server} has committed up to index {value}.',
    lacksQuorum: '{server} cannot reach a majority, so it cannot commit anything new.',
    needsOwnEntry: '{server} can commit its remaining entries only along with one from its own term.',
    disrupts: 'The cluster need not settle: {others} {count:gets|get} no heartbeats, and can force new elections.',
    withoutMajority: '{others} {count:stays|stay} without a leader, because {count:it|they} cannot reach a majority.',
    withoutRetry:
      '{others} {count:stays|stay} without a leader, because a broken rule prevents {count:it|them} from starting another election.',
    withoutVotes:
      '{others} {count:stays|stay} without a leader, because too few servers would vote for {count:it|them}.',
    withoutVote: '{others} {count:stays|stay} without a leader, and may not start an election.',
    canWin: '{others} can win now.',
    cannotWin: '{others} would not win now.',
    nobodyCanWin: 'No server would win now.',
    canWinLater: 'With all servers back, {others} can win.',
    cannotWinLater: 'Even with all servers back, {others} would not win.',
    nobodyCanWinLater: 'With all servers back, none would win.',
    needsLaterTerm: '{server} has lost term {value}, and can win a later one.',
    mayNeedLaterTerm:
      'Whether {server} wins term {value} depends on the order of the messages. It can win a later one.',
    mustLeaveOffice: 'It is the leader, so it would have to restart or step down first.',
    untilRequestArrives: 'That holds until {server}’s vote request for term {value} arrives.',
    newerLeader: 'It does not know that {server} has won term {value}.',
    missedHeartbeats: 'For this, {others} first had to miss {server}’s heartbeats for an election timeout.',
    howToStartAsLeader: 'To start with {server} as the leader of term {value}, write “leader: {server}” instead.',
    howToRepeat: 'To write it again, use “a client sets {value} at {server}”.',
    committedTwice: 'Another entry has been committed at index {value} too, which Raft must never allow.',
    assumesFixedMembers: 'This assumes that the members do not change.',
    skipsElections: 'This leaves out that {others} would keep starting elections, each in a higher term.',
    keepsAskingPreVotes: '{others} would keep asking for pre-votes, and start no election.',
    skipsRequests: 'This leaves out the vote requests that {others} had already sent.',
    skipsTimeout: 'This leaves out that {server} can time out before it hears from a leader.',
    wouldBeDeposed: 'If the cluster runs by itself instead, {server} can be deposed.',
    wouldLead: 'If the cluster runs by itself instead, {others} can end up leading.',
    wouldChangeAgain: 'If the cluster runs by itself instead, the leader can change more than once.',
    wouldDiffer: 'If the cluster runs by itself instead, {others} can end up with a different log or term.',
    wouldDisrupt:
      '“time passes” skipped the elections of {others}. In a real cluster, {others} would return with a higher term and make {server} step down.',
    unsettled: 'The cluster need not stay like this: it changed its leader in a trial run.',
    hasHappened: 'Yes, that has happened already.',
    willHappen: 'Yes. It happened in every trial run in which the cluster ran by itself.',
    willHappenAfterElection:
      'Yes, after a leader is elected. It happened in every trial run in which the cluster ran by itself.',
    waitsForOwnEntry:
      'The leader will have {value}, but can commit it only along with an entry from its own term, so it waits for a new command.',
    electionNeedsLine: 'In a script, an election goes on only when a line asks for it, such as “time passes”.',
    willNotHappen: 'No. It happened in no trial run in which the cluster ran by itself.',
    isPrevented: 'No.',
    inNoTrialRun: 'It happened in no trial run.',
    mayHappen:
      'That depends on whose election timer runs out first. It happened in some trial runs, and not in others.',
    futureUnknown: 'That is unknown: the cluster did not settle in the trial runs.',
    needsLine: 'That depends on what you do next. If a line asks for it, it works.',
    delayedArrive: 'This assumes that the delayed messages arrive now.',
    briefPause: 'This assumes that {others} {count:was|were} frozen for less than an election timeout.',
    nobodyWillWin: 'No server won an election in the trial runs in which the cluster ran by itself.',
    willWin: '{others} won in every trial run in which the cluster ran by itself.',
    mayWin: 'That depends on whose election timer runs out first. {others} won in some of the trial runs.',
  },
  logs: {
    /** A range of indexes. */
    entries: '{count:Entry|Entries} {range}',
    entriesInside: '{count:entry|entries} {range}',
    severalEntries: 'Several entries at {count:index|indexes} {range}',
    range: '{first} to {last}',
    ofTerm: '{range} from term {term}',
    winners: '{names} can win.',
    noWinner: 'No server can win.',
    verdicts: {
      safe: '{entries} {count:is|are} safe.',
      open: '{entries} could go either way.',
      doomed: '{entries} {count:is|are} doomed: no future leader can have {count:it|them}.',
      unknown: '{entries} could not be decided.',
    },
    noneSafe: 'No entry is safe.',
    committed: '{entries} {count:is|are} committed.',
    noneCommitted: 'No entry is committed.',
    mayBeCommitted:
      '{entries} {count:is|are} safe, but the setup does not say whether a leader has committed {count:it|them}.',
    restUncommitted: 'No later entry is committed.',
    /** Below the table, in full and where space is short. */
    brackets: {
      safe: ['Safe: every future leader has these', 'Safe'],
      open: ['Could go either way', 'Either way'],
    },
    cell: 'Entry {index} from term {term}',
    cellVerdicts: { safe: 'safe', open: 'could go either way', doomed: 'doomed', lost: 'lost', unknown: 'unknown' },
    crashed: 'crashed',
    title: 'The logs, who can win, and which entries are safe',
    canWin: 'Can it win?',
    canWinNow: 'Can it win now?',
    canWinLater: 'Can win if all are back',
    votesFrom: 'Votes from',
    yes: 'Yes, {count}',
    yesWithoutCount: 'Yes',
    notMember: 'Not a member',
    no: 'No, {count}',
  },
  /** A script as the stops of a scene. */
  stops: {
    notElected: '{server} does not win the election.',
    lineFails: 'This line fails: “{line}”',
    attemptFails: 'The attempt fails. {reason}',
    attemptLoses: '{server} may try, but does not win. {reason}',
    whoCanWin: 'Who can win an election?',
    chooseLastSafe: '{question} Choose the last one.',
    outdated: 'This is the saved run. The script plays differently today, so this line has no verdict.',
    yes: 'Yes',
    no: 'No',
    fates: { safe: 'It is safe', open: 'It could go either way', doomed: 'It is doomed', lost: 'It is lost already' },
  },
  refusals: {
    newerLog: '{server} refuses: its log is more up to date.',
    voted: '{server} refuses: it has already voted for {other} in term {term}.',
    votedForItself: '{server} refuses: it has already voted for itself in term {term}.',
    newerTerm: '{server} refuses: it is already in term {term}.',
  },
  problems: {
    tooManyLines: 'A script can have at most {expected} lines.',
    tooLong: 'A script can have at most {expected} characters.',
    tooManyActions: 'This line reaches the limit of {expected} actions. Shorten the script.',
    empty: 'This script is empty. Begin with a line such as “S1 becomes leader”.',
    lineTooLong: 'A line can have at most {expected} characters.',
    unknownWord: '“{found}” is not recognised here.',
    incomplete: 'This line is incomplete.',
    ambiguous: 'This line can be read in two ways. Write each step on its own line.',
    noTime:
      'Scripts have no durations. Write “time passes” to let the cluster settle, or what happens next, such as “{A} times out”. Exact times belong in a scenario: see “Scenario format” in the manual.',
    noNegation:
      'Write only what happens, in order. Nothing else will happen. To show a refusal and continue, write “{A} tries to …”.',
    noState:
      'Write the step that causes this, such as “{A} replicates to {B}”, or check the state, as in “expect {B}.lastLogIndex == 2” or “{B} has x=1”.',
    oneMemberPerLine:
      'Change one server per line, and write “the leader commits the change” after each. To change several at once, list all the voters after “the leader changes the members to”.',
    howToAnswerClient: 'A leader replies to the client when it commits the command. Write “{A} commits x=1”.',
    howToAskApplied: 'Ask “what is {A}’s lastApplied?”. A server has applied every entry up to that index.',
    howToAskIfApplicable:
      'A server can apply an entry only once it is committed. Ask “is x=1 committed?” or “is entry 3 of term 2 committed?”.',
    howToAskIfAccepted:
      'The line that sends a request shows whether it is accepted. To try one without changing the run, ask “can {B} replicate to {A}?”.',
    howToNameEntry: 'Name an entry by its index and term, as in “entry 3 of term 2”, or by its command, as in x=1.',
    howToAskCommitIndex:
      'Ask “what is {A}’s commitIndex?”. A server knows that every entry up to that index is committed. A follower learns this when “the leader sends a heartbeat”.',
    noRetries:
      'A client in a script sends each command once. Retries and sessions belong in a scenario: see “Scenario format” in the manual.',
    whichReply:
      'A commit needs the followers’ replies. Write “{A} commits x=1, client’s reply lost”, or for a follower, “{A} appends x=1” and “{A} replicates to {B}, reply lost”.',
    unknownField: '“{found}” cannot be set. These can: {expected}.',
    numberTooLarge: '{found} is too large. A term or an index can be at most {expected}.',
    noForecast:
      'A script cannot ask this about the future. Ask “{expected}”. To let the cluster run first, write “time passes” above it.',
    mayBeHeader:
      '“{found}” is read as a server. If this row is the header of the table, write “index” instead. If it is a server, name it in a “servers:” line.',
    mayBeSummary:
      '“{found}” is read as a server. If this row summarizes the other rows, delete it. If it is a server, name it in a “servers:” line.',
    badAssignment: 'This value cannot be set like that. Write a line such as “{expected}”.',
    noSuchEntry: 'This log has no entry {found} yet. Set a whole entry, as in “set {A}.log[1] = x=1 of term 2”.',
    noReach: 'To cut one direction, write “{A} cannot reach {B}”. To cut both, write “{A} is cut off from {B}”.',
    howToLoseDisk: 'Write “{A} loses its disk”, and then “{A} restarts”.',
    howToPause: 'To freeze a server, write “{A} pauses”, and later “{A} resumes”.',
    learnerInSetup:
      'A cluster starts without learners. Leave {expected} out of “servers:”, and write “the leader adds {expected} as a learner” after an election.',
    howToDeliverCopy:
      'The copy of a duplicated message is delayed. To deliver it, write “the delayed message arrives at {A}”.',
    membersTwice:
      'Line {expected} already names the members. List only the first members there, and add others with a step such as “{A} adds {D}”.',
    noGoals:
      'Scripts have no goals. Write the steps, and check the result with a line such as “{A} is leader”. To set a task, write “say:” and a sentence.',
    howToNarrate:
      'Write “say:” and a sentence for the class, or “note:” and a sentence for the speaker. A comment begins with #.',
    howToAsk:
      'Write the question by itself, without “{found}:”, as in “can {A} win?”. To word it your own way, put a “say:” line above it.',
    howToTitle: '“{found}:” is not a setting. For a title, begin the script with a comment, as in “# A lost write”.',
    howToHandOver: 'For a leadership transfer, write “{A} hands over to {B}”.',
    noOnly: '“{found}” cannot be checked. Check each part separately, as in “{A} has x=1” and “{B} does not have x=1”.',
    noPreVote: 'Pre-votes are off. Add the line “with: preVote” before the first step.',
    tooManyEntries: 'A line can add up to {expected} entries. For {found}, use several lines.',
    noCount: 'Write each one out: repeat the line, or list the entries, as in “{A} commits x=1, x=2”.',
    unknownQuestion:
      'This is a step, not a question. Remove the question mark, or try the step with “can”, as in “can {A} commit x=1?”. To ask about the state, write “is {A} leader?” or “what is {A}’s role?”.',
    unknownNoOp:
      'A no-op has not been appended yet. To add one after each election, begin with “with: noOpOnElection”.',
    noMajority: 'Name the servers, as in “{A} replicates to {B}” or “{A} becomes leader with {B}”.',
    unknownServer:
      'There is no server “{found}”. This script’s servers are “{expected}”. To change them, list them in a “servers:” line at the start.',
    undeclaredServer:
      'There is no server “{found}”, because a script has three servers by default. Add “servers: {expected}” at the start.',
    whichLeader:
      'There is no single leader here. Name the one you mean, as in “{A} replicates to {B}” or “{A} adds {D}”.',
    itself: 'This line needs two different servers. Change one of the names.',
    unknownEntry: 'There is no entry “{found}” yet. Have a leader append it first, as in “{A} appends x=1”.',
    whichEntry: '“{found}” matches several entries. Name one of them, as in “{expected}”.',
    wrongIndex: 'The leader’s next entry is “{expected}”. Write that, or a command such as x=1.',
    notACommand: '“{found}” is not a new command. Use something like x=1.',
    badGroups: 'Put {found} in exactly one group. A server that is added later needs a group too.',
    whichConnections: 'Other servers are cut off too. Write “heal”, or the new groups, as in “partition {A} | {rest}”.',
    aboutEvents:
      '“expect” checks the state, so it cannot use “event”, “changed” or “broken”. Safety rules are always checked.',
    tooManyTrials:
      'The questions up to this line reach the limit of {expected} events in trial runs. Ask fewer questions.',
    tooManyFreeRuns:
      'The lines with “will” or “time passes” up to here reach the limit of {expected} events in trial runs. Use fewer of them.',
    tooManySearches:
      'The questions about entries up to this line reach the limit of {expected} searched states. Ask fewer questions.',
    whichOrder: '“{found}” leaves the order unclear. Write the steps in the order in which they happen, one per line.',
    onlyNow:
      'A check is about the present, so “{found}” has no meaning here. Move the check to the moment that you mean.',
    forgetsVote:
      'Raft keeps the vote on disk. To see what happens without that, begin with “break: forgetVoteOnRestart”.',
    badCommand:
      '“{found}” is not a command. A key and a value can each have up to 32 characters: Latin letters, digits and “_”. A value can also contain “.” and “-”, as in x=1.5.',
    howToAddLearner: 'Write “{A} adds {D} as a learner”, and later “{A} promotes {D}”.',
    howToForce:
      '“anyway” fits these lines: “{A} votes for {B} anyway”, “{A} refuses {B} anyway”, “{A} replicates to {B} anyway”, “{A} commits x=1 anyway”, “{A} times out anyway” and “{A} installs the snapshot anyway”. To force an election, start it with “{A} times out”, and force each vote.',
    cannotForcePreVote: 'This election is still in its pre-vote, and the answer to a pre-vote cannot be forced.',
    cannotForceOldTerm:
      'A vote in an older term cannot be forced, because a server stores only its vote in the current term. Write “{found} times out” until it has reached the voter’s term.',
    alreadyAnswered:
      '{found} has already been refused in this term, and does not ask again. Write “{found} times out” first.',
    cannotForceEntries:
      'This cannot be forced: the recipient lacks earlier entries that the leader will not send, and a log has no holes.',
    cannotForceCommit:
      'This commit cannot be forced, because no event triggers it: no follower acknowledges the entry, and the leader has already written it. Append and commit it in one line, or let the leader reach a follower.',
    attemptWorks:
      'This attempt would succeed, so “but” does not fit. Write what prevents it first, or leave the attempt out.',
    nobodyLeft: 'No server is left to send this to. Name the servers, as in “{A} replicates to {B}”.',
    whoSends:
      '“{found}” is already in a log, so this can mean two things. To copy the entry, write a line such as “{A} receives {found} from {B}”. For a new command, write “{A} appends {found}”.',
    wasRemoved: '{found} has been removed from the cluster. To add it again, write “{found} joins”.',
    unknownKey: 'No entry has set the key “{found}”. Name the key, as in “{A} reads x”.',
    addsEntry:
      '“{found}” looks like an entry, but “adds” is for servers. Write “{A} appends {found}”, or name the new server like the others.',
    gapInLog:
      'This log cannot occur: a Raft log has no holes, because a server accepts an entry only if it has the one before.',
    namelessLog: 'Begin each log with the name of its server, as in “{A}: {found}”.',
    extraColumn:
      'A table of logs has only the servers’ names and the terms of their entries. Remove the column “{found}”.',
    serversAsColumns:
      'This table has a column for each server. Write a row for each server instead, as in “{found}: 1 1 2”.',
    ownTerm:
      'All servers start in the highest term of the setup, so remove “{found}”. Only the leader can be given a term, as in “leader: {expected}”.',
    badFirstIndex:
      'The first index must be from 1 to {expected}, not {found}. Remove this row to count the entries from 1.',
    unknownEarlierEntries:
      'The logs differ at index {found}, so the table does not show what comes before. If all servers have the same entry at index {expected}, add that column. Otherwise write the logs from index 1.',
    filledEarlierEntries:
      'All logs agree at index {found}, so their earlier entries are identical too. The table does not give their terms, so they are shown with the term of entry {found}.',
    pairsInLog: 'Write only the term of each entry, without its index or command, as in “{A}: 1 1 2”.',
    joinedDigits: 'Put spaces between the terms: “{expected}”. If “{found}” is one term, write “[{found}]”.',
    notAServer:
      '“{found}” is not a setting, and no other line uses it as a server. If it is a heading, start the line with #. If it is a server, list it after “servers:”.',
    misspeltSetting: '“{found}” is not a setting. Did you mean “{expected}:”?',
    notPlayed:
      'The script stops at line {found}, so the lines from here on were not played. To continue after a refused step, write “tries to”, as in “{A} tries to commit x=1”.',
    outsideBlock: 'Only the first code block is read, so this line is not part of the script.',
    lateSetup:
      'This describes the initial state, so it belongs before the first step, on line {expected}. A comment begins with #.',
    twice: '“{found}” is given twice. Remove one.',
    keywordName: '“{found}” cannot be a server name, because it is a keyword. Use another name, such as A or n1.',
    serverZero: 'Server numbers start at 1. To count from 0, use names, as in “servers: n0 n1 n2”.',
    badName:
      '“{found}” cannot be a server name. Use a word of up to 16 letters and digits, such as A or n1, other than a keyword or C1 to C9.',
    serverCount: 'A cluster must have 1 to 9 servers, as in “servers: 5” or “servers: A B C”.',
    missingServer: '{expected} is missing. Number the servers without gaps.',
    badLog: '“{found}” is not a term from 1 to 999. Write a log as “{A}: 1 1 2”, or “{A}: -” if it is empty.',
    badLeader:
      'Name one leader and its term. The leader must have every entry from that term, and none from a later one.',
    badCommitted: 'Write an index from 0 to {expected}.',
    unknownSwitch: '“{found}” is not a switch or a preset, such as preVote or etcd.',
    badValue: 'After “{found}=”, write one of: {expected}.',
    unknownCustomRule: 'There is no rule “{found}” to replace. The rules are {expected}.',
    unknownRule: '“{found}” is not the name of a rule that can be broken.',
    termsGoBack: '{expected} has an older term than {found}, but the terms in a log never decrease.',
    logsDiffer: '{found} and {expected} have the same term, so the logs must be identical up to that point.',
    twoLeaders:
      '{found} and {expected} have the same term, so one leader wrote both, in this order. A log that has the second entry must have the first one too.',
    unreachable: 'Raft can never reach this starting state with these servers.',
    unreachableTerm:
      'Raft can never reach these logs: no server could have won term {found} and written its entries there.',
    unreachableLeader:
      'Raft can never reach this starting state: with these logs, this server cannot have won term {found}.',
    unreachableCommit:
      'Raft can never reach this starting state: with these logs, entry {found} cannot have been committed.',
    committedOnMinority:
      'Entry {found} cannot have been committed: it is in only {expected} of the logs, which is no majority.',
    committedBeforeRival:
      'Entry {found} cannot have been committed. The leader of term {expected} was elected without it, and no entry from a later term is on a majority.',
    notInCode: 'The edited code has no lines for this. Remove this line, or go back to Raft’s code.',
    codeReplacesRule: 'This line has no effect: the edited code decides alone.',
    noSessions:
      'Sessions and client retries are off in scripts. They belong in a scenario: see “Scenario format” in the manual.',
  },
  nearest: 'Did you mean “{nearest}”?',
  similar: 'Such a line looks like this: “{similar}”.',
  expects: {
    step: 'A line is a step such as “{A} becomes leader”, a check such as “{B} has x=1”, or a starting log such as “{A}: 1 1 2”.',
    question:
      'You can ask “who can win?”, “is x=1 committed?”, “who has x=1?” or “what is {A}’s role?”, or try a step, as in “can {A} commit x=1?”.',
  },
  violation: 'A safety rule is violated: {violation}',
  localReads: 'A server answers reads without asking a majority, so they can be stale',
  matchingRules: 'These lines match: {lines}.',
  allRules: 'Type “break:” in the editor to see them all, such as commitOldTerm.',
} as const;

export const messages = { scriptTexts };
