import { normalizeCjkSpacing } from '#texts/template.ts';
import { eventWords } from '#texts/zh-Hans/event-words.ts';
import type { messages as english } from '../en/index.ts';

export const messages: typeof english = {
  dialogs: {
    settingsHelp: {
      about: '您的操作将按新设置重新推演，成为一个假设。现在这次运行仍然保留。',
      aboutScript: '服务器数量和规则会写入您的脚本。如果更改了其他设置，则改为开始一个假设。',
      etcdDifferences:
        '真实的 etcd 有所不同。它的跟随者会转发写请求，磁盘卡住的领导者会被替换。它拒绝会使集群失去多数派的新投票者，并且配置在应用之后才生效。它默认每 100 ms 发送一次心跳，选举超时为 1,000 ms；这个预设不改变定时器。',
      safeguards: {
        single: '不勾选这一项，单服务器变更可能丢失已提交的条目。',
        lease: '不勾选这一项，租约可能给出陈旧的应答。',
      },
      brokenAbout: '每一条都注明哪个保证因此失效。链接和标题会写明它。',
    },
    work: {
      about: '您编写的内容保存在这里，仅限当前浏览器。',
      programs: '程序',
      scripts: '脚本',
      scenes: '场景',
      rules: '规则',
      playlists: '以前的讲座',
      notes: '未发送的留言',
      untitled: '未命名',
      earlier: (count) => `较早的版本（${count}）`,
      versionLimit: (count) => `程序有 ${count} 个较早的版本后，新版本会替换最早的版本。`,
      oldestDeleted: (title) => `“${title}”最早的版本已被删除。`,
      saveOldest: '把它保存为文件',
      download: '保存文件',
      delete: '删除',
      undo: '撤销',
      sceneIsKept: '这是一个新集群。您正在编写的场景保存在“您的作品”中。',
      aboutFile: '文件还包含您的讲座和学习进度。打开它，其中的作品会加入当前浏览器。',
    },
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
