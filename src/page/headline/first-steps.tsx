import './first-steps.css';
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { Address } from '../../engine/simulation/types.ts';
import { NAMED_PLAYLISTS } from '../../run/scenario/playlist.ts';
import { fillTemplate } from '../../texts/text.ts';
import { Button } from '../controls/button.tsx';
import { useDisplayedStep } from '../controls/displayed-step.ts';
import { openPane } from '../layout/panes.ts';
import { getPredictedLeader, isLeaderBetOpen, placeBet, reopenBet } from '../scene/bet.ts';
import { openPlaylist } from '../scene/playlist.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore, currentTimeline } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import {
  findFirstElection,
  getTutorialState,
  listReachableServers,
  suggestNextAction,
  type TutorialAction,
  type TutorialState,
} from './tutorial-state.ts';

/**
 * Playback speeds in virtual seconds per real second: while only a timer runs, while a response is pending, and
 * otherwise (slow enough to read).
 */
const WAITING_SPEED = 0.05;
const RESPONSE_SPEED = 0.02;
const READING_SPEED = 0.01;

const SPEED_BY_PHASE: { readonly [S in TutorialState['phase']]?: number } = {
  noHeartbeats: WAITING_SPEED,
  candidate: READING_SPEED,
  restarted: RESPONSE_SPEED,
  sent: RESPONSE_SPEED,
  reconnected: RESPONSE_SPEED,
};

/** The row below the headline of a first visit: a bet on the next leader, and then what to try next. */
export function FirstSteps() {
  const { firstSteps } = useText();
  const name = useHostNamer();
  const { timeline, step, world } = useDisplayedStep('picture');
  const bet = useAppState((state) => state.bet);
  const isAsking = useAppState((state) => isLeaderBetOpen(state, bet));
  const favourite = useAppState((state) => getPredictedLeader(state, bet));
  const tutorial = getTutorialState(timeline, step);
  const { phase, leader } = tutorial;
  useAutomaticSpeed(isAsking ? READING_SPEED : (SPEED_BY_PHASE[phase] ?? READING_SPEED));
  const outcome = leader === undefined ? 'placed' : leader === favourite ? 'won' : 'lost';
  return (
    <fieldset className="ways first-steps" aria-label={firstSteps.region} {...useFocusKeeper()}>
      {isAsking && leader !== undefined && <Bet leader={leader} servers={listReachableServers(world, leader)} />}
      {favourite !== null && <p>{fillTemplate(firstSteps.bet[outcome], { who: name(favourite) })}</p>}
      {!isAsking && <NextSteps tutorial={tutorial} next={suggestNextAction(timeline, step, tutorial)} />}
    </fieldset>
  );
}

/**
 * Each step replaces the row's buttons. The row holds the keyboard focus in between and passes it to the next step's
 * first button. A mouse click takes no focus, so that Space keeps pausing the run.
 */
function useFocusKeeper() {
  const ref = useRef<HTMLFieldSetElement>(null);
  useLayoutEffect(() => {
    if (ref.current === document.activeElement) ref.current?.querySelector('button')?.focus();
  });
  return {
    ref,
    tabIndex: -1,
    onMouseDown: (event: { preventDefault: () => void }): void => event.preventDefault(),
    onClickCapture: (): void => {
      if (ref.current?.contains(document.activeElement) === true) ref.current.focus();
    },
  };
}

function Bet({ leader, servers }: { readonly leader: Address; readonly servers: readonly Address[] }) {
  const { bet, purpose } = useText().firstSteps;
  const name = useHostNamer();
  return (
    <>
      <p>
        <span className="first-purpose">{purpose} </span>
        {fillTemplate(bet.question, { leader: name(leader) })}
      </p>
      <div className="ways">
        {servers
          .filter((server) => server !== leader)
          .map((server) => (
            <Button
              key={server}
              className="way"
              aria-label={fillTemplate(bet.on, { who: name(server) })}
              onClick={() => placeBet(server, leader)}
            >
              {name(server)}
            </Button>
          ))}
      </div>
    </>
  );
}

interface NextStepsProps {
  readonly tutorial: TutorialState;
  readonly next: TutorialAction | null;
}

/** Offers the next of the five tutorial steps and, after the last one, the ten-scene learning path. */
function NextSteps({ tutorial: { phase }, next }: NextStepsProps) {
  const { firstSteps } = useText();
  const name = useHostNamer();
  const hasTakenOver = phase === 'elected' || phase === 'electedLater';
  const betAgain = (restart: TutorialAction): void => {
    // Restart the crashed server first, so that repeated bets never exhaust the cluster.
    runTutorialAction(restart);
    reopenBet();
  };
  return (
    <div className="ways">
      {next !== null && (
        <Button className="way" onClick={() => runTutorialAction(next)}>
          {fillTemplate(firstSteps.next[next.name], { who: name(next.who) })}
        </Button>
      )}
      {next === null && SPEED_BY_PHASE[phase] === undefined && (
        <Button className="way primary" onClick={() => void openPlaylist(NAMED_PLAYLISTS.path)}>
          {firstSteps.toPath}
        </Button>
      )}
      {hasTakenOver && next?.name === 'restart' && (
        <Button className="way" onClick={() => betAgain(next)}>
          {firstSteps.bet.again}
        </Button>
      )}
      {(hasTakenOver || phase === 'cutLeader') && (
        <Button className="quiet" onClick={showElection}>
          {firstSteps.seeVote}
        </Button>
      )}
    </div>
  );
}

/** Applies the action and resumes playback, so that its effect is visible. */
function runTutorialAction({ action }: TutorialAction): void {
  const { act, play } = appStore.getState();
  act(action);
  play();
}

/** Seeks to the start of the election that the last action caused, and shows its details. */
function showElection(): void {
  const state = appStore.getState();
  const election = findFirstElection(currentTimeline(state), state.cursor.step);
  state.pause();
  if (election !== null) state.seekStep(election.step);
  openPane('details');
}

/** Sets the playback speed automatically until the user picks one, and restores it when the first visit ends. */
function useAutomaticSpeed(pace: number): void {
  useEffect(() => {
    const { speed, setSpeed } = appStore.getState();
    if (speed !== READING_SPEED) return;
    setSpeed(pace);
    return () => {
      const { speed: current, scenario } = appStore.getState();
      if (current === pace && scenario.view?.speed === undefined) setSpeed(READING_SPEED);
    };
  }, [pace]);
}
