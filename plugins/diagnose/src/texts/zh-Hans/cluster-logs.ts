/** 真实集群的日志说明了什么。`{from}` 和 `{to}` 是时刻。 */
const found = {
  started: '{servers} 启动。',
  led: '当时的领导者是 {leader}。',
  ledTerm: '当时的领导者是 {leader}，任期 {term}。',
  elected: '{leader} 当选领导者。',
  electedInTerm: '{leader} 在任期 {term} 当选领导者。',
  electedWithVotes: '{leader} 在任期 {term} 当选领导者，得 {votes} 票，共有 {voters} 个投票者。',
  noLeader: '{duration} 内没有领导者，直到 {to}。',
  noneKnown: '请求因没有领导者而被拒绝，这些日志中也没有出现领导者。',
  before: '在此之前，{text}',
  noLeaderFor: '没有领导者的时间：{duration}。',
  endedFor: '{servers} 的进程结束了：{reason}。',
  failedStarts: '{servers} 又被启动了 {count} 次，每次都立即结束：{reason}。',
  paused: '{servers} 被暂停了。',
  refused: '连接被拒绝，可见那里没有进程在监听。',
  othersDown: '其他服务器都无法当选，因为 {servers} 也没有运行。',
  othersAway: '其他服务器都无法当选，因为 {servers} 也无法参与。',
  noLeaderToTheEnd: '直到日志结束都没有领导者。',
  neverLed: '有服务器参选，但这些日志中没有出现领导者。',
  termRose: '任期从 {term} 升到了 {last}。',
  leadershipLost: '{server} 报告它失去了领导权。',
  peerSilent: '{server} 没有得到 {peer} 的应答。',
  peerRefuses: '{server} 无法连接 {peer}：连接被拒绝，可见那里没有进程在监听。',
  initialized: '{server} 初始化了一个新的 Vault 集群。',
  sealed: '{servers} 处于封印状态，正在等待解封。封印的服务器仍在运行，但不投票。',
  sealedUntil: '{servers} 处于封印状态，直到 {to}。封印的服务器仍在运行，但不投票。',
  wereSealed: '{servers} 在运行，但处于封印状态，无法投票。',
  stopped: '{servers} 的进程接到停止的指令。',
  failed: '{servers} 的进程因错误而结束。',
  diskFull: '{servers} 的进程因磁盘已满而结束。',
  vanished: '{servers} 的进程结束，日志中没有说明原因。可能是有人强行终止了它，或是机器出了故障。',
  ended: '{servers} 的进程已经不在运行。这些日志没有说明原因。',
  termWentBack: '{server} 的任期从 {term} 退回到 {lower}。它可能丢失了数据，或者在保存任期之前就停止了。',
  startedAgain: '{server} 重新启动。',
  startedAgainAt: '{servers} 在 {to} 重新启动。',
  frozen: '{servers} 停顿了 {duration}，直到 {to} 才继续。当时进程或机器处于暂停状态。',
  cutOff: '{servers} 与 {peers} 失去联系，直到 {to}。',
  cutOffToTheEnd: '{servers} 与 {peers} 失去联系，直到日志结束。',
  cutOffFromAll: '{servers} 与其他所有服务器失去联系，直到 {to}。',
  cutOffFromAllToTheEnd: '{servers} 与其他所有服务器失去联系，直到日志结束。',
  lostContact: '{servers} 与 {peers} 失去联系。',
  unheard: '{peers} 不再收到 {servers} 的消息。',
  lostAll: '{servers} 与其他所有服务器失去联系。',
  oneWay: '仍有一些消息到达，但只有一个方向。',
  certificate: '有证书未被接受。',
  snapshotSent: '{server} 向 {peer} 发送快照，因为它的日志里已经没有 {peer} 所缺的条目。',
  outsider: '{server} 在运行，但不是集群的投票者，所以不会参选。',
  neverSeen: '{servers} 是集群的投票者，但没有一行日志表明曾经运行过。其他服务器联系不上。',
  neverReached: '{servers} 是集群的投票者，但没有一行日志表明曾经运行过。{missing} 联系不上。',
  clockAhead: '{server} 的时钟比其他服务器快大约 {by}。本报告已校正它的时刻。',
  clockBehind: '{server} 的时钟比其他服务器慢大约 {by}。本报告已校正它的时刻。',
  clocksDiffer:
    '{server} 的时钟与 {peer} 的时钟至少相差 {by}。这些日志没有表明哪一个正确，所以时刻可能有同样大的误差。',
  clockMeasured: '{server} 测得自己的时钟与 {peer} 的时钟相差 {by}。',
} as const;

