import type { messages as english } from '../en/index.ts';

export const messages: typeof english = {
  workFile: {
    fileAdded: '文件中的作品和进度已加入当前浏览器。',
    unreadableFile: '这个作品文件已损坏，或来自较新版本的 Raftlight。没有加入任何内容。请重新保存，或用那个版本打开。',
    tooManyPictures: (maxMb) =>
      `幻灯片的图片合计超过 ${maxMb} MB，所以文件中没有图片。请在“教学”中为每场讲座保存备份。`,
  },
  markdownDeck: '这看起来是 Markdown 格式的幻灯片。请把它导出为 PDF，再拖到这里。',
  slidePictures: {
    missing: '这个浏览器中没有这张幻灯片的图片，链接也无法容纳图片。请打开讲座的网页或文件。',
    leftOut: (count) =>
      `这个浏览器中缺少 ${count} 张幻灯片图片，所以文件中也没有。请先打开讲座的文件或备份，再重新保存。`,
    notStored: '这个浏览器的存储已满或被禁用，无法保存图片。没有加入任何内容。请腾出磁盘空间或退出无痕浏览，然后重试。',
    onlyInThisTab: '这个浏览器的存储已满或被禁用，无法保存图片。图片只在这个标签页中显示，刷新后就会消失。',
    fileTooLarge: (maxMb) => `文件超过 ${maxMb} MB，没有打开。请把每场讲座分别存为文件。`,
  },
};
