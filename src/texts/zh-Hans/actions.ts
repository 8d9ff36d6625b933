/** 每种用户操作的名称。 */
export const actions = {
  crash: { label: '崩溃', name: '崩溃', sentence: '使 {server} 崩溃', repair: '关闭 {server}' },
  restart: { label: '重启', name: '重启', sentence: '重启 {server}', repair: '重启 {server}' },
  pause: { label: '暂停', name: '暂停', sentence: '暂停 {server}' },
  resume: { label: '恢复', name: '恢复', sentence: '让 {server} 恢复运行', repair: '让 {server} 恢复运行' },
  wipe: { label: '清空', name: '清空磁盘', sentence: '清空 {server} 的磁盘' },
  join: { label: '启动', name: '启动', sentence: '启动 {server}' },
  cut: { label: '切断', name: '切断链路', sentence: '切断 {from} → {to}' },
  heal: {
    label: '恢复连接',
    name: '修复链路',
    sentence: '修复 {from} → {to}',
    repair: '恢复 {from} → {to}',
    repairBoth: '恢复 {from} 与 {to} 之间的连接',
  },
  partition: { label: '分区', name: '划分网络', sentence: '划分网络：{sides}' },
  healAll: { label: '恢复网络', name: '恢复网络', sentence: '恢复网络' },
  setLink: { label: '网络', name: '更改链路', sentence: '更改链路 {from} → {to}' },
  drop: { label: '丢弃', name: '丢弃', sentence: '丢弃{message}' },
  hold: { label: '扣留', name: '扣住', sentence: '扣住{message}' },
  release: { label: '放行', name: '放行', sentence: '放行{message}' },
  deliver: { label: '送达', name: '投递', sentence: '投递{message}' },
  decide: { label: '决定', name: '代为决定', sayYes: '让 {server} 同意{message}', sayNo: '让 {server} 拒绝{message}' },
  duplicate: { label: '复制', name: '复制', sentence: '复制{message}' },
  delay: { label: '延迟', name: '延迟', sentence: '将{message}延迟 {byUs}' },
  shorten: { label: '缩短', name: '缩短', sentence: '将{message}缩短为 {keep} 个条目' },
  fireTimer: { label: '超时', name: '让定时器到期', sentence: '让 {server} 的{timer}到期' },
  freezeTimer: { label: '停止计时', name: '冻结定时器', sentence: '冻结 {server} 的{timer}' },
  unfreezeTimer: {
    label: '继续计时',
    name: '放开定时器',
    sentence: '放开 {server} 的{timer}',
    repair: '让 {server} 的{timer}走动',
  },
  takeMessage: { label: '送达', name: '接下来这条消息', sentence: '接下来：{message}' },
  takeTimer: { label: '超时', name: '接下来这个定时器', sentence: '接下来：{server} 的{timer}' },
  takeWrite: { label: '写入', name: '接下来这次写入', sentence: '接下来：{server} 的写入 {write}' },
  setClock: {
    label: '时钟',
    name: '调整时钟',
    sentence: '{server} 的时钟{rate}',
    clockForward: '把 {server} 的时钟拨快 {duration}',
    clockBack: '把 {server} 的时钟拨慢 {duration}',
  },
  setDisk: {
    label: '磁盘',
    name: '改变磁盘',
    sentence: '让 {server} 的磁盘每次写入需要 {duration}',
    diskHangs: '让 {server} 的磁盘卡住',
    diskWorks: '让 {server} 的磁盘恢复正常',
    repair: '让 {server} 的磁盘恢复正常',
  },
  setSwitches: {
    label: '设置',
    name: '改变设置',
    sentence: '设置 {server}：{switches}',
    repair: '在 {server} 上打开 {name}',
  },
  tell: {
    label: '指示',
    name: '指令',
    edit: '手动设置 {server} 的{edit}',
    order: '让 {server} {order}',
    command: '让 {server} 发送 {operation}',
    commandTo: '让 {server} 向 {to} 发送 {operation}',
    repairByCommand: '让客户端发送一条命令',
    repairByRemoval: '把 {server} 移出集群',
  },
} as const;

/** 操作的对象。 */
export const actionTargets = {
  leader: '当时的领导者',
  exceptLeader: '{servers}（领导者除外）',
  message: '{from} 到 {to} 的消息 {ordinal}',
  duplicateMessage: '{from} 到 {to} 的消息 {ordinal} 的副本 {copy}',
} as const;

export const actionGroups = {
  crashAndRestartAll: '使所有服务器崩溃并重启',
  bothWays: { cut: '切断 {from} ↔ {to}', heal: '修复 {from} ↔ {to}', setLink: '更改链路 {from} ↔ {to}' },
} as const;
