import './class.css';
import { useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { PrintOnlyContent } from '../../../page/shared/print-layout.tsx';
import { useText } from '../../../page/state/text.ts';
import { ModalDialog } from '../../../page/windows/modal-dialog.tsx';

/** Each letter has a colour, so that a lecturer can judge a full room at a glance. */
const LETTERS = ['A', 'B', 'C', 'D', 'E'] as const;

/** One sheet to fold. The style sheet can also give each letter a page of its own. */
export function PrintableAnswerCards() {
  return (
    <PrintOnlyContent className="class-sheet">
      {LETTERS.map((letter) => (
        <b key={letter} className="class-card" data-letter={letter}>
          {letter}
        </b>
      ))}
      <p>{useText().theClass.fold}</p>
    </PrintOnlyContent>
  );
}

/** A phone as a card. Once it is loaded it needs no network. */
export default function AnswerCardDialog() {
  const messages = useText().theClass;
  const [shown, setShown] = useState('');
  return (
    <ModalDialog title={messages.cardsLink} full>
      <div className="class-card class-held" data-letter={shown} role="status">
        {shown === '' ? <small>{messages.holdUp}</small> : shown}
      </div>
      <div className="ways class-letters-row">
        {LETTERS.map((letter) => (
          <Button key={letter} className="way" aria-pressed={letter === shown} onClick={() => setShown(letter)}>
            {letter}
          </Button>
        ))}
      </div>
    </ModalDialog>
  );
}
