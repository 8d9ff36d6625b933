import type { messages as english } from '../en/index.ts';

const steps: typeof english.build.steps = {
  ask: {
    title: '请求投票',
    task: '每台服务器都运行这段代码，它很像 Python。请在 `electionTimeout` 中发起选举：进入下一个任期并成为 `candidate`，投票给 `me`，再用 `send(peer, RequestVote(currentTerm, me, log.lastIndex, log.lastTerm))` 向 `peers` 中的每台服务器请求投票。定时器只触发一次，所以要调用 `resetElectionTimer()`，以备无人当选。',
    hints: [
      '有三个变量要改变：`role`、`currentTerm` 和 `votedFor`。',
      '先改变它们，请求才会带上新任期。然后写 `for peer in peers:`。',
    ],
  },
  elect: {
    title: '选出领导者',
    task: '用 `reply(currentTerm, true)` 或 `false` 回复 `RequestVote`。每个任期最多投一票，不为旧任期投票，投票时重置定时器。\n在 `RequestVoteReply` 中，候选人把每个同意的 `sender` 加入 `votes`，一旦 `isMajority(votes)` 就成为 `leader`。自己的一票也算。\n收到任期更新的任何消息时，先成为该任期的 `follower`，并清除投票。',
    hints: [
      '写一个采用更新任期的函数，在两个处理函数的开头调用。后面还会用到它。',
      '每次选举从 `votes = [me]` 开始。如果任期相同，且 `votedFor` 是 `none` 或这位候选人，就投票。',
    ],
  },
  keep: {
    title: '保住领导者',
    task: '领导者不发起选举，但要继续重置选举定时器，以备退位。它在当选时向每台服务器发送心跳 `AppendEntries(currentTerm, me, 0, 0, [], 0)`，并在每次 `heartbeatTimer.start(heartbeatInterval)` 到期后再发送。\n接收者用 `reply(currentTerm, false, 0)` 拒绝旧任期；否则成为跟随者，记下 `currentLeader`，重置定时器，并回复 `true`。这些消息及其回复中更新的任期同样要采用。',
    hints: [
      '写一个函数来启动心跳定时器并向所有服务器发送。当选时调用它；在 `heartbeatTimeout` 中，如果仍是领导者，也调用它。',
      '在 `electionTimeout` 中先调用 `resetElectionTimer()`，然后如果是领导者才返回。',
    ],
  },
  remember: {
    title: '记住投票',
    task: '崩溃会清除所有变量，服务器因此可能在同一任期投两次票。每当任期或投票改变，都要在发送任何消息之前调用 `persist()`。在 `start` 中读回 `disk.currentTerm`、`disk.votedFor` 和 `disk.log`。',
    hints: [
      '`persist()` 保存的是调用时的值，而且只扣住在它之后发送的消息。',
      '共有三处：发起选举、采用更新的任期、投票。',
    ],
  },
  copy: {
    title: '复制日志',
    task: '在 `ClientRequest` 中，领导者调用 `log.append(Entry(currentTerm, command))` 并保存，其他服务器调用 `redirect(sender, currentLeader)`。\n向每台服务器发送 `log.from(nextIndex[peer])`，并带上这些条目之前的索引及其 `log.termAt(…)`。\n跟随者追加不满足 `log.has(entry.index)` 的条目，保存，并在回复中写上索引 `prevLogIndex + len(entries)`。领导者的 `nextIndex` 从自己日志的末尾之后开始，每收到成功的回复就移到其 `index` 之后。',
    hints: [
      '心跳可以携带条目。令 `prev = nextIndex[peer] - 1`，发送 `AppendEntries(currentTerm, me, prev, log.termAt(prev), log.from(prev + 1), 0)`。',
      '当选时令 `nextIndex[peer] = log.lastIndex + 1`。收到成功的回复后令 `nextIndex[sender] = index + 1`。',
    ],
  },
  commit: {
    title: '提交并应答',
    task: '领导者用 `matchIndex` 记录每台服务器已确认的索引，每次当选都从 0 开始。它把 `commitIndex` 提高到 `highestOnMajority(matchIndex, disk.lastIndex)`，并作为 `AppendEntries` 的最后一个字段发送。\n跟随者提交到 `leaderCommit`，但不超过它回复的索引。两者随后都调用 `applyCommitted()`。追加命令后要立即调用 `rememberClient()`。',
    hints: [
      '领导者的部分写在 `AppendEntriesReply` 中回复成功之后。',
      '跟随者最多提交到 `min(leaderCommit, prevLogIndex + len(entries))`。用 `max` 保证 `commitIndex` 不会减小。',
    ],
  },
  repair: {
    title: '修复日志',
    task: '更换领导者之后，各份日志可能不同。如果跟随者在 `prevLogIndex` 处没有任期为 `prevLogTerm` 的条目，就必须拒绝请求。领导者随后回退一个条目，但不低于索引 1。\n新条目的任期与自己的不同时，先调用 `log.deleteFrom(index)`。相符的条目要保留，因为请求可能迟到。',
    hints: [
      '`log.termAt(index)` 在索引 0 处是 0，超出末尾是 `none`，所以一次比较就涵盖所有情况。',
      '即使拒绝，也要重置选举定时器。领导者令 `nextIndex[sender] = max(1, nextIndex[sender] - 1)`。',
    ],
  },
  restrict: {
    title: '谁可以当领导者？',
    task: '领导者会覆盖其他日志，所以它必须拥有每个已提交的条目。在 `RequestVote` 中，拒绝日志比自己旧的候选人。最后一个条目的任期越大，日志越新；任期相同时，较长的日志更新。',
    hints: [
      '把 `lastLogTerm` 和 `lastLogIndex` 与 `log.lastTerm` 和 `log.lastIndex` 比较。一样新就够了。',
      '元组正是按这个顺序比较的。如果 `(lastLogTerm, lastLogIndex) < (log.lastTerm, log.lastIndex)`，就拒绝。',
    ],
  },
  ownTerm: {
    title: '多数派还不够',
    task: '旧任期的条目即使已在多数派上，仍可能被替换，如论文的图 8。只有条目属于本任期时，领导者才可以靠统计副本来提交。更早的条目会随之一起提交。',
    hints: [
      '只需改变领导者的提交。跟随者仍然相信 `leaderCommit`。',
      '提交到 `n` 之前，检查 `log.termAt(n) == currentTerm`。',
    ],
  },
  late: {
    title: '迟到与重复',
    task: '网络可能把一条消息投递两次，或在几个任期之后才投递。每个投票者只计一次，并忽略所有旧任期的回复。这一步还会尝试其余的测试和大量随机运行，需要几秒钟。',
    hints: [
      '`isMajority` 会把重复项也算上，所以先检查 `sender in votes`。',
      '如果 `term < currentTerm`，两个处理回复的函数都必须返回。',
    ],
  },
};

export const messages: typeof english = {
  build: {
    steps,
    heading: (step, title) => `${step}、${title}`,
    stepList: (step, count) => `第 ${step} 步，共 ${count} 步`,
    passed: '已通过',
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
    handIn: '获取含有代码的链接',
    isAhead: '您的代码已经能通过这一步。',
    finished: '您实现了 Raft。',
    laterStep: (step, title) => `第 ${step} 步“${title}”会解决这里出现的问题。`,
    received: '这段代码来自链接。您自己的代码没有改变。',
    openOwn: '打开我自己的',
    adopt: '用这段代码继续',
    noStep: (step, count) => `“动手实现 Raft”没有“${step}”这一步，只有第 1 到 ${count} 步。`,
  },
};