const lengths = {
  atLeast: '至少 {least}',
  atMost: '最多 {most}',
  unknown: '一段未知的时间',
  assuming: '{length}（假设选举超时为 {timeout}）',
  between: '{least} 至 {most}',
} as const;

const reasons = {
  killed: '它被强制终止',
  outOfMemory: '它因内存不足被强制终止',
  removed: '该服务器已被移出集群',
  dataLost: '它的磁盘上已经没有原有的条目',
  damaged: '它在磁盘上的数据已损坏',
  shutDown: '它自行关闭',
  booted: '它所在的机器崩溃后重新启动',
  exit: '它以退出码 {code} 失败',
  error: '它报告了错误',
} as const;

const complaints = {
  certificate: '{servers} 报告有证书未被接受。',
  certificateAddress: '{servers} 报告有证书只对其他地址有效。',
  certificateExpired: '{servers} 报告有证书已经过期或尚未生效。',
  wrongCluster: '{servers} 报告集群 ID 不一致：这些服务器分属两个集群，或其中一台留有旧数据。',
  unknownHost: '{servers} 无法把另一台服务器的名字解析为地址。',
  quota: '{servers} 报告数据库已达到配额。解除告警之前，写入都会被拒绝。',
  corrupt: '{servers} 报告各服务器的数据不一致。解除告警之前，写入都会被拒绝。',
  removedPeer: '{servers} 拒绝了一台已被移出集群却仍在运行的服务器。',
  pendingChange: '{servers} 无法参选，因为有配置变更尚未应用。',
  noVoters: '{servers} 启动时投票者集合为空，所以无法进行选举。请检查 controller.quorum.voters，或存储的格式化方式。',
} as const;

const members = {
  added: '{peer} 加入集群。',
  addedAsLearner: '{peer} 作为学习者加入集群。',
  promoted: '{peer} 由学习者升为投票者。',
  demoted: '{peer} 不再是投票者。',
  removed: '{peer} 被移出集群。',
} as const;

