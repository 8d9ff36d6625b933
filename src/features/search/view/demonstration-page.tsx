import './demonstration-page.css';
import { useEffect, useMemo, useState } from 'react';
import { preservesLiveness } from '../../../engine/broken-rules/broken-rules.ts';
import {
  appStore,
  closeRoute,
  endFirstVisit,
  openScriptInEditor,
  useAppState,
  useToolTexts,
} from '../../../page/api/state.ts';
import { Button, CounterexampleView, RoutePageHeader, ScriptCounterexampleView } from '../../../page/api/ui.ts';
import {
  type Demonstration,
  getDemonstrationTitle,
  translateDemonstration,
} from '../../../run/scenario/demonstrations.ts';
import { getStops } from '../../../run/scenario/types.ts';
import { compileScript } from '../../../run/script/compile.ts';
import { runWork } from '../../../scheduler/run-work.ts';
import { type PlayedDemonstration, playDemonstration } from '../demonstration.ts';
import { openSearchPage } from '../state/search-store.ts';
import { getSearchTexts } from '../texts/index.ts';

/** Shows what goes wrong with a broken rule: its stored run, with the mistake and the harm marked. */
export function DemonstrationPage({ original }: { readonly original: Demonstration }) {
  const { findRun, brokenRules, story } = useToolTexts(getSearchTexts);
  const language = useAppState((state) => state.language);
  const demonstration = useMemo(() => translateDemonstration(original, language), [original, language]);
  const played = usePlayedDemonstration(demonstration);
  const { rule, script } = demonstration;

  return (
    <section className="demonstration" aria-busy={played === null}>
      <RoutePageHeader
        title={getDemonstrationTitle(demonstration)}
        about={findRun.demonstration.mistake(brokenRules[rule])}
      >
        <div className="place-row">
          <Button className="button primary" onClick={() => openRun(demonstration)}>
            {script === null ? findRun.demonstration.play : story.counterexample.openScript}
          </Button>
          {!preservesLiveness(rule) && (
            <Button className="button" onClick={() => openSearchPage({ aim: { kind: 'anyRule' }, breaking: rule })}>
              {findRun.demonstration.search}
            </Button>
          )}
        </div>
      </RoutePageHeader>
      {played?.kind === 'script' && <ScriptCounterexampleView played={played.compared} explained={played.explained} />}
      {played?.kind === 'timed' && <TimedRun {...played} />}
    </section>
  );
}

function usePlayedDemonstration(demonstration: Demonstration): PlayedDemonstration | null {
  const texts = useToolTexts(getSearchTexts);
  const [played, setPlayed] = useState<PlayedDemonstration | null>(null);

  useEffect(() => {
    const controller = new AbortController();
    void runWork(playDemonstration(demonstration, texts), { signal: controller.signal }).then((result) => {
      if (result !== undefined) setPlayed(result);
    });
    return () => controller.abort();
  }, [demonstration, texts]);
  return played;
}

/** A story can be longer than the screen, so the mistake and the harm stand above it. */
function TimedRun({ scenario, stories, describe }: Extract<PlayedDemonstration, { readonly kind: 'timed' }>) {
  const { marks } = useToolTexts(getSearchTexts).story.counterexample;
  const language = useAppState((state) => state.language);
  const [cause, harm] = getStops(scenario).map(({ text }) => text[language]);

  return (
    <>
      <p className="counterexample-cause">
        <b>{marks.cause}</b> {cause}
      </p>
      <p className="counterexample-harm">
        <b>{marks.harm}</b> {harm}
      </p>
      <CounterexampleView scenario={scenario} stories={stories} describe={describe} />
    </>
  );
}

/** Opens a script at its end, where every line has its verdict, and a timed run at its start. */
function openRun({ script, scenario }: Demonstration): void {
  endFirstVisit();
  if (script === null) {
    closeRoute();
    appStore.getState().openScenario(scenario, { kind: 'custom' });
    return;
  }

  const compiled = compileScript(script);
  if (compiled.ok) openScriptInEditor(compiled.value.scenario, compiled.value.world.step);
}
