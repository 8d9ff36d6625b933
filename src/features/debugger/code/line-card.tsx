import { useMemo } from 'react';
import { isDeepEqual } from '#base/deep-equal.ts';
import { CUSTOM_RULES } from '#engine/custom-rules/definitions.ts';
import { describeLine } from '#languages/code/describe/code-lines.ts';
import type { Visit } from '#languages/code/model/language/interpreter.ts';
import type { Line } from '#languages/code/model/language/lines.ts';
import { getListingTexts } from '#languages/code/texts/listing.ts';
import { flipDecision } from '#page/commands/edit-commands.ts';
import { Button } from '#page/controls/button.tsx';
import { useLayout } from '#page/layout/use-layout.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { listDecisionsAt } from '#timeline/decisions.ts';
import { useCurrentEvent } from '../event/current-event.ts';
import { definesName } from '../model/text-edits.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { useCodeView } from './code-context.ts';
import { canRun } from './code-line.tsx';
import { openCodeEditor, removeCodeLine, restoreCodeChange } from './editing/edit-actions.ts';
import { removeLineBreakpoint, setLineBreakpoint } from './line-breakpoints.ts';

interface Props {
  readonly line: Line;
  /** The visit of the decision that the line belongs to in the current event, if any. */
  readonly decision: Visit | undefined;
}

/** Says what a line is for and where the paper has it, and offers what can be done with it. */
export function LineCard({ line, decision }: Props) {
  const texts = useFeatureTexts(getListingTexts);
  const { listing, breakpointIds, canEdit } = useCodeView();
  const change = line.removedBy ?? line.addedBy;
  // A presentation offers only the changes that start a what-if.
  const hasTools = useLayout().hasPaneControls;

  return (
    <div className="code-card">
      <p>{describeLine(line, listing, texts)}</p>
      {hasTools && line.isOwn !== true && line.addedBy?.kind !== 'edit' && (
        <p className="insp-note">{texts.ruleAndSource(line.rule)}</p>
      )}
      {(breakpointIds !== null || canEdit) && (
        <div className="text-buttons">
          {canEdit && change?.kind !== 'custom' && <EditButtons line={line} />}
          {breakpointIds !== null && canRun(line) && (
            <BreakpointButtons id={line.id} isSet={breakpointIds.has(line.id)} />
          )}
          {decision !== undefined && <OverrideButton decision={decision} />}
          {hasTools && change?.kind === 'custom' && (
            <FeatureSlot at="decision" rule={CUSTOM_RULES[change.name].decides} />
          )}
          {hasTools && change?.kind === 'bug' && (
            <FeatureSlot
              at="rule"
              goal={{ kind: 'anyRule' }}
              breaking={change.name}
              what={texts.ruleTitle(line.rule)}
            />
          )}
        </div>
      )}
    </div>
  );
}

function EditButtons({ line }: { readonly line: Line }) {
  const { id, statement, addedBy, removedBy } = line;
  const { listing } = useCodeView();
  const { editing } = useFeatureTexts(getListingTexts).listing;
  const change = removedBy ?? addedBy;
  const { hasPaneControls } = useLayout();
  const onlyDocuments = statement.kind === 'declaration' && statement.section === 'provided';
  // A presentation has no editor in which to fix the lines that use a removed name.
  const isRemovable = hasPaneControls ? !onlyDocuments : !definesName(line, listing);

  return (
    <>
      {removedBy === undefined && isRemovable && <Button onClick={() => removeCodeLine(id)}>{editing.remove}</Button>}
      {change !== undefined && change.kind !== 'switch' && (
        <Button onClick={() => restoreCodeChange(change, id)}>{editing.restore}</Button>
      )}
      {hasPaneControls && <Button onClick={() => openCodeEditor(id)}>{editing.edit}</Button>}
    </>
  );
}

function BreakpointButtons({ id, isSet }: { readonly id: string; readonly isSet: boolean }) {
  const { listing: labels } = useFeatureTexts(getListingTexts);
  const name = useHostNamer();
  const followed = useAppState((state) => state.followedServers);
  const followedNames = followed.map((server) => name(server)).join(', ');
  const isForFollowed = useAppState(({ breakpoints }) =>
    breakpoints.some(({ trigger, isOn }) => isOn && isDeepEqual(trigger.stored.line, { id, servers: followed })),
  );

  return (
    <>
      <Button onClick={() => (isSet ? removeLineBreakpoint(id) : setLineBreakpoint(id))}>
        {isSet ? labels.removeBreakpoint : labels.stopHere}
      </Button>
      {!isForFollowed && followed.length > 0 && (
        <Button onClick={() => setLineBreakpoint(id, followed)}>{labels.stopHereOn(followedNames)}</Button>
      )}
    </>
  );
}

function OverrideButton({ decision: { block, passes } }: { readonly decision: Visit }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { timeline, step } = useCurrentEvent();
  const checks = useMemo(() => listDecisionsAt(timeline, step), [timeline, step]);

  const hasHeld = passes.length > 0;
  const outcome = hasHeld === block.holdsFor;
  const check = checks.find(({ decision }) => decision.rule === block.rule && decision.outcome === outcome);
  if (check?.canBeFlipped !== true) return null;
  return <Button onClick={() => flipDecision(step, check, false, { texts, name })}>{texts.workbench.flip}</Button>;
}
