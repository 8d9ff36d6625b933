import { Icon } from '#picture/svg/icons.tsx';
import { navigateByArrowKey } from '../commands/arrow-keys.ts';
import { Button } from '../controls/button.tsx';
import { findShownNote } from '../scene/note-navigation.ts';
import { openShareAtNote } from '../sharing/open-share.ts';
import { useAppState } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';

/** Back and Next lead from note to note, and elsewhere through the story's rows. */

export function BackButton({ hasLabel = false }: { readonly hasLabel?: boolean }) {
  const { back } = useTexts().reader;
  const isAtStart = useAppState((state) => {
    const shown = findShownNote(state);
    return shown === null ? state.cursor.step === 0 && !state.playing : shown === 0;
  });

  return (
    <Button
      variant="secondary"
      className="reader-back"
      aria-label={back}
      aria-disabled={isAtStart}
      onClick={() => isAtStart || navigateByArrowKey(-1)}
    >
      <Icon name="previous" size={16} /> {hasLabel && back}
    </Button>
  );
}

/** Goes to the next note. At the last one, it becomes *Reply*. */
export function NextButton() {
  const { next, reply } = useTexts().reader;
  const isAtLastNote = useAppState((state) => findShownNote(state) === state.notes.length - 1);

  return (
    <Button
      variant="primary"
      className="reader-next"
      onClick={isAtLastNote ? openShareAtNote : () => navigateByArrowKey(1)}
    >
      {isAtLastNote ? reply : next} {!isAtLastNote && <Icon name="next" size={16} />}
    </Button>
  );
}
