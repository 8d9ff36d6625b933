import type { Messages } from '../table.ts';

/** The strip above the transport bar. */
export const narration: Messages['narration'] = {
  region: '正在发生',
  start: '集群启动：每台服务器都是跟随者 (follower)，等待领导者 (leader) 的消息。',
  startExplicit: '运行从这里开始。',
  full: '运行停在这里：它对本页来说已经太大。请加长心跳间隔，或让网络更快。',
  holds: (count) => `全部 ${count} 条安全规则成立`,
  staleReads: (count) => `${count} 次读取得到了旧值`,
  staleAllowed: '这次运行的设置允许读到旧值。',
  broken: (count, all) => `${all} 条安全规则中 ${count} 条被违反`,
  safetyRules: '安全规则',
  guarantees: '客户端可以信赖的保证',
  brokenAt: (name, step) => `事件 ${step} 违反了“${name}”。`,
  atStart: (name) => `从一开始就违反了“${name}”。`,
  ahead: (count) => `之后还有 ${count} 个已记录的操作。`,
  standstill: {
    leader: (seconds) => `已有 ${seconds} 秒没有领导者。`,
    answer: (client, seconds) => `${client} 等待应答已有 ${seconds} 秒。`,
    why: '为什么在等待？',
    help: '怎样解决？',
  },
  leads: (server, term) => `${server} 是任期 ${term} 的领导者。`,
  situation: {
    idle: (leader, term) => `${leader} 是任期 ${term} 的领导者，正在向其他服务器发送心跳。`,
    copies: (leader, what) => `${leader} 是领导者，正在用 AppendEntries 把 ${what} 复制给其他服务器。`,
    entry: (index) => `${index} 号条目`,
    entries: (count) => `${count} 个条目`,
    timers: '灰色弧线显示每台服务器还会等多久。',
    nobodyKnows: (entry) => `运行中的服务器都还不知道 ${entry} 已提交。`,
    cannotKnow: (leader, entry) => `${leader} 还无法知道 ${entry} 已提交：它需要一个自己任期的条目。`,
    needsOwnEntry: (leader, entry) => `${leader} 只能把 ${entry} 和自己任期的条目一起提交。`,
    send: '发送一条命令',
  },
  candidates: (servers) => `${servers.join('、')} 正在用 RequestVote 请求投票。`,
  event: (step) => `事件 ${step}`,
  compareWithFix: '试试 2015 年的修正',
  withFix: '包含 2015 年的修正',
  goThere: '查看原因',
};

/** Questions of scenes: asked before it is shown. */
export const quiz: Messages['quiz'] = {
  commit: '这是我的答案',
  show: '揭晓',
  watch: '看看会发生什么',
  running: (guess) => `您的答案：${guess}`,
  right: '正确。',
  wrong: '不对。',
  rightIs: (answer) => `运行给出的答案：${answer}`,
  undecided: '在这次运行中，那个时刻没有到来，或者不止一个答案成立。',
  again: '再问一次',
  mistake: (label) => `若这样违反规则，就会如此：${label}。`,
  window: '本场景的问题',
  none: '这个场景不提问。',
  open: '尚未回答',
  ways: '供课程使用或打印。答案即运行所给出的。',
  printSheet: '打印题目',
  printKey: '打印答案',
  saveGift: '存为 GIFT',
  saveCsv: '存为 CSV',
  columns: ['情形', '问题', '正确答案', '原因', '链接'],
  sheetHead: '姓名：',
  moment: '在 Raftlight 中看这一时刻',
  typeIndex: '请输入索引的数字；没有则输入 0。',
  tapIndex: '在日志中选一个条目，或在这里选它的索引。',
  tapServers: '请选择服务器。',
  index: (index) => (index === 0 ? '无' : `索引 ${index}`),
  noServer: '没有',
  score: (right, asked) => `${asked} 题中答对 ${right} 题`,
};

/** The ways between the stops of a scene. */
export const scenePlayback: Messages['scenePlayback'] = {
  start: '开始',
  nextScene: (title) => `下一个场景：${title}`,
  whatIf: '假如',
  toRecord: '回到所记录的运行',
  toScene: '回到场景',
  toScript: '回到脚本',
  scriptEnded: '这是脚本的最后一行。',
  toOriginal: '回到原来的运行',
  goOn: '继续',
  ahead: '本场景',
  skip: '跳过问题',
  changes: (actions) => `${actions.join('，')}，会怎样？`,
  stopWatching: '在这里暂停',
  send: '分享这一时刻',
};

/** For a room: the presentation, and what only the speaker sees. */
export const presentation: Messages['presentation'] = {
  answers: '答案',
  letter: (place) => String.fromCharCode(65 + place),
  fullScreen: 'F：全屏，?：全部按键',
  leave: '离开',
  next: '前进',
};
