import type { Messages } from '../table.ts';

export const trail: Messages['trail'] = {
  rejected: (follower, indexes) => `${follower} 在索引 ${indexes} 处拒绝`,
  matched: (rejections, index) => `${rejections}，在 ${index} 处接受`,
  catchUp: (follower, index, leader) => `${follower} 需要的条目 ${index} 已在 ${leader} 的快照中`,
  needed: '需要',
  deleted: '已删除',
  snapshot: '快照',
  refused: (message) => `${message} 被拒绝`,
  earlier: (message) => `此前：${message}`,
  hasSeen: (client, index) => `${client} 已见过索引 ${index}`,
  hasApplied: (index) => `已应用到 ${index}`,
  steppedDown: '原领导者，已退位',
  deposed: (leader, term, senders) => `任期 ${term} 经 ${senders} 传到 ${leader}，它因此退位`,
  reset: '定时器已重置',
  resetByVote: '已投票，定时器重置',
  timeLeft: (ms) => `重置前还剩 ${ms} ms`,
  outsider: (leader) => `不在 ${leader} 的配置中`,
};

export const memory: Messages['memory'] = {
  open: '开启',
  session: (id) => `会话 ${id}`,
  gave: (command, answer) => `${command} 返回“${answer}”`,
  lastUsed: (session, index) => `${session}，用于条目 ${index}`,
  expired: (session) => `${session}（已过期）`,
  sessionsOf: (server, sessions) => `${server} 上的会话：${sessions}`,
  evicted: (limit, owner) => `会话上限为 ${limit}：${owner} 最久未使用`,
  lastUse: (owner) => `${owner} 最后一次使用`,
  newDisk: '新磁盘',
  ranOnce: '只执行一次',
  sameCommand: '同一条命令，只执行一次',
  repeats: (server, index, original) => `${server} 跳过了条目 ${index}：它与条目 ${original} 是同一条命令`,
  refused: (server, index) => `${server} 跳过了条目 ${index}：无法判断它是否执行过`,
};
