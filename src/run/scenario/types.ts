import type * as v from 'valibot';
import { formatAddress, parseAddressOrThrow } from '../../engine/cluster/names.ts';
import type { Address } from '../../engine/simulation/types.ts';
import type { scenarioSchema } from './schema.ts';

/** The types of a scenario, which follow from its schema, and what is to be read off a scenario in several places. */

type Immutable<T> = T extends object ? { readonly [K in keyof T]: Immutable<T[K]> } : T;
type GivenMember<T, K extends keyof T> = Exclude<T[K], undefined>;
type ListItem<T> = T extends readonly (infer I)[] ? I : never;
type Without<T, K extends string> = T extends unknown ? Omit<T, K> : never;

export type Scenario = Immutable<v.InferOutput<typeof scenarioSchema>>;

export type RaftJson = GivenMember<Scenario, 'raft'>;
type NetworkJson = GivenMember<Scenario, 'network'>;
export type LinkJson = ListItem<GivenMember<NetworkJson, 'links'>>;
/** One value, or a range [low, high] from which each is drawn uniformly. */
export type RangeJson = GivenMember<NetworkJson, 'latencyMs'>;
export type WriteJson = GivenMember<GivenMember<Scenario, 'disks'>, 'writeMs'>;

export type ServerJson = ListItem<Scenario['servers']>;
export type ServerStateJson = GivenMember<ServerJson, 'state'>;
export type SnapshotJson = GivenMember<ServerStateJson, 'snapshot'>;
export type EntryJson = ListItem<GivenMember<ServerStateJson, 'log'>>;
export type MessageJson = ListItem<GivenMember<Scenario, 'messages'>>;

export type PlacedActionJson = ListItem<GivenMember<Scenario, 'actions'>>;
type ActionJson = Without<PlacedActionJson, keyof PlaceJson | 'every' | 'until' | 'off'>;
export type ActionOf<D extends ActionJson['do']> = Extract<ActionJson, { readonly do: D }>;

export type BeatJson = ListItem<GivenMember<Scenario, 'beats'>>;
export type PlaceJson = GivenMember<BeatJson, 'reveal'>;
export type PredicateJson = GivenMember<PlaceJson, 'when'>;
export type TextJson = BeatJson['text'];
export type FocusJson = GivenMember<BeatJson, 'focus'>;
export type OptionJson = ListItem<GivenMember<BeatJson, 'choices'>>;
export type ClaimJson = Extract<OptionJson, { readonly says: TextJson }>;

export type StampsName = GivenMember<GivenMember<Scenario, 'view'>, 'stamps'>;
export type PictureName = GivenMember<GivenMember<Scenario, 'view'>, 'picture'>;

export function isSlowWrite(write: WriteJson | undefined): write is Extract<WriteJson, { readonly range: RangeJson }> {
  return typeof write === 'object' && 'range' in write;
}

export function isClaim(choice: OptionJson): choice is ClaimJson {
  return 'holds' in choice && typeof choice.says === 'object';
}

export function textOfChoice(choice: OptionJson): TextJson {
  return isClaim(choice) ? choice.says : choice;
}

/** The last index that the state's snapshot covers. */
export function baseOf({ snapshot }: ServerStateJson): number {
  return snapshot?.lastIndex ?? 0;
}

const NONE: readonly never[] = [];

/** The broken rules that a person may be told of. */
export function toldBroken({ broken = NONE, secret }: Scenario): NonNullable<Scenario['broken']> {
  return secret === true ? NONE : broken;
}

export function serverCount(scenario: Scenario): number {
  return typeof scenario.servers === 'number' ? scenario.servers : scenario.servers.length;
}

/** How many servers there are when all that is planned to join has joined. */
export function serversInTheEnd(scenario: Scenario): number {
  return serverCount(scenario) + (scenario.actions ?? []).filter((action) => action.do === 'join').length;
}

/** Who votes at first, ascending. */
export function votersOf(scenario: Scenario): readonly Address[] {
  const { configuration } = scenario;
  if (configuration === undefined) return Array.from({ length: serverCount(scenario) }, (_, index) => index + 1);
  return configuration.map(parseAddressOrThrow).sort((a, b) => a - b);
}

export function clientCount(scenario: Scenario): number {
  return scenario.clients ?? 1;
}

/** What the page calls a server or client: its label where the scenario gives one, else its name. */
export function labelOfAddress(scenario: Scenario, address: Address): string {
  const { servers } = scenario;
  const label = typeof servers === 'number' ? undefined : servers[address - 1]?.label;
  return label ?? formatAddress(address);
}
