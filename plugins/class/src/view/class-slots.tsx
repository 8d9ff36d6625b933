import './class.css';
import { useEffect, useState } from 'react';
import { QrCode } from '#page/api/sharing.ts';
import {
  type AppState,
  currentTimeline,
  type FeatureSlotProps,
  isPresentationMode,
  isProjectorWindow,
  openDialog,
  useAppState,
  useFeatureTexts,
  useHostNamer,
} from '#page/api/state.ts';
import { Button } from '#page/api/ui.ts';
import type { ServerDecision } from '../model/decisions.ts';
import { sumCounts } from '../model/poll.ts';
import { startClassController } from '../state/class-controller.ts';
import {
  type ClassroomState,
  type GroupVerdict,
  updateClassroomState,
  useClassroomStore,
} from '../state/class-store.ts';
import {
  describeViolationCause,
  getDisplayedVerdicts,
  getPendingDecisions,
  isClassPlayingServers,
} from '../state/group-decisions.ts';
import {
  type ClassPoll,
  evaluatePollRound,
  getCorrectPollAnswer,
  getCurrentPoll,
  setPollProgress,
} from '../state/questions.ts';
import { getSelectedJoinUrl } from '../state/server-sync.ts';
import { getClassTexts } from '../texts/index.ts';
import { JoinInstructions } from './class-dialog.tsx';
import { PollResults } from './poll-results.tsx';

/** The components that the class feature adds to the main view and to the speaker window. */

function useLecture(): { readonly state: AppState; readonly now: ClassroomState; readonly poll: ClassPoll | null } {
  const state = useAppState((all) => all);
  const classState = useClassroomStore((all) => all);
  const poll = getCurrentPoll(state, classState);
  return { state, now: classState, poll: poll !== null && poll.view.options.length > 0 ? poll : null };
}

/** Shows the join code and the number of answers next to the headline. */
export function ClassHead() {
  const { theClass: messages, embed } = useFeatureTexts(getClassTexts);
  const { state, now: classState, poll } = useLecture();
  useEffect(startClassController, []);
  const { server, problem } = classState;
  const address = getSelectedJoinUrl(classState);
  const isPresenting = isPresentationMode(state);
  // The results of a poll need the room, and nobody can answer any more.
  const showsResults = isPresenting && poll?.hasBars === true && !classState.isCodeLarge && problem === null;
  if (server === null || showsResults) return null;
  const openPoll = poll?.isOpen === true ? poll.name : classState.deciding?.poll;
  const groups = openPoll === undefined ? undefined : (classState.heard[openPoll] ?? []);
  const answers = groups?.reduce((sum, group) => sum + sumCounts(group), 0);
  const phones = classState.hasPhoneArrived ? messages.here(server.phones) : messages.nobody;
  return (
    <>
      <Button
        className="class-head"
        onClick={() => (isPresenting ? updateClassroomState({ isCodeLarge: true }) : openDialog({ kind: 'class' }))}
      >
        <span>
          <b>{messages.named(server.code)}</b>
          {problem !== null
            ? messages.lostShort
            : answers === undefined || !classState.hasPhoneArrived
              ? phones
              : messages.answers(answers)}
        </span>
        {address !== null && <QrCode url={address + server.code} label={embed.qrImage(address + server.code)} />}
      </Button>
      {isPresenting && classState.isCodeLarge && (
        <Button className="class-large" onClick={() => updateClassroomState({ isCodeLarge: false })}>
          <JoinInstructions />
        </Button>
      )}
    </>
  );
}

/** Replaces the answer area with poll results or with one row per deciding group. Otherwise renders its children. */
export function ClassAnswers({ children }: FeatureSlotProps['answers']) {
  const { state, now: classState, poll } = useLecture();
  if (poll !== null) {
    // If there is a speaker window, counts are entered there, so the audience does not see them before the discussion.
    const hasFields =
      poll.isOpen && classState.key === null && state.linkOptions.mode !== 'speaker' && !isProjectorWindow(state);
    const right = poll.stage === 'resolved' ? getCorrectPollAnswer(state, poll) : null;
    return <PollResults poll={poll} hasBars={poll.hasBars} hasFields={hasFields} right={right} />;
  }
  const round = getPendingDecisions(state, classState);
  if (round.length > 0) return <GroupDecisionList round={round} now={classState} />;
  const decided = getDisplayedVerdicts(state, classState);
  return decided === null ? children : <VerdictList verdicts={decided.verdicts} />;
}

