import { createStore } from 'zustand/vanilla';
import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import type { ClusterAction, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { appStore, getWorldAtCursor } from '../../page/state/hooks.ts';
import { currentTimeline } from '../../page/state/store.ts';
import type { AppState } from '../../page/state/types.ts';

/** A thing to try, and what does it. */
export interface TutorialAction {
  readonly name: 'crash' | 'restart' | 'command' | 'cutOff' | 'reconnect';
  readonly who: Address;
  readonly action: ClusterAction;
}

/** What a click does on a first visit: a server crashes or starts again, a client sends a command to the leader. */
export function getTutorialAction(world: World, address: Address): TutorialAction | null {
  const host = world.hosts.find((other) => other.address === address);
  if (host?.state.kind === 'server') {
    const what = host.up ? 'crash' : 'restart';
    return { name: what, who: address, action: { do: what, server: address } };
  }
  if (host?.state.kind !== 'client') return null;
  const operation = { kind: 'set', key: 'x', value: String(host.state.requestCount + 1) } as const;
  const server = findCurrentLeader(world)?.host.address ?? null;
  return { name: 'command', who: address, action: { do: 'tell', address, order: { operation, server } } };
}

/** Does it, and lets the run go on, so that the effect is seen. */
export function runTutorialAction({ action }: TutorialAction): void {
  const { act, play } = appStore.getState();
  act(action);
  play();
}

interface LeaderBet {
  /** After how many actions the page asks who will take over. It also asks before the first one. */
  readonly after: number;
  /** Null until somebody has bet, and where the leader was crashed without a bet. */
  readonly server: Address | null;
}

/** The bet of a first visit. It needs no engine, so it counts from the first picture on. */
export const leaderBetStore = createStore<LeaderBet>()(() => ({ after: 0, server: null }));

function countActions(state: AppState): number {
  return currentTimeline(state).actionsUntil(state.cursor.step).length;
}

export function isLeaderBetOpen(state: AppState, { after }: LeaderBet): boolean {
  return state.firstVisit && [0, after].includes(countActions(state));
}

/** The server that somebody has bet on, until the next thing is done to the cluster. */
export function getPredictedLeader(state: AppState, { after, server }: LeaderBet): Address | null {
  return state.firstVisit && countActions(state) === after + 1 ? server : null;
}

/** A click on a first visit. While the bet is open, a click on a follower bets on it, and crashes the leader. */
export function handleTutorialClick(address: Address): void {
  const state = appStore.getState();
  const world = getWorldAtCursor(state);
  const leader = findCurrentLeader(world)?.host.address;
  let chosen = getTutorialAction(world, address);
  if (isLeaderBetOpen(state, leaderBetStore.getState())) {
    const isBet = chosen?.name === 'crash' && leader !== undefined && leader !== address;
    leaderBetStore.setState({ after: countActions(state), server: isBet ? address : null });
    if (isBet) chosen = getTutorialAction(world, leader);
  } else if (leader === undefined && getPredictedLeader(state, leaderBetStore.getState()) === address) {
    // The second half of a double click must not crash the favourite.
    return;
  }
  if (chosen !== null) runTutorialAction(chosen);
}
