/**
 * Each key is the library's word for the expressions after it. English ones match in any inflection, and the longest
 * match wins. The Chinese ones also let a Chinese question find the article, which is in English.
 */
export const SYNONYMS: Readonly<Record<string, string>> = {
  // Servers and roles
  server: 'node, replica, peer, machine, instance, host, 服务器, 服务端, 节点, 结点, 机器, 副本, 实例',
  cluster: '集群',
  leader: 'master, primary, leadership, 领导者, 领导人, 领导权, 领导, 主节点, 主库',
  follower: 'slave, secondary, 跟随者, 追随者, 从节点, 从库',
  candidate: '候选人, 候选者, 竞选者',
  learner: 'non voter, non voting, nonvoter, observer, 学习者, 观察者',
  client: 'clerk, 客户端, 用户',
  role: '角色, 身份',
  state: '状态',
  statemachine: 'state machine, fsm, 状态机',
  majority: 'quorum, more than half, 多数派, 大多数, 多数, 过半, 半数, 一半, 法定人数',
  minority: '少数派, 少数',
  'odd number': 'even number, even sized, uneven, 奇数, 偶数, 单数, 双数',
  tolerate: 'survive, withstand, 容忍, 容错, 承受',
  available: 'unavailable, 可用性, 不可用, 可用',

  // Elections
  elect: 'reelect, campaign, 选举, 选主, 竞选, 选出, 参选',
  win: 'won, winner, become leader, become the leader, become a leader, 当选, 赢得, 获胜, 胜选, 成为领导者',
  vote: 'voter, ballot, 投票, 选票, 投给, 拉票, 票',
  'split vote': 'tie, tied, same number of votes, 平票, 瓜分, 平分, 平局, 分票, 票数相同',
  prevote: 'pre vote, pre candidate, precandidate, pre election, 预投票, 预选举, 预选',
  checkquorum: 'check quorum',
  requestvote: 'request vote, vote request, 投票请求, 请求投票',
  term: 'epoch, 任期号, 任期',
  timeout: 'time out, 超时时间, 超时',
  timer: '定时器, 计时器',
  reset: '重置',
  random: 'randomly, randomised, jitter, 随机',
  heartbeat: 'heart beat, keepalive, 心跳',
  stepdown: 'step down, depose, demote, resign, abdicate, lose leadership, 退位, 下台, 降级',
  failover: 'leader change, change leader, leadership change, leader switch, flapping, 切主, 换主, 主从切换',
  'two leaders': 'split brain, multiple leaders, several leaders, dual leaders, more than one leader, 脑裂, 双主',
  leaderless:
    'no leader, no new leader, without a leader, nobody wins, never elect, cannot elect, 选不出, 无主, 没有领导者',
  shutdown: 'shut down, 关机, 停机',
  transfer: 'hand over, handover, hand off, transferring, 移交, 转移, 转让, 禅让',
  disrupt: 'disturb, interfere, 干扰, 扰乱, 打断',
  uptodate: 'up to date',

  // The log
  log: '日志',
  entry: '条目, 日志项',
  index: 'indices, 索引, 下标',
  command: 'operation, 命令, 指令, 操作',
  append: '追加',
  appendentries: 'append entries, msgapp',
  replicate: 'copy, 复制, 同步',
  commit: '提交',
  uncommitted: 'not committed, not yet committed, 未提交, 没有提交, 没提交',
  commitindex: 'commit index, 提交索引',
  nextindex: 'next index',
  matchindex: 'match index',
  lastapplied: 'last applied, applied index, appliedindex',
  apply: 'execute, 应用, 执行',
  noop: 'no op, nop, empty entry, blank entry, dummy entry, empty log entry, 空操作, 空条目, 空日志',
  overwrite: 'overwritten, overwrote, override, 覆盖',
  truncate: 'discard, delete, 截断, 删除, 丢弃',
  conflict: 'mismatch, 冲突, 不匹配',
  differ: 'diverge, inconsistent, disagree, 不一致, 不同, 分歧',
  consistent: '一致性, 一致',
  match: '匹配',
  check: 'verify, 检查, 校验',
  compare: 'comparison, 比较',
  repair: 'reconcile, backtrack, back up, 修复',
  rollback:
    'roll back, go back, goes back, went back, backwards, decrease, decrement, regress, revert, shrink, shorter, 回滚, 回退, 倒退, 递减',
  increase: 'increment, rise, raise, go up, goes up, grow, bump, climb, inflate, 增大, 增长, 递增, 自增, 变大',
  behind: 'lag, catch up, caught up, 落后, 追赶, 追上, 赶上',
  snapshot: 'compact, checkpoint, 快照, 压缩',
  installsnapshot: 'install snapshot, 安装快照',
  pipeline: 'inflight, 流水线',
  safe: 'safety, unsafe, 安全性, 安全',

  // Faults, the network and disks
  crash:
    'die, dies, died, dead, kill, go down, goes down, went down, is down, are down, offline, 崩溃, 宕机, 挂掉, 挂了, 故障, 掉线',
  fail: 'failure, 失败',
  restart: 'reboot, recover, recovery, 重启, 重新启动, 恢复',
  partition: 'isolate, disconnect, cut off, unreachable, network split, netsplit, 分区, 隔离, 断网, 断开, 切断, 失联',
  rejoin: 'reconnect, come back, came back, heal, 重新加入, 重连',
  network: '网络',
  lost: 'lose, loss, disappear, vanish, gone, 丢失, 消失, 丢',
  missing: 'lack, 缺少, 缺失',
  empty: 'wipe, erase, blank, 清空',
  disk: 'persist, fsync, flush, durable, storage, wal, directory, 磁盘, 硬盘, 持久化, 落盘, 刷盘',
  forget: 'forgot, forgotten, volatile, 忘记, 易失',
  late: 'delay, reorder, out of order, 乱序, 延迟, 迟到',
  slow: '缓慢, 慢',
  stuck: 'hang, stall, no progress, forever, indefinitely, endless, infinite, 卡住, 卡死, 停滞, 阻塞',
  message: 'rpc, packet, 消息',
  request: '请求',
  reply: 'response, respond, answer, 应答, 响应, 回复, 返回, 回答',
  acknowledge: 'ack, 确认',
  reject: 'refuse, deny, 拒绝',
  ignore: '忽略',
  send: 'sent, 发送',
  receive: '收到, 接收',
  wait: '等待',

  // Members and clients
  membership: 'member, configuration, reconfigure, config, conf, 成员, 配置',
  change: '变更, 改变, 切换',
  add: 'added, adding, join, scale up, 添加, 增加, 加入, 新增, 扩容',
  remove: 'leave, decommission, scale down, 移除, 剔除, 下线, 缩容',
  replace: 'swap, 替换, 取代',
  joint: '联合',
  consensus: '共识',
  read: 'query, 只读, 读取, 查询, 读',
  readindex: 'read index',
  write: 'written, wrote, 写入, 写',
  value: 'data, 数据',
  linearizable:
    'linearizability, linearisable, strong consistency, strongly consistent, 线性一致性, 线性一致, 线性化, 强一致',
  lease: '租约, 租期',
  twice: 'duplicate, deduplicate, dedup, idempotent, more than once, multiple times, 重复, 两次, 幂等, 去重',
  retry: 'resend, resent, resubmit, retransmit, 重试, 重发, 再次发送, 重新发送',
  redirect: 'forward, 重定向, 转发',
  session: '会话',

  // Other protocols
  clock: '时钟',
  drift: 'skew, 漂移',
  concurrent: 'simultaneous, at the same time, parallel, 同时, 并发, 并行',
  dht: 'distributed hash table, 分布式哈希表',
  'consistent hashing': '一致性哈希',
  'mutual exclusion': 'mutex, 互斥',
  livelock: 'dueling, duelling, 活锁',
  causal: '因果',
  performance: 'throughput, 性能, 吞吐',

  // Comparisons and counts
  old: 'older, previous, earlier, prior, former, stale, outdated, obsolete, out of date, 之前的, 以前, 先前, 前任, 上一个, 过期, 过时, 陈旧, 旧',
  'old term': 'lower term, smaller term, 之前任期',
  new: 'newer, 新的',
  higher: 'greater, larger, bigger, highest, huge, 更高, 更大, 较大',
  long: 'longer, longest, length, most entries, more entries, 更长, 最长, 长度',
  current: '当前',
  last: '最后',
  same: 'identical, equal, 相同, 同一, 一样',
  one: 'single, 单个, 单步',
  two: '2, 两个, 两台',
  three: '3, 三个, 三台',
  four: '4, 四个, 四台',
  five: '5, 五个, 五台',
};

