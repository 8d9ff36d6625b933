import { commitTo } from '../../raft/basic/all-servers.ts';
import { commitValues } from '../../raft/basic/leader.ts';
import { configurationCommitted } from '../../raft/extensions/membership.ts';
import type { Input } from '../../raft/inputs-and-effects.ts';
import { type Decision, decide, type RuleId } from '../../raft/rules.ts';
import { needsPersist } from '../../raft/step.ts';
import { note, type Protocol, Turn } from '../../raft/turn.ts';
import type { BrokenRule } from './broken-rule.ts';

/** The `brokenBy` value of a decision whose outcome was forced by the `decide` action. */
export const BROKEN_BY_FORCED_ANSWER = 'told';

/**
 * Returns a broken rule that forces a yes or no for one message: granting a vote, accepting entries, or committing what
 * a follower acknowledges. The rest of the step is normal Raft, so a message from an older term is still refused.
 */
export function forceAnswer(answer: boolean): Omit<BrokenRule, 'breaks'> {
  return {
    decides: {
      voteRule: () => answer,
      logMatchingCheck: () => answer,
      // Force the answer only from the acknowledged index on. For earlier entries, Raft's own decision stands.
      commitRule: ({ index }, { input }, commits) =>
        index >= (acknowledgedIndex(input) ?? Infinity) ? answer : commits,
    },
    ...(answer && { around: forceCommit }),
  };
}

/** Makes a server answer a rule in this way, at the next event at which the rule would give the opposite answer. */
export interface DecideOrder {
  readonly type: 'Decide';
  readonly rule: RuleId;
  readonly answer: boolean;
}

/** Returns the hooks that force one rule's outcome throughout a step. `onFlip` is called if that changes a decision. */
export function forceDecision({ rule, answer }: DecideOrder, onFlip?: () => void): Omit<BrokenRule, 'breaks'> {
  const decideAsTold = (values: Decision['values'], _: Turn, outcome: boolean): boolean => {
    if (outcome === answer || !canBeFlipped({ rule, values, outcome })) return outcome;
    onFlip?.();
    return answer;
  };
  return {
    decides: { [rule]: decideAsTold },
    replaces: (raft) => ({ asksEveryRule: true, ...(answer && getHooksForYes(rule, raft)) }),
  };
}

/** Where Raft says no, it also has no index to commit up to, so a forced yes takes the furthest one in sight. */
function getHooksForYes(rule: RuleId, raft: Protocol): Partial<Protocol> {
  if (rule === 'followerCommitRule')
    return {
      followerCommitIndex: (v, turn) => {
        const index = raft.followerCommitIndex(v, turn);
        return index > v.commitIndex ? index : Math.max(v.leaderCommit, v.lastNewIndex);
      },
    };
  if (rule !== 'commitRule') return {};
  return {
    commitCandidate: (turn, leader, configuration) => {
      const index = raft.commitCandidate(turn, leader, configuration);
      return index > leader.commitIndex ? index : (acknowledgedIndex(turn.input) ?? leader.durableIndex);
    },
  };
}

/** A server cannot do a leader's work in another role, or use a feature that is off: it lacks the state for that. */
export function canBeFlipped({ values, outcome }: Decision): boolean {
  const lacksRole = values['isLeader'] === false && 'enabled' in values;
  return outcome ? values['roleExpected'] !== false : !lacksRole && values['enabled'] !== false;
}

function acknowledgedIndex(input: Input): number | null {
  if (input.type !== 'MessageReceived' || input.message.type !== 'AppendEntriesResponse') return null;
  return input.message.success ? input.message.matchIndex : null;
}

/**
 * Commits the acknowledged index directly. Without a majority the leader never evaluates the commit rule, so there is
 * no decision to override.
 */
const forceCommit: NonNullable<BrokenRule['around']> = (step, protocol) => (server, input, config) => {
  const outcome = step(server, input, config);
  const { server: leader } = outcome;
  const index = acknowledgedIndex(input) ?? 0;
  if (leader.role !== 'leader' || input.type !== 'MessageReceived' || index <= leader.commitIndex) return outcome;
  // The leader ignored the acknowledgement because it is from an older term.
  if ((leader.matchIndex[input.from] ?? 0) < index) return outcome;
  const turn = new Turn(server, input, config, protocol, leader);
  const compared = decide('commitRule', commitValues(leader, index, protocol.storedBy));
  const decision = compared.outcome ? compared : { ...compared, outcome: true, brokenBy: BROKEN_BY_FORCED_ANSWER };
  note(turn, () => ({ type: 'CommitDecided', from: leader.commitIndex, to: index, decision }));
  commitTo(turn, index);
  configurationCommitted(turn);
  const writes = needsPersist(server, turn.server) && !needsPersist(server, leader);
  return {
    server: turn.server,
    effects: [...(writes ? [{ type: 'Persist' } as const] : []), ...outcome.effects, ...turn.effects],
  };
};
