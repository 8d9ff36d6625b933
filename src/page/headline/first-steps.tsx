import './first-steps.css';
import { useId, useLayoutEffect, useRef } from 'react';
import type { Address } from '#engine/simulation/types.ts';
import { Icon } from '#picture/svg/icons.tsx';
import { fillTemplate } from '#texts/template.ts';
import { performActions } from '../commands/action-command.ts';
import { Button } from '../controls/button.tsx';
import { useDisplayedStep } from '../hooks/displayed-step.ts';
import { openPane } from '../layout/panes.ts';
import { getPredictedLeader, isLeaderBetOpen, placeBet, reopenBet } from '../scene/bet.ts';
import { useAppState } from '../store/hooks.ts';
import { currentTimeline } from '../store/selectors.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useTexts } from '../store/texts.ts';
import { PLAIN_PICTURE } from '../store/view/pane-choice.ts';
import { openRoute } from '../store/view/route.ts';
import { choosePanes } from '../store/view/view-actions.ts';
import {
  chooseInvitation,
  findFirstElection,
  findShortestArcWinner,
  findWorkingLeader,
  type Invitation,
  listReachableServers,
} from './invitations.ts';

/** The strip above the panes of a first visit: what Raft is for, a bet on the next leader, and what to try next. */
export function FirstSteps() {
  const { firstSteps, shell } = useTexts();
  const name = useHostNamer();
  const { timeline, step, world } = useDisplayedStep('controls');
  const bet = useAppState((state) => state.bet);
  const isAsking = useAppState((state) => isLeaderBetOpen(state, bet));
  const favourite = useAppState((state) => getPredictedLeader(state, bet));
  const leader = findWorkingLeader(world);
  const result = leader === favourite ? 'won' : 'lost';
  const reason = favourite !== null && leader === findShortestArcWinner(timeline, step) ? 'ByArc' : '';
  const outcome = leader === null ? 'placed' : (`${result}${reason}` as const);
  const hasTakenOver = leader !== null && findFirstElection(timeline, step) !== null;
  return (
    <fieldset className="first-steps" aria-label={firstSteps.region} {...useFocusKeeper()}>
      {favourite === null ? (
        <p className="first-purpose">{firstSteps.purpose}</p>
      ) : (
        <p>{fillTemplate(firstSteps.bet[outcome], { who: name(favourite), winner: name(leader ?? favourite) })}</p>
      )}
      {isAsking && leader !== null && <Bet leader={leader} servers={listReachableServers(world, leader)} />}
      {!isAsking && <NextSteps next={chooseInvitation(timeline, step)} hasTakenOver={hasTakenOver} />}
      <Button variant="icon" className="first-close" aria-label={shell.dismiss} onClick={close}>
        <Icon name="close" size={16} />
      </Button>
    </fieldset>
  );
}

/** Ends the first visit, without bringing back the panes of an earlier one. */
function close(): void {
  choosePanes(PLAIN_PICTURE, { tabs: [] });
}

/**
 * Each step replaces the strip's buttons. The strip holds the keyboard focus in between and passes it to the next step's
 * first button. A mouse click takes no focus, so that Space keeps pausing the run.
 */
function useFocusKeeper() {
  const ref = useRef<HTMLFieldSetElement>(null);
  useLayoutEffect(() => {
    if (ref.current === document.activeElement)
      ref.current?.querySelector<HTMLElement>('.live-buttons > button')?.focus({ preventScroll: true });
  });
  return {
    ref,
    tabIndex: -1,
    onMouseDown: (event: { preventDefault: () => void }): void => event.preventDefault(),
    onClickCapture: (): void => {
      if (ref.current?.contains(document.activeElement) === true) ref.current.focus({ preventScroll: true });
    },
  };
}

function Bet({ leader, servers }: { readonly leader: Address; readonly servers: readonly Address[] }) {
  const { bet } = useTexts().firstSteps;
  const name = useHostNamer();
  const questionId = useId();

  return (
    <>
      <p id={questionId} className="first-question">
        {fillTemplate(bet.question, { leader: name(leader) })}
      </p>
      <div className="live-buttons">
        {servers
          .filter((server) => server !== leader)
          .map((server) => (
            <Button
              key={server}
              variant="tinted"
              aria-label={fillTemplate(bet.on, { who: name(server) })}
              aria-describedby={questionId}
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
  readonly next: ReturnType<typeof chooseInvitation>;
  /** Whether the last action has led to a new leader. */
  readonly hasTakenOver: boolean;
}

/** Offers the next of the five tutorial steps and, after the last one, the course. */
function NextSteps({ next, hasTakenOver }: NextStepsProps) {
  const { firstSteps } = useTexts();
  const name = useHostNamer();
  if (next === 'wait') return <p className="first-question">{firstSteps.wait}</p>;

  const betAgain = (restart: Invitation): void => {
    // Restart the crashed server first, so that repeated bets never exhaust the cluster.
    acceptInvitation(restart);
    reopenBet();
  };

  return (
    <div className="live-buttons">
      {next !== 'done' && (
        <Button variant="tinted" onClick={() => acceptInvitation(next)}>
          {fillTemplate(firstSteps.next[next.name], { who: name(next.who) })}
        </Button>
      )}
      {next === 'done' && (
        <Button variant="primary" onClick={() => openRoute('learn')}>
          {firstSteps.toCourse}
        </Button>
      )}
      {hasTakenOver && next !== 'done' && next.name === 'restart' && (
        <Button variant="tinted" onClick={() => betAgain(next)}>
          {firstSteps.bet.again}
        </Button>
      )}
      {hasTakenOver && (
        <Button variant="quiet" onClick={showElection}>
          {firstSteps.seeVote}
        </Button>
      )}
    </div>
  );
}

/** Applies the action and resumes playback, so that its effect is visible. */
function acceptInvitation({ action }: Invitation): void {
  performActions(action);
  appStore.getState().play();
}

/**
 * Seeks to the start of the election that the last action caused, and shows its details. On a phone they
 * would take the place of the picture, so it shows the story, which draws the messages.
 */
function showElection(): void {
  const state = appStore.getState();
  const election = findFirstElection(currentTimeline(state), state.cursor.step);
  state.pause();
  if (election !== null) state.seekStep(election);
  const { screen } = state.viewport;
  openPane(screen === 'phone' || screen === 'sideways' ? 'story' : 'details');
}
