import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  addScript: '加入播放列表',
  addAsNew: '添加为新场景',
  replaceScript: '替换已保存的场景',
  ownScene: '您自己的场景',
  aboutOwnScene: '播放一次运行，并在途中加上您自己的讲解和问题。',
  writeScene: '编写场景',
  edit: '编辑',
  editScene: (title) => `编辑“${title}”`,
  editUnsaved: '编辑（未保存）',
  editUnsavedScene: (title) => `编辑（未保存）“${title}”`,
};
