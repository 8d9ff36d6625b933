import { useState } from 'react';
import type { ClusterAction } from '../../engine/cluster/types.ts';
import { detectStallAt, getLeadershipStatus } from '../../run/why-not/stall.ts';
import { pickPrincipalEvent } from '../../texts/principal.ts';
import { Button } from '../shared/button.tsx';
import { usePacedStep } from '../shared/paced.ts';
import { useSceneTitle } from '../shared/playlist-plan.ts';
import { ToolParts } from '../shared/tool-parts.tsx';
import { hasQuestions } from '../state/beats.ts';
import { planOf } from '../state/branching.ts';
import { appStore, useApp, useAppObject, useTimeline, worldOf } from '../state/hooks.ts';
import { openDialog } from '../state/open-dialog.ts';
import { openPanel } from '../state/panels.ts';
import { openRef, sceneAfter } from '../state/playlist.ts';
import { backToScene, isAtEnd, presentNext } from '../state/presenting.ts';
import { shownQuestion } from '../state/quiz.ts';
import { currentTimeline, isEmbedded } from '../state/store.ts';
import { useNames, useText } from '../state/text.ts';
import type { AppStore } from '../state/types.ts';
import { ask } from '../why-not/questions.ts';
import { useOutlook } from '../why-not/why-not-panel.tsx';
import { lastBroken } from './said.ts';

/** How to go on from what the headline says. After something surprising it also offers a link to this moment. */
export function Ways() {
  const { beat, narration } = useText();
  const { timeline, step } = usePacedStep();
  const broken = useApp(lastBroken);
  const isSurprise = useApp((state) => planOf(state) !== null || shownQuestion(state)?.stage === 'resolved');
  const standstill = useApp(hasQuestions) ? null : detectStallAt(timeline, step);
  const showBroken = (at: number): void => {
    appStore.getState().seekStep(at);
    // The first event of a step is only the arrival of a message. The reason stands with what the server decided.
    const events = timeline.eventsOf(at);
    const decided = events.find(({ fact }) => 'decision' in fact && fact.decision.brokenBy !== undefined);
    appStore.getState().select({ kind: 'event', step: at, i: (decided ?? pickPrincipalEvent(events))?.i ?? 0 });
    openPanel('details');
  };
  return (
    <div className="ways headline-ways">
      <Next />
      <ToolParts at="nextQuestion" />
      <ToolParts at="event" timeline={timeline} step={step} />
      {broken !== null && (
        <Button className="quiet" onClick={() => showBroken(broken.step)}>
          {narration.goThere}
        </Button>
      )}
      {broken !== null && broken.step > 0 && (
        <ToolParts at="violation" timeline={timeline} rule={broken.invariant} step={broken.step} />
      )}
      {standstill !== null && (
        <Button className="quiet" onClick={() => ask(standstill.question)}>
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

/** One button leads through a scene and on to the next one. It steps back while a question is open, but keeps the focus. */
function Next() {
  const { beat } = useText();
  const titleOf = useSceneTitle();
  const { hasStops, isStart, isEnd, isAsked, here } = useAppObject((state) => ({
    hasStops: state.scenario.beats !== undefined,
    isStart: state.cursor.step === 0 && state.cursor.atUs === 0 && !state.playing && shownQuestion(state) === null,
    isEnd: isAtEnd(state),
    isAsked: shownQuestion(state)?.stage === 'asked',
    here: state.source.kind === 'scene' ? state.source.id : null,
  }));
  const scene = useAppObject((state) => (isEnd && !isEmbedded(state) ? sceneAfter(state) : null));
  if (!hasStops || (isEnd && scene === null)) return null;
  const goOn = (): Promise<void> => (scene === null ? presentNext(appStore) : openRef(appStore, scene));
  const label = isAsked ? beat.skip : isStart ? beat.start : beat.goOn;
  return (
    <Button className={isAsked ? 'quiet headline-next' : 'way primary headline-next'} onClick={() => void goOn()}>
      {scene === null ? label : beat.nextScene(titleOf(scene, here))}
    </Button>
  );
}

/** What keeps the cluster from committing, as a text that changes only with the cause. Null if nothing does. */
function troubleOf(state: AppStore): string | null {
  if (state.scenario.lesson !== undefined || planOf(state) === null) return null;
  const { spec } = currentTimeline(state);
  const { cause } = getLeadershipStatus(spec, worldOf(state));
  return cause === null ? null : JSON.stringify([state.branchId, spec.actions.length, cause]);
}

/** Beside a scene that somebody has changed: what would help, and the way back. */
export function WhatIf() {
  const { beat, quiz } = useText();
  const isWhatIf = useApp((state) => planOf(state) !== null);
  const playing = useApp((state) => state.playing);
  const trouble = useApp(troubleOf);
  const { recorded } = useTimeline().spec;
  const { play, pause } = appStore.getState();
  if (!isWhatIf) return null;
  return (
    <>
      {trouble !== null && <WhatHelps key={trouble} />}
      <div className="ways what-if">
        <Button className="way primary" aria-keyshortcuts="R" onClick={() => backToScene(appStore)}>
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
const OFFERED_REPAIRS = 3;

/** The repairs after which the run, played on trial, has a leader again. Nothing is offered where waiting is enough. */
function WhatHelps() {
  const text = useText();
  const name = useNames();
  const [step] = useState(() => appStore.getState().cursor.step);
  const { repairs = [] } = useOutlook(useTimeline(), step, ANY_LEADER) ?? {};
  // Each of many cut connections would help, and one button stands for them all.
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
      {[...offers].slice(0, OFFERED_REPAIRS).map(([label, actions]) => (
        <Button key={label} className="way" onClick={() => repair(actions)}>
          {label}
        </Button>
      ))}
    </fieldset>
  );
}
