import { raftVoteCode, slideVoteCode } from '#texts/vote-code.ts';
import type { messages as english } from '../en/index.ts';

/** RequestVote line by line. */
const voteCode: (typeof english)['voteCode'] = {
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

/** Lamport's clock and Raft's term, event by event. */
const twoClocks: (typeof english)['twoClocks'] = {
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

/** The roles and the ways between them, as a drawing. */
const roles: (typeof english)['roles'] = {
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

const pictures: (typeof english)['pictures'] = {
  elections: {
    timeout: '选举超时',
    range: (low, high) => `${low} 到 ${high} ms`,
    latency: '一条消息需要',
    ms: (ms) => `${ms} ms`,
    counting: (runs, all) => `已运行 ${runs} / ${all} 次`,
    stop: '停止',
    goOn: '继续',
    plot: '多少次运行在多久之后有了领导者，按领导者的任期区分',
    axis: '到有领导者为止的毫秒数',
    firstTimeouts: '首次超时',
    nobody: '无人',
    inTerm: '领导者的任期',
    andLater: (term) => `${term} 及以后`,
    runs: '运行次数',
    noneLed: (runs, ms) => `${runs} 次运行中，${ms} ms 之内都没有领导者。`,
    half: (runs, ms) => `${runs} 次运行中，有一半在 ${ms} ms 之后已有领导者。`,
    fewerThanHalf: (found, runs, ms) => `${runs} 次运行中，${found} 次在 ${ms} ms 之内有了领导者。`,
    split: (runs) => (runs === 0 ? '每一次，首次选举就产生了领导者。' : `有 ${runs} 次运行的首次选举没有产生领导者。`),
  },
};

export const messages = { voteCode, twoClocks, roles, pictures };
