import type { webPage as english } from '../en/web-page.ts';

export const webPage: typeof english = {
  save: '存为网页',
  about: '一个文件包含整场讲座。把它上传给学生，修改之后用同一个文件名重新上传。它也可以在没有网络时从磁盘打开。',
  aboutWithNotes: '这个网页将包含您的演讲备注。请留给自己使用，不要上传。',
  address: '上传后的网址',
  aboutAddress: '结束画面会显示这个网址和它的二维码。',
  badAddress: '尚未保存。请输入少于 300 个字符的网址，例如 example.org/raft/week-3.html。',
  notInSingleFile: '单文件版无法保存网页。请把讲座存为文件，在 Raftlight 的网址上打开它，再从那里保存网页。',
  notDownloaded: '网页要用 raftlight.html 生成，但无法从本站下载它。请连接网络后重试，或把讲座存为文件。',
  damaged: (reason) => `无法打开这个网页中的讲座。请让作者重新保存网页。${reason}`,
  findIt: '这场讲座的网址',
  noAddress: '要在这里显示讲座的网址，请在“分享”中把它存为网页，并填写上传后的网址。',
};
