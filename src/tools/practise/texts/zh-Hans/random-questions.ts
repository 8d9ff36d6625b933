/** 无尽的题目：每道题都是抽出来的，连同回答它的运行。日志中的数字是各条目的任期。 */
export const randomQuestions = {
  legalLog: {
    title: '服务器可能有下面哪份日志？',
    text: '最新的任期是{term}。每个答案是一份日志，写成各条目的任期。',
    question: '{who}现在可能有下面哪份日志？',
    because: '沿着日志，任期从不下降，但一个任期可以没有条目。',
  },
  followerLog: {
    title: '这位领导者的跟随者可能有下面哪份日志？',
    text: '{leader}是任期{term}的领导者，它的日志中各条目的任期是{leaderLog}。',
    question: '{who}现在可能有下面哪份日志？',
    because: '跟随者可能缺少领导者的条目，也可能有更早的领导者留下的、现任领导者从未收到的条目。',
  },
  safeIndex: {
    title: '这台服务器最多可以安全地应用到哪个条目？',
    text: '{leader}刚刚在任期{term}当选。所有服务器都重启过，所以没有一台知道哪些条目已提交。',
    question: '无论接下来发生什么，{leader}上永远不会被替换的最后一个索引是哪个？',
    because:
      '到索引{answer}为止的条目在多数派上，多数派不会投票给缺少这些条目的服务器。但是{candidate}可以赢得下一次选举，然后替换{leader}从索引{next}起的条目。',
    after: '{candidate}是任期{nextTerm}的领导者。从索引{next}起，它的条目会替换{leader}的条目。',
  },
  winners: {
    title: '哪些服务器可以赢得下一次选举？',
    text: '{leader}曾是任期{term}的领导者。所有服务器都重启过，现在没有领导者。',
    question: '哪些服务器可以赢得下一次选举？',
    because:
      '候选人连同自己的一票需要{majority}票。如果候选人最后一个条目的任期比投票者的更新，或者任期相同而日志至少一样长，投票者就投票给它。',
    after: '{candidate}参选了。它是任期{nextTerm}的领导者，虽然它的日志不是最新的。',
  },
  /** 日志为什么不可能。 */
  impossible: {
    termsGoBack: '条目{index}的任期会比前一个条目更旧，但沿着日志，任期从不下降。',
    newerThanTerm: '条目{index}会属于任期{entryTerm}，但最新的任期是{term}。',
    logsDiffer: '两份日志都会有任期{entryTerm}的条目{index}，但它前面的条目不同。日志匹配检查不允许这样。',
    twoLeaders: '会有两位领导者在任期{entryTerm}追加条目，但一个任期最多有一位领导者。',
  },
  /** 人们相信的规则错在哪里。 */
  beliefs: {
    onMajority:
      '您选了多数派都有的最后一个条目。但是较早任期的条目，有再多的副本也不安全：{candidate}仍然可以赢得选举并替换它。',
    allOfLeader: '您选了{leader}的最后一个条目。但是在多数派得到它之前，{leader}可能崩溃。',
    onAll: '您只选了所有服务器都有的条目。只要多数派有一个条目，并且不投票给缺少它的服务器，就足够了。',
    longerLog: '您只比较了日志的长度。但是首先要比较最后一个条目的任期。',
    lastTermOnly: '您只比较了最后一个条目的任期。如果任期相同，较长的日志更新。',
    bestLogOnly: '您只选了最新的日志。但是候选人需要的是多数派，而不是所有服务器的选票。',
    everybody: '您选了所有服务器。但是服务器会拒绝日志比自己更旧的候选人。',
  },
  window: '来自随机运行的题目',
  level: '随机题目的难度',
  levels: {
    1: '容易：三台服务器，三个任期',
    2: '中等：五台服务器，有旧领导者留下的条目',
    3: '困难：六个任期，许多人相信的规则会给出错误答案',
  },
  start: '出题',
  next: '下一题',
  sheet: '十道随机题，用于试卷或课程',
  logsAre: '各日志写成条目的任期：{logs}。',
} as const;
