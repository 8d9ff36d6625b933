import type { messages as english } from '../en/index.ts';

const steps: typeof english.build.steps = {
  ask: {
    title: '请求投票',
    intro: '每台服务器都运行这段代码，它很像 Python。请在 `electionTimeout` 中：',
    items: [
      '把 `role` 设为 `candidate`，把 `currentTerm` 加 1，把 `votedFor` 设为 `me`。',
      '用 `send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))` 向 `peers` 中的每台服务器请求投票。',
      '调用 `resetElectionTimer()`，以备无人当选。定时器只触发一次。',
    ],
    hints: [
      '用您的代码替换 `pass`。先改变变量，请求才会带上新任期。',
      '写 `for peer in peers:`，再把 `send` 缩进写在它下面。',
    ],
    success: '您的服务器会请求投票了。',
  },
  elect: {
    title: '选出领导者',
    items: [
      '在两个投票处理函数中，先采用更新的 `term`：设置 `currentTerm`，成为 `follower`，把 `votedFor` 设为 `none`。',
      '在 `RequestVote` 中，如果任期较旧，或已投票给别的服务器，就 `reply(currentTerm, false)`。否则设置 `votedFor`，重置定时器，并回复 `true`。',
      '每次选举从 `votes = [me]` 开始，清掉之前收集到的选票。',
      '在 `RequestVoteReply` 中，候选人把每个同意的 `sender` 加入 `votes`，一旦 `isMajority(votes)` 就成为 `leader`。',
    ],
    hints: [
      '写一个采用更新任期的函数，在两个处理函数的开头调用。后面还会用到它。',
      '`reply` 不会结束处理函数，所以拒绝之后要 `return`。`votedFor` 是 `none` 或 `candidateId` 时可以投票。',
    ],
    success: '您的服务器选出了领导者。',
  },
  keep: {
    title: '保住领导者',
    items: [
      '当选时，以及仍是领导者时在 `heartbeatTimeout` 中，向每台服务器发送 `AppendEntries(currentTerm, me, 0, 0, [], 0)`，并调用 `heartbeatTimer.start(heartbeatInterval)`。',
      '在 `electionTimeout` 中，领导者只重置选举定时器。',
      '在 `AppendEntries` 和 `AppendEntriesReply` 中，先采用更新的任期。',
      '对旧任期的请求，`reply(currentTerm, false, 0)` 并 `return`。否则成为 `follower`，设置 `currentLeader`，重置选举定时器，并 `reply(currentTerm, true, 0)`。',
    ],
    hints: [
      '写一个函数来启动心跳定时器并向所有服务器发送。当选时调用它；在 `heartbeatTimeout` 中，如果仍是领导者，也调用它。',
      '在 `electionTimeout` 中先调用 `resetElectionTimer()`，然后如果是领导者才返回。',
    ],
    success: '心跳保住了您的领导者。',
  },
  remember: {
    title: '记住投票',
    intro: '崩溃会清除所有变量，服务器因此可能在同一任期投两次票。',
    items: [
      '每当 `currentTerm` 或 `votedFor` 改变，都要在发送或回复之前调用 `persist()`。',
      '在 `start` 中读回 `disk.currentTerm`、`disk.votedFor` 和 `disk.log`。',
    ],
    hints: [
      '`persist()` 保存的是调用时的值，而且只扣住在它之后发送的消息。',
      '共有三处：发起选举、采用更新的任期、投票。',
    ],
    success: '投票在崩溃后仍然保留。',
  },
  copy: {
    title: '复制日志',
    items: [
      '在 `ClientRequest` 中，领导者调用 `log.append(Entry(currentTerm, command))` 和 `persist()`，其他服务器调用 `redirect(sender, currentLeader)`。',
      '当选时把每个 `nextIndex[peer]` 设为 `log.lastIndex + 1`。收到成功的回复后，领导者把 `nextIndex[sender]` 设为 `index + 1`。',
      '每次心跳都携带条目。令 `prev = nextIndex[peer] - 1`，发送 `AppendEntries(currentTerm, me, prev, log.termAt(prev), log.from(prev + 1), 0)`。',
      '跟随者追加 `entries` 中不满足 `log.has(entry.index)` 的条目，调用 `persist()`，并在回复中写上索引 `prevLogIndex + len(entries)`。',
    ],
    hints: [
      '修改第 3 步的心跳。这样，错过一次请求的跟随者会在下一次心跳中得到条目。',
      '在第一次心跳之前设置 `nextIndex`。想更快的话，追加命令后也立即发送一次心跳。',
    ],
    success: '命令到达了每份日志。',
  },
  commit: {
    title: '提交并应答',
    items: [
      '追加命令后立即调用 `rememberClient()`。',
      '当选时把每个 `matchIndex[peer]` 设为 0。收到成功的回复后，领导者把 `matchIndex[sender]` 提高到 `index`，把 `commitIndex` 提高到 `highestOnMajority(matchIndex, disk.lastIndex)`。',
      '把 `commitIndex` 作为 `AppendEntries` 的最后一个字段发送。跟随者把自己的提高到 `leaderCommit`，但不超过它回复的索引。',
      '不要降低 `commitIndex`。提高它之后调用 `applyCommitted()`。',
    ],
    hints: [
      '领导者的部分写在 `AppendEntriesReply` 中回复成功之后。',
      '跟随者最多提交到 `min(leaderCommit, prevLogIndex + len(entries))`。用 `max` 保证 `commitIndex` 不会减小。',
    ],
    success: '客户端得到了应答。',
  },
  repair: {
    title: '修复日志',
    intro: '更换领导者之后，各份日志可能不同。',
    items: [
      '如果 `log.termAt(prevLogIndex)` 不是 `prevLogTerm`，跟随者就用 `reply(currentTerm, false, 0)` 拒绝请求。它仍然跟随这位领导者，并重置选举定时器。',
      '被拒绝后，领导者把 `nextIndex[sender]` 减 1，但不低于 1。',
      '自己条目的任期与新条目不同时，先调用 `log.deleteFrom(entry.index)` 再追加。相符的条目要保留，因为请求可能迟到。',
    ],
    hints: [
      '`log.termAt(index)` 在索引 0 处是 0，超出末尾是 `none`，所以一次比较就涵盖所有情况。',
      '用 `reply(currentTerm, false, 0)` 拒绝并 `return`。领导者令 `nextIndex[sender] = max(1, nextIndex[sender] - 1)`。',
    ],
    success: '您的领导者修复了不同的日志。',
  },
  restrict: {
    title: '谁可以当领导者？',
    intro: '领导者会覆盖其他日志，所以它必须拥有每个已提交的条目。请在 `RequestVote` 中：',
    items: [
      '拒绝日志比自己旧的候选人：它的 `lastLogTerm` 小于 `log.lastTerm`，或者两者相等而它的 `lastLogIndex` 小于 `log.lastIndex`。',
      '拒绝时仍要采用更新的任期，但不要重置选举定时器。',
    ],
    hints: [
      '一样新就够了。先检查日志，再设置 `votedFor`。',
      '元组正是按这个顺序比较的。如果 `(lastLogTerm, lastLogIndex) < (log.lastTerm, log.lastIndex)`，就拒绝。',
    ],
    success: '日志较旧的候选人无法当选。',
  },
  ownTerm: {
    title: '多数派还不够',
    intro: '旧任期的条目即使已在多数派上，仍可能被替换，如论文的图 8。',
    items: [
      '领导者只把 `commitIndex` 提高到任期为 `currentTerm` 的条目。更早的条目会随之一起提交。',
      '跟随者仍然相信 `leaderCommit`。',
    ],
    hints: ['只需改变 `AppendEntriesReply`。', '提交到 `n` 之前，检查 `log.termAt(n) == currentTerm`。'],
    success: '旧条目不会被过早提交。',
  },
  late: {
    title: '迟到与重复',
    intro: '网络可能把一条消息投递两次，或在几个任期之后才投递。这一步还会尝试其余的测试和大量随机运行，需要几秒钟。',
    items: ['每个投票者只加入 `votes` 一次。', '在两个处理回复的函数中，忽略旧任期的回复。'],
    hints: [
      '`isMajority` 会把重复项也算上，所以先检查 `sender in votes`。',
      '如果 `term < currentTerm`，两个处理回复的函数都必须返回。',
    ],
    success: '您实现了 Raft。',
  },
};

