import { hasStops } from '../store/current-run.ts';
import type { AppState } from '../store/types.ts';
import { getLayout } from './use-layout.ts';
import { isSmallScreen } from './viewport.ts';

/** Whether a scene's *Continue* stands in the playback bar, where a phone's reader has *Next*. */
export function isContinueInBar(state: AppState): boolean {
  const { shell, screen, isDebugging } = getLayout(state);
  return shell === 'app' && isSmallScreen(screen) && !isDebugging && hasStops(state);
}
