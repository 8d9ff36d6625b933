import type { ReactNode } from 'react';
import { groupBy } from '#base/arrays.ts';
import type { ClusterEnvelope, WireMessage } from '#engine/cluster/types.ts';
import { listMessageFields } from '#page/cards/message-fields.ts';
import { getHiddenValues } from '#page/scene/focus.ts';
import { useAppState } from '#page/store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { getMessageName } from '#picture/messages/message-appearance.ts';
import { type EntrySpan, getCarriedEntries, type LogChange } from '#story/story-step.ts';
import type { EventEffects } from '../model/event-effects.ts';
import { type FieldChange, type FieldValue, MACHINE, type ServerChanges } from '../model/server-changes.ts';
import { getDebuggerTexts } from '../texts/index.ts';
import { EntryCells } from './entry-cells.tsx';
import { formatFieldName, formatFieldValue } from './format-change.ts';

/** The rows of the event card: the message that has arrived, the changes, and what follows from them. */

function Row(props: { readonly label: string; readonly className: string; readonly children: ReactNode }) {
  return (
    <>
      <dt>{props.label}</dt>
      <dd className={props.className}>{props.children}</dd>
    </>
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

export function MessageRow({ envelope: { message, from } }: { readonly envelope: ClusterEnvelope }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  // The card's heading names the sender.
  const fields = listMessageFields(message, texts, name, useAppState(getHiddenValues)).filter(
    ([field, value]) => (field !== 'leaderId' && field !== 'candidateId') || value !== name(from),
  );
  if (fields.length === 0) return null;

  const entries = getCarriedEntries(message);
  const added = ADDED_FIELDS[message.type];
  return (
    <Row label={texts.card.message} className="event-message">
      {fields.map(([field, value]) => (
        <span key={field} translate="no">
          {added?.fields.includes(field) === true ? (
            <span title={texts.workbench.notInFigure(added.figure)}>{field}</span>
          ) : (
            field.replace('[]', '')
          )}{' '}
          {field === 'entries[]' && entries !== null ? <EntryCells span={entries} /> : <b title={value}>{value}</b>}
        </span>
      ))}
    </Row>
  );
}

export function ChangesRow(props: {
  readonly changes: ServerChanges;
  readonly shownInCode: ReadonlySet<string> | undefined;
}) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  const { changes, shownInCode = new Set() } = props;
  const { log, logUnderRaft, fields, followers } = changes;

  const changesLog = log.added !== null || log.removed !== null;
  const listsLog = logUnderRaft !== null || (changesLog && !shownInCode.has('log'));
  const isInCode = ({ name, underRaft }: FieldChange): boolean => underRaft === null && shownInCode.has(name);
  const namesInCode = new Set(fields.filter(isInCode).map(({ name }) => name));
  if (changesLog && !listsLog) namesInCode.add('log');

  const own = fields.filter((change) => !isInCode(change));
  const keys = own.filter(({ key }) => key !== undefined);
  // What departs from Raft comes first.
  const listed = own
    .filter(({ key }) => key === undefined)
    .sort((a, b) => Number(a.underRaft === null) - Number(b.underRaft === null));

  return (
    <Row label={card.changes} className="event-changes">
      {listsLog && <LogChanges change={log} underRaft={logUnderRaft} />}
      {listed.map((change) => (
        <Change
          key={`${change.name} ${change.peers.join()}`}
          change={change}
          followers={followers}
          showsBefore={!shownInCode.has(change.name)}
        />
      ))}
      {keys.length > 0 && <MachineChanges changes={keys} />}
      {namesInCode.size > 0 && <p>{card.inCode([...namesInCode].join(', '))}</p>}
      {!listsLog && fields.length + namesInCode.size === 0 && <p>{card.noChanges}</p>}
    </Row>
  );
}

function LogChanges({ change, underRaft }: { readonly change: LogChange; readonly underRaft: LogChange | null }) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  return (
    <div className="event-log" data-field="log" data-against-raft={underRaft !== null || undefined}>
      <LogSpans change={change} />
      {underRaft !== null && (
        <span className="event-raft">
          {card.underRaft} <LogSpans change={underRaft} />
        </span>
      )}
    </div>
  );
}

