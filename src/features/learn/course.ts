import { persistedAnswers } from '#page/scene/answers.ts';
import { isCourseActive, openSceneByRef } from '#page/scene/playlist.ts';
import { type Feature, getFeatures } from '#page/store/feature.ts';
import { mergeLists, persistedWork } from '#page/store/persisted-work.ts';
import type { AppState } from '#page/store/types.ts';
import { enterPlaylist } from '#page/store/view/page-actions.ts';
import { openRoute } from '#page/store/view/route.ts';
import {
  COURSE_CHAPTERS,
  COURSE_PARTS,
  COURSE_STEP_KINDS,
  type CourseChapter,
  type CoursePart,
  type CourseStepKind,
} from '#scenario/library/course.ts';
import { getLearnLabels } from './texts/labels.ts';

/** The subpage of the Learn page that recaps the rules. Each part of the course ends there. */
export const RECAP_PART = 'recap';

export interface CourseStep {
  readonly part: CoursePart;
  readonly chapter: CourseChapter;
  /** Counted from 1. */
  readonly chapterNumber: number;
  readonly kind: CourseStepKind;
  readonly name: string;
}

/** The steps that the user has left by going on, solved or not. What is solved is stored by the feature that judges it. */
const passedSteps = persistedWork<readonly string[]>('course', {
  read: (text) => [...(JSON.parse(text ?? '[]') as unknown[])].filter((key) => typeof key === 'string'),
  write: JSON.stringify,
  merge: mergeLists,
});

const toKey = ({ chapter, kind }: CourseStep): string => `${chapter.id}/${kind}`;
export const isPassed = (step: CourseStep): boolean => passedSteps.get().includes(toKey(step));

function markPassed(step: CourseStep): void {
  passedSteps.update((keys) => [...new Set([...keys, toKey(step)])]);
}

const listProviders = () => getFeatures().flatMap(({ getCourseSteps }) => getCourseSteps?.() ?? []);
export const findProvider = (kind: CourseStepKind) => listProviders().find((provider) => provider.kind === kind);

/** Returns the kind that a step is treated as. A sequel opens as a scene, and is listed with the scenes. */
export const getBaseKind = (kind: CourseStepKind) => (kind === 'sequel' ? 'scene' : kind);

/** Returns the steps in order, without those that no feature can open, such as the article in the single file. */
export function listCourseSteps(): readonly CourseStep[] {
  const kinds = COURSE_STEP_KINDS.filter((kind) => getBaseKind(kind) === 'scene' || findProvider(kind) !== undefined);
  const listChapterSteps = (part: CoursePart, chapter: CourseChapter): CourseStep[] =>
    kinds.flatMap((kind) => {
      const name = kind === 'article' ? `${part.articlePage}#${chapter.article}` : chapter[kind];
      return name === undefined
        ? []
        : { part, chapter, chapterNumber: COURSE_CHAPTERS.indexOf(chapter) + 1, kind, name };
    });
  return COURSE_PARTS.flatMap((part) => part.chapters.flatMap((chapter) => listChapterSteps(part, chapter)));
}

export function subscribeToCourseProgress(listener: () => void): () => void {
  const values = [passedSteps, persistedAnswers, ...listProviders().flatMap(({ solved }) => solved ?? [])];
  const stops = values.map(({ subscribe }) => subscribe(listener));
  return () => {
    for (const stop of stops) stop();
  };
}

/** Opens a step or, without one, the recap. */
export async function openCourseStep(step: CourseStep | undefined): Promise<void> {
  if (step === undefined) {
    openRoute('learn', RECAP_PART);
    return;
  }

  const enterPart = (): void => enterPlaylist(step.part.playlist);
  if (getBaseKind(step.kind) === 'scene') {
    await openSceneByRef({ id: step.name, variant: null }, enterPart);
  } else {
    enterPart();
    await findProvider(step.kind)?.open(step.name);
  }
}

type StepState = Pick<AppState, 'source' | 'scenario' | 'linkOptions'>;

function isOpen({ kind, name }: CourseStep, { source, scenario }: StepState): boolean {
  if (source.kind !== getBaseKind(kind)) return false;
  if ('id' in source) return source.id === name;
  return 'name' in source ? source.name === name : name in (scenario.rules ?? {});
}

/** Returns the open step and the one after it in its part. Empty outside the course. */
export function getCurrentAndNextStep(state: StepState): readonly CourseStep[] {
  const steps = isCourseActive(state) ? listCourseSteps() : [];
  const index = steps.findIndex((step) => isOpen(step, state));
  return index < 0 ? [] : steps.slice(index, index + 2).filter(({ part }) => part === steps[index]?.part);
}

interface RepeatedQuestion {
  readonly isLast: boolean;
  readonly goOn: () => Promise<void>;
}

/** The scenes that were opened only to ask a missed question again. */
export const repeatedQuestions = new WeakMap<AppState['source'], RepeatedQuestion>();

export const getCourseFollowUp: NonNullable<Feature['followUp']> = (state) => {
  const { toSequel, toTask, toRule, toChapter, toRecap } = getLearnLabels(state.language);
  const repeated = repeatedQuestions.get(state.source);
  if (repeated !== undefined)
    return { label: repeated.isLast ? toRecap : toSequel, open: repeated.goOn, followsAnswer: true };

  const [current, next] = getCurrentAndNextStep(state);
  if (current === undefined) return null;
  const open = (): Promise<void> => {
    markPassed(current);
    return openCourseStep(next);
  };
  if (next === undefined) return { label: toRecap, open };
  if (next.chapter !== current.chapter) return { label: toChapter(next.chapterNumber), open };
  if (next.kind === 'sequel') return { label: toSequel, open };
  return { label: next.kind === 'task' ? toTask : toRule, open };
};

/** Explains the status line at the start of the first scene, since it is on every screen of the course. */
export const getCourseHeadline: NonNullable<Feature['headline']> = (state) => {
  const [current] = state.cursor.atUs === 0 && !state.playing ? getCurrentAndNextStep(state) : [];
  const isFirstScene = current?.kind === 'scene' && current.chapterNumber === 1;
  return isFirstScene ? { below: getLearnLabels(state.language).aboutSafetyRules } : null;
};

/** The article is a page of its own. A part counts as read when the link at its end opens the chapter's scene. */
export const markArticlePartRead: NonNullable<Feature['openLink']> = (place, { page }) => {
  const [current] = getCurrentAndNextStep(place);
  const isLinked = place.runId !== page.runId;
  if (isLinked && current?.kind === 'scene' && place.cursor.step === 0) markPassed({ ...current, kind: 'article' });
  return place;
};
