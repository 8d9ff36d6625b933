import type * as english from '../en/faults.ts';

export const lostReply: typeof english.lostReply = {
  offerRetry: (client) => `如果 ${client} 重试呢？`,
  offerScan: '如果领导者检查重复的命令呢？',
  names: { retry: '重试一次', scanLog: '检查重复的命令' },
  ranTwice: (client, command, first, second) =>
    `${client} 再次发送了 ${command}，这条命令执行了两次：条目 ${first} 和条目 ${second}。`,
  ranOnce: (client, command, index) =>
    `${client} 再次发送了 ${command}，但这条命令只执行了一次。应答来自条目 ${index}。`,
};

export const randomFaults: typeof english.randomFaults = {
  name: '随机故障',
  faults: (crashes, partitions) => {
    if (partitions === 0) return `${crashes} 次崩溃`;
    return crashes === 0 ? `${partitions} 次分区` : `${crashes} 次崩溃和 ${partitions} 次分区`;
  },
  survived: (faults) => `集群经受住了 ${faults}。`,
  notRecovered: (faults) => `经过 ${faults}，集群还没有完全恢复。`,
  confirmed: (confirmed, sent) => `${sent} 条命令中有 ${confirmed} 条得到确认。`,
  logsAgree: '各份日志重新一致，已确认的命令都没有丢失。',
  safe: '没有违反任何安全规则。',
  bugNotShown: '这一次，改动的规则没有导致违反安全规则，但在另一次运行中可能会。',
  changedRule: '改动的规则',
};
