import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  write: '编写一条规则',
  aboutWrite: '检验您自己写的 Raft 规则',
  change: '修改这条规则…',
  changeThis: (rule) => `修改规则：${rule}…`,
  typedRule: (rule, text) => `规则（${rule}）：${text}`,
  rules: {
    stepDown: '退位',
    vote: '投票',
    win: '赢得选举',
    accept: '接受条目',
    truncate: '删除条目',
    commit: '提交',
    followerCommit: '跟随者的 commitIndex',
  },
};
