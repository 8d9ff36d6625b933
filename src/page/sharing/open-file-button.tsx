import { useRef } from 'react';
import { Button } from '../controls/button.tsx';
import { useTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { openAsSlides, openScenarioFile } from './open-file.ts';

/** Opens a scenario or playlist file that the user chooses. */
export function OpenFileButton(props: { readonly className: string; readonly onProblem: (problem: string) => void }) {
  const { dialogs } = useTexts();
  const input = useRef<HTMLInputElement>(null);

  const open = async (file: File | undefined): Promise<void> => {
    if (file === undefined || openAsSlides([file])) return;
    const result = await openScenarioFile(file);
    if (result.kind === 'problem') props.onProblem(result.message);
    else closeDialog();
  };

  return (
    <>
      <Button className={props.className} onClick={() => input.current?.click()}>
        {dialogs.share.open}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={dialogs.share.open}
        accept=".json,.raft,.pdf,application/json"
        onChange={({ target }) => {
          void open(target.files?.[0]);
          // Reset the input, or choosing the same file again (for example after fixing it) would fire no change event.
          target.value = '';
        }}
      />
    </>
  );
}
