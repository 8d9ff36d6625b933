import type { Texts } from '../texts.ts';

export const table: Texts['table'] = {
  log: '日志',
  columns: {
    role: '角色',
    term: '任期',
    votedFor: 'votedFor',
    state: '状态',
    lastApplied: 'lastApplied',
    disk: '磁盘上',
    sessions: '会话',
    progress: 'nextIndex 和 matchIndex',
  },
  commitShort: '已提交',
  appliedShort: '已应用',
  voteOnDisk: (term, vote) => `任期 ${term}，投给 ${vote}`,
  onDisk: (term, lastIndex) => `任期 ${term}，日志 ${lastIndex}`,
  unwritten: '尚未写入磁盘',
  replaces: (term) => `取代了任期 ${term} 的条目`,
  storedBy: '已存储',
  counts: {
    all: (counted, voters) => `${counted}/${voters} 台`,
    old: (counted, voters) => `旧 ${counted}/${voters}`,
    new: (counted, voters) => `新 ${counted}/${voters}`,
  },
  changes: { joint: '旧+新', final: '新配置', learner: (names) => `学习者 ${names}` },
  progressShort: { nextIndex: '下一个', matchIndex: '匹配' },
  progressOf: (leader) => `由 ${leader} 记录`,
  forgotten: '已遗忘',
  olderTerm: '较旧任期',
  stored: (index, term, count, isCommitted) =>
    `任期 ${term} 的条目 ${index} 已存储：${count}${isCommitted ? '，已提交' : ''}`,
  key: {
    solid: '这台服务器知道该条目已提交',
    lock: '已提交：永远不会丢失',
    lockNotKnown: '已提交，即使有服务器还不知道',
    lockWithoutGuarantee: '已提交',
  },
  menu: '列',
  automatic: '自动选择',
  fold: '隐藏表格',
  unfold: '显示服务器表格',
};
