import type { ReactNode } from 'react';
import { requestPageFrame } from '#scheduler/page-lifetime.ts';
import { Button } from '../controls/button.tsx';
import { recordTap } from '../input/stray-taps.ts';
import { getLayout } from '../layout/use-layout.ts';
import { lazyComponent, preload } from '../loading/lazy-component.ts';
import { useFollowUp } from '../scene/follow-up.ts';
import { getNextItemForReader, openItem } from '../scene/playlist.ts';
import { advanceScene, isAtSceneEnd } from '../scene/presenting.ts';
import { getDisplayedQuestion, isAtSceneStart } from '../scene/quiz.ts';
import type { FollowUp } from '../store/feature.ts';
import { useAppStateShallow } from '../store/hooks.ts';
import { useTexts } from '../store/texts.ts';

/**
 * The label that names the next scene. It is lazy because it needs the titles of the whole library, for which a link
 * should not wait.
 */
const NextSceneLabel = preload(lazyComponent(() => import('./next-scene-label.tsx'), 'rest', ContinueLabel));

function ContinueLabel() {
  return <>{useTexts().scenePlayback.goOn}</>;
}

/**
 * Advances through a scene, and then to a feature's follow-up or the next scene. It gives way to `fallback` while a
 * question is open or the run plays towards the verdict, so that one press too many skips neither.
 */
export function NextButton({ fallback = null }: { readonly fallback?: ReactNode }) {
  const { scenePlayback } = useTexts();
  const followUp = useFollowUp();
  const { isStart, isEnd, stage, playing, source, linkOptions } = useAppStateShallow((state) => ({
    isStart: isAtSceneStart(state),
    isEnd: isAtSceneEnd(state),
    stage: getDisplayedQuestion(state)?.stage,
    playing: state.playing,
    source: getLayout(state).shell === 'embed' ? null : state.source,
    linkOptions: state.linkOptions,
  }));
  if (stage === 'asked' || (stage === 'running' && playing)) return <>{fallback}</>;

  const findStep = (): { label: ReactNode; open: FollowUp['open'] } | null => {
    if (stage === 'resolved' && followUp?.followsAnswer === true) return followUp;
    if (!isEnd) return { label: isStart ? scenePlayback.start : scenePlayback.goOn, open: advanceScene };
    if (source === null) return null;
    if (followUp !== null) return followUp;
    const next = getNextItemForReader({ source, linkOptions });
    return next && { label: <NextSceneLabel item={next.item} />, open: () => openItem(next) };
  };

  const step = findStep();
  if (step === null) return <>{fallback}</>;

  return (
    <Button
      ref={handFocusOn}
      variant="primary"
      className="headline-next"
      data-leaves={step.open !== advanceScene || undefined}
      onClickCapture={recordTap}
      onClick={() => void step.open()}
    >
      {step.label}
    </Button>
  );
}

/**
 * A ref callback that passes the focus on when the button unmounts, as it does when a question begins or ends. The
 * focus goes to the group of answers, but to no answer, or to the button in the other arrangement.
 */
function handFocusOn(button: HTMLElement | null): () => void {
  return () => {
    if (document.activeElement !== button) return;
    requestPageFrame(() =>
      document.querySelector<HTMLElement>('fieldset.answers, .headline-next')?.focus({ preventScroll: true }),
    );
  };
}