function GroupDecisionList({
  round,
  now: { deciding, heard, key },
}: {
  readonly round: readonly ServerDecision[];
  readonly now: ClassroomState;
}) {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const name = useHostNamer();
  const enter = (server: number, answer: boolean): void => {
    if (deciding !== null)
      updateClassroomState({ deciding: { ...deciding, hands: { ...deciding.hands, [server]: answer } } });
  };
  return (
    <fieldset className="answers class-groups" aria-label={messages.servers}>
      {round.map(({ message: { to } }) => (
        <div key={to} className="button answer">
          <strong>{name(to)}</strong>
          {key !== null && messages.answers(sumCounts(heard[deciding?.poll ?? '']?.[to - 1] ?? {}))}
          {key === null &&
            [true, false].map((answer) => (
              <Button
                key={String(answer)}
                variant="secondary"
                aria-pressed={deciding?.hands[to] === answer}
                onClick={() => enter(to, answer)}
              >
                {answer ? messages.yes : messages.no}
              </Button>
            ))}
        </div>
      ))}
      {typeof deciding?.endsAtMs === 'number' && <Countdown key={deciding.poll} endsAtMs={deciding.endsAtMs} />}
    </fieldset>
  );
}

function Countdown({ endsAtMs }: { readonly endsAtMs: number }) {
  const [nowMs, setNowMs] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 250);
    return () => clearInterval(timer);
  }, []);
  return (
    <p role="timer">
      {useFeatureTexts(getClassTexts).theClass.secondsLeft(Math.max(0, Math.ceil((endsAtMs - nowMs) / 1000)))}
    </p>
  );
}

/** The counts of a smaller group are not shown, because the audience could tell who answered what. */
const MIN_COUNTED_GROUP_SIZE = 5;

/** Lists what each server does by its group's decision. */
function VerdictList({ verdicts }: { readonly verdicts: readonly GroupVerdict[] }) {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const name = useHostNamer();
  const describeVotes = (yes: number, no: number): string => {
    if (yes === no) return messages.byRaft;
    return yes + no < MIN_COUNTED_GROUP_SIZE ? '' : messages.split(yes, no);
  };
  return (
    <fieldset className="answers class-groups" aria-label={messages.servers}>
      {verdicts.map(({ server, answer, raft, votes }) => (
        <div key={server} className={answer === raft ? 'button answer' : 'button answer class-against'}>
          <strong>
            {name(server)} {answer ? messages.yes : messages.no}
          </strong>
          {votes !== null && describeVotes(...votes)}
        </div>
      ))}
    </fieldset>
  );
}

/**
 * Speaker-only notes: the answers so far with a recommended next step, and the decisions that violated an invariant.
 */
export function ClassNotes() {
  const { theClass: messages, invariants } = useFeatureTexts(getClassTexts);
  const { state, now: classState, poll } = useLecture();
  const broken = isClassPlayingServers(state, classState)
    ? currentTimeline(state).violations.filter(({ step }) => step <= state.cursor.step)
    : [];
  const causesByInvariant = new Map(
    broken.map((violation) => [invariants[violation.invariant].title, describeViolationCause(state, violation)]),
  );
  return (
    <section className="class-notes" aria-label={messages.title}>
      {classState.problem !== null && <p role="alert">{messages[classState.problem]}</p>}
      {poll !== null && <PollNotes state={state} now={classState} poll={poll} />}
      {[...causesByInvariant].map(([rule, blame]) => (
        <p key={rule}>
          <b className="safety broken">{rule}</b> {blame}
        </p>
      ))}
    </section>
  );
}

function PollNotes({
  state,
  now,
  poll,
}: {
  readonly state: AppState;
  readonly now: ClassroomState;
  readonly poll: ClassPoll;
}) {
  const messages = useFeatureTexts(getClassTexts).theClass;
  const evaluation = poll.isOpen ? evaluatePollRound(state, poll) : null;
  const asksAgain = evaluation !== null && evaluation.advice !== 'goOn';
  return (
    <>
      <PollResults poll={poll} hasBars hasFields={poll.isOpen} right={getCorrectPollAnswer(state, poll)} />
      <p role="status">
        {evaluation !== null && <b>{messages.percentRight(evaluation.percent)}</b>}{' '}
        {evaluation !== null && messages.advice[evaluation.advice]}
      </p>
      {poll.isOpen && (
        <div className="live-buttons">
          {poll.round === 1 && (
            <Button variant={asksAgain ? 'primary' : 'secondary'} onClick={() => setPollProgress(now, poll, 2, false)}>
              {messages.askAgain} {asksAgain && <kbd>→</kbd>}
            </Button>
          )}
          <Button
            variant={evaluation?.advice === 'goOn' ? 'primary' : 'secondary'}
            onClick={() => setPollProgress(now, poll, poll.round, true)}
          >
            {messages.showBars} {evaluation?.advice === 'goOn' && <kbd>→</kbd>}
          </Button>
        </div>
      )}
    </>
  );
}
