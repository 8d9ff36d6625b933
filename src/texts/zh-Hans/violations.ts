/** 没有保证失效时，违反规则的代价。 */
export const brokenCosts = {
  voteInNewerTermOnly: '能赢的候选人可能落选',
  refuseOutsiders: '唯一能赢的服务器可能选不上',
  keepVoteInNewTerm: '能赢的候选人可能落选',
  newerTermMeansLeader: '客户端会被引向并未领导的服务器',
  refusalKeepsTimer: '日志修复期间，跟随者可能参选',
  resetTimerOnAnyVoteRequest: '选举可能永无休止',
  sameTimeoutAgain: '选票可能一再被瓜分',
  candidateWaits: '集群可能永远没有领导者',
  preVoteIgnoresLeader: '正常的领导者会无端被取代',
  preVoteIgnoresLog: '赢不了的服务器会一再参选',
  preCandidateTrustsLeader: '集群可能很久没有领导者',
  preVoteResetsTimer: '选举可能需要更久',
  preVoteSpreadsTerm: '正常的领导者会无端被取代',
  preVoteRefusalKeepsTerm: '集群可能永远没有领导者',
  preVoteGrantsOwnTerm: '集群可能永远没有领导者',
  refuseCoveredPrefix: '跟随者可能永远追不上',
  sendNoSnapshots: '跟随者可能永远追不上',
  forgetOwnOldVote: '集群可能永远没有领导者',
  dropStaleAppends: '任期更新的服务器可能再也不能参与',
  ignoreTermInAnswers: '任期更新的服务器可能再也不能参与',
  neverRollBack: '跟随者可能永远等待',
  ignoreWindow: '领导者会淹没网络',
  stepDownOnAppend: '集群会有一段时间没有领导者',
  leaveWithoutAWord: '其他服务器可能不知道什么已提交',
  acceptsWhileTransferring: '移交可能永远不成功',
  transferForgetsFlag: '仍听到领导者的服务器不理会目标',
  staleTimeoutNow: '正常的领导者被取代，租约不可信',
  outsiderStands: '正常的领导者会无端被取代',
  failWhenDeposed: '命令可能仍会生效，客户端却得知它失败了',
} as const;

