import './code-verdict.css';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '#page/controls/button.tsx';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { appStore, currentTimeline, isPresentationMode } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import { describeObservedDeviation, describePass, describeWorstFinding } from '../describe/code-finding.ts';
import { type CodeFinding, isAtLeast, pickWorse } from '../model/code/finding.ts';
import type { Judgement } from '../model/code/judge.ts';
import { findMissingName } from '../model/code/missing-name.ts';
import type { CodeTestResult } from '../model/code/run-test.ts';
import { getSearchBudget } from '../model/code/search-code.ts';
import { listCodeTests } from '../model/code/tests.ts';
import { codeVerdictStore, isVerdictOn, requestCodeVerdict } from '../state/code-verdict-store.ts';
import { leaveExample, showDeviation, showFinding, showTest } from '../state/example-run.ts';
import { getExampleRun } from '../state/example-store.ts';
import { getSearchTexts } from '../texts/index.ts';

/** The verdict on the current run's code, its tests, and the ways to a counterexample and back. */
export default function CodeVerdictPanel({ runCode, onShow, children }: FeatureSlotProps['codeVerdict']) {
  const words = useFeatureTexts(getSearchTexts).codeVerdict;
  const scenario = useAppState((state) => state.scenario);
  const isExample = useAppState((state) => getExampleRun(state) !== undefined);
  const verdict = useStore(codeVerdictStore, (latest) => (isVerdictOn(latest, scenario) ? latest : null));
  const [showsTests, setShowsTests] = useState(false);
  const isPresenting = useAppState(isPresentationMode);
  const hasCode = scenario.code !== undefined;

  useEffect(() => {
    if (scenario.code !== undefined) requestCodeVerdict();
  }, [scenario]);

  const openTest = (test: CodeTestResult): void => {
    onShow();
    setShowsTests(false);
    showTest(test);
  };

  const passed = verdict?.tests.filter(({ finding }) => !isAtLeast(finding, 'stuck')).length ?? 0;
  return (
    <section className="code-verdict" aria-label={words.name}>
      {verdict !== null && verdict.phase !== 'done' && (
        <progress aria-label={words.progress} value={measureProgress(verdict)} />
      )}
      {hasCode ? (
        <Summary verdict={verdict} onShow={onShow} />
      ) : (
        <p className="code-verdict-summary">{words.underRaft}</p>
      )}
      {showsTests && verdict !== null && <TestList tests={verdict.tests} onOpen={openTest} />}
      {!isPresenting && (
        <div className="text-buttons">
          {hasCode && (
            <Button aria-expanded={showsTests} onClick={() => setShowsTests(!showsTests)}>
              {words.passed(passed, verdict?.tests.length ?? 0)}
            </Button>
          )}
          {isExample && <Button onClick={() => leaveExample(runCode)}>{words.backToRun}</Button>}
          {children}
        </div>
      )}
    </section>
  );
}

/** The part of the progress bar that the tests fill. */
const SHARE_OF_TESTS = 0.2;

function measureProgress({ subject, tests, finding, events }: Judgement): number {
  const { timedEvents, chosenEvents } = getSearchBudget(finding);
  const searched = Math.min(1, events / (timedEvents + chosenEvents));
  return (SHARE_OF_TESTS * tests.length) / listCodeTests(subject).length + (1 - SHARE_OF_TESTS) * searched;
}

interface SummaryProps {
  readonly verdict: Judgement | null;
  readonly onShow: () => void;
}

