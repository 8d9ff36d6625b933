import './ending-cards.css';
import type { Ending, EndingKind, EntryEndings } from '#languages/driver/model/fate-types.ts';
import { formatEnding } from '#languages/script/describe/entry-fate.ts';
import { Button } from '#page/controls/button.tsx';
import { useHostNamer, useTexts } from '#page/store/texts.ts';

interface Props {
  readonly endings: EntryEndings;
  readonly action: { readonly label: string; readonly run: (ending: Ending, outcome: string) => void } | null;
}

/** Shows the lines after which an entry survives, and those after which it is doomed. */
export function EndingCards({ endings, action }: Props) {
  const { titles, outcomes } = useTexts().whyAnswers.fate;
  const name = useHostNamer();

  const renderCard = (kind: EndingKind) => {
    const ending = endings[kind];
    if (ending === null) return null;
    return (
      <section aria-label={titles[kind]}>
        <header>
          <h3>{titles[kind]}</h3>
          {action !== null && (
            <Button variant="quiet" onClick={() => action.run(ending, outcomes[kind])}>
              {action.label}
            </Button>
          )}
        </header>
        <pre>{formatEnding(ending, name).join('\n')}</pre>
      </section>
    );
  };

  return (
    <div className="ending-cards">
      {renderCard('kept')}
      {renderCard('lost')}
    </div>
  );
}
