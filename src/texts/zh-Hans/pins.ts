import type { Texts } from '../texts.ts';

/** 时间轴上标记操作的图钉。 */
export const pins: Texts['pins'] = {
  region: '时间轴上的操作',
  orders: {
    TimeOut: '超时',
    Retry: '重试',
    TakeSnapshot: '快照',
    TransferLeadership: '移交',
    addServer: '添加',
    removeServer: '移除',
    change: '变更',
  },
  steering: {
    elect: { sentence: (server) => `让 ${server} 成为领导者`, label: (server) => `选 ${server}` },
    replicate: {
      sentence: (server, to) => `把 ${server} 的日志复制给${to === null ? '所有能连通的服务器' : ` ${to}`}`,
      label: (server, to) => `复制 ${server}→${to ?? '全部'}`,
    },
    fails: (command) => `在这个假设中，“${command}”没有成功。`,
    help: '点击图钉或按 Enter 查看结果。按 Delete 删除。',
  },
  at: (action, ms) => `${action}，在 ${ms} ms 时`,
  remove: (action) => `去掉“${action}”`,
  several: (count) => `${count} 个操作`,
  help: '点击图钉或按 Enter 跳到该时刻，或查看命令的经过。拖动或用方向键移动它。按 Delete 删除。',
  onRelease: '这次运行很长，松开后才会重新运行。',
  lapsed: (count) => `在这个假设中，有 ${count} 个操作的效果变了。`,
  ignored: (action, reason) => `“${action}”不起作用：${reason}。`,
  otherMessage: (action, instead) => `“${action}”变成了“${instead}”。`,
};
