import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  addScript: '加入播放列表',
  addAsNew: '添加为新场景',
  replaceScript: '替换已保存的场景',
  addRun: '添加您自己的运行',
  edit: '编辑',
  editScene: (title) => `编辑“${title}”`,
  editUnsaved: '编辑（未保存）',
  editUnsavedScene: (title) => `编辑（未保存）“${title}”`,
};
