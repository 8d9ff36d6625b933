import type { World } from '#engine/cluster/types.ts';
import type { RepeatedCommand } from '#engine/safety/facts/settings.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { type ClientCall, findApplication, listAppendedEntries, listEndedCalls } from './calls.ts';

/** The harm to clients that violates no invariant. A verdict of "all rules hold" must not stand beside it. */
export interface AllowedHarms {
  readonly staleReads: readonly Violation[];
  /** One item for each run of a command after its first. */
  readonly repeats: readonly RepeatedCommand[];
  readonly falseFailures: readonly ClientCall[];
}

/** The records from which harm to clients is read. A timeline has them, and so has a monitor. */
type HarmRecords = Pick<Timeline, 'staleReads' | 'repeatedCommands' | 'requestFacts'>;

export function listAllowedHarms(records: HarmRecords, world: World): AllowedHarms {
  const isPast = ({ step }: { readonly step: number }): boolean => step <= world.step;
  const failed = listEndedCalls(world, ({ outcome }) => outcome === 'failed');
  return {
    staleReads: records.staleReads.filter(isPast),
    repeats: records.repeatedCommands.filter(isPast),
    falseFailures: failed.filter((call) => isFalseFailure(records, call, world.step)),
  };
}

/** Whether a client was told that its write had failed, and a server has applied it all the same. */
export function isFalseFailure({ requestFacts }: HarmRecords, call: ClientCall, step: number): boolean {
  if (call.finished?.outcome !== 'failed' || call.operation.kind === 'get') return false;
  const entries = listAppendedEntries(requestFacts, call, step);
  return entries.some((entry) => findApplication(requestFacts, entry, step) !== undefined);
}
