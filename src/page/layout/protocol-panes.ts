import type { ProtocolName } from '#engine/protocols/index.ts';
import type { AppState } from '../store/types.ts';
import type { PaneId } from '../store/view/pane-choice.ts';

interface ProtocolPanes {
  readonly main: PaneId;
  /** What the pane 'picture' draws. */
  readonly drawing?: 'clocks' | 'majorities';
  /** Whether the table of processes says something that the picture does not. */
  readonly hasTable?: boolean;
  /** On a phone, the table is then a tab instead of standing below the picture. */
  readonly needsFullHeight?: boolean;
}

const CLOCKS = { main: 'picture', drawing: 'clocks' } as const;

/** Each small protocol opens on the thing that it is about. */
const PROTOCOL_PANES: { readonly [P in ProtocolName]: ProtocolPanes } = {
  'drifting-clocks': CLOCKS,
  'averaging-clocks': CLOCKS,
  events: { main: 'spaceTime' },
  accounts: { main: 'spaceTime', hasTable: true },
  bully: { main: 'cluster' },
  paxos: { main: 'picture', drawing: 'majorities' },
  ring: { main: 'cluster' },
  'lock-server': { main: 'cluster' },
  'file-search': { main: 'cluster' },
  'file-parts': { main: 'cluster' },
  chord: { main: 'cluster', hasTable: true, needsFullHeight: true },
  replicas: { main: 'cluster', hasTable: true },
};

/** Null for a run of Raft. */
export function getProtocolPanes({ scenario: { lesson } }: AppState): ProtocolPanes | null {
  return lesson === undefined ? null : PROTOCOL_PANES[lesson.protocol];
}
