import type { ClusterSpec } from '#engine/cluster/types.ts';
import { formatLines } from '#languages/code/model/language/lines.ts';
import { getListing, type ListingSwitches } from '#languages/code/model/listing.ts';
import { compileProgram } from '#languages/code/model/program.ts';

export const RAFT_CODE = formatLines(getListing({}).lines);

/** Returns Raft's code with some lines replaced, by their IDs. Null removes a line, and `\n` starts one at its depth. */
export function editCode(changes: Record<string, string | null>, switches: ListingSwitches = {}) {
  const { lines } = getListing(switches);
  const unknown = Object.keys(changes).find((id) => !lines.some((line) => line.id === id));
  if (unknown !== undefined) throw new Error(`there is no line ${unknown}`);

  return formatLines(
    lines.flatMap((line) => {
      const change = changes[line.id];
      if (change === undefined) return [line];
      return change === null ? [] : change.split('\n').map((code) => ({ ...line, code }));
    }),
  );
}

export function compileOrThrow(text: string, switches: ListingSwitches = {}) {
  const compiled = compileProgram(text, switches);
  if (!compiled.ok) throw new Error(compiled.error.map(({ line, message }) => `${line}: ${message}`).join('\n'));
  return compiled.value;
}

/** Returns the spec with code. By default, that is its own listing, with the diffs of its broken rules. */
export function withCode(spec: ClusterSpec, text = formatLines(getListing(spec.raft, spec).lines)): ClusterSpec {
  return { ...spec, broken: [], code: compileOrThrow(text, spec.raft) };
}

/** Typical slips: a boundary, an off-by-one error, half a condition, a missing bound, or a similar variable. */
const SLIPS: [RegExp | string, string][] = [
  [/ ([<>]) /, ' $1= '],
  [/ ([<>])= /, ' $1 '],
  [/ [+-] 1\b/, ''],
  [/ (?:and|or) [^:]*/, ''],
  [/(?<=^if | = ).* (?:and|or) /, ''],
  [/\b(?:min|max)\((.+), .+\)/, '$1'],
  [/\b(?:min|max)\(.+, (.+)\)/, '$1'],
  ['log.lastTerm', 'currentTerm'],
  ['log.lastIndex', 'commitIndex'],
  ['disk.lastIndex', 'log.lastIndex'],
];

/** Lists every program that differs from Raft by one removed statement or one slip. With switches, only in their lines. */
export function listSmallEdits(switches?: ListingSwitches) {
  const { lines, variables } = getListing(switches ?? {});
  const edits: { id: string; name: string; text: string }[] = [];

  for (const { id, depth, code, statement, addedBy } of lines) {
    if (switches !== undefined && addedBy === undefined) continue;
    if (depth === 0 || statement.kind === 'declaration') continue;

    const definesLocal = statement.kind === 'assignment' && !variables.some(({ name }) => name === statement.name);
    if (!code.endsWith(':') && !definesLocal)
      edits.push({ id, name: `${id} removed`, text: editCode({ [id]: null }, switches) });

    for (const [pattern, replacement] of SLIPS) {
      const changed = code.replace(pattern, replacement);
      const isBalanced = changed.split('(').length === changed.split(')').length;
      if (changed !== code && isBalanced)
        edits.push({ id, name: `${id}: ${changed}`, text: editCode({ [id]: changed }, switches) });
    }
  }
  return edits;
}

/** Programs that differ from the listing, and are correct too. */
export const CORRECT_VARIATIONS = {
  'commits by a loop from the end of the log': editCode({
    'commit.index': [
      'n = log.lastIndex',
      'while n > commitIndex:',
      '  holders = []',
      '  if disk.lastIndex >= n:',
      '    holders = [me]',
      '  for peer in peers:',
      '    if matchIndex[peer] >= n:',
      '      holders.append(peer)',
      '  if isMajority(holders):',
      '    break',
      '  n -= 1',
    ].join('\n'),
  }),
  'has its own vote counter': editCode({
    'volatile.votes': 'votes = []\nvoteCount = 0',
    'election.votes': 'voteCount = 0',
    'count.repeated': 'if voter in answered:',
    'count.add': 'voteCount += 1',
    'count.majority': 'if 2 * voteCount > len(peers) + 1:',
  }),
  'keeps each voter’s first answer': editCode({ 'count.repeated': 'if voter in answered:' }),
  'does not await replies': editCode({ 'send.awaited': null, 'ack.replicate': null }),
  'applies at the next heartbeat': editCode({
    'commit.apply': null,
    'tick.heartbeats': 'applyCommitted()\nsendHeartbeats()',
  }),
  'saves its commitIndex': editCode({
    'persistent.log': 'log = []\ncommitIndex = 0',
    'volatile.commit': null,
    'start.commit': 'commitIndex = disk.commitIndex',
    'persist.write': 'disk.write(currentTerm, votedFor, log, commitIndex)',
  }),
};

