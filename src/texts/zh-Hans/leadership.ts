const causes = {
  joint: '配置处于联合状态，所以既需要 {old} 中的多数派，也需要 {voters} 中的多数派。',
  tooFewNew: '配置处于联合状态，其中新配置没有多数派：{all} 台服务器（{voters}）中需要 {needed} 台。',
  tooFewOld: '配置处于联合状态，其中旧配置没有多数派：{all} 台服务器（{voters}）中需要 {needed} 台。',
  tooFewRun: '没有多数派：{all} 个投票者中需要 {needed} 个。',
  crashed: '{names} 已崩溃。',
  frozen: '{names} 被冻结。',
  neverStarted: '{names} 从未启动。',
  hanging: '{names} 的磁盘卡住了，而服务器要等磁盘写完才应答。',
  emptied: '{names} 丢失了磁盘，要追上某个在自己任期内提交过条目的领导者之后才投票。',
  split: '没有服务器能得到多数派的应答。',
  reaches: '{server} 只能得到 {others} 的应答。',
  reachesNobody: '{server} 得不到任何服务器的应答。',
  reachesOneWay: '{server} 的消息能到达 {unheard}，但它听不到对方。',
  outdated: '只有 {able} 能得到多数派的应答，而 {newer} 的日志更新。所以 {newer} 不投票给 {able}。',
  heldBack:
    '{leader} 是领导者，但只有 {answers} 能应答它，这不是多数派。它的心跳仍能到达 {hears}，所以 {hears} 不会帮助选出另一个领导者。',
  heldBackAlone:
    '{leader} 是领导者，但它收不到任何应答。它的心跳仍能到达 {hears}，所以 {hears} 不会帮助选出另一个领导者。',
  timersStopped: '只有 {names} 能当选，但其选举定时器没有在走。',
  leaderHangs: '{leader} 的磁盘卡住了，所以 {leader} 存不下任何命令。',
} as const;

export const leadership = {
  none: '没有领导者。',
  rivals: '{names} 都自认为是任期 {term} 的领导者。',
  leaders: {
    followed: '{server} 是任期 {term} 的领导者，能联系到多数派。',
    replaced: '{server} 还不知道自己的任期 {term} 已经结束。',
    outnumbered: '{server} 是任期 {term} 的领导者，但没有多数派能应答它。',
    minority: '{server} 是任期 {term} 的领导者，但无法提交：只有 {answers} 能应答它。',
    alone: '{server} 是任期 {term} 的领导者，但无法提交：没有服务器能应答它。',
    frozen: '任期 {term} 的领导者 {server} 已冻结。',
    hanging: '{server} 是任期 {term} 的领导者，但它的磁盘卡住了。',
  },
  causes,
} as const;
