import type { ClauseBoxId, ClauseId } from '../../model/paths/clauses.ts';
import type { summary as english } from '../en/summary.ts';

const boxes: { readonly [B in ClauseBoxId]: string } = {
  state: '状态',
  vote: 'RequestVote',
  append: 'AppendEntries',
  all: '所有服务器',
  followers: '跟随者 (follower)',
  candidates: '候选人 (candidate)',
  leaders: '领导者 (leader)',
  disruption: '不顺利时的选举',
  snapshots: 'InstallSnapshot',
  membership: '成员变更',
  clients: '客户端',
  reads: '不经日志的读',
  transfer: '移交领导权',
  pipeline: '流水线',
};

const clauses: { readonly [C in ClauseId]: string } = {
  currentTerm: 'currentTerm：服务器见过的最新任期。',
  votedFor: 'votedFor：本任期内它把票投给了哪个候选人。',
  log: 'log[]：它的条目，每个条目包含一条命令和写入该条目的领导者的任期。',
  commitIndex: 'commitIndex：它知道已提交的最后一个条目。',
  lastApplied: 'lastApplied：它的状态机已应用的最后一个条目。',
  nextIndex: 'nextIndex[]：对每个跟随者，领导者接下来发送哪个条目。',
  matchIndex: 'matchIndex[]：对每个跟随者，已知两份日志一致的最后一个条目。',

  voteAsk: '请求包含候选人的任期，以及它最后一个条目的索引和任期。',
  voteOld: '服务器拒绝旧任期的请求。',
  voteGrant: '如果它在本任期没有投票给别人，并且候选人的日志至少和它自己的一样新，它就投票。',
  voteAnswer: '任期和投票写入磁盘之后，它才应答。',

  appendSend: '请求包含领导者的任期和 commitIndex、新条目，以及新条目之前那个条目的索引和任期。',
  appendOld: '服务器拒绝旧任期的请求。',
  appendCheck: '如果它的日志中没有新条目之前的那个条目，它就拒绝请求。',
  appendConflict: '如果新条目的位置上是另一个任期的条目，它就移除那个条目和之后的所有条目。',
  appendNew: '它追加自己还没有的条目。',
  appendCommit: '它把 commitIndex 提高到领导者的值，但不超过本次请求的最后一个条目。',
  appendAnswer: '它在应答中给出自己的任期，并说明是否接受了请求。',

  allApply: '如果 commitIndex 大于 lastApplied，服务器就应用下一个条目。',
  allTerm: '服务器在消息中看到更新的任期时，就采用这个任期，并成为跟随者。',
  allStale: '如果应答属于旧任期，或属于它已不再担任的角色，它就忽略应答。',
  allDisk: '依赖某次写入的消息，要等写入到达磁盘之后才发送。',

  followLeader: '在自己的任期内，谁给跟随者发送 AppendEntries，跟随者就把谁当作领导者。',
  followTimeout: '如果在一个选举超时内，它既没有收到领导者的消息，也没有投票，它就发起选举。超时每次随机选取。',

  candidateStand: '服务器发起选举时，提高自己的任期，投票给自己，并请求其他所有服务器投票。',
  candidateWin: '得到多数派的投票后，它成为领导者。',
  candidateLeader: '如果它收到本任期领导者的消息，它就成为跟随者。',
  candidateAgain: '如果定时器到期时还没有服务器当选，它就再次发起选举。',

  leaderStart: '新领导者把每个 nextIndex 设为自己最后的索引加 1，把每个 matchIndex 设为 0，并立即发送心跳。',
  leaderIdle: '每个心跳间隔，它向所有服务器发送一次心跳。',
  leaderCommand: '它把客户端的命令追加到日志，并在命令被应用后应答。',
  leaderElse: '其他服务器都拒绝命令，并说明领导者是谁。',
  leaderSend: '领导者向每个跟随者发送从 nextIndex 开始的条目，直到跟随者拥有它们。',
  leaderSuccess: '跟随者存好条目后，领导者提高它的 nextIndex 和 matchIndex。',
  leaderBack: '跟随者拒绝条目时，领导者减小它的 nextIndex，然后重试。',
  leaderCommit: '当多数派存有领导者本任期的一个条目时，领导者提交它，并一起提交之前的所有条目。',

  preVoteAsk: 'PreVote：服务器发起选举之前，先询问谁愿意投票给它。它的任期不变。',
  preVoteGrant: '如果服务器可以投票给这样的日志，并且在一个选举超时内没有收到领导者的消息，它就表示愿意。',
  preVoteWin: '如果多数派愿意，选举就开始。',
  quorumLost: 'CheckQuorum：如果在一个选举超时内没有多数派应答，领导者就退位。',
  emptied: '丢失了磁盘的服务器，在追上领导者之前不投票。',
  sticky: 'Stickiness：刚收到领导者消息的服务器忽略投票请求及其任期。',

  snapshotTake: '日志增长到限度时，服务器为已应用的内容制作快照。',
  snapshotSave: '它保存快照以及最后一个条目的索引、任期和配置，然后移除到那里为止的日志。',
  snapshotSend: '如果跟随者需要已移除的条目，领导者就把快照发给它。',
  snapshotOld: '如果快照没有超出服务器已知提交的内容，服务器就忽略它。',
  snapshotChunk: '它把快照的每一部分写在前一部分之后。',
  snapshotInstall:
    '所有部分到齐后，状态机采用快照。如果日志中有快照的最后一个条目，服务器就保留其后的条目，否则移除整份日志。',

  memberOrder:
    '上一次变更和领导者本任期的一个条目都已提交后，领导者才开始变更。没有联合共识时，一次变更只增加或移除一个投票者。',
  memberCatchUp: '服务器成为投票者之前，领导者先让它的日志追上。',
  memberUse: '服务器使用自己日志中最新的配置，不论它是否已提交。',
  memberJoint: '在联合共识期间，每个决定都需要旧投票者的多数派和新投票者的多数派。',
  memberLeave: '被移除的领导者在移除已提交后退位。',

  sessionOpen: '只有客户端的会话开启时，服务器才应用命令。',
  sessionOnce: '如果命令以前已应用过，客户端得到保存的应答。',
  sessionExpire: '会话何时结束只取决于日志，所以所有服务器对此一致。',
  clientRetry: '没有得到应答的客户端会询问另一台服务器。它的第一次请求仍可能生效。',

  readRound: 'ReadIndex：领导者在本任期提交过条目之后，记下自己的 commitIndex，并等待多数派应答它之后发送的一个请求。',
  readIndex: '跟随者向它的领导者询问这样的索引。',
  readLease: '租约：只要 Stickiness 还能阻止别的服务器当选，领导者就不经询问直接应答。这依赖于时钟。',
  readServe: '服务器应用了那个索引以及客户端见过的一切之后，才应答。',

  transferOrder: '移交领导权的领导者先把缺少的条目都发给目标，然后让它发起选举。',
  transferStand: '目标立即发起选举，除非指令属于旧任期，或它无权投票。',
  transferWait: '在此期间，领导者不接受命令。一个选举超时之后，它放弃移交。',

  pipelineWindow: '领导者知道跟随者的日志在哪里结束之后，不等应答就继续发送条目。',
  pipelineBack: '被拒绝之后，它退回到最后一个已确认的条目，并重新等待每个应答。',
};

const summary: typeof english = { boxes, clauses };

export const messages = { summary };
