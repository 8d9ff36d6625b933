import { useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '#page/controls/button.tsx';
import { ModalDialog, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { CopyField } from '#page/sharing/share-dialog.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import { getPageBaseUrl, isLocalUrl } from '#page/store/view/page-url.ts';
import { LAST_STEP } from '../model/step-numbers.ts';
import { assignmentStore } from '../state/assignment.ts';
import { openOwnWork } from '../state/session.ts';
import { getBuildTexts } from '../texts/index.ts';
import { DueStepField } from './due-step-field.tsx';

/** For a lecturer: the link that leads each student to their own code. */
export default function HomeworkDialog() {
  const { build, dialogs, embed } = useFeatureTexts(getBuildTexts);
  const { homework } = build;
  const dueStep = useStore(assignmentStore, (assignment) => assignment.dueStep ?? LAST_STEP);
  const [problems, setProblems] = useState<readonly string[]>([]);
  const link = `${getPageBaseUrl().url}#/build?due=${dueStep}`;

  const tryLab = (): void => {
    closeDialog();
    void openOwnWork();
  };

  return (
    <ModalDialog title={homework.title}>
      <DueStepField />
      <p className="window-note">{homework.aboutLink}</p>
      <CopyField
        label={homework.link}
        text={link}
        isReady
        button={dialogs.share.copy}
        copied={homework.copied}
        onProblem={(problem) => setProblems([problem])}
      />
      <ValidationErrorList problems={problems} />
      {isLocalUrl(link) && <p className="window-note">{embed.onlyHere}</p>}
      <p className="window-note">{homework.aboutHandingIn}</p>
      <p className="window-note">{homework.isNoExam}</p>
      <footer>
        <Button variant="secondary" onClick={tryLab}>
          {homework.tryLab}
        </Button>
        <FeatureSlot at="grading" />
      </footer>
    </ModalDialog>
  );
}
