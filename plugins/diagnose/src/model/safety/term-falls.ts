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
  /** Whether the server ran long enough in the higher term to save it, with no sign of trouble with its disk. */
  readonly hadTimeToSave: boolean;
}

/** etcd logs a new term just before it saves it. A disk that takes longer than this is slow. */
const SAVE_US = 50_000;
/** A new cluster, or one that is restored from a snapshot, begins with entries of this term. */
const BOOTSTRAP_TERM = 1;

interface TermStay {
  readonly term: number;
  readonly first: LogObservation;
  last: LogObservation;
  /** When the server last showed that it was in the term. */
  lastUs: number | null;
  hasDiskTrouble: boolean;
}

export function findTermFalls({ observations }: ParsedClusterLogs): TermFall[] {
  const stays = new Map<ServerKey, TermStay>();
  const falls: TermFall[] = [];

  for (const by of observations) {
    const { server, fact, own, atUs } = by;
    const stay = stays.get(server);
    if (stay !== undefined && showsDiskTrouble(by)) stay.hasDiskTrouble = true;
    if (fact.type === 'leaderKnown' && stay?.term === fact.term) stay.lastUs = atUs;
    if (own?.term === undefined) continue;

    if (stay?.term === own.term) {
      stay.last = by;
      stay.lastUs = atUs;
    } else stays.set(server, { term: own.term, first: by, last: by, lastUs: atUs, hasDiskTrouble: false });

    if (stay !== undefined && own.term < stay.term) {
      const hadTimeToSave = !stay.hasDiskTrouble && (stay.lastUs ?? 0) - (stay.first.atUs ?? 0) >= SAVE_US;
      falls.push({
        server,
        from: stay.term,
        to: own.term,
        before: stay.last,
        after: by,
        keptLog: false,
        hadTimeToSave,
      });
    }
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

function showsDiskTrouble({ fact }: LogObservation): boolean {
  return (fact.type === 'slow' && fact.what !== 'apply') || (fact.type === 'stopped' && fact.why === 'diskFull');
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
