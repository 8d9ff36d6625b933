/** 不是 Raft 的运行中，代替同名解释的句子：只说服务器比较了什么。 */
const uncertain = {
  newerTerm: '消息属于任期 {messageTerm}，而 {who} 在任期 {currentTerm}。所以 {who} 采用更新的任期。',
  oldRequest: '请求属于任期 {requestTerm}，而 {who} 在任期 {currentTerm}。所以 {who} 不照办。',
  termHasLeader: '{who} 听到了任期 {leaderTerm} 的领导者，所以放弃选举，改为跟随。',
  electionWon: '{voters} 票中，{who} 数到了 {votes} 票。这是多数派。',
  electionOpen: '{voters} 票中，{who} 数到了 {votes} 票。这还不是多数派。',
  bothHalvesAgree: '配置是联合配置，需要旧投票者的多数派和新投票者的多数派。{who} 两者都数到了。',
  preVotesOpen: '{voters} 个投票者中有 {preVotes} 个愿意投票给 {who}。这还不是多数派。',
  preVoteOfOldTerm: '{candidateId} 询问任期 {requestTerm}，但 {who} 在任期 {currentTerm}。',
  leaderWorks:
    '据 {who} 所知，[[{sinceContactUs} ||不到一个选举超时]]之前还有领导者。[[这短于选举超时 ({electionTimeoutUs})。]]',
  wouldVote: '{who} 已有一个选举超时没有听到领导者，而 {candidateId} 的日志至少和自己的一样新。',
  candidateDisturbs:
    '据 {who} 所知，[[{sinceContactUs} ||不到一个选举超时]]之前还有领导者。[[这短于选举超时 ({electionTimeoutUs})。]]{who} 不理会这个候选人，也不理会它的任期。',
  previousEntryMatches:
    '在索引 {prevLogIndex} 处，领导者有任期 {prevLogTerm} 的条目。{who} 对照自己的日志检查，没有发现冲突。',
  followerCommits:
    '领导者已提交到索引 {leaderCommit}，它的请求覆盖到索引 {lastNewIndex} 为止的日志。{who} 提交到两者中较小的一个。',
  matchGrows:
    '{who} 把这个应答理解为日志到索引 {acknowledgedIndex} 为止一致。此前它为这个跟随者记的 matchIndex 是 {matchIndex}。',
  matchStays:
    '{who} 把这个应答理解为日志到索引 {acknowledgedIndex} 为止一致。它为这个跟随者记的 matchIndex 已经是 {matchIndex}。',
  followerLacksEntry: '跟随者拒绝了索引 {prevLogIndex} 之后的内容。{who} 改试更早的索引。',
  matchIsKnown: '{who} 为这个跟随者记的 matchIndex 是 {matchIndex}，所以它认为这个拒绝是旧的。',
  entryOfOwnTerm:
    '据 {who} 所知，{voters} 台服务器中有 {stored} 台存有索引 {index}，条目属于领导者自己的任期 {currentTerm}。',
  entryOfOldTerm:
    '据 {who} 所知，{voters} 台服务器中有 {stored} 台存有索引 {index}，但条目属于任期 {entryTerm}，而 {who} 领导任期 {currentTerm}。旧条目的副本不算数，因为多数派并不总能保证它们安全。',
  pipelineGoesBack: '跟随者拒绝了索引 {prevLogIndex} 之后的内容。{who} 重新发送 matchIndex {matchIndex} 之后的一切。',
  pipelineGoesOn: '{who} 为这个跟随者记的 matchIndex 是 {matchIndex}，所以它认为这个拒绝是旧的。',
  snapshotPossible: '{who} 已应用到索引 {lastApplied} 的一切，所以快照可以取代这些条目。',
  snapshotIsOld: '快照止于索引 {lastIndex}，而 {who} 已经提交到索引 {commitIndex}。',
  logFollowsSnapshot: '{who} 的日志中有快照的最后一个条目，属于任期 {lastTerm}。所以它保留其后的条目。',
  changeIsUncommitted:
    '{who} 在索引 {configurationIndex} 处有一个配置，但只知道索引 {commitIndex} 已提交。同时进行两个变更，可能产生两个没有共同服务器的多数派。',
  targetIsUpToDate: '据 {who} 所知，目标存有到索引 {matchIndex} 的一切，而 {who} 的日志止于索引 {lastLogIndex}。',
  transferIsUnderWay: '{who} 正在向 {transferTo} 移交。新条目会使 {transferTo} 再次落后。',
  responseForgotten: '请求 {sequence} 可能已经执行过，所以不能再执行。{who} 只保留从请求 {firstKept} 起的应答。',
  tooManySessions: '服务器保留 {sessionLimit} 个会话，而这会多出一个。最久未使用的会话结束。',
  sessionIsIdle: '按 {who} 的计量，这个会话已闲置 {idleUs}，超过了 {sessionTimeoutUs}。',
  leadershipIsConfirmed: '{who} 为第 {round} 轮数到了多数派的应答，并已应用到索引 {readIndex} 的一切。',
  readIsFresh: '这次读必须看到索引 {readIndex} 为止的一切，而 {who} 已应用到索引 {lastApplied}。',
  leaseRuns: '按 {who} 自己的时钟，它的租约[[到 {leaseUntilUs} 为止，而现在是 {localUs}||仍然有效]]。',
} as const;

