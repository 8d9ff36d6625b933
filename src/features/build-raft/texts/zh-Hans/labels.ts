import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  title: '动手实现 Raft',
  about: '在运行中的集群旁边，分十步亲手写出 Raft。',
  programTitle: (step) => `动手实现 Raft，第 ${step} 步`,
  start: '打开编程实验',
  resume: '继续编程实验',
  progress: (passed, count) => `已通过 ${passed} 步，共 ${count} 步`,
  homework: '动手实现 Raft：学生编写代码，提交链接',
};
