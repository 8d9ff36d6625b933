import { getLayout } from '../layout/use-layout.ts';
import { type DisplayedQuestion, getDisplayedQuestion } from '../scene/quiz.ts';
import { useAppStateShallow } from '../store/hooks.ts';
import { useSceneTextLocalizer } from '../store/texts.ts';
import type { AppStore } from '../store/types.ts';
import { splitMainText } from './main-text.ts';
import { Sentence } from './sentence.tsx';

/** Returns the question that stays at the top of the reading column while the headline goes on to its answer. */
export function getAskedQuestion(state: AppStore): DisplayedQuestion | null {
  const question = getLayout(state).column === 'reading' ? getDisplayedQuestion(state) : null;
  return question?.stage === 'asked' ? null : question;
}

/** Looks as the question did in the headline, so that a guess does not move the choices. */
export function AskedQuestion() {
  const localize = useSceneTextLocalizer();
  const question = useAppStateShallow(getAskedQuestion);
  if (question === null) return null;

  const premise = localize(question.json.text);
  const { large, small, isLong } = splitMainText(localize(question.json.question ?? ''));

  return (
    <div className="asked-question" data-stage={question.stage}>
      {premise !== '' && (
        <p className="asked-premise">
          <Sentence>{premise}</Sentence>
        </p>
      )}
      <h2 className={isLong ? 'asked-main long' : 'asked-main'}>
        <Sentence>{large}</Sentence>
      </h2>
      {small !== '' && (
        <p>
          <Sentence>{small}</Sentence>
        </p>
      )}
    </div>
  );
}
