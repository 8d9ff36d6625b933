import type { Fact, FactType } from '../../engine/cluster/types.ts';
import type { Address } from '../../engine/simulation/types.ts';
import { fillTemplate, type PlaceholderNames, type TemplateValues } from '../text.ts';
import type { TextTemplates } from '../texts.ts';
import type { HostNamer } from '../types.ts';
import type { toTemplateValues } from './template-values.ts';

/** Who an event happened to, the names of all others, and the sentences of the language. */
export interface EventTextContext {
  readonly who: string;
  readonly self: Address | null;
  readonly name: HostNamer;
  readonly texts: TextTemplates;
}

type Title = keyof TextTemplates['eventTitles'];
type Sentence = keyof TextTemplates['eventSentences'];

/** By which title and sentence an event is told. Without a sentence of its own, the title is the sentence. */
export interface EventTextChoice {
  readonly title: Title;
  readonly sentence: Sentence | Title;
  readonly values: TemplateValues;
}

type RequiredPlaceholders<T extends Title, S extends Sentence> = Exclude<
  PlaceholderNames<TextTemplates['eventTitles'][T] | TextTemplates['eventSentences'][S]>,
  'who'
>;

/** Chooses a title and a sentence, which has the same key unless it is given. `who` is known from the event. */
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
/** How an event is told, for one type of fact. */
export type EventDescriber<T extends FactType> = (fact: FactOfType<T>, context: EventTextContext) => EventTextChoice;
export type EventDescriberMap = { readonly [T in FactType]?: EventDescriber<T> };

/** The events whose title and sentence have their name, and need no other values than theirs. */
export type SelfDescribingFactType = {
  [T in FactType & Title]: RequiredPlaceholders<T, T & Sentence> extends keyof ReturnType<
    typeof toTemplateValues<FactOfType<T>>
  >
    ? T
    : never;
}[FactType & Title];

/** `S1`, `S1 and S2`, `S1, S2 and S3`. */
export function formatHostList(
  ids: readonly Address[],
  { name, texts }: Pick<EventTextContext, 'name' | 'texts'>,
): string {
  return formatListWithAnd(ids.map(name), texts);
}

/** The same for names of any kind. */
export function formatListWithAnd(
  names: readonly string[],
  texts: Pick<TextTemplates, 'and' | 'betweenNames'>,
): string {
  const last = names.at(-1) ?? '';
  return names.length < 2
    ? last
    : fillTemplate(texts.and, { others: names.slice(0, -1).join(texts.betweenNames), last });
}

/** The sides of a split network: `S1, S2 | S3, S4, S5`. */
export function formatPartitionGroups(
  groups: readonly (readonly Address[])[],
  { name, texts }: Pick<EventTextContext, 'name' | 'texts'>,
): string {
  return groups.map((group) => group.map(name).join(texts.betweenNames)).join(' | ');
}
