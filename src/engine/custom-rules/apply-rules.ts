import { clamp } from '#base/clamp.ts';
import type { Mutable } from '#base/mutable.ts';
import { commitValues } from '#raft/basic/leader.ts';
import { votersOf } from '#raft/configuration.ts';
import { RAFT } from '#raft/protocol.ts';
import { type CommitValues, type FollowerCommitValues, requestIsOfCurrentTerm } from '#raft/rules/basic.ts';
import type { Decision } from '#raft/rules.ts';
import type { Protocol, Turn } from '#raft/turn.ts';
import type { BrokenRule } from '../broken-rules/broken-rule.ts';
import { BROKEN_BY_CUSTOM_RULE, CUSTOM_RULES, type CustomRules } from './definitions.ts';

type Hooks = Omit<BrokenRule, 'breaks'>;
type CustomRule = NonNullable<CustomRules['vote']>;

/** Expresses custom rules through the hooks that broken rules use, so that src/raft knows nothing about either. */
export function toProtocolHooks({ stepDown, vote, win, accept, truncate, commit, followerCommit }: CustomRules): Hooks {
  const decides: Mutable<NonNullable<Hooks['decides']>> = {};
  if (stepDown) decides.newerTermRule = (v, turn) => stepDown(CUSTOM_RULES.stepDown.read(v, turn)) === true;
  if (vote) decides.voteRule = (v) => requestIsOfCurrentTerm(v) && vote(CUSTOM_RULES.vote.read(v)) === true;
  if (win) {
    decides.electionRule = ({ votes, voters, oldVotes = votes, oldVoters = voters }) =>
      win({ votes, servers: voters }) === true && win({ votes: oldVotes, servers: oldVoters }) === true;
  }
  if (accept) decides.logMatchingCheck = (v, turn) => accept(CUSTOM_RULES.accept.read(v, turn)) === true;
  if (truncate) {
    decides.conflictRule = (v, turn, _, index = 0) => truncate(CUSTOM_RULES.truncate.read(v, turn, index)) === true;
  }
  if (commit) decides.commitRule = (v) => commits(commit, v);
  if (followerCommit) {
    decides.followerCommitRule = (v, turn) => decideFollowerCommit(followerCommit, v, turn);
  }

  const replaces = (raft: Protocol): Partial<Protocol> => {
    const replaced: Mutable<Partial<Protocol>> = { asksEveryRule: true };
    if (commit) replaced.commitCandidate = findCommitCandidate(commit, raft);

    // A broken rule may replace the code that asks these two rules, so Raft's own is put back.
    if (truncate) replaced.firstConflict = RAFT.firstConflict;
    if (followerCommit) {
      replaced.followLeaderCommit = RAFT.followLeaderCommit;
      replaced.followerCommitIndex = (v, turn) => getFollowerCommitIndex(followerCommit, v, turn);
    }
    return replaced;
  };

  return { decides, replaces };
}

function decideFollowerCommit(
  rule: CustomRule,
  values: FollowerCommitValues,
  turn: Turn,
): Decision<'followerCommitRule'> {
  const index = getFollowerCommitIndex(rule, values, turn);
  const indexByRaft = clamp(values.leaderCommit, values.commitIndex, values.lastNewIndex);
  const decision = { rule: 'followerCommitRule', values: { ...values }, outcome: index > values.commitIndex } as const;
  return index === indexByRaft ? decision : { ...decision, brokenBy: BROKEN_BY_CUSTOM_RULE };
}

function commits(rule: CustomRule, values: CommitValues): boolean {
  const inputs = CUSTOM_RULES.commit.read(values);
  const { oldStored, oldVoters } = values;
  if (rule(inputs) !== true) return false;
  return oldVoters === undefined || rule({ ...inputs, copies: oldStored ?? 0, servers: oldVoters }) === true;
}

/** Asking about every uncommitted entry would take quadratic time with a rule that never commits. */
const MAX_CONSECUTIVE_CANDIDATES = 16;

/**
 * Returns the highest index that the rule commits, among those at which a voter's log ends and the first uncommitted
 * ones. If there is none, returns Raft's index, so that the refusal is recorded there.
 */
function findCommitCandidate(rule: CustomRule, raft: Protocol): Protocol['commitCandidate'] {
  return (turn, leader, configuration) => {
    const { storedBy } = turn.protocol;
    const { commitIndex, log } = leader;
    const next = Math.min(log.lastIndex, commitIndex + MAX_CONSECUTIVE_CANDIDATES);
    const candidates = votersOf(configuration).map((id) => Math.min(log.lastIndex, storedBy(leader, id)));
    for (let index = commitIndex + 1; index <= next; index++) candidates.push(index);
    let best = commitIndex;
    for (const index of candidates)
      if (index > best && commits(rule, commitValues(leader, index, storedBy, configuration))) best = index;
    return best > commitIndex ? best : raft.commitCandidate(turn, leader, configuration);
  };
}

/** An index beyond the log is already a violation, so the result is capped just past it to keep indexes small. */
function getFollowerCommitIndex(rule: CustomRule, values: FollowerCommitValues, turn: Turn): number {
  const result = rule(CUSTOM_RULES.followerCommit.read(values, turn));
  const limit = Math.max(values.leaderCommit, turn.server.log.lastIndex + 1);
  return Math.max(values.commitIndex, typeof result === 'number' ? Math.min(Math.floor(result), limit) : 0);
}
