import './step-card.css';
import { useState } from 'react';
import { getSiteUrl } from '#features/article/address.ts';
import { findDraft, useDraft } from '#features/debugger/code/editing/edit-store.ts';
import { isFlawless } from '#features/find-run/model/code/judge.ts';
import { useCodeVerdict } from '#features/find-run/state/code-verdict-store.ts';
import { Button } from '#page/controls/button.tsx';
import { PaneHeader } from '#page/controls/pane-header.tsx';
import { scrollIntoSight } from '#page/input/scrolling.ts';
import { bringTabToFront, isPaneInView } from '#page/layout/panes.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { CodeExercise } from '#page/store/types.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { openRoute } from '#page/store/view/route.ts';
import { LAST_STEP } from '../model/step-numbers.ts';
import { getBuildStep } from '../model/steps.ts';
import { useAssignedStep, useDueStep } from '../state/progress.ts';
import { openOwnWork, openStep, replaceLabProgram, runOwnRaft } from '../state/session.ts';
import { playSuccess } from '../state/success.ts';
import { getBuildTexts } from '../texts/index.ts';
import { SolutionMenu, StepMenu } from './step-menus.tsx';
import { useLaterStep } from './use-later-step.ts';
import { useScore } from './use-score.ts';

interface Props {
  readonly exercise: CodeExercise;
}

/** A step's task, its hints, and the way on once the code passes. */
export default function StepCard({ exercise }: Props) {
  const { build } = useFeatureTexts(getBuildTexts);
  const { step, isReceived } = exercise;
  const heading = build.heading(step, build.steps[getBuildStep(step).name].title);
  const laterStep = useLaterStep(step);
  const score = useScore(exercise);

  // Without the debugger's column, the task shares its space with the code.
  const canFold = useLayout().column !== 'debugger';
  const [isFolded, setIsFolded] = useState(false);

  return (
    <section className="build-card" aria-label={heading}>
      <PaneHeader title={heading} onClose={() => openRoute('learn')}>
        {canFold && !isReceived && (
          <Button variant="quiet" aria-expanded={!isFolded} onClick={() => setIsFolded(!isFolded)}>
            {build.task}
          </Button>
        )}
        <StepMenu exercise={exercise} passedStep={score ?? 0} />
      </PaneHeader>
      {isReceived ? (
        <ReceivedNote exercise={exercise} score={score} />
      ) : (
        <Task exercise={exercise} isFolded={canFold && isFolded} onWatch={() => setIsFolded(true)} />
      )}
      {laterStep !== null && (
        <p className="build-later" role="status">
          {build.laterStep(laterStep, build.steps[getBuildStep(laterStep).name].title)}
        </p>
      )}
    </section>
  );
}

interface NextStepProps extends Props {
  readonly onWatch: () => void;
}

function Task({ exercise, isFolded, onWatch }: NextStepProps & { readonly isFolded: boolean }) {
  const { build } = useFeatureTexts(getBuildTexts);
  const { name, article } = getBuildStep(exercise.step);
  const { intro, items, hints } = build.steps[name];
  const [hintCount, setHintCount] = useState(0);
  const dueStep = useAssignedStep();
  const site = getSiteUrl();

  return (
    <>
      <section
        className="build-task"
        aria-label={build.task}
        tabIndex={isFolded ? -1 : 0}
        hidden={isFolded}
        aria-live="polite"
      >
        {dueStep !== undefined && <b>{build.due(dueStep)}</b>}
        {intro !== undefined && (
          <p>
            <TextWithCode text={intro} />
          </p>
        )}
        <ul>
          {items.map((item) => (
            <li key={item}>
              <TextWithCode text={item} />
            </li>
          ))}
        </ul>
        {hints.slice(0, hintCount).map((hint) => (
          <p key={hint} ref={scrollIntoSight} className="build-hint">
            <TextWithCode text={hint} />
          </p>
        ))}
      </section>
      <footer>
        {!isFolded && (
          <div className="text-buttons">
            {/* A button with `disabled` would lose the focus. */}
            <Button aria-disabled={hintCount >= hints.length} onClick={() => setHintCount(hintCount + 1)}>
              {hintCount === 0 ? build.hint : build.nextHint}
            </Button>
            {site !== null && (
              <a href={`${site}article/#${article}`} hrefLang="en" target="_blank" rel="noopener">
                {build.read}
              </a>
            )}
            <SolutionMenu step={exercise.step} />
            <HandInButton step={exercise.step} />
          </div>
        )}
        <NextStep exercise={exercise} onWatch={onWatch} />
      </footer>
    </>
  );
}

