import { useCallback, useMemo } from 'react';
import { assertNever } from '#base/assert.ts';
import { formatMs } from '#base/time.ts';
import { type ClusterAction, HEARTBEAT_TIMER, type World } from '#engine/cluster/types.ts';
import { describeCondition } from '#languages/driver/describe/why-not.ts';
import {
  type ConditionRemedy,
  filterUnmetConditions,
  type WhyNotCondition,
} from '#languages/driver/model/preconditions/condition.ts';
import { performActions } from '#page/commands/action-command.ts';
import { findMessageInFlight } from '#page/commands/message-commands.ts';
import { Button } from '#page/controls/button.tsx';
import { InspectorSection } from '#page/controls/inspector/inspector-components.tsx';
import { useWork } from '#page/hooks/use-work.ts';
import { useWorldAtCursor } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { formatStepPosition, useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { getMessageNoun } from '#texts/describe/phrases.ts';
import type { HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getActionsLabel } from '../describe/repairs.ts';
import { findLastChanges } from '../model/condition-history.ts';
import {
  type ConditionDisplayState,
  getConditionDisplayState,
  getServersNeededForMajority,
  getVisibleSubconditions,
  isOnlyAwaitingMessages,
  sortMissingFirst,
} from '../model/display.ts';
import type { WhyNotForecast } from '../model/forecast.ts';
import type { WhyNotAnswer } from '../model/why-not.ts';
import { getWhyNotTexts, type WhyNotTexts } from '../texts/index.ts';

interface ConditionListProps {
  readonly answer: WhyNotAnswer;
  readonly outlook: WhyNotForecast | null;
  readonly timeline: Timeline;
  readonly step: number;
}

/** Lists what has to be true, with what is missing first. */
export function ConditionList({ answer, outlook, timeline, step }: ConditionListProps) {
  const { whyNot } = useFeatureTexts(getWhyNotTexts);
  const isScripted = useHostNamer().script !== undefined;
  const { conditions } = answer;
  const listed = useMemo(() => conditions.flatMap(listWithSubconditions), [conditions]);
  const lastChanges = useWork(useCallback(() => findLastChanges(timeline, step, listed), [timeline, step, listed]));
  const unmet = listed.filter(({ holds }) => !holds);

  // Actions that are already offered as repairs are not repeated under the conditions.
  const offered = (outlook?.experiment?.sets ?? [])
    .filter(({ from }) => from === 'now')
    .map(({ members }) => JSON.stringify(members.flatMap(({ actions }) => actions)));
  // Hides steps that will not occur, such as a timeout that another server's heartbeats will reset.
  const isApplicable = (next: ConditionRemedy): boolean => {
    if (next.kind === 'act') return !offered.includes(JSON.stringify(next.actions));
    // In a script, nothing happens by waiting.
    if (isScripted) return next.kind === 'command';
    return (
      outlook === null || !('server' in next) || next.kind === 'command' || outlook.waiting?.server === next.server
    );
  };

  return (
    <InspectorSection title={whyNot.conditions} end={whyNot.count(unmet.length, listed.length)}>
      <ol className="whynot-list">
        {sortMissingFirst(conditions).map((condition, index) => (
          <ConditionItem
            // biome-ignore lint/suspicious/noArrayIndexKey: two conditions of a list can have the same ID
            key={index}
            condition={condition}
            lastChanges={lastChanges}
            timeline={timeline}
            isApplicable={isApplicable}
          />
        ))}
      </ol>
    </InspectorSection>
  );
}

function listWithSubconditions(condition: WhyNotCondition): WhyNotCondition[] {
  return [condition, ...getVisibleSubconditions(condition).flatMap(listWithSubconditions)];
}

interface Props {
  readonly condition: WhyNotCondition;
  /** Null while the search is running. */
  readonly lastChanges: ReadonlyMap<WhyNotCondition, number> | null;
  readonly timeline: Timeline;
  /** Returns whether a next step should be displayed. Excludes duplicates and steps that will not occur. */
  readonly isApplicable: (next: ConditionRemedy) => boolean;
}

/** Shows a condition's status and text, since when it has been so, how to satisfy it, and its subconditions. */
function ConditionItem({ condition, lastChanges, timeline, isApplicable }: Props) {
  const { holds, parts } = condition;
  const shown = getVisibleSubconditions(condition);
  const state = getConditionDisplayState(condition);
  const changeStep = lastChanges?.get(condition);
  const next = isOnlyAwaitingMessages(condition) ? (filterUnmetConditions(parts)[0]?.next ?? []) : condition.next;

  return (
    <li className={`whynot-condition whynot-${state}`}>
      <StatusIcon state={state} />
      <div>
        <p>
          <Sentence condition={condition} />{' '}
          {changeStep !== undefined && <SinceLink step={changeStep} timeline={timeline} />}
        </p>
        {!holds && <NextSteps steps={next.filter(isApplicable)} />}
        {shown.length > 0 && (
          <ol>
            {shown.map((part) => (
              <ConditionItem
                key={JSON.stringify(part.claim)}
                condition={part}
                lastChanges={lastChanges}
                timeline={timeline}
                isApplicable={isApplicable}
              />
            ))}
          </ol>
        )}
      </div>
    </li>
  );
}

/** Shows a condition's text, the servers that would suffice, and the rule that requires it. */
function Sentence({ condition }: { readonly condition: WhyNotCondition }) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const { whyNot, ruleAndSource } = texts;
  const name = useHostNamer();
  const { rule } = condition;
  const chosen = getServersNeededForMajority(condition);
  return (
    <>
      <span className="visually-hidden">{whyNot[getConditionDisplayState(condition)]} </span>
      {describeCondition(condition, { name, texts })}
      {chosen.length > 0 && ` ${whyNot.enough(formatHostList(chosen, { name, texts }))}`}{' '}
      {rule !== null && <span className="whynot-rule">{ruleAndSource(rule)}</span>}
    </>
  );
}