function LogSpans({ change: { removed, added } }: { readonly change: LogChange }) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  const formatRange = ({ first, last }: EntrySpan): string =>
    first === last ? `log[${first}]` : `log[${first}…${last}]`;
  if (removed === null && added === null) return <span>log {card.unchanged}</span>;

  return (
    <>
      {removed !== null && (
        <del>
          − {formatRange(removed)} <EntryCells span={removed} />
        </del>
      )}
      {added !== null && (
        <ins>
          + {formatRange(added)} <EntryCells span={added} />
        </ins>
      )}
    </>
  );
}

/** A longer change takes a line of its own, so that it does not widen a column. */
const MAX_COLUMN_LETTERS = 27;

function Change(
  props: Pick<ServerChanges, 'followers'> & { readonly change: FieldChange; readonly showsBefore: boolean },
) {
  const context = { texts: useFeatureTexts(getDebuggerTexts), name: useHostNamer() };
  const { change, followers, showsBefore } = props;
  const { underRaft } = change;

  const label = formatFieldName(change, followers, context);
  const before = formatFieldValue(change.before, context);
  const after = formatFieldValue(change.after, context);
  const raftValue = underRaft === null ? '' : formatFieldValue(underRaft.value, context);
  const hasArrow = showsBefore && change.before !== undefined && before !== after;
  const isWide = (label + before + after + raftValue).length > MAX_COLUMN_LETTERS;

  return (
    <div
      className="event-change"
      data-field={change.name}
      data-wide={isWide || undefined}
      data-against-raft={underRaft !== null || undefined}
    >
      <span translate="no">{label}</span>{' '}
      <span>
        {hasArrow && `${before} → `}
        <b>{after}</b>
        {underRaft !== null && <RaftValue>{raftValue}</RaftValue>}
      </span>
    </div>
  );
}

function RaftValue({ children }: { readonly children: string }) {
  return (
    <span className="event-raft">
      {` ${useFeatureTexts(getDebuggerTexts).card.underRaft} `}
      <b>{children}</b>
    </span>
  );
}

/** A follower that catches up can apply thousands of commands in one event. */
const MAX_LISTED_KEYS = 4;

/** The keys of the state machine share one place, with their new values as the table writes them. */
function MachineChanges({ changes }: { readonly changes: readonly FieldChange[] }) {
  const context = { texts: useFeatureTexts(getDebuggerTexts), name: useHostNamer() };
  const { card } = context.texts;
  const departs = changes.some(({ underRaft }) => underRaft !== null);

  const formatValues = (getValue: (change: FieldChange) => FieldValue | undefined): string => {
    const written = changes.filter((change) => getValue(change) !== change.before);
    const values = written
      .slice(0, MAX_LISTED_KEYS)
      .map((each) => `${each.key}=${formatFieldValue(getValue(each), context)}`);
    if (written.length > MAX_LISTED_KEYS) values.push(card.moreKeys(written.length - MAX_LISTED_KEYS));
    return values.join(' ') || card.unchanged;
  };
  const own = formatValues(({ after }) => after);

  return (
    <div
      className="event-change"
      data-field={MACHINE}
      data-wide={departs || own.length > MAX_COLUMN_LETTERS / 2 || undefined}
      data-against-raft={departs || undefined}
    >
      <span>{card.state}</span>{' '}
      <span>
        <b translate="no">{own}</b>
        {departs && (
          <RaftValue>{formatValues(({ after, underRaft }) => (underRaft ?? { value: after }).value)}</RaftValue>
        )}
      </span>
    </div>
  );
}

/** The messages that the event sends, and then its timers and writes. */
export function ConsequencesRow({ effects: { sent, sideEffects } }: { readonly effects: EventEffects }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { card } = texts;
  if (sent.length + sideEffects.length === 0) return null;

  return (
    <Row label={sent.length > 0 ? card.sends : card.also} className="event-consequences">
      {groupBy(sent, ({ message }) => getMessageName(message, texts)).map((alike) => {
        const kind = getMessageName(alike[0].message, texts);
        return (
          <span key={kind}>
            <b>{kind}</b> {card.sentTo([...new Set(alike.map(({ to }) => name(to)))].join(', '))}
          </span>
        );
      })}
      {sideEffects.length > 0 && <small>{sideEffects.map((effect) => card.sideEffects[effect]).join(' · ')}</small>}
    </Row>
  );
}
