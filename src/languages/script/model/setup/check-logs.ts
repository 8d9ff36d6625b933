import { isDeepEqual } from '#base/deep-equal.ts';
import type { Work } from '#base/work.ts';
import {
  checkStateReachability,
  type DrawnClusterState,
  type ReachabilityResult,
} from '#languages/driver/model/reachability/reachability.ts';

/** Keeps the check fast enough for typing. */
const MAX_ATTEMPTS = 20_000;

/** The editor compiles a script at every keystroke, and most keystrokes leave the starting logs as they are. */
let lastCheck: { readonly state: DrawnClusterState; readonly result: ReachabilityResult } | undefined;

/** Searches briefly for a run of Raft that leads to a script's starting logs. Caches the last result. */
export function* checkStartingLogs(state: DrawnClusterState): Work<ReachabilityResult> {
  if (lastCheck !== undefined && isDeepEqual(lastCheck.state, state)) return lastCheck.result;

  const result = yield* checkStateReachability(state, MAX_ATTEMPTS);
  lastCheck = { state, result };
  return result;
}
