import type { Texts } from '../texts.ts';
import { raftVoteCode, slideVoteCode } from '../vote-code.ts';

/** Lamport's clock and Raft's term, event by event. */
export const twoClocks: Texts['twoClocks'] = {
  event: '事件',
  lamport: 'Lamport 时钟',
  lamportRule: '取较大者，每个事件加 1',
  term: 'Raft 的任期',
  termRule: '取较大者，只在参选时加 1',
  plusOne: (own) => `${own} + 1`,
  larger: (own, heard) => `max(${own}, ${heard})`,
  largerPlusOne: (own, heard) => `max(${own}, ${heard}) + 1`,
  stays: '不变',
  byHand: '手动设置',
  noTerm: '无',
  earlier: (events) => `此前还有 ${events} 个事件`,
  nothing: '还没有发生任何事。',
};

/** RequestVote line by line. */
export const voteCode: Texts['voteCode'] = {
  slide: '简短规则',
  raft: 'Raft',
  slideCode: slideVoteCode,
  raftCode: raftVoteCode,
  follows: '本次运行',
  request: (step, voter, candidate, term) => `#${step}：${candidate} 向 ${voter} 请求任期 ${term} 的票。`,
  noRequest: '请求到达之后，它所经过的行会标出来。',
  grants: '投票',
  refuses: '拒绝',
  taken: '已经过',
  yes: '是',
  no: '否',
  none: '无',
  last: (term, index) => `(${term}, ${index})`,
  bothGrant: '两者都投票。',
  bothRefuse: '两者都拒绝。',
  part: (voter) => `在此分岔：按简短规则 ${voter} 拒绝，按 Raft ${voter} 投票。`,
  slideAlone: (voter) => `在此分岔：按简短规则 ${voter} 投票，按 Raft ${voter} 拒绝。`,
  missing: '简短规则缺少三样：服务器是否已经投过票、日志的比较、磁盘。',
};

/** The space-time diagram. */
export const spacetime: Texts['spacetime'] = {
  range: (from, to) => `${from} 至 ${to} ms，`,
  about: (messages) => `${messages} 条消息。左右键在一条泳道的事件间移动，上下键换泳道，加减号缩放。`,
  lane: (server, role, term) => `${server} 的泳道：${role}，任期 ${term}`,
  hostLane: (host, state) => (state === '' ? `${host} 的泳道` : `${host} 的泳道：${state}`),
  stamps: (stamps) => `时空图中的逻辑时钟：${stamps}`,
  stampNames: { none: '不显示时钟', lamport: 'Lamport 时钟', vector: '向量时钟' },
  axis: '时间轴：拖动以移动时间光标',
  tick: (ms, isFirst) => (isFirst ? `${ms} ms` : ms),
  now: (ms) => `${ms} ms`,
  legend: '每条线是一台服务器，颜色表示所处任期，粗线表示领导者。',
  protocolLegend: '每条线是一个进程，每个点是一个事件。粗线表示该进程担任协调者。',
  causes: '原因与影响',
  clocks: '逻辑时钟',
  known: '阴影：可能引起此事件的部分。',
  reached: '阴影：可能引起此事件的部分。虚线：它可能影响的部分。',
  cut: '已切断',
  down: '已崩溃',
  paused: '已暂停',
  tooMany: (steps) => `柱表示 ${steps} 个事件的多少。放大可以看到消息。`,
  zoomIn: '放大',
  zoomOut: '缩小',
  wholeRun: '整个运行',
};

export const bars: Texts['bars'] = {
  kinds: { lease: '租约', promise: '不会投票', write: '写入磁盘', timeout: '选举超时' },
  noHeartbeat: (ms) => `${ms} ms 没有心跳`,
  shortKinds: { lease: '租约', promise: '不投票', write: '写盘', timeout: '超时' },
  until: (bar, ms) => `${bar}，至 ${ms} ms`,
  lasts: (bar, ms) => `${bar}，${ms} ms`,
  overlap: (leader) => `${leader} 已是领导者，租约仍在`,
  clock: (rate) => `时钟 ×${rate}`,
  waits: (command) => `${command} 等待中`,
  reads: (value) => `读到 ${value}`,
  readsNothing: (key) => `没有读到 ${key}`,
  stale: (answer) => `${answer}，已过时`,
  wrong: (answer) => `${answer}，有误`,
};

/** The roles and the ways between them, as a drawing. */
export const roles: Texts['roles'] = {
  rest: '此事件中没有角色变化',
  edges: {
    timesOut: (name) => `${name} 超时`,
    timesOutAgain: (name) => `${name} 再次超时`,
    winsPreVotes: (name) => `${name} 赢得预投票`,
    asks: (name) => `${name} 发起预投票`,
    toldToStand: (name) => `${name} 奉命参选`,
    wins: (name) => `${name} 当选`,
    discoversLeader: (name) => `${name} 发现领导者`,
    discoversNewTerm: (name) => `${name} 发现更新的任期`,
    stepsDown: (name) => `${name} 退位`,
  },
};

export const figureLabels: Texts['figureLabels'] = {
  bars: (events) => `${events} 个事件太多，无法逐个画出：竖条表示每台服务器各有多少。`,
  duplicate: (message) => `${message}（副本）`,
  /** The heads of a table of what happened. */
  who: '谁',
  what: '发生了什么',
};
