import type { BrokenRule } from '../broken-rules/broken-rule.ts';
import { type DecideOrder, forceAnswer, forceDecision } from '../broken-rules/forced-answer.ts';
import { stepServer } from './member.ts';
import {
  type ClusterHost,
  type ClusterInput,
  isDecideOrder,
  type ServerContext,
  type ServerMember,
  type ServerOutcome,
} from './types.ts';

/** The step of a trial is thrown away, so nobody may explain or observe it. */
type ContextFactory = (forcing: readonly Omit<BrokenRule, 'breaks'>[], isTrial: boolean) => ServerContext;

/** For each list of pending orders, the ones that can take effect. A repeated action piles up thousands that cannot. */
const effectiveOrders = new WeakMap<readonly DecideOrder[], readonly DecideOrder[]>();

/** An order changes nothing if the previous one for its rule has already forced the same answer. */
function withoutRepetitions(orders: readonly DecideOrder[]): DecideOrder[] {
  const answers = new Map<DecideOrder['rule'], boolean>();
  return orders.filter(({ rule, answer }) => {
    const isNew = answers.get(rule) !== answer;
    answers.set(rule, answer);
    return isNew;
  });
}

/** Handles an input at a server whose answer to it is forced, or that has forced decisions pending. */
export function stepForcedServer(
  { forced = [], ...member }: ServerMember,
  input: ClusterInput,
  createContext: ContextFactory,
): ServerOutcome {
  const answer = input.type === 'Received' && input.answer !== undefined ? [forceAnswer(input.answer)] : [];

  // A trial step finds out which orders are used up. It runs without explanations, because those evaluate additional
  // rules, which must not use up an order.
  const used = new Set<DecideOrder>();
  const effective = effectiveOrders.get(forced) ?? withoutRepetitions(forced);
  const trial = effective.map((order) => forceDecision(order, () => used.add(order)));
  const asksNoRule = input.type === 'OrderReceived' && isDecideOrder(input.order);
  if (trial.length > 0 && !asksNoRule) stepServer(member, input, createContext([...answer, ...trial], true));

  const flips = effective.filter((order) => used.has(order)).map((order) => forceDecision(order));
  const { state, effects } = stepServer(member, input, createContext([...answer, ...flips], false));

  const given = state.forced ?? [];
  // A new order for a rule ends the lasting one, which it might contradict.
  const isKept = (order: DecideOrder): boolean =>
    order.isLasting === true ? given.every(({ rule }) => rule !== order.rule) : !used.has(order);
  const areAllKept = used.size === 0 && (given.length === 0 || !forced.some(({ isLasting }) => isLasting === true));
  const kept = areAllKept ? forced : forced.filter(isKept);
  const pending = given.length === 0 ? kept : kept.concat(given);

  effectiveOrders.set(pending, withoutRepetitions(areAllKept ? [...effective, ...given] : pending));
  return { state: pending.length === 0 ? state : { ...state, forced: pending }, effects };
}

/** Returns the state after a crash, with the lasting orders of the state before it. */
export function withLastingOrders(member: ServerMember, last: ClusterHost['state'] | undefined): ServerMember {
  const forced = last?.kind === 'server' ? last.forced?.filter(({ isLasting }) => isLasting === true) : undefined;
  return forced === undefined || forced.length === 0 ? member : { ...member, forced };
}
