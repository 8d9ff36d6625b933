import type { BuildStepName } from '../../model/steps.ts';

/** Backticks mark code, and a line break starts a paragraph. */
interface StepTexts {
  readonly title: string;
  readonly task: string;
  readonly hints: readonly [string, string];
}

const steps: Record<BuildStepName, StepTexts> = {
  ask: {
    title: 'Ask for votes',
    task: 'Every server runs this code, which is much like Python. In `electionTimeout`, start an election: become a `candidate` in the next term, vote for `me`, and ask each of your `peers` with `send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))`. A timer fires only once, so call `resetElectionTimer()` in case nobody wins.',
    hints: [
      'Three variables change: `role`, `currentTerm` and `votedFor`.',
      'Change them first, so that the requests carry the new term. Then write `for peer in peers:`.',
    ],
  },
  elect: {
    title: 'Elect a leader',
    task: 'Answer `RequestVote` with `reply(currentTerm, true)` or `false`. Vote at most once per term, never for an older term, and reset your timer when you vote.\nIn `RequestVoteReply`, a candidate adds each `sender` that says yes to `votes`, and becomes `leader` once `isMajority(votes)`. Its own vote counts.\nAny message with a newer term first makes you a `follower` of that term, without a vote.',
    hints: [
      'Write a function that adopts a newer term, and call it first in both handlers. You will need it again.',
      'Start each election with `votes = [me]`. Grant a vote if the term is yours and `votedFor` is `none` or this candidate.',
    ],
  },
  keep: {
    title: 'Keep the leader',
    task: 'A leader starts no election, but keeps resetting its election timer in case it steps down. It sends each peer the heartbeat `AppendEntries(currentTerm, me, 0, 0, [], 0)` when it wins, and again after each `heartbeatTimer.start(heartbeatInterval)`.\nThe receiver rejects an older term with `reply(currentTerm, false, 0)`. Otherwise it follows, notes `currentLeader`, resets its timer and replies `true`. Newer terms count in these messages and their replies too.',
    hints: [
      'Write one function that starts the heartbeat timer and sends to all peers. Call it when you win, and in `heartbeatTimeout` if you still lead.',
      'In `electionTimeout`, call `resetElectionTimer()` first, and only then return if you are the leader.',
    ],
  },
  remember: {
    title: 'Remember your vote',
    task: 'A crash erases every variable, so a server could vote twice in one term. Call `persist()` whenever your term or vote has changed, before you send anything. In `start`, read back `disk.currentTerm`, `disk.votedFor` and `disk.log`.',
    hints: [
      '`persist()` saves the values as they are at the call, and holds back only the messages that you send after it.',
      'There are three places: starting an election, adopting a newer term, and granting a vote.',
    ],
  },
  copy: {
    title: 'Copy the log',
    task: 'In `ClientRequest`, a leader calls `log.append(Entry(currentTerm, command))` and saves. Others call `redirect(sender, currentLeader)`.\nSend each peer `log.from(nextIndex[peer])`, with the index before those entries and its `log.termAt(…)`.\nA follower appends each entry unless `log.has(entry.index)`, saves, and replies with the index `prevLogIndex + len(entries)`. A leader’s `nextIndex` starts after its own log, and moves past each successful reply’s `index`.',
    hints: [
      'Your heartbeat can carry the entries. With `prev = nextIndex[peer] - 1`, send `AppendEntries(currentTerm, me, prev, log.termAt(prev), log.from(prev + 1), 0)`.',
      'When you win, set `nextIndex[peer] = log.lastIndex + 1`. After a successful reply, set `nextIndex[sender] = index + 1`.',
    ],
  },
  commit: {
    title: 'Commit and answer',
    task: 'A leader keeps what each peer has confirmed in `matchIndex`, from 0 whenever it wins. It raises `commitIndex` to `highestOnMajority(matchIndex, disk.lastIndex)`, and sends that as the last field of `AppendEntries`.\nA follower commits up to `leaderCommit`, but not beyond the index that it replies with. Both then call `applyCommitted()`. Call `rememberClient()` right after you append a command.',
    hints: [
      'The leader’s part belongs in `AppendEntriesReply`, after a success.',
      'A follower may commit up to `min(leaderCommit, prevLogIndex + len(entries))`. Use `max` so that `commitIndex` never falls.',
    ],
  },
  repair: {
    title: 'Repair a log',
    task: 'After a change of leader, logs can differ. A follower must reject a request unless it has an entry of `prevLogTerm` at `prevLogIndex`. The leader then goes back one entry, but not below index 1.\nWhere a new entry’s term differs from yours, call `log.deleteFrom(index)` first. Keep entries that match, since a request can arrive late.',
    hints: [
      '`log.termAt(index)` is 0 at index 0 and `none` past the end, so one comparison covers every case.',
      'Reset your election timer even if you reject. The leader sets `nextIndex[sender] = max(1, nextIndex[sender] - 1)`.',
    ],
  },
  restrict: {
    title: 'Who may lead?',
    task: 'A leader overwrites the other logs, so it must have every committed entry. In `RequestVote`, refuse a candidate whose log is less up to date than yours. The log whose last entry has the later term is more up to date. If those terms are equal, the longer log is.',
    hints: [
      'Compare `lastLogTerm` and `lastLogIndex` with `log.lastTerm` and `log.lastIndex`. An equal log is good enough.',
      'Tuples compare in just this order. Refuse if `(lastLogTerm, lastLogIndex) < (log.lastTerm, log.lastIndex)`.',
    ],
  },
  ownTerm: {
    title: 'A majority is not enough',
    task: 'An entry from an older term can be on a majority and still be replaced, as in Figure 8 of the paper. Let a leader commit by counting copies only if the entry is from its own term. The earlier entries are committed along with it.',
    hints: [
      'Only the leader’s commit changes. Followers still trust `leaderCommit`.',
      'Before you commit up to `n`, check that `log.termAt(n) == currentTerm`.',
    ],
  },
  late: {
    title: 'Late and twice',
    task: 'The network can deliver a message twice, or terms later. Count each voter once, and ignore every reply from an older term. This step also tries all remaining tests and many random runs, which takes a few seconds.',
    hints: [
      '`isMajority` counts duplicates, so check `sender in votes` first.',
      'Both reply handlers must return if `term < currentTerm`.',
    ],
  },
};

export const messages = {
  build: {
    steps,
    heading: (step: number, title: string) => `${step}. ${title}`,
    stepList: (step: number, count: number) => `Step ${step} of ${count}`,
    passed: 'Passed',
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
    handIn: 'Get a link with your code',
    isAhead: 'Your code already passes this step.',
    finished: 'You have built Raft.',
    laterStep: (step: number, title: string) => `Step ${step}, “${title}”, deals with what went wrong here.`,
    received: 'This code came with a link. Your own work is unchanged.',
    openOwn: 'Open my own',
    adopt: 'Continue with this code',
    noStep: (step: string, count: number) => `Build Raft has no step “${step}”. Its steps are 1 to ${count}.`,
  },
};
