import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  aboutPolls: '学生用卡片作答；如果您运行服务器，也可以用手机。',
  command: '向全班提问…',
};
