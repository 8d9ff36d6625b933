import type { BuildStepName } from '../../model/steps.ts';

/** Backticks mark code. */
interface StepTexts {
  readonly title: string;
  readonly intro?: string;
  /** Everything that the step's tests require. The hints add nothing to that. */
  readonly items: readonly string[];
  readonly hints: readonly [string, string];
  /** What works once the step passes. */
  readonly success: string;
}

const steps: Record<BuildStepName, StepTexts> = {
  ask: {
    title: 'Ask for votes',
    intro: 'Every server runs this code, which is much like Python. In `electionTimeout`:',
    items: [
      'Set `role` to `candidate`, add 1 to `currentTerm`, and set `votedFor` to `me`.',
      'Ask each of your `peers` with `send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))`.',
      'Call `resetElectionTimer()` in case nobody wins. A timer fires only once.',
    ],
    hints: [
      'Replace `pass` with your lines. Change the variables first, so that the requests carry the new term.',
      'Write `for peer in peers:`, and indent the `send` below it.',
    ],
    success: 'Your servers ask for votes.',
  },
  elect: {
    title: 'Elect a leader',
    items: [
      'In both vote handlers, first adopt a newer `term`: set `currentTerm`, become a `follower`, and set `votedFor` to `none`.',
      'In `RequestVote`, `reply(currentTerm, false)` if the term is older or you have voted for another server. Otherwise set `votedFor`, reset your timer, and reply `true`.',
      'Start each election with `votes = [me]`, which drops the votes that you collected earlier.',
      'In `RequestVoteReply`, a candidate adds each `sender` that says yes to `votes`, and becomes `leader` once `isMajority(votes)`.',
    ],
    hints: [
      'Write a function that adopts a newer term, and call it first in both handlers. You will need it again.',
      '`reply` does not end a handler, so `return` after a refusal. You may vote if `votedFor` is `none` or `candidateId`.',
    ],
    success: 'Your servers elect a leader.',
  },
  keep: {
    title: 'Keep the leader',
    items: [
      'When you win, and in `heartbeatTimeout` while you lead, send each peer `AppendEntries(currentTerm, me, 0, 0, [], 0)` and call `heartbeatTimer.start(heartbeatInterval)`.',
      'In `electionTimeout`, a leader only resets its election timer.',
      'In `AppendEntries` and `AppendEntriesReply`, first adopt a newer term.',
      'To an older term’s request, `reply(currentTerm, false, 0)` and `return`. Otherwise become a `follower`, set `currentLeader`, reset your election timer, and `reply(currentTerm, true, 0)`.',
    ],
    hints: [
      'Write one function that starts the heartbeat timer and sends to all peers. Call it when you win, and in `heartbeatTimeout` if you still lead.',
      'In `electionTimeout`, call `resetElectionTimer()` first, and only then return if you are the leader.',
    ],
    success: 'Heartbeats keep your leader in place.',
  },
  remember: {
    title: 'Remember your vote',
    intro: 'A crash erases every variable, so a server could vote twice in one term.',
    items: [
      'Call `persist()` whenever `currentTerm` or `votedFor` has changed, before you send or reply.',
      'In `start`, read back `disk.currentTerm`, `disk.votedFor` and `disk.log`.',
    ],
    hints: [
      '`persist()` saves the values as they are at the call, and holds back only the messages that you send after it.',
      'There are three places: starting an election, adopting a newer term, and granting a vote.',
    ],
    success: 'A vote survives a crash.',
  },
  copy: {
    title: 'Copy the log',
    items: [
      'In `ClientRequest`, a leader calls `log.append(Entry(currentTerm, command))` and `persist()`. Others call `redirect(sender, currentLeader)`.',
      'When you win, set each `nextIndex[peer]` to `log.lastIndex + 1`. After a successful reply, a leader sets `nextIndex[sender]` to `index + 1`.',
      'Every heartbeat carries entries. With `prev = nextIndex[peer] - 1`, send `AppendEntries(currentTerm, me, prev, log.termAt(prev), log.from(prev + 1), 0)`.',
      'A follower appends each of the `entries` unless `log.has(entry.index)`, calls `persist()`, and replies with the index `prevLogIndex + len(entries)`.',
    ],
    hints: [
      'Change the heartbeat of step 3. A follower that has missed a request then gets the entries with the next one.',
      'Set `nextIndex` before your first heartbeat. To be quicker, also send a heartbeat right after you append a command.',
    ],
    success: 'A command reaches every log.',
  },
  commit: {
    title: 'Commit and answer',
    items: [
      'Call `rememberClient()` right after you append a command.',
      'When you win, set each `matchIndex[peer]` to 0. After a successful reply, a leader raises `matchIndex[sender]` to `index`, and `commitIndex` to `highestOnMajority(matchIndex, disk.lastIndex)`.',
      'Send `commitIndex` as the last field of `AppendEntries`. A follower raises its own to `leaderCommit`, but not beyond the index that it replies with.',
      'Never lower `commitIndex`. Call `applyCommitted()` after you raise it.',
    ],
    hints: [
      'The leader’s part belongs in `AppendEntriesReply`, after a success.',
      'A follower may commit up to `min(leaderCommit, prevLogIndex + len(entries))`. Use `max` so that `commitIndex` never falls.',
    ],
    success: 'The client gets its answer.',
  },
  repair: {
    title: 'Repair a log',
    intro: 'After a change of leader, logs can differ.',
    items: [
      'Unless `log.termAt(prevLogIndex)` is `prevLogTerm`, a follower rejects the request with `reply(currentTerm, false, 0)`. It still follows that leader and resets its election timer.',
      'After a rejection, the leader lowers `nextIndex[sender]` by 1, but not below 1.',
      'Where your entry’s term differs from a new entry’s, call `log.deleteFrom(entry.index)` before you append. Keep entries that match, since a request can arrive late.',
    ],
    hints: [
      '`log.termAt(index)` is 0 at index 0 and `none` past the end, so one comparison covers every case.',
      'Reject with `reply(currentTerm, false, 0)` and `return`. The leader sets `nextIndex[sender] = max(1, nextIndex[sender] - 1)`.',
    ],
    success: 'Your leader repairs a log that differs.',
  },
  restrict: {
    title: 'Who may lead?',
    intro: 'A leader overwrites the other logs, so it must have every committed entry. In `RequestVote`:',
    items: [
      'Refuse a candidate whose log is behind yours: its `lastLogTerm` is less than `log.lastTerm`, or these are equal and its `lastLogIndex` is less than `log.lastIndex`.',
      'When you refuse, still adopt a newer term, but do not reset your election timer.',
    ],
    hints: [
      'An equal log is good enough. Check the log before you set `votedFor`.',
      'Tuples compare in just this order. Refuse if `(lastLogTerm, lastLogIndex) < (log.lastTerm, log.lastIndex)`.',
    ],
    success: 'A candidate with an old log cannot win.',
  },
  ownTerm: {
    title: 'A majority is not enough',
    intro: 'An entry from an older term can be on a majority and still be replaced, as in Figure 8 of the paper.',
    items: [
      'A leader raises `commitIndex` only to an entry whose term is `currentTerm`. The earlier entries are committed along with it.',
      'Followers still trust `leaderCommit`.',
    ],
    hints: [
      'Only `AppendEntriesReply` changes.',
      'Before you commit up to `n`, check that `log.termAt(n) == currentTerm`.',
    ],
    success: 'An old entry is not committed too early.',
  },
  late: {
    title: 'Late and twice',
    intro:
      'The network can deliver a message twice, or terms later. This step also tries all remaining tests and many random runs, which takes a few seconds.',
    items: ['Add each voter to `votes` only once.', 'In both reply handlers, ignore a reply from an older term.'],
    hints: [
      '`isMajority` counts duplicates, so check `sender in votes` first.',
      'Both reply handlers must return if `term < currentTerm`.',
    ],
    success: 'You have built Raft.',
  },
};

