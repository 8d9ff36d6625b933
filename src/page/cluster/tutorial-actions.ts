import { createStore } from 'zustand/vanilla';
import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import type { ClusterAction, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { getWorldAtCursor } from '../state/hooks.ts';
import { appStore, currentTimeline } from '../state/store.ts';
import type { AppState } from '../state/types.ts';

/** A suggestion in the first-visit tutorial, with the cluster action that performs it. */
export interface TutorialAction {
  readonly name: 'crash' | 'restart' | 'command' | 'cutOff' | 'reconnect';
  readonly who: Address;
  readonly action: ClusterAction;
}

/**
 * Returns what clicking a host does in the tutorial: a server crashes or restarts, a client sends a command to the
 * leader.
 */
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

/** Applies the action and resumes playback, so that its effect is visible. */
export function runTutorialAction({ action }: TutorialAction): void {
  const { act, play } = appStore.getState();
  act(action);
  play();
}

interface LeaderBet {
  /**
   * The number of actions after which the tutorial asks who the next leader will be. It also asks before any action.
   */
  readonly after: number;
  /** The predicted leader. Null before a bet, and if the leader was crashed without one. */
  readonly server: Address | null;
}

/** The user's bet on the next leader in the tutorial. Needs no engine, so it works from the first render. */
export const leaderBetStore = createStore<LeaderBet>()(() => ({ after: 0, server: null }));

function countActions(state: AppState): number {
  return currentTimeline(state).actionsUntil(state.cursor.step).length;
}

export function isLeaderBetOpen(state: AppState, { after }: LeaderBet): boolean {
  return state.firstVisit && [0, after].includes(countActions(state));
}

/** Returns the server that the user has bet on, or null once another action has followed. */
export function getPredictedLeader(state: AppState, { after, server }: LeaderBet): Address | null {
  return state.firstVisit && countActions(state) === after + 1 ? server : null;
}

/**
 * Handles a click on a host in the tutorial. While the bet is open, clicking a follower bets on it and crashes the
 * leader.
 */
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
    // The second click of a double click must not crash the server that was just bet on.
    return;
  }
  if (chosen !== null) runTutorialAction(chosen);
}
