/**
 * Titles that are not in the scene library: those of presets, of the default scenario, and of generated scenarios, which
 * a link can open without the feature that made them.
 */
export const titles: Readonly<Record<string, string>> = {
  'Five servers': '五台服务器',
  'paper basics': '论文基础',
  'dissertation, everything on': '博士论文，全部开启',
  'like etcd': '仿 etcd',
  'like the MIT lab': '仿 MIT 实验',
  'Which rule is missing?': '少了哪条规则？',
  'Which of these logs can a server have?': '服务器可能有下面哪份日志？',
  'Which of these logs can a follower of this leader have?': '这位领导者的跟随者可能有下面哪份日志？',
  'Which entries can this server safely apply?': '这台服务器最多可以安全地应用到哪个条目？',
  'Which servers can win the next election?': '哪些服务器可以赢得下一次选举？',
};
