import type { messageCard as english } from '../en/message-card.ts';

/** Texts for the card of a message in flight. */
export const messageCard: typeof english = {
  title: (message, from, to) => `${message}，${from} 到 ${to}`,
  arrivesIn: (ms) => `${ms} ms 后到达`,
  position: (nth, count) => `第 ${nth} 条，共 ${count} 条`,
  previous: '上一条消息',
  next: '下一条消息',
  fewer: '收起',
  toSending: (sender) => `← 由 ${sender} 发出`,
  toArrival: (receiver) => `到达 ${receiver} →`,
  toLoss: '跳到它丢失时 →',
  noArrival: '在接下来的这段运行中，这条消息不会到达。',
};