/** 保证被违反之处发现了什么。 */
export const findings = {
  electionSafety: '{first} 与 {second} 同为任期 {term} 的领导者。',
  electedTwice: '{first} 在任期 {term} 第二次当选。',
  formerLeader: '{first} 赢得任期 {term}，但 {second} 此前已是该任期的领导者。',
  leaderAppendOnly: '{first} 是领导者，却在索引 {index} 处失去了自己日志中的条目。',
  logMatching: '{first} 和 {second} 都有索引 {index}、任期 {term} 的条目，但两份日志到那里为止并不相同。',
  ownLogDiffers: '{first} 再次有了索引 {index}、任期 {term} 的条目，但它的日志到那里为止已经不同。',
  leaderCompleteness: '{second} 领导任期 {term}，却没有索引 {index} 处已提交的条目。',
  committedAfterElection: '{first} 提交了索引 {index}，但 {second} 此前已在没有该条目的情况下赢得任期 {term}。',
  stateMachineSafety: '{first} 与 {second} 在索引 {index} 处应用了不同的条目。',
  appliedOther: '{first} 在索引 {index} 处应用的条目与以前不同。',
  committedIsDurable: '{first} 上的一个事件之后，{voters} 块磁盘中只有 {disks} 块存有已提交的索引 {index}。',
  termDecreased: '{first} 从任期 {currentTermBefore} 退回到任期 {currentTerm}。',
  termLostWithDisk: '{first} 因丢失磁盘，从任期 {currentTermBefore} 退回到任期 {currentTerm}。',
  votedTwice: '{first} 在任期 {term} 投票给 {votedFor}，但此前已投票给 {votedForBefore}。',
  voteForgotten: '{first} 忘了自己在任期 {term} 已投票给 {votedForBefore}。',
  commitIndexOrder: '{first} 的 commitIndex 从 {commitIndexBefore} 退回到 {index}。',
  commitPastLog: '{first} 的 commitIndex 是 {index}，而它的日志到索引 {lastLogIndex} 就结束了。',
  appliedPastCommit: '{first} 已应用到索引 {lastApplied}，却只提交到索引 {index}。',
  snapshotPastApplied: '{first} 只应用到索引 {lastApplied}，少于它的快照所含的内容。',
  voteOfOlderTerm: '{first} 领导任期 {term}，所凭的一张选票却来自更早的任期：{second} 是在任期 {voteTerm} 投的票。',
  voteNotOnDisk: '{first} 领导任期 {term}，计入了 {second} 的选票，但 {second} 的磁盘上没有这张选票。',
  entryOfFutureTerm: '{first} 处于任期 {currentTerm}，而它在索引 {index} 处的条目属于任期 {term}。',
  logHasGap: '{first} 的日志在索引 {index} 处没有条目。',
  nextIndexOutOfRange:
    '{first} 为 {second} 记下的 nextIndex 是 {nextIndex}，与它的 matchIndex {matchIndex} 和日志末尾 {lastLogIndex} 不符。',
  snapshotTermDiffers: '{first} 的快照止于索引 {index}、任期 {term}，而 {second} 在那里是任期 {knownTerm}。',
  ownSnapshotDiffers: '{first} 到索引 {index} 的快照内容与之前不同。',
  snapshotsDiffer: '{first} 和 {second} 到索引 {index} 的快照内容不同。',
  committedStays: '{first} 失去了索引 {index} 处的条目，而它已提交这个条目。',
  logTermsOrder: '{first} 日志中的任期在索引 {index} 处次序错乱。',
  matchIndexIsTrue: '{first} 以为 {second} 的日志到索引 {index} 为止与自己的相同，其实不同。',
  majorityElects: '{first} 领导任期 {term}，却没有多数派的选票。',
  commitOwnTerm: '{first} 靠统计副本提交了旧任期 {entryTerm} 的索引 {index}。',
  oneChangeAtATime: '{first} 在索引 {index} 有一个配置，而索引 {indexBefore} 处的配置尚无定论。',
  majoritiesOverlap: '{first} 在索引 {index} 的配置与前一个配置，有没有共同服务器的多数派。',
  exactlyOnce: '{first} 在索引 {index} 处应用 {client} 的请求 {request}，但此前已在索引 {firstAppliedAt} 处应用过。',
  machineDiffers:
    '{first} 的状态机在索引 {index} 处与已提交的命令不符：有命令执行了两次、根本没有执行，或顶替了另一条命令。',
  sessionsDiffer:
    '{first} 的会话在索引 {index} 处与已提交的条目不符。它的数据目前仍然正确，但它可能跳过某条命令，或把某条命令执行两次。',
  staleRead:
    '{first} 在[[ {answeredAtUs} ||第 {line} 行]]以 {answer} 应答 {client} 的{operation}，而 {otherClient} 的{otherOperation}早在[[ {otherAnsweredAtUs} ||第 {otherLine} 行]]已得到确认。',
  searchIncomplete: '这是按日志的顺序判断的：其他顺序太多，没有全部尝试。',
  sameTime: '{otherClient} 刚得到应答，{client} 就发问了。',
  readGoesBack:
    '{first} 在[[ {answeredAtUs} ||第 {line} 行]]以 {answer} 应答 {client} 的{operation}，而 {otherClient} 早在[[ {otherAnsweredAtUs} ||第 {otherLine} 行]]已读到 {otherAnswer}。',
  answersDisagree:
    '{first} 在[[ {answeredAtUs} ||第 {line} 行]]以“{answer}”应答 {client} 的{operation}，这与 {otherClient} 的{otherOperation}在[[ {otherAnsweredAtUs} ||第 {otherLine} 行]]得到的应答不符。',
  answerOfNoOrder:
    '{first} 在[[ {answeredAtUs} ||第 {line} 行]]以“{answer}”应答 {client} 的{operation}，但命令的任何次序都不会产生这个应答。',
  durableBeforeReply: '{first} 在磁盘存好应答内容之前就应答了 {second}。',
  acknowledgedAfterElection:
    '{first} 向客户端确认了索引 {index}，但 {second} 此前已在没有该条目的情况下赢得任期 {term}。',
  acknowledgedStays: '{second} 领导任期 {term}，却没有索引 {index}，而“已完成”的应答已经发往客户端。',
  onlyVotersCount: '{first} 提交了索引 {index}，而它还不在投票者的多数派的磁盘上。',
  otherConfiguration: '{first} 使用的配置不是其日志中最新的配置。',
  jointMismatch: '{first} 在索引 {index} 的配置没有按联合共识的要求承接前一个配置。',
  severalVotersChanged: '{first} 在索引 {index} 的配置没有经过联合配置，就一次更改了多个投票成员。',
  snapshotConfiguration: '{first} 截至索引 {index} 的快照中，有一个截至该索引尚未提交的配置。',
} as const;

/** 读到旧值为什么不算违反保证。 */
export const repeatedCommand =
  '{client} 的命令 {command} 已在索引 {firstIndex} 处执行过，又在索引 {index} 处再次执行。';

export const settingsCauses = {
  changeBeforeCommit:
    '这是设置造成的：{server} 还没有提交自己任期 {term} 的条目，就更改了配置。开关“commitBeforeChange”可以防止这种情况。',
  scanLogAfterSnapshot:
    '这是设置造成的：使用“scanLog”时，领导者找不到已被快照替换的命令。把“sessions”设为“sessions”可以防止这种情况。',
} as const;

export const allowances = {
  noSessions: '设置允许这样：“sessions”是关闭的，服务器分不清重复的请求和新的请求。',
  localRead: '设置允许这样：本地读不询问多数派就应答。',
  leaseWithoutStickiness: '设置允许这样：租约需要“stickiness”开关，而它当时是关闭的。',
  leaseByWrongClocks: '设置允许这样：有时钟被往回调，或漂移超出了租约允许的范围。',
  leaseWithEarlyElection: '设置允许这样：租约要求等满选举超时，而有一次超时被提前了。',
} as const;
