import { Button } from '#page/controls/button.tsx';
import { lazyComponent } from '#page/loading/lazy-component.ts';
import type { Feature, FeatureSlotProps } from '#page/store/feature.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import { GRADING_PART, openRoute } from '#page/store/view/route.ts';
import { getGradingLabels } from './texts/labels.ts';

const GradingPage = lazyComponent(() => import('./view/grading-page.tsx'));

/** Grading: a lecturer drops what a class has handed in, and gets a table. `raftlight check` shares its model. */
export const gradingFeature: Feature = {
  slots: { teach: PageSlot, homework: HomeworkButton, grading: DialogButton },
};

function openGrading(): void {
  closeDialog();
  openRoute('teach', GRADING_PART);
}

function PageSlot({ part }: FeatureSlotProps['teach']) {
  return part === GRADING_PART && <GradingPage />;
}

function HomeworkButton() {
  return <Button onClick={openGrading}>{useFeatureTexts(getGradingLabels).grade}</Button>;
}

function DialogButton() {
  return (
    <Button variant="secondary" onClick={openGrading}>
      {useFeatureTexts(getGradingLabels).title}
    </Button>
  );
}
