import { hasKnownHandlers } from '#engine/cluster/run-traits.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import './handler.css';
import { type ReactNode, useMemo, useState } from 'react';
import { type ClusterEnvelope, ELECTION_TIMER, type TraceEvent, type WireMessage } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import type { Line as ListingLine } from '#languages/code/model/language/lines.ts';
import { listMessageFields } from '#page/cards/message-fields.ts';
import { describeOutcome, flipDecision } from '#page/commands/edit-commands.ts';
import { Button } from '#page/controls/button.tsx';
import type { TimelineStep } from '#page/hooks/displayed-step.ts';
import { showRuleInCode } from '#page/layout/panes.ts';
import { FeatureSlot } from '#page/loading/feature-slot.tsx';
import { getHiddenValues } from '#page/scene/focus.ts';
import { isAwaitingAnswer } from '#page/scene/quiz.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import type { HostNamer } from '#texts/types.ts';
import { isAgainstRaft, isRoutineDecision, isRuleReplaced, type StepDecision } from '#timeline/decisions.ts';
import { findReceivedAt } from '#timeline/editing/move.ts';
import { type DebuggerTexts, getDebuggerTexts } from '../texts/index.ts';
import { formatComparedValues } from './compared-values.ts';
import { describeUnusualArrival, type HandlerLine, listFaults, listHandlerLines } from './handler-steps.ts';

interface Props extends TimelineStep {
  /** Describes the step. It is shown if it is wanted, or if there is no check that says the same. */
  readonly sentence: string;
  readonly isSentenceWanted: boolean;
}

/** Shows a step as a walk through its handler: the message, each check with its effect, and what was sent. */
export function HandlerView({ timeline, step, sentence, isSentenceWanted }: Props) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const hidesAnswer = useAppState(isAwaitingAnswer);
  const [showsRoutine, setShowsRoutine] = useState(false);
  const lines = useMemo(
    () => (hidesAnswer ? [] : listHandlerLines(timeline, step, texts, name)),
    [timeline, step, texts, name, hidesAnswer],
  );

  const events = timeline.eventsOf(step);
  const received = findReceivedAt(timeline, step);
  const isRoutine = (line: HandlerLine): boolean => line.kind === 'check' && line.isRoutine;
  const hasCheck = lines.some((line) => line.kind === 'check' && !line.isRoutine);
  // Where nothing changed, the routine checks are the reason.
  const hasChanges = lines.some(({ changes }) => changes.length > 0);
  const routineCount = hasChanges ? lines.filter(isRoutine).length : 0;
  const isFolded = routineCount > 0 && !showsRoutine;
  const faults = useMemo(
    () => (hidesAnswer ? [] : listFaults(timeline, step, lines, texts, name)),
    [timeline, step, lines, texts, name, hidesAnswer],
  );
  // Under edited code the sentence must show, since it names the difference from Raft.
  const arrival =
    hidesAnswer || !hasKnownHandlers(timeline.spec) ? '' : describeUnusualArrival(timeline, step, texts, name);
  const showsSentence = !hidesAnswer && (isSentenceWanted || (!hasCheck && arrival === ''));

  return (
    <div className="handler">
      {received !== undefined && <MessageFields envelope={received} />}
      {arrival !== '' && <p className="insp-why">{arrival}</p>}
      {showsSentence && <p className="insp-why">{sentence}</p>}
      <ol aria-label={texts.workbench.checks}>
        {lines.map(
          (line, index) =>
            // biome-ignore lint/suspicious/noArrayIndexKey: a rule can be asked twice, so only the position identifies a line.
            !(isFolded && isRoutine(line)) && <Line key={index} timeline={timeline} step={step} line={line} />,
        )}
        {faults.map((fault) => (
          <li key={fault} className="handler-wrong">
            <span aria-hidden="true">✗</span>
            <div>{fault}</div>
          </li>
        ))}
      </ol>
      <div className="handler-end">
        <p>{hidesAnswer ? texts.workbench.checksHidden : describeSentMessages(events, texts, name)}</p>
        {routineCount > 0 && (
          <Button aria-expanded={showsRoutine} onClick={() => setShowsRoutine(!showsRoutine)}>
            {texts.workbench.routine(routineCount)}
          </Button>
        )}
      </div>
    </div>
  );
}

