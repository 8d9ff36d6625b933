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
  myths: '对还是错？',
  aboutMyths: '人们常这样说。每句话都会打开检验它的场景。',
  sceneDetails: (minutes, sources) => [`${minutes} 分钟`, ...sources].join(' · '),
  figure: (number) => `图 ${number}`,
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
  example: '您自己的脚本',
  aboutExample: '输入日志和步骤，例如“S1 crashes”，Raftlight 会把它们演示出来。',
  writeScript: '编写脚本',
  chooseHomework: '选择…',
  homework: '作业',
  aboutHomework: '布置课程、编程实验或您自己的练习。编程实验可以在这里批改。',
  parts: { course: '第一部分：', 'course-2': '第二部分：' },
  courses: { course: '课程中的场景，可用作作业', 'course-2': '把第二部分的场景布置为作业' },
};
