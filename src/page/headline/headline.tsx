import './headline.css';
import { useDeferredValue, useEffect } from 'react';
import { createWeakCache } from '#base/memoize.ts';
import { parseAddressOrThrow, parseMessageRef } from '#engine/cluster/names.ts';
import { isClient } from '#engine/simulation/types.ts';
import { ViolationIcon } from '#picture/svg/icons.tsx';
import { formatChoiceLabel, getChoiceLabels } from '#scenario/choice-labels.ts';
import { type FocusJson, getChoiceText } from '#scenario/types.ts';
import { formatGuess, toCorrectGuess } from '#texts/describe/guess.ts';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { growFromClickedCard, useEnterAnimation } from '../hooks/motion.ts';
import { useLayout } from '../layout/use-layout.ts';
import { lazyComponent } from '../loading/lazy-component.ts';
import { computeCorrectAnswer, getDisplayedQuestion, isAwaitingAnswer } from '../scene/quiz.ts';
import { findReceivedOriginal, getRunRules, hasStops } from '../store/current-run.ts';
import { useFeatures } from '../store/feature.ts';
import { useAppState, useAppStateShallow } from '../store/hooks.ts';
import { loadWithRetry } from '../store/resource-loading.ts';
import { getStopAtCursor } from '../store/scene/scene-stops.ts';
import { appStore } from '../store/store.ts';
import type { PageTextContext } from '../store/texts.ts';
import { useTextContext } from '../store/texts.ts';
import type { AppStore } from '../store/types.ts';
import type { Selection } from '../store/view/view-types.ts';
import { getAskedQuestion } from './asked-question.tsx';
import { buildHeadline, type HeadlineContent, outcomeNarrator } from './headline-content.ts';
import { splitMainText } from './main-text.ts';
import { OfferButton } from './offer-button.tsx';
import { Sentence } from './sentence.tsx';
import { useAnnouncement } from './use-announcement.ts';

const ReceivedChanges = lazyComponent(() => import('./received-changes.tsx'));

const cacheContent = createWeakCache<AppStore, HeadlineContent>();

export function useHeadlineContent(): HeadlineContent {
  const context = useTextContext();
  const paced = useDisplayedStep();
  // Features can modify the headline once they have loaded.
  const dependencies = [context.texts, paced.timeline, paced.step, useFeatures()];
  return useAppStateShallow((state) =>
    cacheContent(state, dependencies, () => buildHeadline(getNarratedState(state), context, paced)),
  );
}

/** The main caption, which describes what the picture shows. */
export function Headline() {
  const context = useTextContext();
  const content = useHeadlineContent();
  const { kind, tag = '', offer } = content;

  // The reading column already shows the question above its choices.
  const asked = context.localize(useAppState((state) => getAskedQuestion(state)?.json.question) ?? '');
  const above = content.above === asked ? '' : (content.above ?? '');
  const main = content.main === asked ? '' : content.main;
  const { large, small, isLong } = splitMainText(main);

  const below = small !== '' && content.isBelowOptional === true ? '' : (content.below ?? '');

  // Only scene narration is animated in; the other texts change too often during playback.
  const box = useEnterAnimation<HTMLElement>(
    ['row', 'event', 'state', 'whatIf', 'broken'].includes(kind) ? null : main,
    growFromClickedCard,
  );
  const original = useAppState(findReceivedOriginal);
  // Beside the story, the headline is only for screen readers.
  const { hasHeadline: isVisible, column } = useLayout();
  // The notes of a reply say what it has changed.
  const changes = original !== null && column !== 'notes' && <ReceivedChanges original={original} />;
  useStopEffects();
  useOutcomeNarrator();

  return (
    <>
      <section
        ref={box}
        className="headline"
        data-kind={kind}
        data-verdict={content.verdict}
        aria-label={context.texts.narration.region}
      >
        {isVisible && changes}
        {tag + above !== '' && (
          <p className="headline-above" data-not-raft={tag === context.texts.topbar.notRaft || undefined}>
            {tag !== '' && <b>{tag}</b>} <Sentence>{above}</Sentence>
          </p>
        )}
        {main !== '' && (
          <h2 className={isLong ? 'headline-main long' : 'headline-main'}>
            {kind === 'broken' && <ViolationIcon size={24} />}
            <Sentence>{large}</Sentence>
          </h2>
        )}
        {(small + below !== '' || offer !== undefined) && (
          <p className="headline-below">
            <Sentence>{`${small} ${below}`}</Sentence>
            {offer !== undefined && <OfferButton offer={offer} />}
          </p>
        )}
      </section>
      {!isVisible && changes}
    </>
  );
}

/**
 * Returns the state that the headline describes. While a step is played forwards, the headline tells each fact when the
 * picture shows it. A stop's text comes at once.
 */
function getNarratedState(state: AppStore): AppStore {
  const { glide, cursor, hasStepped } = state;
  if (glide === null || glide.drawn.step >= cursor.step || hasStops(state)) return state;
  // The sentences of the single events on the way would only flicker.
  return { ...state, cursor: hasStepped ? glide.from : glide.drawn };
}

function useOutcomeNarrator(): void {
  const isNeeded = useAppState((state) => getRunRules(state).arrows === 'whatIfRows');
  useEffect(() => {
    if (isNeeded) void loadWithRetry('rest', outcomeNarrator.load);
  }, [isNeeded]);
}

/** Selects the element that the current stop highlights, and sets `data-asking` while a question is open. */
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

/** Converts a stop's highlight target to a selection. Assumes that the scenario's names have been validated. */
function toSelection(light: NonNullable<FocusJson['light']>): Selection {
  if (typeof light !== 'string') return { kind: 'entry', ...light };
  const ref = parseMessageRef(light);
  if (ref !== null) return { kind: 'message', ref };
  const id = parseAddressOrThrow(light);
  return isClient(id) ? { kind: 'client', id } : { kind: 'server', id };
}

/**
 * Announces the headline and its answer options to screen readers; during playback only every few seconds. Starts
 * empty, because screen readers announce only changes. For that reason it must also outlast a change of the screen's
 * arrangement.
 */
export function HeadlineAnnouncer() {
  const { kind, tag, above, main, below } = useHeadlineContent();
  const context = useTextContext();
  const answers = useAppState((state) => describeAnswers(state, context));
  const frames = useAppState((state) => getStopAtCursor(state)?.figure?.frames) ?? [];
  const captions = frames.map(({ caption }) => context.localize(caption));
  const parts = kind === 'answer' ? [tag, answers, main] : [tag, above, main, below, answers, ...captions];
  const announced = useAnnouncement(parts.filter(Boolean).join(' '), kind === 'row' || kind === 'whatIf' ? main : null);
  return (
    <p className="visually-hidden" role={kind === 'broken' ? 'alert' : 'status'} aria-atomic="true">
      {useDeferredValue(announced, '')}
    </p>
  );
}

function describeAnswers(state: AppStore, context: PageTextContext): string {
  const { quiz } = context.texts;
  const question = getDisplayedQuestion(state);
  if (question === null || question.stage === 'running') return '';
  const { json, stopIndex } = question;
  if (question.stage === 'asked') {
    const labels = getChoiceLabels(state.scenario);
    return (json.choices ?? [])
      .map((choice, index) => `${formatChoiceLabel(labels, index)}: ${context.localize(getChoiceText(choice))}`)
      .join('\n');
  }
  const right = toCorrectGuess(computeCorrectAnswer(state, stopIndex));
  return right === null ? '' : `${quiz.rightIs(formatGuess(context, json, right))}\n`;
}
