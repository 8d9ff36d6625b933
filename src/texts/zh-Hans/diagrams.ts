import type { Texts } from '../texts.ts';

/** The space-time diagram. */
export const spacetime: Texts['spacetime'] = {
  range: (from, to) => `${from} 至 ${to} ms，`,
  about: (messages) => `${messages} 条消息。左右键在一条泳道的事件间移动，上下键换泳道，加减号缩放。`,
  lane: (server, role, term) => `${server} 的泳道：${role}，任期 ${term}`,
  hostLane: (host, state) => (state === '' ? `${host} 的泳道` : `${host} 的泳道：${state}`),
  stamps: (stamps) => `时空图中的逻辑时钟：${stamps}`,
  stampNames: { none: '不显示时钟', lamport: 'Lamport 时钟', vector: '向量时钟' },
  axis: '时间轴：拖动以移动时间光标',
  tick: (ms, isFirst) => (isFirst ? `${ms} ms` : ms),
  now: (ms) => `${ms} ms`,
  legend: '每条线是一台服务器，颜色表示所处任期，粗线表示领导者。',
  protocolLegend: '每条线是一个进程，每个点是一个事件。粗线表示该进程担任协调者。',
  causes: '原因与影响',
  clocks: '逻辑时钟',
  known: '阴影：可能引起此事件的部分。',
  reached: '阴影：可能引起此事件的部分。虚线：它可能影响的部分。',
  cut: '已切断',
  down: '已崩溃',
  paused: '已暂停',
  tooMany: (steps) => `柱表示 ${steps} 个事件的多少。放大可以看到消息。`,
  zoomIn: '放大',
  zoomOut: '缩小',
  wholeRun: '整个运行',
};

export const bars: Texts['bars'] = {
  kinds: { lease: '租约', promise: '不会投票', write: '写入磁盘', timeout: '选举超时' },
  noHeartbeat: (ms) => `${ms} ms 没有心跳`,
  shortKinds: { lease: '租约', promise: '不投票', write: '写盘', timeout: '超时' },
  until: (bar, ms) => `${bar}，至 ${ms} ms`,
  lasts: (bar, ms) => `${bar}，${ms} ms`,
  overlap: (leader) => `${leader} 已是领导者，租约仍在`,
  clock: (rate) => `时钟 ×${rate}`,
};

export const figureLabels: Texts['figureLabels'] = {
  bars: (events) => `${events} 个事件太多，无法逐个画出：竖条表示每台服务器各有多少。`,
  duplicate: (message) => `${message}（副本）`,
  /** The heads of a table of what happened. */
  who: '谁',
  what: '发生了什么',
};
