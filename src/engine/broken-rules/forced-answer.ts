import { commitTo } from '#raft/basic/all-servers.ts';
import { commitValues } from '#raft/basic/leader.ts';
import { configurationCommitted } from '#raft/extensions/membership.ts';
import type { Input } from '#raft/inputs-and-effects.ts';
import { entriesOf, Log } from '#raft/log.ts';
import { type Decision, decide, type RuleId } from '#raft/rules.ts';
import { needsPersist } from '#raft/step.ts';
import { note, type Protocol, startLeading, Turn } from '#raft/turn.ts';
import type { IgnoredReason } from '../simulation/ignored-reasons.ts';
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
  /** The order is never used up. Like a bug in the server's code, it survives restarts. */
  readonly isLasting?: true;
}

/** Returns the hooks that force one rule's outcome throughout a step. `onFlip` is called if that changes a decision. */
export function forceDecision({ rule, answer }: DecideOrder, onFlip?: () => void): Omit<BrokenRule, 'breaks'> {
  const decideAsForced = (values: Decision['values'], _: Turn, outcome: boolean): boolean => {
    if (outcome === answer || !canBeFlipped({ rule, values, outcome } as Decision)) return outcome;
    onFlip?.();
    return answer;
  };
  return {
    decides: { [rule]: decideAsForced },
    replaces: (raft) => ({
      asksEveryRule: true,
      ...(answer && getHooksForYes(rule, raft)),
      ...(rule === 'retainedEntriesRule' && {
        logBehindSnapshot: (log, lastIndex, lastTerm) =>
          Log.after(lastIndex, lastTerm, answer ? entriesOf(log.range(lastIndex + 1, log.lastIndex)) : []),
      }),
    }),
  };
}

/** The rules that only describe what a server does, each with the reason why it cannot be told to do otherwise. */
const UNFORCEABLE_RULES: { readonly [R in RuleId]?: IgnoredReason } = {
  leaderOnlyRule: 'needsLeaderState',
  matchIndexRule: 'needsMatchIndex',
  snapshotNeededRule: 'entriesDiscarded',
  readIndexRule: 'readWaits',
  followerReadRule: 'readWaits',
  monotonicReadRule: 'readWaits',
  sessionRule: 'decidedByStateMachine',
  sessionExpiryRule: 'decidedByStateMachine',
};

/** The rules that a server asks only where they say yes. */
const ASKED_ONLY_IF_YES: readonly RuleId[] = [
  'electionTimeoutRule',
  'currentLeaderRule',
  'transferPauseRule',
  'duplicateCommandRule',
];

/** Returns why the order could never change what a server does, or null if it can. */
export function findDecideRefusal({ rule, answer }: Omit<DecideOrder, 'type'>): IgnoredReason | null {
  if (answer && ASKED_ONLY_IF_YES.includes(rule)) return 'askedOnlyIfYes';
  return UNFORCEABLE_RULES[rule] ?? null;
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
export function canBeFlipped({ rule, values, outcome }: Decision): boolean {
  if (findDecideRefusal({ rule, answer: !outcome }) !== null) return false;

  switch (rule) {
    case 'retainedEntriesRule':
      // A log that ends before the snapshot has no entries to retain.
      return values.termAtLastIndex !== null;
    case 'staleResponseRule':
      return !outcome || values.roleExpected;
    case 'transferTargetRule':
      return outcome || (values.isLeader && values.enabled);
    default:
      return true;
  }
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

  const turn = new Turn(server, input, config, protocol);
  startLeading(turn, leader);
  const compared = decide('commitRule', commitValues(leader, index, protocol.storedBy));
  const decision = compared.outcome ? compared : { ...compared, outcome: true, brokenBy: BROKEN_BY_FORCED_ANSWER };
  note(turn, () => ({ type: 'CommitDecided', from: leader.commitIndex, to: index, decision }));
  commitTo(turn, index);
  configurationCommitted(turn);

  const effects = [...outcome.effects, ...turn.effects];
  const commitNeedsWrite = needsPersist(server, turn.server) && !needsPersist(server, leader);
  if (commitNeedsWrite) effects.unshift({ type: 'Persist' });
  return { server: turn.server, effects };
};
