import { getGuaranteeCaveatsAt } from '#analysis/broken-rules/deviations.ts';
import { getCitedRule } from '#engine/cluster/cited-rule.ts';
import { Button } from '#page/controls/button.tsx';
import { InspectorHeader, InspectorSection } from '#page/controls/inspector/inspector-components.tsx';
import { getElementCentre } from '#page/input/pointing.ts';
import { showRuleInSummary, showStoryAbout } from '#page/layout/panes.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openMenu } from '#page/store/view/open-menu.ts';
import { describeEvent } from '#texts/describe/events/events.ts';
import { ConsistencyViolationNote } from '../inspector/client-panel.tsx';
import { type DebuggerTextContext, getDebuggerTexts } from '../texts/index.ts';
import { describeArrival, useCurrentEvent } from './current-event.ts';
import { HandlerView } from './handler-view.tsx';

function getEventTitle(step: number, { texts, name }: DebuggerTextContext): string {
  const line = name.script?.findLine(step) ?? null;
  return line === null ? texts.workbench.event(step) : texts.workbench.lineEvent(line, step);
}

/** A walk through the handler of the current event. */
export function EventPanel() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { workbench, inspector } = texts;
  const { hasHeadline } = useLayout();
  const hidden = useAppState(getHiddenValues);

  const { timeline, step, event, isSelected } = useCurrentEvent();
  if (event === null)
    return (
      <>
        <InspectorHeader title={workbench.event(step)} />
        <p className="insp-note">{inspector.startHint}</p>
      </>
    );

  const { sentence, ruling } = describeEvent(event, name, texts, getGuaranteeCaveatsAt(timeline, event));
  const arrival = describeArrival({ timeline, step }, hidden, { texts, name });
  // The checks of a handler have their own links to their rules.
  const showsChecks = !hidden.outcomes && (ruling !== null || arrival !== null);
  const rule = name.isSmallProtocol === true || showsChecks ? null : getCitedRule(event.fact);
  const stale = timeline.staleReads.find((read) => read.step === step);

  return (
    <>
      <InspectorHeader title={getEventTitle(step, { texts, name })} about={arrival ?? false} />
      <HandlerView
        timeline={timeline}
        step={step}
        sentence={ruling?.why ?? sentence}
        isSentenceWanted={isSelected || arrival === null}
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
