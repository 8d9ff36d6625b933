import type { labels as english } from '../en/labels.ts';
import { path } from './path.ts';

export const labels: typeof english = {
  onPath: (place, all) => `场景 ${place}，共 ${all} 个`,
  aboutSafetyRules: 'Raft 必须始终维持的性质叫作保证。页面在每一步都检查这些保证。',
  toSafeEnding: '看看安全的结局',
  toRecap: '回顾：Raft 的规则',
  path,
};
