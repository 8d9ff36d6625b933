import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  invitation: '初次接触 Raft？阅读文章（英文）',
  read: '阅读文章（英文）',
  teaser: '更喜欢阅读？这篇英文文章从头讲解 Raft，每张图都可以动手操作。',
};
