import { type ComponentProps, type KeyboardEvent, useId } from 'react';
import { focusInSight } from '#page/input/scrolling.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useSceneTextLocalizer } from '#page/store/texts.ts';
import type { TranslatedTextJson } from '#scenario/types.ts';

interface Props extends Pick<ComponentProps<'textarea'>, 'ref' | 'autoFocus'> {
  readonly label: string;
  /** Shows the label as the placeholder, for a field in a row. */
  readonly isInline?: boolean;
  readonly text: TranslatedTextJson | undefined;
  readonly onChange: (text: TranslatedTextJson) => void;
}

/** Enter goes on to the next text, and Shift Enter breaks the line. During IME composition, Enter confirms the input. */
function focusNextOnEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Enter' || event.shiftKey) return;
  event.preventDefault();
  const fields = [...(event.currentTarget.closest('.author-fields')?.querySelectorAll('textarea') ?? [])];
  focusInSight(fields[fields.indexOf(event.currentTarget) + 1]);
}

/** Edits a text of a scene in the user's language. Without a translation of its own, it edits the only text, `en`. */
export function SceneTextField({ label, isInline = false, text = { en: '' }, onChange, ...textarea }: Props) {
  const id = useId();
  const localize = useSceneTextLocalizer();
  const language = useAppState((state) => state.language);
  const key = language in text ? language : 'en';
  const value = localize(text);
  const placeholder = isInline ? label : undefined;

  return (
    <div className="author-line">
      <label htmlFor={id} className={isInline ? 'visually-hidden' : undefined}>
        {label}
      </label>
      <div className="author-text" data-text={value === '' ? placeholder : value}>
        <textarea
          {...textarea}
          id={id}
          rows={1}
          onKeyDown={focusNextOnEnter}
          placeholder={placeholder}
          value={value}
          onChange={(event) => onChange({ ...text, [key]: event.target.value })}
        />
      </div>
    </div>
  );
}
