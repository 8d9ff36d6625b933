import type { Texts } from '../texts.ts';

export const reader: Texts['reader'] = {
  back: '上一步',
  next: '下一步',
  reply: '回复',
  replyHere: '在此刻回复',
  toNote: (number) => `转到第 ${number} 条留言`,
  previousNote: '上一条留言',
  nextNote: '下一条留言',
  position: (number, count) => `${number}（共 ${count} 条）`,
  headings: {
    sender: (position) => `发送者的留言 ${position}`,
    reply: (position) => `回复：留言 ${position}`,
    earlier: (position) => `较早的留言 ${position}`,
    own: (position) => `您的留言 ${position}`,
  },
  groups: { sender: '来自发送者', reply: '回复', earlier: '之前的对话', own: '您写的' },
  onRun: (name) => `运行“${name}”`,
  before: '此前的要点：',
  since: (number) => `第 ${number} 条留言之后的要点：`,
  changed: (changes) => `这次运行有改动。${changes}`,
};
