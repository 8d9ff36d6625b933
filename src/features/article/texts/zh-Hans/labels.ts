import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  invitation: '初次接触 Raft？阅读文章（英文）',
  shortInvitation: '文章',
  read: '阅读文章（英文）',
  manual: '手册（英文）',
  manualPages: { 'tutorial/': '教程', 'scripts/': '脚本', 'debugging/': '调试', 'lecturing/': '授课' },
  manualElsewhere: (path) => `此副本不含手册。手册位于 Raftlight 网站的 ${path}，也在软件包的 docs 文件夹中。`,
};
