import { useId } from 'react';
import { Button } from '../controls/button.tsx';
import { ModalDialog } from '../controls/modal-dialog.tsx';
import { getCurrentRun } from '../store/current-run.ts';
import { useFeatures } from '../store/feature.ts';
import { useAppState } from '../store/hooks.ts';
import { scriptRuntimePort } from '../store/ports.ts';
import { appStore } from '../store/store.ts';
import { useTexts } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { confirmPresenting, startPresenting } from './presenting.ts';
import { openProjectorWindow } from './projector.ts';

/** Starts a presentation, on one screen or with the speaker's window. */
export default function PresentDialog() {
  const { present, menus } = useTexts();
  const hasSpeakerView = useFeatures().some(({ slots }) => slots?.speaker !== undefined);
  // The projector window replays the scenario, which a recorded run does not have.
  const isRecorded = useAppState((state) => getCurrentRun(state).base === 'recording');

  const withSpeaker = (): void => {
    startPresenting('speaker');
    if (!openProjectorWindow()) appStore.getState().setNotice({ kind: 'problem', text: present.refused });
  };

  return (
    <ModalDialog title={menus.present}>
      <div className="window-options" data-first>
        <Option
          label={present.presentation}
          about={present.presentationAbout}
          onChoose={() => startPresenting('presentation')}
        />
        {hasSpeakerView && !isRecorded && (
          <Option label={present.speaker} about={present.speakerAbout} onChoose={withSpeaker} />
        )}
      </div>
    </ModalDialog>
  );
}

function Option(props: { readonly label: string; readonly about: string; readonly onChoose: () => void }) {
  const id = useId();
  const choose = (): void => {
    closeDialog();
    // A script that is being written stands at its latest line, and its audience needs the first.
    if (appStore.getState().scriptDraft !== null) scriptRuntimePort.peek()?.moveToLine(0);
    confirmPresenting(props.onChoose);
  };
  return (
    <Button variant="secondary" aria-labelledby={id} aria-describedby={`${id}-about`} onClick={choose}>
      <b id={id}>{props.label}</b>
      <span id={`${id}-about`}>{props.about}</span>
    </Button>
  );
}
