import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  title: '批改作业',
  grade: '批改作业：测试学生提交的内容',
};
