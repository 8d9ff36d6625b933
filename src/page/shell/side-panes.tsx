import { LoadingPlaceholder } from '../controls/error-boundary.tsx';
import { lazyComponent } from '../controls/lazy-component.ts';
import { ToolSlot } from '../controls/tool-slot.tsx';
import { useAppState } from '../store/hooks.ts';
import { isEditorShown } from '../store/script.ts';

function ScriptPlaceholder() {
  return (
    <div className="script-placeholder">
      <LoadingPlaceholder />
    </div>
  );
}

const ScriptPane = lazyComponent(() => import('../editor/script-pane.tsx'), 'part', ScriptPlaceholder);

/** The panes beside the whole picture: the script editor, and those of the tools. */
export function SidePanes() {
  const text = useAppState((state) => (isEditorShown(state) ? state.scriptDraft : null));
  return (
    <>
      {text !== null && <ScriptPane text={text} />}
      <ToolSlot at="side" />
    </>
  );
}