/** 领导者为什么不再领导。 */
const causes = {
  stopped: '领导者 {leader} 接到停止的指令。',
  failed: '领导者 {leader} 的进程因错误而结束。',
  diskFull: '领导者 {leader} 的进程因磁盘已满而结束。',
  vanished: '领导者 {leader} 的进程结束，日志中没有说明原因。',
  ended: '领导者 {leader} 的进程结束。',
  endedTogether:
    '领导者 {leader} 和 {peers} 的进程同时结束。它们都没有记录与其他服务器失去联系，就像所有机器同时断电一样。',
  frozen: '领导者 {leader} 停顿了：进程或机器处于暂停状态。',
  sealed: '领导者 {leader} 被封印了。',
  cutOff: '领导者 {leader} 与 {peers} 失去联系。',
  cutOffAndLeft: '领导者 {leader} 失去了多数派，于是退位。它与 {peers} 失去了联系。',
  removedAndLeft: '领导者 {leader} 被移出集群，于是退位。',
  quorumLost: '领导者 {leader} 退位了，因为它不再收到多数派的消息。',
  endedFor: '领导者 {leader} 的进程结束了：{reason}。',
  removed: '领导者 {leader} 被移出了集群。',
  unheard: '{peer} 不再收到领导者 {leader} 的消息。',
  timeouts: '{leader} 不得不退位，因为 {peer} 的选举超时短得多，并发起了选举。',
  nobodyKnown: '日志没有显示此前谁是领导者。',
  slowDisk: '领导者 {leader} 的磁盘太慢，心跳发得太迟。',
  pausedOrHung: '领导者 {leader} 被暂停，或者它的磁盘卡住了。',
  fullDisk: '领导者 {leader} 的磁盘已满，无法写入新条目。',
  failedDisk: '领导者 {leader} 无法把新条目写入磁盘。',
  slowProcess: '领导者 {leader} 没有得到足够的处理器时间，心跳发得太迟。',
  slowHeartbeat: '领导者 {leader} 的心跳发得太迟。',
  majorityGone: '领导者 {leader} 失去了多数派，因为 {peers} 没有应答。',
  majorityEnded: '领导者 {leader} 失去了多数派，因为 {peers} 的进程已经结束。',
  someEnded: '{peers} 的进程已经结束。',
  shutdown: '{peers} 接到停止的指令，剩下的服务器不足多数派。',
  ordered: '{leader} 接到指令，把领导权移交给另一台服务器。',
  handedOver: '{leader} 把领导权移交给另一台服务器。',
  stopping: '{leader} 接到停止的指令，于是移交了领导权。',
  returned:
    '{peer} 带着更高的任期回来，所以 {leader} 只能退位。{peer} 此前多次参选都没有当选，而每次参选都会提高自己的任期。PreVote (预投票) 可以避免这种情况。',
  challenged: '{peer} 参选，所以 {leader} 只能退位。',
  replaced: '领导者 {leader} 得知有更新的任期后退位。日志没有说明那个任期为什么开始。',
  unknown: '日志没有说明 {leader} 为什么不再领导。',
} as const;

/** 服务器没有赢得的选举，以及原因。 */
const elections = {
  one: '{server} 在任期 {term} 参选，没有当选。',
  two: '{server} 在任期 {term} 和任期 {last} 各参选一次，都没有当选。',
  many: '{server} 从任期 {term} 到任期 {last} 共参选 {count} 次，都没有当选。',
  some: '{server} {count:参选|多次参选}，没有当选。',
  pre: '{server} 询问了 {count} 次自己能否当选，始终没有得到多数派的支持。',
} as const;

const candidacy = {
  pre: '{server} 询问了自己能否当选。',
  some: '{server} {count:请求过一次投票|多次请求投票}。',
  one: '{server} 在任期 {term} 参选。',
  many: '{server} 从任期 {term} 到任期 {last} 至少参选 {count} 次。',
  votes: '最后一次计票时，{server} 有 {count} 票，包括自己的一票。',
  preVotes: '最后一次计票时，{server} 有 {count} 张预投票，包括自己的一票。',
  granted: '{voters} 表示同意。',
  loop: '{server} 陷入了循环：只要其他服务器有领导者，它就无法当选，而每次新的选举都会提高它的任期。',
} as const;

const refusals = {
  unknown: '{voters} 拒绝了。',
  olderLog: '{voters} 拒绝了，因为 {server} 的日志落后。',
  votedForOther: '{voters} 拒绝了，因为已经投票给另一个候选人。',
  hasLeader: '{voters} 拒绝了，因为不久前还收到过领导者的消息。',
  olderTerm: '{voters} 拒绝了，因为 {server} 的任期太旧。',
  notMember: '{voters} 拒绝了，因为不知道 {server} 是投票者。',
} as const;

const losses = {
  noAnswer: '应答的服务器太少。',
  otherWon: '另一个候选人当选。',
  olderLog: '其他服务器拒绝投票，因为 {server} 的日志落后于它们的日志。',
  votedForOther: '其他服务器在这个任期已经投票给另一个候选人。',
  hasLeader: '其他服务器拒绝投票，因为它们不久前还收到过领导者的消息。',
  olderTerm: '其他服务器已经知道更高的任期。',
  notMember: '其他服务器拒绝投票，因为在它们的配置中 {server} 不是投票者。',
} as const;

