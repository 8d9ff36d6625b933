import { CHAPTERS, LIBRARY, type ListedScene } from 'virtual:library';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { persistedAnswers } from '../../../page/state/answers.ts';
import { seekToStop } from '../../../page/state/presenting.ts';
import { withLoadError } from '../../../page/state/resource-loading.ts';
import { closeRoute } from '../../../page/state/route.ts';
import type { App } from '../../../page/state/store.ts';
import type { ScenarioOrigin } from '../../../page/state/types.ts';
import { loadSceneScenario } from '../../../run/scenario/scene.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { getMessages, listLanguages, loadMessages } from '../../../texts/index.ts';
import { generateRandomQuestion } from '../model/random/generate.ts';
import {
  buildRandomQuestionScenario,
  type DifficultyLevel,
  type QuestionTextsByLanguage,
  RANDOM_QUESTION_KINDS,
  type RandomQuestionParams,
} from '../model/random/question.ts';
import { buildRandomQuestionTexts } from '../say.ts';

/** One question after the other: those of the scenes, and between and after them those of random runs. */

/** `about` is empty for anything, the title of a chapter, a kind of random question, or `RANDOM` for all kinds in turn. */
export const quizPreferencesStore = createStore<{ readonly about: string; readonly level: DifficultyLevel }>()(() => ({
  about: '',
  level: 1,
}));
export const RANDOM_QUESTIONS_SUBJECT = 'random';

/** The chapters, those about Raft first. */
export const QUIZ_CHAPTERS = [false, true].flatMap((isOther) =>
  CHAPTERS.filter(({ scenes }) => isMostlyNonRaft(scenes) === isOther),
);

function isMostlyNonRaft(scenes: readonly ListedScene[]): boolean {
  return scenes.filter(({ isLesson }) => isLesson).length > scenes.length / 2;
}

/** Of questions about anything, every third is a random one. */
const RANDOM_EVERY = 3;

/** The questions of scenes that were asked since the page was opened. One that was missed comes again at the next visit. */
const asked = new Set<string>();
let count = 0;
let lastRandom: RandomQuestionSource | null = null;

function findUnansweredStop({ id, questions }: ListedScene): number | undefined {
  return questions.find((beat) => persistedAnswers.get()[id]?.[beat] !== true && !asked.has(`${id} ${beat}`));
}

/** Opens a scene at its first question that is still open. */
export async function openSceneAtQuestion(app: App, scene: ListedScene): Promise<void> {
  const beat = findUnansweredStop(scene) ?? scene.questions[0] ?? 0;
  const found = await withLoadError('scene', loadSceneScenario(scene.id));
  if (!found.ok) return;
  asked.add(`${scene.id} ${beat}`);
  const source = { kind: 'scene', id: scene.id, variant: null, isPractised: true } as const;
  app.getState().openScenario(found.value, source);
  seekToStop(app, beat);
  closeRoute();
}

export async function openNextQuizQuestion(app: App): Promise<void> {
  const { about, level } = quizPreferencesStore.getState();
  const scenes =
    about === '' ? LIBRARY.filter(({ isLesson }) => !isLesson) : CHAPTERS.find(({ title }) => title === about)?.scenes;
  const scene = scenes?.find((one) => findUnansweredStop(one) !== undefined);
  count++;
  if (scene !== undefined && (about !== '' || count % RANDOM_EVERY !== 0)) return openSceneAtQuestion(app, scene);
  const kind = RANDOM_QUESTION_KINDS.find((one) => one === about) ?? null;
  const continuesSequence = lastRandom?.inTurn === true && kind === null && lastRandom.order.level === level;
  const source =
    continuesSequence && lastRandom !== null
      ? nextRandomQuestionSource(lastRandom)
      : createRandomQuestionSource(kind, level);
  app.getState().openScenario(await withLoadError('scene', loadRandomQuestionScenario(source.order)), source);
  lastRandom = source;
  seekToStop(app, 0);
  closeRoute();
}

const SEED_COUNT = 2 ** 32;

export type RandomQuestionSource = Extract<ScenarioOrigin, { readonly kind: 'random' }>;

/** A question that nobody has seen yet. */
export function createRandomQuestionSource(
  kind: RandomQuestionParams['kind'] | null,
  level: RandomQuestionParams['level'],
): RandomQuestionSource {
  const seed = Date.now() % SEED_COUNT;
  return { kind: 'random', order: { kind: kind ?? RANDOM_QUESTION_KINDS[0], level, seed }, inTurn: kind === null };
}

/** The question after this one. */
export function nextRandomQuestionSource({ order, inTurn }: RandomQuestionSource): RandomQuestionSource {
  const { kind, level, seed } = order;
  const next = RANDOM_QUESTION_KINDS[(RANDOM_QUESTION_KINDS.indexOf(kind) + 1) % RANDOM_QUESTION_KINDS.length] ?? kind;
  return { kind: 'random', order: { kind: inTurn ? next : kind, level, seed: (seed + 1) % SEED_COUNT }, inTurn };
}

/** The question as a scenario that speaks all languages of the page, as its link may be sent to anybody. */
export async function loadRandomQuestionScenario(order: RandomQuestionParams): Promise<Scenario> {
  await Promise.all(listLanguages().map(loadMessages));
  const question = generateRandomQuestion(order);
  const texts = Object.fromEntries(
    listLanguages().map((language) => [language, buildRandomQuestionTexts(question, getMessages(language))]),
  ) as QuestionTextsByLanguage;
  return buildRandomQuestionScenario(question, getMessages('en').randomQuestions[order.kind].title, texts);
}

/** Which questions were answered right, as long as the page is open. */
const resultsStore = createStore<ReadonlyMap<string, boolean>>()(() => new Map());

/** The first answer to a question counts. */
export function recordQuizAnswer(source: ScenarioOrigin, isRight: boolean): void {
  const name = `${JSON.stringify(source)} ${asked.size}`;
  const before = resultsStore.getState();
  if (!before.has(name)) resultsStore.setState(new Map(before).set(name, isRight), true);
}

export function useQuizScore(): { readonly right: number; readonly all: number } {
  const given = useStore(resultsStore);
  return { right: [...given.values()].filter((isRight) => isRight).length, all: given.size };
}
