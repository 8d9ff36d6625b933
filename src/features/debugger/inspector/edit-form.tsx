import '#page/controls/inspector/inspector.css';
import { type ReactNode, type SubmitEvent, useEffect, useRef, useState } from 'react';
import { type ServerEdit, validateEdit } from '#engine/cluster/edit.ts';
import { expandCommandLabel, isValidKey, isValidValue, parseCommand } from '#engine/cluster/parse-command.ts';
import type { ClusterHost, ServerMember } from '#engine/cluster/types.ts';
import { performActions } from '#page/commands/action-command.ts';
import { listServerAddresses } from '#page/commands/topology.ts';
import { Button } from '#page/controls/button.tsx';
import { CheckboxField, SelectField, TextField } from '#page/controls/fields.tsx';
import { ModalDialog, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { focusInSight, scrollIntoSight } from '#page/input/scrolling.ts';
import { useWorldAtCursor } from '#page/store/hooks.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { closeDialog } from '#page/store/view/open-dialog.ts';
import type { DialogRequest } from '#page/store/view/view-types.ts';
import { votersOf } from '#raft/configuration.ts';
import { followersOf, type Role, type Server } from '#raft/server.ts';
import { describeEditProblem } from '#texts/describe/edits.ts';
import type { HostNamer } from '#texts/types.ts';
import { type DebuggerTexts, getDebuggerTexts } from '../texts/index.ts';

interface Editor {
  /** Renders a value as a button that opens the edit form, or as plain text if it cannot be edited. */
  readonly value: (target: EditTarget, label: string, shown: string) => ReactNode;
  /** The edit form, rendered below the values while one of them is being edited. */
  readonly form: ReactNode;
}

/** Provides inline editing for one section of the server panel. Only a running server can be edited. */
export function useServerStateEditor(host: ClusterHost): Editor {
  const { edits } = useFeatureTexts(getDebuggerTexts);
  const [target, setTarget] = useState<EditTarget | null>(null);
  const opener = useRef<HTMLElement | null>(null);
  const { state: member } = host;
  if (member.kind !== 'server' || !host.up || host.paused) return { value: (_, __, shown) => shown, form: null };

  const open = (next: EditTarget, button: HTMLElement): void => {
    appStore.getState().pause();
    opener.current = button;
    setTarget(next);
  };
  const close = (): void => {
    setTarget(null);
    focusInSight(opener.current);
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
    form: target !== null && <EditForm key={JSON.stringify(target)} member={member} target={target} onDone={close} />,
  };
}

interface Props {
  readonly member: ServerMember;
  readonly target: EditTarget;
  /** Called when the edit is applied or cancelled. */
  readonly onDone: () => void;
}

const ROLES: readonly Role[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

/** Form for editing one server value. Enter applies and Esc cancels; invalid input shows an error and is kept. */
function EditForm({ member, target, onDone }: Props) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const form = useRef<HTMLFormElement>(null);
  const [draft, setDraft] = useState(() => createDraft(member, target));
  const [problem, setProblem] = useState<string | null>(null);

  useEffect(() => {
    const first = form.current?.querySelector<HTMLElement>('input, select');
    focusInSight(first);
    if (first instanceof HTMLInputElement) first.select();
  }, []);
  // Keeps the whole form in view, even after an error message makes it taller.
  useEffect(() => {
    scrollIntoSight(form.current);
  });

  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = validateDraft(member, target, draft, texts, name);
    if ('problem' in read) {
      setProblem(read.problem);
      return;
    }
    onDone();
    performActions({ do: 'tell', address: member.raft.id, order: { type: 'Edit', edit: read.edit } });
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
        target={target}
        draft={draft}
        onChange={(change) => setDraft((before) => ({ ...before, ...change }))}
      />
      <ValidationErrorList problems={problem === null ? [] : [problem]} />
      <div className="share-row">
        <Button variant="secondary" onClick={onDone}>
          {texts.dialogs.cancel}
        </Button>
        <Button type="submit" variant="primary">
          {texts.edits.apply}
        </Button>
      </div>
    </form>
  );
}

