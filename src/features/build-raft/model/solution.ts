/** The program after each step. A line marked `@4` is added in step 4, and one marked `@3-4` is there only in steps 3 and 4. */
const ANNOTATED_PROGRAM = `
declare persistent:  # saved by persist()
  currentTerm = 0
  votedFor = none  # in currentTerm
  log = []  # the first entry has index 1

declare volatile:  # lost in a crash
  role = follower  # or candidate, or leader
  currentLeader = none
  commitIndex = 0
  lastApplied = 0
  votes = []  # candidate: who voted for it
  nextIndex[peer] = 1  # leader: next entry to send
  matchIndex[peer] = 0  # leader: last entry stored there
  waiting = {}  # clients that wait for a result

on start():
  currentTerm = disk.currentTerm @4
  votedFor = disk.votedFor @4
  log = disk.log @4
  resetElectionTimer()

on electionTimeout():
  pass @0-0
  resetElectionTimer() @1
  if role == leader: @3
    return @3
  role = candidate @1
  currentTerm += 1 @1
  votedFor = me @1
  votes = [me] @2
  persist() @4
  for peer in peers: @1
    send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm)) @1

def adoptNewerTerm(term): @2
  if term > currentTerm: @2
    currentTerm = term @2
    votedFor = none @2
    role = follower @2
    persist() @4
 @2
on RequestVote(term, candidateId, lastLogIndex, lastLogTerm):
  pass @0-1
  adoptNewerTerm(term) @2
  if term < currentTerm or votedFor not in (none, candidateId): @2
    return reply(currentTerm, false) @2
  if (lastLogTerm, lastLogIndex) < (log.lastTerm, log.lastIndex): @8
    return reply(currentTerm, false)  # its log is behind @8
  votedFor = candidateId @2
  persist() @4
  resetElectionTimer() @2
  reply(currentTerm, true) @2

on RequestVoteReply(term, voteGranted):
  pass @0-1
  adoptNewerTerm(term) @2
  if term < currentTerm or sender in votes: @10
    return  # late, or a duplicate @10
  if role == candidate and voteGranted: @2
    votes.append(sender) @2
    if isMajority(votes): @2
      becomeLeader() @2

def becomeLeader(): @2
  role = leader @2
  for peer in peers: @5
    nextIndex[peer] = log.lastIndex + 1 @5
    matchIndex[peer] = 0 @6
  broadcast() @3
 @2
on heartbeatTimeout():
  pass @0-2
  if role == leader: @3
    broadcast() @3

def broadcast(): @3
  heartbeatTimer.start(heartbeatInterval) @3
  for peer in peers: @3
    send(peer, AppendEntries(currentTerm, me, 0, 0, [], 0)) @3-4
    prev = nextIndex[peer] - 1 @5
    entries = log.from(nextIndex[peer]) @5
    send(peer, AppendEntries(currentTerm, me, prev, log.termAt(prev), entries, commitIndex)) @5
 @3
on ClientRequest(command):
  pass @0-4
  if role != leader: @5
    return redirect(sender, currentLeader) @5
  log.append(Entry(currentTerm, command)) @5
  rememberClient() @6
  persist() @5
  broadcast() @5

on AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit):
  pass @0-2
  adoptNewerTerm(term) @3
  if term < currentTerm: @3
    return reply(currentTerm, false, prevLogIndex) @3
  role = follower @3
  currentLeader = leaderId @3
  resetElectionTimer() @3
  if log.termAt(prevLogIndex) != prevLogTerm: @7
    return reply(currentTerm, false, prevLogIndex) @7
  for entry in entries: @5
    if not log.has(entry.index): @5-6
    if log.termAt(entry.index) != entry.term: @7
      log.deleteFrom(entry.index)  # a conflict, if any @7
      log.append(entry) @5
  persist() @5
  lastNew = prevLogIndex + len(entries) @5
  commitUpTo(min(leaderCommit, lastNew)) @6
  reply(currentTerm, true, 0) @3-4
  reply(currentTerm, true, lastNew) @5

on AppendEntriesReply(term, success, index):
  pass @0-2
  adoptNewerTerm(term) @3
  if role != leader: @5-9
  if role != leader or term < currentTerm: @10
    return @5
  if not success: @5
    nextIndex[sender] = max(1, nextIndex[sender] - 1) @7
    return @5
  nextIndex[sender] = index + 1 @5
  matchIndex[sender] = max(matchIndex[sender], index) @6
  stored = highestOnMajority(matchIndex, disk.lastIndex) @6
  commitUpTo(stored) @6-8
  if log.termAt(stored) == currentTerm: @9
    commitUpTo(stored) @9

def commitUpTo(index): @6
  commitIndex = max(commitIndex, index) @6
  applyCommitted() @6
 @6
# These four functions are given.

def resetElectionTimer():
  electionTimer.start(randomTimeout())

def persist():  # later messages wait until this is on disk
  disk.write(currentTerm, votedFor, log)
  holdMessagesUntilWritten()

def rememberClient():  # right after appending its command
  waiting[(log.lastIndex, currentTerm)] = sender

def applyCommitted():  # also answers the waiting clients
  while lastApplied < commitIndex:
    lastApplied += 1
    entry = log.at(lastApplied)
    result = stateMachine.apply(entry)
    client = waiting.pop((entry.index, entry.term), none)
    if client != none:
      respond(client, result)
`;

interface SolutionLine {
  readonly id: number;
  readonly text: string;
  /** The step that adds the line, or 0 if it is given. */
  readonly step: number;
  readonly lastStep: number;
}

const LINES = ANNOTATED_PROGRAM.trimStart()
  .split('\n')
  .map((annotated, id): SolutionLine => {
    const [text = '', range = '0'] = annotated.split(' @');
    const [step = 0, lastStep = Infinity] = range.split('-').map(Number);
    return { id, text, step, lastStep };
  });

/** Lists the lines of our program after a step. After step 0, that is what the student starts from. */
export function listSolutionLines(step: number): SolutionLine[] {
  return LINES.filter((line) => line.step <= step && step <= line.lastStep);
}

export function getSolution(step: number): string {
  return listSolutionLines(step)
    .map(({ text }) => text)
    .join('\n');
}

/** Lists the lines of those handlers and functions to which a step adds something. */
export function listChangedFunctions(step: number): SolutionLine[] {
  const functions: SolutionLine[][] = [];
  for (const line of listSolutionLines(step)) {
    if (/^\S/.test(line.text)) functions.push([]);
    functions.at(-1)?.push(line);
  }
  return functions.filter((lines) => lines.some((line) => line.step === step)).flat();
}
