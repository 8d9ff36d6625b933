import { useMemo } from 'react';
import { formatMs } from '#base/time.ts';
import type { ClientMember, FinishedOperation, PendingOperation, QueuedOperation } from '#engine/cluster/types.ts';
import { listClients } from '#engine/safety/history.ts';
import type { Violation } from '#engine/safety/invariants.ts';
import { openAllRequests } from '#page/commands/client-commands.ts';
import { Button } from '#page/controls/button.tsx';
import { InspectorHeader, InspectorSection, useShowMoreList } from '#page/controls/inspector/inspector-components.tsx';
import { useCommandHistory, useStoryTextContext } from '#page/requests/command-history.tsx';
import { useAppState, useWorldAtCursor } from '#page/store/hooks.ts';
import { currentTimeline } from '#page/store/selectors.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openCommandHistory } from '#page/store/view/open-menu.ts';
import type { Operation } from '#raft/command.ts';
import { formatCommandResult } from '#texts/describe/events/message.ts';
import { formatScriptLine, nameOperation } from '#texts/describe/phrases.ts';
import { describeCommandOutcome } from '#texts/describe/story/command-history.ts';
import { describeViolationDetails } from '#texts/describe/violations.ts';
import { fillTemplate } from '#texts/template.ts';
import { getDebuggerTexts } from '../texts/index.ts';

const MAX_LISTED_OPERATIONS = 20;

/** Details panel for a client: its pending operations and the outcomes of its finished ones. */
export function ClientPanel({ client }: { readonly client: ClientMember }) {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const finished = listRecentOperations(client);
  const [waiting, more] = useShowMoreList([...client.pending, ...client.queued]);

  return (
    <>
      <InspectorHeader title={name(client.address)} />
      {client.session > 0 && (
        <p className="insp-note">
          {client.sessionExpired ? inspector.sessionExpired(client.session) : inspector.session(client.session)}
        </p>
      )}
      <InspectorSection title={inspector.pending}>
        {waiting.length === 0 ? (
          <p className="insp-note">{inspector.nothingPending}</p>
        ) : (
          <ul className="insp-operations">
            {waiting.map((operation) => (
              <PendingItem key={operation.request} operation={operation} />
            ))}
          </ul>
        )}
        {more}
      </InspectorSection>
      <InspectorSection title={inspector.finished}>
        {finished.length === 0 ? (
          <p className="insp-note">{inspector.nothingFinished}</p>
        ) : (
          <ul className="insp-operations">
            {finished.map((operation) => (
              <FinishedItem key={operation.request} operation={operation} />
            ))}
          </ul>
        )}
      </InspectorSection>
      <HistorySection />
    </>
  );
}

function listRecentOperations(client: ClientMember): FinishedOperation[] {
  const { finished } = client;
  const shown: FinishedOperation[] = [];
  for (let index = finished.length - 1; index >= 0 && shown.length < MAX_LISTED_OPERATIONS; index--) {
    const operation = finished.get(index);
    if (operation !== undefined) shown.push(operation);
  }
  return shown;
}

function PendingItem({ operation }: { readonly operation: PendingOperation | QueuedOperation }) {
  const { inspector } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  if ('order' in operation)
    return (
      <li>
        <CommandButton operation={operation.order.operation} sentStep={operation.startedStep} />{' '}
        <span>{inspector.waitsForSession}</span>
      </li>
    );
  return (
    <li>
      <CommandButton operation={operation.operation} sentStep={operation.startedStep} />{' '}
      <span>{operation.resting ? inspector.rests : inspector.asks(name(operation.server))}</span>
      {operation.retries > 0 && <span>{inspector.attempt(operation.retries)}</span>}
      <Fate sentStep={operation.startedStep} />
    </li>
  );
}

