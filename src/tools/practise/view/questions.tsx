import { useEffect, useId, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { SandboxWarning } from '../../../page/dialogs/modal-dialog.tsx';
import { buildQuizItems } from '../../../page/dialogs/quiz-items.ts';
import { downloadFile, getCsvSeparator } from '../../../page/dialogs/save-file.ts';
import { Button } from '../../../page/shared/button.tsx';
import { openPrintDialog, PrintOnlyContent } from '../../../page/shared/print-layout.tsx';
import { getSceneAnswerKey, persistedAnswers } from '../../../page/state/answers.ts';
import { seekToStop } from '../../../page/state/presenting.ts';
import { closeRoute } from '../../../page/state/route.ts';
import { titleToFileName } from '../../../page/state/share.ts';
import { appStore } from '../../../page/state/store.ts';
import { useHostNamer, useScenarioTitle, useSceneTextLocalizer, useText } from '../../../page/state/text.ts';
import type { QuizItem } from '../../../run/questions/answer.ts';
import { quizToCsv, quizToGift } from '../../../run/questions/quiz-files.ts';

export interface QuizItemWithResult extends QuizItem {
  readonly beat: number;
  /** Whether the user's answer was correct, or null if the question has not been answered. */
  readonly wasRight: boolean | null;
}

/** Lists the current scene's questions with their results, and buttons to print or export them. */
export function SceneQuestionList() {
  const { quiz, common } = useText();
  const items = useQuestions() ?? [];
  const title = useScenarioTitle();
  const answered = items.filter(({ wasRight }) => wasRight !== null);
  const right = answered.filter(({ wasRight }) => wasRight === true).length;
  return (
    <section>
      <h2>{quiz.window + common.signs.colon + title}</h2>
      {answered.length > 0 && <p className="place-large">{quiz.score(right, answered.length)}</p>}
      <ol className="place-list">
        {items.map(({ beat, question, wasRight }) => (
          <li key={beat}>
            <Button
              onClick={() => {
                closeRoute();
                seekToStop(beat);
              }}
            >
              {question}
              <small>{wasRight === null ? quiz.open : wasRight ? quiz.right : quiz.wrong}</small>
            </Button>
          </li>
        ))}
      </ol>
      {items.length > 0 && <QuizExportButtons title={title} items={items} />}
    </section>
  );
}

const printingSheetStore = createStore<string | null>()(() => null);

export function QuizExportButtons({
  title,
  items,
}: {
  readonly title: string;
  readonly items: readonly QuizItemWithResult[];
}) {
  const { quiz } = useText();
  const base = titleToFileName(title) || 'questions';
  // The page can offer two question sheets, and the browser would print both. So a sheet is rendered only while the
  // store holds its ID.
  const id = useId();
  const isOnPaper = useStore(printingSheetStore) === id;
  const print = (what: 'sheet' | 'key'): void => {
    flushSync(() => printingSheetStore.setState(id, true));
    openPrintDialog(what);
  };
  return (
    <>
      <p className="window-note">{quiz.ways}</p>
      <SandboxWarning />
      <div className="place-row">
        <Button className="button" onClick={() => print('sheet')}>
          {quiz.printSheet}
        </Button>
        <Button className="button" onClick={() => print('key')}>
          {quiz.printKey}
        </Button>
        <Button className="button" onClick={() => downloadFile(`${base}.gift.txt`, quizToGift(title, items, quiz))}>
          {quiz.saveGift}
        </Button>
        <Button
          className="button"
          onClick={() => downloadFile(`${base}.csv`, quizToCsv(quiz.columns, items, getCsvSeparator()), 'text/csv')}
        >
          {quiz.saveCsv}
        </Button>
      </div>
      {isOnPaper && <PrintableQuizSheet title={title} items={items} />}
    </>
  );
}

function PrintableQuizSheet({
  title,
  items,
}: {
  readonly title: string;
  readonly items: readonly QuizItemWithResult[];
}) {
  const { quiz, stage } = useText();
  return (
    <PrintOnlyContent className="quiz-sheet">
      <h1>{title}</h1>
      <p>{quiz.sheetHead}</p>
      <ol>
        {items.map(({ beat, text, question, choices, key, right, because, link }) => (
          <li key={beat}>
            <p>{text}</p>
            <p>
              <b>{question}</b>
            </p>
            <ol>
              {choices.map((choice, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a choice is identified by its index
                <li key={index} className={key?.kind === 'choice' && key.right === index ? 'quiz-right' : undefined}>
                  {stage.letter(index)}. {choice}
                </li>
              ))}
            </ol>
            <p className="quiz-key">
              {right !== null && <b>{right}. </b>}
              {because} {/* Links to custom runs are too long to type. */ link.includes('#/scene/') && link}
            </p>
          </li>
        ))}
      </ol>
    </PrintOnlyContent>
  );
}

/** Returns the current scene's questions, or null while they are being computed. */
function useQuestions(): readonly QuizItemWithResult[] | null {
  const words = { text: useText(), localize: useSceneTextLocalizer(), name: useHostNamer() };
  const [loading] = useState(() => buildQuizItems(appStore.getState(), words));
  const [items, setItems] = useState<readonly QuizItemWithResult[] | null>(null);
  useEffect(() => {
    const { source } = appStore.getState();
    const stored =
      source.kind === 'scene' ? persistedAnswers.get()[getSceneAnswerKey(source.id, source.variant)] : undefined;
    void loading.then((found) => setItems(found.map((item) => ({ ...item, wasRight: stored?.[item.beat] ?? null }))));
  }, [loading]);
  return items;
}
