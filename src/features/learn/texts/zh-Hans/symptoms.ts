import type { symptoms as english } from '../en/symptoms.ts';
import { labels } from './labels.ts';

export const symptoms: typeof english = {
  title: labels.symptoms,
  about: '请选择您看到的症状。每个原因都有一次演示运行，并说明要检查代码的什么地方。',
  search: '描述故障，或粘贴测试的输出',
  found: (count) => (count === 0 ? '没有原因与这些词相符。请在下面选择症状。' : '可能的原因，最相符的在前。'),
  weakMatch: '匹配度较低：这些原因只与您输入的部分词语相符。您也可以在下面选择症状。',
  possibleCauses: '您的 Raft 中可能的原因',
  all: '全部症状',
  check: '检查您的代码：',
  limits: '这里列出的是协议上的错误。数据竞争、死锁和差一错误也可能有同样的症状。',
  runsWith: (extension) => `此演示启用了基础 Raft 的一项扩展：${extension}。`,
  extensions: {
    forgetVoteOnStepDown: 'CheckQuorum',
    trustHeartbeats: '流水线',
    ignoreTermInAnswers: '忽略候选人的规则 (Stickiness)',
    dropStaleAppends: '忽略候选人的规则 (Stickiness)',
  },
  paperRules: {
    persistentState: '持久状态，图 2',
    writeBeforeReply: '先持久化再回复，图 2',
    appendResponse: 'AppendEntries，图 2',
    staleResponseRule: '拒绝旧任期，§5.1',
    serverInHigherTerm: '拒绝旧任期，§5.1',
    answerBelongsToEntry: '应用之后再回复，图 2',
    duplicateCommandRule: '序号，§8',
    knownLeader: '已知的领导者，§8',
    restartFromSnapshot: '日志压缩，§7',
    oldSnapshotRule: 'InstallSnapshot，图 13',
  },
  designChoices: {
    slowBackup: {
      title: '领导者每次只回退一个条目',
      sign: 'Raft 允许这样做，但每个条目都需要一次往返。较长的日志还没修复，测试就可能超时。',
      check: '在拒绝中带上冲突的任期及其第一个索引，让领导者跳过整个任期。',
    },
    noSnapshots: {
      title: '日志从不压缩',
      sign: '没有快照，存储的日志会一直增长，直到超过测试的上限。',
      check: '丢弃快照覆盖的条目，并持久化缩短后的日志。跟随者也要这样做。',
    },
    noOp: {
      title: '新领导者追加空操作条目',
      sign: 'Raft 允许这样做，但空操作会占用一个索引。测试要求它的第一条命令位于索引 1。',
      check: '当选后不要追加条目，并让第一个条目的索引为 1。',
    },
  },
  kinds: {
    'two-leaders': {
      title: '一个任期有两个领导者',
      about: '脑裂。测试可能输出“term 3 has 2 (>1) leaders”。',
      words: '两个领导者、脑裂、双主',
    },
    'lost-write': {
      title: '丢失写入',
      about: '已提交的条目消失或被覆盖。测试可能输出“missing element”。',
      words: '丢失写入、数据丢失、已提交的条目',
    },
    'different-commands': {
      title: '服务器的数据不同',
      about: '日志或状态机出现分歧。测试可能输出“apply error: commit index=…”。',
      words: '数据不同、日志分歧、副本不一致',
    },
    'wrong-answer': {
      title: '客户端得到错误的回答',
      about: '读到旧值，或回复不属实。测试可能输出“history is not linearizable”。',
      words: '过期读取、读到旧值、线性一致性',
    },
    'runs-twice': {
      title: '命令执行两次',
      about: '一个请求生效两次。测试可能输出“duplicate element”或“apply out of order”。',
      words: '执行两次、重复执行、恰好一次',
    },
    'no-leader': {
      title: '选不出领导者',
      about: '多数派在运行，却无人当选。测试可能输出“expected one leader, got none”。',
      words: '选不出领导者、卡住、停滞、活锁、没有领导者',
    },
    'never-catches-up': {
      title: '服务器永远追不上',
      about: '有领导者，但跟随者一直落后。测试可能输出“failed to reach agreement”。',
      words: '追不上、跟随者卡住、落后',
    },
    'extra-election': {
      title: '缓慢或多余的选举',
      about: '没有故障也更换领导者，或更换得太迟。测试可能输出“term changed too often”。',
      words: '频繁选举、领导者被罢免、干扰',
    },
    'wasted-messages': {
      title: '浪费消息',
      about: '领导者发送了多余的内容。测试可能输出“too many RPC bytes”。',
      words: '浪费消息、带宽、泛滥',
    },
    'wrong-belief': {
      title: '错误的提交索引或领导者',
      about: '服务器弄错了哪些条目已提交，或谁是领导者。',
      words: '错误的认识',
    },
  },
  features: {
    basic: { title: '基础 Raft', words: '' },
    snapshots: { title: '使用快照时', words: '快照、压缩' },
    sessions: { title: '使用客户端会话时', words: '会话、客户端、重试' },
    reads: { title: '读取绕过日志时', words: '读取、读到' },
    membership: { title: '变更成员时', words: '成员、配置、移除' },
    pipelining: { title: '使用流水线时', words: '流水线' },
    preVote: { title: '使用预投票时', words: '预投票' },
    transfer: { title: '移交领导权时', words: '移交、转移' },
    asyncWrites: { title: '异步写盘时', words: '磁盘、异步' },
  },
};
