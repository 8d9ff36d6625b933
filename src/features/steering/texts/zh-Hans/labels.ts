import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  makeLeader: '让它成为领导者',
  copyTo: (server) => `把它的日志复制给 ${server}`,
  copyToAll: '把它的日志复制给所有能连通的服务器',
  logsMatch: {
    unchanged: (server, followers) => `${followers} 已有 ${server} 的全部日志，所以没有作任何更改。`,
    exchanged: (server, followers) => `${followers} 本来就有 ${server} 的全部日志，所以这些消息没有带来新条目。`,
  },
  refusals: {
    elect: (server) => `${server} 在试运行中没有当选，所以没有作任何更改。`,
    replicate: (server) => `${server} 在试运行中没能复制它的日志，所以没有作任何更改。`,
  },
};