export const messages: typeof english = {
  build: {
    steps,
    heading: (step, title) => `${step}、${title}`,
    stepList: (step, count) => `第 ${step} 步，共 ${count} 步`,
    passed: '已通过',
    due: (step) => `作业：完成到第 ${step} 步。`,
    notDue: '不要求',
    allDueStepsPass: '您的代码通过了所有要求完成的步骤。',
    task: '任务',
    hint: '提示',
    nextHint: '再给一个提示',
    read: '阅读讲解',
    solution: '参考答案',
    aboutSolution: '标出的行是这一步新增的。',
    useSolution: '用这份答案替换我的代码',
    startFrom: (step) => `用第 ${step} 步的答案替换我的代码`,
    startOver: '从空的处理函数重新开始',
    replaced: '您之前的代码保存在“您的作品”中。',
    next: '下一步',
    handIn: '提交作业',
    isAhead: '您的代码已经能通过这一步。',
    watch: '观看',
    run: '运行您的 Raft',
    ownRaft: '您的 Raft',
    laterStep: (step, title) => `第 ${step} 步“${title}”会解决这里出现的问题。`,
    scoring: '正在测试所有步骤…',
    score: (passed, count) => `通过 ${passed} 步，共 ${count} 步。`,
    received: '这段代码来自链接。您自己的代码没有改变。',
    showFailure: (step) => `查看第 ${step} 步为什么没通过`,
    openOwn: '打开我自己的',
    adopt: '用这段代码继续',
    noStep: (step, count) => `“动手实现 Raft”没有“${step}”这一步，只有第 1 到 ${count} 步。`,
    handingIn: {
      name: '您的姓名',
      about: '请发送链接或文件，两者都包含您的程序和您填写的姓名。',
      copied: '已复制您的程序的链接。',
      hasError: (line) => `您的代码第 ${line} 行有错误，所以这里用的是最后一个能运行的版本。`,
      hasBetter: (passed, count) => `有一个较早的版本通过 ${passed} 步，共 ${count} 步。`,
      isEarlier: '这是较早的版本。编辑器中的代码没有改变。',
      useBetter: '使用较早的版本',
      useLatest: '使用最新的版本',
    },
    homework: {
      title: '把“动手实现 Raft”布置为作业',
      aboutLink: '把这个链接发给学生。它不含您的代码，每位学生编写自己的代码。',
      link: '给学生的链接',
      copied: '已复制给学生的链接。',
      aboutHandingIn: '学生点击“提交作业”，把链接或文件发给您。之后您可以一次批改全班的作业。',
      dueStep: '“动手实现 Raft”要求完成到',
      isNoExam: '每一步都可以查看参考答案，所以链接不能证明代码是谁写的。',
      tryLab: '试做编程实验',
    },
  },
};
