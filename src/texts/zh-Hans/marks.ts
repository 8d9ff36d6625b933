import type { Texts } from '../texts.ts';

/** The words in the drawing of the cluster. */
export const marks: Texts['marks'] = {
  legend: '图例',
  client: '客户端',
  newServer: '新服务器',
  waiting: '等待中',
  unknown: '未知',
  learner: '学习者',
  outside: '非成员',
  slowConnections: '链路很慢',
  slow: '慢',
  timerFrozen: '定时器已冻结',
  electionTimeout: '选举超时',
  partition: '网络分区',
  votes: (got, voters) => `${got}/${voters} 票`,
  preVotes: (got, voters) => `${got}/${voters} 张预投票`,
  needs: (count, needed) => `${count}，需要 ${needed} 票`,
  voters: { all: '', old: '旧 ', new: '新 ' },
  entries: (count) => `${count} 个条目`,
  names: {
    heartbeat: '心跳',
    voteGranted: '同意投票',
    voteRefused: '拒绝投票',
    preVoteGranted: '同意预投票',
    preVoteRefused: '拒绝预投票',
    success: '成功',
    rejected: '拒绝',
    request: '请求',
    reply: '应答',
    redirect: '重定向',
  },
};
