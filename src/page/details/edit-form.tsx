import './inspector.css';
import { type ReactNode, type SubmitEvent, useEffect, useRef, useState } from 'react';
import { type ServerEdit, validateEdit } from '../../engine/cluster/edit.ts';
import { isValidKey, isValidValue, parseCommand } from '../../engine/cluster/parse-command.ts';
import type { ClusterHost, ServerMember } from '../../engine/cluster/types.ts';
import { votersOf } from '../../raft/configuration.ts';
import { followersOf, type Role, type Server } from '../../raft/server.ts';
import type { Messages } from '../../texts/index.ts';
import type { HostNamer } from '../../texts/types.ts';
import { serversOf } from '../menus/who.ts';
import { Button } from '../shared/button.tsx';
import { appStore, useMoment } from '../state/hooks.ts';
import { closeDialog, type DialogRequest } from '../state/open-dialog.ts';
import { useNames, useText } from '../state/text.ts';
import { CheckField, ChoiceField, TextField } from '../windows/fields.tsx';
import { Problems, Window } from '../windows/window.tsx';

interface Editor {
  /** The value as a button that opens the form; as plain text where nothing can be set. */
  readonly value: (place: EditPlace, label: string, shown: string) => ReactNode;
  /** Stands under the values while one of them is being set. */
  readonly form: ReactNode;
}

/** Setting the values of one part of a server's panel by hand. Only a server that runs can be told. */
export function useEditor(host: ClusterHost): Editor {
  const { edits } = useText();
  const [place, setPlace] = useState<EditPlace | null>(null);
  const opener = useRef<HTMLElement | null>(null);
  const { state: member } = host;
  if (member.kind !== 'server' || !host.up || host.paused) return { value: (_, __, shown) => shown, form: null };
  const open = (next: EditPlace, button: HTMLElement): void => {
    appStore.getState().pause();
    opener.current = button;
    setPlace(next);
  };
  const close = (): void => {
    setPlace(null);
    opener.current?.focus();
  };
  return {
    value: (next, label, shown) => (
      <Button
        className="edit-value"
        aria-label={edits.edit(label, shown)}
        onClick={(event) => open(next, event.currentTarget)}
      >
        {shown}
      </Button>
    ),
    form: place !== null && <EditForm key={JSON.stringify(place)} member={member} place={place} onDone={close} />,
  };
}

interface Props {
  readonly member: ServerMember;
  readonly place: EditPlace;
  /** It was set, or given up. */
  readonly onDone: () => void;
}

const ROLES: readonly Role[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

/** A new value for one place of a server. Enter sets it, Esc gives up; what cannot be is said, and stays to be corrected. */
function EditForm({ member, place, onDone }: Props) {
  const text = useText();
  const name = useNames();
  const form = useRef<HTMLFormElement>(null);
  const [written, setWritten] = useState(() => writtenFor(member, place));
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    const first = form.current?.querySelector<HTMLElement>('input, select');
    first?.focus();
    if (first instanceof HTMLInputElement) first.select();
  }, []);
  // All of it is in sight, also when a sentence has made it longer.
  useEffect(() => {
    // What it returns differs from browser to browser.
    form.current?.scrollIntoView({ block: 'nearest' });
  });
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = editOf(member, place, written, text, name);
    if ('problem' in read) {
      setProblem(read.problem);
      return;
    }
    onDone();
    appStore.getState().act({ do: 'tell', address: member.raft.id, order: { type: 'Edit', edit: read.edit } });
  };
  return (
    <form
      ref={form}
      className="edit-form"
      onSubmit={apply}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return;
        event.preventDefault();
        event.stopPropagation();
        onDone();
      }}
    >
      <Fields
        member={member}
        place={place}
        written={written}
        onChange={(change) => setWritten((before) => ({ ...before, ...change }))}
      />
      <Problems problems={problem === null ? [] : [problem]} />
      <div className="share-row">
        <Button className="button" onClick={onDone}>
          {text.dialogs.cancel}
        </Button>
        <button type="submit" className="button primary">
          {text.edits.apply}
        </button>
      </div>
    </form>
  );
}

interface FieldsProps {
  readonly member: ServerMember;
  readonly place: EditPlace;
  readonly written: WrittenEdit;
  readonly onChange: (change: Partial<WrittenEdit>) => void;
}

