import { type SubmitEvent, useState } from 'react';
import { US_PER_SECOND } from '#base/time.ts';
import type { ClientOrder, ClusterAction } from '#engine/cluster/types.ts';
import { type Address, CLIENT_ADDRESS_BASE } from '#engine/simulation/types.ts';
import type { Operation, ReadMode } from '#raft/command.ts';
import { LIMITS } from '#scenario/schema/schema.ts';
import type { Scenario } from '#scenario/types.ts';
import { whenIdle } from '#scheduler/busy.ts';
import { changeRunAtCursor, performActions } from '../commands/action-command.ts';
import { applySettings } from '../commands/apply-settings.ts';
import { parseTypedOperation } from '../commands/client-commands.ts';
import { listClientAddresses, listServerAddresses } from '../commands/topology.ts';
import { SelectField, TextField } from '../controls/fields.tsx';
import { DialogFooter, ModalDialog } from '../controls/modal-dialog.tsx';
import { getCurrentRun } from '../store/current-run.ts';
import { useAppState, useWorldAtCursor } from '../store/hooks.ts';
import { appStore } from '../store/store.ts';
import { useFeatureTexts, useHostNamer } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import type { DialogRequest } from '../store/view/view-types.ts';
import { getDialogTexts } from './texts/index.ts';

const READ_MODES: readonly ReadMode[] = ['log', 'readIndex', 'lease', 'local'];

/** Selectable rates in commands per second, and the duration of the load. 0 sends a single command. */
const COMMAND_RATES: readonly number[] = [0, 5, 20, 50, 200];
const LOAD_DURATION_US = 10 * US_PER_SECOND;

type CommandRequest = Extract<DialogRequest, { readonly kind: 'command' }>;

/** Dialog for sending a client command to a specific server or to any server. */
export default function ClientCommandDialog({ request }: { readonly request: CommandRequest }) {
  const texts = useFeatureTexts(getDialogTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const clients = listClientAddresses(world);
  const hasSettings = useAppState((state) => !['task', 'recording'].includes(getCurrentRun(state).base));
  const newClient = hasSettings && clients.length < LIMITS.clients ? CLIENT_ADDRESS_BASE + clients.length + 1 : null;
  const senders = newClient === null ? clients : [...clients, newClient];
  const asked = request.client === 'further' ? senders[1] : request.client;
  const [client, setClient] = useState<Address | undefined>(asked ?? senders[0]);
  const [server, setServer] = useState<Address | null>(request.server);
  const [draft, setDraft] = useState(request.written ?? 'x=1');
  const [read, setRead] = useState<ReadMode | undefined>(undefined);
  const [perSecond, setPerSecond] = useState(0);
  const [problem, setProblem] = useState<string | null>(null);

  const toOption = (id: Address) => ({ value: String(id), label: name(id) });
  const labels = texts.dialogs.command;
  const toOrder = (operation: Operation): ClientOrder =>
    operation.kind === 'get' && read !== undefined ? { operation, server, read } : { operation, server };

  const send = (event: SubmitEvent): void => {
    event.preventDefault();
    const operation = parseTypedOperation(draft, texts);
    if (!operation.ok) return setProblem(operation.error);
    if (client === undefined) return;
    const action = { do: 'tell', address: client, order: toOrder(operation.value) } as const;
    if (client !== newClient) {
      closeDialog();
      return sendCommand(action, perSecond);
    }

    // The number of clients is a setting, so the run goes on as a what-if.
    const addClient = (scenario: Scenario): Scenario => ({ ...scenario, clients: clients.length + 1 });
    applySettings(addClient, labels.newClient(name(client)), ([refusal]) => {
      if (refusal !== undefined) return setProblem(refusal);
      closeDialog();
      afterReplay(() => sendCommand(action, perSecond));
    });
  };

  return (
    <ModalDialog title={labels.title}>
      {client === undefined ? (
        <p>{labels.noClient}</p>
      ) : (
        <form onSubmit={send}>
          <TextField
            label={labels.text}
            about={labels.help}
            className="mono long"
            value={draft}
            spellCheck={false}
            autoCapitalize="off"
            aria-invalid={problem !== null}
            onChange={setDraft}
          />
          <SelectField
            label={labels.to}
            value={String(server ?? '')}
            options={[{ value: '', label: labels.anyServer }, ...listServerAddresses(world).map(toOption)]}
            onChange={(id) => setServer(id === '' ? null : Number(id))}
          />
          {isRead(draft) && <ReadField value={read} onChange={setRead} />}
          {senders.length > 1 && (
            <SelectField
              label={labels.from}
              value={String(client)}
              options={senders.map((id) =>
                id === newClient ? { value: String(id), label: labels.newClient(name(id)) } : toOption(id),
              )}
              onChange={(id) => setClient(Number(id))}
            />
          )}
          <SelectField
            label={labels.often}
            value={String(perSecond)}
            options={COMMAND_RATES.map((count) => ({ value: String(count), label: labels.perSecond(count) }))}
            onChange={(count) => setPerSecond(Number(count))}
          />
          <DialogFooter problems={problem === null ? [] : [problem]} submitLabel={labels.send} />
        </form>
      )}
    </ModalDialog>
  );
}

function sendCommand(action: ClusterAction, perSecond: number): void {
  if (perSecond === 0) return performActions(action);

  const times = { everyUs: US_PER_SECOND / perSecond, forUs: LOAD_DURATION_US };
  changeRunAtCursor(() => appStore.getState().repeat(action, times));
}

/** Calls back once a what-if has reached the cursor's moment, which in a long run it does in time slices. */
function afterReplay(callback: () => void): void {
  const { progress, branchId } = appStore.getState();
  if (progress === null) return callback();

  void whenIdle().then(() => {
    if (appStore.getState().branchId === branchId) callback();
  });
}

function isRead(draft: string): boolean {
  return /^\s*get\s/.test(draft);
}

/** Selects the read mode of a `get`. Lease reads are available only if they are the cluster's default. */
function ReadField(props: {
  readonly value: ReadMode | undefined;
  readonly onChange: (mode: ReadMode | undefined) => void;
}) {
  const { command } = useFeatureTexts(getDialogTexts).dialogs;
  const defaultMode = useAppState((state) => state.scenario.raft?.reads) ?? 'log';
  const others = READ_MODES.filter((mode) => mode !== defaultMode && mode !== 'lease');

  return (
    <SelectField
      label={command.read}
      about={command.aboutModes[props.value ?? defaultMode]}
      value={props.value ?? ''}
      options={[
        { value: '', label: command.asSet(defaultMode) },
        ...others.map((mode) => ({ value: mode, label: command.modes[mode] })),
      ]}
      onChange={(chosen) => props.onChange(others.find((mode) => mode === chosen))}
    />
  );
}
