import type { labels as english } from '../en/labels.ts';

export const labels: typeof english = {
  addToLecture: '加入讲座',
  shareLecture: '分享整场讲座',
  noPictures: '链接无法容纳幻灯片的图片。要发送图片，请把整场讲座存为网页来分享。',
  fromClass: '来自课堂',
};
