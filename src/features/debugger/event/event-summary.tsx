import './handler.css';
import { getHiddenValues } from '#page/scene/focus.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { describeArrival, useCurrentEvent } from './current-event.ts';
import { explainEventInRun } from './explain-event.ts';

/** Tells the current event in a few lines: what arrived, what happened, and why. */
export default function EventSummary() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const hidden = useAppState(getHiddenValues);
  const hidesAnswer = useAppState(isAwaitingAnswer);
  const { timeline, step, event } = useCurrentEvent();

  if (event === null) return <p className="event-summary">{texts.inspector.startHint}</p>;
  if (hidesAnswer) return <p className="event-summary">{texts.workbench.checksHidden}</p>;

  const { title, sentence, ruling } = explainEventInRun(timeline, event, name, texts);
  return (
    <p className="event-summary">
      <b>{describeArrival({ timeline, step }, hidden, { texts, name }) ?? title}</b> {ruling?.why ?? sentence}
    </p>
  );
}
