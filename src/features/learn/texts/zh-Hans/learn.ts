import type { learn as english } from '../en/learn.ts';

export const learn: typeof english = {
  course: '课程',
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
  moreFor: (name) => `更多操作：${name}`,
  quoted: (statement) => `这样说对吗？“${statement}”`,
};
