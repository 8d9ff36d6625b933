import type { Texts } from '../texts.ts';

/** What there is to say about a link or a file that was opened. */
export const links: Texts['links'] = {
  differs: {
    correction: (step) =>
      `这个链接生成之后，模拟已经过修正，所以事件 ${step} 处的状态与链接作者看到的不同。您看到的是修正后的运行。`,
    unknown: (step) =>
      `事件 ${step} 处的状态与链接作者看到的不同。这个链接可能来自更新版本的 Raftlight。您看到的是当前版本的运行。`,
  },
  originalCorrected: '这个链接生成之后，模拟已经过修正，原来的运行有了变化。这个“假如”已打开，但不含原来的运行。',
  cannotOpen: '无法打开这个链接',
  problems: {
    foreign: '这不是 Raftlight 的链接。请重新索取链接。',
    newer: '这个链接由更新版本的 Raftlight 生成。请在新版本中打开，或索取剧本文件。',
    tooLarge: '这个链接太大，无法打开。请索取剧本文件。',
    cutOff: '这个链接缺少末尾部分。请重新完整复制，或索取剧本文件。',
    changed: '这个链接的一些字符在传递途中被改动。请从生成它的地方重新复制，或索取剧本文件。',
    stopped: '您在链接打开之前停止了它。要查看它，请重新打开。',
  },
  badQueries: (sources) => `链接中的这些断点或监视不适用于本次运行，已略去：${sources}`,
  badScreen: '运行已打开，但这个链接的末尾已损坏，因此缺少其中的比较、窗格、断点或选中项。请重新完整复制链接。',
  badNotes: '运行已打开，但链接中的留言已损坏，未能显示。请重新复制完整的链接。',
  badRuns: '有些留言针对另一次运行，但那次运行无法打开。请重新完整复制链接，或索取新的链接。',
  badOriginal:
    '这个“假如”已打开，但缺少原来的运行。链接的末尾已损坏，或原来的运行后来有了变化。请重新完整复制链接，或索取新的链接。',
  tooLongForAddress: '这次运行太长，地址栏放不下。如需发送，请点击“分享”并保存为文件。',
  noPage: (name) => `这个版本的 Raftlight 没有“${name}”页面。请检查链接，或向对方索取新链接。`,
  noScene: (name, meant) =>
    `没有名为“${name}”的场景。${meant === null ? '请在“场景”中选择。' : `您是指“${meant}”吗？可在“场景”中找到。`}`,
  leftOut: '链接中的“{written}”无法理解，已被略去。',
  moreLeftOut: '另有 {count} 处也被略去。',
  meant: '您是指“{meant}”吗？',
  slips: {
    name: '这种链接可以使用这些名称：{known}。',
    oneOf: '请写以下之一：{known}。',
    twice: '链接已经说明过这一点。',
    number: '请写一个数，例如 5。',
    time: '请写一小时以内的时间并带上单位，例如 300ms 或 2s。',
    range: '请写一个时间或范围并带上单位，例如 150-300ms。',
    onOrOff: '请写“on”或“off”。',
    rule: '没有叫这个名字的被破坏的规则。',
    act: '请写一个操作，例如 crash-S1@1s、cut-off-S2@1s 或 set-x-5@1s。',
    stop: '这个场景没有这一站。',
    refused: '这里做不到：{reason}。',
    find: '请写“any”“two-leaders”“lost-entry”、一条保证的名称，或一个条件。',
  },
  idleBrokenRule: '被破坏的规则“{rule}”在这个剧本中不起作用。它所针对的功能需要用设置“{setting}”开启。',
  unknownPanel: '没有名为“{name}”的面板，已将其略去。',
  notAScenario: '这个文件不是剧本。请选择脚本 (.raft)，或 Raftlight 保存的剧本或讲座 (.json)。',
  fileTooLarge: '文件超过 8 MB，没有打开。剧本文件要小得多。',
  warnings: (file, found) => `${file} 已打开。其中有些内容可能不会起作用：${found}。`,
};
