import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  addScript: '加入播放列表',
  updateScript: '保存到播放列表',
  addRun: '添加您自己的运行',
  edit: '编辑',
  editScene: (title) => `编辑“${title}”`,
};
