import type { Translated } from '#texts/template.ts';
import { normalizeCjkSpacing } from '#texts/template.ts';
import type { messages as english } from '../en/index.ts';
import { outages } from './outages.ts';

const whyNot: (typeof english)['whyNot'] = {
  title: '为什么没有？',
  region: '为什么没有发生',
  close: '关闭答案',
  editedCode: '“为什么没有”依据 Raft 的规则推理，因此无法解释修改过的代码。“故事”会指出代码与 Raft 的不同之处。',
  holds: '成立：',
  missing: '缺少：',
  notYet: '尚未：',
  conditions: '所需条件',
  count: (unmet, all) => (unmet === 0 ? '全部成立' : `${all} 项中 ${unmet} 项不成立`),
  nothingMissing: '没有什么可做的：正在进行的事会使它发生。',
  since: '自',
  next: '怎样能使它发生',
  enough: (servers) => `有 ${servers} 就够了。`,
  arrives: (ms) => `${ms} ms 时到达`,
  durable: (ms) => `推进到 ${ms} ms，届时落盘`,
  fires: (ms) => `推进到 ${ms} ms，届时自行发生`,
  waits: (ms) => `推进到 ${ms} ms，若届时仍没有听到领导者`,
  isHeld: '被扣住',
  isDoomed: '会在途中丢失',
  outlook: {
    goThere: (ms) => `等到 ${ms} ms`,
    playing: '正在检查只是等待会发生什么…',
    stopped: (trials) => `已在试运行 ${trials} 次后停止。这个回答不完整。`,
    searching: (trials) => `正在寻找原因：已试运行 ${trials} 次`,
  },
  acts: {
    timeOut: (who) => `让 ${who} 立即超时`,
    heartbeat: (who) => `让 ${who} 立即发心跳`,
    askAgain: (who) => `让 ${who} 再请求一次`,
    keepLeading: (who) => `让 ${who} 继续领导`,
    deliver: (message, from, to) => normalizeCjkSpacing(`立即把 ${from} 的${message}投递给 ${to}`),
  },
};

const quorum = {
  votes: '{server} 需要{share}的选票才能当选，但{absences}。',
  preVotes: '{server} 要先超时，再得到{share}的预投票才能参选，但{absences}。',
  copies: '{server} 需要{share}存有副本才能提交条目，但{absences}。',
  knownCopies: '{server} 要得知{share}存有副本，才能把该条目标为已提交，但{absences}。',
  laterCopies:
    '领导者只能把旧任期的条目随本任期的条目一起标为已提交，所以 {server} 需要{share}存有索引 {index}，但{absences}。',
  confirmations: '{server} 需要{share}的应答才能答复读请求，但{absences}。',
  share: '{all} 台服务器中 {needed} 台',
  jointShare: '旧配置 {oldAll} 台中 {oldNeeded} 台和新配置 {all} 台中 {needed} 台',
  betweenAbsences: '，而且',
  absences: {
    cutOffWithNewerLog: '{names} 无法与 {server} 双向通信，日志也比 {server} 的新',
    newerLog: '{names} 的日志比 {server} 的新',
    overruled: '{names} 拒绝了 {server}，按 Raft 本不会拒绝',
    crashed: '{names} 已崩溃',
    neverStarted: '{names} 从未启动',
    frozen: '{names} 已暂停',
    cutOff: '{names} 无法与 {server} 双向通信',
    hanging: '{names} 的磁盘卡住了',
    emptied: '{names} 丢失了磁盘，还不能投票',
    leads: '{names} 仍是领导者',
    hearsLeader: '{names} 不久前听到过领导者，不理会候选人',
    restarted: '{names} 刚刚重启，在一个选举超时内不理会候选人',
    held: '发往或来自 {names} 的消息被扣住了',
    snapshot: '{names} 仍在接收快照',
    behind: '{names} 仍在追赶更早的条目',
    newerTerm: '{names} 的任期比 {server} 的新',
    voted: '{names} 在本任期已投票给 {server} 的对手',
    refused: '{names} 拒绝了 {server} 的上一次请求',
    writing: '{names} 还没有把它写入磁盘',
    awaited: '{server} 仍在等待 {names} 的应答',
  },
} as const;

