import { useState } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Words } from '../../../page/headline/said.ts';
import { Button } from '../../../page/shared/button.tsx';
import { appStore, useApp } from '../../../page/state/hooks.ts';
import { naming } from '../../../page/state/missing.ts';
import { closePlace } from '../../../page/state/place.ts';
import { goToBeat, makeNext } from '../../../page/state/presenting.ts';
import { inPlaceOf } from '../../../page/state/quiz.ts';
import type { App } from '../../../page/state/store.ts';
import { useNames, useSay, useText } from '../../../page/state/text.ts';
import type { AppState, Source } from '../../../page/state/types.ts';
import { ChoiceField } from '../../../page/windows/fields.tsx';
import { quizItems } from '../../../page/windows/quiz-items.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { languages, loadMessages, messagesOf } from '../../../texts/index.ts';
import { fill } from '../../../texts/text.ts';
import { drawQuestion } from '../model/random/draw.ts';
import {
  LEVELS,
  type Level,
  RANDOM_KINDS,
  type RandomKind,
  type RandomOrder,
  scenarioOf,
  type TextsByLanguage,
} from '../model/random/question.ts';
import { randomTexts } from '../say.ts';
import { type Listed, Ways } from './questions.tsx';

const ANY = 'any';
const ON_A_SHEET = 10;

/** Which questions are to be drawn: one after the other on the page, or ten at once on paper. */
export function RandomQuestions() {
  const text = useText();
  const words = { text, say: useSay(), name: useNames() };
  const { randomQuestions, quiz } = text;
  const [kind, setKind] = useState<RandomKind | null>(null);
  const [level, setLevel] = useState<Level>(1);
  const [items, setItems] = useState<readonly Listed[]>([]);
  const { right, all } = useRandomScore();
  const kinds = RANDOM_KINDS.map((value) => ({ value, label: randomQuestions[value].title }));
  const levels = LEVELS.map((value) => ({ value: String(value), label: randomQuestions.levels[value] }));
  const ask = async (): Promise<void> => {
    await naming('scene', openRandom(appStore, randomNow(kind, level)));
    closePlace();
  };
  return (
    <section>
      <h2>{randomQuestions.window}</h2>
      <p className="window-note">{randomQuestions.about}</p>
      {all > 0 && <p className="place-large">{quiz.score(right, all)}</p>}
      <ChoiceField
        label={randomQuestions.kind}
        value={kind ?? ANY}
        options={[{ value: ANY, label: randomQuestions.anyKind }, ...kinds]}
        onChange={(value) => setKind(RANDOM_KINDS.find((one) => one === value) ?? null)}
      />
      <ChoiceField
        label={randomQuestions.level}
        value={String(level)}
        options={levels}
        onChange={(value) => setLevel(LEVELS.find((one) => String(one) === value) ?? 1)}
      />
      <div className="place-row">
        <Button className="button" onClick={() => void ask()}>
          {randomQuestions.start}
        </Button>
        <Button
          className="button"
          onClick={() =>
            void naming('scene', randomItems(appStore.getState(), randomNow(kind, level), words)).then(setItems)
          }
        >
          {randomQuestions.sheet}
        </Button>
      </div>
      {items.length > 0 && <Ways title={randomQuestions.window} items={items} />}
    </section>
  );
}

/** Ten questions from this one on, for paper or a course. */
async function randomItems(state: AppState, first: RandomSource, words: Words): Promise<readonly Listed[]> {
  const items: Listed[] = [];
  let source = first;
  while (items.length < ON_A_SHEET) {
    const scenario = await randomScenario(source.order);
    const [item] = await quizItems({ ...inPlaceOf(state, scenario), source }, words);
    if (item !== undefined) {
      const text = [item.text, logsIn(scenario, words)].join(' ').trim();
      items.push({ ...item, text, beat: items.length, wasRight: null });
    }
    source = nextRandom(source);
  }
  return items;
}

/** What the page shows in the picture and paper does not: the logs at the start, where there are any. */
function logsIn({ servers }: Scenario, { text }: Words): string {
  if (typeof servers === 'number') return '';
  const logs = servers.map(({ id, state }) => {
    const terms = (state?.log ?? []).map((entry) => (typeof entry === 'number' ? entry : entry.term));
    return `${id}${text.common.signs.colon}${terms.join(' ') || text.common.none}`;
  });
  return fill(text.randomQuestions.logsAre, { logs: logs.join(text.common.signs.saying) });
}

/** How many random questions were answered right, and the way to the next one once this one is answered. */
export default function NextRandom() {
  const { quiz, randomQuestions } = useText();
  const isAnswered = useApp(({ guesses }) => Object.keys(guesses).length > 0);
  const { right, all } = useRandomScore();
  return (
    <>
      {all > 0 && <p>{quiz.score(right, all)}</p>}
      {isAnswered && (
        <Button className="way primary" onClick={() => void makeNext(appStore)}>
          {randomQuestions.next}
        </Button>
      )}
    </>
  );
}

const SEEDS = 2 ** 32;

export type RandomSource = Extract<Source, { readonly kind: 'random' }>;

/** A question that nobody has seen yet. */
export function randomNow(kind: RandomOrder['kind'] | null, level: RandomOrder['level']): RandomSource {
  const seed = Date.now() % SEEDS;
  return { kind: 'random', order: { kind: kind ?? RANDOM_KINDS[0], level, seed }, inTurn: kind === null };
}

/** The question after this one. */
export function nextRandom({ order, inTurn }: RandomSource): RandomSource {
  const { kind, level, seed } = order;
  const next = RANDOM_KINDS[(RANDOM_KINDS.indexOf(kind) + 1) % RANDOM_KINDS.length] ?? kind;
  return { kind: 'random', order: { kind: inTurn ? next : kind, level, seed: (seed + 1) % SEEDS }, inTurn };
}

/** The question as a scenario that speaks all languages of the page, as its link may be sent to anybody. */
export async function randomScenario(order: RandomOrder): Promise<Scenario> {
  await Promise.all(languages().map(loadMessages));
  const question = drawQuestion(order);
  const texts = Object.fromEntries(
    languages().map((language) => [language, randomTexts(question, messagesOf(language))]),
  ) as TextsByLanguage;
  return scenarioOf(question, messagesOf('en').randomQuestions[order.kind].title, texts);
}

/** Asks a random question on the page. */
export async function openRandom(app: App, source: RandomSource): Promise<void> {
  app.getState().openScenario(await randomScenario(source.order), source);
  goToBeat(app, 0);
}

/** Which random questions were answered right, as long as the page is open. */
const answered = createStore<ReadonlyMap<string, boolean>>()(() => new Map());

/** The first answer to a question counts. */
export function countAnswer({ kind, level, seed }: RandomOrder, isRight: boolean): void {
  const name = `${kind} ${level} ${seed}`;
  const before = answered.getState();
  if (!before.has(name)) answered.setState(new Map(before).set(name, isRight), true);
}

export function useRandomScore(): { readonly right: number; readonly all: number } {
  const answers = useStore(answered);
  return { right: [...answers.values()].filter((isRight) => isRight).length, all: answers.size };
}
