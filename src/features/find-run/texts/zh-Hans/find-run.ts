import { normalizeCjkSpacing } from '#texts/template.ts';
import type { findRun as english } from '../en/find-run.ts';
import { labels } from './labels.ts';

const number = (value: number): string => value.toLocaleString('en');
const quoted = (titles: readonly string[]): string => titles.map((title) => `“${title}”`).join('和');

/** 寻找出错的运行。 */
export const findRun: typeof english = {
  button: '找出违反它的运行',
  buttonShort: '找出违反',
  buttonFor: (what) => `找出违反它的运行：${what}`,
  buttonHarm: '看看会出什么错',
  buttonHarmFor: (what) => `看看会出什么错：${what}`,
  buttonShow: '找出它发生的运行',
  buttonShowFor: (what) => `找出它发生的运行：${what}`,

  demonstration: {
    mistake: (what) => `被破坏的规则：${what}。`,
    otherCauses: '这种症状的其他原因',
    search: '搜索另一次运行',
  },

  heading: '寻找这样的运行…',
  alone: labels.page,
  examples: '试一个例子：破坏这条规则会导致什么问题？',
  aims: {
    twoLeaders: '两台服务器同时领导',
    lostEntry: '已提交的条目丢失',
    anyRule: '任意一条安全规则被违反',
    state: '用更少的事件到达当前状态',
    event: '用更少的事件到达当前事件',
    own: '您自己的性质不成立…',
  },
  breakRule: '服务器破坏这条规则',
  chooseRule: '选择要破坏的规则',
  titles: {
    anyRule: labels.anyRule,
    broken: '破坏这条规则会有什么后果？',
    rule: '这条安全规则会被违反吗？',
    always: '这个性质会被违反吗？',
    sometimes: '这会发生吗？',
    event: labels.event,
    state: labels.state,
  },
  about: 'Raftlight 尝试许多运行：消息可能迟到、重复或丢失，服务器可能崩溃，选举随时可能开始。',
  aboutNeeded: {
    event: (step) => `Raftlight 从运行中尽量去掉事件，只要事件 ${number(step)} 仍以同样的方式发生。`,
    state: (step) => `Raftlight 从运行中尽量去掉事件，只要所有服务器的状态仍与事件 ${number(step)} 之后相同。`,
  },
  fromMoment: (step) => `每次运行都从当前显示的事件 ${number(step)} 开始。`,
  fromStart: '每次运行都从一个新集群开始。',
  length: '搜索时间',
  lengths: { 5: '5 秒', 30: '30 秒', 120: '2 分钟' },
  pause: '暂停',
  goOn: '继续',
  stop: '停止',
  again: '再次搜索',

  searching: (events, seconds) => `正在搜索：${seconds} 秒内 ${number(events)} 个事件`,
  foundSoFar: (events, seconds) => `找到一次有 ${events} 个事件的运行。正在搜索更短的运行：${seconds} 秒`,
  seekingHarm: '继续搜索客户端能看到损害的运行。按 Ctrl+C 停止；使用 --rule NAME 可跳过这一步。',
  noFurtherHarm: '没有找到这样的运行。上面的运行就是结果。',
  resting: (events, seconds) => `已暂停：${seconds} 秒内 ${number(events)} 个事件`,
  pace: (perSecond) => `每秒 ${number(perSecond)} 个事件`,
  states: (states) => `${number(states)} 个不同的状态`,
  depth: (events) => `运行最长 ${events} 个事件`,
  memory: (megabytes) => `内存 ${number(megabytes)} MB`,

  found: (events, what) => normalizeCjkSpacing(`找到一个有 ${events} 个事件的运行。${what}`),
  foundAfter: (events, step, what) =>
    normalizeCjkSpacing(`找到一个运行，它在事件 ${step} 之后还有 ${events} 个事件。${what}`),
  stopped: (seconds) => `搜索在 ${seconds} 秒后被停止，还没有得出答案。`,
  stoppedAfterFinding: '搜索提前停止了，因此可能还有更短的运行。',
  script: {
    fromStart: '这个脚本用更少的步骤展示同样的违规。它沿用您的运行的规则，但从一个新集群开始，服务器可能更少。',
    found: (steps, title) => `找到一个有 ${steps} 步的脚本。最后一步违反安全规则${quoted([title])}。`,
    continued: (steps, title) => `又找到 ${steps} 步。最后一步违反安全规则${quoted([title])}。`,
    searching: '正在从最后一行继续搜索…',
    writing: '找到一次运行。正在把它写成脚本…',
    offer: '如果脚本这样继续，就会违反一条安全规则：',
    add: '添加这些行',
    added: '已添加找到的这些行。',
    undo: '撤销',
    close: '关闭',
    unwritable: '它依赖脚本无法表达的情况。',
    stops: (line) => `脚本停在第 ${line} 行。请先修改或删除这一行。`,
    isBroken: (line) => `无需搜索：第 ${line} 行已经违反一条安全规则。`,
  },
  last: {
    twoLeaders: '运行结束时，两台服务器都认为自己是领导者。',
    standstill: '最后一个事件之后集群停滞：所有服务器都在运行并能互相通信，客户端也在发送命令，但再也没有条目被提交。',
    leftOut:
      '最后一个事件之后，{servers} 再也无法参与：所有服务器都在运行并能互相通信，其他服务器继续提交命令，但 {servers} 一条也收不到。',
    lostValue:
      '最后一个事件覆盖了一个已提交的条目，而且客户端能看到：{client} 曾从这个条目读到 {key} 的值是 {value}。{client} 再次询问时，得到的是 {instead}。',
    rules: (titles) => `它的最后一个事件违反安全规则${quoted(titles)}。`,
    always: (source) => `最后一个事件之后，这不再成立：${source}`,
    sometimes: (source) => `最后一个事件之后，这已发生：${source}`,
  },
  enough: (needed, all) => `${number(all)} 个事件中 ${needed} 个就够了。`,
  goesOn: '正在继续寻找客户端能看到的损害。',
  shorter: '正在继续寻找更短的运行。',
  show: '显示这个运行',
  readAgain: '{client} 再次向领导者询问 {key}，得到的是 {instead}。它之前读到的值 {value} 已经提交，却丢失了。',
  settings: '它需要一个这样设置的集群：',
  voters: (names) => `开始时只有 ${names.join('、')} 有投票权`,
  others: '或者寻找违反以下规则的运行：',

  none: {
    standstill: '没有找到使集群停滞或使某台服务器无法参与的运行。',
    anyRule: '没有找到违反安全规则的运行。',
    rule: '没有找到违反这条安全规则的运行。',
    always: '没有找到违反这个性质的运行。',
    sometimes: '没有找到发生这种情况的运行。',
    event: '这个运行中没有可以去掉的事件。',
    state: '这个运行中没有可以去掉的事件。',
  },
  costs: (cost) => normalizeCjkSpacing(`没有这条规则时，${cost}。`),
  already: {
    always: '无需搜索：这个性质此刻已被违反。',
    sometimes: '无需搜索：此刻已是如此。',
  },
  recovers:
    '无需搜索。缺少这条规则时，没有安全规则被违反，集群也不会永久停滞：只要所有服务器都在运行并能互相通信，领导者就会再次提交条目。',
  whyRecovers: {
    leaveWithoutAWord:
      '其他服务器较晚才知道什么已提交：等下一个领导者提交了自己任期的条目，它们就会得知。在 Raft 中，旧领导者的最后一条消息丢失时也是如此。',
    acceptsWhileTransferring:
      '只要客户端还在发送命令，目标服务器就始终没有完整的日志，所以移交失败。领导者在一个选举超时之后放弃移交，继续领导。',
    transferForgetsFlag:
      '其他服务器在收到领导者消息期间忽略目标服务器。目标服务器的较新任期使领导者退位，随后进行一次普通的选举，目标服务器可能落选。',
    staleTimeoutNow: '每条旧的 TimeoutNow 引发一次选举，就像该服务器的选举定时器提前到期一样。之后集群又有领导者。',
    outsiderStands:
      '领导者只向有投票权的服务器发送 TimeoutNow，因此没有投票权的服务器只会收到迟到的 TimeoutNow。它引发一次选举，之后集群又有领导者。',
    failWhenDeposed: '只有给客户端的应答是错的：客户端得知命令失败，而该命令仍可能生效。服务器的行为与平时相同。',
  },
  triedRandom: (events, seconds) => `已尝试：${seconds} 秒内 ${number(events)} 个随机事件。`,
  triedAll:
    '还尝试了 {servers} 台服务器的全部运行，至多 {bounds}，共 {states} 个不同的状态。其中没有任期有两个领导者，也没有已提交的条目丢失。',
  bounds: {
    elections: '{count} 次选举',
    commands: '{count} 条命令',
    restarts: '{count} 次崩溃',
    changes: '{count} 次配置变更',
  },
  lateLeftOut: '接收者已进入更新任期后才到达的消息未计入其中。',
  noProof: '时间已用完。这不是证明。罕见的运行可能需要更长时间才能找到。',

  next: {
    twoLeaders: '下一个事件之后，两台服务器都认为自己是领导者。',
    standstill: '下一个事件之后集群停滞：客户端发送命令，但没有条目被提交。',
    leftOut: '下一个事件之后，{servers} 再也无法参与，而其他服务器继续提交命令。',
    lostValue:
      '下一个事件覆盖一个已提交的条目，{client} 曾从它读到 {key} 的值是 {value}。{client} 再次询问时，得到的是 {instead}。',
    rules: (titles) => `下一个事件违反安全规则${quoted(titles)}。`,
    always: (source) => `下一个事件之后，这不再成立：${source}`,
    sometimes: (source) => `下一个事件之后，这已发生：${source}`,
  },
  showEvent: '显示这个事件',
  showLasting: { standstill: '显示停滞', leftOut: '显示之后的情况' },
  branch: (what) => normalizeCjkSpacing(`违反${what}`),
  branchNeeded: '只有所需的事件',
  branchShows: (what) => normalizeCjkSpacing(`发生 ${what}`),
};
