import './more-choices-hint.css';
import { useEffect, useRef, useState } from 'react';
import { Button } from '../controls/button.tsx';
import { scrollIntoSight } from '../input/scrolling.ts';
import { useTexts } from '../store/texts.ts';

/** A choice counts as in sight if this share of it is. */
const MIN_VISIBLE_SHARE = 0.9;

const findLastChoice = (hint: Element | null): Element | undefined =>
  [...(hint?.parentElement?.querySelectorAll('.button') ?? [])].at(-1);

/** Leads to the last choices of a question while a low screen cuts them off. Touch screens show no scrollbar. */
export default function MoreChoicesHint() {
  const { quiz } = useTexts();
  const hint = useRef<HTMLDivElement>(null);
  const [isCutOff, setCutOff] = useState(false);

  useEffect(() => {
    const last = findLastChoice(hint.current);
    if (last === undefined || typeof IntersectionObserver === 'undefined') return undefined;
    const observer = new IntersectionObserver(
      (entries) => setCutOff((entries.at(-1)?.intersectionRatio ?? 1) < MIN_VISIBLE_SHARE),
      { root: document, threshold: MIN_VISIBLE_SHARE },
    );
    observer.observe(last);
    return () => observer.disconnect();
  }, []);

  return (
    <div ref={hint} className="more-choices">
      {isCutOff && (
        // Tab reaches every choice by itself.
        <Button
          tabIndex={-1}
          title={quiz.moreChoices}
          aria-label={quiz.moreChoices}
          onClick={() => scrollIntoSight(findLastChoice(hint.current))}
        >
          ↓
        </Button>
      )}
    </div>
  );
}
