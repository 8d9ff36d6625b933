import './code.css';
import './presented-code.css';
import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { allowsRuleChanges } from '#engine/cluster/run-traits.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { describeOutcome, flipDecision } from '#page/commands/edit-commands.ts';
import { Button } from '#page/controls/button.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { isEventRequested } from '#page/scene/narration.ts';
import { NotRaftWarning } from '#page/shell/not-raft.tsx';
import { hasStops } from '#page/store/current-run.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { isAgainstRaft, isRoutineDecision, listDecisionsAt } from '#timeline/decisions.ts';
import { ShownStepContext, useCurrentEvent } from '../event/current-event.ts';
import { EventSentence } from '../event/event-panel.tsx';
import { findDecidingStep } from '../model/deciding-lines.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { CodeContext } from './code-context.ts';
import { CodeSearchField } from './code-search-field.tsx';
import { DECIDING_ROW_PREFIX, DecidingLines } from './deciding-lines.tsx';
import { EditStatus } from './editing/edit-status.tsx';
import { allowsEditing, editStore } from './editing/edit-store.ts';
import { ListingView } from './listing-view.tsx';
import { moveFocusByArrowKey, pinHandlerName } from './navigation.ts';
import { SearchResults } from './search-results.tsx';
import { useReadingPosition } from './use-reading-position.ts';
import { useReplyOrigin } from './use-reply-origin.ts';
import { useTracedEvent } from './use-traced-event.ts';

/** The code in a presentation. At a stop, it is about the latest event that the story tells. */
export default function PresentedCode() {
  const { timeline, step } = useDisplayedStep();
  const looksBack = useAppState((state) => hasStops(state) && !state.playing && !isEventRequested(state));
  const shownStep = useMemo(() => (looksBack ? findDecidingStep(timeline, step) : null), [looksBack, timeline, step]);

  const reply = useReplyOrigin();

  return (
    <ShownStepContext value={shownStep ?? reply?.step ?? null}>
      <LargeCode />
    </ShownStepContext>
  );
}

function LargeCode() {
  const texts = useFeatureTexts(getListingTexts);
  const labels = texts.listing;
  const { timeline, step, isPlaying, concealment, listing, paths, noPathReason } = useTracedEvent();
  const canEdit = useAppState(allowsEditing);
  const isInHeadline = useAppState((state) => !hasStops(state) && isEventRequested(state));
  const changesNothing = useStore(editStore, ({ lastEdit }) => lastEdit?.spec === timeline.spec && !lastEdit.differs);

  // Each event begins with its deciding lines, unless the speaker has just removed a line that none of them shows.
  const event = useMemo(() => ({ timeline, step }), [timeline, step]);
  const [choice, setChoice] = useState<{ readonly event: object; readonly showsAll: boolean } | null>(null);
  const moment = useMemo(() => (isPlaying ? null : { event, choice }), [isPlaying, event, choice]);
  const { view, query, search, openRow, toggleRow } = useReadingPosition(listing, moment);

  const isSearching = query.trim() !== '';
  const wantsAll = choice?.event === event ? choice.showsAll : changesNothing;
  const showsAll = wantsAll || paths.length === 0 || openRow?.startsWith(DECIDING_ROW_PREFIX) === false;
  const showsExcerpt = !showsAll && !isSearching;
  const context = useMemo(
    () => ({ listing, texts, breakpointIds: null, canEdit, openRow, toggleRow }),
    [listing, texts, canEdit, openRow, toggleRow],
  );

  return (
    <div className="presented-code">
      {showsExcerpt && !isInHeadline && <EventSentence />}
      {noPathReason !== null && <p>{labels.noPath[noPathReason]}</p>}
      {concealment !== null && <p>{labels.concealed[concealment]}</p>}
      {changesNothing && <EditStatus />}
      <section
        ref={view}
        className="code-view"
        aria-label={labels.name}
        onKeyDown={moveFocusByArrowKey}
        onScroll={({ currentTarget }) => pinHandlerName(currentTarget)}
        tabIndex={showsExcerpt ? -1 : 0}
      >
        <CodeContext value={context}>
          {isSearching && <SearchResults query={query} />}
          {!isSearching && showsAll && <ListingView timeline={timeline} step={step} paths={paths} />}
          {showsExcerpt && <DecidingLines paths={paths} />}
        </CodeContext>
      </section>
      {paths.length > 0 && canEdit && allowsRuleChanges(timeline.spec) && <OppositeDecisionButton />}
      {canEdit && <FeatureSlot at="codeVerdict" />}
      <div className="text-buttons code-tools">
        <CodeSearchField
          value={query}
          onChange={({ target }) => search(target.value)}
          onKeyDown={({ key, currentTarget }) => key === 'Escape' && currentTarget.blur()}
        />
        {paths.length > 0 && (
          <Button onClick={() => setChoice({ event, showsAll: !showsAll })}>
            {showsAll ? labels.decidingLines : labels.allLines}
          </Button>
        )}
        <NotRaftWarning />
      </div>
    </div>
  );
}

/** Answers "what if it did the opposite?" for the event's last decision. The cards of the lines have the others. */
function OppositeDecisionButton() {
  const context = { texts: useFeatureTexts(getDebuggerTexts), name: useHostNamer() };
  const { timeline, step } = useCurrentEvent();
  const checks = useMemo(() => listDecisionsAt(timeline, step), [timeline, step]);
  const check = checks.findLast(({ canBeFlipped, decision }) => canBeFlipped && !isRoutineDecision(decision));
  if (check === undefined || isAgainstRaft(check.decision)) return null;

  const { rule, outcome } = check.decision;
  const opposite = describeOutcome(rule, !outcome, context.texts, timeline.spec.raft.preVote);
  return (
    <Button variant="quiet" onClick={() => flipDecision(step, check, false, context)}>
      {context.texts.workbench.flip + context.texts.common.signs.colon + opposite}
    </Button>
  );
}
