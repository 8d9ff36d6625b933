import { createStore } from 'zustand/vanilla';
import type { Address } from '../../engine/simulation/types.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import { withoutScriptedActions } from './first-run.ts';

interface LeaderBet {
  /** The number of user actions after which the page asks who the next leader will be. It also asks before any. */
  readonly after: number;
  /** The predicted leader, or null before a bet. */
  readonly server: Address | null;
}

/** The user's bet on the next leader during the first visit. */
export const leaderBetStore = createStore<LeaderBet>()(() => ({ after: 0, server: null }));

function countUserActions(state: AppState): number {
  return withoutScriptedActions(currentTimeline(state).actionsUntil(state.cursor.step)).length;
}

export function isLeaderBetOpen(state: AppState, { after }: LeaderBet): boolean {
  return state.firstVisit && [0, after].includes(countUserActions(state));
}

/** Returns the server that the user has bet on, or null once another action has followed. */
export function getPredictedLeader(state: AppState, { after, server }: LeaderBet): Address | null {
  return server !== null && state.firstVisit && countUserActions(state) === after + 1 ? server : null;
}

/** Bets on a server, and crashes the leader to settle the bet. */
export function placeBet(server: Address, leader: Address): void {
  const state = appStore.getState();
  leaderBetStore.setState({ after: countUserActions(state), server });
  state.act({ do: 'crash', server: leader });
  state.play();
}

/** Asks for a new bet at the cursor. */
export function reopenBet(): void {
  leaderBetStore.setState({ after: countUserActions(appStore.getState()), server: null });
}
