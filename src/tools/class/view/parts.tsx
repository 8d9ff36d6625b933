import './class.css';
import { useEffect, useState } from 'react';
import { Button } from '../../../page/shared/button.tsx';
import { isAudienceWindow } from '../../../page/state/audience.ts';
import { useAppState } from '../../../page/state/hooks.ts';
import { openDialog } from '../../../page/state/open-dialog.ts';
import { currentTimeline, isPresentationMode } from '../../../page/state/store.ts';
import { useHostNamer, useText } from '../../../page/state/text.ts';
import type { ToolSlotProps } from '../../../page/state/tool.ts';
import type { AppState } from '../../../page/state/types.ts';
import { QrCode } from '../../../page/windows/qr-code.tsx';
import type { Choice } from '../model/decisions.ts';
import { totalOf } from '../model/poll.ts';
import { leadClass } from '../state/lead.ts';
import { addressOf } from '../state/phones.ts';
import { judge, moveTo, type Poll, pollOf, rightOf } from '../state/questions.ts';
import { blameOf, openRound, playsServers, shownVerdicts } from '../state/servers.ts';
import { change, type Shared, useShared, type Verdict } from '../state/shared.ts';
import { Bars } from './bars.tsx';
import { Invitation } from './class-window.tsx';

/** What the class adds to the picture, and to the speaker's window. */

function useLecture(): { readonly state: AppState; readonly now: Shared; readonly poll: Poll | null } {
  const state = useAppState((all) => all);
  const now = useShared((all) => all);
  const poll = pollOf(state, now);
  return { state, now, poll: poll !== null && poll.view.options.length > 0 ? poll : null };
}

/** Beside the headline: how to join, and how many have answered. */
export function ClassHead() {
  const { theClass: words, embed } = useText();
  const { state, now, poll } = useLecture();
  useEffect(leadClass, []);
  const { server, trouble } = now;
  const address = addressOf(now);
  const isRoom = isPresentationMode(state);
  if (server === null) return null;
  const groups = now.heard[poll?.isOpen === true ? poll.name : (now.deciding?.poll ?? '')];
  const answers = groups?.reduce((sum, group) => sum + totalOf(group), 0);
  const phones = now.hasPhoneArrived ? words.here(server.phones) : words.nobody;
  return (
    <>
      <Button
        className="class-head"
        onClick={() => (isRoom ? change({ isCodeLarge: true }) : openDialog({ kind: 'class' }))}
      >
        <span>
          <b>{words.named(server.code)}</b>
          {trouble !== null
            ? words.lostShort
            : answers === undefined || !now.hasPhoneArrived
              ? phones
              : words.answers(answers)}
        </span>
        {address !== null && <QrCode url={address + server.code} label={embed.qrImage(address + server.code)} />}
      </Button>
      {isRoom && now.isCodeLarge && (
        <Button className="class-large" onClick={() => change({ isCodeLarge: false })}>
          <Invitation />
        </Button>
      )}
    </>
  );
}

/** A question gets bars and fields, and decisions get a line for each group. Everything else stays as the page has it. */
export function ClassAnswers({ children }: ToolSlotProps['answers']) {
  const { state, now, poll } = useLecture();
  if (poll !== null) {
    // With a speaker's window the counts are typed there, where the room does not see them before it has talked.
    const hasFields = poll.isOpen && now.key === null && state.view.mode !== 'speaker' && !isAudienceWindow(state);
    const right = poll.stage === 'resolved' ? rightOf(state, poll) : null;
    return <Bars poll={poll} hasBars={poll.hasBars} hasFields={hasFields} right={right} />;
  }
  const round = openRound(state, now);
  if (round.length > 0) return <Groups round={round} now={now} />;
  const decided = shownVerdicts(state, now);
  return decided === null ? children : <Verdicts verdicts={decided.verdicts} />;
}

function Groups({ round, now: { deciding, heard, key } }: { readonly round: readonly Choice[]; readonly now: Shared }) {
  const words = useText().theClass;
  const name = useHostNamer();
  const enter = (server: number, answer: boolean): void => {
    if (deciding !== null) change({ deciding: { ...deciding, hands: { ...deciding.hands, [server]: answer } } });
  };
  return (
    <fieldset className="answers class-groups" aria-label={words.servers}>
      {round.map(({ message: { to } }) => (
        <div key={to} className="answer">
          <strong>{name(to)}</strong>
          {key !== null && words.answers(totalOf(heard[deciding?.poll ?? '']?.[to - 1] ?? {}))}
          {key === null &&
            [true, false].map((answer) => (
              <Button
                key={String(answer)}
                className="way"
                aria-pressed={deciding?.hands[to] === answer}
                onClick={() => enter(to, answer)}
              >
                {answer ? words.yes : words.no}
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
  return <p role="timer">{useText().theClass.secondsLeft(Math.max(0, Math.ceil((endsAtMs - nowMs) / 1000)))}</p>;
}

/** Small groups are left out. */
function Verdicts({ verdicts }: { readonly verdicts: readonly Verdict[] }) {
  const words = useText().theClass;
  const name = useHostNamer();
  return (
    <fieldset className="answers class-groups" aria-label={words.servers}>
      {verdicts
        .filter(({ isNamed }) => isNamed)
        .map(({ server, answer, raft, votes }) => (
          <div key={server} className={answer === raft ? 'answer' : 'answer class-against'}>
            <strong>
              {name(server)} {answer ? words.yes : words.no}
            </strong>
            {votes !== null && (votes[0] === votes[1] ? words.byRaft : words.split(...votes))}
          </div>
        ))}
    </fieldset>
  );
}

/** What only the speaker sees: the answers so far and what to do with them, or which decisions broke which rule. */
export function ClassNotes() {
  const { theClass: words, invariants } = useText();
  const { state, now, poll } = useLecture();
  const broken = playsServers(state, now)
    ? currentTimeline(state).violations.filter(({ step }) => step <= state.cursor.step)
    : [];
  const blames = new Map(
    broken.map((violation) => [invariants[violation.invariant].title, blameOf(state, now, violation)]),
  );
  return (
    <section className="class-notes" aria-label={words.title}>
      {now.trouble !== null && <p role="alert">{words[now.trouble]}</p>}
      {poll !== null && <PollNotes state={state} now={now} poll={poll} />}
      {[...blames].map(([rule, blame]) => (
        <p key={rule}>
          <b className="safety broken">{rule}</b> {blame}
        </p>
      ))}
    </section>
  );
}

function PollNotes({ state, now, poll }: { readonly state: AppState; readonly now: Shared; readonly poll: Poll }) {
  const words = useText().theClass;
  const judged = poll.isOpen ? judge(state, poll) : null;
  const asksAgain = judged !== null && judged.advice !== 'goOn';
  return (
    <>
      <Bars poll={poll} hasBars hasFields={poll.isOpen} right={rightOf(state, poll)} />
      <p role="status">
        {judged !== null && <b>{words.percentRight(judged.percent)}</b>}{' '}
        {judged !== null && words.advice[judged.advice]}
      </p>
      {poll.isOpen && (
        <div className="ways">
          {poll.round === 1 && (
            <Button className={asksAgain ? 'way primary' : 'way'} onClick={() => moveTo(now, poll, 2, false)}>
              {words.askAgain} {asksAgain && <kbd>→</kbd>}
            </Button>
          )}
          <Button
            className={judged?.advice === 'goOn' ? 'way primary' : 'way'}
            onClick={() => moveTo(now, poll, poll.round, true)}
          >
            {words.showBars} {judged?.advice === 'goOn' && <kbd>→</kbd>}
          </Button>
        </div>
      )}
    </>
  );
}
