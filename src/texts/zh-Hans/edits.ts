import type { Texts } from '../texts.ts';
import { codeProblems } from './code-problems.ts';

/** 手动设置了什么，以及为什么不能这样设置。 */
export const editTexts = {
  nobody: '无',
  none: '无',
  key: '键 {key}',
  entry: '任期 {term} 的 {command}',
  logCut: 'log，去掉索引 {index} 及其后的一切',
  keyRemoved: '键 {key}，已移除',
  problems: {
    outside: '{who} 的 {place} 在这里只能是 {low} 至 {high}。',
    outsideLog: '{who} 的 {place}：索引在这里只能是 {low} 至 {high}。',
    committed: '{who} 的日志：只能移除索引 {low} 至 {high}。之前的条目已提交或应用。',
    allCommitted: '{who} 的日志：什么也不能移除，因为整份日志都已提交或应用。请先减小 commitIndex 和 lastApplied。',
    notLeader: '{who} 没有 {place}，因为它不是领导者。',
    notFollowed: '{who} 没有 {place}，因为它不向那里发送任何内容。',
    noVotes: '{who} 是跟随者，没有 {place}。请先让它成为候选人。',
    noTerm: '{who} 的 {place}：任期 0 没有候选人，也没有领导者。请先增大 currentTerm。',
  },
} as const;

/** The fields by which a value is set, in the inspector and in a window. */
export const edits: Texts['edits'] = {
  customRule: (name) => `自定义规则“${name}”`,
  code: '修改过的代码',
  ownCode: '您的代码',
  receivedCode: '来自链接的代码',
  fixedByCode: (names) => `现在只由修改过的代码做决定，所以不能更改 ${names}。请修改代码，或先恢复为 Raft。`,
  codeProblem: (kind) => codeProblems[kind] ?? '代码有错误。',
  byHand: '手动改动',
  forced: '有服务器被迫破坏规则',
};