export const messages = {
  build: {
    steps,
    heading: (step: number, title: string) => `${step}. ${title}`,
    stepList: (step: number, count: number) => `Step ${step} of ${count}`,
    passed: 'Passed',
    due: (step: number) => (step === 1 ? 'Homework: step 1 is due.' : `Homework: steps 1 to ${step} are due.`),
    notDue: 'Not due',
    allDueStepsPass: 'Your code passes all steps that are due.',
    task: 'Task',
    hint: 'Hint',
    nextHint: 'Another hint',
    read: 'Read about it',
    solution: 'Solution',
    aboutSolution: 'The marked lines are new in this step.',
    useSolution: 'Replace my code with this solution',
    startFrom: (step: number) => `Replace my code with the solution of step ${step}`,
    startOver: 'Start over with empty handlers',
    replaced: 'Your earlier code is kept in Your work.',
    next: 'Next step',
    handIn: 'Hand in',
    isAhead: 'Your code already passes this step.',
    watch: 'Watch',
    run: 'Run your Raft',
    ownRaft: 'Your Raft',
    laterStep: (step: number, title: string) => `Step ${step}, “${title}”, deals with what went wrong here.`,
    scoring: 'Testing all steps…',
    score: (passed: number, count: number) => `${passed} of ${count} steps pass.`,
    received: 'This code came with a link. Your own work is unchanged.',
    showFailure: (step: number) => `See why step ${step} fails`,
    openOwn: 'Open my own',
    adopt: 'Continue with this code',
    noStep: (step: string, count: number) => `Build Raft has no step “${step}”. Its steps are 1 to ${count}.`,
    handingIn: {
      name: 'Your name',
      about: 'Send the link or the file. Both contain your program and the name that you type.',
      copied: 'The link to your program is copied.',
      hasError: (line: number) => `Your code has an error in line ${line}, so this is the last version that ran.`,
      hasBetter: (passed: number, count: number) => `An earlier version passes ${passed} of ${count}.`,
      isEarlier: 'This is an earlier version. Your code in the editor is unchanged.',
      useBetter: 'Use the earlier version',
      useLatest: 'Use the latest version',
    },
    homework: {
      title: 'Build Raft as homework',
      aboutLink: 'Give your students this link. It has none of your code: each student works on their own.',
      link: 'Link for students',
      copied: 'The link for students is copied.',
      aboutHandingIn:
        'A student clicks Hand in, and sends you a link or a file. You can then grade the whole class at once.',
      dueStep: 'Last step of Build Raft that is due',
      isNoExam: 'Each step shows its solution on request, so a link does not prove who wrote the code.',
      tryLab: 'Try the lab',
    },
  },
};
