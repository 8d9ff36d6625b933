import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';

/** Rules as students would write them, model-made and labelled before any of them was searched. */
export type StudentRule = readonly [label: 'unsafe' | 'tooStrict' | 'correct', name: CustomRuleName, source: string];

const FREE = '(votedFor == none || votedFor == candidateId)';
const FRESH = '(lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex >= myLastLogIndex)';

export const STUDENT_RULES: readonly StudentRule[] = [
  ['unsafe', 'vote', FREE],
  ['unsafe', 'vote', FRESH],
  ['unsafe', 'vote', `${FREE} && lastLogIndex >= myLastLogIndex`],
  ['unsafe', 'vote', `${FREE} && lastLogTerm >= myLastLogTerm`],
  ['unsafe', 'vote', `${FREE} && (lastLogTerm > myLastLogTerm || lastLogIndex >= myLastLogIndex)`],
  ['tooStrict', 'vote', `${FREE} && lastLogIndex > myLastLogIndex && lastLogTerm >= myLastLogTerm`],
  ['tooStrict', 'vote', `${FREE} && lastLogTerm == myLastLogTerm && lastLogIndex == myLastLogIndex`],
  ['tooStrict', 'vote', `${FREE} && lastLogTerm >= myLastLogTerm && lastLogIndex >= myLastLogIndex`],
  ['correct', 'vote', `votedFor == none && ${FRESH}`],
  [
    'correct',
    'vote',
    `${FREE} && !(myLastLogTerm > lastLogTerm || myLastLogTerm == lastLogTerm && myLastLogIndex > lastLogIndex)`,
  ],
  ['correct', 'vote', `${FREE} && lastLogTerm * 1000000 + lastLogIndex >= myLastLogTerm * 1000000 + myLastLogIndex`],

  ['unsafe', 'win', 'votes >= servers / 2'],
  ['unsafe', 'win', 'votes >= 2'],
  ['unsafe', 'win', '2 * votes >= servers'],
  ['tooStrict', 'win', 'votes == servers'],
  ['tooStrict', 'win', 'votes > servers / 2 + 1'],
  ['correct', 'win', 'votes >= servers / 2 + 1'],
  ['correct', 'win', 'votes > servers - votes'],

  ['unsafe', 'stepDown', 'term >= currentTerm'],
  ['unsafe', 'stepDown', 'term != currentTerm'],
  ['unsafe', 'stepDown', 'term > currentTerm && role != "leader"'],
  ['tooStrict', 'stepDown', 'term == currentTerm + 1'],
  ['correct', 'stepDown', '!(term <= currentTerm)'],

  ['unsafe', 'accept', 'true'],
  ['unsafe', 'accept', 'prevLogIndex <= myLastLogIndex'],
  ['tooStrict', 'accept', 'prevLogIndex == myLastLogIndex && prevLogTerm == myLastLogTerm'],
  ['correct', 'accept', 'prevLogIndex == 0 || prevLogIndex <= myLastLogIndex && myPrevLogTerm == prevLogTerm'],

  ['unsafe', 'truncate', 'true'],
  ['unsafe', 'truncate', 'false'],
  ['unsafe', 'truncate', 'myTerm < newTerm'],
  ['correct', 'truncate', 'myTerm != newTerm && index > commitIndex'],

  ['unsafe', 'commit', 'copies > servers / 2'],
  ['unsafe', 'commit', 'copies >= 2 && entryTerm == currentTerm'],
  ['tooStrict', 'commit', 'copies == servers'],
  ['tooStrict', 'commit', 'copies > servers / 2 && entryTerm == currentTerm && index == commitIndex + 1'],
  ['correct', 'commit', 'copies == servers || 2 * copies > servers && entryTerm == currentTerm'],

  ['unsafe', 'followerCommit', 'leaderCommit'],
  ['unsafe', 'followerCommit', 'min(leaderCommit, myLastLogIndex)'],
  ['unsafe', 'followerCommit', 'lastNewIndex'],
  ['correct', 'followerCommit', 'max(commitIndex, min(lastNewIndex, leaderCommit))'],
];

/**
 * Wrong conditions from public implementations and their bug reports, restated in the rule language by a model. Those
 * without a source are from course projects on GitHub. None is among the rules above.
 */
export const PUBLIC_RULES: readonly StudentRule[] = [
  // markwylde/liferaft, before and after pull request 6.
  ['unsafe', 'vote', `${FREE} && !(myLastLogIndex > lastLogIndex && myLastLogTerm > lastLogTerm)`],
  ['unsafe', 'vote', `${FREE} && !(myLastLogIndex > lastLogIndex && myLastLogTerm >= lastLogTerm)`],
  [
    'tooStrict',
    'vote',
    `${FREE} && (lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex > myLastLogIndex)`,
  ],
  [
    'tooStrict',
    'vote',
    `${FREE} && (lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogIndex && lastLogIndex > myLastLogIndex)`,
  ],
  [
    'unsafe',
    'vote',
    `${FREE} || lastLogTerm > myLastLogTerm || lastLogTerm == myLastLogTerm && lastLogIndex > myLastLogIndex`,
  ],
  ['unsafe', 'vote', 'votedFor == none || votedFor == candidateId && lastLogIndex >= myLastLogIndex'],
  [
    'unsafe',
    'vote',
    `${FREE} && (lastLogIndex > myLastLogIndex || lastLogIndex == myLastLogIndex && lastLogTerm >= myLastLogTerm)`,
  ],
  // ktoso/akka-raft, issue 56: a candidate that steps down forgets its vote. Nothing is found, and this much of the bug
  // may be harmless, because the forgotten vote was for a server that can no longer win.
  ['unsafe', 'stepDown', 'term > currentTerm || term == currentTerm && isRequest && role == "candidate"'],
  // ktoso/akka-raft, issue 59.
  [
    'tooStrict',
    'accept',
    'prevLogIndex == 0 && prevLogTerm == 0 || prevLogIndex == myLastLogIndex && prevLogTerm == myLastLogTerm',
  ],
  ['unsafe', 'accept', '!(prevLogIndex <= myLastLogIndex && prevLogTerm != myPrevLogTerm)'],
  ['unsafe', 'accept', 'prevLogIndex <= myLastLogIndex && (prevLogIndex <= 1 || myPrevLogTerm == prevLogTerm)'],
  // ben-ng/gaggle, issue 15: three of three and four of five.
  ['tooStrict', 'commit', 'copies > servers / 2 + 1 && entryTerm == currentTerm'],
  ['unsafe', 'commit', 'copies >= servers / 2 && entryTerm == currentTerm'],
  ['unsafe', 'followerCommit', 'max(leaderCommit, myLastLogIndex)'],
  ['unsafe', 'followerCommit', 'max(leaderCommit, commitIndex)'],
];
