import { RUNS } from 'virtual:known-runs';
import type { Scenario } from './types.ts';

/** Scenes and figures that were made to show a mistake, as plain runs of Raft. A test validates them. */
export const KNOWN_RUNS = RUNS as readonly Scenario[];
