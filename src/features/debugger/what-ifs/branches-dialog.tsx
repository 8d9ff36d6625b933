import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { useTexts } from '#page/store/texts.ts';
import WhatIfsPane from './what-ifs-pane.tsx';

export default function BranchesDialog() {
  return (
    <ModalDialog title={useTexts().branches.title} wide>
      <WhatIfsPane />
    </ModalDialog>
  );
}