function HandInButton({ step, variant }: { readonly step: number; readonly variant?: 'primary' }) {
  const { build } = useFeatureTexts(getBuildTexts);
  return (
    <Button {...(variant && { variant })} onClick={() => openDialog({ kind: 'buildHandIn', step })}>
      {build.handIn}
    </Button>
  );
}

function TextWithCode({ text }: { readonly text: string }) {
  const parts = [...text.matchAll(/`([^`]+)`|[^`]+/g)];
  return (
    <>
      {parts.map(({ 0: plain, 1: code, index }) =>
        code === undefined ? <span key={index}>{plain}</span> : <code key={index}>{code}</code>,
      )}
    </>
  );
}

function NextStep({ exercise: { step, untouchedCode }, onWatch }: NextStepProps) {
  const { build } = useFeatureTexts(getBuildTexts);
  const verdict = useCodeVerdict();
  const code = useAppState(({ scenario }) => scenario.code ?? '');
  const draft = useDraft();
  const dueStep = useDueStep();
  const isPictureHidden = useAppState((state) => !isPaneInView(state, 'cluster'));
  const isTyping = draft?.isOpen === true && draft.text !== draft.running;
  if (verdict === null || !isFlawless(verdict) || isTyping) return null;

  const watch = (): void => {
    onWatch();
    bringTabToFront('cluster');
    playSuccess(step, verdict);
  };

  const isLast = step === LAST_STEP;
  const isAhead = code === untouchedCode && !isLast;
  const isAllDone = step === dueStep && !isLast;
  const success = isAhead ? build.isAhead : build.steps[getBuildStep(step).name].success;
  return (
    <p className="build-next">
      <span>{isAllDone ? build.allDueStepsPass : success}</span>
      {isPictureHidden && (
        <Button variant="secondary" onClick={watch}>
          {build.watch}
        </Button>
      )}
      {isAllDone ? (
        <HandInButton step={step} variant="primary" />
      ) : (
        <Button variant="primary" onClick={() => (isLast ? runOwnRaft(code) : void openOwnWork(step + 1))}>
          {isLast ? build.run : build.next}
        </Button>
      )}
    </p>
  );
}

function ReceivedNote({ exercise, score }: Props & { readonly score: number | null }) {
  const { step, dueStep = LAST_STEP } = exercise;
  const { build } = useFeatureTexts(getBuildTexts);
  const code = useAppState(({ scenario }) => scenario.code ?? '');
  const failingStep = score === null || score >= dueStep ? null : score + 1;

  return (
    <>
      <p role="status">
        <b>{score === null ? build.scoring : build.score(score, score > dueStep ? LAST_STEP : dueStep)}</b>{' '}
        {build.received}
      </p>
      <div className="text-buttons">
        {failingStep !== null && failingStep !== step && (
          <Button onClick={() => void openStep(failingStep, true)}>{build.showFailure(failingStep)}</Button>
        )}
        <Button onClick={() => void openOwnWork()}>{build.openOwn}</Button>
        <Button onClick={() => void replaceLabProgram(findDraft()?.text ?? code, step)}>{build.adopt}</Button>
      </div>
    </>
  );
}
