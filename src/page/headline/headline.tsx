import './headline.css';
import { useDeferredValue, useEffect } from 'react';
import { parseAddressOrThrow, parseMessageRef } from '../../engine/cluster/names.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { countDisplayColumns } from '../../picture/layout/text-metrics.ts';
import { ViolationIcon } from '../../picture/marks/icons.tsx';
import { type FocusJson, getChoiceText } from '../../run/scenario/types.ts';
import { useScreenReaderStep, useThrottledStep } from '../shared/throttled-step.ts';
import { ToolSlot } from '../shared/tool-slot.tsx';
import { growFromClickedCard, useEnterAnimation } from '../shell/motion.ts';
import { appStore, useAppState, useAppStateShallow } from '../state/hooks.ts';
import { computeCorrectAnswer, getDisplayedQuestion, isAwaitingAnswer } from '../state/quiz.ts';
import { getStopAtCursor } from '../state/scene-stops.ts';
import { useTools } from '../state/tool.ts';
import type { AppStore, Selection } from '../state/types.ts';
import {
  buildHeadline,
  describeStep,
  formatGuess,
  type HeadlineContent,
  type TextContext,
  toCorrectGuess,
  useTextContext,
} from './headline-content.ts';

/** So many letters fill two large lines. */
const MAX_MAIN_TEXT_LENGTH = 118;

/** The sentences of a text that fit into two large lines, at least the first; and the others. */
function splitMainText(text: string): readonly [large: string, small: string] {
  const ends = [...text.matchAll(/[.?!](?= \p{Lu})|[。？！]|.$/gu)].map(({ index }) => index + 1);
  const end = ends.filter((one) => countDisplayColumns(text.slice(0, one)) <= MAX_MAIN_TEXT_LENGTH).pop() ?? ends[0];
  return [text.slice(0, end), text.slice(end)];
}

/** The one place in which the page says what the picture shows. */
export function Headline() {
  const texts = useTextContext();
  const paced = useThrottledStep();
  // Tools have a say in it.
  useTools();
  const content = useAppStateShallow((state) => buildHeadline(state, texts, paced));
  const { kind, tag = '', above = '', main, below = '' } = content;
  const [large, small] = splitMainText(main);
  // Only the texts of a scene move in: events and states change while the picture moves.
  const box = useEnterAnimation<HTMLElement>(
    ['event', 'state', 'whatIf', 'broken'].includes(kind) ? null : main,
    growFromClickedCard,
  );
  useStopEffects();
  return (
    <>
      <section ref={box} className="headline" data-kind={kind} aria-label={texts.text.narration.region}>
        {tag + above !== '' && (
          <p className="headline-above">
            {tag !== '' && <b>{tag}</b>} {above}
          </p>
        )}
        <h2 className={countDisplayColumns(large) > MAX_MAIN_TEXT_LENGTH ? 'headline-main long' : 'headline-main'}>
          {kind === 'broken' && <ViolationIcon size={24} />}
          {large}
        </h2>
        {small + below !== '' && <p className="headline-below">{`${small} ${below}`}</p>}
        {paced.timeline.violations.length > 0 && <ToolSlot at="sentence" {...paced} />}
      </section>
      <LiveRegion content={content} />
    </>
  );
}

/** What a stop is about is selected when it is reached, and the styles know when a question is open. */
function useStopEffects(): void {
  const light = useAppState((state) => getStopAtCursor(state)?.focus?.light);
  const asks = useAppState(isAwaitingAnswer);
  useEffect(() => {
    if (light !== undefined) appStore.getState().select(toSelection(light));
  }, [light]);
  useEffect(() => {
    document.documentElement.toggleAttribute('data-asking', asks);
    return () => document.documentElement.removeAttribute('data-asking');
  }, [asks]);
}

/** The names in a scenario have been validated. */
function toSelection(light: NonNullable<FocusJson['light']>): Selection {
  if (typeof light !== 'string') return { kind: 'entry', ...light };
  const ref = parseMessageRef(light);
  if (ref !== null) return { kind: 'message', ref };
  const id = parseAddressOrThrow(light);
  return isClient(id) ? { kind: 'client', id } : { kind: 'server', id };
}

/**
 * For those who listen: the headline with the answers, and while the run plays an event now and then. It is empty at first,
 * because a screen reader says only what changes.
 */
function LiveRegion({ content: { kind, tag, above, main, below } }: { readonly content: HeadlineContent }) {
  const texts = useTextContext();
  const slow = useScreenReaderStep();
  const playing = useAppState((state) => state.playing);
  const answers = useAppState((state) => describeAnswers(state, texts));
  const parts = kind === 'answer' ? [tag, answers, main] : [tag, above, main, below, answers];
  const spoken = playing ? describeStep(slow, texts.text, texts.name) : parts.filter(Boolean).join(' ');
  return (
    <p className="visually-hidden" role={kind === 'broken' ? 'alert' : 'status'} aria-atomic="true">
      {useDeferredValue(spoken, '')}
    </p>
  );
}

function describeAnswers(state: AppStore, texts: TextContext): string {
  const { quiz, stage } = texts.text;
  const question = getDisplayedQuestion(state);
  if (question === null || question.stage === 'running') return '';
  const { json, beat } = question;
  if (question.stage === 'asked') {
    return (json.choices ?? [])
      .map((one, index) => `${stage.letter(index)}: ${texts.localize(getChoiceText(one))}`)
      .join('\n');
  }
  const right = toCorrectGuess(computeCorrectAnswer(state, beat));
  return right === null ? '' : `${quiz.rightIs(formatGuess(texts, json, right))}\n`;
}