/** 次数是日志中记录的次数：日志可能缺少一些行。 */
const slow = {
  disk: '{server} 的磁盘很慢：日志记录了 {count} 次耗时过长的写入。',
  diskFull: '{server} 的磁盘已满：日志记录了 {count} 次失败的写入。',
  diskFailed: '{server} 无法写入磁盘：日志记录了 {count} 次失败的写入。',
  apply: '{server} 很慢：日志记录了 {count} 个耗时过长的请求。',
  process: '{server} 没有得到足够的处理器时间：日志记录了 {count} 次延误。',
  heartbeat: '{server} 的日志记录了 {count} 次发得太迟的心跳。它的磁盘或处理器可能负载过高。',
  silent: '{server} 的一次写入耗时 {worst}，期间没有任何日志。它被暂停，或者它的磁盘卡住了。',
  worst: '最长的一次耗时 {worst}。',
  latest: '最长有 {worst} 没有发出心跳。',
} as const;

/** Raft 不允许的事。`{peer}` 是另一台服务器。 */
const violations = {
  twoLeaders: '{server} 和 {peer} 都在任期 {term} 担任领导者。一个任期最多只有一个领导者。',
  twoVotes: '{server} 在任期 {term} 既投票给 {candidate}，又投票给 {peer}。一台服务器在一个任期只有一票。',
  voteForgotten: '{server} 忘记了自己在任期 {term} 投给 {peer} 的票，因此可能再投一次。',
  olderLogElected: '{server} 在任期 {term} 投票给 {peer}，但 {peer} 的日志落后于它自己的日志。',
  termFell: '{server} 的任期从 {from} 降到 {to}。服务器必须保留自己的任期，重新启动后也一样。',
  commitFell: '{server} 的提交索引从 {from} 降到 {to}，但它并没有重新启动。',
  commitBeyondLog: '{server} 的提交索引是 {index}，但它的日志到索引 {last} 就结束了。',
  leaderRemovedEntries: '{server} 在担任领导者时删除了自己日志中的条目：日志原先到索引 {from}，后来只到 {to}。',
  committedRemoved: '{server} 删除了索引 {index} 处的条目，而这个条目已经提交。',
  entriesDiffer:
    '两份日志都有索引为 {index}、任期为 {term} 的条目，但这个条目或它前面的条目不同。一致性检查本应防止这种情况。',
  twoCommitted: '索引 {index} 处提交了两个不同的条目：一个属于任期 {term}，一个属于任期 {other}。',
  committedMissing: '{server} 在任期 {term} 担任领导者，但它的日志缺少索引 {index} 处此前已经提交的条目。',
  olderTermCommitted:
    '任期 {term} 的领导者 {server} 提交了索引 {index} 处的条目，而这个条目属于更早的任期。领导者只能把这样的条目与自己任期的条目一起提交。',
  noMajority: '{server} 在任期 {term} 担任领导者，但它不可能得到多数派的选票。',
  twoChanges:
    '领导者 {server} 在索引 {index} 处的配置提交之前，又在索引 {next} 处追加了一个配置。集群一次只能进行一项变更。',
  answerLost: '{server} 告诉客户端命令已经成功，对应索引 {index} 处任期 {term} 的条目。但那里提交的是另一个条目。',
  saidTerm: '{server} 发送的消息带有任期 {said}，但它自己的任期是 {had}。',
  saidLastIndex: '{server} 发送的消息涉及它的日志直到索引 {said}，但它的日志到索引 {had} 就结束了。',
  saidCommitIndex: '{server} 发送的消息带有提交索引 {said}，但它自己的提交索引是 {had}。',
  futureEntry: '{server} 发送的消息提到索引 {index} 处属于任期 {term} 的条目，但它当时还没有进入这个任期。',
  wrongRole: '{server} 在任期 {term} 做了只有领导者或候选人才做的事，但它两者都不是。',
  gaps: '这份跟踪记录缺少一些行，或有些行被改动过，因为有 {count} 处前后不符。',
} as const;

