import type * as v from 'valibot';
import { formatAddress, parseAddressOrThrow } from '../../engine/cluster/names.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { scenarioSchema } from './schema.ts';

/** The types of a scenario, which follow from its schema, and what is to be read off a scenario in several places. */

type Immutable<T> = T extends object ? { readonly [K in keyof T]: Immutable<T[K]> } : T;
type DefinedProperty<T, K extends keyof T> = Exclude<T[K], undefined>;
type ListItem<T> = T extends readonly (infer I)[] ? I : never;
type DistributiveOmit<T, K extends string> = T extends unknown ? Omit<T, K> : never;

export type Scenario = Immutable<v.InferOutput<typeof scenarioSchema>>;

export type RaftJson = DefinedProperty<Scenario, 'raft'>;
type NetworkJson = DefinedProperty<Scenario, 'network'>;
export type LinkJson = ListItem<DefinedProperty<NetworkJson, 'links'>>;
/** One value, or a range [low, high] from which each is drawn uniformly. */
export type RangeJson = DefinedProperty<NetworkJson, 'latencyMs'>;
export type WriteLatencyJson = DefinedProperty<DefinedProperty<Scenario, 'disks'>, 'writeMs'>;

export type ServerJson = ListItem<Scenario['servers']>;
export type ServerStateJson = DefinedProperty<ServerJson, 'state'>;
export type SnapshotJson = DefinedProperty<ServerStateJson, 'snapshot'>;
export type EntryJson = ListItem<DefinedProperty<ServerStateJson, 'log'>>;
export type MessageJson = ListItem<DefinedProperty<Scenario, 'messages'>>;

export type ScheduledActionJson = ListItem<DefinedProperty<Scenario, 'actions'>>;
type ActionJson = DistributiveOmit<ScheduledActionJson, keyof TriggerJson | 'every' | 'until' | 'off'>;
export type ActionJsonOfKind<D extends ActionJson['do']> = Extract<ActionJson, { readonly do: D }>;

export type StopJson = ListItem<DefinedProperty<Scenario, 'beats'>>;
export type TriggerJson = DefinedProperty<StopJson, 'reveal'>;
export type PredicateJson = DefinedProperty<TriggerJson, 'when'>;
export type TranslatedTextJson = StopJson['text'];
export type FocusJson = DefinedProperty<StopJson, 'focus'>;
export type AnswerChoiceJson = ListItem<DefinedProperty<StopJson, 'choices'>>;
export type ClaimChoiceJson = Extract<AnswerChoiceJson, { readonly says: TranslatedTextJson }>;

export type LogicalClockKind = DefinedProperty<DefinedProperty<Scenario, 'view'>, 'stamps'>;
export type PictureName = DefinedProperty<DefinedProperty<Scenario, 'view'>, 'picture'>;

export function hasSlowWrites(
  write: WriteLatencyJson | undefined,
): write is Extract<WriteLatencyJson, { readonly range: RangeJson }> {
  return typeof write === 'object' && 'range' in write;
}

export function isClaimChoice(choice: AnswerChoiceJson): choice is ClaimChoiceJson {
  return 'holds' in choice && typeof choice.says === 'object';
}

export function getChoiceText(choice: AnswerChoiceJson): TranslatedTextJson {
  return isClaimChoice(choice) ? choice.says : choice;
}

/** The last index that the state's snapshot covers. */
export function getSnapshotLastIndex({ snapshot }: ServerStateJson): number {
  return snapshot?.lastIndex ?? 0;
}

const NONE: readonly never[] = [];

/** The broken rules that a person may be told of. */
export function getVisibleBrokenRules({ broken = NONE, secret }: Scenario): NonNullable<Scenario['broken']> {
  return secret === true ? NONE : broken;
}

export function serverCount(scenario: Scenario): number {
  return typeof scenario.servers === 'number' ? scenario.servers : scenario.servers.length;
}

/** How many servers there are when all that is planned to join has joined. */
export function finalServerCount(scenario: Scenario): number {
  return serverCount(scenario) + (scenario.actions ?? []).filter((action) => action.do === 'join').length;
}

/** Who votes at first, ascending. */
export function getInitialVoters(scenario: Scenario): readonly Address[] {
  const { configuration } = scenario;
  if (configuration === undefined) return Array.from({ length: serverCount(scenario) }, (_, index) => index + 1);
  return configuration.map(parseAddressOrThrow).sort((a, b) => a - b);
}

export function clientCount(scenario: Scenario): number {
  return scenario.clients ?? 1;
}

/** What the page calls a server or client: its label where the scenario gives one, else its name. */
export function getHostLabel(scenario: Scenario, address: Address): string {
  const { servers } = scenario;
  const label = typeof servers === 'number' ? undefined : servers[address - 1]?.label;
  return label ?? formatAddress(address);
}
