import { memo } from 'react';
import { List } from '../../base/list.ts';
import { formatMs } from '../../base/time.ts';
import { formatOperation } from '../../engine/cluster/command-text.ts';
import type { ClientMember, FinishedOperation, PendingOperation, QueuedOperation } from '../../engine/cluster/types.ts';
import { buildClientHistory, listClients } from '../../engine/safety/history.ts';
import type { Violation } from '../../engine/safety/invariants.ts';
import { layOutOperationHistory, type OperationHistoryLayout } from '../../picture/layout/plot.ts';
import { useApp, useMoment } from '../state/hooks.ts';
import { currentTimeline } from '../state/store.ts';
import { useNames, useText } from '../state/text.ts';
import { Head, Section, useBeginning } from './parts.tsx';

const SHOWN_OPERATIONS = 20;

/** A client: what it waits for, and how what it asked for ended. */
export function ClientPanel({ client }: { readonly client: ClientMember }) {
  const { inspector } = useText();
  const name = useNames();
  const finished = latest(client);
  const [waiting, more] = useBeginning([...client.pending, ...client.queued]);
  return (
    <>
      <Head title={name(client.address)} />
      {client.session > 0 && (
        <p className="insp-note">
          {client.sessionExpired ? inspector.sessionExpired(client.session) : inspector.session(client.session)}
        </p>
      )}
      <Section title={inspector.pending}>
        {waiting.length === 0 ? (
          <p className="insp-note">{inspector.nothingPending}</p>
        ) : (
          <ul className="insp-operations">
            {waiting.map((operation) => (
              <Waiting key={operation.request} operation={operation} />
            ))}
          </ul>
        )}
        {more}
      </Section>
      <Section title={inspector.finished}>
        {finished.length === 0 ? (
          <p className="insp-note">{inspector.nothingFinished}</p>
        ) : (
          <ul className="insp-operations">
            {finished.map((operation) => (
              <Finished key={operation.request} operation={operation} />
            ))}
          </ul>
        )}
      </Section>
      <HistorySection />
    </>
  );
}

function latest(client: ClientMember): FinishedOperation[] {
  const { finished } = client;
  const shown: FinishedOperation[] = [];
  for (let place = finished.length - 1; place >= 0 && shown.length < SHOWN_OPERATIONS; place--) {
    const operation = finished.get(place);
    if (operation !== undefined) shown.push(operation);
  }
  return shown;
}

function Waiting({ operation }: { readonly operation: PendingOperation | QueuedOperation }) {
  const { inspector } = useText();
  const name = useNames();
  if ('order' in operation)
    return (
      <li>
        <code>{formatOperation(operation.order.operation)}</code> <span>{inspector.waitsForSession}</span>
      </li>
    );
  return (
    <li>
      <code>{formatOperation(operation.operation)}</code>{' '}
      <span>{operation.resting ? inspector.rests : inspector.asks(name(operation.server))}</span>
      {operation.retries > 0 && <span>{inspector.attempt(operation.retries)}</span>}
    </li>
  );
}

function Finished({ operation }: { readonly operation: FinishedOperation }) {
  const { inspector, resultOf, reasonOf, common } = useText();
  const { outcome, result, index, term, read, startedAtUs, finishedAtUs } = operation;
  const place = read === undefined ? inspector.at(index, term) : inspector.readAt(index, read);
  return (
    <li>
      <code>{formatOperation(operation.operation)}</code>
      <b className={`outcome-${outcome}`}>{inspector.outcomes[outcome]}</b>
      <span>
        {outcome === 'ok' && result !== null
          ? [resultOf(result), place, inspector.took(formatMs(finishedAtUs - startedAtUs))].join(common.signs.part)
          : reasonOf(operation.reason)}
      </span>
      {operation.retries > 0 && <span>{inspector.attempt(operation.retries)}</span>}
    </li>
  );
}

const SHOWN_SPANS = 24;
const LANE = 14;
const WIDTH = 260;
const NAMES = 26;

/** What all clients saw up to this moment: when each operation was under way, and whether one order explains it all. */
function HistorySection() {
  const { world } = useMoment();
  const { violations, staleReads } = useApp(currentTimeline);
  const { inspector } = useText();
  const clients = listClients(world.hosts);
  if (clients.every(({ finished, pending }) => finished.length + pending.size === 0)) return null;
  const broken = violations.findLast((one) => one.step <= world.step && one.invariant === 'linearizability');
  const stale = staleReads.findLast((one) => one.step <= world.step);
  return (
    <Section title={inspector.history}>
      <History clients={clients} nowUs={world.nowUs} />
      {broken !== undefined && <WrongAnswer found={broken} />}
      {stale !== undefined && <WrongAnswer found={stale} />}
      {broken === undefined && stale === undefined && <p className="insp-note">{inspector.linearizable}</p>}
    </Section>
  );
}

/** An answer that another one contradicts, and what allows it, if anything does. */
export function WrongAnswer({ found }: { readonly found: Violation }) {
  const { findingOf, allowances } = useText();
  const name = useNames();
  const { allowedBy } = found;
  return (
    <>
      <p className={allowedBy === undefined ? 'insp-broken' : 'insp-note'}>{findingOf(found, name)}</p>
      {allowedBy !== undefined && <p className="insp-note">{allowances[allowedBy]}</p>}
    </>
  );
}

interface HistoryProps {
  readonly clients: readonly ClientMember[];
  readonly nowUs: number;
}

/** The operations that began last are among those that ended last, and a long run has a hundred thousand. */
function lately(client: ClientMember): ClientMember {
  const { finished } = client;
  return { ...client, finished: List.of(finished.toArray(Math.max(0, finished.length - 1000))) };
}

/** Drawn again only when a client has seen something new. */
const History = memo(
  function History({ clients, nowUs }: HistoryProps) {
    return <Strip strip={layOutOperationHistory(buildClientHistory(clients.map(lately)), nowUs, SHOWN_SPANS)} />;
  },
  (was, is) =>
    was.clients.length === is.clients.length && is.clients.every((client, index) => client === was.clients[index]),
);

function Strip({ strip }: { readonly strip: OperationHistoryLayout }) {
  const { inspector, resultOf } = useText();
  const name = useNames();
  const { clients, spans } = strip;
  return (
    <svg
      className="history-strip"
      viewBox={`0 0 ${NAMES + WIDTH} ${clients.length * LANE}`}
      role="img"
      aria-label={inspector.history}
    >
      {clients.map((client, lane) => (
        <text key={client} x={0} y={lane * LANE + 10}>
          {name(client)}
        </text>
      ))}
      {spans.map(({ call, lane, start, end, isOpen }) => (
        <rect
          key={`${call.client} ${call.request}`}
          className={isOpen ? 'history-span open' : 'history-span'}
          x={NAMES + start * WIDTH}
          y={lane * LANE + 3}
          width={Math.max(2, (end - start) * WIDTH)}
          height={LANE - 6}
          rx={2}
        >
          <title>
            {inspector.span(
              name(call.client),
              formatOperation(call.operation),
              call.result === null ? inspector.outcomes.unknown : resultOf(call.result),
            )}
          </title>
        </rect>
      ))}
    </svg>
  );
}
