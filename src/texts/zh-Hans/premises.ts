import type { Texts } from '../texts.ts';

export const premises: Texts['premises'] = {
  voters: (voters) => `投票者 ${voters}`,
  joint: (old, voters) => `旧投票者 ${old}；新投票者 ${voters}`,
  learners: (learners) => `学习者 ${learners}`,
  leaders: (servers, count) => `${servers} ${count === 1 ? '' : '都'}在担任领导者。`,
  membersAt: (servers, members) => `${servers} 的配置：${members}。`,
  partition: (groups) => `网络已分区：${groups}。`,
  cut: (from, to) => `从 ${from} 发往 ${to} 的消息会丢失。`,
};
