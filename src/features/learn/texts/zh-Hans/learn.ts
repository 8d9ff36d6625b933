import type { learn as english, teach as englishTeach } from '../en/learn.ts';

export const learn: typeof english = {
  all: '全部场景',
  about: '每个场景演示一种情形，并停下来讲解。',
  search: '查找场景',
  examples: '查找场景：votedFor、图 8、§5.4.2',
  none: '没有场景含有这些词。请试试下面的主题。',
  subjects: (scenes) => `按主题浏览全部 ${scenes} 个场景`,
  related: (count) => `另有 ${count} 个类似场景`,
  others: '其他协议',
  aboutOthers: '时钟、对等网络、更简单的选举和 Paxos',
  bugs: '被破坏的规则',
  aboutBugs: '每一个都展示 Raft 实现中的一种错误及其危害。',
  symptoms: {
    'two-leaders': { title: '一个任期有两个领导者', words: '脑裂、双主' },
    'lost-write': { title: '丢失写入', words: '数据丢失、写入丢失、已提交的条目被覆盖' },
    'different-commands': { title: '服务器的数据不同', words: '日志分歧、副本不一致' },
    'wrong-answer': { title: '客户端得到错误的回答', words: '过期读取、读到旧值、线性一致性' },
    'runs-twice': { title: '命令执行两次', words: '重复执行、恰好一次' },
    'no-leader': { title: '选不出领导者', words: '卡住、停滞、活锁、没有领导者' },
    'never-catches-up': { title: '服务器永远追不上', words: '跟随者卡住、落后' },
    'extra-election': { title: '缓慢或多余的选举', words: '领导者被罢免、干扰、移交失败' },
    'wasted-messages': { title: '浪费消息', words: '带宽、泛滥' },
    'wrong-belief': { title: '错误的认识', words: '无害' },
  },
  myths: '对还是错？',
  aboutMyths: '人们常这样说。每句话都会打开检验它的场景。',
  sceneDetails: (minutes, slide) => `${minutes} 分钟${slide === null ? '' : ` · ${slide}`}`,
  recap: 'Raft 的规则',
  aboutRecap: {
    course: '这些规则依照 Raft 论文的图 2。每条规则都会打开需要它的那个时刻。',
    'course-2':
      '这些规则依照论文的第 6 到 8 节，以及 Ongaro 的博士论文。带有 4.4 这类编号的场景演示的是博士论文中的图。',
  },
  persistent: 'currentTerm、votedFor 和 log[] 是持久的：它们在磁盘上。其余状态在崩溃时丢失。',
  askAgain: (count) => `重做答错的 ${count} 道题`,
  toPractise: '练习您学到的内容',
  quoted: (statement) => `这样说对吗？“${statement}”`,
};

export const teach: typeof englishTeach = {
  title: '讲授 Raft',
  about: '现成的讲座，附有讲者备注和课堂问题。',
  example: '您自己的例子',
  aboutExample: '输入幻灯片上的日志，以及接下来发生的事。',
  writeScript: '编写脚本',
  choosePart: '选择一个部分…',
  homework: '作业',
  aboutHomework: '把课程的场景做成链接、讲义或 Moodle 测验。',
  parts: { course: '第一部分：', 'course-2': '第二部分：' },
  courses: { course: '课程中的场景，可用作作业', 'course-2': '把第二部分的场景布置为作业' },
};
