import type { ClusterRun, World } from '#engine/cluster/types.ts';
import type { InvariantName, Violation } from '#engine/safety/invariants.ts';
import { parseClaim, type Query } from './compile.ts';
import { getHostsBefore, type QueryScope } from './scope.ts';
import type { QueryServers } from './server-names.ts';

/** What the search for a run is looking for. Plain data. */
export type SearchGoal =
  /** A run that violates any invariant, or a specific one. */
  | { readonly kind: 'anyRule' }
  | { readonly kind: 'rule'; readonly rule: InvariantName }
  /** A run that refutes an `always` claim or confirms a `sometimes` claim. */
  | { readonly kind: 'always' | 'sometimes'; readonly source: string; readonly servers?: QueryServers | undefined };

/** Checks whether a run has reached a search goal. */
export interface GoalChecker {
  /** Whether the checker needs the trace events of each step. */
  readonly explains: boolean;
  /** Whether the exhaustive search, which models only the interactions between servers, can detect this goal. */
  readonly isAmongServers: boolean;
  /** Called after every step, with the violations that the step caused. */
  readonly isReached: (run: ClusterRun, broken: readonly Violation[]) => boolean;
  /** Returns whether the goal already holds in the search's initial world, so that there is nothing to search for. */
  readonly isReachedAt: (world: World) => boolean;
}

/** Returns the search goal for a claim. Null for `eventually`, because no finite run can refute it. */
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
  if ('source' in goal) return createClaimChecker(goal.source, goal.servers, goal.kind === 'sometimes');
  const isTarget = ({ invariant }: Violation): boolean => goal.kind === 'anyRule' || invariant === goal.rule;
  return {
    explains: false,
    isAmongServers: goal.kind === 'anyRule' || SERVER_ONLY_INVARIANTS.includes(goal.rule),
    isReached: (_, broken) => broken.some(isTarget),
    isReachedAt: () => false,
  };
}

/** `decisive` is the value of the condition that settles the claim. */
function createClaimChecker(source: string, servers: QueryServers | undefined, decisive: boolean): GoalChecker {
  const parsed = parseClaim(source, servers);
  if ('problem' in parsed) throw new Error(`no claim: ${source}`);
  const { usesEvents, usesChanges, read } = parsed.query;
  const decides = (scope: QueryScope): boolean => (read(scope) === true) === decisive;
  return {
    explains: usesEvents,
    isAmongServers: false,
    isReached: (run, violations) => {
      const { step, nowUs, hosts, events } = run;
      const hostsBefore = usesChanges ? getHostsBefore(run) : undefined;
      const scope = {
        step,
        nowUs,
        hosts,
        hostsBefore,
        event: null,
        broken: violations.map(({ invariant }) => invariant),
      };
      return usesEvents ? events.some((event) => decides({ ...scope, event })) : decides(scope);
    },
    isReachedAt: ({ step, nowUs, hosts }) => !usesEvents && decides({ step, nowUs, hosts, event: null, broken: [] }),
  };
}
