import { ToolPane, ToolSlot } from '../loading/feature-slot.tsx';
import { useAppState } from '../store/hooks.ts';
import { isEditorShown } from '../store/script/script.ts';

/** The panes beside the whole picture: the script editor, and those of the tools. */
export function SidePanes() {
  const text = useAppState((state) => (isEditorShown(state) ? state.scriptDraft : null));
  return (
    <>
      {text !== null && <ToolPane id="script" text={text} />}
      <ToolSlot at="side" />
    </>
  );
}
