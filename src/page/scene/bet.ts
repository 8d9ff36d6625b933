import type { Address } from '#engine/simulation/types.ts';
import { recordBet } from '../store/scene/scene-actions.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import type { AppState } from '../store/types.ts';
import type { LeaderBet } from '../store/view/view-types.ts';
import { withoutScriptedActions } from './first-run.ts';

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
  recordBet({ after: countUserActions(state), server });
  state.applyActions({ do: 'crash', server: leader });
  state.play();
}

/** Asks for a new bet at the cursor. */
export function reopenBet(): void {
  recordBet({ after: countUserActions(appStore.getState()), server: null });
}
