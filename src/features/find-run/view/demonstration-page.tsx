import './demonstration-page.css';
import { useEffect, useMemo, useState } from 'react';
import { type BrokenRuleName, preservesLiveness } from '#engine/broken-rules/broken-rules.ts';
import { Button } from '#page/controls/button.tsx';
import { FeatureSlot, preloadSlot } from '#page/loading/feature-slot.tsx';
import { RoutePageHeader } from '#page/shell/route-page.tsx';
import { RouteLink } from '#page/shell/top-bar.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import {
  type Demonstration,
  getDemonstration,
  getDemonstrationTitle,
  toSymptomPart,
  translateDemonstration,
} from '#scenario/library/demonstrations.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { runJob } from '#scheduler/run-job.ts';
import { playDemonstration } from '../demonstration.ts';
import type { ComparedRuns } from '../describe/compared-runs.ts';
import { getSearchTexts } from '../texts/index.ts';
import { CounterexampleView } from './counterexample-view.tsx';
import { RunButtons } from './run-buttons.tsx';

interface Props {
  readonly rule: BrokenRuleName;
  /** Starts a search for another run with this broken rule. */
  readonly onSearch: () => void;
}

/** Shows what goes wrong with a broken rule: its stored run, with the mistake and the harm marked. */
export default function DemonstrationPage({ rule, onSearch }: Props) {
  const { findRun, brokenRules } = useFeatureTexts(getSearchTexts);
  const language = useAppState((state) => state.language);
  const demonstration = useMemo(() => translateDemonstration(getDemonstration(rule), language), [rule, language]);
  const runs = usePlayedDemonstration(demonstration, language);
  const messages = findRun.demonstration;

  return (
    <section className="demonstration" aria-busy={runs === null}>
      <RoutePageHeader title={getDemonstrationTitle(demonstration)} about={messages.mistake(brokenRules[rule])}>
        {runs !== null && <RunButtons scenario={runs.scenario} />}
      </RoutePageHeader>
      {runs !== null && (
        <div className="pane place-box">
          <CounterexampleView runs={runs} cause={<FeatureSlot at="cause" rule={rule} scenario={runs.scenario} />} />
          <div className="place-actions">
            <RouteLink className="quiet" route="learn" part={toSymptomPart(demonstration.symptom)}>
              {messages.otherCauses}
            </RouteLink>
            {!preservesLiveness(rule) && (
              <Button variant="quiet" onClick={onSearch}>
                {messages.search}
              </Button>
            )}
          </div>
        </div>
      )}
    </section>
  );
}

function usePlayedDemonstration(demonstration: Demonstration, language: string): ComparedRuns | null {
  const texts = useFeatureTexts(getSearchTexts);
  const [played, setPlayed] = useState<ComparedRuns | null>(null);

  useEffect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    const play = async (): Promise<void> => {
      // On a phone, a diff that arrived later would push the harm's picture down.
      const causeLoaded = preloadSlot('cause');
      const result = await runJob(playDemonstration(demonstration, texts, language), { signal });
      await causeLoaded;
      if (result !== undefined && !signal.aborted) setPlayed(result);
    };

    void whileBusy(play());
    return () => controller.abort();
  }, [demonstration, texts, language]);
  return played;
}
