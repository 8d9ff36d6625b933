import type { Texts } from '../../texts.ts';

/** 小协议说的话，随第一个小协议一起加载。 */
export const protocolTexts = {} as Texts['protocolTexts'];

export const protocols: Texts['protocols'] = {
  processes: '进程',
  drawings: { clocks: '时钟', majorities: '计票' },
  process: '进程',
  clock: '它的时钟',
  start: '运行从这里开始。',
  nothing: '–',
  down: '已崩溃',
  paused: '已暂停',
  coordinates: '担任协调者',
  remembers: '它记得什么',
  remembersNothing: '还什么也没有。',
  time: (ms) => `${ms} ms`,
};
