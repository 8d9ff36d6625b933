import type { BrokenRuleName } from '#engine/broken-rules/broken-rules.ts';
import { openClusterRun } from '#engine/cluster/cluster.ts';
import {
  type ClusterAction,
  type ClusterRun,
  type ClusterSpec,
  ELECTION_TIMER,
  HEARTBEAT_TIMER,
  isClientOrder,
} from '#engine/cluster/types.ts';
import { faultActions, sampleClientCommand, sampleFault } from '#engine/safety/swarm/faults.ts';
import { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { runActionNow } from '#engine/simulation/actions.ts';
import { LockstepObserver } from './observer.ts';
import { INSTANT_DISK, sampleBasicSpec, sampleSlowDisk } from './random-spec.ts';

const ACTIONS_PER_RUN = 300;
/** The share of actions that follow the previous one at once, before anything that it has made due. */
const IMMEDIATE_PERCENT = 20;
const REPAIRS = ['healAll', 'calm', 'restart', 'resume', 'unfreezeTimer'] as const;

/**
 * Plays a random run with the swarm's faults up to its first difference from the reference, and returns the observer
 * with its results. `runSwarm` itself does not fit, because its clients always mix in reads that bypass the log.
 */
export function runInLockstep(seed: number, broken: readonly BrokenRuleName[] = []): LockstepObserver {
  const random = new RandomStream(seed);
  const spec = { ...sampleBasicSpec(seed, random), broken };
  const run = openClusterRun(spec);
  const observer = new LockstepObserver(spec);

  const maxGapUs = Math.floor(spec.electionTimeout.lowUs / random.pick([1, 2, 4]));
  const commandPercent = random.pick([30, 60, 85]);

  let actionAtUs = 0;
  for (let count = 0; count < ACTIONS_PER_RUN && observer.difference === null; count++) {
    if (!random.chance(IMMEDIATE_PERCENT)) {
      actionAtUs += random.between(0, maxGapUs);
      while (run.advance(actionAtUs)) observer.observe(run);
    }

    const isCommand = random.chance(commandPercent);
    for (const action of isCommand ? [sampleLoggedCommand(run, spec, random)] : sampleFaultActions(run, spec, random)) {
      runActionNow(run, action);
      observer.observe(run);
    }
  }

  return observer;
}

function sampleLoggedCommand(run: ClusterRun, spec: ClusterSpec, random: RandomStream): ClusterAction {
  const action = sampleClientCommand(run, spec, random);
  if (action.do !== 'tell' || !isClientOrder(action.order)) return action;

  const { operation, server } = action.order;
  return { ...action, order: { operation, server } };
}

/**
 * Adds two faults that the swarm lacks: a change of disk speed, and either timer firing in any role. Logs diverge only
 * if leaders keep being elected and cut off, so repairs and isolated leaders are also more frequent than in the swarm.
 */
function sampleFaultActions(run: ClusterRun, spec: ClusterSpec, random: RandomStream): readonly ClusterAction[] {
  const server = random.pick(spec.configuration);

  switch (random.weightedKey({ swarm: 55, repair: 15, isolateLeader: 15, timer: 10, disk: 5 })) {
    case 'swarm':
      return sampleFault(run, spec, random).actions;
    case 'repair':
      return REPAIRS.flatMap((repair) => faultActions(repair, run, spec, random));
    case 'isolateLeader':
      return faultActions('isolateLeader', run, spec, random);
    case 'timer':
      return [{ do: 'fireTimer', server, timer: random.pick([ELECTION_TIMER, HEARTBEAT_TIMER]) }];
    case 'disk': {
      const slowDisk = sampleSlowDisk(spec.electionTimeout.lowUs, random);
      return [{ do: 'setDisk', server, speed: random.pick([null, null, INSTANT_DISK, slowDisk, 'hangs'] as const) }];
    }
  }
}
