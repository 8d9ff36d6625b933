import { createElement, Fragment, memo, type ReactNode } from 'react';
import type { RunStop } from '#analysis/questions/answer.ts';
import { NOTHING_HIDDEN } from '#analysis/questions/hidden-values.ts';
import { listRaftStates } from '#engine/cluster/hosts.ts';
import type { World } from '#engine/cluster/types.ts';
import { listMentions, splitMentions } from '#picture/layout/mentions.ts';
import { getChoiceText } from '#scenario/types.ts';
import type { HomeworkScore } from '../scene/homework-score.ts';
import { narrator } from '../scene/narration.ts';
import { REVEALED_WITHOUT_GUESS } from '../scene/quiz.ts';
import { withoutWhatIf } from '../scene/survey.ts';
import type { SceneSurvey } from '../scene/survey-scene.ts';
import { getCurrentBranch } from '../store/current-run.ts';
import { useFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { countGradedQuestions } from '../store/scene/homework-stops.ts';
import { skipsQuestions } from '../store/scene/stop-selection.ts';
import { appStore } from '../store/store.ts';
import { type PageTextContext, useTextContext } from '../store/texts.ts';
import type { AppState } from '../store/types.ts';
import {
  buildHeadline,
  describeHomeworkResult,
  type HeadlineContent,
  listWrongGuessFeedback,
} from './headline-content.ts';
import { splitMainText } from './main-text.ts';
import { keepEquationsWhole } from './sentence.tsx';

/**
 * Invisible copies of the texts through which the picture stands still: those of all ordinary stops, or those of one
 * question and its answer. They lie on top of each other, so the browser reserves the height of the tallest, in any
 * language and at any width. Their words are CSS content, which cannot be found or copied.
 */

interface Props {
  readonly survey: SceneSurvey;
  /** The index of the stop whose question is displayed, if any. */
  readonly questionIndex: number | undefined;
}

/** Wraps nodes in a fragment. These lists are never reordered, so their items need no keys. */
const join = (nodes: readonly ReactNode[]): ReactNode => createElement(Fragment, null, ...nodes);

function renderWords(words: string, className?: string): ReactNode {
  return <span className={className} data-words={keepEquationsWhole(words)} />;
}

function renderHeadline(content: HeadlineContent, world: World, { texts, name }: PageTextContext): ReactNode {
  const { kind, above = '', main, below = '' } = content;
  const { large, small, isLong } = splitMainText(main);
  const tag = kind === 'answer' ? texts.quiz.wrong : content.tag;
  const mentions = listMentions(world, name, NOTHING_HIDDEN);
  const renderSentence = (sentence: string): ReactNode =>
    join(
      splitMentions(sentence, mentions).map((part) =>
        typeof part === 'string' ? renderWords(part) : renderWords(part.text, `spacer-${part.kind}`),
      ),
    );

  return (
    <div className="spacer-headline" data-for={kind}>
      {(tag !== undefined || above !== '') && (
        <div>
          {tag !== undefined && renderWords(`${tag} `, 'spacer-tag')}
          {renderSentence(above)}
        </div>
      )}
      <div className={isLong ? 'spacer-main long' : 'spacer-main'}>{renderSentence(large)}</div>
      {small + below !== '' && <div>{renderSentence(`${small} ${below}`)}</div>}
    </div>
  );
}

type Moment = Pick<AppState, 'cursor' | 'guesses'>;

/** Lists the opening and each stop that asks no question. */
function listOrdinaryMoments({ stops, positions }: SceneSurvey): Moment[] {
  const isSkipping = skipsQuestions(appStore.getState());
  const ordinary = positions.filter((_, stopIndex) => isSkipping || stops[stopIndex]?.question === undefined);
  const cursors = [{ step: 0, atUs: 0 }, ...ordinary.flatMap(({ asked }) => asked ?? [])];
  return cursors.map((cursor) => ({ cursor, guesses: {} }));
}

/** Lists a question, its answer, and the stops between them. */
function listQuestionMoments({ positions }: SceneSurvey, stopIndex: number): Moment[] {
  const { asked, decided } = positions[stopIndex] ?? {};
  if (asked === undefined) return [];

  const moments: Moment[] = [{ cursor: asked, guesses: {} }];
  if (decided === undefined) return moments;

  const later = positions.slice(stopIndex + 1).flatMap((position) => position.asked ?? []);
  for (const cursor of [...later.filter(({ step }) => step < decided.step), decided])
    moments.push({ cursor, guesses: { [stopIndex]: REVEALED_WITHOUT_GUESS } });
  return moments;
}

/**
 * Returns a score with the longest text, to reserve space for it. The real score of homework is not known in advance.
 */
function getLongestScore({ stops }: SceneSurvey): HomeworkScore {
  const all = Array.from({ length: countGradedQuestions(stops) }, (_, index) => index + 1);
  return { right: [], corrected: all.slice(0, 1), wrong: all.slice(1, 2), skipped: all.slice(2) };
}

export const HeadlineSpacer = memo(function HeadlineSpacer({ survey, questionIndex }: Props) {
  const context = useTextContext();
  // Features and the narrator add to the headlines once they have loaded.
  useFeatures();
  useAppState(narrator.peek);

  const { run: timeline } = survey;
  const scene = { ...appStore.getState(), ...withoutWhatIf(appStore.getState()) };
  const paused = {
    ...scene,
    branches: [{ ...getCurrentBranch(scene), timeline }],
    playing: false,
    dismissedStop: null,
  };
  const moments =
    questionIndex === undefined ? listOrdinaryMoments(survey) : listQuestionMoments(survey, questionIndex);
  const headlines = moments.map((moment) => {
    const { step } = moment.cursor;
    const content = buildHeadline({ ...paused, ...moment }, context, { timeline, step });
    const tallest =
      content.kind === 'result' ? describeHomeworkResult(getLongestScore(survey), context.texts) : content;
    return renderHeadline(tallest, timeline.worldAt(step), context);
  });

  return <div className="spacer head-spacer">{join(headlines)}</div>;
});

function renderForm(choices: readonly string[], lastRow: ReactNode, isReply = false): ReactNode {
  return (
    <div className="spacer-form" data-choices={choices.length} data-reply={isReply || undefined}>
      {join(choices.map((choice) => renderWords(choice, 'button spacer-answer')))}
      {lastRow}
    </div>
  );
}

/** Returns the form of an open question, and what is left of it after each wrong answer. */
function renderForms(stop: RunStop, { entries, fullestWorld }: SceneSurvey, context: PageTextContext): ReactNode[] {
  const { quiz } = context.texts;
  const skip = <div className="spacer-skip" />;
  const renderReply = (sentences: readonly string[]): ReactNode =>
    renderWords([...sentences, quiz.again].join(' '), 'spacer-reply');

  if (stop.tap !== undefined) {
    const replies = (stop.tap.replies ?? []).map(({ says }) => context.localize(says));
    const isIndex = 'index' in stop.tap;
    const targets = isIndex
      ? Array.from({ length: entries + 1 }, (_, index) => String(index))
      : listRaftStates(fullestWorld).map(({ id }) => context.name(id));
    const buttons = (
      <div className="live-buttons">
        {join([...targets, quiz.commit].map((label) => renderWords(label, 'spacer-tap')))}
      </div>
    );
    const picker = renderForm(
      [],
      join([renderWords(isIndex ? quiz.tapIndex : quiz.tapServers, 'spacer-hint'), buttons, skip]),
    );
    return [picker, ...['', ...replies].map((reply) => renderForm(['', ''], renderReply([reply]), true))];
  }

  const choices = stop.choices?.map((choice) => context.localize(getChoiceText(choice)));
  if (choices === undefined) return [renderForm([quiz.show], skip)];

  const longest = choices.toSorted((a, b) => b.length - a.length).slice(0, 2);
  const answered = choices.map((_, guess) =>
    renderForm(longest, renderReply(listWrongGuessFeedback(context, stop, guess)), true),
  );
  return [renderForm(choices, skip), ...answered];
}

export const AnswersSpacer = memo(function AnswersSpacer({ survey, questionIndex }: Props) {
  const context = useTextContext();
  const stop = survey.stops[questionIndex ?? -1];
  return stop && <div className="spacer asks-spacer">{join(renderForms(stop, survey, context))}</div>;
});
