import { useState } from 'react';
import { Button } from '#page/controls/button.tsx';
import { SelectField } from '#page/controls/fields.tsx';
import { ModalDialog, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { CopyField } from '#page/sharing/share-dialog.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import { getPageBaseUrl, isLocalUrl } from '#page/store/view/page-url.ts';
import { BUILD_STEPS, LAST_STEP } from '../model/steps.ts';
import { openOwnWork } from '../state/session.ts';
import { getBuildTexts } from '../texts/index.ts';

/** For a lecturer: the link that leads each student to their own code, and how to grade what they hand in. */
export default function HomeworkDialog() {
  const { build, dialogs, embed } = useFeatureTexts(getBuildTexts);
  const { homework } = build;
  const [dueStep, setDueStep] = useState(String(LAST_STEP));
  const [problems, setProblems] = useState<readonly string[]>([]);
  const link = `${getPageBaseUrl().url}#/build`;

  const options = BUILD_STEPS.map(({ name }, index) => ({
    value: String(index + 1),
    label: build.heading(index + 1, build.steps[name].title),
  }));

  const tryLab = (): void => {
    closeDialog();
    void openOwnWork();
  };

  return (
    <ModalDialog title={homework.title}>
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
      <p className="window-note">{homework.aboutGrading}</p>
      <SelectField label={homework.dueStep} value={dueStep} options={options} onChange={setDueStep} />
      <p className="window-note">
        <code>{`raftlight check links.csv --step ${dueStep}`}</code>
      </p>
      <p className="window-note">{homework.isNoExam}</p>
      <Button variant="secondary" onClick={tryLab}>
        {homework.tryLab}
      </Button>
    </ModalDialog>
  );
}
