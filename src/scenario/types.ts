import type * as v from 'valibot';
import { formatAddress, parseAddressOrThrow } from '#engine/cluster/names.ts';
import type { ClusterSpec } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { scenarioSchema } from './schema/schema.ts';

/** The scenario types, derived from the schema, and shared accessors for scenarios. */

type Immutable<T> = T extends object ? { readonly [K in keyof T]: Immutable<T[K]> } : T;
type DefinedProperty<T, K extends keyof T> = Exclude<T[K], undefined>;
type ListItem<T> = T extends readonly (infer I)[] ? I : never;
type DistributiveOmit<T, K extends string> = T extends unknown ? Omit<T, K> : never;

export type Scenario = Immutable<v.InferOutput<typeof scenarioSchema>>;

export type RaftJson = DefinedProperty<Scenario, 'raft'>;
type NetworkJson = DefinedProperty<Scenario, 'network'>;
export type LinkJson = ListItem<DefinedProperty<NetworkJson, 'links'>>;
/** A fixed value, or a range [low, high] that is sampled uniformly. */
export type RangeJson = DefinedProperty<NetworkJson, 'latencyMs'>;
export type WriteLatencyJson = DefinedProperty<DefinedProperty<Scenario, 'disks'>, 'writeMs'>;

export type ServerJson = ListItem<Scenario['servers']>;
export type ServerStateJson = DefinedProperty<ServerJson, 'state'>;
export type SnapshotJson = DefinedProperty<ServerStateJson, 'snapshot'>;
export type EntryJson = ListItem<DefinedProperty<ServerStateJson, 'log'>>;
export type MessageJson = ListItem<DefinedProperty<Scenario, 'messages'>>;

export type ScheduledActionJson = ListItem<DefinedProperty<Scenario, 'actions'>>;
type ActionJson = DistributiveOmit<ScheduledActionJson, keyof TriggerJson | 'every' | 'until' | 'off' | 'partOf'>;
export type ActionJsonOfKind<D extends ActionJson['do']> = Extract<ActionJson, { readonly do: D }>;

export type StopJson = ListItem<DefinedProperty<Scenario, 'beats'>>;
export type TriggerJson = DefinedProperty<StopJson, 'reveal'>;
export type PredicateJson = DefinedProperty<TriggerJson, 'when'>;
export type TranslatedTextJson = StopJson['text'];
export type FocusJson = DefinedProperty<StopJson, 'focus'>;
export type EmphasisJson = DefinedProperty<StopJson, 'answerFocus'>;
export type FigureJson = DefinedProperty<StopJson, 'figure'>;
export type PanelJson = ListItem<FigureJson['frames']>;
export type TableColumn = ListItem<DefinedProperty<FocusJson, 'columns'>>;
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

/** Returns the last index that the state's snapshot covers, or 0 without a snapshot. */
export function getSnapshotLastIndex({ snapshot }: ServerStateJson): number {
  return snapshot?.lastIndex ?? 0;
}

const NONE: readonly never[] = [];

/** Returns the broken rules that may be shown to the user: none if the scenario is secret. */
export function getVisibleBrokenRules({ broken = NONE, secret }: Scenario): NonNullable<Scenario['broken']> {
  return secret === true ? NONE : broken;
}

/** Whether the servers run a small protocol instead of Raft. The file format calls it a `lesson`. */
export function isSmallProtocol(run: Scenario | ClusterSpec): boolean {
  const { lesson, smallProtocol }: Pick<Scenario, 'lesson'> & Pick<ClusterSpec, 'smallProtocol'> = run;
  return lesson !== undefined || smallProtocol !== undefined;
}

export function serverCount(scenario: Scenario): number {
  return typeof scenario.servers === 'number' ? scenario.servers : scenario.servers.length;
}

/** Returns the number of servers after all scheduled joins. */
export function finalServerCount(scenario: Scenario): number {
  return serverCount(scenario) + (scenario.actions ?? []).filter((action) => action.do === 'join').length;
}

/** Returns the initial voters in ascending order. */
export function getInitialVoters(scenario: Scenario): readonly Address[] {
  const { configuration } = scenario;
  if (configuration === undefined) return Array.from({ length: serverCount(scenario) }, (_, index) => index + 1);
  return configuration.map(parseAddressOrThrow).sort((a, b) => a - b);
}

export function clientCount(scenario: Scenario): number {
  return scenario.clients ?? 1;
}

/** Returns the display name of a server or client: its label if the scenario has one, otherwise its id. */
export function getHostLabel(scenario: Scenario, address: Address): string {
  const { servers } = scenario;
  const label = typeof servers === 'number' ? undefined : servers[address - 1]?.label;
  return label ?? formatAddress(address);
}

const NO_STOPS: readonly StopJson[] = [];

/** Returns a scenario's stops, which the file format calls `beats`. */
export function getStops(scenario: Pick<Scenario, 'beats'>): readonly StopJson[] {
  return scenario.beats ?? NO_STOPS;
}

/** Returns a copy of the scenario with these stops. */
export function withStops(scenario: Scenario, stops: readonly StopJson[]): Scenario {
  return { ...scenario, beats: stops };
}
