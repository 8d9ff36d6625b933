import type { causes as english } from '../en/causes.ts';

export const causes: typeof english = {
  alwaysTruncate: {
    sign: 'AppendEntries 迟到、重复或乱序时，跟随者丢失已提交的条目，日志变得比 commitIndex 短。',
    check: '只从第一个任期冲突的条目起截断。如果全部匹配，就保留后面的条目。',
  },
  commitOldTerm: {
    sign: '多次更换领导者后，新领导者覆盖了已提交的条目，各服务器在同一索引应用了不同的命令。',
    check: '只有 log[N].term 等于 currentTerm 时，才把 commitIndex 推进到 N。',
  },
  longerLogWins: {
    sign: '日志过期的旧领导者在分区后重新加入，赢得选举并覆盖已提交的条目。',
    check: '先比较最后一个条目的任期，任期相同时才比较长度。',
  },
  forgetTailOnRestart: {
    sign: '服务器崩溃重启后，已提交的条目消失。',
    check: '每次追加或截断后都持久化日志（领导者也一样），并完整地读回。',
  },
  commitToLastLogIndex: {
    sign: '分区后重新加入的跟随者或旧领导者应用了自己过期且未提交的条目，常常紧接在心跳之后。',
    check: '一致性检查通过后，才把 commitIndex 提高到 min(leaderCommit, prevLogIndex + 条目数)。',
  },
  trustHeartbeats: {
    sign: '曾断开的跟随者对心跳回复成功，但日志没有被修复，或应用了错误的条目。',
    check: '对每个 AppendEntries 都检查 prevLogIndex 和 prevLogTerm，空的也不例外。',
  },
  matchWholeLog: {
    sign: '命令并发或回复缓慢时，领导者提交了多数派并没有的条目。',
    check: '把 matchIndex 设为请求的 prevLogIndex 加条目数，而不是日志的长度。',
  },
  countStaleAcks: {
    sign: '网络不可靠时，再次当选的领导者 matchIndex 有误，没有多数派就提交。',
    check: '如果已不是发出请求时那个任期的领导者，就丢弃回复。',
  },
  resetTimerOnAnyVoteRequest: {
    sign: '长时间选不出领导者。日志过期的服务器不断发起选举，任期上升，而日志最新的服务器从不超时。',
    check: '只在投出选票时重置选举定时器，拒绝投票或仅更新任期时不要重置。',
  },
  sameTimeoutAgain: {
    sign: '服务器同时成为候选人，选票一再被瓜分，任期不断上升。',
    check: '每次选举都重新抽取随机超时，并给每台服务器不同的种子。',
  },
  keepVoteInNewTerm: {
    sign: '第一次选举正常。领导者故障后，投票被拒绝，任期上升却无人当选。',
    check: '遇到更新的任期时，先更新 currentTerm 并清除 votedFor，再决定是否投票。',
  },
  voteTwice: {
    sign: '同时发起选举的两个候选人都赢得了该任期。',
    check: '只有 votedFor 为空或就是该候选人时才投票，并在同一把锁内设置它。',
  },
  countStaleVotes: {
    sign: '回复缓慢或延迟时，候选人没有本任期的多数票就成为领导者。',
    check: '只有仍是发出请求时那个任期的候选人，才计入选票。',
  },
  forgetVoteOnRestart: {
    sign: '服务器在一个任期内投了两次票，中间有一次崩溃重启。',
    check: '回复前持久化 currentTerm 和 votedFor，启动时恢复两者。',
  },
  forgetVoteOnStepDown: {
    sign: '候选人或领导者退位后，在同一任期再次投票。',
    check: '只在 currentTerm 增大时清除 votedFor，而不是每次变为跟随者都清除。',
  },
  replyBeforeDurable: {
    sign: '崩溃或断电后，已确认的写入或选票丢失。',
    check: '发送回复前，先持久化并 fsync 任期、投票和日志。',
  },
  skipConsistencyCheck: {
    sign: '更换领导者后，日志末尾一致，较早的索引却不同。',
    check: '如果 prevLogIndex 处条目的任期不是 prevLogTerm，就拒绝请求。',
  },
  candidateWaits: {
    sign: '选票被瓜分或消息丢失后，服务器一直是候选人，任期不再上升。',
    check: '候选人的选举定时器也要运行。等待回复时不要阻塞。',
  },
  refusalKeepsTimer: {
    sign: '领导者回退 nextIndex 修复日志时，落后很多的跟随者发起选举。',
    check: '收到当前领导者的任何 AppendEntries 都重置选举定时器，即使一致性检查失败。',
  },
  ignoreTermInAnswers: {
    sign: '旧领导者不退位，对任期更高的跟随者不断重试并降低 nextIndex。',
    check: '先检查每个回复的任期，如果更新就退位。',
  },
  answerByIndex: {
    sign: '更换领导者后，客户端得到成功或别的请求的结果，自己的写入却丢失了。',
    check: '回复前，确认被应用条目的任期或请求 ID 与追加时相同。',
  },
  answerOnAppend: {
    sign: '写入在少数派分区的领导者上成功，故障转移后却丢失。',
    check: '条目提交并应用之后才回复客户端。',
  },
  answerOwnLength: {
    sign: '有残留条目的跟随者被算作副本，其 matchIndex 甚至可能超出领导者的日志。',
    check: '确认的位置是 prevLogIndex 加收到的条目数，而不是自己的最后索引。',
  },
  countRepeatedVotes: {
    sign: '消息重复或重试时，候选人只凭少数选票就当选。',
    check: '用集合记录投票者，而不是给回复计数。',
  },
  commitGoesBack: {
    sign: '更换领导者或请求迟到后 commitIndex 变小，依赖它的代码可能重复或乱序应用条目。',
    check: '只有新值更大时才修改 commitIndex。',
  },
  rewindOnSuccess: {
    sign: '回复乱序时，nextIndex 倒退，条目被重复发送。',
    check: '成功时只提高 matchIndex 和 nextIndex：取新旧值中较大的。',
  },
  voteInNewerTermOnly: {
    sign: '双方任期相同时投票请求被拒绝，选举要多花几轮。',
    check: '只有任期更旧才因任期而拒绝。同一候选人再次请求时，再次投给它。',
  },
  entryOfOldTerm: {
    sign: '两份日志在相同的索引和任期上有不同的命令。',
    check: '在同一把锁内读取 currentTerm、确认自己是领导者并追加。',
  },
  leaderOverwrites: {
    sign: '并发的命令得到相同的索引，其中一个在领导者上消失。',
    check: '在最后索引加 1 处追加，而不是 commitIndex 加 1，并在锁内确定索引。',
  },
  dropStaleAppends: {
    sign: '服务器带着更高的任期从分区返回，不理会领导者，无法重新加入。',
    check: '对旧任期的请求回复拒绝，并带上自己的任期。',
  },
  failWhenDeposed: {
    sign: '更换领导者时客户端收到“不是领导者”之类的错误，之后却读到了这次失败的写入。',
    check: '命令一旦进入日志，就应报告结果未知，而不是失败。',
  },
  newerTermMeansLeader: {
    sign: '服务器报告错误的领导者，把客户端重定向到候选人。',
    check: '只从 AppendEntries 和 InstallSnapshot 获取 leaderId，进入新任期时清除它。',
  },
  installOldSnapshot: {
    sign: '迟到的 InstallSnapshot 使状态机回滚，lastApplied 变小，条目被乱序应用。',
    check: '如果快照的最后索引不大于 commitIndex，就忽略它。',
  },
  replayCoveredEntries: {
    sign: '从快照重启后，旧条目被重复或乱序应用。',
    check: '启动时把 lastApplied 和 commitIndex 设为快照的最后索引。',
  },
  sendNoSnapshots: {
    sign: '领导者压缩日志后，落后的或新的跟随者永远追不上。',
    check: 'nextIndex 不大于快照的最后索引时，发送 InstallSnapshot。',
  },
  refuseCoveredPrefix: {
    sign: '跟随者压缩日志后找不到前一个条目，一直拒绝 AppendEntries。',
    check: '如果 prevLogIndex 落在快照内，就跳过已覆盖的条目，接受其余的。',
  },
  keepConflictingLog: {
    sign: '跟随者安装了快照，却拒绝之后的条目，领导者循环重试。',
    check: '只有日志在快照的最后索引处任期相同才保留日志，否则全部丢弃。',
  },
  emptyLogOnCoveredPrefix: {
    sign: '生成快照后收到迟到的 AppendEntries，跟随者丢失已提交的条目。',
    check: '把快照内的索引视为匹配，绝不视为冲突。',
  },
  filterWhenProposed: {
    sign: '客户端在超时或更换领导者后重试，命令被应用两次。',
    check: '每台服务器都在应用条目时检查客户端 ID 和序号。',
  },
  keepLastResponseOnly: {
    sign: '客户端有并发请求时，较早请求的重试被应用两次。',
    check: '保留每个响应直到客户端确认，或每个客户端只允许一个未完成的请求。',
  },
  expireByLocalClock: {
    sign: '会话只在部分服务器上或在重放时过期，状态机出现分歧。',
    check: '按日志中领导者的时间戳让会话过期，不要用本地时钟。',
  },
  answerBeforeRound: {
    sign: '分区期间，被隔离的旧领导者返回过期的值。',
    check: '把读取写入日志，或等多数派应答一次新的心跳。',
  },
  skipReadBarrierCommit: {
    sign: '选举或重启刚结束时，新领导者短暂地返回过期的值或空值。',
    check: '先提交一个本任期的条目（如 no-op），再处理读取。',
  },
  readBeforeApplied: {
    sign: '读不到刚刚成功的写入，多见于跟随者或应用缓慢时。',
    check: '等 lastApplied 达到读取索引后再回答。',
  },
  reuseReadContext: {
    sign: '心跳回复延迟或请求重试时，ReadIndex 读到过期的值。',
    check: '给心跳轮次编号，只计入读取到达之后开始的轮次的回复。',
  },
  ignoreClockDrift: {
    sign: '时钟有偏差时，新领导者已当选，旧领导者仍凭租约返回过期的值。',
    check: '从发送心跳时起算租约，并按最大时钟漂移缩短它。',
  },
  stackChanges: {
    sign: '并发或接连增删服务器后，集群分裂为两部分。',
    check: '最新的配置条目尚未提交时，拒绝新的变更。',
  },
  directSwitch: {
    sign: '一次增加或替换多台服务器后，新旧服务器各有一个领导者。',
    check: '每次只变更一个投票者，或使用联合共识。',
  },
  useCommittedConfiguration: {
    sign: '成员变更并重启后，服务器凭过期配置的多数派当选。',
    check: '使用日志中最新的配置，无论它是否已提交。',
  },
  countLearners: {
    sign: '多数投票者不可用时，只要学习者回复，条目仍被提交。',
    check: '提交和选举都只计入投票者。',
  },
  leaderCountsItself: {
    sign: '正在移除自己的领导者没有其余服务器的多数派就提交。',
    check: '只有自己是最新配置中的投票者，才计入自己的副本或选票。',
  },
  refuseOutsiders: {
    sign: '刚加入一台服务器领导者就故障了，落后的服务器拒绝给新服务器投票，无人当选。',
    check: '即使发送方不在自己的配置中，也要处理投票请求和 AppendEntries。',
  },
  forgetFallback: {
    sign: '未提交的变更被覆盖后，日志相同的服务器对成员看法不一。',
    check: '截断日志时，回退到剩余条目中最新的配置。',
  },
  snapshotOpenConfiguration: {
    sign: '恢复快照后，服务器的成员列表从未被提交过。',
    check: '保存快照最后索引处的配置，而不是最新的配置。',
  },
  jointDecidesAlone: {
    sign: '联合共识期间，新服务器撇开旧服务器提交或选举。',
    check: '同时要求旧投票者的多数派和新投票者的多数派。',
  },
  leaveJointEarly: {
    sign: '联合共识期间更换领导者之后，新旧服务器各有自己的领导者，写入丢失。',
    check: '联合配置提交之后，才追加新配置。',
  },
  forgetOwnOldVote: {
    sign: '联合共识期间，候选人票数足够却始终无法当选。',
    check: '在自己身为投票者的每一半中都计入自己的选票。',
  },
  stepDownOnAppend: {
    sign: '移除领导者的操作卡住或超时，集群没有领导者。',
    check: '继续领导，直到不含自己的配置被提交。',
  },
  leaveWithoutAWord: {
    sign: '领导者移除自己后，跟随者仍认为变更未提交。',
    check: '退位前再发送一次带有新 commitIndex 的心跳。',
  },
  matchFromNextIndex: {
    sign: '多个请求同时在途时，matchIndex 超过了跟随者的日志。',
    check: '根据被应答的请求计算 matchIndex，而不是根据当前的 nextIndex。',
  },
  neverRollBack: {
    sign: '丢失一条消息后，跟随者拒绝所有 AppendEntries，复制卡住。',
    check: '被拒绝时降低 nextIndex，并清空在途请求的记录。',
  },
  ignoreWindow: {
    sign: '跟随者缓慢或不可达时，内存占用和流量不断增长。',
    check: '限制发给每个跟随者的未应答请求数。',
  },
  preVoteIgnoresLeader: {
    sign: '尽管有预投票，重新加入或连接不良的服务器仍干扰健康的领导者。',
    check: '如果自己是领导者，或在最短选举超时内收到过领导者的消息，就拒绝预投票。',
  },
  preVoteRefusalKeepsTerm: {
    sign: '预投票永远失败：一台服务器任期更高，另一台日志更新。',
    check: '如果拒绝消息的任期比自己的新，就采用它。',
  },
  preVoteSpreadsTerm: {
    sign: '预投票请求一到，任期就上升，领导者退位。',
    check: '绝不因预投票请求而修改 currentTerm 或 votedFor。',
  },
  preVoteGrantsOwnTerm: {
    sign: '任期较低的服务器同意了预投票却被忽略，选举无法开始。',
    check: '同意预投票时，在回复中使用请求的任期。',
  },
  preCandidateTrustsLeader: {
    sign: '领导者崩溃后，服务器互相拒绝预投票，故障转移缓慢。',
    check: '成为预候选人时清除 leaderId。',
  },
  preVoteIgnoresLog: {
    sign: '日志过期的服务器通过了预投票，抬高任期后落选。',
    check: '预投票和正式投票一样要比较日志。',
  },
  preVoteResetsTimer: {
    sign: '故障转移缓慢，因为同意预投票的服务器推迟了自己的选举。',
    check: '同意预投票时不要动选举定时器。',
  },
  preVotesCount: {
    sign: '没有多数派记录过给它的投票，候选人却成了领导者。',
    check: '区分预投票和正式投票，选举开始时重新计票。',
  },
  acceptsWhileTransferring: {
    sign: '有写入负载时，领导权移交失败或超时。',
    check: '移交结束之前不再接受命令。',
  },
  transferForgetsFlag: {
    sign: '移交的目标得不到选票，因为投票者仍有领导者。',
    check: '给 TimeoutNow 之后的投票请求加标记，让投票者即使有领导者也处理它们。',
  },
  keepLeaseOnTransfer: {
    sign: '领导权移交后，旧领导者仍凭租约返回过期的值。',
    check: '发送 TimeoutNow 之前放弃租约。',
  },
  staleTimeoutNow: {
    sign: '移交结束很久之后，意外地开始了一次选举。',
    check: '忽略来自旧任期的 TimeoutNow。',
  },
  outsiderStands: {
    sign: '移交后，学习者或已移除的服务器成为候选人。',
    check: '自己不是投票者时忽略 TimeoutNow。',
  },
  countUnwritten: {
    sign: '磁盘缓慢的领导者崩溃后，已提交的条目丢失。',
    check: '领导者自己的写入完成后，才计入这份副本。',
  },
  countUnwrittenVote: {
    sign: '服务器当选后立即崩溃，重启后回到之前的任期。',
    check: '任期和投票写入磁盘后，才计入自己的选票。',
  },
  trustSupersededWrite: {
    sign: '写盘期间日志被截断，之后的崩溃丢失了被认为已保存的条目。',
    check: '写入完成时，确认日志在该索引处的任期没有变。',
  },
};
