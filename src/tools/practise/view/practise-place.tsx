import { CHAPTERS, LIBRARY, type ListedScene } from 'virtual:library';
import { useSyncExternalStore } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { PlaceHead, PlacePicture } from '../../../page/shell/place-page.tsx';
import { answers } from '../../../page/state/answers.ts';
import { hasQuestions } from '../../../page/state/beats.ts';
import { appStore, useApp } from '../../../page/state/hooks.ts';
import { openPlace } from '../../../page/state/place.ts';
import { openRef } from '../../../page/state/playlist.ts';
import { goToBeat } from '../../../page/state/presenting.ts';
import { useSay, useText } from '../../../page/state/text.ts';
import type { Slots } from '../../../page/state/tool.ts';
import { DrawnLogs } from './drawn-logs.tsx';
import { openLab } from './lab-card.tsx';
import { SceneQuestions } from './questions.tsx';
import { RandomQuestions } from './random-questions.tsx';

export default function PractisePlace({ part }: Slots['practise']) {
  if (part === 'logs') return <DrawnLogs />;
  return part === 'questions' ? <SceneQuestions /> : <AllWays />;
}

/** Opens a scene at the first question that was not answered right. */
async function ask({ id, questions }: ListedScene): Promise<void> {
  await openRef(appStore, { id, variant: null });
  goToBeat(appStore, questions.find((beat) => answers.get()[id]?.[beat] !== true) ?? questions[0] ?? 0);
}

function AllWays() {
  const { practise: words, learn, quiz, lab, drawnLogs } = useText();
  const say = useSay();
  const given = useSyncExternalStore(answers.subscribe, answers.get);
  const rightIn = ({ id, questions }: ListedScene) => questions.filter((beat) => given[id]?.[beat] === true);
  const next = LIBRARY.find((scene) => !scene.isLesson && rightIn(scene).length < scene.questions.length);
  const isQuiz = useApp(hasQuestions);
  const ways = [
    { title: lab.title, ...words.lab, open: () => openLab(appStore) },
    { title: drawnLogs.title, ...words.logs, open: () => openPlace('practise', 'logs') },
    ...(isQuiz ? [{ title: quiz.window, ...words.scene, open: () => openPlace('practise', 'questions') }] : []),
  ];
  const subjects = [
    ...CHAPTERS.map(({ title, scenes }) => ({ title, scenes: scenes.filter(({ isLesson }) => !isLesson) })),
    { title: learn.others, scenes: LIBRARY.filter(({ isLesson }) => isLesson) },
  ].filter(({ scenes }) => scenes.length > 0);
  const all = LIBRARY.flatMap(({ questions }) => questions).length;
  return (
    <>
      <PlaceHead title={words.title(all)} about={words.about(LIBRARY.flatMap(rightIn).length)} />
      <div className="place-grid practise-ways">
        {next !== undefined && (
          <section>
            <h2>{say(next.title)}</h2>
            <PlacePicture scene={next.id} />
            <Button className="button primary" onClick={() => void ask(next)}>
              {words.next}
            </Button>
          </section>
        )}
        <RandomQuestions />
        <section>
          {ways.map(({ title, about, start, open }) => (
            <div key={title}>
              <h2>{title}</h2>
              <p className="window-note">{about}</p>
              <Button className="button" onClick={open}>
                {start}
              </Button>
            </div>
          ))}
        </section>
      </div>
      {subjects.map(({ title, scenes }) => (
        <section key={title}>
          <h2>{say(title)}</h2>
          <ul className="place-grid place-list">
            {scenes
              .filter(({ questions }) => questions.length > 0)
              .map((scene) => (
                <li key={scene.id}>
                  <Button onClick={() => void ask(scene)}>
                    {say(scene.title)} <small>{words.count(rightIn(scene).length, scene.questions.length)}</small>
                  </Button>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </>
  );
}
