import type { practise as english } from '../en/practise.ts';
import { labels } from './labels.ts';

export const practise: typeof english = {
  questions: labels.questions,
  about: (right, tried) =>
    right === 0
      ? '先说出会发生什么，再看集群怎么做。题目永远做不完。'
      : `您回答了 ${tried} 道场景题，答对了 ${right} 道。`,
  answer: '回答一道',
  choose: '选择主题，或打印题目',
  subject: '出题范围',
  anything: '关于 Raft 的任何内容',
  found: (found, all) => `${all} 条中您已找到 ${found} 条。`,
  count: (right, all) => (right > 0 ? `${all} 题中答对 ${right} 题` : `${all} 道题`),
  lab: { about: '所有服务器都破坏了 Raft 的同一条规则。请找出是哪一条。', start: '启动服务器' },
  logs: { about: '写下几份日志，看看 Raft 如何得到它们，或为什么不可能。', start: '写日志' },
};
