import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  aboutSafetyRules: 'Raft 必须始终维持的性质叫作保证。页面在每一步都检查这些保证。“图例”解释每个标记。',
  symptoms: '按症状查找错误',
  typeLogs: '分析考题中的日志',
  writeExercise: '编写自己的作业',
  toSequel: '继续下一个问题',
  toTask: '继续：做任务',
  toRule: '继续：编写规则',
  toChapter: (number) => `继续：第 ${number} 章`,
  toRecap: '继续：Raft 的规则',
};
