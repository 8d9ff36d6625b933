import { LIBRARY } from 'virtual:library';
import { expect, it } from 'vitest';
import { listArticleEntries } from '#features/article/search-entries.ts';
import { learnFeature } from '#features/learn/feature.tsx';
import { loadLibrarySearch } from '#page/search/library-search.ts';
import { getTexts } from '#texts/index.ts';

const features = [learnFeature, { loadSearchEntries: () => Promise.resolve(listArticleEntries('/')) }];
const english = await loadLibrarySearch('en', features);
const chinese = await loadLibrarySearch('zh-Hans', features);

function findIds(query: string): string[] {
  const { entries } = (/\p{sc=Han}/u.test(query) ? chinese : english).search(query);
  return entries.map(({ kind, id }) => (kind === 'scene' ? id : `${kind}:${id}`));
}

function parseRows(table: string): string[][] {
  return table
    .trim()
    .split('\n')
    .map((line) => line.split(': '));
}

/** Titles and topics of lecture slides, each with the scenes that fit it. Model-labelled. */
const TOPICS = `
What is Raft?: same-log first-election
Raft Overview: same-log first-election
Core Raft Overview: same-log first-election
Raft Decomposition: same-log first-election
What is Consensus?: how-many-may-die same-log paxos-and-raft
Fault Tolerance: how-many-may-die
Single point of failure: how-many-may-die same-log
Replicated State Machine (RSM): same-log state-transfer
Replicated state machines: same-log state-transfer
The distributed log: same-log
Primary backup: state-transfer
State transfer: state-transfer
Server States: figure-3-3
Server state: figure-3-3
Terms: article:terms figure-3-4 term-is-a-clock
Logical Clock: term-is-a-clock happens-before
Server Communication: two-requests
Messages: two-requests
Raft Remote Procedure Calls (RPCs): two-requests
RequestVote RPC: two-requests request-vote-slide
AppendEntries RPC: two-requests consistency-check
Heartbeats and Timeouts: first-election who-resets-the-timer election-timeout
Election Basics: first-election
Leader election: first-election
Elections, cont’d: first-election split-vote one-vote-per-term
Election timeout: election-timeout who-resets-the-timer
Randomized election timeout: split-vote election-timeout figure-9-4
Randomized delays: split-vote election-timeout figure-9-4
Failed elections: split-vote split-vote-of-four
What happens if an election fails?: split-vote split-vote-of-four
Split votes: split-vote split-vote-of-four
Split brain: split-brain
At most one winner per term: one-vote-per-term
Safety and liveness: split-vote one-vote-per-term
Log Structure: figure-3-5
Normal Operation: lagging-commit
Log Replication: lagging-commit
Log Consistency: log-consistency
AppendEntries Consistency Check: consistency-check
Leader Changes: leader-changes
Log Inconsistencies: figure-3-6 leader-changes
Log divergence: figure-3-6 leader-changes
How could (f) happen?: how-could-f-happen
Which entries might be committed?: safe-to-apply figure-3-5 best-leader
Repairing Follower Logs: repairing-logs
Repairing Logs, cont'd: repairing-logs
Safety Requirement: figure-3-8 best-leader
Picking the Best Leader: best-leader
Two majorities must intersect: figure-3-8
Committing Entry from Current Term: committing-own-term
Committing Entry from Earlier Term: committing-old-term old-term-trap
New Commitment Rules: old-term-trap last-trap
Neutralizing Old Leaders: two-leaders
Deposed leader: two-leaders deposed-leader-commits
Client Protocol: run-once
Duplicate requests: run-once
Linearizability: stale-read run-once going-back
Stable storage: one-vote-per-term forgotten-tail lost-disk
Configuration Changes: direct-switch joint-consensus
Joint Consensus, cont'd: joint-consensus
Log Compression: snapshot growing-log
Paxos Algorithm: paxos paxos-and-raft
Cluster Membership Changes: direct-switch joint-consensus figure-4-3
Log Compaction: snapshot growing-log too-far-behind
Log Matching Property: log-consistency consistency-check
Leader Completeness: figure-3-8
Election Restriction: best-leader who-could-win
Client Interaction: run-once
Network Partitions: two-leaders split-brain
Follower and Candidate Crashes: one-vote-per-term how-many-may-die
Timing and Availability: election-timeout
Read-only Queries: stale-read lease
State Machine Safety: safe-to-apply
Snapshotting: snapshot
learner: figure-4-5
compaction: growing-log snapshot
duplicate: asked-twice run-once
exactly once: asked-twice run-once
reconfiguration: old-and-new joint-consensus direct-switch
Leader Failure: first-election
Pre-Vote: connected-majority
figure 4: figure-3-3
figure 5: figure-3-4
figure 6: figure-3-5
figure 7: figure-3-6
figure 8: old-term-trap
figure 9: figure-3-8
figure 3.6: figure-3-6 how-could-f-happen
Persistence: one-vote-per-term forgotten-tail lost-disk commit-index-is-forgotten
odd number of servers: how-many-may-die
even number of nodes: how-many-may-die
client request no leader: run-once
奇数节点: how-many-may-die
只读查询: stale-read ask-before-reading lease
图 8: old-term-trap
Breaking ties: article:breaking-ties
pipel: pipelining
vectr clocks: vector-clocks
`;

