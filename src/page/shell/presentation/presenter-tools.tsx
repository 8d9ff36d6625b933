import { Button } from '../../controls/button.tsx';
import { canReplay, replayWayToStop } from '../../scene/replay.ts';
import { useAppState } from '../../store/hooks.ts';
import { useTexts } from '../../store/texts.ts';
import { toggleAnnotationTool } from '../../store/view/presentation-overlay.ts';

const ANNOTATION_TOOLS = [
  { tool: 'pen', key: 'I' },
  { tool: 'pointer', key: 'L' },
] as const;

/** *Again*, *Pen* and *Pointer*, for a presenter without the speaker view. */
export function PresenterTools({ offersReplay }: { readonly offersReplay: boolean }) {
  const { presentation, menus } = useTexts();
  const hand = useAppState((state) => state.overlay.hand);
  const isReplayable = useAppState(canReplay);

  return (
    <div className="presenter-tools" data-in-use={hand !== 'none'}>
      {offersReplay && (
        <Button title={`${menus.again} (A)`} aria-keyshortcuts="A" disabled={!isReplayable} onClick={replayWayToStop}>
          {presentation.again}
        </Button>
      )}
      {ANNOTATION_TOOLS.map(({ tool, key }) => (
        <Button
          key={tool}
          title={`${menus[tool]} (${key})`}
          aria-keyshortcuts={key}
          aria-pressed={hand === tool}
          onClick={() => toggleAnnotationTool(tool)}
        >
          {presentation[tool]}
        </Button>
      ))}
    </div>
  );
}
