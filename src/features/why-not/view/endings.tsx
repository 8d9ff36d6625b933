import { useCallback } from 'react';
import type { EntryId } from '#analysis/logs/entry-copies.ts';
import { findEntryFateAt } from '#languages/driver/model/entry-fate.ts';
import type { Ending, EntryEndings } from '#languages/driver/model/fate-types.ts';
import { observeMoment } from '#languages/driver/model/observed-moment.ts';
import { describeEntryFate } from '#languages/script/describe/entry-fate.ts';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useJob } from '#page/hooks/use-job.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { describeFirstViolation } from '../describe/first-violation.ts';
import { createEndingTimeline } from '../model/ending-timeline.ts';
import { getWhyNotTexts } from '../texts/index.ts';
import { AnswerCard } from './answer-card.tsx';
import { EndingCards } from './ending-cards.tsx';
import { SubjectHistory } from './question-history.tsx';

/** Says whether an entry can still be lost, and shows how it can end. */
export function FateAnswer({ entry }: { readonly entry: EntryId }) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const context = { name: useHostNamer(), texts };
  const { timeline, step } = useDisplayedStep();
  const violation = timeline.violations.find((one) => one.step <= step);

  const search = useCallback(
    () => findEntryFateAt(observeMoment(timeline, step), entry, violation !== undefined),
    [timeline, step, entry, violation],
  );
  const fate = useJob(search);
  const sentences = fate === null ? [texts.whyAnswers.fate.trying] : describeEntryFate(fate, context);
  if (violation !== undefined) sentences.unshift(describeFirstViolation(violation, context));

  return (
    <AnswerCard title={texts.whyNot.questions.lose} sentences={sentences} isBusy={fate === null}>
      {fate !== null && 'endings' in fate && <PlayableEndings endings={fate.endings} />}
      {fate !== null && !('endings' in fate) && <SubjectHistory subject={entry} />}
    </AnswerCard>
  );
}

/** Shows the two endings, each with a button that opens it as a what-if. */
export function PlayableEndings({ endings }: { readonly endings: EntryEndings }) {
  const { show } = useFeatureTexts(getWhyNotTexts).whyAnswers.fate;
  const { timeline, step } = useDisplayedStep();

  const open = (ending: Ending, title: string): void => {
    const { openBranch, seekStep } = appStore.getState();
    const branch = createEndingTimeline(timeline, step, ending);
    const lastStep = branch.steps;
    openBranch(branch, step, title, []);
    seekStep(lastStep);
  };
  return <EndingCards endings={endings} action={{ label: show, run: open }} />;
}
