import type { Address } from '#engine/simulation/types.ts';

/** A line of the listing, on some servers. */
export interface LineTarget {
  readonly id: string;
  /** Empty for all servers. */
  readonly servers: readonly Address[];
}

/** Why a step has no path through the listing. */
type UncheckedReason = 'byHand' | 'membership' | 'transfer' | 'ignored' | 'noHandler' | 'unwrittenBug' | 'differs';

/** The steps that a line breakpoint could not check. */
export type UncheckedSteps = Map<number, UncheckedReason>;
