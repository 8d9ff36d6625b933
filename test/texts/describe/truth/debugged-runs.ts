import { at } from '#base/assert.ts';
import { BROKEN_RULE_NAMES } from '#engine/broken-rules/broken-rules.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runSwarm } from '#engine/safety/swarm/swarm.ts';
import { PRESETS } from '#scenario/presets.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { runTimeline } from '../../../run-timeline.ts';
import { playRandomRun } from '../../../story/random-runs.ts';
import { switchesFor } from '../reasons/check-reasons.ts';
import { generateRandomRun } from './random-run.ts';

const MAX_STEPS = 900;
const KINDS = 5;

function playSwarm(seed: number, change: (spec: ClusterSpec) => ClusterSpec): Timeline {
  const { spec, faultySteps } = runSwarm(seed, change);
  return runTimeline(spec, { steps: Math.min(MAX_STEPS, faultySteps) });
}

/** Returns a run with random faults. Any 500 consecutive seeds have every preset, switch and broken rule among them. */
export function playDebuggedRun(seed: number): Timeline {
  const round = Math.floor(seed / KINDS);
  switch (seed % KINDS) {
    case 0:
      return playSwarm(seed, (spec) => ({ ...spec, raft: at(PRESETS, round % PRESETS.length).raft }));
    case 1: {
      const rule = at(BROKEN_RULE_NAMES, round % BROKEN_RULE_NAMES.length);
      const switches = switchesFor(rule, new RandomStream(seed, 81));
      return playSwarm(seed, (spec) => ({ ...spec, raft: { ...spec.raft, ...switches }, broken: [rule] }));
    }
    case 2: {
      // A swarm never chooses these two.
      const switches = round % 2 === 0 ? ({ reads: 'local' } as const) : { catchUpBeforeVote: true };
      return playSwarm(seed, (spec) => ({ ...spec, raft: { ...spec.raft, ...switches } }));
    }
    case 3:
      return playRandomRun(round);
    default:
      return runTimeline(generateRandomRun(seed).scenario, { atUs: 3_000_000, maxSteps: MAX_STEPS });
  }
}
