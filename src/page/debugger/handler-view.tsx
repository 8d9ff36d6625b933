import './handler.css';
import { type ReactNode, useMemo, useState } from 'react';
import type { ClusterEnvelope, TraceEvent } from '../../engine/cluster/types.ts';
import { getMessageName } from '../../picture/figure/message-appearance.ts';
import { flipDecision, isAgainstRaft, type StepDecision } from '../../run/timeline/decisions.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { listMessageFields } from '../commands/message-fields.ts';
import { Button } from '../controls/button.tsx';
import type { TimelineStep } from '../controls/displayed-step.ts';
import { ToolSlot } from '../controls/tool-slot.tsx';
import { showRuleInSummary } from '../layout/panes.ts';
import { isCommitmentHidden } from '../scene/focus.ts';
import { isAwaitingAnswer } from '../scene/quiz.ts';
import { listStopsKept } from '../store/branching.ts';
import { useAppState } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useHostNamer, useText } from '../store/text.ts';
import { formatComparedValues, type HandlerLine, listHandlerLines } from './handler-steps.ts';

export function findReceivedMessage(events: readonly TraceEvent[]): ClusterEnvelope | undefined {
  return events.flatMap(({ fact }) => (fact.type === 'MessageReceived' ? fact.envelope : []))[0];
}

/** Shows a step as a walk through its handler: the message, each check with its effect, and what was sent. */
export function HandlerView({ timeline, step }: TimelineStep) {
  const text = useText();
  const name = useHostNamer();
  const hidesAnswer = useAppState(isAwaitingAnswer);
  const [showsRoutine, setShowsRoutine] = useState(false);
  const lines = useMemo(
    () => (hidesAnswer ? [] : listHandlerLines(timeline, step, text, name)),
    [timeline, step, text, name, hidesAnswer],
  );
  const events = timeline.eventsOf(step);
  const received = findReceivedMessage(events);
  const isRoutine = (line: HandlerLine): boolean => line.kind === 'check' && line.isRoutine;
  const routineCount = lines.filter(isRoutine).length;
  return (
    <div className="handler">
      {received !== undefined && <MessageFields envelope={received} />}
      <ol aria-label={text.workbench.checks}>
        {lines.map(
          (line, nth) =>
            // biome-ignore lint/suspicious/noArrayIndexKey: a rule can be asked twice, so only the position identifies a line.
            (showsRoutine || !isRoutine(line)) && <Line key={nth} timeline={timeline} step={step} line={line} />,
        )}
      </ol>
      <div className="handler-end">
        <p>{!hidesAnswer && describeSentMessages(events, text, name)}</p>
        {routineCount > 0 && (
          <Button aria-expanded={showsRoutine} onClick={() => setShowsRoutine(!showsRoutine)}>
            {text.workbench.routine(routineCount)}
          </Button>
        )}
      </div>
    </div>
  );
}

/** Longer values get a row of their own. */
const MAX_HALF_ROW_LETTERS = 22;

function MessageFields({ envelope }: { readonly envelope: ClusterEnvelope }) {
  const fields = listMessageFields(envelope.message, useText(), useHostNamer(), useAppState(isCommitmentHidden));
  if (fields.length === 0) return null;
  return (
    <dl className="handler-fields">
      {fields.map(([field, value]) => (
        <div key={field} className={field.length + value.length > MAX_HALF_ROW_LETTERS ? 'handler-wide' : undefined}>
          <dt>{field}</dt>
          <dd title={value}>{value.replaceAll('\n', ', ')}</dd>
        </div>
      ))}
    </dl>
  );
}

function Line({ timeline, step, line }: TimelineStep & { readonly line: HandlerLine }) {
  const { workbench } = useText();
  const changes = (
    <span className="handler-changes">
      {line.changes.map((change, nth) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two entries can hold the same command.
        <ins key={nth}>{change} </ins>
      ))}
    </span>
  );
  if (line.kind === 'check') return <Check {...{ timeline, step, changes }} check={line.check} />;
  return (
    <li>
      <span aria-hidden="true">·</span>
      <div>
        {workbench[line.kind]} {changes}
      </div>
    </li>
  );
}

function Check(props: TimelineStep & { readonly check: StepDecision; readonly changes: ReactNode }) {
  const { timeline, step, check, changes } = props;
  const text = useText();
  const name = useHostNamer();
  const { workbench, common } = text;
  const { rule, outcome } = check.decision;
  const answer = outcome ? common.yes : common.no;
  const title = text.ruleTitle(rule);
  const statement =
    workbench.outcomes[rule]?.[outcome ? 0 : 1] ??
    workbench.outcome(title.charAt(0).toUpperCase() + title.slice(1), answer);
  // In a lab, finding the check that went wrong is the student's task.
  const isWrong = timeline.spec.secret !== true && isAgainstRaft(check.decision);
  const flip = (): void => {
    const store = appStore.getState();
    const { timeline: flipped, sharedStep } = flipDecision(timeline, step, check);
    const branchName = workbench.flipped(name(check.server), title, outcome ? common.no : common.yes);
    store.openBranch(flipped, sharedStep, branchName, listStopsKept(store, sharedStep));
    flipped.extendTo({ steps: step + 1 });
    store.seekStep(step + 1);
  };
  return (
    <li data-rule={rule} className={isWrong ? 'handler-wrong' : undefined}>
      <span role="img" aria-label={answer}>
        {outcome ? '✓' : '✗'}
      </span>
      <div>
        <span>
          {statement}{' '}
          <Button className="handler-source" title={text.summary.ruleOnPage} onClick={() => showRuleInSummary(rule)}>
            {text.ruleSource(rule)}
          </Button>{' '}
          {isWrong && <strong>{workbench.againstRaft}</strong>}
        </span>
        {changes}
      </div>
      <div className="handler-values">
        <code>
          {formatComparedValues(check, text).map((values) => (
            <span key={values}>{values} </span>
          ))}
        </code>
        {check.canBeFlipped && <Button onClick={flip}>{workbench.flip}</Button>}
        <ToolSlot at="decision" timeline={timeline} step={step} decision={check} />
      </div>
    </li>
  );
}

function describeSentMessages(events: readonly TraceEvent[], text: Messages, name: HostNamer): string {
  const receivers = new Map<string, Set<string>>();
  for (const { fact } of events) {
    if (fact.type !== 'MessageSent') continue;
    const kind = getMessageName(fact.envelope.message, text);
    receivers.set(kind, (receivers.get(kind) ?? new Set<string>()).add(name(fact.envelope.to)));
  }
  const sentences = [...receivers].map(([kind, hosts]) => text.workbench.sends(kind, [...hosts].join(', ')));
  if (events.some(({ fact }) => fact.type === 'MessagesHeldBack')) sentences.push(text.workbench.waitsForDisk);
  return sentences.join(text.betweenSentences);
}
