import type { ReactNode } from 'react';
import { getCitedRule } from '#engine/cluster/cited-rule.ts';
import { Button } from '#page/controls/button.tsx';
import { InspectorSection } from '#page/controls/inspector/inspector-components.tsx';
import { describeStep } from '#page/headline/headline-content.ts';
import { showRuleInCode, showStoryAbout } from '#page/layout/panes.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { ConsistencyViolationNote } from '../inspector/client-panel.tsx';
import { getDebuggerTexts } from '../texts/index.ts';
import { useCurrentEvent } from './current-event.ts';
import EventCard from './event-card.tsx';
import { EventChecks } from './event-checks.tsx';

/** The current event where there is no path through the code to show: its card, unless that is docked, and its checks. */
export function EventPanel() {
  return (
    <>
      {!useLayout().hasEventCard && <EventCard />}
      <EventDetails />
    </>
  );
}

export function EventSentence() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { timeline, step, event } = useCurrentEvent();

  return <p className="insp-why">{describeStep({ timeline, step }, texts, name, event)}</p>;
}

/** What the card leaves out: the event's checks, and the links to its rule and its causes. */
export function EventDetails() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const hidden = useAppState(getHiddenValues);
  const hidesAnswer = useAppState(isAwaitingAnswer);
  const { timeline, step, event } = useCurrentEvent();
  if (event === null) return null;

  // The checks of a handler have their own links to their rules.
  const hasChecks = 'decision' in event.fact || findReceivedAt(timeline, step) !== undefined;
  const rule = name.isSmallProtocol === true || (hasChecks && !hidden.outcomes) ? null : getCitedRule(event.fact);
  const stale = timeline.staleReads.find((read) => read.step === step);

  return (
    <>
      {!hidesAnswer && <EventChecks timeline={timeline} step={step} />}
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
  const { menus } = useFeatureTexts(getDebuggerTexts);
  const { hasHeadline } = useLayout();
  const hidden = useAppState(getHiddenValues);
  const { timeline, step, event } = useCurrentEvent();
  if (event === null) return null;

  return (
    <div className="text-buttons">
      {children}
      {!hidden.outcomes && <Button onClick={() => showStoryAbout(step)}>{menus.ledTo}</Button>}
      {!hasHeadline && <FeatureSlot at="event" timeline={timeline} step={step} />}
    </div>
  );
}
