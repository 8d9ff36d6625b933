import { CHAPTERS, LIBRARY, type ListedScene } from 'virtual:library';
import { useStore } from 'zustand';
import { persistedAnswers } from '#page/scene/answers.ts';
import { seekToStop } from '#page/scene/presenting.ts';
import { openTool } from '#page/scene/tools.ts';
import { beginNavigation } from '#page/store/navigation.ts';
import { createPageStore } from '#page/store/page-store.ts';
import { withLoadError } from '#page/store/resource-loading.ts';
import type { ScenarioOrigin } from '#page/store/types.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import type { Scenario } from '#scenario/types.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { listLanguages, loadTexts } from '#texts/index.ts';
import { buildRandomQuestionTexts } from '../describe.ts';
import { generateRandomQuestion } from '../model/random/generate.ts';
import {
  buildRandomQuestionScenario,
  type DifficultyLevel,
  type QuestionTextsByLanguage,
  RANDOM_QUESTION_KINDS,
  type RandomQuestionParams,
} from '../model/random/question.ts';
import { getPractiseTexts } from '../texts/index.ts';

/** Runs a quiz session: the questions of scenes, interleaved with and followed by randomly generated ones. */

interface QuizSession {
  /** Empty for any subject, a chapter title, a kind of random question, or `RANDOM_QUESTIONS_SUBJECT` for all in turn. */
  readonly about: string;
  readonly level: DifficultyLevel;
  /** Whether each question was answered correctly. */
  readonly results: ReadonlyMap<string, boolean>;
}

export const quizStore = createPageStore<QuizSession>(() => ({ about: '', level: 1, results: new Map() }));
export const RANDOM_QUESTIONS_SUBJECT = 'random';

/** The chapters, with those about Raft first. */
export const QUIZ_CHAPTERS = [false, true].flatMap((isOther) =>
  CHAPTERS.filter(({ scenes }) => isMostlyNonRaft(scenes) === isOther),
);

function isMostlyNonRaft(scenes: readonly ListedScene[]): boolean {
  return scenes.filter(({ isSmallProtocol }) => isSmallProtocol).length > scenes.length / 2;
}

/** Without a chosen subject, every third question is a random one. */
const RANDOM_EVERY = 3;

interface VisitState {
  /** The scene questions asked since the page was loaded. Those answered wrongly come up again on the next visit. */
  asked: Set<string>;
  count: number;
  lastRandom: RandomQuestionSource | null;
}

const visit = pageState<VisitState>(() => ({ asked: new Set(), count: 0, lastRandom: null }));

function findUnansweredStop({ id, questions }: ListedScene): number | undefined {
  return questions.find(
    (stopIndex) => persistedAnswers.get()[id]?.[stopIndex] !== true && !visit().asked.has(`${id} ${stopIndex}`),
  );
}

/** Opens a scene at its first question that has not been asked yet or answered correctly. */
export async function openSceneAtQuestion(scene: ListedScene): Promise<void> {
  const stopIndex = findUnansweredStop(scene) ?? scene.questions[0] ?? 0;
  const navigation = beginNavigation();
  const found = await withLoadError('scene', loadSceneScenario(scene.id));
  if (!found.ok || navigation.isSuperseded()) return;
  visit().asked.add(`${scene.id} ${stopIndex}`);
  const source = { kind: 'scene', id: scene.id, variant: null, isPractised: true } as const;
  openTool('exercise', { scenario: found.value, source });
  seekToStop(stopIndex);
}

export async function openNextQuizQuestion(): Promise<void> {
  const { about, level } = quizStore.getState();
  const scenes =
    about === ''
      ? LIBRARY.filter(({ isSmallProtocol }) => !isSmallProtocol)
      : CHAPTERS.find(({ title }) => title === about)?.scenes;
  const scene = scenes?.find((candidate) => findUnansweredStop(candidate) !== undefined);
  visit().count++;
  if (scene !== undefined && (about !== '' || visit().count % RANDOM_EVERY !== 0)) return openSceneAtQuestion(scene);
  const kind = RANDOM_QUESTION_KINDS.find((candidate) => candidate === about) ?? null;
  const { lastRandom } = visit();
  const continuesSequence = lastRandom?.inTurn === true && kind === null && lastRandom.order.level === level;
  const source = continuesSequence ? nextRandomQuestionSource(lastRandom) : createRandomQuestionSource(kind, level);
  const navigation = beginNavigation();
  const scenario = await withLoadError('scene', loadRandomQuestionScenario(source.order));
  if (navigation.isSuperseded()) return;

  openTool('exercise', { scenario, source });
  visit().lastRandom = source;
  seekToStop(0);
}

const SEED_COUNT = 2 ** 32;

export type RandomQuestionSource = Extract<ScenarioOrigin, { readonly kind: 'random' }>;

/** Creates the source for a new random question, seeded from the current time. */
export function createRandomQuestionSource(
  kind: RandomQuestionParams['kind'] | null,
  level: RandomQuestionParams['level'],
): RandomQuestionSource {
  const seed = Date.now() % SEED_COUNT;
  return { kind: 'random', order: { kind: kind ?? RANDOM_QUESTION_KINDS[0], level, seed }, inTurn: kind === null };
}

/** Returns the source of the random question that follows this one. */
export function nextRandomQuestionSource({ order, inTurn }: RandomQuestionSource): RandomQuestionSource {
  const { kind, level, seed } = order;
  const next = RANDOM_QUESTION_KINDS[(RANDOM_QUESTION_KINDS.indexOf(kind) + 1) % RANDOM_QUESTION_KINDS.length] ?? kind;
  return { kind: 'random', order: { kind: inTurn ? next : kind, level, seed: (seed + 1) % SEED_COUNT }, inTurn };
}

/** Builds a random question's scenario with texts in all languages, because its link may be shared with anybody. */
export async function loadRandomQuestionScenario(order: RandomQuestionParams): Promise<Scenario> {
  await Promise.all(listLanguages().map(loadTexts));
  const question = generateRandomQuestion(order);
  const texts = Object.fromEntries(
    listLanguages().map((language) => [language, buildRandomQuestionTexts(question, getPractiseTexts(language))]),
  ) as QuestionTextsByLanguage;
  return buildRandomQuestionScenario(question, getPractiseTexts('en').randomQuestions[order.kind].title, texts);
}

/** Records an answer. Only the first answer to each question counts. */
export function recordQuizAnswer(source: ScenarioOrigin, isRight: boolean): void {
  const name = `${JSON.stringify(source)} ${visit().asked.size}`;
  const before = quizStore.getState().results;
  if (!before.has(name)) quizStore.setState({ results: new Map(before).set(name, isRight) });
}

export function useQuizScore(): { readonly right: number; readonly all: number } {
  const given = useStore(quizStore).results;
  return { right: [...given.values()].filter((isRight) => isRight).length, all: given.size };
}
