import { ModalDialog } from '../dialogs/modal-dialog.tsx';
import { useText } from '../state/text.ts';
import { WhatIfsPane } from './what-ifs-pane.tsx';

export default function BranchesDialog() {
  return (
    <ModalDialog title={useText().branches.title} wide>
      <WhatIfsPane />
    </ModalDialog>
  );
}
