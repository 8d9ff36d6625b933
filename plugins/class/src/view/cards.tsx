import './class.css';
import { useState } from 'react';
import { useFeatureTexts } from '#page/api/state.ts';
import { Button, ModalDialog, PrintOnlyContent } from '#page/api/ui.ts';
import { getClassTexts } from '../texts/index.ts';

/**
 * The letters of the answer cards. Each has its own colour, so the lecturer can judge a full lecture hall at a glance.
 */
const LETTERS: readonly string[] = ['A', 'B', 'C', 'D', 'E'];

/** A card also has a number, for questions whose choices are numbered. */
function CardFace({ letter }: { readonly letter: string }) {
  return (
    <span>
      {letter} <span className="class-card-number">{LETTERS.indexOf(letter) + 1}</span>
    </span>
  );
}

/** A foldable sheet of answer cards. The print style sheet can also put each letter on its own page. */
export function PrintableAnswerCards() {
  return (
    <PrintOnlyContent className="class-sheet">
      {LETTERS.map((letter) => (
        <b key={letter} className="class-card" data-letter={letter}>
          <CardFace letter={letter} />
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
        {shown === '' ? <small>{messages.holdUp}</small> : <CardFace letter={shown} />}
      </div>
      <div className="live-buttons class-letters-row">
        {LETTERS.map((letter) => (
          <Button key={letter} variant="secondary" aria-pressed={letter === shown} onClick={() => setShown(letter)}>
            <CardFace letter={letter} />
          </Button>
        ))}
      </div>
    </ModalDialog>
  );
}
