import './class.css';
import { useState } from 'react';
import { useFeatureTexts } from '#page/api/state.ts';
import { Button, ModalDialog, PrintOnlyContent } from '#page/api/ui.ts';
import { getClassTexts } from '../texts/index.ts';

/**
 * The letters of the answer cards. Each has its own colour, so the lecturer can judge a full lecture hall at a glance.
 */
const LETTERS = ['A', 'B', 'C', 'D', 'E'] as const;

/** A foldable sheet of answer cards. The print style sheet can also put each letter on its own page. */
export function PrintableAnswerCards() {
  return (
    <PrintOnlyContent className="class-sheet">
      {LETTERS.map((letter) => (
        <b key={letter} className="class-card" data-letter={letter}>
          {letter}
        </b>
      ))}
      <p>{useFeatureTexts(getClassTexts).theClass.fold}</p>
    </PrintOnlyContent>
  );
}

/** Turns a phone into an answer card. It needs no network once loaded. */
export default function AnswerCardDialog() {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const [shown, setShown] = useState('');
  return (
    <ModalDialog title={messages.cardsLink} full>
      <div className="class-card class-held" data-letter={shown} role="status">
        {shown === '' ? <small>{messages.holdUp}</small> : shown}
      </div>
      <div className="live-buttons class-letters-row">
        {LETTERS.map((letter) => (
          <Button key={letter} className="live-button" aria-pressed={letter === shown} onClick={() => setShown(letter)}>
            {letter}
          </Button>
        ))}
      </div>
    </ModalDialog>
  );
}
