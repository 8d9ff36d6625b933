import { type SubmitEvent, useState } from 'react';
import { US_PER_MS } from '../../base/time.ts';
import type { ClusterAction, World } from '../../engine/cluster/types.ts';
import type { Address, NetworkLink } from '../../engine/simulation/types.ts';
import { majorityOf } from '../../raft/configuration.ts';
import { percentToPpm, ppmToPercent, rangeToJson } from '../../run/scenario/units.ts';
import { thingOf } from '../menus/commands.ts';
import { isCut, linkAt, serversOf } from '../menus/who.ts';
import { contextOf } from '../state/command.ts';
import { type Fields, type Form, formOf, readForm, type Values } from '../state/form.ts';
import { appStore, useApp, useMoment } from '../state/hooks.ts';
import { closeDialog, type DialogRequest } from '../state/open-dialog.ts';
import { LINK_FIELDS } from '../state/settings-form.ts';
import { useNames, useText } from '../state/text.ts';
import { FormFields } from './fields.tsx';
import { Foot, Problems, Window } from './window.tsx';

const FIELDS = { ...LINK_FIELDS, cut: { kind: 'flag' } } as const satisfies Fields;

/** One direction as it is being written. */
interface WrittenDirection {
  readonly from: Address;
  readonly to: Address;
  readonly form: Form<typeof FIELDS>;
}

function directionOf(world: World, from: Address, to: Address): WrittenDirection {
  const { lowUs = 0, highUs = 0, lossPpm = 0, duplicatePpm = 0, cut = false } = linkAt(world, from, to) ?? {};
  const latency = rangeToJson({ lowUs, highUs });
  const values = { latency, loss: ppmToPercent(lossPpm), duplicates: ppmToPercent(duplicatePpm), cut };
  return { from, to, form: formOf(FIELDS, values) };
}

/** Both directions of a link: latency, loss, duplicates, cut. */
export default function LinkDialog({ request }: { readonly request: Extract<DialogRequest, { kind: 'link' }> }) {
  const { from, to } = request;
  const text = useText();
  const name = useNames();
  const { world } = useMoment();
  const [directions, setDirections] = useState(() => [directionOf(world, from, to), directionOf(world, to, from)]);
  const [problems, setProblems] = useState<readonly string[]>([]);
  const words = text.dialogs.link;
  const labels = { ...words, latency: text.dialogs.settings.latency };
  const titleOf = (direction: WrittenDirection): string => words.direction(name(direction.from), name(direction.to));
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = directions.map((direction) => ({ direction, ...readForm(FIELDS, direction.form, labels, text) }));
    const wrong = read.flatMap(({ direction, ...outcome }) =>
      'problems' in outcome ? outcome.problems.map((one) => titleOf(direction) + text.common.signs.part + one) : [],
    );
    const actions = read.flatMap((one) => ('values' in one ? actionsFor(world, one.direction, one.values) : []));
    if (wrong.length > 0) return setProblems(wrong);
    if (actions.length === 0) return setProblems([words.nothing]);
    closeDialog();
    appStore.getState().act(...actions);
  };
  return (
    <Window title={words.title(name(from), name(to))} wide>
      <form onSubmit={apply}>
        <div className="window-columns">
          {directions.map((direction, place) => (
            <fieldset key={direction.from} className="window-group">
              <legend>{titleOf(direction)}</legend>
              <FormFields
                fields={FIELDS}
                labels={labels}
                form={direction.form}
                onChange={(form) => setDirections(directions.with(place, { ...direction, form }))}
              />
            </fieldset>
          ))}
        </div>
        <Problems problems={problems} />
        <Foot apply={words.apply} />
      </form>
    </Window>
  );
}

/** What has to be done so that a direction is as written; only what differs. */
function actionsFor(
  world: World,
  { from, to }: WrittenDirection,
  { latency, loss, duplicates, cut }: Values<typeof FIELDS>,
): ClusterAction[] {
  const link = linkAt(world, from, to);
  const [low, high] = typeof latency === 'number' ? [latency, latency] : latency;
  const wanted: Partial<Omit<NetworkLink, 'cut'>> = {
    lowUs: Math.round(low * US_PER_MS),
    highUs: Math.round(high * US_PER_MS),
    lossPpm: percentToPpm(loss),
    duplicatePpm: percentToPpm(duplicates),
  };
  const isNew = (Object.keys(wanted) as (keyof typeof wanted)[]).some((key) => link?.[key] !== wanted[key]);
  const actions: ClusterAction[] = isNew ? [{ do: 'setLink', from, to, change: wanted }] : [];
  if (cut !== (link?.cut === true)) actions.push({ do: cut ? 'cut' : 'heal', from, to });
  return actions;
}

