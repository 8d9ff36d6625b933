import type { TableLayers } from '#picture/logs/table-types.ts';
import { getLayout } from '../layout/use-layout.ts';
import { getTopic, narrator } from '../scene/narration.ts';
import { isAwaitingAnswer } from '../scene/quiz.ts';
import type { AppState } from '../store/types.ts';

/** Returns what the moment adds to the server table, or undefined until that code has loaded. */
export function getShownTableLayers(state: AppState): TableLayers | undefined {
  const reservedColumns = getLayout(state).stage?.tallyColumns ?? null;
  return narrator.peek()?.getTableLayers(state, getTopic(state), reservedColumns);
}

/** Whether the ring can do without its lists of members. A question keeps them, since they may be its premises. */
export function showsVotersAsSeats(state: AppState): boolean {
  const { beside } = getLayout(state);
  const hasTable = beside.some((slot) => slot.active === 'logs');
  return hasTable && !isAwaitingAnswer(state) && (getShownTableLayers(state)?.tallies?.shown ?? 0) > 0;
}

/** Whether the requests have rows beside the ring: below the logs, or in the space-time diagram. */
export function showsRequestRows(state: AppState): boolean {
  const { beside, tabs } = getLayout(state);
  return state.hasRequestRows || [...beside, tabs].some((slot) => slot?.active === 'spaceTime');
}
