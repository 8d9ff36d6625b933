import { useMemo } from 'react';
import { explainDefeat, explainWhoCanWin } from '#languages/driver/model/procedures/winners.ts';
import type { Remark } from '#languages/driver/model/remarks.ts';
import { startDriver } from '#languages/driver/model/start.ts';
import { describeRemark } from '#languages/script/describe/script.ts';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { getWhyNotTexts } from '../texts/index.ts';
import { AnswerCard } from './answer-card.tsx';

/** Says who can win an election, and why each other running server cannot, as a script would at this moment. */
export function WinnersAnswer() {
  const texts = useFeatureTexts(getWhyNotTexts);
  const name = useHostNamer();
  const { timeline, step } = useDisplayedStep();

  const { summary, defeats } = useMemo(() => {
    const driver = startDriver({ spec: timeline.spec, world: timeline.worldAt(step) });
    const running = driver.servers.filter((server) => driver.run.host(server).up);
    return { summary: explainWhoCanWin(driver), defeats: running.map((server) => explainDefeat(driver, server)) };
  }, [timeline, step]);

  const describe = (remarks: readonly Remark[]): string[] =>
    remarks.map((remark) => describeRemark(remark, { name, texts }));
  const paragraphs = defeats
    .filter((remarks) => remarks !== null)
    .map((remarks) => describe(remarks).join(texts.betweenSentences));

  return (
    <AnswerCard title={texts.whyNot.questions.winners} sentences={describe(summary)} isBusy={false}>
      {paragraphs.map((paragraph) => (
        <p key={paragraph}>{paragraph}</p>
      ))}
    </AnswerCard>
  );
}
