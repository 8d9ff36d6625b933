import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { getCitedRule } from '#engine/cluster/cited-rule.ts';
import type { TraceEvent } from '#engine/cluster/types.ts';
import { Button } from '#page/controls/button.tsx';
import { InspectorHeader, InspectorSection } from '#page/controls/inspector/inspector-components.tsx';
import type { TimelineStep } from '#page/hooks/displayed-step.ts';
import { getElementCentre } from '#page/input/pointing.ts';
import { showRuleInSummary, showStoryAbout } from '#page/layout/panes.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { pickPrincipalEvent } from '#texts/principal.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { ConsistencyViolationNote } from '../inspector/client-panel.tsx';
import { type DebuggerTextContext, getDebuggerTexts } from '../texts/index.ts';
import { HandlerView } from './handler-view.tsx';

/** Returns the selected event, or else the step's principal one. The start of a run has none. */
function findShownEvent(events: readonly TraceEvent[], step: number, i: number | null): TraceEvent | null {
  if (i !== null) return events[i] ?? null;
  return step === 0 ? null : (pickPrincipalEvent(events) ?? null);
}

function getEventTitle(step: number, { texts, name }: DebuggerTextContext): string {
  const line = name.script?.findLine(step) ?? null;
  return line === null ? texts.workbench.event(step) : texts.workbench.lineEvent(line, step);
}

/** The event pane: a walk through the handler of a step. `i` selects one of the step's events. */
export function EventPanel({ timeline, step, i }: TimelineStep & { readonly i: number | null }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { workbench, inspector } = texts;
  const { hasHeadline } = useLayout();
  const hidden = useAppState(getHiddenValues);

  const event = findShownEvent(timeline.eventsOf(step), step, i);
  if (event === null)
    return (
      <>
        <InspectorHeader title={workbench.event(step)} />
        <p className="insp-note">{inspector.startHint}</p>
      </>
    );

  const { sentence, ruling } = describeEvent(event, name, texts, getGuaranteeCaveatsAt(timeline, event));
  const received = findReceivedAt(timeline, step);
  const about =
    received !== undefined &&
    workbench.receives(name(received.to), getMessageName(received.message, texts, hidden), name(received.from));
  // The checks of a handler have their own links to their rules.
  const showsChecks = !hidden.outcomes && (ruling !== null || received !== undefined);
  const rule = name.isSmallProtocol === true || showsChecks ? null : getCitedRule(event.fact);
  const stale = timeline.staleReads.find((read) => read.step === step);

  return (
    <>
      <InspectorHeader title={getEventTitle(step, { texts, name })} about={about} />
      <HandlerView
        timeline={timeline}
        step={step}
        sentence={ruling?.why ?? sentence}
        isSentenceWanted={i !== null || received === undefined}
      />
      {hidden.outcomes && <p className="insp-note">{inspector.withheld}</p>}
      {stale !== undefined && !hidden.outcomes && (
        <InspectorSection title={inspector.stale}>
          <ConsistencyViolationNote found={stale} />
        </InspectorSection>
      )}
      <div className="text-buttons">
        {rule !== null && (
          <Button title={texts.workbench.ruleOnPage} onClick={() => showRuleInSummary(rule)}>
            {texts.ruleAndSource(rule)}
          </Button>
        )}
        {!hidden.outcomes && <Button onClick={() => showStoryAbout(step)}>{texts.menus.ledTo}</Button>}
        {!hasHeadline && <FeatureSlot at="event" timeline={timeline} step={step} />}
        <Button
          aria-haspopup="menu"
          onClick={({ currentTarget }) =>
            openMenu({ kind: 'event', step, i: event.i }, getElementCentre(currentTarget))
          }
        >
          {inspector.more}
        </Button>
      </div>
    </>
  );
}
