import { useState } from 'react';
import type { RunStop } from '#analysis/questions/answer.ts';
import { omit } from '#base/omit.ts';
import { Button } from '#page/controls/button.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { getRunStops } from '#page/store/scene/scene-stops.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { StopJson, TranslatedTextJson, TriggerJson } from '#scenario/types.ts';
import { getLectureTexts } from '../texts/index.ts';
import { QuestionAnswerEditor } from './answer-fields.tsx';
import { changeStop } from './scene-edits.ts';
import { type NarrationKind, readNarration, rewriteScript, withNarration } from './script-stops.ts';
import { GrowingField, SceneTextField, useRequestedFocus } from './text-field.tsx';

interface Props {
  readonly stop: StopJson;
  /** Its index among the stops that the scenario stores. */
  readonly index: number;
}

function changeOptional({ stop, index }: Props, member: 'because' | 'notes', text: TranslatedTextJson): void {
  changeStop(index, text.en === '' ? omit(stop, member) : { ...stop, [member]: text }, member);
}

/** The headline of a stop: its narration, or its question below the situation. */
export function StopWords({ stop, index }: Props) {
  const { author } = useFeatureTexts(getLectureTexts);
  const main = useRequestedFocus<HTMLTextAreaElement>();
  const field = (member: 'question' | 'text', label: string, look: 'above' | 'main') => (
    <SceneTextField
      ref={look === 'main' ? main : null}
      look={look}
      label={label}
      text={stop[member]}
      onChange={(text) => changeStop(index, { ...stop, [member]: text }, member)}
    />
  );

  return (
    <>
      {stop.momentLost === true && (
        <p className="author-row">
          <span>{author.aboutMomentLost}</span>
          <Button variant="quiet" onClick={() => changeStop(index, omit(stop, 'momentLost'))}>
            {author.keepHere}
          </Button>
        </p>
      )}
      {stop.question === undefined ? field('text', author.text, 'main') : field('text', author.situation, 'above')}
      {stop.question !== undefined && field('question', author.question, 'main')}
    </>
  );
}

export function StopAnswers(props: Props) {
  const { author } = useFeatureTexts(getLectureTexts);
  const { stop, index } = props;
  const formatPosition = ({ at, afterStep, when }: TriggerJson): string => {
    if (at !== undefined) return author.at(Math.round(at));
    return afterStep === undefined ? author.onEvent(when?.type ?? '') : author.after(afterStep);
  };

  return (
    <div className="editor-answers">
      <QuestionAnswerEditor stop={stop} index={index} onChange={(next, field) => changeStop(index, next, field)} />
      <SceneTextField
        label={author.because}
        text={stop.because}
        onChange={(text) => changeOptional(props, 'because', text)}
      />
      <p className="author-hint">
        {stop.reveal === undefined ? author.revealAtOnce : author.revealAt(formatPosition(stop.reveal))}
      </p>
    </div>
  );
}

export function StopNotes(props: Props) {
  const { author } = useFeatureTexts(getLectureTexts);
  return (
    <SceneTextField
      label={author.notes}
      text={props.stop.notes}
      onChange={(text) => changeOptional(props, 'notes', text)}
    />
  );
}

/** The `say:` or the `note:` of a script's line. */
export function LineField({ stop, kind }: { readonly stop: RunStop; readonly kind: NarrationKind }) {
  const { author } = useFeatureTexts(getLectureTexts);
  const script = useAppState(({ scenario }) => scenario.script?.text ?? '');
  const stops = useAppState(getRunStops).filter(({ line }) => line !== undefined);
  const stored = readNarration(script, stops, stop, kind);
  const index = stops.indexOf(stop);

  // A line has no room for a space at its end, and not for every text. The field keeps those while its line is the same.
  const [typed, setTyped] = useState<{ text: string; script: string; index: number; isRefused: boolean } | null>(null);
  const pending = typed?.script === script && typed.index === index ? typed : null;
  const isOwnStop = kind === 'say' && stop.parts === undefined && stop.outcome === undefined;

  const type = (text: string): void => {
    const edited = withNarration(script, stops, stop, kind, text);
    // Without its words, a stop that is only a `say:` would go while they are being retyped.
    const isEmptied = isOwnStop && text.trim() === '';
    const isWritten = !isEmptied && (edited === script || rewriteScript(edited, `line ${index} ${kind}`));
    setTyped({ text, script: isWritten ? edited.trimEnd() : script, index, isRefused: !isWritten && !isEmptied });
  };

  const line = stop.parts?.question || stop.parts?.action || stop.text.en;
  return (
    <>
      {kind === 'note' && <GrowingField label={author.notes} value={pending?.text ?? stored} onChange={type} />}
      {kind === 'say' && (
        <>
          <GrowingField
            look={stop.question === undefined ? 'main' : 'above'}
            label={stop.question === undefined ? author.text : author.situation}
            placeholder={stop.question === undefined ? line : author.situation}
            value={pending?.text ?? stored}
            onChange={type}
          />
          {stop.question !== undefined && <p className="editor-asked">{stop.question.en}</p>}
          <p className="author-hint">{stop.outcome || stop.because?.en}</p>
        </>
      )}
      {pending?.isRefused === true && <small role="alert">{author.notALine}</small>}
    </>
  );
}
