import { pickSwitches, SWITCH_NAMES, SWITCHES, type Switches, type SwitchName } from '#raft/switches.ts';
import type { RaftJson } from './types.ts';

/**
 * A named set of Raft switches. A scenario that uses a preset stores all of its switches, so that changing the preset
 * does not change any scenario. docs/reference/scenario-format.md lists the presets in a table.
 */
export interface RaftPreset {
  readonly id: string;
  readonly title: string;
  readonly raft: Switches;
}

function preset(id: string, title: string, chosen: Partial<Switches>): RaftPreset {
  return { id, title, raft: pickSwitches(chosen) };
}

/** Every boolean switch, turned on. */
const ALL_FLAGS: Partial<Switches> = Object.fromEntries(
  SWITCH_NAMES.filter((name: SwitchName) => SWITCHES[name].kind === 'flag').map((name) => [name, true]),
);

/** The Raft presets. Non-obvious values have their reason beside them; § refers to Ongaro's dissertation. */
export const PRESETS: readonly RaftPreset[] = [
  preset('paper-basics', 'paper basics', {}),
  preset('dissertation', 'dissertation, everything on', {
    ...ALL_FLAGS,
    heartbeatsPassDisk: false, // no heartbeat waits for the disk with parallelLeaderWrite
    catchUpBeforeVote: false, // §3.8: a server that lost its disk rejoins under a new identity
    membership: 'joint',
    catchUpRounds: 10, // §4.2.1 names this number
    snapshotEntries: 10, // §5.1.2 leaves this open; low, so that a viewer sees it happen
    snapshotFactor: 4, // §5.1.2 recommends a log of four times the last snapshot
    snapshotChunk: 2, // low, so that a snapshot has more than one chunk
    reads: 'readIndex',
    clientRetries: 10, // low, so that a viewer sees the client give up
    sessions: 'sessions',
    sessionLimit: 100, // §6.3 leaves this and the next one open
    sessionTimeoutMs: 60_000,
  }),
  // The etcd server, 3.5 and later, with its library etcd-io/raft.
  preset('etcd', 'like etcd', {
    maxEntriesPerAppend: 1000, // etcd limits a message to 1 MB: about a thousand entries of a kilobyte
    noOpOnElection: true,
    conflictHint: true,
    checkQuorum: true,
    preVote: true, // by default since 3.5
    stickiness: true, // comes with CheckQuorum
    membership: 'single',
    commitBeforeChange: true, // a new leader waits until its whole log is applied
    parallelLeaderWrite: true,
    groupCommit: true,
    pipelining: true,
    maxInFlight: 512,
    leadershipTransfer: true,
    reads: 'readIndex',
    snapshotEntries: 10_000, // --snapshot-count since 3.6
  }),
  // The Raft that the labs of MIT 6.824 (today 6.5840) ask for.
  preset('mit-lab', 'like the MIT lab', {
    maxEntriesPerAppend: 10_000, // the lab has no limit
    conflictHint: true, // the lab calls it XTerm, XIndex and XLen
    snapshotEntries: 10, // as the lab's tests do
    clientRetries: 1000, // the lab's clerk tries for ever
    sessions: 'sessions', // the lab's server filters duplicates by client and number
  }),
];

/** Returns the preset that has exactly these switches, or null if there is none. */
export function findMatchingPreset(raft: RaftJson | undefined): RaftPreset | null {
  const chosen = pickSwitches(raft ?? {});
  return PRESETS.find((preset) => SWITCH_NAMES.every((name) => preset.raft[name] === chosen[name])) ?? null;
}
