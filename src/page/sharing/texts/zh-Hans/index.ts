import type { messages as english } from '../en/index.ts';

export const messages: typeof english = {
  workFile: {
    fileAdded: '文件中的作品和进度已加入当前浏览器。',
    unreadableFile: '这个作品文件已损坏，或来自较新版本的 Raftlight。没有加入任何内容。请重新保存，或用那个版本打开。',
  },
};
