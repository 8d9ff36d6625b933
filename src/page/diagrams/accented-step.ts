import { findSubject, getAnswerFocus } from '#story/moment/subject.ts';
import { getTopic } from '../scene/narration.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/store.ts';

/** Returns the step that a diagram accents: the displayed one, unless an answer is about another event or about none. */
export function useAccentedStep(step: number): number | null {
  return useAppState((state) => {
    const topic = getTopic(state);
    if (getAnswerFocus(topic) === undefined) return step;
    return findSubject(currentTimeline(state), step, topic, step)?.step ?? null;
  });
}
