import type { Texts } from '../texts.ts';

/** Everything about the thing that is selected, or about the current event. */
export const inspector: Texts['inspector'] = {
  message: '消息',
  eventNumber: (step, when) => `事件 ${step}，${when}`,
  disk: '磁盘',
  memory: '内存',
  fates: {
    moving: '会到达',
    working: '等待发送方完成工作',
    doomed: '会丢失',
    held: '被扣住',
    waiting: '等待服务器恢复',
  },
};

/** Properties: claims about the whole run. */
export const claims: Texts['claims'] = {
  toVerdict: (source, said) => `${source}：${said}。转到那里`,
  strip: (source, pieces, holds) => `${source}：运行中有 ${pieces} 段条件${holds ? '成立' : '不成立'}`,
  next: (source) => `转到 ${source} 的下一个此类事件`,
  previous: (source) => `转到 ${source} 的上一个此类事件`,
  row: (place) => `p${place}`,
};

/** Values that are watched. */
export const watches: Texts['watches'] = {
  value: (value) => (value === null ? '无' : String(value)),
};
