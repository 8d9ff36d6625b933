import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  questions: '题目',
  yourTurn: { goal: '轮到您了：达成目标', harm: '轮到您了：试试没有这条规则' },
  lab: '少了哪条规则？',
  drawnLogs: '这些日志可能出现吗？',
};
