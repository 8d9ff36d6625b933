import './code-verdict.css';
import type { ReactNode } from 'react';
import { isExerciseUntouched } from '#languages/code/page/untouched.ts';
import { Button } from '#page/controls/button.tsx';
import { PopoverMenu } from '#page/controls/popover-menu.tsx';
import { VerdictRow } from '#page/controls/verdict-row.tsx';
import { findUnchangedExample } from '#page/store/current-run.ts';
import type { FeatureSlotProps } from '#page/store/feature.ts';
import { useAppState } from '#page/store/hooks.ts';
import { currentTimeline, isPresentationMode } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import {
  describeObservedDeviation,
  describePass,
  describeSuggestedSwitches,
  describeWorstFinding,
} from '../describe/code-finding.ts';
import { type CodeFinding, isAtLeast, pickWorse } from '../model/code/finding.ts';
import { isComplete, isTooCostly, type Judgement } from '../model/code/judge.ts';
import { findMissingName } from '../model/code/missing-name.ts';
import type { CodeTestResult } from '../model/code/run-test.ts';
import { getSearchBudget } from '../model/code/search-code.ts';
import { MAX_JUDGING_STEPS } from '../model/code/step-allowance.ts';
import { countTests } from '../model/code/suite.ts';
import { useCodeVerdict } from '../state/code-verdict-store.ts';
import { showDeviation, showFinding, showTest } from '../state/example-run.ts';
import { useIsVerdictSearchMissing } from '../state/verdict-search.ts';
import type { SearchTexts } from '../texts/index.ts';
import { getSearchTexts } from '../texts/index.ts';

/** The verdict on the current run's code in one row, which leads to its tests and to a counterexample. */
export default function CodeVerdictPanel({ children }: FeatureSlotProps['codeVerdict']) {
  const words = useFeatureTexts(getSearchTexts).codeVerdict;
  const scenario = useAppState((state) => state.scenario);
  const verdict = useCodeVerdict();
  const isPresenting = useAppState(isPresentationMode);

  const testMenu = !isPresenting && <TestMenu tests={verdict?.tests ?? []}>{children}</TestMenu>;
  return (
    <section className="code-verdict" aria-label={words.name}>
      {verdict !== null && verdict.phase !== 'done' && (
        <progress aria-label={words.progress} value={measureProgress(verdict)} />
      )}
      {scenario.code === undefined ? (
        <VerdictRow tone="neutral">{words.underRaft}</VerdictRow>
      ) : (
        <Summary verdict={verdict} testMenu={testMenu} />
      )}
    </section>
  );
}

/** The part of the progress bar that the tests fill. */
const SHARE_OF_TESTS = 0.2;

function measureProgress({ subject, tests, finding, events }: Judgement): number {
  const { timedEvents, chosenEvents } = getSearchBudget(finding);
  const searched = Math.min(1, events / (timedEvents + chosenEvents));
  return (SHARE_OF_TESTS * tests.length) / countTests(subject) + (1 - SHARE_OF_TESTS) * searched;
}

interface SummaryContent {
  readonly tone: 'failed' | 'neutral';
  readonly title?: string;
  readonly sentence: string;
  /** Opens the run that the sentence is about. */
  readonly show?: () => void;
}

/**
 * The row that sums up the verdict. While the run of a finding is open, it is about that one, unless a worse one is
 * known.
 */
function Summary({ verdict, testMenu }: { readonly verdict: Judgement | null; readonly testMenu: ReactNode }) {
  const texts = useFeatureTexts(getSearchTexts);
  const open = useAppState((state) => findUnchangedExample(state, currentTimeline(state))?.finding ?? null);
  const isSearchMissing = useIsVerdictSearchMissing();
  const isUntouched = useAppState(isExerciseUntouched);
  const worst = verdict?.finding ?? null;
  const finding = isAtLeast(worst, 'stuck') ? pickWorse(open, worst) : open;
  const { tone, title, sentence, show } =
    finding === null ? summarizePass(verdict, isSearchMissing, texts) : summarizeFinding(finding, verdict, texts);

  const isPass = finding === null && verdict?.phase === 'done';
  const advice = isPass ? describeSuggestedSwitches(verdict.subject, texts) : null;

  if (isUntouched && open === null && tone === 'failed') {
    const { toDo, aboutToDo, showWhy } = texts.codeVerdict;
    const why = show && <Button onClick={show}>{showWhy}</Button>;
    return (
      <VerdictRow tone="neutral" title={toDo} actions={<div className="text-buttons">{why}</div>}>
        {aboutToDo}
      </VerdictRow>
    );
  }

  const next =
    open !== null && finding === open ? (
      <HarmButton causeStep={open.cause?.step ?? open.step} harmStep={open.step} />
    ) : (
      show && (
        <Button variant="primary" onClick={show}>
          {texts.codeVerdict.showMe}
        </Button>
      )
    );

  return (
    <VerdictRow
      tone={tone}
      title={title}
      actions={
        <>
          {testMenu}
          {next}
        </>
      }
    >
      {advice === null ? sentence : sentence + texts.betweenSentences + advice}
    </VerdictRow>
  );
}