function SinceLink({ step, timeline }: { readonly step: number; readonly timeline: Timeline }) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const name = useHostNamer();
  const event = texts.inspector.eventNumber(step, formatStepPosition(timeline, step, name, texts));
  return (
    <span className="whynot-since insp-note">
      {texts.whyNot.since} <Button onClick={() => appStore.getState().seekStep(step)}>{event}</Button>
    </span>
  );
}

const SHAPES = {
  holds: 'M4.5 10.5l3.800 4L15.500 6',
  missing: 'M5 5l10 10M15 5L5 15',
  notYet: 'M10 5.500a4.5 4.5 0 1 1 0 9a4.5 4.5 0 0 1 0-9',
} as const;

/** A tick, a cross or an open circle, so that the status does not depend on colour alone. */
function StatusIcon({ state }: { readonly state: ConditionDisplayState }) {
  return (
    <svg className="whynot-mark" width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
      <path d={SHAPES[state]} />
    </svg>
  );
}

/** Lists ways to satisfy a condition: an action to take, or the time at which it happens by itself. */
function NextSteps({ steps }: { readonly steps: readonly ConditionRemedy[] }) {
  const { whyNot } = useFeatureTexts(getWhyNotTexts);
  if (steps.length === 0) return null;
  return (
    <ul className="whynot-next" aria-label={whyNot.next}>
      {steps.map((step) => (
        <li key={JSON.stringify(step)}>
          <NextStep step={step} />
        </li>
      ))}
    </ul>
  );
}

function NextStep({ step }: { readonly step: ConditionRemedy }) {
  const { whyNot } = useFeatureTexts(getWhyNotTexts);
  switch (step.kind) {
    case 'act':
      return <ActionButton actions={step.actions} />;
    case 'message':
      return <MessageStep step={step} />;
    case 'write':
      return <TimeButton text={whyNot.durable(formatMs(step.dueAtUs))} atUs={step.dueAtUs} />;
    case 'timer':
      return <TimeButton text={whyNot.fires(formatMs(step.dueAtUs))} atUs={step.dueAtUs} />;
    case 'wait':
      return <TimeButton text={whyNot.waits(formatMs(step.untilUs))} atUs={step.untilUs} />;
    case 'command':
      return (
        <Button variant="secondary" onClick={() => openDialog({ kind: 'command', client: null, server: step.server })}>
          {whyNot.acts.command}
        </Button>
      );
    default:
      return assertNever(step);
  }
}

/** Button that seeks to the time at which something happens by itself. */
export function TimeButton({ text, atUs }: { readonly text: string; readonly atUs: number }) {
  return (
    <Button variant="secondary" onClick={() => appStore.getState().seekTime(atUs)}>
      {text}
    </Button>
  );
}

function MessageStep({ step }: { readonly step: Extract<ConditionRemedy, { kind: 'message' }> }) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const { world } = useWorldAtCursor();
  const { whyNot } = texts;

  const envelope = findMessageInFlight(world, step.ref);
  const noun = envelope === null ? texts.inspector.message : getMessageNoun(envelope.message, texts);
  const fateInTransit = step.doomed ? whyNot.isDoomed : whyNot.arrives(formatMs(step.arriveAtUs));
  const fate = step.held ? whyNot.isHeld : fateInTransit;
  const isWaiting = world.hosts.some(({ inbox }) => inbox.some((item) => item === envelope));

  return (
    <>
      <span>
        {noun} {fate}
      </span>{' '}
      {!isWaiting && (
        <Button variant="secondary" onClick={() => performActions({ do: 'deliver', message: step.ref })}>
          {whyNot.acts.deliver(noun)}
        </Button>
      )}
    </>
  );
}

/** Button that applies the actions to the cluster. */
function ActionButton({ actions }: { readonly actions: readonly ClusterAction[] }) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const label = actions.map((action) => getSpecialActionLabel(action, texts, name, world));
  return (
    <Button variant="secondary" onClick={() => performActions(...actions)}>
      {label[0] ?? getActionsLabel(actions, { name, texts })}
    </Button>
  );
}

/** Returns the label of an action that only conditions suggest (firing a timer, aborting a transfer), else null. */
function getSpecialActionLabel(
  action: ClusterAction,
  { whyNot: { acts } }: WhyNotTexts,
  name: HostNamer,
  { hosts }: World,
): string | null {
  if (action.do === 'tell' && 'type' in action.order && action.order.type === 'TransferLeadership') {
    return acts.keepLeading(name(action.address));
  }
  if (action.do !== 'fireTimer') return null;
  const who = name(action.server);
  if (action.timer !== HEARTBEAT_TIMER) return acts.timeOut(who);
  const { state } = hosts[action.server - 1] ?? {};
  return state?.kind === 'server' && state.raft.role === 'leader' ? acts.heartbeat(who) : acts.askAgain(who);
}
