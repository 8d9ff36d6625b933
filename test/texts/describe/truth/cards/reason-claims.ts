import { groupBy } from '#base/arrays.ts';
import type { ClusterAction, Fact } from '#engine/cluster/types.ts';
import { getValuesByName } from '#raft/rules.ts';
import { evaluateReferenceRule } from '../../../../engine/cluster/trace/reference-rules.ts';
import { en } from '../../../../english.ts';
import { type DecisionContext, EXPLANATION_CLAIMS } from '../../reasons/claims.ts';
import type { Claim } from '../sentences.ts';
import { isServerStep, type ServerStep } from '../step.ts';
import { type EventTruth, findSenderThen, listPast, logsMatch, showsTracedValues, wasWon } from './event-claims.ts';

/** The conditions under which the explanations of decisions are true, also where they draw Raft's conclusions. */

type Decided = DecisionContext & EventTruth;
type Condition = (decided: Decided) => boolean;

const { whys } = en.decisions;
const { uncertain } = en.departures;

const termOf = ({ message }: Decided): number => (message !== null && 'term' in message ? message.term : -1);
export const isOrder = (action: ClusterAction | null, type: 'Decide' | 'Edit'): boolean =>
  action?.do === 'tell' && 'type' in action.order && action.order.type === type;
/** A promise about the future assumes that no disk is lost, and that nothing is forced or edited by hand. */
const listFaithfulFuture = ({ history, step }: Decided) => {
  const future = history.steps.slice(step.number);
  const end = future.findIndex(
    ({ action }) =>
      action?.do === 'wipe' || action?.do === 'decide' || isOrder(action, 'Decide') || isOrder(action, 'Edit'),
  );
  return end < 0 ? future : future.slice(0, end);
};
const highestCommit = ({ hosts }: EventTruth['step']): number =>
  Math.max(...hosts.map(({ state }) => (state.kind === 'server' ? state.raft.commitIndex : 0)));

/** A read sees everything that any server had committed when the read arrived. */
const isFresh: Condition = (d) => {
  const tag = 'tag' in d.fact ? d.fact.tag : null;
  const arrival = listPast(d).find(
    ({ received }) =>
      received?.from === tag?.client &&
      received?.message.type === 'ClientRequest' &&
      received.message.request === tag?.request,
  );
  return d.is.lastApplied >= highestCommit(arrival ?? d.step);
};

/** What an explanation claims beyond its cautious variant, if it has one. */
const CONCLUSIONS: { readonly [Key in keyof typeof whys]?: Condition } = {
  newerTerm: (d) => termOf(d) === d.v('messageTerm'),
  oldResponse: (d) => termOf(d) === d.v('responseTerm'),
  oldPreVote: (d) => d.message?.type === 'PreVoteResponse' && termOf(d) <= d.is.currentTerm,
  leaderRefusesPreVote: ({ was, yes }) => was.role === 'leader' && !yes,
  leaderIgnoresCandidate: ({ was, is }) => was.role === 'leader' && was.currentTerm === is.currentTerm,
  preVoteEnds: (d) => d.was.role === 'pre-candidate' && d.is.role === 'follower',
  termHasLeader: (d) => d.was.role === 'candidate' && wasWon(d, d.v('leaderTerm')),
  electionWon: (d) =>
    [...listPast(d), ...listFaithfulFuture(d)].every(
      ({ is }) => is?.role !== 'leader' || is.currentTerm !== d.is.currentTerm || is.id === d.is.id,
    ),
  leaderWorks: ({ was }) => was.role !== 'leader',
  candidateDisturbs: ({ was }) => was.role !== 'leader',
  votesAreForgotten: ({ was }) => was.mayVote === 'onceCaughtUp',
  voteMayBeForgotten: ({ was }) => was.mayVote !== 'always',
  previousEntryMatches: (d) => logsMatch(d.was, findSenderThen(d), d.v('prevLogIndex')),
  followerCommits: (d) => logsMatch(d.is, findSenderThen(d), d.v('lastNewIndex')),
  followerLacksEntry: ({ message }) => message?.type === 'AppendEntriesResponse' && !message.success,
  entryOfOwnTerm: (d) =>
    listFaithfulFuture(d).every(
      ({ is }) => is?.role !== 'leader' || is.currentTerm <= d.is.currentTerm || logsMatch(is, d.is, d.v('index')),
    ),
  targetIsUpToDate: (d) => d.v('matchIndex') >= d.is.log.lastIndex,
  leadershipIsConfirmed: isFresh,
  readIsFresh: isFresh,
  leaseRuns: (d) => d.is.commitIndex >= highestCommit(d.step),
};

function toDecided(truth: EventTruth, step: ServerStep, fact: Fact): Decided | null {
  const decision = 'decision' in fact ? fact.decision : undefined;
  if (decision === undefined) return null;

  const values = getValuesByName(decision);
  return {
    ...truth,
    fact,
    v: (name) => Number(values[name] ?? 0),
    isNone: (name) => values[name] === null,
    yes: decision.outcome,
    raft: evaluateReferenceRule(decision.rule, values),
    was: step.was,
    is: step.is,
    message: step.received?.message ?? null,
    types: step.facts.map(({ type }) => type),
  };
}

function listConditions(): [message: string, holds: Condition][] {
  const listed = EXPLANATION_CLAIMS.flatMap(([messages, holds]) =>
    messages.map((message): [string, Condition] => [message, holds]),
  );
  const cautious: Readonly<Record<string, string | undefined>> = uncertain;

  const inherited = Object.entries(whys).flatMap(([key, message]) =>
    listed.filter(([other]) => other === cautious[key]).map(([, holds]): [string, Condition] => [message, holds]),
  );
  const concluded = Object.entries(CONCLUSIONS).map(([key, holds]): [string, Condition] => [
    whys[key as keyof typeof whys],
    holds,
  ]);
  return [...listed, ...inherited, ...concluded];
}

/** One decision of the step must have the values that the sentence shows, and meet all of its conditions. */
export const REASON_CLAIMS: readonly Claim<EventTruth>[] = groupBy(listConditions(), ([message]) => message).map(
  (conditions) => [
    conditions[0][0],
    (truth, sentence) => {
      const { step } = truth;
      return step.facts.some((fact) => {
        const decided = isServerStep(step) ? toDecided(truth, step, fact) : null;
        return (
          decided !== null &&
          showsTracedValues(sentence, fact, step, true) &&
          conditions.every(([, holds]) => holds(decided))
        );
      });
    },
  ],
);