/** 服务器违背这些值作出决定时，只陈述这些值。 */
const values = {
  votedBefore: '{who} 在任期 {currentTerm} 已投票给 {candidateId}。',
  outsider: '{candidateId} 不在 {who} 的配置中。',
  preVotesWon: '{voters} 个投票者中有 {preVotes} 个愿意投票给 {who}。这是多数派。',
  logIsTooShort: '{who} 的日志在索引 {prevLogIndex} 之前就结束了。',
  previousEntryDiffers:
    '在索引 {prevLogIndex} 处，领导者有任期 {prevLogTerm} 的条目，{who} 的却属于任期 {termAtPrevLogIndex}。',
  previousEntryMatches: '在索引 {prevLogIndex} 处，领导者任期 {prevLogTerm} 的条目与 {who} 的日志吻合。',
  noConflict: '领导者在这个索引处有任期 {newTerm} 的条目，{who} 也有。',
  nothingSent: '领导者没有为这个索引发送条目。',
  followerCommits: '领导者已提交到索引 {leaderCommit}，而这个请求表明 {who} 的日志到索引 {lastNewIndex} 为止一致。',
  writeOfOldEntry: '写入止于索引 {lastIndex}，而 {who} 此后替换了那个条目。',
  writeOfEqualEntry: '写入止于索引 {lastIndex}，而 {who} 此后替换了那个条目。',
  pipelineGoesBack: '跟随者拒绝了索引 {prevLogIndex} 之后的内容。',
  logDiffersFromSnapshot: '在快照的最后一个索引处，{who} 的条目属于任期 {termAtLastIndex}，而不是任期 {lastTerm}。',
  leaderWasRemoved: '{who} 在索引 {configurationIndex} 的配置中没有投票权，而这个配置还没有提交。',
  transferOrdered: '这个 TimeoutNow 是旧的。',
  hasNoVote: '{who} 在自己的配置中没有投票权。',
  leaseIsVoid: '{who} 已请另一台服务器接任，投票者随时可能促成此事。',
} as const;

/** 对这些值，Raft 会怎么做，而服务器实际怎么做。 */
const behaviours = {
  voteGiven: 'Raft 会拒绝投票，但 {who} 投了。',
  voteRefused: 'Raft 会投票，但 {who} 拒绝了。',
  preVoteGiven: 'Raft 会拒绝预投票，但 {who} 给了。',
  preVoteRefused: 'Raft 会给出预投票，但 {who} 拒绝了。',
  outsiderRefused: 'Raft 会比较任期和日志，但 {who} 直接拒绝了。',
  majorityAssumed: 'Raft 会继续等待，但 {who} 用另一种数法，得出了多数派。',
  majorityMissed: '这对 Raft 已经足够，但 {who} 用另一种数法，还在等待。',
  accepted: 'Raft 会拒绝这个请求，但 {who} 接受了。',
  rejected: 'Raft 会接受这个请求，但 {who} 拒绝了。',
  removed: 'Raft 会保留这个条目，但 {who} 移除了它及其后的一切。',
  commitsMore: 'Raft 最多提交到两者中较小的一个，但 {who} 提交了更多。',
  commitsLess: 'Raft 从不降低 commitIndex，但 {who} 降低了。',
  committed: 'Raft 还不会提交这个条目，但 {who} 提交了。',
  writeCounted: 'Raft 会等待较新的那次写入，但 {who} 认为新条目已落盘。',
  rejectionIgnored: 'Raft 会退回去重新发送条目，但 {who} 不理会这个拒绝。',
  logKept: 'Raft 会替换整份日志，但 {who} 保留了它。',
  stepsDown: 'Raft 会继续领导到它提交为止，但 {who} 立即退位了。',
  startsElection: 'Raft 不会理会这个 TimeoutNow，但 {who} 发起了选举。',
  answers: 'Raft 会让这次读等待，但 {who} 应答了。',
  usesLease: 'Raft 会先询问多数派，但 {who} 依赖自己的租约。',
  other: '对这些值，Raft 的决定会与 {who} 的相反。',
} as const;

export const departures = {
  uncertain,
  values,
  behaviours,
  underRaft: '{sentence}标准 Raft 在这里的判断是：{why}',
  endangered: '安全规则“{title}”在这次运行中不一定成立，因为有规则被破坏：{labels}。',
  endangeredSomehow: '安全规则“{title}”在这次运行中不成立。',
} as const;
