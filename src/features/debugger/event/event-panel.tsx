import type { ReactNode } from 'react';
import { getCitedRule } from '#engine/cluster/cited-rule.ts';
import { Button } from '#page/controls/button.tsx';
import { InspectorHeader, InspectorSection } from '#page/controls/inspector/inspector-components.tsx';
import { describeStep } from '#page/headline/headline-content.ts';
import { getElementCentre } from '#page/input/pointing.ts';
import { showRuleInCode, showStoryAbout } from '#page/layout/panes.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { ConsistencyViolationNote } from '../inspector/client-panel.tsx';
import { type DebuggerTextContext, getDebuggerTexts } from '../texts/index.ts';
import { describeArrival, useCurrentEvent } from './current-event.ts';
import { explainEventInRun } from './explain-event.ts';
import { HandlerView } from './handler-view.tsx';

function getEventTitle(step: number, { texts, name }: DebuggerTextContext): string {
  const line = name.script?.findLine(step) ?? null;
  const { event, lineEvent, stepEvent } = texts.workbench;
  if (line === null) return event(step);
  return name.script?.isBesideCode === true ? stepEvent(line, step) : lineEvent(line, step);
}

/** The current event as a list of its checks, where there is no path through the code to show. */
export function EventPanel() {
  return (
    <>
      <EventHeader />
      <EventDetails />
    </>
  );
}

export function EventHeader() {
  const context = { texts: useFeatureTexts(getDebuggerTexts), name: useHostNamer() };
  const current = useCurrentEvent();
  const arrival = describeArrival(current, useAppState(getHiddenValues), context);
  const title =
    current.event === null ? context.texts.workbench.event(current.step) : getEventTitle(current.step, context);
  return <InspectorHeader title={title} about={arrival ?? false} />;
}

/** Tells the event. If a leader steps down before it, that is told too, since it explains why a timer starts. */
export function EventSentence() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { timeline, step, event } = useCurrentEvent();

  const earlier = timeline.eventsOf(step).slice(0, event?.i);
  const stepsDown = earlier.filter(({ fact }) => fact.type === 'RoleChanged' && fact.from === 'leader');
  const sentences = [...stepsDown, event].map((each) => describeStep({ timeline, step }, texts, name, each));
  return <p className="insp-why">{sentences.join(texts.betweenSentences)}</p>;
}

export function EventDetails() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const hidden = useAppState(getHiddenValues);
  const { timeline, step, event, isSelected } = useCurrentEvent();
  if (event === null) return <p className="insp-note">{texts.inspector.startHint}</p>;

  const { sentence, ruling } = explainEventInRun(timeline, event, name, texts);
  const arrival = describeArrival({ timeline, step }, hidden, { texts, name });
  // The checks of a handler have their own links to their rules.
  const showsChecks = !hidden.outcomes && (ruling !== null || arrival !== null);
  const rule = name.isSmallProtocol === true || showsChecks ? null : getCitedRule(event.fact);
  const stale = timeline.staleReads.find((read) => read.step === step);

  return (
    <>
      <HandlerView
        timeline={timeline}
        step={step}
        sentence={ruling?.why ?? sentence}
        isSentenceWanted={isSelected || arrival === null}
      />
      {hidden.outcomes && <p className="insp-note">{texts.inspector.withheld}</p>}
      {stale !== undefined && !hidden.outcomes && (
        <InspectorSection title={texts.inspector.stale}>
          <ConsistencyViolationNote found={stale} />
        </InspectorSection>
      )}
      <EventActions>
        {rule !== null && (
          <Button title={texts.workbench.ruleInCode} onClick={() => showRuleInCode(rule)}>
            {texts.ruleAndSource(rule)}
          </Button>
        )}
      </EventActions>
    </>
  );
}

export function EventActions({ children }: { readonly children?: ReactNode }) {
  const { menus, inspector } = useFeatureTexts(getDebuggerTexts);
  const { hasHeadline } = useLayout();
  const hidden = useAppState(getHiddenValues);
  const { timeline, step, event } = useCurrentEvent();
  if (event === null) return null;

  return (
    <div className="text-buttons">
      {children}
      {!hidden.outcomes && <Button onClick={() => showStoryAbout(step)}>{menus.ledTo}</Button>}
      {!hasHeadline && <FeatureSlot at="event" timeline={timeline} step={step} />}
      <Button
        aria-haspopup="menu"
        onClick={({ currentTarget }) => openMenu({ kind: 'event', step, i: event.i }, getElementCentre(currentTarget))}
      >
        {inspector.more}
      </Button>
    </div>
  );
}