/** Words that say nothing about a topic: grammar, and the filler of questions and of slide titles. */
export const STOP_WORDS: ReadonlySet<string> = new Set(
  `a an the of in to and from for with if is are be been being am was were do does did can cannot could must may might
  shall should will would has have had having what when which how why who where whether i me my we us our you your it its
  they their them that this these those there here then than but or so as at by on into about not no still also just
  some any such very because while although since get gets got need needs needed necessary want use used using way case
  happen happens happened handle handles handled deal mean means possible really actually please question understand
  explain purpose reason situation scenario right e g etc vs section raft basics cont continued
  的 了 吗 么 呢 吧 啊 是 在 和 与 或 及 对 把 被 给 从 到 中 里 上 下 时 后 会 能 要 有 就 都 也 还 又 而 但 并 不 没 只 才 已 为
  我 你 它 这 那 个 台 条 来 去 做 用 让 我们 我的 它的 它们 这个 那个 这样 这种 一个 中的 的是 的话 什么 为什么 为何 为啥 怎么
  怎样 怎么办 如何 是否 是不是 会不会 能否 可以 可能 需要 必须 应该 如果 因为 所以 但是 那么 还是 就是 不是 不会 不能 没有 已经
  时候 情况 问题 疑问 请问 关于 理解 处理 作用 算法 协议 里面 按照 进行 发生 出现 导致 一定 到底`.split(/\s+/),
);
