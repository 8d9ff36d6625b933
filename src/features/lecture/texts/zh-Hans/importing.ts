import type { importing as english } from '../en/importing.ts';

export const importing: typeof english = {
  title: '导入幻灯片',
  opening: '正在打开…',
  read: (file, done, all) => `${file}：第 ${done} 页，共 ${all} 页`,
  added: (count) => `已添加 ${count} 张幻灯片。`,
  replace: (file, lecture) => `替换“${lecture}”中的“${file}”`,
  aboutReplace: '您的场景、备注和标题会跟随各自的页面。',
  addHere: '把它的页面加在当前这一项之后',
  asNewLecture: '用它新建一场讲座',
  replaced: (matched, added, removed, lost) =>
    `已替换 PDF：找到对应的 ${matched} 页，新增 ${added} 页，移除 ${removed} 页。${lost === 0 ? '' : `另有 ${lost} 页不在新的 PDF 中，因带有您的内容而保留，并已标出。`}`,
  changedElsewhere: '另一个标签页刚刚修改了这场讲座，所以没有替换。请重新导入这个 PDF。',
  locked: (file) => `“${file}”设有密码。请重新导出，不要设密码。`,
  damaged: (file) => `“${file}”已损坏，或者不是 PDF。请重新导出或下载。`,
  badPage: (file, page) => `无法绘制“${file}”的第 ${page} 页，没有加入任何内容。请重新导出 PDF，或换用较新的浏览器。`,
  exportFirst: (file) => `Raftlight 无法读取“${file}”。请把它导出为 PDF，再导入。`,
  notInSingleFile:
    '单文件版无法读取 PDF。请在 Raftlight 的网址上导入，再把讲座存为网页或备份。这里也可以导入各页的图片。',
  readerNotLoaded:
    '离线副本不含 PDF 读取器，现在也无法下载它。请连接网络，刷新页面后重试。离线时也可以导入各页的图片。',
  oldBrowser: '这个浏览器太旧，无法读取 PDF。请更新浏览器，或把各页导出为图片再导入。',
  empty: (file) => `“${file}”是空的。请重新导出或下载。`,
  fileTooLarge: (file, maxMb) => `“${file}”超过 ${maxMb} MB。请用较小的图片导出，或分成几部分导出。`,
  badPicture: (file) => `这个浏览器无法把“${file}”当作图片读取。请把它存为 PNG 或 JPEG。`,
  tooManyPages: (count, room, max) =>
    `这场讲座还能容纳 ${room} 张幻灯片，而您选了 ${count} 张。一场讲座最多包含 ${max} 个场景和幻灯片。请分成两场讲座。`,
  picturesTooLarge: (maxMb) => `这场讲座的图片将超过 ${maxMb} MB。请分成两场讲座。`,
  storageFull: '这个浏览器的存储已满或被禁用，没有加入任何内容。请在“您的作品”中删除不需要的内容，然后重试。',
  failed: (error) => `导入失败，没有加入任何内容。请刷新页面，或换一个浏览器。（${error}）`,
};
