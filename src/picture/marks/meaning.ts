import type { Address } from '#engine/simulation/types.ts';
import type { PlaceholderNames } from '#texts/template.ts';
import type { markKinds } from '../legend/texts/en/index.ts';

type MarkKinds = typeof markKinds;

/** The keys of the table in `legend/texts/en/index.ts`. */
export type MarkKind = keyof MarkKinds;

/** What a mark is about. It holds only what the picture shows, so a card cannot give away what a question hides. */
interface MarkValues {
  /** The server, client or process that the mark belongs to. */
  readonly server: Address;
  readonly from: Address;
  readonly to: Address;
  readonly index: number;
  readonly term: number;
  readonly count: number;
  readonly total: number;
  readonly value: string | number;
}

type MentionedValues<K extends MarkKind> = PlaceholderNames<MarkKinds[K][keyof MarkKinds[K]]> & keyof MarkValues;

interface MeaningOptions extends Partial<MarkValues> {
  /** A second kind that the mark belongs to, whose sentence follows its own. */
  readonly also?: MarkKind | undefined;
  /** Follows the title, such as a command that its cell may have no space for. */
  readonly detail?: string;
  /** Of a message that has arrived: its number on its connection. */
  readonly ordinal?: number;
  readonly isGeneral?: true;
}

/** What a mark means, as plain data. The compiler asks for every value that the texts of its kind mention. */
export type Meaning = {
  [K in MarkKind]: { readonly kind: K } & Pick<MarkValues, MentionedValues<K>> & MeaningOptions;
}[MarkKind];

/** Decoration needs no explanation: a backdrop, an axis, or a sentence. */
export type MarkRole = Meaning | 'decoration';

/** Returns the meaning of a mark that stands for a whole kind, such as a heading. Its texts need no values. */
export function inGeneral(kind: MarkKind): Meaning {
  return { kind, isGeneral: true } as Meaning;
}
