import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  letFaultsHappen: '让故障随机发生',
  alreadyViolated: '已经违反了安全规则',
};
