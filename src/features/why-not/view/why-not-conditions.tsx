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
import { findMessageInFlight } from '#page/commands/message-commands.ts';
import { Button } from '#page/controls/button.tsx';
import { InspectorSection } from '#page/controls/inspector/inspector-components.tsx';
import { useJob } from '#page/hooks/use-job.ts';
import { useWorldAtCursor } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { formatStepPosition, useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { formatHostList } from '#texts/describe/events/event-context.ts';
import { getMessageNoun } from '#texts/describe/phrases.ts';
import type { HostNamer } from '#texts/types.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { getEffectKey, type Offers } from '../describe/offers.ts';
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
import { takeOffer } from './take-offer.ts';

interface ConditionListProps {
  readonly answer: WhyNotAnswer;
  readonly outlook: WhyNotForecast;
  readonly offers: Offers;
  readonly timeline: Timeline;
  readonly step: number;
}

/** Lists what has to be true, with what is missing first. */
export function ConditionList({ answer, outlook, offers, timeline, step }: ConditionListProps) {
  const { whyNot } = useFeatureTexts(getWhyNotTexts);
  const isScripted = useHostNamer().script !== undefined;
  const { conditions } = answer;
  const listed = useMemo(() => conditions.flatMap(listWithSubconditions), [conditions]);
  const lastChanges = useJob(useCallback(() => findLastChanges(timeline, step, listed), [timeline, step, listed]));
  const unmet = listed.filter(({ holds }) => !holds);

  // A step is shown once, and only if it has led to the event in a trial run.
  const shown = new Set([...offers.plan.slice(0, 1), ...offers.alternatives].map(getEffectKey));
  const nextSteps = new Map<WhyNotCondition, ConditionRemedy[]>();
  for (const condition of unmet) {
    const steps: ConditionRemedy[] = [];
    for (const next of listSuggestedSteps(condition)) {
      const key = getStepKey(next);
      // In a script, nothing happens by waiting.
      const isPossible = next.kind === 'act' || !isScripted;
      if (isPossible && outlook.usefulSteps.has(JSON.stringify(next)) && !shown.has(key)) steps.push(next);
      shown.add(key);
    }
    nextSteps.set(condition, steps);
  }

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
            nextSteps={nextSteps}
          />
        ))}
      </ol>
    </InspectorSection>
  );
}

function listWithSubconditions(condition: WhyNotCondition): WhyNotCondition[] {
  return [condition, ...getVisibleSubconditions(condition).flatMap(listWithSubconditions)];
}

function getStepKey(step: ConditionRemedy): string {
  if (step.kind === 'message' || step.kind === 'command') return JSON.stringify(step);
  return getEffectKey('dueAtUs' in step ? { untilUs: step.dueAtUs } : step);
}

function listSuggestedSteps(condition: WhyNotCondition): readonly ConditionRemedy[] {
  return isOnlyAwaitingMessages(condition) ? (filterUnmetConditions(condition.parts)[0]?.next ?? []) : condition.next;
}

interface Props {
  readonly condition: WhyNotCondition;
  /** Null while the search is running. */
  readonly lastChanges: ReadonlyMap<WhyNotCondition, number> | null;
  readonly timeline: Timeline;
  readonly nextSteps: ReadonlyMap<WhyNotCondition, readonly ConditionRemedy[]>;
}

/** Shows a condition's status and text, since when it has been so, how to satisfy it, and its subconditions. */
function ConditionItem({ condition, lastChanges, timeline, nextSteps }: Props) {
  const shown = getVisibleSubconditions(condition);
  const state = getConditionDisplayState(condition);
  const changeStep = lastChanges?.get(condition);

  return (
    <li className={`whynot-condition whynot-${state}`}>
      <StatusIcon state={state} />
      <div>
        <p>
          <Sentence condition={condition} />{' '}
          {changeStep !== undefined && <SinceLink step={changeStep} timeline={timeline} />}
        </p>
        <NextSteps steps={nextSteps.get(condition) ?? []} />
        {shown.length > 0 && (
          <ol>
            {shown.map((part) => (
              <ConditionItem
                key={JSON.stringify(part.claim)}
                condition={part}
                lastChanges={lastChanges}
                timeline={timeline}
                nextSteps={nextSteps}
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
      return null;
    default:
      return assertNever(step);
  }
}

/** Button that seeks to the time at which something happens by itself. */
function TimeButton({ text, atUs }: { readonly text: string; readonly atUs: number }) {
  return (
    <Button variant="secondary" onClick={() => appStore.getState().seekTime(atUs)}>
      {text}
    </Button>
  );
}

function MessageStep({ step }: { readonly step: Extract<ConditionRemedy, { kind: 'message' }> }) {
  const texts = useFeatureTexts(getWhyNotTexts);
  const { world } = useWorldAtCursor();
  const name = useHostNamer();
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
        <Button variant="secondary" onClick={() => takeOffer({ actions: [{ do: 'deliver', message: step.ref }] })}>
          {whyNot.acts.deliver(noun, name(step.ref.from), name(step.ref.to))}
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
    <Button variant="secondary" onClick={() => takeOffer({ actions })}>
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
