const PASSES_ON = '{who} 把查找请求转给 {to}';

/** Chord 的节点做了什么。键是标识符环上的一个位置。 */
export const chordTitles = {
  hashes: 'SHA-1 给 {name} 的键是 {key}',
  asksHolder: PASSES_ON,
  asksPredecessor: PASSES_ON,
  asksSuccessor: PASSES_ON,
  asksNearest: PASSES_ON,
  answersItself: '{who} 自己负责键 {key}',
  storesValue: '{who} 在键 {key} 下存入 {value}',
  hasValue: '{who} 有键 {key}',
  hasNoValue: '{who} 在键 {key} 下没有值',
  hasStored: '{value} 已存在键 {key} 下',
  learnsValue: '{who} 得到键 {key} 的值',
  learnsOfNoValue: '{who} 在键 {key} 下没有找到值',
  setsFinger: '{who} 更正一个指针',
  wantsToJoin: '{who} 请 {through} 让它加入',
  findsNobody: '{who} 找不到环中的节点',
  letsIn: '{who} 知道 {newcomer} 的位置',
  joins: '{who} 加入环',
  hearsOfCloser: '{who} 听说了 {closer}',
  findsSuccessor: '{who} 有了新的后继：{successor}',
  takesPredecessor: '{who} 有了新的前驱：{predecessor}',
  getsPredecessor: '{who} 有了新的前驱：{predecessor}',
  getsKeys: '{who} 从 {from} 得到一些键',
  dropsKeys: '{who} 保留 {kept}，所以写入的 {keys} 丢失了',
  losesNode: '{who} 不再考虑 {gone}',
  namesPredecessor: '{who} 把自己的前驱告诉 {to}',
  keepsSuccessor: '{who} 仍以 {successor} 为后继',
  doubtsPredecessor: '{who} 询问 {predecessor} 是否还在运行',
  checksSuccessor: '{who} 检查自己的后继',
} as const;

export const chordSentences = {
  hashes: '{who} 计算 {name} 的 SHA-1。在这个环上，结果是键 {key}。',
  asksHolder: '键 {key} 在 {who} 之后，不超过 {who} 的后继 {to}。所以这个键由 {to} 负责，{who} 把查找请求转给 {to}。',
  asksPredecessor: '{who} 只负责 {to} 与自己之间的键。键 {key} 不在其中，所以 {who} 把这个值转给 {to}。',
  asksSuccessor: '键 {key} 在 {who} 的后继 {to} 之后。所以它不由 {to} 负责，{to} 只会把查找请求再转下去。',
  asksNearest:
    '键 {key} 在 {who} 的后继 {successor} 之后。在键 {key} 之前、{who} 认识的节点中，{to} 离这个键最近。所以 {who} 把查找请求转给 {to}。',
  answersItself: '键 {key} 在 {who} 的前驱与 {who} 之间。所以由 {who} 自己负责，不必询问别的节点。',
  storesValue: '{who} 负责键 {key}，把值 {value} 存在那里。',
  hasValue: '{who} 负责键 {key}。它把值 {value} 直接发给发起查找的 {to}。',
  hasNoValue: '{who} 被问到键 {key}，但那里没有值。它把这一点告诉 {to}。',
  hasStored: '{holder} 告诉 {who}：{value} 已存在键 {key} 下。这次查找走了 {steps} 步。',
  learnsValue: '{holder} 告诉 {who}：键 {key} 的值是 {value}。这次查找走了 {steps} 步。',
  learnsOfNoValue: '{holder} 告诉 {who}：它在键 {key} 下没有值。',
  setsFinger: '{who} 现在知道，{node} 是从键 {key} 起的第一个节点。',
  wantsToJoin: '{who} 不在环中。它问 {through}：哪个节点在它自己的位置之前。',
  findsNobody: '{who} 询问过的节点都不在环中。',
  letsIn:
    '{newcomer} 在 {who} 与其后继 {successor} 之间。所以 {who} 告诉 {newcomer} 接下来是哪些节点。{who} 自己暂时仍以 {successor} 为后继。',
  joins: '{who} 知道了自己的后继 {successor} 和前驱 {predecessor}。它告诉 {successor}：自己就在 {successor} 之前。',
  hearsOfCloser: '{from} 说，{closer} 就在它之前。{closer} 在 {who} 与 {from} 之间，所以 {who} 接着询问 {closer}。',
  findsSuccessor: '{who} 的后继原来是 {was}，现在是 {successor}。',
  takesPredecessor:
    '{predecessor} 在原来的前驱 {was} 与 {who} 之间。所以 {predecessor} 成为 {who} 的前驱，并负责到它自己位置为止的键。',
  getsPredecessor: '{who} 不知道有哪个运行着的前驱。现在由 {predecessor} 担任。',
  getsKeys: '这些键现在由 {who} 负责：{keys}。此前它们在 {from}。',
  dropsKeys:
    '{from} 移交 {keys}，但 {who} 保留自己的 {kept}：值没有版本号，它分不清哪个更新。写入的 {keys} 丢失了，即使这次写入已得到确认。',
  losesNode: '{gone} 没有及时应答，所以 {who} 把 {gone} 从自己的列表中去掉。它的后继是 {successor}。',
  namesPredecessor: '{who} 告诉 {to}：在自己之前的是 {predecessor}。',
  keepsSuccessor: '{who} 与 {successor} 之间没有新的节点，所以 {successor} 仍是 {who} 的后继。',
  doubtsPredecessor:
    '{from} 说自己就在 {who} 之前。但 {who} 知道的前驱是 {predecessor}，所以它询问 {predecessor} 是否还在运行。',
  checksSuccessor: '{who} 问后继 {successor}：哪个节点就在它之前。每个节点都定期这样做。',
} as const;

export const chordFields = {
  successors: '后继',
  predecessor: '前驱',
  fingers: '指针',
  keys: '键',
  key: '键',
  way: '已走的路',
} as const;

export const chordActs = { stabilise: '问后继：谁在它之前' } as const;
