import { useState } from 'react';
import type { ClusterAction } from '../../engine/cluster/types.ts';
import { detectStallAt, getLeadershipStatus } from '../../run/why-not/stall.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { Button } from '../shared/button.tsx';
import { useDisplayedStep } from '../shared/displayed-step.ts';
import { useSceneTitle } from '../shared/playlist-schedule.ts';
import { ToolSlot } from '../shared/tool-slot.tsx';
import { findOriginalSceneBranch } from '../state/branching.ts';
import { getWorldAtCursor, useAppState, useAppStateShallow, useCurrentTimeline } from '../state/hooks.ts';
import { openDialog } from '../state/open-dialog.ts';
import { openPanel } from '../state/panels.ts';
import { getNextSceneForReader, openSceneByRef } from '../state/playlist.ts';
import { advanceScene, isAtSceneEnd, returnToOriginalScene } from '../state/presenting.ts';
import { getDisplayedQuestion } from '../state/quiz.ts';
import { sceneHasQuestions } from '../state/scene-stops.ts';
import { appStore, currentTimeline, isEmbedded } from '../state/store.ts';
import { useHostNamer, useText } from '../state/text.ts';
import type { AppStore } from '../state/types.ts';
import { askWhyNot } from '../why-not/questions.ts';
import { useWhyNotForecast } from '../why-not/why-not-panel.tsx';
import { findLatestViolation } from './headline-content.ts';

/** Buttons for continuing from the headline. After a branch, an answer or a violation, also offers a share link. */
export function HeadlineActions() {
  const { beat, narration } = useText();
  const { timeline, step } = useDisplayedStep();
  const broken = useAppState(findLatestViolation);
  const isSurprise = useAppState(
    (state) => findOriginalSceneBranch(state) !== null || getDisplayedQuestion(state)?.stage === 'resolved',
  );
  const stall = useAppState(sceneHasQuestions) ? null : detectStallAt(timeline, step);
  const showBroken = (at: number): void => {
    appStore.getState().seekStep(at);
    // A step's first event is only the message delivery. Select the server's decision, which carries the reason.
    const events = timeline.eventsOf(at);
    const decided = events.find(({ fact }) => 'decision' in fact && fact.decision.brokenBy !== undefined);
    appStore.getState().select({ kind: 'event', step: at, i: (decided ?? pickPrincipalEvent(events))?.i ?? 0 });
    openPanel('details');
  };
  return (
    <div className="ways headline-ways">
      <NextButton />
      <ToolSlot at="nextQuestion" />
      <ToolSlot at="event" timeline={timeline} step={step} />
      {broken !== null && (
        <Button className="quiet" onClick={() => showBroken(broken.step)}>
          {narration.goThere}
        </Button>
      )}
      {broken !== null && broken.step > 0 && (
        <ToolSlot at="violation" timeline={timeline} rule={broken.invariant} step={broken.step} />
      )}
      {stall !== null && (
        <Button className="quiet" onClick={() => askWhyNot(stall.question)}>
          {narration.standstill.why}
        </Button>
      )}
      {(isSurprise || broken !== null) && (
        <Button className="quiet" onClick={() => openDialog({ kind: 'share' })}>
          {beat.send}
        </Button>
      )}
    </div>
  );
}

/**
 * Advances through a scene and then to the next scene. While a question is open it becomes a low-key "skip" button, but
 * stays mounted to keep the focus.
 */
function NextButton() {
  const { beat } = useText();
  const getSceneTitle = useSceneTitle();
  const {
    hasStops,
    isStart,
    isEnd,
    isAsked,
    here: currentSceneId,
  } = useAppStateShallow((state) => ({
    hasStops: state.scenario.beats !== undefined,
    isStart:
      state.cursor.step === 0 && state.cursor.atUs === 0 && !state.playing && getDisplayedQuestion(state) === null,
    isEnd: isAtSceneEnd(state),
    isAsked: getDisplayedQuestion(state)?.stage === 'asked',
    here: state.source.kind === 'scene' ? state.source.id : null,
  }));
  const scene = useAppStateShallow((state) => (isEnd && !isEmbedded(state) ? getNextSceneForReader(state) : null));
  if (!hasStops || (isEnd && scene === null)) return null;
  const advance = (): Promise<void> => (scene === null ? advanceScene() : openSceneByRef(scene));
  const label = isAsked ? beat.skip : isStart ? beat.start : beat.goOn;
  return (
    <Button className={isAsked ? 'quiet headline-next' : 'way primary headline-next'} onClick={() => void advance()}>
      {scene === null ? label : beat.nextScene(getSceneTitle(scene, currentSceneId))}
    </Button>
  );
}

/** Returns a React key that identifies why the cluster cannot commit, or null if it can. */
function getStallCauseKey(state: AppStore): string | null {
  if (state.scenario.lesson !== undefined || findOriginalSceneBranch(state) === null) return null;
  const { spec } = currentTimeline(state);
  const { cause } = getLeadershipStatus(spec, getWorldAtCursor(state));
  return cause === null ? null : JSON.stringify([state.branchId, spec.actions.length, cause]);
}

/** Shown once the user has modified a scene: suggested repairs, and a button to return to the original scene. */
export function SceneBranchActions() {
  const { beat, quiz } = useText();
  const isWhatIf = useAppState((state) => findOriginalSceneBranch(state) !== null);
  const playing = useAppState((state) => state.playing);
  const stallKey = useAppState(getStallCauseKey);
  const { recorded } = useCurrentTimeline().spec;
  const { play, pause } = appStore.getState();
  if (!isWhatIf) return null;
  return (
    <>
      {stallKey !== null && <RepairSuggestions key={stallKey} />}
      <div className="ways what-if">
        <Button className="way primary" aria-keyshortcuts="R" onClick={() => returnToOriginalScene()}>
          {recorded === undefined ? beat.toScene : beat.toRecord}{' '}
          <span aria-hidden="true">
            <kbd>R</kbd>
          </span>
        </Button>
        <Button className="way" onClick={playing ? pause : play}>
          {playing ? beat.stopWatching : quiz.watch}
        </Button>
      </div>
    </>
  );
}

const ANY_LEADER = { kind: 'anyLeader' } as const;
const MAX_SUGGESTED_REPAIRS = 3;

/** Suggests repairs that restore a leader in a trial simulation. Renders nothing if waiting is enough. */
function RepairSuggestions() {
  const text = useText();
  const name = useHostNamer();
  const [step] = useState(() => appStore.getState().cursor.step);
  const { repairs = [] } = useWhyNotForecast(useCurrentTimeline(), step, ANY_LEADER) ?? {};
  // Healing any one of several cut links may help, so they share a single "heal all" button.
  const offers = new Map(
    repairs.map(({ actions }): [string, readonly ClusterAction[]] =>
      actions.every((action) => action.do === 'heal')
        ? [text.menus.healAll, [{ do: 'healAll' }]]
        : [text.repairText(actions, name), actions],
    ),
  );
  const repair = (actions: readonly ClusterAction[]): void => {
    appStore.getState().act(...actions);
    appStore.getState().play();
  };
  if (offers.size === 0) return null;
  return (
    <fieldset className="ways what-helps">
      <legend>{text.narration.standstill.help}</legend>
      {[...offers].slice(0, MAX_SUGGESTED_REPAIRS).map(([label, actions]) => (
        <Button key={label} className="way" onClick={() => repair(actions)}>
          {label}
        </Button>
      ))}
    </fieldset>
  );
}
