/** Paxos 做了什么：先简短地说，再用整句说。 */
export const paxosTitles = {
  prepares: '{who} 开始尝试 {number}',
  promises: '{who} 为尝试 {number} 作出承诺',
  promisesMore: '{who} 为尝试 {number} 作出承诺',
  promisesAndReports: '{who} 为尝试 {number} 作出承诺，并报告 {value}',
  refuses: '{who} 拒绝尝试 {number}',
  counts: '{who} 需要 {majority} 个应答，已有 {count} 个',
  asksForOwn: '{who} 请其他服务器接受 {value}',
  adopts: '{who} 改为请求 {value}',
  accepts: '{who} 接受 {value}',
  decides: '{value} 被选定',
  learns: '{who} 得知 {value} 被选定',
  contradicts: '选定了两个值',
  givesUp: '{who} 放弃尝试 {own}',
  needsNoAnswer: '{who} 不再需要这个应答',
  forgets: '{who} 忘记自己的承诺和接受过的值',
} as const;

export const paxosSentences = {
  prepares: '{who} 想要 {value}，开始尝试 {number}。它请其他服务器承诺：拒绝编号更小的尝试。',
  promises: '{who} 向 {from} 承诺拒绝编号小于 {number} 的尝试。{who} 此前没有作过承诺。',
  promisesMore:
    '{who} 向 {from} 承诺拒绝编号小于 {number} 的尝试，因为 {number} 大于 {who} 至今承诺过的最大编号 {promised}。',
  promisesAndReports:
    '{who} 向 {from} 承诺拒绝编号小于 {number} 的尝试，因为 {number} 大于 {promised}。{who} 还告诉 {from}，自己在尝试 {earlier} 中接受了 {value}。',
  refuses: '{who} 拒绝 {from} 的尝试 {number}，因为 {who} 已承诺拒绝编号小于 {promised} 的尝试。',
  counts: '{from} 同意。{who} 需要 {majority} 个应答，连同自己的已有 {count} 个。',
  asksForOwn:
    '{answers} 已作出承诺，构成多数派。它们此前都没有接受过任何值，所以 {who} 可以请求自己想要的值：{value}。',
  adopts:
    '{answers} 已作出承诺，构成多数派。其中一台在尝试 {earlier} 中接受了 {value}。这个值可能已被选定，所以 {who} 也必须请求它。',
  accepts: '{who} 在尝试 {number} 中接受 {value}，因为它没有承诺过更大的编号。',
  decides: '{answers} 在同一次尝试中接受了 {value}。它们构成多数派，所以 {value} 被选定。{who} 告诉其他服务器。',
  learns: '{who} 得知 {value} 被选定。',
  contradicts: '{who} 知道 {known} 已被选定，而现在 {value} 也被选定。Paxos 绝不能选定两个值。',
  givesUp: '另一台服务器已开始尝试 {number}。{who} 放弃尝试 {own}，之后会用更大的编号重新开始。',
  needsNoAnswer: '{from} 的这个应答针对尝试 {number}。{who} 不再需要它。',
  forgets: '{who} 忘记自己的承诺和接受过的值，就像磁盘被更换了一样。Paxos 经不起这一点：可能会选定两个值。',
} as const;

export const paxosFields = {
  promised: '已承诺',
  accepted: '已接受（尝试）',
  wish: '想要',
  number: '尝试',
  answers: '应答来自',
  value: '值',
  chosen: '已选定',
} as const;

export const paxosActs = {
  'propose x=1': '提议 x=1',
  'propose x=2': '提议 x=2',
  lead: '担任协调者：请其他服务器不要提议',
  forget: '忘记自己的承诺和接受过的值',
} as const;