function FinishedItem({ operation }: { readonly operation: FinishedOperation }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const { inspector, common } = texts;
  const { outcome, result, index, term, read, startedAtUs, finishedAtUs } = operation;
  const logPosition = read === undefined ? inspector.at(index, term) : inspector.readAt(index, read);
  // The result of a plain write only repeats its value.
  const isResultNews = operation.operation.kind !== 'set';
  const name = useHostNamer();
  const line = name.script?.findLine(operation.startedStep) ?? null;
  const when =
    line === null ? inspector.took(formatMs(finishedAtUs - startedAtUs)) : formatScriptLine(line, { name, texts });
  return (
    <li>
      <CommandButton operation={operation.operation} sentStep={operation.startedStep} />
      <b className={`outcome-${outcome}`}>{inspector.outcomes[outcome]}</b>
      <span>
        {outcome === 'ok' && result !== null
          ? [...(isResultNews ? [formatCommandResult(result, texts)] : []), logPosition, when].join(common.signs.part)
          : texts.reasons[operation.reason]}
      </span>
      {operation.retries > 0 && <span>{inspector.attempt(operation.retries)}</span>}
      {outcome === 'unknown' && <Fate sentStep={operation.startedStep} />}
    </li>
  );
}

/** Names a command as the story does, and opens its history. */
function CommandButton({ operation, sentStep }: { readonly operation: Operation; readonly sentStep: number }) {
  const context = useStoryTextContext();
  const { title, short } = context.texts.commandHistory;
  const command = nameOperation(operation);
  if (context.timeline.spec.recorded !== undefined) return <code>{command}</code>;

  return (
    <div className="text-buttons">
      <code>{command}</code>
      <Button
        aria-label={fillTemplate(title, { command })}
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => openCommandHistory({ sentStep }, currentTarget)}
      >
        {short}
      </Button>
    </div>
  );
}

/** Says what has become of a command whose client does not know. During playback it could not be read. */
function Fate({ sentStep }: { readonly sentStep: number }) {
  const isShown = useAppState((state) => !state.playing && currentTimeline(state).spec.recorded === undefined);
  return isShown && <TracedFate sentStep={sentStep} />;
}

function TracedFate({ sentStep }: { readonly sentStep: number }) {
  const context = useStoryTextContext();
  const { commandHistory, betweenSentences } = context.texts;
  const history = useCommandHistory(useMemo(() => ({ sentStep }), [sentStep]));
  if (typeof history === 'string') return null;

  return (
    <p className="insp-fate">
      <b>{commandHistory.inCluster}</b> {describeCommandOutcome(history, context).join(betweenSentences)}
    </p>
  );
}

/** Says whether the answers so far are linearizable, and leads to all requests. */
function HistorySection() {
  const { world } = useWorldAtCursor();
  const { violations, staleReads } = useAppState(currentTimeline);
  const { inspector, requests } = useFeatureTexts(getDebuggerTexts);
  const clients = listClients(world.hosts);
  if (clients.every(({ finished, pending }) => finished.length + pending.size === 0)) return null;
  const broken = violations.findLast(
    (violation) => violation.step <= world.step && violation.invariant === 'linearizability',
  );
  const stale = staleReads.findLast((read) => read.step <= world.step);
  return (
    <InspectorSection title={inspector.history}>
      {broken !== undefined && <ConsistencyViolationNote found={broken} />}
      {stale !== undefined && <ConsistencyViolationNote found={stale} />}
      {broken === undefined && stale === undefined && <p className="insp-note">{inspector.linearizable}</p>}
      <Button variant="quiet" aria-haspopup="dialog" onClick={openAllRequests}>
        {requests.title}
      </Button>
    </InspectorSection>
  );
}

/** Describes a response that contradicts another one, and the setting that permits this, if any. */
export function ConsistencyViolationNote({ found }: { readonly found: Violation }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const { allowances } = texts;
  const name = useHostNamer();
  const { allowedBy } = found;
  return (
    <>
      <p className={allowedBy === undefined ? 'insp-broken' : 'insp-note'}>
        {describeViolationDetails(found, name, texts)}
      </p>
      {allowedBy !== undefined && <p className="insp-note">{allowances[allowedBy]}</p>}
    </>
  );
}
