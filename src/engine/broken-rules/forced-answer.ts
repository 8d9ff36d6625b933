import { commitTo } from '../../raft/basic/all-servers.ts';
import { commitValues } from '../../raft/basic/leader.ts';
import { configurationCommitted } from '../../raft/extensions/membership.ts';
import type { Input } from '../../raft/inputs-and-effects.ts';
import { decide } from '../../raft/rules.ts';
import { needsPersist } from '../../raft/step.ts';
import { note, Turn } from '../../raft/turn.ts';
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
