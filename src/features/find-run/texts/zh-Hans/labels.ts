import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  page: '搜索一次运行',
  aboutPage: '破坏一条规则，寻找出错的运行',
  breakScript: '试着攻破它',
  anyRule: '从这里开始会出错吗？',
  event: '只保留这个事件所需的',
  state: '到这里的最短路径',
};
