import type { ClusterRun, World } from '../../engine/cluster/types.ts';
import type { InvariantName, Violation } from '../../engine/safety/invariants.ts';
import { parseClaim, type Query } from './compile.ts';
import type { QueryScope } from './scope.ts';

/** What a run is to be found for. Plain data. */
export type SearchGoal =
  /** It breaks any safety rule, or a certain one. */
  | { readonly kind: 'anyRule' }
  | { readonly kind: 'rule'; readonly rule: InvariantName }
  /** It breaks the claim `always …`, or shows what is claimed by `sometimes …`. */
  | { readonly kind: 'always' | 'sometimes'; readonly source: string };

/** Tells whether a run has come to a goal. */
export interface GoalChecker {
  /** Whether it has to see the events of each step. */
  readonly explains: boolean;
  /** Whether it can be seen where all runs are tried, which look only at what servers do among themselves. */
  readonly isAmongServers: boolean;
  /** Asked after every event, with the safety rules that the event broke. */
  readonly isReached: (run: ClusterRun, broken: readonly Violation[]) => boolean;
  /** Whether the goal is reached where the search would begin, so that there is nothing to look for. */
  readonly isReachedAt: (world: World) => boolean;
}

/** Null for `eventually`: it says that something will still happen, and no run that ends can show the contrary. */
export function claimToSearchGoal({ claim, source }: Query): SearchGoal | null {
  return claim === 'always' || claim === 'sometimes' ? { kind: claim, source } : null;
}

const SERVER_ONLY_INVARIANTS: readonly InvariantName[] = [
  'electionSafety',
  'leaderCompleteness',
  'stateMachineSafety',
  'committedStays',
];

export function createGoalChecker(goal: SearchGoal): GoalChecker {
  if ('source' in goal) return createClaimChecker(goal.source, goal.kind === 'sometimes');
  const isTarget = ({ invariant }: Violation): boolean => goal.kind === 'anyRule' || invariant === goal.rule;
  return {
    explains: false,
    isAmongServers: goal.kind === 'anyRule' || SERVER_ONLY_INVARIANTS.includes(goal.rule),
    isReached: (_, broken) => broken.some(isTarget),
    isReachedAt: () => false,
  };
}

/** `decisive`: what the condition has to be for the claim to be decided. */
function createClaimChecker(source: string, decisive: boolean): GoalChecker {
  const parsed = parseClaim(source);
  if ('problem' in parsed) throw new Error(`no claim: ${source}`);
  const { usesEvents, read } = parsed.query;
  const decides = (scope: QueryScope): boolean => (read(scope) === true) === decisive;
  return {
    explains: usesEvents,
    isAmongServers: false,
    isReached: ({ step, nowUs, hosts, events }, violations) => {
      const scope = { step, nowUs, hosts, event: null, broken: violations.map(({ invariant }) => invariant) };
      return usesEvents ? events.some((event) => decides({ ...scope, event })) : decides(scope);
    },
    isReachedAt: ({ step, nowUs, hosts }) => !usesEvents && decides({ step, nowUs, hosts, event: null, broken: [] }),
  };
}
