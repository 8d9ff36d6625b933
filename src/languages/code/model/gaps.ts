import { omit } from '#base/omit.ts';
import { type ClusterAction, type ClusterSpec, isClientOrder, type ServerProgram } from '#engine/cluster/types.ts';
import { DEFAULT_SWITCHES, pickSwitches, SWITCH_NAMES, type Switches, type SwitchName } from '#raft/switches.ts';
import { isSmallProtocol } from '#scenario/types.ts';
import { GAP_NAMES, NAMED_GAPS } from './gap-names.ts';
import { getListing } from './listing.ts';
import { unpackMessage } from './runtime/messages.ts';
import { givesOrOrdersSnapshot } from './snapshot-use.ts';
import { EDITABLE_SWITCHES } from './source/switches.ts';

/** Something that a run uses, and that the listing has no lines for. Such a run cannot have edited code. */
export type Gap = { readonly kind: keyof typeof NAMED_GAPS; readonly name: string } | { readonly kind: UnnamedGap };

type UnnamedGap = keyof typeof GAP_NAMES;

/**
 * The switches that apply to any program, because they concern the clients, the state machine or a provided function.
 */
const ADJUSTABLE_SWITCHES: readonly SwitchName[] = [
  'maxEntriesPerAppend',
  'clientRetries',
  'sessions',
  'sessionLimit',
  'sessionTimeoutMs',
];

/** Whether the code has lines for snapshots. Without edited code, the listing gets them as soon as a run needs them. */
function coversSnapshots(code: ServerProgram | undefined): boolean {
  return code === undefined || code.hasSnapshots;
}

function listAdjustableSwitches(code: ServerProgram | undefined): readonly SwitchName[] {
  return coversSnapshots(code) ? [...ADJUSTABLE_SWITCHES, 'snapshotEntries', 'snapshotFactor'] : ADJUSTABLE_SWITCHES;
}

/** Lists each gap once. A broken rule with a diff is none, since it can become part of the text. */
export function listGaps(spec: ClusterSpec): Gap[] {
  if (isSmallProtocol(spec) || spec.recorded !== undefined) return [{ kind: 'otherProgram' }];
  if (spec.secret === true) return [{ kind: 'hiddenRules' }];

  const gaps: Gap[] = [];
  const covered: readonly string[] = [...EDITABLE_SWITCHES, ...listAdjustableSwitches(spec.code)];
  for (const name of SWITCH_NAMES) {
    if (!covered.includes(name) && spec.raft[name] !== DEFAULT_SWITCHES[name]) gaps.push({ kind: 'switch', name });
  }
  // Unlike real sessions, this search is a part of the leader's handler.
  if (spec.raft.sessions === 'scanLog') gaps.push({ kind: 'switch', name: 'sessions=scanLog' });

  for (const { name } of getListing(spec.raft, omit(spec, 'rules', 'code')).unwrittenBugs)
    gaps.push({ kind: 'brokenRule', name });
  for (const name of Object.keys(spec.rules ?? {})) gaps.push({ kind: 'customRule', name });

  const kinds = new Set([
    ...listStartGaps(spec),
    ...spec.actions.map(({ action }) => findActionGap(action, spec.code)),
  ]);
  for (const kind of kinds) if (kind !== null) gaps.push({ kind });
  return gaps;
}

/** Lists the changed switches that edited code would not follow: their lines are in its text, or they have none. */
export function listFixedSwitchChanges(
  before: Partial<Switches>,
  after: Partial<Switches>,
  code: ServerProgram | undefined,
): SwitchName[] {
  const old = pickSwitches(before);
  const changed = pickSwitches(after);
  const adjustable = listAdjustableSwitches(code);
  const isFixed = (name: SwitchName): boolean => !adjustable.includes(name) || changed[name] === 'scanLog';
  return SWITCH_NAMES.filter((name) => old[name] !== changed[name] && isFixed(name));
}

export function formatGap(gap: Gap): string {
  return 'name' in gap ? NAMED_GAPS[gap.kind](gap.name) : GAP_NAMES[gap.kind];
}

function listStartGaps({ serverFlags, configuration, servers, initial, messages, code }: ClusterSpec): UnnamedGap[] {
  const gaps: UnnamedGap[] = [];
  if (serverFlags?.some((flags) => flags !== null) === true) gaps.push('serverSwitches');

  const entries = initial.flatMap((server) => server?.log ?? []);
  if (configuration.length < servers || entries.some(({ command }) => command.kind === 'configuration'))
    gaps.push('membership');
  if (!coversSnapshots(code) && givesOrOrdersSnapshot({ initial, messages })) gaps.push('snapshots');

  for (const { message } of messages) {
    if (message.type.startsWith('ReadIndex')) gaps.push('directReads');
    else if (unpackMessage(message) === null)
      gaps.push(message.type === 'TimeoutNowRequest' ? 'transfer' : 'snapshots');
  }
  return gaps;
}

/** Returns null for an action that works under edited code. */
export function findActionGap(action: ClusterAction, code: ServerProgram | undefined): UnnamedGap | null {
  if (action.do === 'join') return 'membership';
  if (action.do === 'setSwitches') return 'serverSwitches';
  if (action.do === 'decide') return 'overrides';
  if (action.do !== 'tell') return null;

  const { order } = action;
  if (isClientOrder(order)) return (order.read ?? 'log') === 'log' ? null : 'directReads';

  switch (order.type) {
    case 'Retry':
    case 'TimeOut':
      return null;
    case 'ChangeConfiguration':
      return 'membership';
    case 'TransferLeadership':
      return 'transfer';
    case 'TakeSnapshot':
      return coversSnapshots(code) ? null : 'snapshots';
    case 'Decide':
      return 'overrides';
    case 'Act':
      return 'otherProgram';
    case 'Edit':
      return order.edit.field === 'log' && order.edit.value?.command.kind === 'configuration' ? 'membership' : null;
  }
}
