import { fuzzSmallProtocol } from '../protocols/fuzz/fuzz.ts';
import type { FuzzResult } from './checked-run.ts';
import { fuzzRaftCluster } from './raft/fuzz-cluster.ts';

/** The kinds of random runs. Each is a pure function of its seed. */
export const FAMILIES: Readonly<Record<string, (seed: number) => FuzzResult>> = {
  raft: fuzzRaftCluster,
  'small-protocols': fuzzSmallProtocol,
};