it.each(parseRows(TOPICS))('begins with a fitting result for “%s”', (topic = '', fitting = '') => {
  expect(fitting.split(' ')).toContain(findIds(topic)[0]);
});

it('finds every scene first by its title, in both languages', () => {
  const { sayings } = getTexts('zh-Hans');
  for (const { id, title } of LIBRARY) {
    for (const query of [title, sayings[title] ?? title]) expect(findIds(query)[0], query).toBe(id);
  }
});

/** Model-written and model-labelled. */
const QUESTIONS = `
Is a cluster of 4 nodes any better than one of 3?: how-many-may-die article:why-a-majority
What stops a node with an outdated log from becoming the leader?: best-leader up-to-date-log who-could-win article:the-stale-candidate
Why must votedFor be saved to stable storage?: one-vote-per-term request-vote-slide
What if two candidates get the same number of votes?: split-vote split-vote-of-four article:breaking-ties
Why does a new leader append a no-op?: ask-before-reading last-trap old-term-trap article:the-last-trap article:just-reading
Isolated peer comes back with a huge term and forces an election: connected-majority outage-broken-switch term-is-a-clock
What is the difference between nextIndex and matchIndex?: what-an-ok-means repairing-logs
How do followers find out that an entry has been committed?: lagging-commit article:when-is-it-done
What becomes of uncommitted entries when the master dies?: half-copied leftover-entry leader-changes
Can I serve reads from followers?: going-back stale-read article:just-reading
How should I choose the heartbeat interval and election timeout?: election-timeout
Removed member keeps sending vote requests: removed-server removed-but-running
Can the leader remove itself?: leader-leaves figure-4-6 article:coming-and-going
Cluster unavailable after adding a member that was never started: outage-added-first figure-4-4
A lagging replica needs entries that were already compacted: too-far-behind snapshot article:the-entry-that-is-gone
Should a follower truncate its log on a reordered AppendEntries?: late-append
Do I reset the election timer when I deny a vote?: who-resets-the-timer
Frequent leader elections under heavy disk IO: slow-disk outage-slow-disk
Is lease read safe with clock skew?: fast-clocks lease article:trusting-the-clock
How does Raft differ from Multi-Paxos?: paxos-and-raft
graceful shutdown of the leader without downtime: transfer
How does a client discover which node is the leader?: run-once
When can client sessions be expired?: forgotten-session
Can Lamport timestamps detect concurrent events?: happens-before vector-clocks
What happens to writes on the minority side of a netsplit?: two-leaders article:two-leaders
Why not just elect the node with the most entries?: tempting-vote-rule up-to-date-log article:the-stale-candidate
Does an empty AppendEntries need the prevLogTerm check?: heartbeat-checked
Can an entry replicated on a quorum still be lost?: last-trap old-term-trap safe-to-apply article:the-last-trap
Leader crashes after committing but before telling the followers: half-copied figure-3-8 lagging-commit committing-own-term run-once
Is lastApplied volatile, and is the log replayed after a reboot?: commit-index-is-forgotten
What does a leader do on a RequestVote with a higher term?: newer-term-first term-is-a-clock article:terms figure-3-3
Speeding up log backtracking: repairing-logs
为什么不能直接提交之前任期的日志？: committing-old-term old-term-trap last-trap article:the-last-trap
网络分区后出现两个leader怎么办: two-leaders split-brain article:two-leaders
选举超时为什么要随机: split-vote figure-9-4 article:breaking-ties
哪些状态需要持久化: one-vote-per-term forgotten-tail commit-index-is-forgotten
成员变更为什么一次只能加一个节点: direct-switch figure-4-3 one-at-a-time article:one-at-a-time
follower的日志和leader冲突了如何解决: repairing-logs leftover-entry article:repairing-logs
三个节点挂了两个还能用吗: how-many-may-die article:why-a-majority
怎么保证客户端重试是幂等的: run-once asked-twice article:asking-twice
日志越来越大怎么办: growing-log snapshot article:a-log-without-end
日志落后的节点能当选吗: best-leader who-could-win up-to-date-log article:the-stale-candidate
如何实现线性一致读: stale-read ask-before-reading article:just-reading
`;

