import { US_PER_SECOND } from '#base/time.ts';
import type { LogObservation, ParsedClusterLogs, ServerKey } from '../recording.ts';

/** A server logs a lower term than before. */
export interface TermFall {
  readonly server: ServerKey;
  readonly from: number;
  readonly to: number;
  /** The last line with the higher term, and the line with the lower one. That is the state on disk, if a line gives it. */
  readonly before: LogObservation;
  readonly after: LogObservation;
  /** Whether the server restarted with its log. Otherwise its disk may have been wiped, or the cluster set up again. */
  readonly keptLog: boolean;
}

/** A new cluster, or one that is restored from a snapshot, begins with entries of this term. */
const BOOTSTRAP_TERM = 1;

export function findTermFalls({ observations }: ParsedClusterLogs): TermFall[] {
  const lastLines = new Map<ServerKey, LogObservation>();
  const falls: TermFall[] = [];

  for (const by of observations) {
    const { server, fact, own } = by;
    if (own?.term === undefined) continue;

    const before = lastLines.get(server);
    const from = before?.own?.term ?? 0;
    lastLines.set(server, by);
    if (before !== undefined && own.term < from)
      falls.push({ server, from, to: own.term, before, after: by, keptLog: false });
    if (fact.type === 'stateRead') addStateOnDisk(falls, by);
  }
  return falls;
}

/**
 * Whether the lower term was certainly logged after the higher one. Lines within a second may be out of order, unless a
 * restart lies between them and their timestamps are precise.
 */
export function isTermFallCertain({ before, after }: TermFall, { files }: ParsedClusterLogs): boolean {
  if (after.atUs === null || before.atUs === null) return false;
  const isPreciseRestart = after.fact.type === 'stateRead' && files[after.file]?.isCoarse === false;
  return after.atUs - before.atUs > (isPreciseRestart ? 0 : US_PER_SECOND);
}

/**
 * Adds the state that a server has read from disk to its latest fall in term. A starting server may log its term just
 * before the rest of its state.
 */
function addStateOnDisk(falls: TermFall[], by: LogObservation): void {
  const index = falls.findLastIndex(({ server }) => server === by.server);
  const fall = falls[index];
  if (fall === undefined || fall.to !== by.own?.term) return;
  if ((by.atUs ?? 0) - (fall.after.atUs ?? 0) > US_PER_SECOND) return;

  falls[index] = { ...fall, after: by, keptLog: fall.to > BOOTSTRAP_TERM && (by.own.lastIndex ?? 0) > 0 };
}
