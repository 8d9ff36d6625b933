import { CUSTOM_RULES, type CustomRuleName, type RuleInputs } from '#engine/custom-rules/definitions.ts';
import { parseRule } from '#scenario/conditions/rule.ts';

/** Terms and indexes are compared from 0 up to this, and clusters of up to `MAX_COMPARED_SERVERS`. */
export const MAX_COMPARED_NUMBER = 6;
export const MAX_COMPARED_SERVERS = 9;

/** Values for which a rule answers differently from Raft's. */
export interface RuleDifference {
  readonly rule: CustomRuleName;
  readonly inputs: RuleInputs;
  readonly answer: RuleInputs[string];
  readonly raft: RuleInputs[string];
}

function* range(first: number, last = MAX_COMPARED_NUMBER): Generator<number> {
  for (let value = first; value <= last; value++) yield value;
}

/** The usual sizes come first, because a difference among one or two servers shows little about a rule. */
const CLUSTER_SIZES = [3, 5, 4, ...range(6, MAX_COMPARED_SERVERS), 2, 1];

/** The last index and term of every possible log. Only the empty log has a 0. */
const LOG_ENDS = [
  [0, 0],
  ...[...range(1)].flatMap((index) => [...range(1)].map((term) => [index, term] as const)),
] as const;

/** The values that a server can be asked about in Raft, plainest first. A difference anywhere else has no effect. */
const POSSIBLE_INPUTS: { readonly [N in CustomRuleName]: () => Generator<RuleInputs> } = {
  *stepDown() {
    for (const term of range(1))
      for (const currentTerm of range(0))
        for (const role of currentTerm === 0 ? ['follower'] : ['follower', 'candidate', 'leader'])
          for (const isRequest of [true, false]) yield { term, isRequest, currentTerm, role };
  },
  *vote() {
    for (const [lastLogIndex, lastLogTerm] of LOG_ENDS)
      for (const [myLastLogIndex, myLastLogTerm] of LOG_ENDS)
        for (const votedFor of [null, 'S1', 'S2'])
          yield { candidateId: 'S1', lastLogIndex, lastLogTerm, votedFor, myLastLogIndex, myLastLogTerm };
  },
  *win() {
    for (const servers of CLUSTER_SIZES) for (const votes of range(0, servers)) yield { votes, servers };
  },
  *accept() {
    for (const [prevLogIndex, prevLogTerm] of LOG_ENDS)
      for (const [myLastLogIndex, myLastLogTerm] of LOG_ENDS)
        for (const myPrevLogTerm of listTermsAt(prevLogIndex, myLastLogIndex, myLastLogTerm))
          yield { prevLogIndex, prevLogTerm, myPrevLogTerm, myLastLogIndex, myLastLogTerm };
  },
  *truncate() {
    // A committed entry never conflicts with the leader's.
    for (const [index, myTerm] of LOG_ENDS.slice(1))
      for (const newTerm of range(1))
        for (const commitIndex of range(0, myTerm === newTerm ? MAX_COMPARED_NUMBER : index - 1))
          yield { index, newTerm, myTerm, commitIndex };
  },
  *commit() {
    for (const { votes: copies = 0, servers = 0 } of POSSIBLE_INPUTS.win())
      for (const [index, entryTerm] of LOG_ENDS.slice(1))
        for (const currentTerm of range(entryTerm))
          for (const commitIndex of range(0, index - 1))
            yield { index, entryTerm, copies, servers, currentTerm, commitIndex };
  },
  *followerCommit() {
    for (const myLastLogIndex of range(0))
      for (const lastNewIndex of range(0, myLastLogIndex))
        for (const commitIndex of range(0, myLastLogIndex))
          for (const leaderCommit of range(0)) yield { leaderCommit, lastNewIndex, commitIndex, myLastLogIndex };
  },
};

function listTermsAt(index: number, lastIndex: number, lastTerm: number): readonly (number | null)[] {
  if (index === 0) return [0];
  if (index > lastIndex) return [null];
  return index === lastIndex ? [lastTerm] : [...range(1, lastTerm)];
}

/** Returns the first values within the bounds for which a valid rule acts differently from Raft's, or null. */
export function findRuleDifference(rule: CustomRuleName, source: string): RuleDifference | null {
  const own = parseRule(rule, source);
  const theirs = parseRule(rule, CUSTOM_RULES[rule].raft);
  if (!own.ok || !theirs.ok) throw new Error(`the rule "${rule}" must have been validated`);
  for (const inputs of POSSIBLE_INPUTS[rule]()) {
    const answer = toEffect(rule, own.value.evaluate(inputs), inputs);
    const raft = toEffect(rule, theirs.value.evaluate(inputs), inputs);
    if (answer !== raft) return { rule, inputs, answer, raft };
  }
  return null;
}

/** Returns what the engine makes of an answer: yes or no, or the new commitIndex, which never decreases. */
function toEffect(rule: CustomRuleName, answer: RuleInputs[string], { commitIndex }: RuleInputs): boolean | number {
  if (CUSTOM_RULES[rule].result === 'flag') return answer === true;
  return Math.max(Number(commitIndex), typeof answer === 'number' ? Math.floor(answer) : 0);
}
