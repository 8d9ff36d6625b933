import { type SubmitEvent, useState } from 'react';
import { US_PER_MS } from '#base/time.ts';
import type { ClusterAction, World } from '#engine/cluster/types.ts';
import { findLink, isLinkCut } from '#engine/simulation/links.ts';
import type { Address, NetworkLink } from '#engine/simulation/types.ts';
import { percentToPpm, ppmToPercent, rangeToJson } from '#scenario/json/units.ts';
import { formatTally } from '#texts/describe/tally.ts';
import { ClusterView } from '#timeline/cluster-view.ts';
import { performActions } from '../commands/action-command.ts';
import { chooseMinority, tallyGroup } from '../commands/partition-groups.ts';
import { NETWORK_LINK_FIELDS } from '../commands/settings-form.ts';
import { listServerAddresses } from '../commands/topology.ts';
import { FormFields } from '../controls/fields.tsx';
import {
  type FormSchema,
  type FormValues,
  parseFormInput,
  type RawFormInput,
  toRawFormInput,
} from '../controls/form.ts';
import { DialogFooter, ModalDialog } from '../controls/modal-dialog.tsx';
import { describeMenuTarget } from '../menus/target-name.ts';
import { createCommandContext } from '../store/command.ts';
import { useAppState, useCurrentTimeline, useWorldAtCursor } from '../store/hooks.ts';
import { useFeatureTexts, useHostNamer } from '../store/texts.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import type { DialogRequest } from '../store/view/view-types.ts';
import { getDialogTexts } from './texts/index.ts';

const FIELDS = { ...NETWORK_LINK_FIELDS, cut: { kind: 'flag' } } as const satisfies FormSchema;

/** The form input for one direction of a link. */
interface DirectionDraft {
  readonly from: Address;
  readonly to: Address;
  readonly form: RawFormInput<typeof FIELDS>;
}

function createDraft(world: World, from: Address, to: Address): DirectionDraft {
  const { lowUs = 0, highUs = 0, lossPpm = 0, duplicatePpm = 0, cut = false } = findLink(world, from, to) ?? {};
  const latency = rangeToJson({ lowUs, highUs });
  const values = { latency, loss: ppmToPercent(lossPpm), duplicates: ppmToPercent(duplicatePpm), cut };
  return { from, to, form: toRawFormInput(FIELDS, values) };
}

/** Dialog for editing both directions of a link: latency, loss, duplication and whether it is cut. */
export default function LinkSettingsDialog({
  request,
}: {
  readonly request: Extract<DialogRequest, { kind: 'link' }>;
}) {
  const { from, to } = request;
  const texts = useFeatureTexts(getDialogTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const [directions, setDirections] = useState(() => [createDraft(world, from, to), createDraft(world, to, from)]);
  const [problems, setProblems] = useState<readonly string[]>([]);

  const linkTexts = texts.dialogs.link;
  const labels = { ...linkTexts, latency: texts.dialogs.settings.latency };
  const getTitle = (direction: DirectionDraft): string => linkTexts.direction(name(direction.from), name(direction.to));

  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = directions.map((direction) => ({
      direction,
      ...parseFormInput(FIELDS, direction.form, labels, texts),
    }));
    const errors = read.flatMap(({ direction, ...outcome }) =>
      'problems' in outcome
        ? outcome.problems.map((problem) => getTitle(direction) + texts.common.signs.part + problem)
        : [],
    );
    const actions = read.flatMap((outcome) =>
      'values' in outcome ? buildChangeActions(world, outcome.direction, outcome.values) : [],
    );
    if (errors.length > 0) return setProblems(errors);
    if (actions.length === 0) return setProblems([linkTexts.nothing]);
    closeDialog();
    performActions(...actions);
  };

  return (
    <ModalDialog title={linkTexts.title(name(from), name(to))} wide>
      <form onSubmit={apply}>
        <div className="window-columns">
          {directions.map((direction, index) => (
            <fieldset key={direction.from} className="window-group">
              <legend>{getTitle(direction)}</legend>
              <FormFields
                fields={FIELDS}
                labels={labels}
                form={direction.form}
                onChange={(form) => setDirections(directions.with(index, { ...direction, form }))}
              />
            </fieldset>
          ))}
        </div>
        <DialogFooter problems={problems} submitLabel={linkTexts.apply} />
      </form>
    </ModalDialog>
  );
}

