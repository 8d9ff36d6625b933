import './step-card.css';
import { useState } from 'react';
import { getSiteUrl } from '#features/article/address.ts';
import { findDraft, useDraft } from '#features/debugger/code/editing/edit-store.ts';
import { isFlawless } from '#features/find-run/model/code/judge.ts';
import { useCodeVerdict } from '#features/find-run/state/code-verdict-store.ts';
import { Button } from '#page/controls/button.tsx';
import { PaneHeader } from '#page/controls/pane-header.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts } from '#page/store/texts.ts';
import type { CodeExercise } from '#page/store/types.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { openRoute } from '#page/store/view/route.ts';
import { getBuildStep, LAST_STEP } from '../model/steps.ts';
import { openOwnWork, replaceLabProgram } from '../state/session.ts';
import { getBuildTexts } from '../texts/index.ts';
import { SolutionMenu, StepMenu } from './step-menus.tsx';
import { useLaterStep } from './use-later-step.ts';

interface Props {
  readonly exercise: CodeExercise;
}

/** A step's task, its hints, and the way on once the code passes. */
export default function StepCard({ exercise }: Props) {
  const { build } = useFeatureTexts(getBuildTexts);
  const { step, isReceived } = exercise;
  const heading = build.heading(step, build.steps[getBuildStep(step).name].title);
  const laterStep = useLaterStep(step);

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
        <StepMenu exercise={exercise} />
      </PaneHeader>
      {isReceived ? <ReceivedNote step={step} /> : <Task exercise={exercise} isFolded={canFold && isFolded} />}
      {laterStep !== null && (
        <p className="build-later" role="status">
          {build.laterStep(laterStep, build.steps[getBuildStep(laterStep).name].title)}
        </p>
      )}
    </section>
  );
}

function Task({ exercise, isFolded }: Props & { readonly isFolded: boolean }) {
  const { build } = useFeatureTexts(getBuildTexts);
  const { name, article } = getBuildStep(exercise.step);
  const { task, hints } = build.steps[name];
  const [hintCount, setHintCount] = useState(0);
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
        {task.split('\n').map((paragraph) => (
          <p key={paragraph}>
            <TextWithCode text={paragraph} />
          </p>
        ))}
        {hints.slice(0, hintCount).map((hint) => (
          <p key={hint} ref={scrollIntoView} className="build-hint">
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
          </div>
        )}
        <NextStep exercise={exercise} />
      </footer>
    </>
  );
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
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

function NextStep({ exercise: { step, aheadCode } }: Props) {
  const { build } = useFeatureTexts(getBuildTexts);
  const verdict = useCodeVerdict();
  const code = useAppState(({ scenario }) => scenario.code);
  const draft = useDraft();
  const isTyping = draft?.isOpen === true && draft.text !== draft.running;
  if (verdict === null || !isFlawless(verdict) || isTyping) return null;

  if (step === LAST_STEP) {
    return (
      <p className="build-next">
        {build.finished}
        <Button variant="primary" onClick={() => openDialog({ kind: 'share' })}>
          {build.handIn}
        </Button>
      </p>
    );
  }

  return (
    <p className="build-next">
      {code === aheadCode && build.isAhead}
      <Button variant="primary" onClick={() => void openOwnWork(step + 1)}>
        {build.next}
      </Button>
    </p>
  );
}

function ReceivedNote({ step }: { readonly step: number }) {
  const { build } = useFeatureTexts(getBuildTexts);
  const code = useAppState(({ scenario }) => scenario.code ?? '');

  return (
    <>
      <p>{build.received}</p>
      <div className="text-buttons">
        <Button onClick={() => void openOwnWork()}>{build.openOwn}</Button>
        <Button onClick={() => void replaceLabProgram(findDraft()?.text ?? code, step)}>{build.adopt}</Button>
      </div>
    </>
  );
}
