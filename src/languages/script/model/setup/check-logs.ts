import { at } from '#base/assert.ts';
import { isDeepEqual } from '#base/deep-equal.ts';
import type { Job } from '#base/job.ts';
import { MAX_ATTEMPTS_WHILE_TYPING } from '#languages/driver/model/procedures/possible-logs.ts';
import {
  checkStateReachability,
  type DrawnClusterState,
  type ReachabilityResult,
} from '#languages/driver/model/reachability/reachability.ts';
import { majorityOf } from '#raft/configuration.ts';
import type { ProblemKey, ScriptProblem } from '../problems.ts';
import { type SetupLine, splitItems } from './lines.ts';

/**
 * The latest check of reachability. The editor compiles a script at every keystroke, and most keystrokes leave the
 * starting logs as they are.
 */
let lastCheck: { readonly state: DrawnClusterState; readonly result: ReachabilityResult } | undefined;

/** Searches briefly for a run of Raft that leads to a script's starting logs. Caches the last result. */
export function* checkStartingLogs(state: DrawnClusterState): Job<ReachabilityResult> {
  if (lastCheck !== undefined && isDeepEqual(lastCheck.state, state)) return lastCheck.result;

  const result = yield* checkStateReachability(state, MAX_ATTEMPTS_WHILE_TYPING);
  lastCheck = { state, result };
  return result;
}

interface Reason {
  readonly key: ProblemKey;
  readonly found?: number;
  readonly expected?: number;
}

/** Returns a warning at the setup line that makes the starting state unreachable, if it is. */
export function listReachabilityWarnings(
  setup: readonly SetupLine[],
  state: DrawnClusterState,
  result: ReachabilityResult | null,
): ScriptProblem[] {
  const logLines = setup.filter(({ kind }) => kind === 'log');
  const [firstLog] = logLines;
  if (firstLog === undefined || result?.possible !== false) return [];

  const warnAt = ({ line, column }: SetupLine = firstLog, reason: Reason = { key: 'unreachable' }): ScriptProblem[] => [
    { ...reason, line, column },
  ];
  const { why } = result;

  if (why.because === 'committedIsLost' && state.committed !== undefined) {
    const source = setup.find(({ kind }) => kind === 'committed');
    return warnAt(source, explainCommit(state, state.committed));
  }
  if (why.because === 'leaderCannotWin' && state.leader !== undefined) {
    const source = setup.find(({ kind, asLeader }) => kind === 'leader' || asLeader !== undefined);
    return warnAt(source, { key: 'unreachableLeader', found: state.leader.term });
  }
  if (why.because === 'noMajority' && why.term > 0) {
    const source = logLines.find(({ value }) => splitItems(value).includes(String(why.term)));
    return warnAt(source, { key: 'unreachableTerm', found: why.term });
  }
  return warnAt();
}

/** Says why the logs rule out that an entry has been committed. */
function explainCommit(
  { logs }: DrawnClusterState,
  { server, index }: NonNullable<DrawnClusterState['committed']>,
): Reason {
  const majority = majorityOf(logs.length);
  const term = at(at(logs, server - 1), index - 1);
  const holders = logs.filter((log) => log[index - 1] === term);
  if (holders.length < majority) return { key: 'committedOnMinority', found: index, expected: holders.length };

  // The leader that wrote the last entry of such a log lacked the committed one, so it was elected before the commit.
  const rivals = logs.filter((log) => !holders.includes(log) && (log.at(-1) ?? 0) > term);
  const rivalTerm = Math.max(0, ...rivals.map((log) => log.at(-1) ?? 0));
  const newerHolders = holders.filter((log) => (log.at(-1) ?? 0) > rivalTerm);
  if (rivals.length > 0 && newerHolders.length < majority)
    return { key: 'committedBeforeRival', found: index, expected: rivalTerm };

  return { key: 'unreachableCommit', found: index };
}
