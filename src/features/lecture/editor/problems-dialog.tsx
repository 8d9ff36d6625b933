import { Button } from '#page/controls/button.tsx';
import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import type { DialogParams } from '#page/store/view/view-types.ts';
import { getLectureTexts } from '../texts/index.ts';

const afterClosing = (action: () => void) => (): void => {
  closeDialog();
  action();
};

/** Asks before a lecture is presented that has a lost moment or an unfinished question. */
export default function ProblemsDialog({ request }: { readonly request: DialogParams['lectureProblems'] }) {
  const { author } = useFeatureTexts(getLectureTexts);
  return (
    <ModalDialog title={author.notReady}>
      <div className="window-options" data-first>
        {request.problems.map(({ text, fix }) => (
          <Button key={text} variant="secondary" onClick={afterClosing(fix)}>
            {text}
          </Button>
        ))}
        <Button variant="quiet" onClick={afterClosing(request.present)}>
          {author.presentAnyway}
        </Button>
      </div>
    </ModalDialog>
  );
}