const DELAY_FIELDS = { by: { kind: 'number', unit: 'ms', least: 0.001, most: 100_000 } } as const satisfies Fields;

/** A message takes longer on what is left of its road. */
export function DelayDialog({ request }: { readonly request: Extract<DialogRequest, { kind: 'delay' }> }) {
  const { message } = request;
  const text = useText();
  const { world } = useMoment();
  const store = useApp((state) => state);
  const [form, setForm] = useState(() => formOf(DELAY_FIELDS, { by: 100 }));
  const [problems, setProblems] = useState<readonly string[]>([]);
  const words = text.dialogs.delay;
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = readForm(DELAY_FIELDS, form, words, text);
    if ('problems' in read) return setProblems(read.problems);
    closeDialog();
    appStore.getState().act({ do: 'delay', message, byUs: Math.round(read.values.by * US_PER_MS) });
  };
  return (
    <Window title={words.title(thingOf({ kind: 'message', ref: message }, contextOf(world, store)))}>
      <form onSubmit={apply}>
        <FormFields fields={DELAY_FIELDS} labels={words} form={form} onChange={setForm} />
        <Problems problems={problems} />
        <Foot apply={words.apply} />
      </form>
    </Window>
  );
}

const GROUPS = ['A', 'B', 'C'] as const;
type Group = (typeof GROUPS)[number];
type Assignment = ReadonlyMap<Address, Group>;

/** As the network is split now; where it is whole, the first two against the others. */
function firstAssignment(world: World): Assignment {
  const servers = serversOf(world);
  const sides: Address[][] = [];
  for (const server of servers) {
    const side = sides.find(
      ([first]) => first !== undefined && !isCut(world, first, server) && !isCut(world, server, first),
    );
    if (side === undefined) sides.push([server]);
    else side.push(server);
  }
  if (sides.length === 1 || sides.length > GROUPS.length) {
    const few = servers.length - majorityOf(servers.length);
    return new Map(servers.map((server, place) => [server, place < Math.max(1, few) ? 'A' : 'B']));
  }
  return new Map(servers.map((server) => [server, GROUPS[sides.findIndex((side) => side.includes(server))] ?? 'A']));
}

function groupsOf(assignment: Assignment): Address[][] {
  return GROUPS.map((group) => [...assignment].filter(([, other]) => other === group).map(([server]) => server)).filter(
    (servers) => servers.length > 0,
  );
}

/** Every server gets a group; what that means for elections is said before it is done. */
export function PartitionDialog() {
  const {
    dialogs,
    common: { signs },
  } = useText();
  const name = useNames();
  const { world } = useMoment();
  const [assignment, setAssignment] = useState(() => firstAssignment(world));
  const words = dialogs.partition;
  const groups = groupsOf(assignment);
  const servers = serversOf(world);
  const isWhole = groups.length === 1;
  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    closeDialog();
    appStore.getState().act(isWhole ? { do: 'healAll' } : { do: 'partition', groups });
  };
  return (
    <Window title={words.title}>
      <form onSubmit={apply}>
        <p className="window-note">{words.about}</p>
        <div className="partition">
          {servers.map((server) => (
            <fieldset key={server}>
              <legend>{name(server)}</legend>
              {GROUPS.map((group) => (
                <label key={group} className={assignment.get(server) === group ? 'chosen' : ''}>
                  <input
                    type="radio"
                    name={`group-${server}`}
                    aria-label={name(server) + signs.part + words.group(group)}
                    checked={assignment.get(server) === group}
                    onChange={() => setAssignment(new Map(assignment).set(server, group))}
                  />
                  {group}
                </label>
              ))}
            </fieldset>
          ))}
        </div>
        <section aria-label={words.preview} aria-live="polite" className="partition-preview">
          {isWhole ? (
            <p>{words.whole}</p>
          ) : (
            groups.map((group) => {
              const say = group.length * 2 > servers.length ? words.canLead : words.cannotLead;
              return <p key={group.join('-')}>{say(group.map(name).join(signs.name), group.length, servers.length)}</p>;
            })
          )}
        </section>
        <Foot apply={isWhole ? words.heal : words.apply} />
      </form>
    </Window>
  );
}
