import './handler.css';
import { useMemo, useState } from 'react';
import type { Line as ListingLine } from '#languages/code/model/language/lines.ts';
import { describeOutcome, flipDecision } from '#page/commands/edit-commands.ts';
import { Button } from '#page/controls/button.tsx';
import type { TimelineStep } from '#page/hooks/displayed-step.ts';
import { showRuleInCode } from '#page/layout/panes.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import {
  isAgainstRaft,
  isRoutineDecision,
  isRuleReplaced,
  listDecisionsAt,
  type StepDecision,
} from '#timeline/decisions.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { formatComparedValues } from './compared-values.ts';

/** Lists the checks of a step, each with the values that it compared. */
export function EventChecks({ timeline, step }: TimelineStep) {
  const { workbench } = useFeatureTexts(getDebuggerTexts);
  const [showsRoutine, setShowsRoutine] = useState(false);
  const checks = useMemo(() => listDecisionsAt(timeline, step), [timeline, step]);

  const deciding = checks.filter(({ decision }) => !isRoutineDecision(decision));
  // Where no check decides anything, the routine ones are the reason.
  const routineCount = deciding.length === 0 ? 0 : checks.length - deciding.length;

  return (
    <div className="handler">
      <CheckList timeline={timeline} step={step} checks={routineCount > 0 && !showsRoutine ? deciding : checks} />
      {routineCount > 0 && (
        <Button aria-expanded={showsRoutine} onClick={() => setShowsRoutine(!showsRoutine)}>
          {workbench.routine(routineCount)}
        </Button>
      )}
    </div>
  );
}

/** Shows the checks that extensions make in an event, which the `listed` lines of code do not cover. */
export function UnlistedChecks({ timeline, step, listed }: TimelineStep & { readonly listed: readonly ListingLine[] }) {
  const checks = useMemo(() => listDecisionsAt(timeline, step), [timeline, step]);
  const isListed = ({ decision }: StepDecision): boolean =>
    listed.some(({ rule, statement }) => rule === decision.rule && statement.kind === 'if');
  const unlisted = checks.filter((check) => !isRoutineDecision(check.decision) && !isListed(check));
  if (unlisted.length === 0) return null;

  return (
    <div className="handler">
      <CheckList timeline={timeline} step={step} checks={unlisted} />
    </div>
  );
}

function CheckList({ timeline, step, checks }: TimelineStep & { readonly checks: readonly StepDecision[] }) {
  const { workbench } = useFeatureTexts(getDebuggerTexts);
  if (checks.length === 0) return null;

  // A rule can be asked twice, so only the position identifies a check.
  return (
    <ol aria-label={workbench.checks}>
      {[...checks.entries()].map(([position, check]) => (
        <Check key={position} timeline={timeline} step={step} check={check} />
      ))}
    </ol>
  );
}

/** Rules whose "yes" turns a request away, so that the check passes when they say no. */
const REJECTING_RULES: ReadonlySet<StepDecision['decision']['rule']> = new Set([
  'staleRequestRule',
  'staleResponseRule',
  'staleTimeoutNowRule',
  'leaderOnlyRule',
  'stickinessRule',
  'oneChangeAtATimeRule',
  'commitBeforeChangeRule',
  'transferPauseRule',
]);

function Check({ timeline, step, check }: TimelineStep & { readonly check: StepDecision }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();

  const { workbench, common } = texts;
  const { rule, outcome } = check.decision;
  const { preVote } = new ClusterView(timeline.spec, timeline.worldAt(step)).config(check.server);
  const hasPassed = REJECTING_RULES.has(rule) ? !outcome : outcome;
  // A cross beside a routine answer would read as a failure.
  const failedMark = isRoutineDecision(check.decision) ? '·' : '✗';
  // In a lab, finding the check that went wrong is the student's task.
  const isWrong = timeline.spec.secret !== true && isAgainstRaft(check.decision);
  const isReplaced = isRuleReplaced(timeline.spec, check.decision);
  // The usual labels of all other rules give Raft's reason.
  const givesReason = rule !== 'voteRule' && rule !== 'preVoteRule' && rule !== 'commitRule';
  const bareLabel = isReplaced && givesReason ? workbench.bareOutcome(texts.ruleTitle(rule), outcome) : null;
  // A source is a section or a figure, or else the name of an implementation.
  const source = texts.ruleSource(rule);
  const flip = (): void => flipDecision(step, check, false, { texts, name });

  return (
    <li data-rule={rule} className={isWrong ? 'handler-wrong' : undefined}>
      <span role="img" aria-label={hasPassed ? common.yes : common.no}>
        {hasPassed ? '✓' : failedMark}
      </span>
      <div>
        <span>
          {bareLabel ?? describeOutcome(rule, outcome, texts, preVote)}{' '}
          <Button
            className="handler-source"
            aria-label={texts.ruleAndSource(rule)}
            title={texts.workbench.ruleInCode}
            onClick={() => showRuleInCode(rule)}
          >
            {/\d/.test(source) ? source : workbench.asIn(source)}
          </Button>{' '}
          {isWrong && <strong>{workbench.againstRaft}</strong>}
        </span>
      </div>
      <div className="handler-values">
        <code>
          {formatComparedValues(check, texts, name, isReplaced).map((values) => (
            <span key={values}>{values} </span>
          ))}
        </code>
        {check.canBeFlipped && <Button onClick={flip}>{workbench.flip}</Button>}
        <FeatureSlot at="decision" rule={rule} />
      </div>
    </li>
  );
}