/** 各项发现之前的总述。 */
const summary = {
  title: '集群发生了什么',
  span: '{servers} 的日志从 {from} 到 {to}。',
  inferredFrom: '推断自',
  utc: '时刻均为 UTC。',
  asWritten: '时刻与日志中所写的相同。有些日志没有注明时区。',
  undated: '时刻与日志中所写的相同，没有日期。',
  leaderlessAtLeast: '至少有 {count} 次没有领导者。',
  unknownClocks: '日志没有表明各服务器的时钟是否一致。如果不一致，本报告中的时刻就有误差。',
  mixed:
    '没有读取 {file}：它混有多个服务器的日志，而且有些行没有注明由谁写出。请把每个服务器的日志分别保存为一个文件，或在导出时让每一行都带上机器名。',
  noOutage: '服务没有中断。',
  alwaysLed: '日志中没有出现缺少领导者的时段。',
  perhapsLed: '日志没有表明是否一直有领导者。',
  leaderless: '有 {count} 次没有领导者，合计 {total}。',
  leaderlessOnce: '从 {from} 开始，有 {duration} 没有领导者。',
  orEarlier: '{time} 或更早',
  more: '这样的时段可能不止一个。',
  longest: '其中最长的一次从 {from} 开始，持续 {duration}。',
  lasting: '最后一次故障从 {from} 开始，到日志结束时仍未结束。',
  sameCause: '共有 {count} 次是这个原因。',
  leads: '日志结束时，{leader} 是领导者。',
  leadsInTerm: '日志结束时，{leader} 是任期 {term} 的领导者。',
  nobodyLeads: '日志结束时，没有领导者。',
  shutDown: '日志结束时没有领导者，因为 {peers} 接到了停止的指令。',
  follows: '日志结束时，{server} 仍然认为 {leader} 是领导者。',
  unknownLeader: '日志没有说明谁是领导者。',
  legal: '日志中没有与 Raft 规则矛盾的内容。',
  illegal: '日志显示了 {count} 件 Raft 不允许的事。',
  noTimes: '这些文件没有时刻，所以本报告只说明集群是否遵守了 Raft。',
  timeless: '这些行没有时间，所以报告只转述它们直接说明的内容。',
  nothing: '日志中没有与领导者有关的事件。',
  cutShort: '{file} 已损坏或不完整：只能读取 {lines} 行。报告可能遗漏此后发生的事。',
  unknownFile:
    '{file}：共 {lines} 行，没有一行与 Raft 有关。可以读懂的是 etcd、Consul、Nomad、Vault、rqlite 和 Kafka (KRaft) 的日志。',
  packed: '{file} 是 Raftlight 无法读取的压缩包。请先解压，再打开其中的日志。',
  shortLog: '{server} 的日志在 {time} 结束，因此其中没有 {server} 此后的情况。',
  severalClusters:
    '这些日志从未提到对方的服务器，看起来来自 {count} 个集群。本报告针对 {servers}。如需了解 {others}，请单独打开它们的日志。',
} as const;

/** 关于真实集群的日志的报告。 */
export const clusterLogs = {
  found,
  lengths,
  reasons,
  complaints,
  members,
  causes,
  elections,
  candidacy,
  refusals,
  losses,
  slow,
  counted: {
    times: '这些日志太长，无法全部讲述。其中共有 {duration} 的内容，报告只做了计数。',
    elections: '在这段时间里，服务器发起了 {elections} 次选举，赢得了 {won} 次。',
    noneWon: '在这段时间里，服务器发起了 {elections} 次选举，一次也没有赢得。',
    starts: '它们的进程启动了 {starts} 次。',
    longest: '在这段时间里，一台服务器找到领导者最多用了 {duration}。',
  },
  violations,
  summary,
} as const;