/** The listing's behavior, written with sets, tuples, comprehensions and keyword arguments. */
export const IDIOMATIC_CODE = `QUORUM = (len(peers) + 1) // 2 + 1\n${editCode({
  'volatile.votes': 'votes: set = set()',
  'election.votes': 'votes.clear()',
  'count.add': 'votes.add(voter)',
  'count.majority': 'if sum(1 for p in peers + [me] if p in votes) >= QUORUM > 0:',
  'start.vote': 'votedFor, log = disk.votedFor, disk.log',
  'vote.record': 'assert (lastLogTerm, lastLogIndex) >= (log.lastTerm, log.lastIndex)\nvotedFor = candidateId',
  'vote.refuseStale': 'return reply(voteGranted=False, term=currentTerm)',
  'lead.role': 'role, matchIndex = leader, {p: 0 for p in peers}',
  'ack.next': 'if index >= nextIndex.get(sender, 1): nextIndex[sender] = index + 1',
  'commit.index': [
    'stored = [(index, p) for p, index in matchIndex.items()]',
    'stored.extend([(disk.lastIndex, me)])',
    'stored.sort(reverse=True)',
    'del stored[QUORUM:]',
    'n, _ = stored.pop() if stored[:1] else (0, me)',
  ].join('\n'),
})}`;

/** The leader overstates its commitIndex by one, and the followers subtract that again. */
export const HARMLESS_DEVIATION = editCode({
  'send.request': 'send(peer, AppendEntries(currentTerm, me, prevLogIndex, prevLogTerm, entries, commitIndex + 1))',
  'append.known': 'known = min(leaderCommit - 1, lastNew)',
});

export const editSnapshotCode = (changes: Record<string, string | null>) => editCode(changes, { snapshots: true });

export const SNAPSHOT_BUGS = {
  'gives an emptied log the last term 0': editSnapshotCode({ 'lastTerm.base': 'return 0' }),
  'installs an old snapshot': editSnapshotCode({ 'install.old': null, 'install.ignore': null }),
  'always discards its whole log': editSnapshotCode({
    'install.compact': 'log.reset(lastIncludedIndex, lastIncludedTerm)',
  }),
  'keeps the entries after a conflict': editSnapshotCode({
    'install.compact': 'log.discardTo(lastIncludedIndex, lastIncludedTerm)',
  }),
  'installs without advancing lastApplied': editSnapshotCode({ 'install.commit': null, 'install.applied': null }),
  'does not advance nextIndex after a snapshot': editSnapshotCode({ 'installed.next': null, 'installed.match': null }),
  'restarts with lastApplied 0': editSnapshotCode({
    'start.commit': 'commitIndex = 0',
    'start.applied': 'lastApplied = 0',
  }),
};

export const CORRECT_SNAPSHOT_VARIATIONS = {
  'is unchanged': editSnapshotCode({}),
  'discards in the write that saves the snapshot': editSnapshotCode({
    'take.persist': 'compactLog(snapshot.lastIndex, snapshot.lastTerm)\npersist()',
  }),
  'keeps the last entry that its snapshot covers': editSnapshotCode({
    'written.saved': 'saved = disk.snapshot.lastIndex - 1',
  }),
};

const editPreVoteCode = (changes: Record<string, string | null>) => editCode(changes, { preVote: true });

/** Choices in which correct implementations of PreVote differ. */
export const CORRECT_PRE_VOTE_VARIATIONS = {
  'asks for pre-votes once per timeout': editPreVoteCode({ 'preRequest.timer': null, 'tick.preRequest': null }),
  'grants pre-votes only for later terms': editPreVoteCode({ 'would.checkTerm': 'if term <= currentTerm:' }),
  'trusts its leader until its own timeout': editPreVoteCode({ 'would.checkLeader': 'if currentLeader != none:' }),
  'is silent about a pre-vote while it has a leader': editPreVoteCode({
    'preVote.refuse': 'if not hasRecentContact():\n  reply(currentTerm, false)\nreturn',
  }),
  'keeps each voter’s first answer to a pre-vote': editPreVoteCode({ 'preCount.repeated': 'if voter in answered:' }),
  'repeats a failed election without pre-votes': editPreVoteCode({ 'timeout.again': 'return startElection()' }),
  'waits four times as long': editPreVoteCode({ 'timer.start': 'electionTimer.start(4 * randomTimeout())' }),
};

/** Makes an edit of the listing send a heartbeat every millisecond, and spend thousands of steps on each. */
export function makeCostly(code: string): string {
  return code
    .replaceAll('heartbeatTimer.start(heartbeatInterval)', 'heartbeatTimer.start(1)')
    .replace(/^on AppendEntries\(.*/m, '$&\n  unused = range(4500)');
}
