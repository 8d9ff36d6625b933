import { findSubject, getAnswerFocus, getEmphasis, isAboutNoMessage } from '#story/moment/subject.ts';
import { getTopic } from '../scene/narration.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';

/** Returns the step that a diagram accents: the displayed one, unless a stop or an answer is about another event or about none. */
export function useAccentedStep(step: number): number | null {
  return useAppState((state) => {
    const topic = getTopic(state);
    const emphasis = getEmphasis(topic);
    if (isAboutNoMessage(emphasis)) return null;
    if (getAnswerFocus(topic) === undefined && emphasis.event === undefined) return step;
    return findSubject(currentTimeline(state), step, topic, step)?.step ?? null;
  });
}
