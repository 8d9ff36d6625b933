import type { Ref } from 'react';
import { openScriptInEditor } from '#languages/script/page/open-compiled.ts';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { openTool } from '#page/scene/tools.ts';
import { useTexts } from '#page/store/texts.ts';
import type { Scenario } from '#scenario/types.ts';

interface Props {
  /** A script, or a scenario with stops. */
  readonly scenario: Scenario;
  readonly playRef?: Ref<HTMLButtonElement>;
}

/** Plays a counterexample as a scene, opens its script in the editor, or adds it to the playlist. */
export function RunButtons({ scenario, playRef }: Props) {
  const { counterexample } = useTexts().story;
  const lastStep = scenario.script?.lines.at(-1)?.lastStep;

  // A script that comes by a link is read stop by stop, without its editor.
  const play = (): void => openTool('result', { scenario, source: { kind: 'link' } });

  return (
    <div className="place-row">
      <Button ref={playRef} variant="primary" onClick={play}>
        {counterexample.play}
      </Button>
      {lastStep !== undefined && (
        <Button variant="secondary" onClick={() => openScriptInEditor(scenario, lastStep)}>
          {counterexample.openScript}
        </Button>
      )}
      <FeatureSlot at="counterexample" className="button" getScenario={() => scenario} />
    </div>
  );
}
