import { hasOnlyOwnActions } from '#page/store/branches/scenario-actions.ts';
import type { Feature } from '#page/store/feature.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import type { AppState } from '#page/store/types.ts';
import type { ClassWhatIf } from '#scenario/library/playlist.ts';
import { getLectureLabels } from '../texts/labels.ts';

type OpenWhatIf = Pick<ClassWhatIf, 'id' | 'title' | 'outcome' | 'endStep'>;

declare module '#page/store/types.ts' {
  interface ScenarioOriginParams {
    /** A what-if from class, which is open as a detour of its scene. */
    classWhatIf: OpenWhatIf;
  }
}

/** Returns the what-if from class that is on the screen, unless the user has changed it. */
export function getOpenWhatIf(state: AppState): OpenWhatIf | null {
  const { source, scenario } = state;
  return source.kind === 'classWhatIf' && hasOnlyOwnActions(scenario, currentTimeline(state)) ? source : null;
}

/**
 * Returns the headline of an open what-if from class. Its outcome is told only at its last step, since it is true only
 * there.
 */
export const getWhatIfHeadline: NonNullable<Feature['headline']> = (state, { kind }) => {
  const whatIf = getOpenWhatIf(state);
  if (whatIf === null) return null;

  const heading = { tag: getLectureLabels(state.language).fromClass, above: whatIf.title };
  const isAtEnd = state.cursor.step === whatIf.endStep && !state.playing && whatIf.outcome !== '';
  if (!isAtEnd) return heading;
  return kind === 'broken' ? { ...heading, below: whatIf.outcome } : { ...heading, main: whatIf.outcome, below: '' };
};