// Rewording any scene shifts the scores a little, so no single question is pinned.
it('has an answer among the first three results for nine questions in ten', () => {
  const rows = parseRows(QUESTIONS);
  const misses = rows.filter(
    ([question = '', answers = '']) =>
      !findIds(question)
        .slice(0, 3)
        .some((id) => answers.split(' ').includes(id)),
  );
  expect(misses.length, misses.join('\n')).toBeLessThan(rows.length / 10);
});

it.each([
  ['our servers won’t elect anyone', 'our servers will not elect anyone'],
  ["my follower doesn't catch up", 'my follower does not catch up'],
  ['my follower doesnt catch up', 'my follower does not catch up'],
  ["Can't elect", 'cannot elect'],
  ["the entry isn't committed", 'the entry is not committed'],
])('reads “%s” as “%s”', (contracted, full) => {
  expect(findIds(contracted)).toEqual(findIds(full));
});

const isOtherProtocol = (found: string | undefined) =>
  LIBRARY.some(({ id, isSmallProtocol }) => isSmallProtocol && id === found);

it.each(['6 nodes no leader', 'a node crashes', 'a node joins', '节点崩溃'])('begins with Raft for “%s”', (query) => {
  expect(findIds(query).slice(0, 3).filter(isOtherProtocol)).toEqual([]);
});

it.each(['a node crashes in Chord', 'bully leader election', 'paxos majority', 'pax', '向量时钟', '环上的选举'])(
  'begins with another protocol for “%s”',
  (query) => {
    expect(findIds(query)[0]).toSatisfy(isOtherProtocol);
  },
);

it('lists no causes that share only a common word with the query', () => {
  expect(findIds('odd number of nodes').filter((id) => id.startsWith('cause:'))).toEqual([]);
});

it('finds a test’s message at the end of a long log', () => {
  const log = `${'S1 sends a heartbeat\n'.repeat(500)}too many RPC bytes`;
  expect(findIds(log)[0]).toBe('cause:rewindOnSuccess');
});

it.each(['?!', '(*', '+', '__xyzzy__', '🙂'])('finds nothing for “%s”', (query) => {
  expect(findIds(query)).toEqual([]);
});

it('searches the rest if some texts cannot be loaded', async () => {
  const { search, isPartial } = await loadLibrarySearch('en', [
    { loadSearchEntries: () => Promise.reject(new Error('404')) },
  ]);
  expect([english.isPartial, isPartial]).toEqual([false, true]);
  expect(search('Cloudflare').entries[0]?.id).toBe('outage-broken-switch');
});