interface FieldsProps {
  readonly member: ServerMember;
  readonly target: EditTarget;
  readonly draft: EditDraft;
  readonly onChange: (change: Partial<EditDraft>) => void;
}

/** Renders the inputs that the edited field needs. */
function Fields({ member, target, draft, onChange }: FieldsProps) {
  const { edits, editTexts, common } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const { field, of } = target;
  const label = of === undefined ? field : `${field}[${name(of)}]`;

  const line = (part: 'value' | 'index' | 'term' | 'key', title: string, placeholder?: string) => (
    <TextField
      label={title}
      placeholder={placeholder}
      value={draft[part]}
      onChange={(text) => onChange({ [part]: text })}
    />
  );
  const choice = (options: readonly { readonly value: string; readonly label: string }[]) => (
    <SelectField label={label} value={draft.value} options={options} onChange={(value) => onChange({ value })} />
  );

  switch (field) {
    case 'role':
      return choice(ROLES.map((value) => ({ value, label: common.roles[value] })));
    case 'votedFor':
    case 'leaderId': {
      const servers = listServerAddresses(world).map((id) => ({ value: String(id), label: name(id) }));
      return choice([{ value: '', label: editTexts.nobody }, ...servers]);
    }
    case 'votes':
      return <Votes voters={votersOf(member.raft.configuration)} draft={draft} onChange={onChange} />;
    case 'log':
      return (
        <>
          {line('index', edits.index)}
          <CheckboxField label={edits.remove} checked={draft.removes} onChange={(removes) => onChange({ removes })} />
          {!draft.removes && line('term', edits.term)}
          {!draft.removes && line('value', edits.command, edits.commandHint)}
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

function Votes(props: { readonly voters: readonly number[] } & Pick<FieldsProps, 'draft' | 'onChange'>) {
  const name = useHostNamer();
  const { votes } = props.draft;
  return (
    <fieldset>
      <legend>votes</legend>
      {props.voters.map((id) => (
        <CheckboxField
          key={id}
          label={name(id)}
          checked={votes.includes(id)}
          onChange={(has) => props.onChange({ votes: has ? [...votes, id] : votes.filter((other) => other !== id) })}
        />
      ))}
    </fieldset>
  );
}

/** Editable fields that exist once per server. The other fields have one value per peer or per key. */
export const SINGLE_VALUE_SERVER_FIELDS = [
  ...(['currentTerm', 'votedFor', 'log'] as const),
  ...(['role', 'leaderId', 'commitIndex', 'lastApplied'] as const),
];
const FIELDS: readonly ServerEdit['field'][] = [
  ...SINGLE_VALUE_SERVER_FIELDS,
  'votes',
  'nextIndex',
  'matchIndex',
  'contents',
];

/** Dialog for picking any state variable of a server and editing it, like the inline editor in the Details panel. */
export default function EditServerDialog(props: {
  readonly request: Extract<DialogRequest, { readonly kind: 'edit' }>;
}) {
  const { edits } = useFeatureTexts(getDebuggerTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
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
  const followerId = of ?? others[0] ?? 0;
  const target: EditTarget = isByServer ? { field, of: followerId } : { field };

  return (
    <ModalDialog title={edits.title(name(raft.id))}>
      <p className="window-note">{edits.about}</p>
      <SelectField
        label={edits.field}
        value={field}
        options={fields.map((value) => ({ value, label: value === 'contents' ? edits.contents : value }))}
        onChange={(value) => setField(value as ServerEdit['field'])}
      />
      {isByServer && (
        <SelectField
          label={edits.of}
          value={String(followerId)}
          options={others.map((id) => ({ value: String(id), label: name(id) }))}
          onChange={(value) => setOf(Number(value))}
        />
      )}
      <EditForm key={JSON.stringify(target)} member={member} target={target} onDone={closeDialog} />
    </ModalDialog>
  );
}

/** Identifies the server value to edit: a field, plus a follower or key if the field has several values. */
interface EditTarget {
  readonly field: ServerEdit['field'];
  /** For nextIndex and matchIndex: the id of the follower. */
  readonly of?: number;
  readonly key?: string;
}

/** The unparsed form input. Each field uses only the members that it needs. */
interface EditDraft {
  readonly value: string;
  readonly index: string;
  readonly term: string;
  readonly key: string;
  readonly removes: boolean;
  readonly votes: readonly number[];
}

/** Creates the initial form input from the server's current values. */
function createDraft({ raft, machine }: ServerMember, { field, of = 0, key = '' }: EditTarget): EditDraft {
  const { log } = raft;
  const last = log.entryAt(log.lastIndex);
  const draft: EditDraft = {
    value: formatField(raft, field, of),
    index: String(log.lastIndex + (last === undefined ? 1 : 0)),
    term: String(last?.term ?? Math.max(1, raft.currentTerm)),
    key,
    removes: false,
    votes: votesOf(raft),
  };
  if (field === 'log') return { ...draft, value: 'no-op' };
  return field === 'contents' ? { ...draft, value: String(machine.contents.get(key) ?? '') } : draft;
}

function formatField(raft: Server, field: ServerEdit['field'], of: number): string {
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

/** Parses and validates the form input. Returns the edit or an error message. */
function validateDraft(
  member: ServerMember,
  { field, of = 0 }: EditTarget,
  draft: EditDraft,
  texts: DebuggerTexts,
  name: HostNamer,
): { readonly edit: ServerEdit } | { readonly problem: string } {
  const read = parseEdit(field, of, draft, texts);
  if (typeof read === 'string') return { problem: read };
  const problem = validateEdit(member, read);
  if (problem === null) return { edit: read };
  return { problem: describeEditProblem(read, problem, { who: name(member.raft.id), name, texts }) };
}

function parseEdit(
  field: ServerEdit['field'],
  of: number,
  draft: EditDraft,
  { edits }: DebuggerTexts,
): ServerEdit | string {
  const { value } = draft;
  switch (field) {
    case 'role':
      return { field, value: value as Role };
    case 'votedFor':
    case 'leaderId':
      return { field, value: value === '' ? null : Number(value) };
    case 'votes':
      return { field, value: draft.votes };
    case 'log':
      return parseLogEdit(draft, edits.wrongNumber);
    case 'contents': {
      if (!isValidKey(draft.key)) return edits.wrongKey;
      const number = /^-?\d{1,15}$/.test(value.trim()) ? Number(value) : value.trim();
      if (value.trim() === '') return { field, key: draft.key, value: null };
      return isValidValue(number) ? { field, key: draft.key, value: number } : edits.wrongValue;
    }
    default: {
      const number = parseWholeNumber(value);
      if (number === null) return edits.wrongNumber;
      return field === 'nextIndex' || field === 'matchIndex' ? { field, of, value: number } : { field, value: number };
    }
  }
}

function parseLogEdit({ index, term, value, removes }: EditDraft, wrongNumber: string): ServerEdit | string {
  const entryIndex = parseWholeNumber(index);
  const entryTerm = parseWholeNumber(term);
  if (entryIndex === null) return wrongNumber;
  if (removes) return { field: 'log', index: entryIndex, value: null };
  if (entryTerm === null || entryTerm < 1) return wrongNumber;
  const command = parseCommand(expandCommandLabel(value.trim()));
  return command.ok
    ? { field: 'log', index: entryIndex, value: { term: entryTerm, command: command.value } }
    : command.error;
}

/** Returns null unless the text is a non-negative integer of at most nine digits. */
function parseWholeNumber(text: string): number | null {
  return /^\d{1,9}$/.test(text.trim()) ? Number(text) : null;
}
