import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  questions: '题目',
  sheets: '打印题目',
  aboutSheets: '用于练习或考试的题单，附有答案。',
  lab: '少了哪条规则？',
  drawnLogs: '这些日志可能出现吗？',
  nextQuestion: '下一题',
};
