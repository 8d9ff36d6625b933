import type { ClusterAction } from '#engine/cluster/types.ts';
import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import { NOMINAL_CLOCK_RATE_PPM } from '#engine/simulation/clock.ts';
import type { NetworkLink } from '#engine/simulation/types.ts';
import { messagesInFlight, toMessageRef } from '#engine/simulation/world.ts';
import { MS, type Trial } from './trial.ts';

/** Small protocols have no membership changes, disk writes, switches or entries, and accept no forced answers. */
type RaftOnlyAction = 'join' | 'setDisk' | 'takeWrite' | 'setSwitches' | 'shorten' | 'decide';
export type FaultKind = Exclude<ClusterAction['do'], RaftOnlyAction | 'tell'>;

/** Returns null if the fault is impossible in the current state. */
type FaultSampler = (trial: Trial, random: RandomStream) => ClusterAction | null;

const TIMERS = [0, 1];

function onServer(kind: 'crash' | 'restart' | 'wipe' | 'pause' | 'resume'): FaultSampler {
  return ({ run }, random) => {
    const hosts = run.hosts.filter(({ up, paused }) => (kind === 'resume' ? paused : up !== (kind === 'restart')));
    return hosts.length === 0 ? null : { do: kind, server: random.pick(hosts).address };
  };
}

function onLink(kind: 'cut' | 'heal'): FaultSampler {
  return ({ addresses }, random) => ({ do: kind, from: random.pick(addresses), to: random.pick(addresses) });
}

function onTimer(kind: 'fireTimer' | 'freezeTimer' | 'unfreezeTimer' | 'takeTimer'): FaultSampler {
  return ({ addresses }, random) => ({ do: kind, server: random.pick(addresses), timer: random.pick(TIMERS) });
}

function onMessage(
  kind: 'drop' | 'hold' | 'release' | 'deliver' | 'duplicate' | 'delay' | 'takeMessage',
): FaultSampler {
  return ({ run }, random) => {
    const envelopes = kind === 'release' ? run.held : messagesInFlight(run.world());
    if (envelopes.length === 0) return null;

    const message = toMessageRef(random.pick(envelopes));
    return kind === 'delay' ? { do: kind, message, byUs: random.between(1, 500) * MS } : { do: kind, message };
  };
}

export const FAULTS: { readonly [Kind in FaultKind]: FaultSampler } = {
  crash: onServer('crash'),
  restart: onServer('restart'),
  wipe: onServer('wipe'),
  pause: onServer('pause'),
  resume: onServer('resume'),
  cut: onLink('cut'),
  heal: onLink('heal'),
  healAll: () => ({ do: 'healAll' }),
  partition: ({ addresses }, random) => {
    const side = addresses.filter(() => random.chance(50));
    return { do: 'partition', groups: [side, addresses.filter((address) => !side.includes(address))] };
  },
  setLink: ({ addresses }, random) => ({
    do: 'setLink',
    from: random.pick(addresses),
    to: random.pick(addresses),
    change: { highUs: random.between(25, 200) * MS, lossPpm: random.pick([0, 300_000]), duplicatePpm: 200_000 },
  }),
  drop: onMessage('drop'),
  hold: onMessage('hold'),
  release: onMessage('release'),
  deliver: onMessage('deliver'),
  duplicate: onMessage('duplicate'),
  delay: onMessage('delay'),
  takeMessage: onMessage('takeMessage'),
  fireTimer: onTimer('fireTimer'),
  freezeTimer: onTimer('freezeTimer'),
  unfreezeTimer: onTimer('unfreezeTimer'),
  takeTimer: onTimer('takeTimer'),
  setClock: ({ addresses }, random) => ({
    do: 'setClock',
    server: random.pick(addresses),
    ratePpm: random.between(500_000, 2_000_000),
    jumpUs: random.between(-200, 200) * MS,
  }),
};

export const ALL_FAULTS = Object.keys(FAULTS) as readonly FaultKind[];

/** The faults that only change when things happen. Every message still arrives exactly once. */
export const TIMING_FAULTS: readonly FaultKind[] = [
  'pause',
  'resume',
  'hold',
  'release',
  'deliver',
  'delay',
  'takeMessage',
  'setClock',
];

/** Ends every fault but crashes and clock jumps. */
export function endFaults(trial: Trial, healthyLink: NetworkLink): void {
  const { run, addresses } = trial;
  trial.take({ do: 'healAll' });

  for (const server of addresses) {
    const { paused, clock } = run.host(server);
    if (paused) trial.take({ do: 'resume', server });
    if (clock !== null) trial.take({ do: 'setClock', server, ratePpm: NOMINAL_CLOCK_RATE_PPM });
    trial.unfreezeTimers(server);
    for (const to of addresses) {
      const isFaulty = run.links[run.linkIndex(server, to)]?.duplicatePpm !== 0;
      if (isFaulty) trial.take({ do: 'setLink', from: server, to, change: healthyLink });
    }
  }

  for (const envelope of [...run.held]) trial.take({ do: 'release', message: toMessageRef(envelope) });
}
