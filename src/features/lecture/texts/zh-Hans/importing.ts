import type { importing as english } from '../en/importing.ts';

export const importing: typeof english = {
  title: '导入幻灯片',
  opening: '正在打开…',
  read: (file, done, all) => `${file}：第 ${done} 页，共 ${all} 页`,
  added: (count) => `已添加 ${count} 张幻灯片。`,
  empty: (file) => `“${file}”是空的。请重新导出或下载。`,
  fileTooLarge: (file, maxMb) => `“${file}”超过 ${maxMb} MB。请用较小的图片导出，或分成几部分导出。`,
  badPicture: (file) => `这个浏览器无法把“${file}”当作图片读取。请把它存为 PNG 或 JPEG。`,
  tooManyPages: (count, room, max) =>
    `这场讲座还能容纳 ${room} 张幻灯片，而您选了 ${count} 张。一场讲座最多包含 ${max} 个场景和幻灯片。请分成两场讲座。`,
  picturesTooLarge: (maxMb) => `这场讲座的图片将超过 ${maxMb} MB。请分成两场讲座。`,
  storageFull: '这个浏览器的存储已满或被禁用，没有加入任何内容。请在“您的作品”中删除不需要的内容，然后重试。',
  failed: (error) => `导入失败，没有加入任何内容。请刷新页面，或换一个浏览器。（${error}）`,
};
