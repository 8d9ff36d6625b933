import { type ReactNode, useEffect, useRef } from 'react';
import { Button } from '#page/controls/button.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { closeWhyNotPanel } from '#page/layout/panes.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getWhyNotTexts } from '../texts/index.ts';

interface Props {
  readonly title: string;
  readonly sentences: readonly string[];
  readonly isBusy: boolean;
  readonly children?: ReactNode;
}

/** Shows a short answer above whatever supports it. */
export function AnswerCard({ title, sentences, isBusy, children }: Props) {
  const { whyNot, betweenSentences } = useFeatureTexts(getWhyNotTexts);
  const heading = useRef<HTMLHeadingElement>(null);

  // Focus the heading, so that screen readers read the answer from the start.
  useEffect(() => {
    focusInSight(heading.current);
  }, []);

  return (
    <section className="whynot" aria-label={whyNot.region} aria-busy={isBusy}>
      <p className="text-buttons insp-back">
        <Button onClick={() => closeWhyNotPanel()}>{whyNot.close}</Button>
      </p>
      <h2 className="visually-hidden" ref={heading} tabIndex={-1}>
        {title}
      </h2>
      <p className="insp-why">{sentences.join(betweenSentences)}</p>
      {children}
    </section>
  );
}