/** Returns the actions that apply the form values to one direction, omitting anything unchanged. */
function buildChangeActions(
  world: World,
  { from, to }: DirectionDraft,
  { latency, loss, duplicates, cut }: FormValues<typeof FIELDS>,
): ClusterAction[] {
  const link = findLink(world, from, to);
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

const DELAY_FIELDS = { by: { kind: 'number', unit: 'ms', least: 0.001, most: 100_000 } } as const satisfies FormSchema;

/** Dialog for adding a delay to an in-flight message. */
export function DelayMessageDialog({ request }: { readonly request: Extract<DialogRequest, { kind: 'delay' }> }) {
  const { message } = request;
  const texts = useFeatureTexts(getDialogTexts);
  const { world } = useWorldAtCursor();
  const store = useAppState((state) => state);
  const [form, setForm] = useState(() => toRawFormInput(DELAY_FIELDS, { by: 100 }));
  const [problems, setProblems] = useState<readonly string[]>([]);
  const labels = texts.dialogs.delay;

  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    const read = parseFormInput(DELAY_FIELDS, form, labels, texts);
    if ('problems' in read) return setProblems(read.problems);
    closeDialog();
    performActions({ do: 'delay', message, byUs: Math.round(read.values.by * US_PER_MS) });
  };

  return (
    <ModalDialog
      title={labels.title(describeMenuTarget({ kind: 'message', ref: message }, createCommandContext(world, store)))}
    >
      <form onSubmit={apply}>
        <FormFields fields={DELAY_FIELDS} labels={labels} form={form} onChange={setForm} />
        <DialogFooter problems={problems} submitLabel={labels.apply} />
      </form>
    </ModalDialog>
  );
}

const GROUPS = ['A', 'B', 'C'] as const;
type Group = (typeof GROUPS)[number];
type Assignment = ReadonlyMap<Address, Group>;

/** Returns the current partition or, if the network is intact, the largest minority against the other servers. */
function getInitialAssignment(view: ClusterView): Assignment {
  const { world } = view;
  const servers = listServerAddresses(world);
  const sides: Address[][] = [];
  for (const server of servers) {
    const side = sides.find(
      ([first]) => first !== undefined && !isLinkCut(world, first, server) && !isLinkCut(world, server, first),
    );
    if (side === undefined) sides.push([server]);
    else side.push(server);
  }
  if (sides.length === 1 || sides.length > GROUPS.length) {
    const minority = chooseMinority(view, 1);
    return new Map(servers.map((server) => [server, minority.includes(server) ? 'A' : 'B']));
  }
  return new Map(servers.map((server) => [server, GROUPS[sides.findIndex((side) => side.includes(server))] ?? 'A']));
}

function toGroups(assignment: Assignment): Address[][] {
  return GROUPS.map((group) => [...assignment].filter(([, other]) => other === group).map(([server]) => server)).filter(
    (servers) => servers.length > 0,
  );
}

function GroupPreview({ view, group }: { readonly view: ClusterView; readonly group: readonly Address[] }) {
  const texts = useFeatureTexts(getDialogTexts);
  const name = useHostNamer();
  const names = group.map(name).join(texts.common.signs.name);
  const tallies = tallyGroup(view, group);
  if (tallies === null) return <p>{names}</p>;

  // Under a custom rule, an election and a commit can need different numbers.
  const { votes, copies, crashed } = tallies;
  const { canLead, canOnlyElect, canOnlyCommit, cannotLead, withoutCrashed } = texts.dialogs.partition;
  const [withCommit, withoutCommit] = votes.isEnough ? [canLead, canOnlyElect] : [canOnlyCommit, cannotLead];
  const describe = copies.isEnough ? withCommit : withoutCommit;

  const sentences = [describe(names, formatTally(votes, texts))];
  if (crashed.length > 0) sentences.push(withoutCrashed(crashed.map(name).join(texts.common.signs.name)));
  return <p>{sentences.join(texts.betweenSentences)}</p>;
}

/** Dialog for assigning servers to partition groups, with a preview of which group could elect a leader. */
export function PartitionDialog() {
  const {
    dialogs,
    common: { signs },
  } = useFeatureTexts(getDialogTexts);
  const name = useHostNamer();
  const { world } = useWorldAtCursor();
  const view = new ClusterView(useCurrentTimeline().spec, world);
  const [assignment, setAssignment] = useState(() => getInitialAssignment(view));

  const texts = dialogs.partition;
  const groups = toGroups(assignment);
  const servers = listServerAddresses(world);
  const isWhole = groups.length === 1;

  const apply = (event: SubmitEvent): void => {
    event.preventDefault();
    closeDialog();
    performActions(isWhole ? { do: 'healAll' } : { do: 'partition', groups });
  };

  return (
    <ModalDialog title={texts.title}>
      <form onSubmit={apply}>
        <p className="window-note">{texts.about}</p>
        <div className="partition">
          {servers.map((server) => (
            <fieldset key={server}>
              <legend>
                <span translate="no">{name(server)}</span>
              </legend>
              {GROUPS.map((group) => (
                <label key={group} className={assignment.get(server) === group ? 'chosen' : ''}>
                  <input
                    type="radio"
                    name={`group-${server}`}
                    aria-label={name(server) + signs.part + texts.group(group)}
                    checked={assignment.get(server) === group}
                    onChange={() => setAssignment(new Map(assignment).set(server, group))}
                  />
                  {group}
                </label>
              ))}
            </fieldset>
          ))}
        </div>
        <section aria-label={texts.preview} aria-live="polite" className="partition-preview">
          {isWhole ? (
            <p>{texts.whole}</p>
          ) : (
            groups.map((group) => <GroupPreview key={group.join('-')} view={view} group={group} />)
          )}
        </section>
        <DialogFooter submitLabel={isWhole ? texts.heal : texts.apply} />
      </form>
    </ModalDialog>
  );
}
