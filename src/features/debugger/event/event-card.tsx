import type { Violation } from '#engine/safety/invariants.ts';
import { useHeadlineContent } from '#page/headline/headline.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import './event-card.css';
import { type ReactNode, useMemo } from 'react';
import { Button } from '#page/controls/button.tsx';
import { getElementCentre } from '#page/input/pointing.ts';
import { getHiddenValues } from '#page/scene/focus.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { findLatestViolation, useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { Icon, ViolationIcon } from '#picture/svg/icons.tsx';
import { describeViolations, nameViolations } from '#texts/describe/story/notes.ts';
import { describeRepeatedCommand } from '#texts/describe/violations.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { listEventEffects } from '../model/event-effects.ts';
import { type DebuggerTextContext, getDebuggerTexts } from '../texts/index.ts';
import { describeArrival, useCurrentEvent } from './current-event.ts';
import { ChangesRow, ConsequencesRow, MessageRow } from './event-rows.tsx';
import { describeReason, type EventReason } from './explain-event.ts';

/** Says why the current event went as it did, and with which values: its message, its changes and what it sent. */
export default function EventCard() {
  const isPlaying = useAppState((state) => state.playing);
  // Each event would stand for too short a time to be read.
  return isPlaying ? <PlayingCard /> : <PausedCard />;
}

function PlayingCard() {
  const { card } = useFeatureTexts(getDebuggerTexts);
  return (
    <Card>
      <p className="event-hint">{card.playing}</p>
    </Card>
  );
}

function PausedCard() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const hidden = useAppState(getHiddenValues);
  const isConcealed = useAppState(isAwaitingAnswer) || hidden.outcomes;
  // Where finding or writing the rule is the user's task, Raft's values would give it away.
  const isExercise = useAppState(({ source }) => source.asksForRule === true);
  const { timeline, step, event } = useCurrentEvent();

  const told = useMemo(() => {
    if (event === null || isConcealed) return null;
    const comparesWithRaft = !isExercise && timeline.spec.secret !== true && timeline.spec.code?.isOwn !== true;
    const effects = listEventEffects(timeline, step, comparesWithRaft);
    return { ...describeReason(timeline, event, { name, texts }), effects };
  }, [timeline, step, event, isConcealed, isExercise, name, texts]);

  const violations = isConcealed ? [] : timeline.violations.filter((violation) => violation.step === step);
  const received = step === 0 ? undefined : findReceivedAt(timeline, step);
  const arrival = step === 0 ? null : describeArrival({ timeline, step }, hidden, { texts, name });
  const heading = step === 0 ? null : (arrival ?? told?.title);
  const outcome = received === undefined ? null : (told?.outcome ?? null);

  return (
    <Card isViolation={violations.length > 0}>
      <header>
        <h2 data-quiet={outcome !== null || undefined}>{heading}</h2>
        <span className="event-number">{formatEventNumber(step, { texts, name })}</span>
        {event !== null && <MenuButton step={step} i={event.i} />}
      </header>
      {told === null && (
        <p className="event-hint">{isConcealed ? texts.workbench.checksHidden : texts.inspector.startHint}</p>
      )}
      {told !== null && addsToHeading({ ...told, outcome }, heading) && (
        <p className="event-reason" data-against-raft={told.isAgainstRaft || undefined}>
          {outcome !== null && <b>{outcome}</b>} <strong>{told.reason}</strong>{' '}
          <span className="event-background">{told.background}</span>
        </p>
      )}
      <Violations violations={violations} followsDeparture={told?.isAgainstRaft === true} />
      {!isConcealed && <RepeatedCommand />}
      <dl className="event-rows">
        {received !== undefined && <MessageRow envelope={received} />}
        {told?.effects.changes && <ChangesRow changes={told.effects.changes} />}
        {told !== null && <ConsequencesRow effects={told.effects} />}
      </dl>
    </Card>
  );
}

/** The sentence of an action such as "The network heals" is only its title with a full stop. */
function addsToHeading({ outcome, reason, background }: EventReason, heading: string | null | undefined): boolean {
  return outcome !== null || background !== '' || (reason !== '' && reason.slice(0, -1) !== heading);
}

function Violations(props: { readonly violations: readonly Violation[]; readonly followsDeparture: boolean }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { timeline } = useCurrentEvent();
  const untold = useUntoldViolations(props.violations);
  if (untold.length === 0) return null;

  const findings = describeViolations(untold, { timeline, name, texts });
  return (
    <p className="event-violation" data-brief={props.followsDeparture || untold.length > 1 || undefined}>
      <ViolationIcon size={14} /> <span className="event-violation-names">{nameViolations(untold, texts)}</span>
      <span className="event-findings">{findings.join(texts.betweenSentences)}</span>
    </p>
  );
}

function RepeatedCommand() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { timeline, step } = useCurrentEvent();
  const repeat = timeline.repeatedCommands.find((each) => each.step === step);
  if (repeat === undefined) return null;

  return (
    <p className="event-violation">
      <span className="event-findings">{describeRepeatedCommand(repeat, name, texts)}</span>
    </p>
  );
}

/** Leaves out the violation that a headline above the card already reports. */
function useUntoldViolations(violations: readonly Violation[]): readonly Violation[] {
  const { hasHeadline } = useLayout();
  const isReported = useHeadlineContent().kind === 'broken';
  const latest = useAppState(findLatestViolation);
  return hasHeadline && isReported ? violations.filter((violation) => violation !== latest) : violations;
}

function Card({ isViolation = false, children }: { readonly isViolation?: boolean; readonly children: ReactNode }) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className="event-card" aria-label={card.region} data-violation={isViolation || undefined} tabIndex={0}>
      <div>{children}</div>
    </section>
  );
}

function formatEventNumber(step: number, { texts, name }: DebuggerTextContext): string {
  const line = step === 0 ? null : (name.script?.findLine(step) ?? null);
  const { event, lineEvent, stepEvent } = texts.workbench;
  if (line === null) return event(step);
  return name.script?.isBesideCode === true ? stepEvent(line, step) : lineEvent(line, step);
}

/** Opens the event's menu. Most events have no mark in the story that could open it. */
function MenuButton({ step, i }: { readonly step: number; readonly i: number }) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  return (
    <Button
      className="event-menu"
      aria-label={card.menu}
      title={card.menu}
      aria-haspopup="menu"
      onClick={({ currentTarget }) => openMenu({ kind: 'event', step, i }, getElementCentre(currentTarget))}
    >
      <Icon name="more" size={16} />
    </Button>
  );
}
