import { createWeakCache } from '#base/memoize.ts';
import { isAtWhatIfOutcome } from '../scene/row-stepping.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { useTexts } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';

const getCachedIsLast = createWeakCache<object, boolean>();

function isAtLastRow(state: AppState): boolean {
  if (state.playing) return false;
  return getCachedIsLast(currentTimeline(state).spec, [state.cursor.step], () => isAtWhatIfOutcome(state));
}

/** At the last row of a presented what-if, says that the next press leaves it. */
export default function ReturnHint() {
  const { scenePlayback } = useTexts();
  const isScript = useAppState((state) => getCurrentRun(state).base === 'script');
  const isLast = useAppState(isAtLastRow);
  // It keeps its room, so that the picture does not move when it appears.
  return (
    <p role="status" style={{ visibility: isLast ? 'visible' : 'hidden' }}>
      {isScript ? scenePlayback.arrowToScript : scenePlayback.arrowToScene}
    </p>
  );
}
