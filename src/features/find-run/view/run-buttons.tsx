import type { Ref } from 'react';
import { openScriptInEditor } from '#languages/script/page/open-compiled.ts';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { appStore } from '#page/store/store.ts';
import { useTexts } from '#page/store/texts.ts';
import { endFirstVisit } from '#page/store/view/page-actions.ts';
import { closeRoute } from '#page/store/view/route.ts';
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
  const play = (): void => {
    endFirstVisit();
    closeRoute();
    appStore.getState().openScenario(scenario, { kind: 'link' });
  };
  const edit = (step: number): void => {
    endFirstVisit();
    openScriptInEditor(scenario, step);
  };

  return (
    <div className="place-row">
      <Button ref={playRef} variant="primary" onClick={play}>
        {counterexample.play}
      </Button>
      {lastStep !== undefined && (
        <Button variant="secondary" onClick={() => edit(lastStep)}>
          {counterexample.openScript}
        </Button>
      )}
      <FeatureSlot at="counterexample" className="button" getScenario={() => scenario} />
    </div>
  );
}
