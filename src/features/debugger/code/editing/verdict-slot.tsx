import type { ReactNode } from 'react';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { closeEditorIfSaved } from './edit-actions.ts';
import { runCode } from './run-code.ts';

/** The verdict on the run's code. `children` are further buttons for its last row. */
export function VerdictSlot({ children }: { readonly children?: ReactNode }) {
  return (
    <FeatureSlot at="codeVerdict" runCode={(text) => void runCode(text)} onShow={closeEditorIfSaved}>
      {children}
    </FeatureSlot>
  );
}
