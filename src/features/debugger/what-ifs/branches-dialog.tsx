import { ModalDialog } from '#page/controls/modal-dialog.tsx';
import { useText } from '#page/store/texts.ts';
import WhatIfsPane from './what-ifs-pane.tsx';

export default function BranchesDialog() {
  return (
    <ModalDialog title={useText().branches.title} wide>
      <WhatIfsPane />
    </ModalDialog>
  );
}
