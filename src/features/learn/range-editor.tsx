import { type ReactNode, useId } from 'react';
import { CheckboxField } from '#page/controls/fields.tsx';
import { peekSceneStops } from '#page/scene/item-stops.ts';
import { useLoadedStops } from '#page/scene/playlist-schedule.ts';
import { useAppState } from '#page/store/hooks.ts';
import { createSceneTextLocalizer, useFeatureTexts } from '#page/store/texts.ts';
import { type SceneItem, withSelection } from '#scenario/library/playlist.ts';
import { changeItem } from './playlist-edits.ts';
import { getLearnTexts } from './texts/index.ts';

type PlaylistTexts = ReturnType<typeof getLearnTexts>['playlistCards'];

/** Says what an item keeps of its scene, or returns null for all of it. The scene's stops should have been loaded. */
export function describeSelection(item: SceneItem, messages: PlaylistTexts): string | null {
  if (item.selection === undefined) return null;

  const count = peekSceneStops(item)?.stops.length;
  const { from = 1, to = count ?? from, questions = true } = item.selection;
  const range = from === 1 && to === count ? messages.allStops : messages.range(from, to);
  return questions ? range : messages.withoutQuestions(range);
}

interface RangeEditorProps {
  readonly item: SceneItem;
  readonly index: number;
  /** Further actions, beside the choice about questions. */
  readonly children: ReactNode;
}

/** Chooses the first and the last stop of an item by their sentences, and whether it asks its questions. */
export function RangeEditor({ item, index, children }: RangeEditorProps) {
  const { playlistCards: messages } = useFeatureTexts(getLearnTexts);
  const language = useAppState((state) => state.language);
  const id = useId();
  useLoadedStops([item]);

  const { stops = [], about } = peekSceneStops(item) ?? {};
  const localize = createSceneTextLocalizer(language, about);
  const { selection = {} } = item;
  const range = {
    from: Math.min(selection.from ?? 1, stops.length),
    to: Math.min(selection.to ?? Infinity, stops.length),
  };

  // An end that passes the other one takes it along.
  const choose = (end: 'from' | 'to', stop: number): void => {
    const from = end === 'from' ? stop : Math.min(range.from, stop);
    const to = end === 'to' ? stop : Math.max(range.to, stop);
    const chosen = { ...selection, from, to: to === stops.length ? undefined : to };
    changeItem(item, index, (current) => withSelection(current, chosen));
  };
  const setQuestions = (questions: boolean): void =>
    changeItem(item, index, (current) => withSelection(current, { ...selection, questions }));

  return (
    <div className="playlist-editor">
      <div className="place-row">
        {stops.some(({ question }) => question !== undefined) && (
          <CheckboxField label={messages.askQuestions} checked={selection.questions ?? true} onChange={setQuestions} />
        )}
        {children}
      </div>
      <table className="playlist-stops">
        <thead>
          <tr>
            <th>{messages.ends.from}</th>
            <th>{messages.ends.to}</th>
            <th colSpan={2}>{messages.stop}</th>
          </tr>
        </thead>
        <tbody>
          {stops.map(({ text, question }, stopIndex) => {
            const stop = stopIndex + 1;
            return (
              <tr key={stop} data-kept={stop >= range.from && stop <= range.to}>
                {(['from', 'to'] as const).map((end) => (
                  <td key={end}>
                    <label>
                      <input
                        type="radio"
                        name={id + end}
                        aria-label={messages.chooseEnd[end](stop)}
                        aria-describedby={`${id}${stop}`}
                        checked={range[end] === stop}
                        onChange={() => choose(end, stop)}
                      />
                    </label>
                  </td>
                ))}
                <td>{stop}</td>
                <td id={`${id}${stop}`}>
                  {localize(text)} {question !== undefined && <b>{localize(question)}</b>}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
