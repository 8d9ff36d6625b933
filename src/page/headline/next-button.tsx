import { Button } from '../shared/button.tsx';
import { useSceneTitle } from '../shared/playlist-schedule.ts';
import { useAppStateShallow } from '../state/hooks.ts';
import { getNextSceneForReader, openSceneByRef } from '../state/playlist.ts';
import { advanceScene, isAtSceneEnd } from '../state/presenting.ts';
import { getDisplayedQuestion } from '../state/quiz.ts';
import { isEmbedded } from '../state/store.ts';
import { useText } from '../state/text.ts';

/**
 * Advances through a scene and then to the next scene. While a question is open it becomes a low-key "skip" button, but
 * stays mounted to keep the focus.
 */
export default function NextButton() {
  const { beat } = useText();
  const getSceneTitle = useSceneTitle();
  const {
    isStart,
    isEnd,
    isAsked,
    here: currentSceneId,
  } = useAppStateShallow((state) => ({
    isStart:
      state.cursor.step === 0 && state.cursor.atUs === 0 && !state.playing && getDisplayedQuestion(state) === null,
    isEnd: isAtSceneEnd(state),
    isAsked: getDisplayedQuestion(state)?.stage === 'asked',
    here: state.source.kind === 'scene' ? state.source.id : null,
  }));
  const scene = useAppStateShallow((state) => (isEnd && !isEmbedded(state) ? getNextSceneForReader(state) : null));
  if (isEnd && scene === null) return null;
  const advance = (): Promise<void> => (scene === null ? advanceScene() : openSceneByRef(scene));
  const label = isAsked ? beat.skip : isStart ? beat.start : beat.goOn;
  return (
    <Button className={isAsked ? 'quiet headline-next' : 'way primary headline-next'} onClick={() => void advance()}>
      {scene === null ? label : beat.nextScene(getSceneTitle(scene, currentSceneId))}
    </Button>
  );
}