const rules = {
  timerRuns: '{server} 要等选举定时器[[在 {dueAtUs} ]]到期才会参选。',
  timerReset: '{server} 要等选举定时器[[在 {dueAtUs} ]]到期才会参选，而它每接受一次心跳都会重置这个定时器。',
  timerOverdue: '{server} 的选举定时器已经过期，运行一继续就会触发。',
  timerStopped: '{server} 要等选举定时器到期才会参选，但这个定时器已停止。',
  noLeader: '只有领导者能提交条目，而在选举定时器到期、候选人胜出之前没有领导者。',
  leaderFirst: '必须先选出领导者，而 {server} 要等选举定时器[[在 {dueAtUs} ]]到期才会参选。',
  upToDate:
    '{voter} 拒绝比自己旧的日志：它的日志止于任期 {lastTerm} 的索引 {lastIndex}，{candidate} 的止于任期 {candidateLastTerm} 的索引 {candidateLastIndex}。',
  emptyLog: '{voter} 拒绝比自己旧的日志，而 {candidate} 的日志是空的。',
  voteFree: '服务器每个任期只投一票，而 {voter} 在任期 {term} 已投票给 {votedFor}。',
  holdsEntry: '领导者只复制自己的日志，而领导者 {server} 没有这个条目。',
  ownTermEntry: '{server} 领导任期 {currentTerm}，任期 {entryTerm} 的条目只能随它本任期的条目一起提交。',
  termCommitted: '{server} 要先提交一个本任期 {term} 的条目才能答复读请求，而它还没有这样的条目。',
  told: '{server} 只应用自己知道已提交的条目，而 {leader} 还没有告诉它索引 {index} 已提交。',
  committedRival: '这个条目与已提交的任期 {term} 的条目 {index} 冲突。',
  nonMember: '{server} 不在任何存有这个条目的服务器的配置中。',
  stoppedHolders: '这个条目只存在于没有运行的 {names} 上。',
  appliesAgain: '{server} 已崩溃，所以即使它应用过这个条目，重启后也要重新应用。',
  askedCrashed: '请求必须经过 {server}，但 {server} 已崩溃。',
  askedCrashedOnce: '请求发给了已崩溃的 {server}，而客户端不会重试。',
  askedFrozen: '请求必须经过 {server}，但 {server} 已暂停。',
  leaderDisk: '{server} 必须先把条目写入自己的磁盘才能提交，但它的磁盘卡住了。',
  silentLeaderDisk: '{server} 必须先把条目写入卡住的磁盘才能提交，而自 {time} 起它的心跳再也没有到达。',
} as const;

const whyAnswers = {
  unserved: '{server} 是任期 {term} 的领导者，但 {client} 的{operation}没有得到结果。',
  quorum,
  rules,
  help: {
    repairs: '在试运行中，有用的做法是{repairs}。',
    repairsForLater: '在试运行中，这样做对新的命令有帮助：{repairs}。',
    plan: '在一次试运行中，这样做就够了：{steps}。',
    noPlan: '修复故障、等待和让服务器超时，都没有在试运行中达到这个目标。',
    stillBlocked: '修复所有故障也不够：{obstacle}',
    newEntry: '{server} 需要一个新条目：客户端的一次写入，或者领导者当选时可以追加的 no-op。',
    newerLeader: '客户端必须转向更新的领导者 {server}。',
  },
  steps: {
    label: '达到目标的步骤',
    between: '，然后',
    addLine: '添加一行“{line}”',
    letTimePass: '让时间流逝',
    catchUp: '{wait}，让 {server} 追上日志',
    timeOut: '让 {server} 超时',
    timeOutRepeatedly: '让 {server} 超时 {count} 次',
    deliver: '投递被扣留的消息',
  },
  past: {
    noMajority:
      '从[[ {fromUs} 到 {untilUs} ||第 {fromLine} 行到第 {untilLine} 行]]没有多数派：{all} 个{voters}中可用的不足 {needed} 个。',
    voters: { all: '投票者', old: '旧配置投票者', new: '新配置投票者' },
    noLeader: '从[[ {fromUs} 到 {untilUs}||第 {fromLine} 行到第 {untilLine} 行]]，没有多数派能够跟随的领导者。',
    beganAndEnded: '这始于{actions}，{end}。',
    ended: '这种情况{end}。',
    byActions: '止于{actions}',
    byLeader: '在 {server} 得到多数派时结束',
  },
  details: '事实与预测',
} as const;

const own = { whyNot, whyAnswers, outages };

export const messages = own satisfies Translated<typeof english, typeof own>;
