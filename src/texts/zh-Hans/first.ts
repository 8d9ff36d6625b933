import type { Texts } from '../texts.ts';
import { words } from './words.ts';

export { marks } from './marks.ts';

/** Words that are used everywhere. */
export const common: Texts['common'] = {
  none: '无',
  yes: '是',
  no: '否',
  server: '服务器',
  roles: words.roleNames,
  down: '已崩溃',
  paused: '已暂停',
  signs: { part: '，', name: '、', colon: '：', saying: '；' },
  flow: (state, underWay, window) => {
    if (state === 'replicate') return `replicate ${underWay}/${window}`;
    return state === 'probe' && underWay > 0 ? 'probe，等待中' : state;
  },
  flowShort: (state, underWay, window) => (state === 'replicate' ? `${underWay}/${window}` : state),
};

/** The ring: servers, links, messages on their way, votes. */
export const cluster: Texts['cluster'] = {
  ring: '集群',
  term: (term) => `任期 ${term}`,
  server: (name, role, term, more) => `${name}，${role}，任期 ${term}${more}`,
  paused: '已暂停',
  frozen: '选举定时器已冻结',
  writes: (writes, sends) => `${writes} 次写入进行中${sends === 0 ? '' : `，${sends} 条消息在等磁盘`}`,
  handsOver: (target) => `正移交给 ${target}`,
  keys: '方向键：其他服务器。Tab：它的消息。Enter：选中。Shift F10：可做的操作。',
  client: (name, waits) => (waits === '' ? `客户端 ${name}` : `客户端 ${name}，${waits}`),
  waitsFor: (operations) => `等待 ${operations}`,
  retry: (operations, retries) => `等待 ${operations}，第 ${retries} 次重试`,
  asksForSession: '请求会话',
  link: (from, to, state) => `链路 ${from} 到 ${to}${state === '' ? '' : `，${state}`}`,
  linkCut: '已切断',
  linkCutOneWay: (from, to) => `${from} 到 ${to} 已切断`,
  message: (from, to, thing, held) => `${from} 到 ${to}：${thing}${held ? '，被扣住' : ''}`,
  lost: '丢失',
  voteStates: { granted: '已投票', refused: '已拒绝', silent: '尚无回音' },
  voter: (name, state) => `${name}：${state}`,
  dropToCutOff: (name) => `松开即隔离 ${name}`,
  dropToJoin: (name, others) => `松开即让 ${name} 与 ${others} 同组`,
  resetZoom: '显示全部',
};

/** The names of the panels, and what a first visit says. */
export const shell: Texts['shell'] = {
  code: '代码',
  event: '事件',
  cluster: '集群',
  logs: '日志',
  events: '事件',
  story: '故事',
  breakpoints: '断点',
  watches: '监视',
  spaceTime: '时空图',
  time: '时空',
  details: '详情',
  views: '视图',
  moreTabs: '更多',
  scriptEnds: '脚本到此结束。按“播放”让集群自行运行。',
  nothingLeft: '不会再自行发生任何事。可以投递被扣住的消息、触发定时器，或发送命令。',
  skipToActions: '跳到操作按钮',
  noSuchEventAhead: '接下来 10 秒虚拟时间内没有这类事件。',
  noSuchEventBefore: '此前没有这类事件。',
  mainBranch: '原来的运行',
  branchName: (count) => `运行 ${count}`,
  progress: (percent) => `前往途中：${percent}%`,
  stop: '停在这里',
  closePane: (title) => `关闭“${title}”`,
  dismiss: '关闭',
  blank: '画面已关闭。点击，或按 B 或句点键恢复。',
};

/** The bar at the head of the page. */
export const topbar: Texts['topbar'] = {
  region: '其他操作',
  untitled: '一个集群',
  notRaft: '不是 Raft',
  home: 'Raftlight 首页',
  subtitle: 'Raft 模拟',
  workspace: '工作区',
  watch: '观看',
  debug: '调试',
  hints: {
    watch: '只显示画面',
    debug: '逐个查看事件（P）',
    script: '逐行编写一次运行（J）',
    present: '向观众演示本次运行（F）',
  },
  back: '返回',
  backTo: (title) => `回到“${title}”`,
  scenes: '场景',
  places: {
    learn: '学习',
    teach: '教学',
    practise: '更多练习',
    diagnose: '诊断集群或您自己的 Raft',
    experiment: '实验',
  },
  tools: '工具',
  share: '分享',
  more: '菜单',
};

