import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  addToLecture: '加入讲座',
  shareLecture: '分享整场讲座',
  noPictures: '链接无法容纳幻灯片的图片。要发送图片，请分享整场讲座。',
  fromClass: '来自课堂',
};
