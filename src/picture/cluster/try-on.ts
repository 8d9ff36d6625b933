import { createStore } from 'zustand/vanilla';
import { findCurrentLeader } from '../../engine/cluster/leader.ts';
import type { ClusterAction, World } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { appStore, worldOf } from '../../page/state/hooks.ts';
import { currentTimeline } from '../../page/state/store.ts';
import type { AppState } from '../../page/state/types.ts';

/** A thing to try, and what does it. */
export interface Try {
  readonly name: 'crash' | 'restart' | 'command' | 'cutOff' | 'reconnect';
  readonly who: Address;
  readonly action: ClusterAction;
}

/** What a click does on a first visit: a server crashes or starts again, a client sends a command to the leader. */
export function tryOn(world: World, address: Address): Try | null {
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
export function tryOut({ action }: Try): void {
  const { act, play } = appStore.getState();
  act(action);
  play();
}

interface Bet {
  /** After how many actions the page asks who will take over. It also asks before the first one. */
  readonly after: number;
  /** Null until somebody has bet, and where the leader was crashed without a bet. */
  readonly server: Address | null;
}

/** The bet of a first visit. It needs no engine, so it counts from the first picture on. */
export const bet = createStore<Bet>()(() => ({ after: 0, server: null }));

function actionsSoFar(state: AppState): number {
  return currentTimeline(state).actionsUntil(state.cursor.step).length;
}

export function isBetOpen(state: AppState, { after }: Bet): boolean {
  return state.firstVisit && [0, after].includes(actionsSoFar(state));
}

/** The server that somebody has bet on, until the next thing is done to the cluster. */
export function betOn(state: AppState, { after, server }: Bet): Address | null {
  return state.firstVisit && actionsSoFar(state) === after + 1 ? server : null;
}

/** A click on a first visit. While the bet is open, a click on a follower bets on it, and crashes the leader. */
export function tryClick(address: Address): void {
  const state = appStore.getState();
  const world = worldOf(state);
  const leader = findCurrentLeader(world)?.host.address;
  let chosen = tryOn(world, address);
  if (isBetOpen(state, bet.getState())) {
    const isBet = chosen?.name === 'crash' && leader !== undefined && leader !== address;
    bet.setState({ after: actionsSoFar(state), server: isBet ? address : null });
    if (isBet) chosen = tryOn(world, leader);
  } else if (leader === undefined && betOn(state, bet.getState()) === address) {
    // The second half of a double click must not crash the favourite.
    return;
  }
  if (chosen !== null) tryOut(chosen);
}