/** The bar at the foot: moving in time. */
export const transport: Texts['transport'] = {
  region: '时间',
  isPlaying: '正在播放。',
  isPaused: '已暂停。',
  stepBack: '后退一步',
  stepForward: '前进一步',
  play: '播放',
  pause: '暂停',
  event: (step) => `事件 ${step}，`,
  line: (line) => `第 ${line} 行`,
  step: (line) => `第 ${line} 步`,
  position: (step, steps, when) => `事件 ${step}，共 ${steps} 个，${when}`,
  scrubber: '时间位置',
  branchHere: (name) => `“${name}”从这里开始`,
  speed: '速度',
  automatic: '自动',
  jumpPrevious: (what) => `上一个：${what}`,
  jumpNext: (what) => `下一个：${what}`,
  kinds: {
    roleChanged: '角色变化',
    delivered: '消息到达',
    committed: '提交',
    clientAnswered: '客户端得到应答',
    violation: '违反安全规则',
  },
  eventOf: (step, steps) => `${steps < 10_000 ? '事件 ' : '#'}${step} / ${steps}`,
  previousStop: '上一站',
  nextStop: '下一站',
  stop: (passed, all, isThere) => (passed === 0 ? '第 1 站之前' : `第 ${passed} / ${all} 站${isThere ? '' : '之后'}`),
};

/** What is said where a part of the page does not come, or cannot be drawn. */
export const missing: Texts['missing'] = {
  things: {
    component: '这一部分未能加载。',
    dialog: '这个窗口未能加载。',
    menu: '这个菜单未能加载。',
    link: '这个链接的内容未能加载。',
    language: '所选语言的文字未能加载。',
    story: '这个场景的文字未能加载。',
    picture: '图中有一部分未能加载。',
    rest: '页面的一部分未能加载。',
    scene: '场景未能加载。',
    file: '页面的一个文件未能加载，因此什么都没有改变。',
  },
  loading: '正在加载……',
  slow: '仍在加载……',
  again: '页面会自动重试。',
  tryNow: '立即重试',
  tryLater: '请检查网络连接，然后再做一次。',
  letBe: '不打开了',
  reload: '重新加载页面',
  kept: '如果重试无效，请重新加载页面，什么都不会丢失。',
  broken: '绘制这一部分时出了错。',
  redraw: '重新绘制',
  notSaved: '无法保存您的作品：浏览器的存储已满或被禁用。',
  saveWork: '全部保存为文件',
};

export { titles as sayings } from './titles.ts';

/** The first visit: the bet, and what to try next. */
export const firstSteps: Texts['firstSteps'] = {
  region: '第一步',
  bet: {
    question: '如果 {leader} 崩溃，谁会接替？猜一猜：',
    on: '看好 {who}',
    placed: '您看好 {who}。',
    won: '您看好 {who}，猜对了。这是运气：每台服务器等待的时间是随机的。',
    lostByArc: '您看好 {who}。但 {winner} 的弧最短，所以它最先超时。',
    wonByArc: '您看好 {who}，猜对了。它的弧最短，所以最先超时。',
    lost: '您看好 {who}。只是运气不好：每台服务器等待的时间是随机的。',
    again: '猜下一轮',
  },
  wait: '看看服务器会怎么做。稍后会有新的建议。',
  toCourse: '继续：弄懂其中的道理',
  next: {
    crash: '使 {who} 崩溃',
    restart: '重启 {who}',
    command: '让 {who} 发送一条命令',
    cutOff: '隔离 {who}',
    reconnect: '重新连接 {who}',
  },
  purpose: 'Raft 让五台服务器保持相同的日志，即使其中几台崩溃。',
  seeVote: '逐步查看投票',
};
