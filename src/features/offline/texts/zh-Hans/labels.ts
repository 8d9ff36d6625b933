import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  save: '保存以供离线使用（3 MB）',
  saved: 'Raftlight 现在可以离线使用了。',
  failed: '未能保存离线副本。请检查网络连接，然后重试。',
};
