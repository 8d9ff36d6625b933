import type { Texts } from '../texts.ts';

/** The window that finds everything. */
export const palette: Texts['palette'] = {
  title: '查找场景、事件或操作',
  placeholder: '输入要找的内容',
  searching: '正在搜索…',
  partial: '部分文本无法加载。请试试标题或关键词。',
  near: '没有完全匹配的。以下是相近的结果。',
  noMatch: '没有匹配项。试试更少的字，或服务器的名字。',
  found: (count) => `${count} 项匹配`,
  groups: {
    action: '操作',
    scene: '场景',
    event: '事件',
    broken: '被破坏的规则',
    article: '文章（英文）',
    manual: '手册（英文）',
    cause: '可能的原因',
  },
  variant: (scene, variant) => `${scene}：${variant}`,
  onThing: (label, thing) => `${thing}：${label}`,
  goToEvent: (step) => `转到事件 ${step}`,
  replayWith: (servers) => `用 ${servers} 台服务器重新推演`,
  speed: (rate) => `速度 ${rate}`,
  speedAlso: '慢、快、speed',
  goToTime: (ms) => `转到 ${ms} ms`,
};

/** The panel in which a person chooses what happens next. */
export const choices: Texts['choices'] = {
  leave: '让时间继续',
  command: '发送命令…',
};
