import type { course as english } from '../en/course.ts';

export const course: typeof english = {
  title: '学习 Raft',
  about: 'Raft 让多台服务器保持一致，即使其中一些出了故障。先阅读，再预测，然后自己动手。',
  goOn: (number) => `继续第 ${number} 章`,
  position: (number, all) => `第 ${number} 章，共 ${all} 章`,
  kinds: { article: '阅读', scene: '预测', task: '动手', rule: '规则' },
  article: '英文文章',
  start: (number) => `开始第 ${number} 章`,
  step: (kind, title, result) => `${kind}：${title}（${result}）`,
  results: { skipped: '已跳过', open: '未完成', missed: '有题答错', done: '已完成' },
  score: (right, questions, solved, exercises) =>
    `您答对了 ${questions} 道题中的 ${right} 道，完成了 ${exercises} 个练习中的 ${solved} 个。`,
  parts: { course: '第一部分：选举与日志', 'course-2': '第二部分：快照、成员与客户端' },
  finished: { course: '您已学完第一部分。', 'course-2': '您已学完第二部分。' },
  more: '课程之外',
  chapters: {
    order: {
      title: '同样的日志',
      about: '按同一次序执行命令，副本就会一致。',
      task: '在全部五台上提交一条命令',
    },
    elections: { title: '选举', about: '超时、投票和任期。', task: '让 S3 成为领导者' },
    majorities: {
      title: '多数派',
      about: '任意两个多数派都有一台共同的服务器。',
      task: '同时造出两个领导者',
      rule: '候选人何时获胜',
    },
    log: { title: '复制', about: '命令何时可以安全地执行。', task: '在两台服务器崩溃时提交' },
    twoLeaders: {
      title: '两个领导者',
      about: '分区能做什么，不能做什么。',
      task: '在同一索引写入两个条目',
      rule: '何时退位',
    },
    repair: {
      title: '修复日志',
      about: '跟随者必须与领导者的日志一致。',
      task: '让一台服务器删除条目',
      rule: '接受哪些条目',
    },
    voteRule: {
      title: '谁可以当领导者',
      about: '投票前先比较日志。',
      task: '让更长的日志造成损害',
      rule: '投票给谁',
    },
    trap: { title: '最后的陷阱', about: '多数派并不总是足够。', task: '替换多数派上的条目', rule: '何时提交' },
    snapshots: { title: '快照', about: '日志不能无限增长。', task: '让 S3 安装快照' },
    members: { title: '成员变更', about: '多数派仍然必须相交。', task: '替换一台崩溃的服务器' },
    clients: { title: '客户端', about: '只执行一次，不读到旧值。', task: '让一条命令执行两次' },
  },
};
