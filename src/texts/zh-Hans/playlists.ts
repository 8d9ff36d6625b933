import type { Texts } from '../texts.ts';

/** Scenes in a row, for a lecture. */
export const playlists: Texts['playlists'] = {
  region: '讲座',
  copied: '链接已复制。',
  notCopied: (link) => `浏览器不允许复制链接。链接如下：${link}`,
  placeSaid: (place, all) => `讲座的第 ${place} 个场景，共 ${all} 个`,
  next: (title) => `下一个场景：${title}`,
  nextSlide: (title) => `下一张幻灯片：${title}`,
  noPrevious: '这是讲座的第一个场景',
  noNext: '这是讲座的最后一个场景',
  nextScene: '讲座的下一个场景',
  previousScene: '讲座的上一个场景',
  noSuchStop: (item, stop, count) => `讲座的第 ${item} 项用到第 ${stop} 站，但该场景只有 ${count} 站。请修改它的范围。`,
  leave: '离开讲座',
  notIn: '没有打开任何讲座。',
};

/** 场景还缺什么。各站从 1 数起。 */
export const sceneProblems = {
  ignoredAction: '事件 {step}：“{action}”在那里不起作用：{reason}。请换个时间做，或去掉它。',
  unreached: '运行到不了第 {stop} 站，或到不了其问题的揭晓之处。',
  momentLost: '运行已经改变，第 {stop} 站原来的时刻不存在了。请打开这一站，移动它或保留它。',
  unreachedFrame: '第 {stop} 站：运行到这里时还没有到达图中的第 {frame} 幅画面。请在场景文件中选一个更早的时刻。',
  noChoiceHolds: '第 {stop} 站：揭晓时没有选项正确。',
  undecided: '第 {stop} 站：揭晓时有 {holding} 个选项同时正确。',
  unreadable: '第 {stop} 站：无法读取 {member}。',
  silent: '第 {stop} 站没有文字。',
  broken: '事件 {step} 违反了 {invariant}，而没有规则被故意破坏。',
  noStops: '还没有任何一站。',
  noTitle: '场景没有标题。',
} as const;