/** What there is to write depends on the place. */
function Fields({ member, place, written, onChange }: FieldsProps) {
  const { edits, editTexts, common } = useText();
  const name = useNames();
  const { world } = useMoment();
  const { field, of } = place;
  const label = of === undefined ? field : `${field}[${name(of)}]`;
  const line = (part: 'value' | 'index' | 'term' | 'key', title: string, placeholder?: string) => (
    <TextField
      label={title}
      placeholder={placeholder}
      value={written[part]}
      onChange={(text) => onChange({ [part]: text })}
    />
  );
  const choice = (options: readonly { readonly value: string; readonly label: string }[]) => (
    <ChoiceField label={label} value={written.value} options={options} onChange={(value) => onChange({ value })} />
  );
  switch (field) {
    case 'role':
      return choice(ROLES.map((value) => ({ value, label: common.roles[value] })));
    case 'votedFor':
    case 'leaderId': {
      const servers = serversOf(world).map((id) => ({ value: String(id), label: name(id) }));
      return choice([{ value: '', label: editTexts.nobody }, ...servers]);
    }
    case 'votes':
      return <Votes voters={votersOf(member.raft.configuration)} written={written} onChange={onChange} />;
    case 'log':
      return (
        <>
          {line('index', edits.index)}
          <CheckField label={edits.remove} checked={written.removes} onChange={(removes) => onChange({ removes })} />
          {!written.removes && line('term', edits.term)}
          {!written.removes && line('value', edits.command, edits.commandHint)}
        </>
      );
    case 'contents':
      return (
        <>
          {line('key', edits.key)}
          {line('value', edits.keyValue)}
        </>
      );
    default:
      return line('value', label);
  }
}

function Votes(props: { readonly voters: readonly number[] } & Pick<FieldsProps, 'written' | 'onChange'>) {
  const name = useNames();
  const { votes } = props.written;
  return (
    <fieldset>
      <legend>votes</legend>
      {props.voters.map((id) => (
        <CheckField
          key={id}
          label={name(id)}
          checked={votes.includes(id)}
          onChange={(has) => props.onChange({ votes: has ? [...votes, id] : votes.filter((other) => other !== id) })}
        />
      ))}
    </fieldset>
  );
}

/** What a server has one of; the other values have a place for each server, or for each key. */
export const SINGLE_VALUES = [
  ...(['currentTerm', 'votedFor', 'log'] as const),
  ...(['role', 'leaderId', 'commitIndex', 'lastApplied'] as const),
];
const FIELDS: readonly ServerEdit['field'][] = [...SINGLE_VALUES, 'votes', 'nextIndex', 'matchIndex', 'contents'];

/** Any value of a server, chosen from a list: what Details offers on the value itself. */
export default function EditDialog(props: { readonly request: Extract<DialogRequest, { readonly kind: 'edit' }> }) {
  const { edits } = useText();
  const name = useNames();
  const { world } = useMoment();
  const [field, setField] = useState<ServerEdit['field']>('currentTerm');
  const [of, setOf] = useState<number | null>(null);
  const member = world.hosts.find(({ address }) => address === props.request.server)?.state;
  if (member?.kind !== 'server') return null;
  const { raft } = member;
  const others = raft.role === 'leader' ? followersOf(raft) : [];
  const fields = FIELDS.filter((other) => {
    if (other === 'nextIndex' || other === 'matchIndex') return others.length > 0;
    return other !== 'votes' || raft.role !== 'follower';
  });
  const isByServer = field === 'nextIndex' || field === 'matchIndex';
  const whose = of ?? others[0] ?? 0;
  const place: EditPlace = isByServer ? { field, of: whose } : { field };
  return (
    <Window title={edits.title(name(raft.id))}>
      <p className="window-note">{edits.about}</p>
      <ChoiceField
        label={edits.field}
        value={field}
        options={fields.map((value) => ({ value, label: value === 'contents' ? edits.contents : value }))}
        onChange={(value) => setField(value as ServerEdit['field'])}
      />
      {isByServer && (
        <ChoiceField
          label={edits.of}
          value={String(whose)}
          options={others.map((id) => ({ value: String(id), label: name(id) }))}
          onChange={(value) => setOf(Number(value))}
        />
      )}
      <EditForm key={JSON.stringify(place)} member={member} place={place} onDone={closeDialog} />
    </Window>
  );
}

