import type { RandomStream } from '#engine/safety/swarm/random-stream.ts';
import type { FlagName, Switches } from '#raft/switches.ts';
import type { MoveName } from './moves.ts';

/** A mechanism on which a run concentrates. Independent choices would rarely bring all that it involves together. */
export interface Focus {
  /** The switches that turn the mechanism on. */
  readonly switches: Partial<Switches>;
  /** The moves that disturb it. The run uses most of these, and fewer of the others. */
  readonly moves: readonly MoveName[];
  /** The flags that `setSwitches` changes. By default, each run picks a few. */
  readonly flags?: readonly FlagName[];
  /** Set if the mechanism is only at work under sustained load. */
  readonly isBusy?: true;
}

const FOCUSES: Readonly<Record<string, Focus>> = {
  disks: { switches: {}, moves: ['setDisk', 'pause', 'takeWrite', 'takeMessage', 'takeTimer'], isBusy: true },
  replication: { switches: {}, moves: ['drop', 'shorten', 'cutFromLeader', 'setDisk', 'setSwitches'], isBusy: true },
  elections: { switches: {}, moves: ['fireTimer', 'isolate', 'reboot', 'setSwitches', 'replayTo', 'replayFrom'] },
  leases: {
    switches: { reads: 'lease', stickiness: true },
    moves: ['isolate', 'cutFromLeader', 'reboot', 'pause', 'replayTo', 'replayFrom'],
  },
  unsoundLeases: {
    switches: { reads: 'lease', stickiness: true },
    moves: ['isolate', 'timeOutOthers', 'setClock', 'setSwitches'],
    flags: ['stickiness'],
  },
  transfers: {
    switches: { leadershipTransfer: true, reads: 'lease', stickiness: true },
    moves: ['TransferLeadership', 'cutFromLeader', 'reboot', 'replayTo', 'replayFrom'],
  },
  lostDisks: {
    switches: { catchUpBeforeVote: true },
    moves: ['wipe', 'TransferLeadership', 'ChangeConfiguration', 'replayTo', 'replayFrom'],
  },
  catchUp: {
    switches: { membership: 'joint', stickiness: true, catchUpRounds: 2, snapshotEntries: 5, snapshotChunk: 1 },
    moves: ['join', 'ChangeConfiguration', 'setLink', 'setDisk', 'replayFrom'],
  },
};

const NO_FOCUS: Focus = { switches: {}, moves: [] };

/** Combines up to two focuses, because many faults lie where mechanisms meet. */
export function sampleFocus(random: RandomStream): Focus {
  const pickFocus = (): Focus => (random.chance(55) ? random.pick(Object.values(FOCUSES)) : NO_FOCUS);
  const first = pickFocus();
  const second = pickFocus();

  return {
    ...first,
    ...second,
    switches: { ...first.switches, ...second.switches },
    moves: [...first.moves, ...second.moves],
  };
}
