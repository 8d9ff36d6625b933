import { type SubmitEvent, useState } from 'react';
import { US_PER_SECOND } from '../../base/time.ts';
import { parseOperation } from '../../engine/cluster/parse-command.ts';
import type { ClientOrder } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { Operation, ReadMode } from '../../raft/command.ts';
import { clientsOf, serversOf } from '../menus/who.ts';
import { appStore, useApp, useMoment } from '../state/hooks.ts';
import { closeDialog, type DialogRequest } from '../state/open-dialog.ts';
import { useNames, useText } from '../state/text.ts';
import { ChoiceField, TextField } from './fields.tsx';
import { Foot, Problems, Window } from './window.tsx';

const READ_MODES: readonly ReadMode[] = ['log', 'readIndex', 'lease', 'local'];

/** Commands a second, and for how long; 0 is a single command. */
const LOADS: readonly number[] = [0, 5, 20, 50, 200];
const LOAD_US = 10 * US_PER_SECOND;

type CommandRequest = Extract<DialogRequest, { readonly kind: 'command' }>;

/** A client asks a server, or any server, to run a command. */
export default function CommandDialog({ request }: { readonly request: CommandRequest }) {
  const { dialogs } = useText();
  const name = useNames();
  const { world } = useMoment();
  const clients = clientsOf(world);
  const [client, setClient] = useState<Address | undefined>(request.client ?? clients[0]);
  const [server, setServer] = useState<Address | null>(request.server);
  const [written, setWritten] = useState(request.written ?? 'set x 1');
  const [read, setRead] = useState<ReadMode | undefined>(undefined);
  const [perSecond, setPerSecond] = useState(0);
  const [problem, setProblem] = useState<string | null>(null);
  const optionOf = (id: Address) => ({ value: String(id), label: name(id) });
  const words = dialogs.command;
  const orderOf = (operation: Operation): ClientOrder =>
    operation.kind === 'get' && read !== undefined ? { operation, server, read } : { operation, server };
  const send = (event: SubmitEvent): void => {
    event.preventDefault();
    const operation = parseOperation(written);
    if (!operation.ok) return setProblem(`${operation.error}.`);
    if (client === undefined) return;
    closeDialog();
    const action = { do: 'tell', address: client, order: orderOf(operation.value) } as const;
    const store = appStore.getState();
    if (perSecond === 0) store.act(action);
    else store.repeat(action, { everyUs: US_PER_SECOND / perSecond, forUs: LOAD_US });
  };
  return (
    <Window title={words.title}>
      {client === undefined ? (
        <p>{words.noClient}</p>
      ) : (
        <form onSubmit={send}>
          <TextField
            label={words.text}
            about={words.help}
            className="mono long"
            value={written}
            spellCheck={false}
            autoCapitalize="off"
            aria-invalid={problem !== null}
            onChange={setWritten}
          />
          <ChoiceField
            label={words.to}
            value={String(server ?? '')}
            options={[{ value: '', label: words.anyServer }, ...serversOf(world).map(optionOf)]}
            onChange={(id) => setServer(id === '' ? null : Number(id))}
          />
          {isRead(written) && <ReadField value={read} onChange={setRead} />}
          {clients.length > 1 && (
            <ChoiceField
              label={words.from}
              value={String(client)}
              options={clients.map(optionOf)}
              onChange={(id) => setClient(Number(id))}
            />
          )}
          <ChoiceField
            label={words.often}
            value={String(perSecond)}
            options={LOADS.map((count) => ({ value: String(count), label: words.perSecond(count) }))}
            onChange={(count) => setPerSecond(Number(count))}
          />
          <Problems problems={problem === null ? [] : [problem]} />
          <Foot apply={words.send} />
        </form>
      )}
    </Window>
  );
}

function isRead(written: string): boolean {
  return /^\s*get\s/.test(written);
}

/** How a `get` is served. A lease can be asked for only where leaders keep one. */
function ReadField(props: {
  readonly value: ReadMode | undefined;
  readonly onChange: (mode: ReadMode | undefined) => void;
}) {
  const { command } = useText().dialogs;
  const usual = useApp((state) => state.scenario.raft?.reads) ?? 'log';
  const others = READ_MODES.filter((mode) => mode !== usual && mode !== 'lease');
  return (
    <ChoiceField
      label={command.read}
      about={command.aboutModes[props.value ?? usual]}
      value={props.value ?? ''}
      options={[
        { value: '', label: command.asSet(usual) },
        ...others.map((mode) => ({ value: mode, label: command.modes[mode] })),
      ]}
      onChange={(chosen) => props.onChange(others.find((mode) => mode === chosen))}
    />
  );
}
