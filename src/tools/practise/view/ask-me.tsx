import { useState } from 'react';
import { useStore } from 'zustand';
import { type TextContext, useTextContext } from '../../../page/headline/headline-content.ts';
import { Button } from '../../../page/shared/button.tsx';
import { appStore, useAppState } from '../../../page/state/hooks.ts';
import { withReplacedScenario } from '../../../page/state/quiz.ts';
import { withLoadError } from '../../../page/state/resource-loading.ts';
import { useText } from '../../../page/state/text.ts';
import type { AppState } from '../../../page/state/types.ts';
import { SelectField } from '../../../page/windows/fields.tsx';
import { buildQuizItems } from '../../../page/windows/quiz-items.ts';
import type { Scenario } from '../../../run/scenario/types.ts';
import { fillTemplate } from '../../../texts/text.ts';
import { LEVELS, RANDOM_KINDS } from '../model/random/question.ts';
import {
  askNext,
  nextRandom,
  RANDOM,
  type RandomSource,
  randomNow,
  randomScenario,
  SUBJECTS,
  useScore,
  wish,
} from '../state/asking.ts';
import { type Listed, Ways } from './questions.tsx';

const ON_A_SHEET = 10;

/** What to be asked about: one question after the other on the page, or ten at once on paper. */
export function AskMe() {
  const words = useTextContext();
  const { randomQuestions, practise } = words.text;
  const { about, level } = useStore(wish);
  const [items, setItems] = useState<readonly Listed[]>([]);
  const subjects = [
    { value: '', label: practise.anything },
    ...SUBJECTS.map(({ title }) => ({ value: title, label: words.localize(title) })),
    { value: RANDOM, label: randomQuestions.window },
    ...RANDOM_KINDS.map((value) => ({ value, label: randomQuestions[value].title })),
  ];
  const makeSheet = async (): Promise<void> => {
    const first = randomNow(RANDOM_KINDS.find((kind) => kind === about) ?? null, level);
    setItems(await withLoadError('scene', randomItems(appStore.getState(), first, words)));
  };
  return (
    <section>
      <SelectField
        label={practise.subject}
        value={about}
        options={subjects}
        onChange={(value) => wish.setState({ about: value })}
      />
      <SelectField
        label={randomQuestions.level}
        value={String(level)}
        options={LEVELS.map((value) => ({ value: String(value), label: randomQuestions.levels[value] }))}
        onChange={(value) => wish.setState({ level: LEVELS.find((one) => String(one) === value) ?? 1 })}
      />
      <div className="place-row">
        <Button className="button primary" onClick={() => void askNext(appStore)}>
          {randomQuestions.start}
        </Button>
        <Button className="button" onClick={() => void makeSheet()}>
          {randomQuestions.sheet}
        </Button>
      </div>
      {items.length > 0 && <Ways title={randomQuestions.window} items={items} />}
    </section>
  );
}

/** Ten questions from this one on, for paper or a course. */
async function randomItems(state: AppState, first: RandomSource, words: TextContext): Promise<readonly Listed[]> {
  const items: Listed[] = [];
  let source = first;
  while (items.length < ON_A_SHEET) {
    const scenario = await randomScenario(source.order);
    const [item] = await buildQuizItems({ ...withReplacedScenario(state, scenario), source }, words);
    if (item !== undefined) {
      const text = [item.text, logsIn(scenario, words)].join(' ').trim();
      items.push({ ...item, text, beat: items.length, wasRight: null });
    }
    source = nextRandom(source);
  }
  return items;
}

/** What the page shows in the picture and paper does not: the logs at the start, where there are any. */
function logsIn({ servers }: Scenario, { text }: TextContext): string {
  if (typeof servers === 'number') return '';
  const logs = servers.map(({ id, state }) => {
    const terms = (state?.log ?? []).map((entry) => (typeof entry === 'number' ? entry : entry.term));
    return `${id}${text.common.signs.colon}${terms.join(' ') || text.common.none}`;
  });
  return fillTemplate(text.randomQuestions.logsAre, { logs: logs.join(text.common.signs.saying) });
}

/** How many questions were answered right, and the way to the next one once this one is answered. */
export default function NextQuestion() {
  const { quiz, randomQuestions } = useText();
  const isAnswered = useAppState(({ guesses }) => Object.keys(guesses).length > 0);
  const { right, all } = useScore();
  return (
    <>
      {all > 0 && <p>{quiz.score(right, all)}</p>}
      {isAnswered && (
        <Button className="way primary" onClick={() => void askNext(appStore)}>
          {randomQuestions.next}
        </Button>
      )}
    </>
  );
}
