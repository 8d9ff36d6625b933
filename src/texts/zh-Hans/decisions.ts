/** 规则为什么这样决定。花括号中是规则所比较的值，名称与追踪记录中相同。 */
const whys = {
  newerTerm:
    '消息属于任期 {messageTerm}，而 {who} 原先在任期 {currentTerm}。服务器首先采用更新的任期：它在其中还没有投票，也不知道领导者。',
  oldRequest:
    '请求属于任期 {requestTerm}，而 {who} 在任期 {currentTerm}。服务器拒绝较旧任期的请求，并在应答中告知更新的任期。',
  oldResponse: '应答属于任期 {responseTerm}，而 {who} 已在任期 {currentTerm}。当时所问的已不重要。',
  oldPreVote: '{who} 是在进入任期 {currentTerm} 之前请求这张预投票的，所以这个应答已不重要。',
  roleHasChanged: '{who} 已不是提问时的角色，所以这个应答不再决定什么。',
  preVoteEnds: '{who} 听到了任期 {leaderTerm} 的领导者，所以不再请求预投票。',
  termHasLeader: '任期 {leaderTerm} 已有领导者。一个任期最多有一个领导者，所以 {who} 不再能胜出，改为跟随。',

  votedForItself: '{who} 自己参选过任期 {currentTerm}，已投票给自己。服务器在一个任期内只投一次票。',
  votedForOther: '{who} 在任期 {currentTerm} 已投票给 {votedFor}。服务器在一个任期内只投一次票。',
  votedBefore: '{who} 在任期 {currentTerm} 已投票给 {candidateId}，所以再次给出同样的应答。',
  lastTermDecides:
    '{candidateId} 的最后一个条目属于任期 {candidateLastLogTerm}，{who} 的属于任期 {lastLogTerm}。最后任期更新的日志更新，即使它较短。',
  candidateLogIsEmpty: '{candidateId} 的日志是空的，所以缺少 {who} 所有的内容。',
  voterLogIsEmpty: '{who} 的日志是空的，所以 {who} 有的 {candidateId} 都不缺。',
  logsEndAlike: '两份日志都止于索引 {lastLogIndex}，条目属于任期 {lastLogTerm}，所以 {who} 有的 {candidateId} 都不缺。',
  lengthDecides:
    '两者的最后一个条目都属于任期 {lastLogTerm}，所以较长的日志更新。{candidateId} 的日志止于索引 {candidateLastLogIndex}，{who} 的止于索引 {lastLogIndex}。',
  electionWon:
    '{voters} 个投票者中有 {votes} 个，是多数派，所以 {who} 胜出。两个多数派总有一台共同的服务器，而服务器在一个任期内只投一次票，所以没有别的服务器能在这个任期胜出。',
  electionOpen: '{voters} 个投票者中，{who} 得到 {votes} 票。这还不是多数派。',
  bothHalvesAgree: '配置是联合配置，需要旧投票者的多数派和新投票者的多数派。{who} 两者都有。',
  oneHalfIsMissing: '配置是联合配置，需要旧投票者的多数派和新投票者的多数派。{who} 还没有同时得到两者。',
  quorumLost:
    '[[多数派上一次应答 {who} 是在 {sinceContactUs} 之前，而选举超时是 {electionTimeoutUs}。||已有一个选举超时没有多数派应答 {who}。]]{who} 不能提交任何内容，其他服务器可能已有新的领导者。所以它退位，客户端去找那个领导者。',

  preVotesWon: '{voters} 个投票者中有 {preVotes} 个愿意投票给 {who}。这是多数派，所以 {who} 正式参选。',
  preVotesOpen:
    '{voters} 个投票者中有 {preVotes} 个愿意投票给 {who}。这还不是多数派，所以 {who} 留在自己的任期，不打扰其他服务器。',
  preVoteOfOldTerm:
    '{candidateId} 询问任期 {requestTerm}，但 {who} 在任期 {currentTerm}。它的拒绝会告知这个任期，{candidateId} 随即采用它。',
  leaderWorks:
    '{who} 本愿意投票给 {candidateId}，但它在[[ {sinceContactUs} ||不到一个选举超时]]之前听到过领导者，或在那时重启[[。这短于选举超时 ({electionTimeoutUs})]]，所以可能仍有领导者，选举只会打扰它。',
  leaderRefusesPreVote: '{who} 自己就是领导者，所以不支持新的选举。',
  wouldVote:
    '{who} 已有一个选举超时没有听到领导者，而 {candidateId} 的日志至少和自己的一样新。所以它愿意投票给 {candidateId}。这样说不会改变 {who} 的任何状态。',
  votesAreForgotten:
    '{who} 丢失了磁盘。它可能在任何任期投过票，也可能有过已提交的条目，所以要先追上一个在自己任期内提交过条目的领导者，才会投票。',
  voteMayBeForgotten: '{who} 丢失了磁盘，也许就在这个任期投过票。它从下一任期起重新投票。',
  candidateDisturbs:
    '{who} 在[[ {sinceContactUs} ||不到一个选举超时]]之前听到过领导者，或在那时重启[[。这短于选举超时 ({electionTimeoutUs})]]，所以可能仍有领导者。{who} 不理会这个候选人，也不理会它的任期。',
  leaderIgnoresCandidate: '{who} 自己就是领导者，所以不理会这个候选人及其任期。',

  startOfLog: '索引 1 之前没有条目，所以从那里开始的条目总是吻合。',
  previousEntryMatches:
    '在索引 {prevLogIndex} 处，领导者有任期 {prevLogTerm} 的条目，{who} 也有。所以之前的一切也都相同。',
  logIsTooShort: '{who} 的日志在索引 {prevLogIndex} 之前就结束了，所以没有领导者要它检查的那个条目。',
  previousEntryDiffers:
    '在索引 {prevLogIndex} 处，领导者有任期 {prevLogTerm} 的条目，{who} 的却属于任期 {termAtPrevLogIndex}。日志在那里不同，所以 {who} 拒绝这个请求。',
  conflict:
    '领导者在这个索引处有任期 {newTerm} 的条目，{who} 的属于任期 {existingTerm}。这是不同的条目，所以 {who} 移除自己的条目及其后的一切。',
  followerCommits:
    '领导者已提交到索引 {leaderCommit}，而这个请求表明 {who} 的日志到索引 {lastNewIndex} 为止一致。{who} 能确定的是两者中较小的一个。',
  writeCounts: '到索引 {lastIndex} 的条目仍是当时写入的那些，所以它们已落盘。',
  writeOfOldEntry: '写入止于索引 {lastIndex}，而 {who} 在那里已有另一任期的条目。所以这次写入并不表明新条目已落盘。',
  writeOfEqualEntry:
    '{who} 替换过索引 {lastIndex} 处的条目，后来又得到相同的条目，目前仍在写入。只有较新的那次写入才表明条目已落盘。',

  notLeader: '只有领导者能把新命令追加到日志，而 {who} 不是领导者。',
  matchGrows: '应答表明日志到索引 {acknowledgedIndex} 为止一致。{who} 此前只知道到索引 {matchIndex}。',
  matchStays: '应答表明日志到索引 {acknowledgedIndex} 为止一致。{who} 早已知道到索引 {matchIndex} 为止一致。',
  followerLacksEntry:
    '跟随者拒绝了索引 {prevLogIndex} 之后的内容。{who} 据此认为日志在那里或更早处就不一致，于是改试更早的索引。',
  olderRequestRejected:
    '只有针对 nextIndex 前一个索引的拒绝才算数。{who} 的 nextIndex 现在是 {nextIndex}，而这个拒绝针对索引 {prevLogIndex}。',
  matchIsKnown: '{who} 知道日志到索引 {matchIndex} 为止一致，所以这个拒绝是旧的。',
  entryOfOwnTerm:
    '{who} 知道 {voters} 台服务器中有 {stored} 台存有索引 {index}，条目属于领导者自己的任期 {currentTerm}。所以更晚任期的领导者都不会缺少它，也不会缺少它之前的内容。',
  entryOfOldTerm:
    '{who} 知道 {voters} 台服务器中有 {stored} 台存有索引 {index}，但条目属于任期 {entryTerm}，而 {who} 领导任期 {currentTerm}。旧条目的副本不算数，因为多数派并不总能保证它们安全。',
  jointEntryOfOldTerm:
    '据 {who} 所知，{oldVoters} 个旧投票者中有 {oldStored} 个、{voters} 个新投票者中有 {stored} 个存有索引 {index}，但条目属于任期 {entryTerm}，而 {who} 领导任期 {currentTerm}。旧条目的副本不算数，因为多数派并不总能保证它们安全。',
  pipelineGoesBack:
    '跟随者拒绝了索引 {prevLogIndex} 之后的内容。{who} 知道它存有到索引 {matchIndex} 的一切，于是重新发送其后的内容。',
  pipelineGoesOn:
    '拒绝针对索引 {prevLogIndex}，但 {who} 现在知道跟随者存有到索引 {matchIndex} 的一切。所以这是旧的应答。',
  windowIsFull:
    '有 {underWay} 个带条目的请求在发往跟随者的途中，最多允许 {maxInFlight} 个。其中一个得到确认后，{who} 再发下一个。',

  snapshotPossible: '{who} 已应用到索引 {lastApplied} 的一切。已应用的条目都已提交，所以快照可以永久取代它们。',
  nothingApplied: '{who} 还没有应用任何内容，快照会是空的。',
  nothingNewApplied: '上一份快照止于索引 {snapshotIndex}，此后 {who} 没有应用新内容。',
  logIsLong:
    '{who} 的日志中有 {applied} 个已应用的条目，达到 {snapshotEntries} 个时生成快照。它们的结果在状态机中，所以状态机的快照可以取代它们。',
  logOutgrewSnapshot:
    '{who} 的日志中有 {applied} 个已应用的条目。上一份快照有 {previousSize} 项，条目达到其 {snapshotFactor} 倍时就生成快照。',
  entryWasDiscarded:
    '跟随者接下来需要索引 {nextIndex}，但 {who} 已丢弃到索引 {discardedTo} 的日志。只有快照还保有这些条目的结果。',
  chunkIsFirst: '这是快照的第一部分。',
  chunkFits: '快照的这一部分紧接在 {who} 已有的 {received} 项之后。',
  chunkIsKnown: '{who} 已有快照的这一部分。',
  chunkIsTooFar: '{who} 只有快照的 {received} 项，而这一部分在第 {offset} 项之后。这样会留下空缺。',
  snapshotIsOld:
    '快照止于索引 {lastIndex}，而 {who} 知道到索引 {commitIndex} 的一切都已提交。所以快照中的内容它都已有。',
  logFollowsSnapshot:
    '{who} 的日志中有快照的最后一个条目，属于任期 {lastTerm}。所以之前的一切都相同，其后的条目可以留下。',
  logEndsInSnapshot: '{who} 的日志在快照之前就结束了，所以快照取代整份日志。',
  logDiffersFromSnapshot:
    '在快照的最后一个索引处，{who} 的条目属于任期 {termAtLastIndex}，而不是任期 {lastTerm}。所以快照取代 {who} 的整份日志。',

  noChange: '这道指令不会改变配置，或者会使配置没有投票者。',
  changesAreOff: '在这个集群中不能改变配置。',
  tooManyChanges:
    '没有联合共识时，一次只能改变一个投票者：这样旧配置的每个多数派与新配置的每个多数派都有共同的服务器。这里会改变 {differing} 个投票者。',
  changeIsUncommitted:
    '{who} 已在使用索引 {configurationIndex} 的配置，但只知道到索引 {commitIndex} 已提交。同时进行两个变更，可能产生两个没有共同服务器的多数派。',
  changeIsUnderWay: '另一个变更仍在进行，变更须一个接一个地进行。',
  nothingCommittedInTerm:
    '{who} 在自己的任期 {currentTerm} 还没有提交任何内容。可能有它不知道的旧任期的配置，那样两个没有共同服务器的多数派就可能各自决定。自己任期的条目一旦提交，就排除了这种可能。',
  newServerIsStuck:
    '新服务器已[[有 {sinceProgressUs} ||太久]]没有进展。作为投票者，它可能拖住每次提交，所以 {who} 放弃这个变更。',
  newServerIsSlow:
    '就连最后一轮也[[用了 {tookUs}，]]长于选举超时。作为投票者，新服务器可能把提交拖住这么久，所以 {who} 放弃这个变更。',
  nextRound: '这是 {rounds} 轮中的第 {round} 轮。每一轮带来前一轮期间进入日志的内容，所以轮次越来越短。',
  newServerIsReady: '最后一轮短于选举超时，所以新服务器几乎已追上，可以投票了。',
  leaderWasRemoved:
    '{who} 在索引 {configurationIndex} 的配置中没有投票权，它领导到这个配置提交为止。现在其他服务器可以继续，不需要它。',
  removedServerMayWin:
    '{who} 在上次配置变更中失去了投票权，但不知道那个变更是否已提交。也许只有它的日志能胜出，所以它参选，其中不计自己的票。',
  removedServerMayWinWithPreVote:
    '{who} 在上次配置变更中失去了投票权，但不知道那个变更是否已提交。也许只有它的日志能胜出，所以它请求预投票，其中不计自己的票。',

  targetIsUpToDate:
    '目标存有到索引 {matchIndex} 的一切，而 {who} 的日志止于索引 {lastLogIndex}。据 {who} 所知，没有投票者的日志比它更新，所以目标现在能赢得选举。',
  transferTakesTooLong:
    '[[移交开始于 {sinceStartUs} 之前，最多可持续一个选举超时 ({electionTimeoutUs})。||移交已达到一个选举超时的上限。]]其间 {who} 不接受命令，所以它不再等待，继续领导。',
  transferGoesOn:
    '给这台服务器的移交[[开始于 {sinceStartUs} 之前，可持续 {electionTimeoutUs}||正在进行]]。再次要求不会给它更多时间。',
  targetCanLead: '{who} 是领导者，目标是另一台有投票权的服务器。所以它能代替 {who} 当选。',
  transfersAreOff: '这个集群关闭了领导权移交。',
  nothingToHandOver: '只有领导者能移交领导权，而 {who} 不是领导者。',
  targetHasNoVote: '只有有投票权的服务器能成为领导者，而目标没有投票权。',
  targetLeads: '{who} 已是领导者，所以不能移交给自己。',
  transferOrdered: '领导者让 {who} 接任。所以它不等待定时器，也不发起预投票。',
  leadsAlready: '{who} 已是领导者。',
  hasNoVote: '{who} 在自己的配置中没有投票权，所以不参选。',
  transferOfOldTerm: 'TimeoutNow 属于任期 {requestTerm}，而 {who} 在任期 {currentTerm}。发送者已不再领导。',
  transferOfOldLog:
    '发送 TimeoutNow 时，领导者的日志止于索引 {leaderLastLogIndex}。{who} 的日志止于索引 {lastLogIndex}，所以这条消息是旧的。领导者此后可能已放弃移交。',
  transferIsUnderWay:
    '{who} 正在移交给 {transferTo}。新条目会让 {transferTo} 再次落后，所以移交结束之前 {who} 不接受命令。',

  sessionExpired: '会话已不再有效，{who} 已忘掉其中哪些命令执行过。这条命令可能执行过，所以不能再执行。',
  responseForgotten:
    '请求 {sequence} 可能已经执行过，所以不能再执行。{who} 已忘掉它的应答，因为客户端已经进行到请求 {firstKept} 或更后面的请求。',
  commandIsKnown: '客户端得不到应答就会重发命令。{who} 在索引 {copyAt} 处已有这条命令，所以不再追加。',
  tooManySessions:
    '服务器保留 {sessionLimit} 个会话，这个会是多出的一个。最久未用的会话结束。是哪一个只由日志决定，所以每台服务器结束的都是同一个。',
  sessionIsIdle:
    '按条目所带的领导者时钟，这个会话空闲了 {idleUs}，长于 {sessionTimeoutUs}。{who} 不用自己的时钟，所以每台服务器都在同一个条目处结束它。',

  nothingCommittedByReader: '{who} 在自己的任期 {currentTerm} 还没有提交任何内容，所以可能不知道此前已提交的一切。',
  leadershipIsConfirmed:
    '多数派应答了在提问之后才开始的一轮 AppendEntries，所以那时 {who} 仍在领导。它已应用当时已提交的一切，到索引 {readIndex} 为止。',
  readIsFresh:
    '提问到来时已提交的一切都不超过索引 {readIndex}，而 {who} 已应用到索引 {lastApplied}。所以应答不比提问旧。',
  clientSawMore: '客户端见过索引 {minIndex} 为止的一切，而 {who} 只应用到索引 {lastApplied}。',
  neverHadLease: '{who} 没有租约，因为还没有多数派应答过它的任何一轮。所以它先询问多数派。',
  leaseRanOut:
    '按 {who} 的时钟，租约[[止于 {leaseUntilUs}，现在是 {localUs}||已经到期]]。可能已有别的领导者，所以 {who} 先询问多数派。',
  leaseIsVoid: '{who} 已让另一台服务器接任，投票者随时可能帮助它。所以 {who} 的租约不算数。',
  leaseRuns:
    '按 {who} 的时钟，多数派在[[ {leaseUntilUs} ||租约到期]]之前不投票给别的服务器[[，现在是 {localUs}]]。所以没有别的领导者能作出改变，{who} 立即应答。',
  clientGoesForward:
    '客户端见过索引 {minIndex} 为止的一切，而 {who} 已应用到索引 {lastApplied}。所以客户端看到的状态不会比以前旧。别的客户端可能见过更新的状态。',
} as const;

export const decisions = {
  whys,
  none: '无',
} as const;