function summarizeFinding(finding: CodeFinding, verdict: Judgement | null, texts: SearchTexts): SummaryContent {
  const { kinds, noVerdict } = texts.codeVerdict;
  const isFinal = verdict !== null && isComplete(verdict) && verdict.finding === finding;
  const sentence = describeWorstFinding(finding, isFinal, texts);
  if (findMissingName(finding) !== undefined) return { tone: 'failed', title: noVerdict, sentence };

  const tone = isAtLeast(finding, 'stuck') ? 'failed' : 'neutral';
  return { tone, title: kinds[finding.kind], sentence, show: () => showFinding(finding) };
}

/** For code that has done no harm: the progress, a warning of its first forbidden step, or a pass with its remarks. */
function summarizePass(verdict: Judgement | null, isSearchMissing: boolean, texts: SearchTexts): SummaryContent {
  const words = texts.codeVerdict;
  if (verdict?.phase === 'search' && isSearchMissing) return { tone: 'neutral', sentence: words.searchNotLoaded };
  if (verdict?.phase !== 'done')
    return { tone: 'neutral', sentence: (verdict?.events ?? 0) > 0 ? words.searching : words.testing };
  if (isTooCostly(verdict))
    return { tone: 'failed', title: words.noVerdict, sentence: words.tooCostly(MAX_JUDGING_STEPS) };

  const [deviation] = verdict.observations.deviations;
  const isExercise = verdict.subject.suite !== undefined;
  if (deviation === undefined) {
    const title = isExercise ? words.passes : words.kinds.nothingFound;
    const pass = describePass(verdict, texts);
    const [warning] = isExercise ? verdict.observations.warnings : [];
    if (warning !== undefined) {
      const sentence = pass + texts.betweenSentences + words.withWarning(describeObservedDeviation(warning, texts));
      return { tone: 'neutral', title, sentence, show: () => showDeviation(warning) };
    }

    const slower = verdict.tests.find(({ finding }) => finding?.cause)?.finding;
    if (!slower?.cause) return { tone: 'neutral', title, sentence: pass };

    const cause = describeObservedDeviation({ ...slower.cause, scenario: slower.scenario }, texts);
    return { tone: 'neutral', title, sentence: pass + texts.betweenSentences + cause, show: () => showFinding(slower) };
  }

  const sentence = describeObservedDeviation(deviation, texts);
  const show = (): void => showDeviation(deviation);
  if (isExercise) return { tone: 'failed', title: words.notYet, sentence, show };
  return { tone: 'neutral', title: words.warning, sentence: words.noHarmBut(sentence), show };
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
    <Button ref={takeLostFocus} variant={isAtHarm ? 'secondary' : 'primary'} onClick={seek}>
      {isAtHarm ? words.goToCause : words.goToHarm}
    </Button>
  );
}

function takeLostFocus(button: HTMLButtonElement | null): void {
  // In a presentation, Enter belongs to the clicker.
  if (document.activeElement === document.body && !isPresentationMode(appStore.getState()))
    button?.focus({ preventScroll: true });
}

function TestMenu({ tests, children }: { readonly tests: readonly CodeTestResult[]; readonly children: ReactNode }) {
  const words = useFeatureTexts(getSearchTexts).codeVerdict;
  const passed = tests.filter(({ finding }) => !isAtLeast(finding, 'stuck'));

  return (
    <PopoverMenu label={words.testList} button={{ variant: 'quiet', children: words.testList }} width={380}>
      <p>{words.passed(passed.length, tests.length)}</p>
      {children}
      {tests.map((test) => (
        <Button key={test.name} onClick={() => showTest(test)}>
          {words.tests[test.name]}{' '}
          <small data-verdict={test.finding?.kind}>
            {test.finding === null ? words.passes : words.kinds[test.finding.kind]}
          </small>
        </Button>
      ))}
    </PopoverMenu>
  );
}