/** The checks of an event that the `listed` lines of code do not make. They belong to extensions. */
export function UnlistedChecks({ timeline, step, listed }: TimelineStep & { readonly listed: readonly ListingLine[] }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const lines = useMemo(() => listHandlerLines(timeline, step, texts, name), [timeline, step, texts, name]);

  const isListed = ({ decision }: StepDecision): boolean =>
    listed.some(({ rule, statement }) => rule === decision.rule && statement.kind === 'if');
  const unlisted = lines.filter((line) => line.kind === 'check' && !line.isRoutine && !isListed(line.check));
  if (unlisted.length === 0) return null;

  return (
    <ol className="handler" aria-label={texts.workbench.checks}>
      {[...unlisted.entries()].map(([position, line]) => (
        <Line key={position} timeline={timeline} step={step} line={line} />
      ))}
    </ol>
  );
}

/** The fields that Raftlight adds to the RPCs of the paper, by the figure that defines the RPC. */
const ADDED_FIELDS: { readonly [T in WireMessage['type']]?: { figure: number; fields: readonly string[] } } = {
  RequestVoteRequest: { figure: 2, fields: ['byTransfer'] },
  AppendEntriesRequest: { figure: 2, fields: ['round'] },
  AppendEntriesResponse: {
    figure: 2,
    fields: ['matchIndex', 'prevLogIndex', 'round', 'conflict term', 'conflict index'],
  },
  InstallSnapshotRequest: { figure: 13, fields: ['lastConfig'] },
  InstallSnapshotResponse: { figure: 13, fields: ['lastIndex', 'offset', 'received', 'matchIndex'] },
};

function MessageFields({ envelope: { message } }: { readonly envelope: ClusterEnvelope }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const fields = listMessageFields(message, texts, useHostNamer(), useAppState(getHiddenValues));
  if (fields.length === 0) return null;

  const added = ADDED_FIELDS[message.type];
  const isAdded = (field: string): boolean => added?.fields.includes(field) === true;
  return (
    <div className="handler-fields">
      <dl>
        {fields.map(([field, value]) => (
          <div key={field}>
            <dt>{isAdded(field) ? `${field}*` : field}</dt>
            <dd title={value}>{value.replaceAll('\n', ', ')}</dd>
          </div>
        ))}
      </dl>
      {added !== undefined && fields.some(([field]) => isAdded(field)) && (
        <p>{texts.workbench.notInFigure(added.figure)}</p>
      )}
    </div>
  );
}

function Line({ timeline, step, line }: TimelineStep & { readonly line: HandlerLine }) {
  const { workbench } = useFeatureTexts(getDebuggerTexts);
  const changes = (
    <span className="handler-changes">
      {line.changes.map((change, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two entries can hold the same command.
        <ins key={index}>{change} </ins>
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

function Check(props: TimelineStep & { readonly check: StepDecision; readonly changes: ReactNode }) {
  const { timeline, step, check, changes } = props;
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
        {changes}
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

/** The timers of clients and of the small protocols have the same numbers. */
function setsElectionTimer({ server, fact }: TraceEvent): boolean {
  return fact.type === 'TimerSet' && fact.timer === ELECTION_TIMER && server !== null && !isClient(server);
}

function describeSentMessages(events: readonly TraceEvent[], texts: DebuggerTexts, name: HostNamer): string {
  const receivers = new Map<string, Set<string>>();
  for (const { fact } of events) {
    if (fact.type !== 'MessageSent') continue;
    const kind = getMessageName(fact.envelope.message, texts);
    receivers.set(kind, (receivers.get(kind) ?? new Set<string>()).add(name(fact.envelope.to)));
  }
  const sentences = [...receivers].map(([kind, hosts]) => texts.workbench.sends(kind, [...hosts].join(', ')));
  if (name.isSmallProtocol !== true && events.some(setsElectionTimer)) {
    const stopsLeading = events.some(({ fact }) => fact.type === 'RoleChanged' && fact.from === 'leader');
    sentences.push(stopsLeading ? texts.workbench.startsTimerAsFollower : texts.workbench.restartsTimer);
  }
  if (events.some(({ fact }) => fact.type === 'MessagesHeldBack')) sentences.push(texts.workbench.waitsForDisk);
  return sentences.join(texts.betweenSentences);
}
