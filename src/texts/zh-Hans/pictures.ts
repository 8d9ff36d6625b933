import type { Texts } from '../texts.ts';

export const pictures: Texts['pictures'] = {
  names: {
    elections: '多久才有领导者',
    vote: '逐行看 RequestVote',
    clocks: 'Lamport 时钟与任期',
    roles: '角色及其变化',
  },
  notes: {
    elections: '这个集群运行 200 次，每次一个种子',
    vote: '简短规则的写法与 Raft 的写法',
    clocks: '逐个事件',
    roles: '本事件中的变化已高亮',
  },
  tabs: { elections: '选举', vote: '代码', clocks: '时钟', roles: '角色' },
  show: (name) => `显示：${name}`,
  toLogs: '显示日志',
  withheld: { elections: '回答问题之后显示这些运行。', vote: '回答问题之后显示 Raft 的写法。' },
};

/** The logs, side by side by index. */
export const logs: Texts['logs'] = {
  grid: '日志',
  row: (name, role, term, entries) => `${name}，${role}，任期 ${term}：${entries} 条`,
  entry: (index, term, command, state) => `索引 ${index}，任期 ${term}，${command}，${state}`,
  states: { neutral: '已存储', committed: '已知已提交', uncommitted: '尚不知是否已提交', removed: '在此事件中被移除' },
  empty: (index) => `索引 ${index}，空`,
  short: (commit, applied) => `提交 ${commit}，应用 ${applied}`,
  compares: (server, result) => `${server} 检查：${result}`,
  versus: (candidate, voter, result) => `${candidate} 对比 ${voter}：${result}`,
  upToDate: (candidate) => `${candidate} 的日志够新`,
  behind: (candidate) => `${candidate} 的日志落后`,
  sendsTo: (leader, follower, flow) => `${leader} 向 ${follower} 发送：${flow}`,
  committedShort: (index) => `已提交到 ${index}`,
  snapshot: (index, term) => `快照 ≤ ${index}，任期 ${term}`,
  snapshotMedium: (index, term) => `≤ ${index}，任期 ${term}`,
  snapshotShort: (index) => `≤ ${index}`,
  folded: (last) => (last === 1 ? '1' : `1–${last}`),
  toDifference: '转到两份日志首次出现分歧之处',
  differSince: (event, index, a, b) =>
    `${event === 0 ? '从一开始' : `从事件 ${event} 起`}，${a} 和 ${b} 在索引 ${index} 处的条目就不同。`,
  neverDiffer: '到目前为止，没有两台服务器在同一索引处有不同的条目。',
  firstInSight: '显示的第一个索引',
  verdicts: {
    term: '任期',
    lastTerm: '最后任期',
    index: '索引',
    grant: '投票',
    refuse: '拒绝',
    fits: '吻合',
    replaced: (theirs, own) => `原条目的任期是 ${own}，新条目是 ${theirs}`,
    newerTerm: (theirs, own, verdict) => `最后条目的任期 ${theirs} ${theirs > own ? '>' : '<'} ${own}，${verdict}`,
    sameTerm: (theirs, own, verdict) => `最后条目的索引 ${theirs} ${theirs >= own ? '≥' : '<'} ${own}，${verdict}`,
    termThere: (theirs, own, verdict) => `prevLogTerm ${theirs} ${theirs === own ? '=' : '≠'} ${own}，${verdict}`,
    nothingThere: (index) => `${index} 处为空：拒绝`,
    overruled: '规则已关',
  },
};

export const notes: Texts['notes'] = {
  attempt: (number) => `第 ${number} 轮`,
  outcomes: { ok: '完成', empty: '没有值', failed: '失败', unknown: '结果未知' },
};

export const secretBrokenRule = '有一条规则被破坏，由您来找';
