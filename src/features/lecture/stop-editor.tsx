import { useEffect, useRef } from 'react';
import { omit } from '#base/omit.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { Button } from '#page/controls/button.tsx';
import { focusInSight } from '#page/input/scrolling.ts';
import { useAppState } from '#page/store/hooks.ts';
import { findStopByIndex, getStopFinder } from '#page/store/scene/scene-stops.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { StopJson, TriggerJson } from '#scenario/types.ts';
import { compareCursors } from '#timeline/stop-finder.ts';
import { QuestionAnswerEditor } from './answer-fields.tsx';
import { BLANK_QUESTION, getCursorPosition, moveStopToCursor, toRunStopIndex } from './editing.ts';
import { SceneTextField } from './text-field.tsx';
import { getLectureTexts } from './texts/index.ts';

interface Props {
  readonly stop: StopJson;
  readonly onChange: (stop: StopJson) => void;
}

/** Edits a stop. Changes apply immediately, so the picture beside it is the preview. */
export function StopEditor({ stop, index, onChange }: Props & { readonly index: number }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const first = useRef<HTMLTextAreaElement>(null);
  const focusRequests = useAppState((state) => state.sceneEditor?.focusRequests ?? 0);
  const isAtAnyStop = useAppState((state) => getStopFinder(state).at(state.cursor) !== null);

  useEffect(() => {
    if (focusRequests > 0) focusInSight(first.current);
  }, [focusRequests]);

  const asks = stop.question !== undefined;
  const required = (member: 'question' | 'text', label: string, isFirst: boolean) => (
    <SceneTextField
      ref={isFirst ? first : null}
      label={label}
      text={stop[member]}
      onChange={(text) => onChange({ ...stop, [member]: text })}
    />
  );
  const optional = (member: 'because' | 'notes') => (
    <SceneTextField
      label={author[member]}
      text={stop[member]}
      onChange={(text) => onChange(text.en === '' ? omit(stop, member) : { ...stop, [member]: text })}
    />
  );
  const toggleQuestion = (): void =>
    onChange(
      asks
        ? omit(stop, 'question', 'choices', 'answer', 'tap', 'reveal', 'because', 'answerFocus')
        : { ...stop, ...BLANK_QUESTION },
    );

  return (
    <div className="author-fields">
      {stop.momentLost === true && (
        <p className="author-row">
          <span>{author.aboutMomentLost}</span>
          <Button variant="quiet" onClick={() => onChange(omit(stop, 'momentLost'))}>
            {author.keepHere}
          </Button>
        </p>
      )}
      <Button
        variant="quiet"
        disabled={isAtAnyStop}
        title={author.moveHelp}
        onClick={() => moveStopToCursor(stop, index)}
      >
        {author.moveHere}
      </Button>
      {asks && required('question', author.question, true)}
      {asks && <QuestionAnswerEditor stop={stop} index={index} onChange={onChange} />}
      {asks && optional('because')}
      {required('text', asks ? author.situation : author.text, !asks)}
      {optional('notes')}
      {asks && <RevealField stop={stop} index={index} onChange={onChange} />}
      {stop.figure === undefined && (
        <>
          <HighlightField stop={stop} onChange={onChange} />
          <Button variant="quiet" onClick={toggleQuestion}>
            {asks ? author.removeQuestion : author.addQuestion}
          </Button>
        </>
      )}
    </div>
  );
}

/** Sets the moment up to which the run plays before it shows the answer. That moment must come after the question. */
function RevealField({ stop: stopJson, index, onChange }: Props & { readonly index: number }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const formatPosition = usePositionFormatter();
  const isLater = useAppState((state) => {
    const stop = findStopByIndex(getStopFinder(state), toRunStopIndex(state, index));
    return stop !== null && compareCursors(state.cursor, stop) > 0;
  });

  return (
    <p className="author-row">
      <span>
        {stopJson.reveal === undefined ? author.revealAtOnce : author.revealAt(formatPosition(stopJson.reveal))}
      </span>
      {isLater && (
        <Button variant="quiet" onClick={() => onChange({ ...stopJson, reveal: getCursorPosition() })}>
          {author.revealHere}
        </Button>
      )}
      {stopJson.reveal !== undefined && (
        <Button variant="quiet" onClick={() => onChange(omit(stopJson, 'reveal'))}>
          {author.removeReveal}
        </Button>
      )}
    </p>
  );
}

/** A button that makes the stop highlight whatever is currently selected in the diagram. */
function HighlightField({ stop, onChange }: Props) {
  const { author } = useFeatureTexts(getLectureTexts);

  const highlightSelection = (): void => {
    const { selection } = appStore.getState();
    const light =
      selection?.kind === 'server' || selection?.kind === 'client'
        ? formatAddress(selection.id)
        : selection?.kind === 'entry'
          ? { index: selection.index, term: selection.term }
          : undefined;
    const { light: _, ...rest } = stop.focus ?? {};
    const focus = light === undefined ? rest : { ...rest, light };
    onChange(Object.keys(focus).length === 0 ? omit(stop, 'focus') : { ...stop, focus });
  };

  const light = stop.focus?.light;
  return (
    <p className="author-row">
      <Button variant="quiet" onClick={highlightSelection}>
        {author.lightSelected}
      </Button>
      {light !== undefined && author.lit(typeof light === 'string' ? light : `${light.index} (${light.term})`)}
    </p>
  );
}

/** Returns a function that formats a stop's position. */
export function usePositionFormatter(): (position: TriggerJson) => string {
  const { author } = useFeatureTexts(getLectureTexts);
  return ({ at, afterStep, when }) => {
    if (at !== undefined) return author.at(Math.round(at));
    if (afterStep !== undefined) return author.after(afterStep);
    return author.onEvent(when?.type ?? '');
  };
}
