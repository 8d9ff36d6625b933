import './headline.css';
import { useDeferredValue, useEffect } from 'react';
import { parseAddressOrThrow, parseMessageRef } from '../../engine/cluster/names.ts';
import { isClient } from '../../engine/simulation/types.ts';
import { countDisplayColumns } from '../../picture/layout/text-metrics.ts';
import { ViolationIcon } from '../../picture/marks/icons.tsx';
import { type FocusJson, getChoiceText } from '../../run/scenario/types.ts';
import { usePacedStep, useSpokenStep } from '../shared/paced.ts';
import { ToolParts } from '../shared/tool-parts.tsx';
import { fromChosenCard, useArrival } from '../shell/motion.ts';
import { currentBeat } from '../state/beats.ts';
import { appStore, useApp, useAppObject } from '../state/hooks.ts';
import { isAsking, rightAnswer, shownQuestion } from '../state/quiz.ts';
import { useTools } from '../state/tool.ts';
import type { AppStore, Selection } from '../state/types.ts';
import { guessText, headlineOf, rightGuess, type Said, sentenceOf, useWords, type Words } from './said.ts';

/** So many letters fill two large lines. */
const TWO_LINES = 118;

/** The sentences of a text that fit into two large lines, at least the first; and the others. */
function split(text: string): readonly [large: string, small: string] {
  const ends = [...text.matchAll(/[.?!](?= \p{Lu})|[。？！]|.$/gu)].map(({ index }) => index + 1);
  const end = ends.filter((one) => countDisplayColumns(text.slice(0, one)) <= TWO_LINES).pop() ?? ends[0];
  return [text.slice(0, end), text.slice(end)];
}

/** The one place in which the page says what the picture shows. */
export function Headline() {
  const words = useWords();
  const paced = usePacedStep();
  // Tools have a say in it.
  useTools();
  const said = useAppObject((state) => headlineOf(state, words, paced));
  const { kind, tag = '', above = '', main, below = '' } = said;
  const [large, small] = split(main);
  // Only the texts of a scene move in: events and states change while the picture moves.
  const box = useArrival<HTMLElement>(
    ['event', 'state', 'whatIf', 'broken'].includes(kind) ? null : main,
    fromChosenCard,
  );
  useStopInPicture();
  return (
    <>
      <section ref={box} className="headline" data-kind={kind} aria-label={words.text.narration.region}>
        {tag + above !== '' && (
          <p className="headline-above">
            {tag !== '' && <b>{tag}</b>} {above}
          </p>
        )}
        <h2 className={countDisplayColumns(large) > TWO_LINES ? 'headline-main long' : 'headline-main'}>
          {kind === 'broken' && <ViolationIcon size={24} />}
          {large}
        </h2>
        {small + below !== '' && <p className="headline-below">{`${small} ${below}`}</p>}
        {paced.timeline.violations.length > 0 && <ToolParts at="sentence" {...paced} />}
      </section>
      <Spoken said={said} />
    </>
  );
}

/** What a stop is about is selected when it is reached, and the styles know when a question is open. */
function useStopInPicture(): void {
  const light = useApp((state) => currentBeat(state)?.focus?.light);
  const asks = useApp(isAsking);
  useEffect(() => {
    if (light !== undefined) appStore.getState().select(selectionOf(light));
  }, [light]);
  useEffect(() => {
    document.documentElement.toggleAttribute('data-asking', asks);
    return () => document.documentElement.removeAttribute('data-asking');
  }, [asks]);
}

/** The names in a scenario have been validated. */
function selectionOf(light: NonNullable<FocusJson['light']>): Selection {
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
function Spoken({ said: { kind, tag, above, main, below } }: { readonly said: Said }) {
  const words = useWords();
  const slow = useSpokenStep();
  const playing = useApp((state) => state.playing);
  const answers = useApp((state) => spokenAnswers(state, words));
  const parts = kind === 'answer' ? [tag, answers, main] : [tag, above, main, below, answers];
  const spoken = playing ? sentenceOf(slow, words.text, words.name) : parts.filter(Boolean).join(' ');
  return (
    <p className="visually-hidden" role={kind === 'broken' ? 'alert' : 'status'} aria-atomic="true">
      {useDeferredValue(spoken, '')}
    </p>
  );
}

function spokenAnswers(state: AppStore, words: Words): string {
  const { quiz, stage } = words.text;
  const question = shownQuestion(state);
  if (question === null || question.stage === 'running') return '';
  const { json, beat } = question;
  if (question.stage === 'asked') {
    return (json.choices ?? [])
      .map((one, place) => `${stage.letter(place)}: ${words.say(getChoiceText(one))}`)
      .join('\n');
  }
  const right = rightGuess(rightAnswer(state, beat));
  return right === null ? '' : `${quiz.rightIs(guessText(words, json, right))}\n`;
}
