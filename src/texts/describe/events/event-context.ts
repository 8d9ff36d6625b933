import type { ClusterEnvelope, Fact, FactType, TraceEvent, WireMessage } from '#engine/cluster/types.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Role } from '#raft/server.ts';
import { fillTemplate, type PlaceholderNames, type TemplateValues } from '../../template.ts';
import type { Texts } from '../../texts.ts';
import type { TextContext } from '../../types.ts';
import type { toTemplateValues } from '../template-values.ts';

/** The context for describing an event: its host, the names of all hosts, and the language's texts. */
export interface EventTextContext extends TextContext {
  readonly who: string;
  readonly self: Address | null;
  /** The server's role after the event's step, if the caller knows it. */
  readonly role?: Role | undefined;
  /** All facts of the event's step. Empty if the caller does not know them. */
  readonly stepFacts?: readonly Fact[];
  /** The message that the event's step handles. */
  readonly received?: WireMessage | undefined;
  /** The messages that the event's step sends. */
  readonly sent?: readonly ClusterEnvelope[];
  /** Whether the event's step fires a timer before it is due. */
  readonly isFiredByHand?: boolean;
}

/** An event, and its server's role after the step. The role tells what the server uses its second timer for. */
export type EventInRole = Pick<TraceEvent, 'server' | 'fact'> & Pick<EventTextContext, 'role'>;

type Title = keyof Texts['eventTitles'];
type Sentence = keyof Texts['eventSentences'];

/** The title and sentence chosen for an event, with their values. If there is no such sentence, the title is used. */
export interface EventTextChoice {
  readonly title: Title;
  readonly sentence: Sentence | Title;
  readonly values: TemplateValues;
}

type RequiredPlaceholders<T extends Title, S extends Sentence> = Exclude<
  PlaceholderNames<Texts['eventTitles'][T] | Texts['eventSentences'][S]>,
  'who'
>;

/** Chooses a title and a sentence, by default with the same key. The `who` placeholder is filled in from the event. */
export function chooseEventText<T extends Title, S extends Sentence = T & Sentence>(
  title: T,
  values: TemplateValues<RequiredPlaceholders<T, S>>,
  sentence?: S,
): EventTextChoice {
  return { title, sentence: sentence ?? title, values };
}

export type FactOfType<T extends FactType, F extends Fact = Fact> = F extends unknown
  ? T extends F['type']
    ? F
    : never
  : never;
/** Chooses the texts for one type of fact. */
export type EventDescriber<T extends FactType> = (fact: FactOfType<T>, context: EventTextContext) => EventTextChoice;
export type EventDescriberMap = { readonly [T in FactType]?: EventDescriber<T> };

/** The fact types whose title and sentence are keyed by the type and need only the fact's own fields. */
export type SelfDescribingFactType = {
  [T in FactType & Title]: RequiredPlaceholders<T, T & Sentence> extends keyof ReturnType<
    typeof toTemplateValues<FactOfType<T>>
  >
    ? T
    : never;
}[FactType & Title];

/** Formats host names as `S1`, `S1 and S2` or `S1, S2 and S3`. */
export function formatHostList(ids: readonly Address[], { name, texts }: TextContext): string {
  return formatListWithAnd(ids.map(name), texts);
}

/** Joins names with commas and a final "and", in the given language. */
export function formatListWithAnd(names: readonly string[], texts: Pick<Texts, 'and' | 'betweenNames'>): string {
  const last = names.at(-1) ?? '';
  return names.length < 2
    ? last
    : fillTemplate(texts.and, { others: names.slice(0, -1).join(texts.betweenNames), last });
}

/** Formats the sides of a partition, such as `S1, S2 | S3, S4, S5`. */
export function formatPartitionGroups(groups: readonly (readonly Address[])[], { name, texts }: TextContext): string {
  return groups.map((group) => group.map(name).join(texts.betweenNames)).join(' | ');
}
