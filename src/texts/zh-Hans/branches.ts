import { normalizeCjkSpacing } from '../template.ts';
import type { Texts } from '../texts.ts';

/** The tree of what-ifs, what was done in each, and two of them side by side. */
export const branches: Texts['branches'] = {
  title: '假设',
  about: '在过去做的操作会开出一个假设，原来的未来仍然保留。',
  name: (name) => normalizeCjkSpacing(`假设${name}的名字`),
  switchTo: '显示',
  switchToName: (name) => normalizeCjkSpacing(`显示${name}`),
  current: '正在显示',
  root: '从头开始',
  fork: (parent, step) => normalizeCjkSpacing(step === 0 ? `${parent}的变体` : `在事件 ${step} 之后离开${parent}`),
  compare: '并排',
  compareName: (name) => normalizeCjkSpacing(`与${name}并排`),
  remove: '删除',
  removeName: (name) => normalizeCjkSpacing(`删除假设${name}`),

  at: (time) => `${time} ms`,
  notDone: '未执行',
  after: (step) => `事件 ${step} 之后`,
  waits: '等待其事件',
  without: (action) => `去掉：${action}`,
  with: (action) => `加上：${action}`,

  inherited: (changes) => `这里使用当前集群（${changes}）。`,
  variant: {
    opened: (old) => `这是一个操作相同的假设。原来的运行保留为“${old}”。`,
    name: (changes) => changes.slice(0, 2).join('，') + (changes.length > 2 ? '，…' : ''),
    flag: (setting, isOn) => `${setting}：${isOn ? '开' : '关'}`,
    value: (setting, value) => `${setting}：${value}`,
    rule: (rule, isBroken) => `${isBroken ? '破坏' : '修复'}：${rule}`,
    secretRule: '未公开的规则改动',
    raftRule: (rule) => `Raft 自己的 ${rule} 规则`,
    customRule: (rule) => `自定义的 ${rule} 规则`,
    raftCode: 'Raft 自己的代码',
    customRules: '自定义规则（取消勾选即使用 Raft 自己的规则）',
    settingsLeftOut: (hosts) => `${hosts.join('、')} 的设置已被去掉。`,
    widenedPartition: '新增的服务器都位于分区中最大的一侧。',
    startDoesNotFit: (servers) => `这次运行的初始状态不适用于 ${servers} 台服务器的集群。请改为新建集群。`,
    stopDoesNotFit: (stop, reason) => `第 ${stop} 站不适用于这些设置：${reason}。请先修改或删除这一站。`,
    lacks: {
      event: (action) => `“${action}”没有发生：它仍在等待其事件。`,
      hosts: (action) => `“${action}”已被去掉：它不适用于这些服务器和客户端。`,
    },
  },

  stillCut: (cuts) => `此前切断的链路仍未修复：${cuts.join('；')}。`,
  stillPartitioned: (sides) => `此前的分区仍然存在：${sides}。`,

  received: {
    tag: '这个“假如”的改动',
    scriptTag: '这个脚本的改动',
    rewritten: '这个脚本取代了先前的运行。',
    list: (items, more) => items.join('；') + (more > 0 ? `；另有 ${more} 项` : ''),
    repeated: (action, fromMs, everyMs) => `从 ${fromMs} ms 起每 ${everyMs} ms 一次：${action}`,
    settings: (settings) => `运行时采用“${settings}”。`,
    moved: (actions, fromMs, toMs) => `“${actions}”发生在 ${toMs} ms，而不是 ${fromMs} ms。`,
    added: (actions) => `添加：${actions}。`,
    addedAtLine: (actions, line) => `在第 ${line} 行添加：${actions}。`,
    removed: (actions) => `去掉：${actions}。`,
    withoutRest: { scene: '场景的其余部分不再执行。', script: '脚本的其余部分不再执行。' },
  },

  side: {
    title: '并排',
    close: '结束比较',
    changed: (name) => `“${name}”的改动`,
    quote: (line) => `“${line}”`,
    partAtLine: (line) => `它们在第 ${line} 行首次不同。`,
    part: (step, time) => `它们在事件 ${step} (${time} ms) 处首次不同。`,
    together: '到目前为止，两次运行相同。',
    mark: '第一处不同',
    current: '操作作用于这边',
    goThere: '在这边操作',
    goThereName: (name) => `在这边操作：${name}`,
  },
};
