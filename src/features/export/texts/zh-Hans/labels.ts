import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  title: '图片与录像',
  about: '可以用在幻灯片、论文和讲义中。它们由浏览器生成，不会向任何服务器发送内容。',
  open: '保存图片或录像',
  students: '给学生：链接、测验和讲义',
};