/** While the run of a finding is open, the summary is about that one, and a worse one gets a line of its own. */
function Summary({ verdict, onShow }: SummaryProps) {
  const texts = useFeatureTexts(getSearchTexts);
  const words = texts.codeVerdict;
  const example = useAppState(getExampleRun);
  const isUnchanged = useAppState((state) => currentTimeline(state) === example?.timeline);
  const open = isUnchanged ? (example?.finding ?? null) : null;
  const worst = verdict?.finding ?? null;
  const offered = isAtLeast(worst, 'stuck') && pickWorse(open, worst) !== open ? worst : null;

  const show = (finding: CodeFinding): void => {
    onShow();
    showFinding(finding);
  };

  return (
    <div role="status">
      {open !== null && (
        <div className="code-verdict-summary">
          <FindingText finding={open} verdict={verdict} />
          <HarmButton causeStep={open.cause?.step ?? open.step} harmStep={open.step} />
        </div>
      )}
      {offered !== null && (
        <div className="code-verdict-summary">
          <FindingText finding={offered} verdict={verdict} />
          {findMissingName(offered) === undefined && (
            <Button className="button primary" onClick={() => show(offered)}>
              {words.showMe}
            </Button>
          )}
        </div>
      )}
      {open === null && offered === null && (
        <div className="code-verdict-summary">
          {verdict?.phase === 'done' ? (
            <Pass verdict={verdict} onShow={onShow} />
          ) : (
            <p>{(verdict?.events ?? 0) > 0 ? words.searching : words.testing}</p>
          )}
        </div>
      )}
    </div>
  );
}

function FindingText({ finding, verdict }: { readonly finding: CodeFinding; readonly verdict: Judgement | null }) {
  const texts = useFeatureTexts(getSearchTexts);
  const { kinds, noVerdict } = texts.codeVerdict;
  const isFinal = verdict?.phase === 'done' && verdict.finding === finding;

  return (
    <p>
      <b data-verdict={finding.kind}>{findMissingName(finding) === undefined ? kinds[finding.kind] : noVerdict}</b>{' '}
      {describeWorstFinding(finding, isFinal, texts)}
    </p>
  );
}

/** The verdict on code that has done no harm: a warning of its first forbidden step, or else a pass with its remarks. */
function Pass({ verdict, onShow }: { readonly verdict: Judgement; readonly onShow: () => void }) {
  const texts = useFeatureTexts(getSearchTexts);
  const words = texts.codeVerdict;
  const [deviation] = verdict.observations.deviations;

  if (deviation === undefined) {
    return (
      <p>
        <b>{words.kinds.nothingFound}</b> {describePass(verdict, texts)}
      </p>
    );
  }

  const show = (): void => {
    onShow();
    showDeviation(deviation);
  };

  return (
    <>
      <p>
        <b>{words.warning}</b> {words.noHarmBut(describeObservedDeviation(deviation, texts))}
      </p>
      <Button className="button primary" onClick={show}>
        {words.showMe}
      </Button>
    </>
  );
}

/** Moves between the cause and the harm. It takes over the focus that *Show me* has lost. */
function HarmButton({ causeStep, harmStep }: { readonly causeStep: number; readonly harmStep: number }) {
  const words = useFeatureTexts(getSearchTexts).codeVerdict;
  const isAtHarm = useAppState(({ cursor }) => cursor.step === harmStep);
  if (isAtHarm && causeStep === harmStep) return null;

  const seek = (): void => {
    const { pause, seekStep } = appStore.getState();
    pause();
    seekStep(isAtHarm ? causeStep : harmStep);
  };

  return (
    <Button ref={takeLostFocus} className={isAtHarm ? 'button' : 'button primary'} onClick={seek}>
      {isAtHarm ? words.goToCause : words.goToHarm}
    </Button>
  );
}

function takeLostFocus(button: HTMLButtonElement | null): void {
  // In a presentation, Enter belongs to the clicker.
  if (document.activeElement === document.body && !isPresentationMode(appStore.getState()))
    button?.focus({ preventScroll: true });
}

interface TestListProps {
  readonly tests: readonly CodeTestResult[];
  readonly onOpen: (test: CodeTestResult) => void;
}

function TestList({ tests, onOpen }: TestListProps) {
  const words = useFeatureTexts(getSearchTexts).codeVerdict;
  return (
    <ul className="code-verdict-tests">
      {tests.map((test) => (
        <li key={test.name}>
          <Button onClick={() => onOpen(test)}>
            {words.tests[test.name]}{' '}
            <small data-verdict={test.finding?.kind}>
              {test.finding === null ? words.passes : words.kinds[test.finding.kind]}
            </small>
          </Button>
        </li>
      ))}
    </ul>
  );
}
