import { Button } from '#page/controls/button.tsx';
import { SandboxWarning } from '#page/controls/modal-dialog.tsx';
import { openPrintDialog, PrintOnlyContent } from '#page/controls/print-layout.tsx';
import { downloadFile, getCsvSeparator, titleToFileName } from '#page/sharing/save-file.ts';
import { useTexts } from '#page/store/texts.ts';
import { PrintedAnswer, PrintedQuestion } from '../../export/quiz/printed-question.tsx';
import { quizToCsv, quizToGift } from '../../export/quiz/quiz-files.ts';
import type { QuizItem } from '../../export/quiz/quiz-item.ts';
export interface SheetItem extends QuizItem {
  readonly stopIndex: number;
}

interface Props {
  readonly title: string;
  readonly items: readonly SheetItem[];
}

/** Prints or saves a sheet of generated questions. Those of scenes are exported with the course material. */
export function QuestionSheet({ title, items }: Props) {
  const { quiz } = useTexts();
  const base = titleToFileName(title) || 'questions';

  return (
    <>
      <p className="window-note">{quiz.ways}</p>
      <SandboxWarning />
      <div className="place-row">
        <Button variant="secondary" onClick={() => openPrintDialog('sheet')}>
          {quiz.printSheet}
        </Button>
        <Button variant="secondary" onClick={() => openPrintDialog('key')}>
          {quiz.printKey}
        </Button>
        <Button variant="secondary" onClick={() => downloadFile(`${base}.gift.txt`, quizToGift(title, items, quiz))}>
          {quiz.saveGift}
        </Button>
        <Button
          variant="secondary"
          onClick={() => downloadFile(`${base}.csv`, quizToCsv(quiz.columns, items, getCsvSeparator()), 'text/csv')}
        >
          {quiz.saveCsv}
        </Button>
      </div>
      <PrintableQuizSheet title={title} items={items} />
    </>
  );
}

function PrintableQuizSheet({ title, items }: Props) {
  const { quiz } = useTexts();
  return (
    <PrintOnlyContent className="quiz-sheet">
      <h1>{title}</h1>
      <p>{quiz.sheetHead}</p>
      <ol>
        {items.map((item, index) => (
          <PrintedQuestion key={item.stopIndex} number={index + 1} item={item} />
        ))}
      </ol>
      {items.map((item, index) => (
        <PrintedAnswer key={item.stopIndex} number={index + 1} item={item} />
      ))}
    </PrintOnlyContent>
  );
}
