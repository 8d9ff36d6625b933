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
          <span title={added?.fields.includes(field) === true ? texts.workbench.notInFigure(added.figure) : undefined}>
            {`${field.replace('[]', '')} `}
          </span>
          {field === 'entries[]' && entries !== null ? <EntryCells span={entries} /> : <b title={value}>{value}</b>}
        </span>
      ))}
    </Row>
  );
}

export function ChangesRow({ changes: { log, logUnderRaft, fields, followers } }: { readonly changes: ServerChanges }) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  const listsLog = logUnderRaft !== null || log.added !== null || log.removed !== null;
  const keys = fields.filter(({ key }) => key !== undefined);
  const cleared = keys.filter(({ after, underRaft }) => after === undefined && underRaft === null);
  const written = keys.filter((change) => !cleared.includes(change));
  // What departs from Raft comes first.
  const variables = fields
    .filter(({ key }) => key === undefined)
    .sort((a, b) => Number(a.underRaft === null) - Number(b.underRaft === null));

  return (
    <Row label={card.changes} className="event-changes">
      {listsLog && <LogChanges change={log} underRaft={logUnderRaft} />}
      {variables.map((change) => (
        <Change key={`${change.name} ${change.peers.join()}`} change={change} followers={followers} />
      ))}
      {written.length > 0 && <MachineChanges changes={written} />}
      {cleared.length > 0 && <ClearedKeys changes={cleared} />}
      {!listsLog && fields.length === 0 && <p>{card.noChanges}</p>}
    </Row>
  );
}

function LogChanges({ change, underRaft }: { readonly change: LogChange; readonly underRaft: LogChange | null }) {
  return (
    <div className="event-log" data-field="log" data-against-raft={underRaft !== null || undefined}>
      <LogSpans change={change} />
      {underRaft !== null && (
        <RaftValue>
          <LogSpans change={underRaft} />
        </RaftValue>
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

function Change({ change, followers }: Pick<ServerChanges, 'followers'> & { readonly change: FieldChange }) {
  const context = { texts: useFeatureTexts(getDebuggerTexts), name: useHostNamer() };
  const { underRaft } = change;

  const before = formatFieldValue(change.before, context);
  const after = formatFieldValue(change.after, context);
  const hasArrow = change.before !== undefined && before !== after;

  return (
    <div className="event-change" data-field={change.name} data-against-raft={underRaft !== null || undefined}>
      <span translate="no">{formatFieldName(change, followers, context)}</span>
      {hasArrow ? ` ${before} → ` : ' '}
      <b>{after}</b>
      {underRaft !== null && (
        <RaftValue>
          <b>{formatFieldValue(underRaft.value, context)}</b>
        </RaftValue>
      )}
    </div>
  );
}

function RaftValue({ children }: { readonly children: ReactNode }) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  return (
    <span className="event-raft">
      {` (${card.underRaft} `}
      {children})
    </span>
  );
}

/** The most keys that are listed. A follower that catches up can apply thousands of commands in one event. */
const MAX_LISTED_KEYS = 4;

/** The keys that the state machine has set share one place, with their new values as the table writes them. */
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
    return values.join(' ') || card.noKeys;
  };

  return (
    <div className="event-change" data-field={MACHINE} data-against-raft={departs || undefined}>
      {card.sets} <b translate="no">{formatValues(({ after }) => after)}</b>
      {departs && (
        <RaftValue>
          <b>{formatValues(({ after, underRaft }) => (underRaft ?? { value: after }).value)}</b>
        </RaftValue>
      )}
    </div>
  );
}

/** The keys that a command deletes, or that a crash wipes from the state machine. */
function ClearedKeys({ changes }: { readonly changes: readonly FieldChange[] }) {
  const { card } = useFeatureTexts(getDebuggerTexts);
  const keys = changes.slice(0, MAX_LISTED_KEYS).map(({ key }) => key);
  if (changes.length > MAX_LISTED_KEYS) keys.push(card.moreKeys(changes.length - MAX_LISTED_KEYS));

  return (
    <div className="event-change" data-field={MACHINE}>
      {card.clears} <b translate="no">{keys.join(' ')}</b>
    </div>
  );
}

/** The messages that the event sends, and then its timers and writes. */
export function ConsequencesRow({ effects: { sent, sideEffects } }: { readonly effects: EventEffects }) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { card } = texts;
  if (sent.length + sideEffects.length === 0) return null;

  const effects = sideEffects.map((effect) => card.sideEffects[effect]).join(card.betweenEffects);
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
      {sideEffects.length > 0 && <small>{sent.length > 0 ? card.besides(effects) : effects}</small>}
    </Row>
  );
}
