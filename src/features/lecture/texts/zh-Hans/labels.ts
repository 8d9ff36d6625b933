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
  unsaved: {
    title: '有未保存的修改',
    about: '修改保存到播放列表之后，演示时才会显示。',
    open: (title) => `打开对“${title}”的修改`,
    present: '不带这些修改，直接演示',
  },
};
