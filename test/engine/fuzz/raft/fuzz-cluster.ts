import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { RAFT_ASSUMPTIONS } from '../assumptions.ts';
import { CheckedRun, type FuzzResult } from '../checked-run.ts';
import { RAFT_CHECKS } from '../checks/index.ts';
import { Adversary } from './adversary.ts';
import { sampleFocus } from './focus.ts';
import type { MoveName } from './moves.ts';
import { checkRecovery } from './recovery.ts';
import { sampleFuzzSpec } from './settings.ts';

/** A random stream that the swarm does not use. */
const FUZZ_STREAM = 40;
const EXPLAINED_PERCENT = 5;

/** Samples a cluster, subjects it to random faults, repairs it and expects it to work again. */
export function fuzzRaftCluster(seed: number): FuzzResult {
  return fuzzWithoutMoves(seed, []);
}

/** Each move changes every seed's run, so a seed that is known to meet a case omits the moves that it was found without. */
export function fuzzWithoutMoves(seed: number, omitted: readonly MoveName[]): FuzzResult {
  const random = new RandomStream(seed, FUZZ_STREAM);
  const focus = sampleFocus(random);
  const spec = sampleFuzzSpec(seed, focus.switches, random);
  const checked = new CheckedRun(spec, RAFT_CHECKS, random.chance(EXPLAINED_PERCENT));

  return checked.play(() => {
    new Adversary(checked, focus, omitted, random).injectFaults();
    if (checked.holds(RAFT_ASSUMPTIONS)) checkRecovery(checked);
    else checked.skip('recovery');
  });
}
