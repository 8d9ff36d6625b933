import './side-pane.css';
import { FeaturePane, FeatureSlot } from '../loading/feature-slot.tsx';
import { useAppState } from '../store/hooks.ts';
import { isEditorShown } from '../store/script/script.ts';

/** The panes beside the whole picture: the script editor, and those of the features. */
export function SidePanes() {
  const text = useAppState((state) => (isEditorShown(state) ? state.scriptDraft : null));
  return (
    <>
      {text !== null && <FeaturePane id="script" text={text} />}
      <FeatureSlot at="side" />
    </>
  );
}
