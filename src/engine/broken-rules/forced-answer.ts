import { commitTo } from '../../raft/basic/all-servers.ts';
import { commitValues } from '../../raft/basic/leader.ts';
import { configurationCommitted } from '../../raft/extensions/membership.ts';
import type { Input } from '../../raft/inputs-and-effects.ts';
import { decide } from '../../raft/rules.ts';
import { needsPersist } from '../../raft/step.ts';
import { note, Turn } from '../../raft/turn.ts';
import type { BrokenRule } from './broken-rule.ts';

/** What a decision names as `brokenBy` if the action `decide` has changed its outcome. */
export const BROKEN_BY_FORCED_ANSWER = 'told';

/**
 * A server says yes or no to one message, whatever the rule says: to a vote request, to entries, or to committing what a
 * follower acknowledges. Everything else in the step is Raft, so a message of an older term is refused all the same.
 */
export function forceAnswer(answer: boolean): Omit<BrokenRule, 'breaks'> {
  return {
    decides: {
      voteRule: () => answer,
      logMatchingCheck: () => answer,
      // Earlier entries that a majority stores are not what the answer is about.
      commitRule: ({ index }, { input }, commits) =>
        index >= (acknowledgedIndex(input) ?? Infinity) ? answer : commits,
    },
    ...(answer && { around: forceCommit }),
  };
}

function acknowledgedIndex(input: Input): number | null {
  if (input.type !== 'MessageReceived' || input.message.type !== 'AppendEntriesResponse') return null;
  return input.message.success ? input.message.matchIndex : null;
}

/** Without a majority a leader does not even ask the commit rule, so there is no decision to overrule. */
const forceCommit: NonNullable<BrokenRule['around']> = (step, protocol) => (server, input, config) => {
  const outcome = step(server, input, config);
  const { server: leader } = outcome;
  const index = acknowledgedIndex(input) ?? 0;
  if (leader.role !== 'leader' || input.type !== 'MessageReceived' || index <= leader.commitIndex) return outcome;
  // The leader has not taken the acknowledgement, because it is of an older term.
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
