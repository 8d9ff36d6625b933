import { normalizeCjkSpacing } from '#texts/template.ts';
import { eventWords } from '#texts/zh-Hans/event-words.ts';
import type { messages as english } from '../en/index.ts';

export const messages: typeof english = {
  dialogs: {
    command: {
      title: '发送命令',
      from: '由',
      to: '发往',
      newClient: (client) => `新客户端 ${client}`,
      anyServer: '任意服务器',
      text: '命令',
      help: 'x=3、get x、add x 1、delete x、cas x 3 4（若 x 为 3 则改为 4）、run name',
      read: '读的方式',
      asSet: (mode) => `${eventWords.readModes[mode]}，按本集群设置`,
      modes: eventWords.readModes,
      aboutModes: {
        log: '与其他条目一样：条目应用后才应答。',
        readIndex: '领导者询问多数派自己是否仍在领导。不追加任何条目。',
        lease: '租约有效期间领导者独自应答，否则与 ReadIndex 相同。',
        local: '服务器用现有内容应答。可能是陈旧的。',
      },
      often: '频率',
      perSecond: (count) => (count === 0 ? '一次' : `每秒 ${count} 次，持续 10 秒`),
      send: '发送',
      noClient: '这个集群没有能发送命令的客户端。请在集群设置中添加。',
    },
    delay: {
      title: (message) => normalizeCjkSpacing(`延迟${message}`),
      by: '延长',
      apply: '延迟',
    },
    partition: {
      title: '划分网络',
      about: '服务器只能与同组的服务器通信。',
      group: (name) => `组 ${name}`,
      preview: '结果',
      canLead: (names, count) => `${names}：投票者 ${count}，足以选出领导者并提交。`,
      canOnlyElect: (names, count) => `${names}：投票者 ${count}，足以选出领导者，但不足以提交。`,
      canOnlyCommit: (names, count) => `${names}：投票者 ${count}，足以提交，但不足以选出领导者。`,
      cannotLead: (names, count) => `${names}：投票者 ${count}，不足以选出领导者，也无法提交新条目。`,
      withoutCrashed: (names) => `已崩溃的服务器（${names}）不计入。`,
      whole: '所有服务器都在同一组：这会修复网络。',
      apply: '划分',
      heal: '恢复',
    },
  },
};
