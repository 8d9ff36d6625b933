import type { labels as english } from '../en/labels.ts';
import { path } from './path.ts';

export const labels: typeof english = {
  onPath: (place, all) => `场景 ${place}，共 ${all} 个`,
  toPractise: '练习你学到的内容',
  path,
};
