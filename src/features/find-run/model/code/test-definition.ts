import type { FlagName } from '#raft/switches.ts';
import type { Scenario } from '#scenario/types.ts';
import type { TimedAction } from './actions.ts';

/**
 * A fixed test of edited code. Each is a scenario, and all expect the same after its last action: a leader that
 * stays, every command answered, and every write applied on all running servers (see `expectations.ts`).
 *
 * A correct program may elect another server than a test intends, or elect it later. So a majority is up and connected
 * at the end, the client retries, and each write has its own key.
 */
export interface CodeTest extends Pick<Partial<Scenario>, 'servers' | 'raft' | 'network' | 'disks' | 'timers'> {
  /** The test is played only under this switch. */
  readonly needsSwitch?: FlagName;
  readonly actions?: readonly TimedAction[];
  /** Unless this is set, S1 starts an election after 10 ms. */
  readonly waitsForTimeout?: true;
  /** The logs that the servers find on their disks, as terms. All servers are in the highest of these. */
  readonly logs?: readonly (readonly number[])[];
  /** Unless this is set, the servers restart in order to read `logs` from their disks. */
  readonly hasLogsInMemory?: true;
  /** For how long the leader must stay, if not for the usual time. */
  readonly calmMs?: number;
  /** Replaces the usual expectation by one that starts before the last action: this key's write is applied everywhere. */
  readonly awaitedWrite?: { readonly key: string; readonly fromMs: number };
  /** The test asks for more than *Build Raft* does. */
  readonly isBeyondExercises?: true;
}

export const SERVERS = ['S1', 'S2', 'S3'];

/** A retry after a timeout would add an entry, and so hide a server that always lags one entry behind. */
export const PATIENT_CLIENT = { clientTimeoutMs: 60_000 };