/** Which value of a server is to be set: the field, and where it has several places, which of them. */
interface EditPlace {
  readonly field: ServerEdit['field'];
  /** Of nextIndex and matchIndex: whose. */
  readonly of?: number;
  readonly key?: string;
}

/** What a person has written so far, all of it as text; each field uses what it needs. */
interface WrittenEdit {
  readonly value: string;
  readonly index: string;
  readonly term: string;
  readonly key: string;
  readonly removes: boolean;
  readonly votes: readonly number[];
}

/** What stands there now: where writing starts. */
function writtenFor({ raft, machine }: ServerMember, { field, of = 0, key = '' }: EditPlace): WrittenEdit {
  const { log } = raft;
  const last = log.entryAt(log.lastIndex);
  const written: WrittenEdit = {
    value: textOf(raft, field, of),
    index: String(log.lastIndex + (last === undefined ? 1 : 0)),
    term: String(last?.term ?? Math.max(1, raft.currentTerm)),
    key,
    removes: false,
    votes: votesOf(raft),
  };
  if (field === 'log') return { ...written, value: 'no-op' };
  return field === 'contents' ? { ...written, value: String(machine.contents.get(key) ?? '') } : written;
}

function textOf(raft: Server, field: ServerEdit['field'], of: number): string {
  switch (field) {
    case 'nextIndex':
    case 'matchIndex':
      return raft.role === 'leader' ? String(raft[field][of] ?? 0) : '';
    case 'votes':
    case 'log':
    case 'contents':
      return '';
    default:
      return String(raft[field] ?? '');
  }
}

function votesOf(raft: Server): readonly number[] {
  if (raft.role === 'follower') return [];
  return raft.role === 'pre-candidate' ? raft.preVotesGranted : raft.votesGranted;
}

/** The edit that was written, or a sentence that says why it is none. */
function editOf(
  member: ServerMember,
  { field, of = 0 }: EditPlace,
  written: WrittenEdit,
  text: Messages,
  name: HostNamer,
): { readonly edit: ServerEdit } | { readonly problem: string } {
  const read = readEdit(field, of, written, text);
  if (typeof read === 'string') return { problem: read };
  const problem = validateEdit(member, read);
  if (problem === null) return { edit: read };
  return { problem: text.editProblem(read, problem, name(member.raft.id), name) };
}

function readEdit(
  field: ServerEdit['field'],
  of: number,
  written: WrittenEdit,
  { edits }: Messages,
): ServerEdit | string {
  const { value } = written;
  switch (field) {
    case 'role':
      return { field, value: value as Role };
    case 'votedFor':
    case 'leaderId':
      return { field, value: value === '' ? null : Number(value) };
    case 'votes':
      return { field, value: written.votes };
    case 'log':
      return readEntry(written, edits.wrongNumber);
    case 'contents': {
      if (!isValidKey(written.key)) return edits.wrongKey;
      const number = /^-?\d{1,15}$/.test(value.trim()) ? Number(value) : value.trim();
      if (value.trim() === '') return { field, key: written.key, value: null };
      return isValidValue(number) ? { field, key: written.key, value: number } : edits.wrongValue;
    }
    default: {
      const number = wholeIn(value);
      if (number === null) return edits.wrongNumber;
      return field === 'nextIndex' || field === 'matchIndex' ? { field, of, value: number } : { field, value: number };
    }
  }
}

function readEntry({ index, term, value, removes }: WrittenEdit, wrongNumber: string): ServerEdit | string {
  const [place, of] = [wholeIn(index), wholeIn(term)];
  if (place === null) return wrongNumber;
  if (removes) return { field: 'log', index: place, value: null };
  if (of === null || of < 1) return wrongNumber;
  const command = parseCommand(value.trim());
  return command.ok ? { field: 'log', index: place, value: { term: of, command: command.value } } : command.error;
}

/** Null when it is no whole number that a term or an index can be. */
function wholeIn(text: string): number | null {
  return /^\d{1,9}$/.test(text.trim()) ? Number(text) : null;
}
