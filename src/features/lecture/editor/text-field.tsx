import { type ComponentProps, type KeyboardEvent, type RefObject, useEffect, useId, useRef } from 'react';
import { focusInSight } from '#page/input/scrolling.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useSceneTextLocalizer } from '#page/store/texts.ts';
import type { TranslatedTextJson } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { toPlainText } from './plain-text.ts';

interface FieldProps extends Pick<ComponentProps<'textarea'>, 'ref' | 'autoFocus' | 'placeholder'> {
  readonly label: string;
  /** With a look, the label is the placeholder. `main` and `above` look like those lines of a headline. */
  readonly look?: 'inline' | 'main' | 'above';
}

/**
 * Makes Enter go on to the next text, while Shift Enter breaks the line. During IME composition, Enter confirms the
 * input.
 */
function focusNextOnEnter(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Enter' || event.shiftKey) return;
  event.preventDefault();
  const fields = [...(event.currentTarget.closest('.author-fields')?.querySelectorAll('textarea') ?? [])];
  focusInSight(fields[fields.indexOf(event.currentTarget) + 1]);
}

/** The latest request for the focus that a field has followed, as its run and its number. */
const focusRequest = pageState(() => ({ served: '' }));

/** Returns a ref for the field that takes the focus when a lecture, a stop or a slide has been added. */
export function useRequestedFocus<Field extends HTMLElement>(isWanted = true): RefObject<Field | null> {
  const field = useRef<Field>(null);
  const request = useAppState(({ runId, sceneEditor }) =>
    isWanted && sceneEditor?.focusRequests ? `${runId} ${sceneEditor.focusRequests}` : '',
  );

  useEffect(() => {
    if (request === '' || request === focusRequest().served) return;
    focusRequest().served = request;
    focusInSight(field.current);
  }, [request]);
  return field;
}

/** A text field that is as high as its text. */
export function GrowingField({
  label,
  look,
  value,
  onChange,
  placeholder = look && label,
  ...textarea
}: FieldProps & { readonly value: string; readonly onChange: (value: string) => void }) {
  const id = useId();
  return (
    <div className="author-line" data-look={look}>
      <label htmlFor={id} className={look && 'visually-hidden'}>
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
          onChange={(event) => onChange(toPlainText(event.target.value))}
        />
      </div>
    </div>
  );
}

/** Edits a text of a scene in the user's language. Without a translation of its own, it edits the only text, `en`. */
export function SceneTextField({
  text = { en: '' },
  onChange,
  ...field
}: FieldProps & {
  readonly text: TranslatedTextJson | undefined;
  readonly onChange: (text: TranslatedTextJson) => void;
}) {
  const localize = useSceneTextLocalizer();
  const language = useAppState((state) => state.language);
  const key = language in text ? language : 'en';
  return <GrowingField {...field} value={localize(text)} onChange={(value) => onChange({ ...text, [key]: value })} />;
}
