import { firstConflict, followerCommitIndex, followLeaderCommit } from './basic/append-entries.ts';
import { asCandidate, mayLead } from './basic/candidate.ts';
import { acknowledgedIndex, appendNoOp, commitCandidate, newEntry, nextIndexAfter, storedBy } from './basic/leader.ts';
import { quorumIndex } from './configuration.ts';
import { logBehindSnapshot } from './extensions/install-snapshot.ts';
import { configurationBefore, configurationOf } from './extensions/latest-configuration.ts';
import { appendConfiguration, sendLastHeartbeat } from './extensions/membership.ts';
import { hasCommittedInTerm, isApplied, isRoundAnswered } from './extensions/reads.ts';
import { sendSnapshot } from './extensions/snapshots.ts';
import type { Protocol } from './turn.ts';

/** Standard Raft, as described in the paper. */
export const RAFT: Protocol = {
  overrule: null,
  asksEveryRule: false,
  configurationOf,
  asCandidate,
  mayLead,
  majorityIndex: quorumIndex,
  firstConflict,
  followLeaderCommit,
  followerCommitIndex,
  logBehindSnapshot,
  configurationBefore,
  newEntry,
  appendFirstEntry: appendNoOp,
  appendConfiguration,
  sendLastHeartbeat,
  sendSnapshot,
  acknowledgedIndex,
  nextIndexAfter,
  commitCandidate,
  storedBy,
  hasCommittedInTerm,
  isRoundAnswered,
  isApplied,
};
