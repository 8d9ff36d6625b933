import { BROKEN_RULE_NAMES, getBrokenRule } from '#engine/broken-rules/broken-rules.ts';
import { canBeFlipped } from '#engine/broken-rules/forced-answer.ts';
import { createEngine } from '#engine/cluster/cluster.ts';
import type { ClusterAction, ClusterSpec } from '#engine/cluster/types.ts';
import {
  CUSTOM_RULE_NAMES,
  CUSTOM_RULES,
  type CustomRuleName,
  type RuleInputs,
} from '#engine/custom-rules/definitions.ts';
import type { ServerId } from '#raft/configuration.ts';
import type { Input } from '#raft/inputs-and-effects.ts';
import { type Decision, evaluate, type RuleId } from '#raft/rules.ts';
import type { Server } from '#raft/server.ts';
import type { Timeline } from './timeline.ts';

/** A rule that a server asked in a step, whatever the outcome. Many that say no leave no event in the trace. */
export interface StepDecision {
  readonly server: ServerId;
  readonly decision: Decision;
  /** What the server was handling. */
  readonly input: Input;
  /** The server at the moment of the decision, with the changes that the step has made so far. */
  readonly state: Server;
  /** The custom rule that can replace this one, and the values as that rule sees them. Null if there is none. */
  readonly custom: { readonly name: CustomRuleName; readonly inputs: RuleInputs } | null;
  readonly canBeFlipped: boolean;
}

/** Lists the decisions of a step in the order in which they were made, by replaying it. */
export function listDecisionsAt(timeline: Timeline, step: number): StepDecision[] {
  if (step === 0 || timeline.spec.recorded !== undefined) return [];
  const [{ spec, plan }, world] = timeline.getStateBeforeStep(step);
  const found: StepDecision[] = [];
  const run = createEngine({ ...spec, onDecision: recordDecisionsInto(found) }, plan).open(world, false);
  run.advance();
  return found;
}

/** Returns an observer that appends each decision to `found`. */
export function recordDecisionsInto(found: StepDecision[]): NonNullable<ClusterSpec['onDecision']> {
  return (decision, turn, index = 0) => {
    const name = CUSTOM_RULE_NAMES.find((ruleName) => CUSTOM_RULES[ruleName].decides === decision.rule);
    const inputs = name && CUSTOM_RULES[name].read(decision.values as never, turn, index);
    const custom = name === undefined || inputs === undefined ? null : { name, inputs };
    const { server: state, input } = turn;
    found.push({ server: state.id, decision, input, state, custom, canBeFlipped: canBeFlipped(decision) });
  };
}

/** Returns whether Raft's own rule gives the opposite outcome for the same values. */
export function isAgainstRaft({ rule, values, outcome }: Decision): boolean {
  return evaluate(rule, values) !== outcome;
}

/**
 * Whether a broken or custom rule decides in place of this one. The trace has Raft's values all the same, so it does not
 * show what was compared. With a secret rule, this holds for every rule that can be broken.
 */
export function isRuleReplaced({ broken, secret, rules }: ClusterSpec, { rule }: Pick<Decision, 'rule'>): boolean {
  const isBroken = (secret ? BROKEN_RULE_NAMES : broken).some((name) => getBrokenRule(name).decides?.[rule]);
  return isBroken || CUSTOM_RULE_NAMES.some((name) => rules?.[name] && CUSTOM_RULES[name].decides === rule);
}

/** The outcome with which a rule lets the handler go on as usual. */
const ROUTINE_OUTCOMES: { readonly [R in RuleId]?: boolean } = {
  newerTermRule: false,
  staleRequestRule: false,
  staleResponseRule: false,
  conflictRule: false,
  followerCommitRule: false,
  leaderOnlyRule: false,
  checkQuorumRule: false,
  completedWriteRule: true,
  pipelineWindowRule: true,
  snapshotSizeRule: false,
  snapshotNeededRule: false,
  snapshotChunkRule: true,
  removedLeaderRule: false,
  transferTimeoutRule: false,
  transferPauseRule: false,
  duplicateCommandRule: false,
  sessionExpiryRule: false,
};

export function isRoutineDecision(decision: Decision): boolean {
  return ROUTINE_OUTCOMES[decision.rule] === decision.outcome && !isAgainstRaft(decision);
}

/** Returns the action that gives a decision the opposite outcome, if it is applied just before the decision's step. */
export function toFlippingAction({ server, decision }: StepDecision, isLasting: boolean): ClusterAction {
  const order = { type: 'Decide', rule: decision.rule, answer: !decision.outcome } as const;
  return { do: 'tell', address: server, order: isLasting ? { ...order, isLasting } : order };
}
