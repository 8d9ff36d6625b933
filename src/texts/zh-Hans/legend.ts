import type { Texts } from '../texts.ts';

export const markCard: Texts['markCard'] = {
  anyServer: '这台服务器',
  timeLeft: (timer, ms) => `${timer}：还剩 ${ms} ms`,
  start: '开始',
  earlier: '更早…',
  searching: '正在查找…',
  unchanged: '它从运行开始就没有变过。',
  initialEntry: '运行开始时就有这个条目。',
  locked: '这就构成了多数派：条目已提交，但还没有服务器知道。',
  forgotten: '它忘记了这个条目已提交。',
  counted: (servers) => `它计入了 ${servers}。`,
  pauseOnChange: '变化时停下',
  stopPausing: '删除断点',
  willPause: (value) => `${value} 变化时，运行会停下。`,
  watch: '监视',
};

export const legend: Texts['legend'] = {
  hint: '选择一个标记，即可查看它的含义。',
  close: '关闭图例',
};
