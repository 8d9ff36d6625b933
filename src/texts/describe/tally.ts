import type { Tally, TallyHalf } from '#analysis/tallies/tally.ts';
import { at } from '#base/assert.ts';
import type { TemplateValues } from '../template.ts';
import type { Texts } from '../texts.ts';

/** Formats a half as "2 of 5" or "1 of 3 new". The second number is always that of the voters. */
export function formatTallyHalf({ side, counted, voters }: TallyHalf, { table }: Texts): string {
  return table.counts[side](counted.length, voters.length);
}

/** Formats a tally as "2 of 5" or "2 of 3 old, 1 of 3 new". */
export function formatTally({ halves }: Tally, texts: Texts): string {
  return halves.map((half) => formatTallyHalf(half, texts)).join(texts.common.signs.part);
}

/** Returns `held`, `all` and `needed` for a sentence, and in a joint configuration also `oldHeld`, `oldAll` and `oldNeeded`. */
export function getTallyValues({ halves }: Tally): TemplateValues {
  const { counted, voters, needed } = at(halves, halves.length - 1);
  const values = { held: counted.length, all: voters.length, needed: needed ?? 0 };

  const old = halves.find(({ side }) => side === 'old');
  if (old === undefined) return values;
  return { ...values, oldHeld: old.counted.length, oldAll: old.voters.length, oldNeeded: old.needed ?? 0 };
}
